import { formatMs } from '../../base/time.ts';
import type { ClusterHost, TraceEvent, World } from '../../engine/cluster/types.ts';
import { isEmptyChordPosition } from '../../engine/protocols/process-state.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { placeOf, sceneOf, type Taken, takenByHosts } from '../layout/cluster-scene.ts';
import type { Size } from '../layout/point.ts';
import { SERVER_RADIUS } from '../layout/ring.ts';
import { identifierRing, linesFrom, type Network, networkOf, traceMarks } from './connections.ts';
import {
  type Disc,
  dashOf,
  fitsBelowName,
  type Gauge,
  type HostFigure,
  hostFigure,
  nameSize,
  type Setting,
  serverMarks,
} from './hosts.ts';
import { type Figure, groupAt, type Mark } from './mark.ts';
import { addDisk, addFrozen, addLeading, clientWords, configurationNote, Notes, OCTAGON, wordForms } from './notes.ts';
import type { Subject } from './subject.ts';
import { messageMarks, messageParts, roadMarks } from './traffic.ts';
import { addVotes } from './votes.ts';

const SIZE = { width: 520, height: 476 };

/** The cluster at a moment. The page draws the same parts in the same order, each as often as it changes. */
export function clusterFigure({ timeline, step, atUs, name, text }: Subject, size: Size = SIZE): Figure {
  const world = timeline.worldAt(step);
  const { spec } = timeline;
  const addresses = world.hosts.map(({ address }) => address);
  const scene = sceneOf(addresses, world.links, size);
  const setting = { scene, spec, name, text };
  const network = networkOf(world.links, setting);
  const { lines, notes } = surroundingsOf(world, network, setting, { atFault: atFaultIn({ timeline, step }) });
  const messages = messageMarks(world, scene, atUs, notes.taken);
  const filled = (gauge: Gauge): Mark => ({ ...gauge.mark, dash: dashOf(gauge, world, atUs) });
  const hosts = world.hosts.map((host) => {
    const { timer, marks } = (host.state.kind === 'process' ? processFigure : hostFigure)(host, setting);
    return groupAt(placeOf(scene, host.address), [...(timer ? [timer.track, filled(timer.gauge)] : []), ...marks]);
  });
  const marks = [
    ...network.partition,
    ...network.connections.flatMap((connection) => connection.marks),
    ...lines,
    ...notes.gauges.map(filled),
    ...messages.flatMap(roadMarks),
    ...hosts,
    ...notes.marks,
    ...messages.map((message) => groupAt(message.at, messageParts(message))),
  ];
  return {
    title: `${text.cluster.ring}${text.common.signs.part}${text.spacetime.now(formatMs(atUs))}`,
    ...size,
    marks,
  };
}

/** The servers with which an event broke a safety rule. */
export function atFaultIn({ timeline, step }: Pick<Subject, 'timeline' | 'step'>): Address[] {
  return timeline.violations.flatMap((violation) => (violation.step === step ? violation.servers : []));
}

/** What a picture points out besides the state of the cluster. */
interface Accents {
  readonly atFault: readonly Address[];
  /** Their messages leave a trace. */
  readonly events?: readonly TraceEvent[];
  readonly selected?: Address | null;
}

/** The lines under servers and clients, and the notes beside them. Messages keep away from the notes. */
export function surroundingsOf(
  world: World,
  network: Network,
  setting: Setting,
  accents: Accents,
): { readonly lines: readonly Mark[]; readonly notes: Notes } {
  const { scene, spec, name, text } = setting;
  const notes = new Notes(scene, takenIn(world, network, setting));
  const servers = world.hosts.flatMap(({ up, state }) => (state.kind === 'server' ? [{ up, raft: state.raft }] : []));
  for (const host of world.hosts) addFrozen(notes, host, scene);
  // What is always there comes first, so that it keeps its place while other notes come and go.
  for (const server of scene.servers.filter((one) => nameSize(name(one), scene.ring.scale) === null)) {
    notes.add(server, 'long-name', wordForms(name(server), { ink: 'text', isStrong: true }));
  }
  if (spec.raft.membership !== 'off') {
    for (const { raft } of servers) notes.add(raft.id, 'membership-badge', [configurationNote(raft)]);
  }
  for (const server of scene.servers.filter((one) => accents.atFault.includes(one)))
    notes.add(server, 'octagon', [OCTAGON]);
  for (const { raft } of servers.filter(({ up }) => up)) {
    addVotes(notes, raft, world, setting);
    addLeading(notes, raft, setting);
  }
  for (const host of world.hosts) {
    const { address, state } = host;
    addDisk(notes, host);
    if (state.kind === 'client') notes.add(address, 'client-words', wordForms(clientWords(state, text)));
    if (state.kind === 'process') notes.add(address, 'process-word', wordForms(processFigure(host, setting).beside));
  }
  const isChord = world.hosts.some(({ state }) => state.kind === 'process' && 'successors' in state.values);
  const lines = [
    ...(isChord ? [identifierRing(scene)] : []),
    ...world.hosts.flatMap((host) => linesFrom(host, scene, host.address === accents.selected)),
    ...(accents.events ?? []).flatMap((event) => traceMarks(event, notes, setting)),
  ];
  for (const { points, isCircle } of network.cuts) {
    const ends = [points[0], points.at(isCircle ? points.length / 2 : -1)].filter((point) => point !== undefined);
    const outer = (end: { readonly x: number }): number => Math.abs(end.x - scene.ring.center.x);
    const forms = wordForms(isCircle ? text.notes.cutOff : text.cluster.linkCut).slice(0, 1);
    ends.sort((a, b) => outer(b) - outer(a)).some((end) => notes.add(end, 'cut-word', forms));
  }
  return { lines, notes };
}

function takenIn(world: World, { boxes, cuts }: Network, { scene, spec }: Setting): Taken {
  const taken = { ...takenByHosts(scene), boxes: [...boxes], cuts: cuts.flatMap(({ points }) => points) };
  if (spec.lesson === undefined) return taken;
  // A process has no timer and no letter around it.
  const circles = world.hosts.map((host) => ({
    ...placeOf(scene, host.address),
    radius: SERVER_RADIUS * (isVacant(host) ? VACANT_SCALE : scene.ring.scale) + 3,
  }));
  return { ...taken, circles };
}

/** A place on the ring of identifiers where no node is has just room for its name. */
const VACANT_SCALE = 0.42;

function isVacant({ up, state }: ClusterHost): boolean {
  return up && state.kind === 'process' && isEmptyChordPosition(state.values);
}

function discOf(host: ClusterHost, running: Disc): Disc {
  if (!host.up) return 'down';
  return isVacant(host) ? 'outside' : running;
}

/** A process of a small protocol. What it remembers stands in its disc if it fits there, else `beside` it. */
export function processFigure(
  host: ClusterHost,
  { scene, name, text }: Setting,
): HostFigure & { readonly beside: string } {
  const { address, up, paused, state } = host;
  const { common, lessons } = text;
  const { values, leads } = state.kind === 'process' ? state : { values: {}, leads: false };
  const { promised = 0, phase = 'idle' } = values as { readonly promised?: number; readonly phase?: string };
  const words = up ? text.headlineOf(values, leads, name) : lessons.down;
  const status = [words, paused ? lessons.paused : ''].filter(Boolean).join(common.signs.part);
  // In Paxos, the attempt that a server has promised takes the place of the term.
  const following = promised === 0 ? 'plain' : phase === 'idle' ? 'follower' : 'candidate';
  const disc = discOf(host, leads ? 'leader' : following);
  const scale = isVacant(host) ? VACANT_SCALE : scene.ring.scale;
  const hasAttempt = up && promised > 0;
  const isInside = !hasAttempt && words !== '' && fitsBelowName(words, scale);
  const below = hasAttempt ? [text.notes.attempt(promised), String(promised)] : isInside ? [words] : [];
  return {
    label: [name(address), status].filter(Boolean).join(common.signs.colon),
    disc,
    marks: serverMarks({ disc, term: promised, name: name(address), below }, scale),
    beside: isInside ? '' : words,
  };
}
