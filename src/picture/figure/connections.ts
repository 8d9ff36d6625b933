import type { ClientMember, ClusterHost, TraceEvent, World } from '../../engine/cluster/types.ts';
import type { ChordNode } from '../../engine/protocols/chord-ring.ts';
import type { ProcessValues } from '../../engine/protocols/process.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { messageProgressAt } from '../../engine/simulation/world.ts';
import {
  type ClusterScene,
  isFree,
  linkBetween,
  placeOf,
  roadIn,
  type Taken,
  takenByHosts,
} from '../layout/cluster-scene.ts';
import { type Box, boxAround, ORIGIN, polar } from '../layout/point.ts';
import { MANY, outwards, SERVER_RADIUS } from '../layout/ring.ts';
import { degreesOn, LANE, pointOn, type Road, roadBetween, travelledPath } from '../layout/road.ts';
import { cutsIn, SURFACE_RADIUS, surfacePath } from '../layout/surface.ts';
import type { Setting } from './hosts.ts';
import { circleOf, groupAt, type Ink, type Mark, signOf, tenth } from './mark.ts';
import { lookOf } from './message-look.ts';
import { type Notes, wordForms } from './notes.ts';
import { ROAD_DASHES, shareBeforeCut } from './traffic.ts';

/** The connection between two servers. It has marks only if it is cut and no line between two groups shows that. */
export interface Connection {
  readonly from: Address;
  readonly to: Address;
  readonly label: string;
  readonly path: string;
  readonly marks: readonly Mark[];
}

/** What changes only when a connection is cut or restored. */
export interface Network {
  readonly connections: readonly Connection[];
  readonly cuts: ReturnType<typeof cutsIn>;
  /** The ground under each side of a partition, and the lines between them. */
  readonly partition: readonly Mark[];
  /** The clients, and the signs on connections. */
  readonly boxes: readonly Box[];
}

const DOTTED = { stroke: 'text', dash: [1.5, 6], isRound: true } as const;
const THIN = { stroke: 'line-strong', thickness: 1.5 } as const;

export function networkOf(links: World['links'], { scene, name, text: { cluster } }: Setting): Network {
  const taken = takenByHosts(scene);
  const isCut = (from: Address, to: Address): boolean => linkBetween({ links }, scene, from, to)?.cut === true;
  const connections = scene.servers.flatMap((from, nth) =>
    scene.servers.slice(nth + 1).map((to): Connection => {
      const [sender, receiver] = isCut(from, to) ? [from, to] : [to, from];
      const isBothWays = isCut(receiver, sender);
      const road = roadIn(scene, sender, receiver);
      const path = travelledPath(road, 1);
      const cut = isBothWays ? cluster.linkCut : cluster.linkCutOneWay(name(sender), name(receiver));
      const label = cluster.link(name(from), name(to), isCut(sender, receiver) ? cut : '');
      const isMarked =
        isCut(sender, receiver) && scene.groups.some((group) => group.includes(from) && group.includes(to));
      const marks = isMarked ? [signOf(path, { ...DOTTED, thickness: 1.5 }), cutSign(road, isBothWays, taken)] : [];
      return { from, to, label, path, marks };
    }),
  );
  const cuts = cutsIn(scene);
  // The grounds of many servers would reach across a cut that bends.
  const sides = scene.servers.length >= MANY || cuts.every(({ isCircle }) => isCircle) ? [] : scene.groups;
  const partition = [
    ...sides.map((group) => surfaceMark(scene, group, 'region')),
    ...cuts.map(({ points }): Mark => ({ kind: 'line', points, ...DOTTED, thickness: 2, className: 'cut-line' })),
  ];
  return { connections, cuts, partition, boxes: taken.boxes };
}

export function surfaceMark(scene: ClusterScene, group: readonly Address[], ink: Ink): Mark {
  const places = group.map((server) => placeOf(scene, server)).map(({ x, y }) => ({ x: tenth(x), y: tenth(y) }));
  return signOf(surfacePath(places), { fill: ink, stroke: ink, thickness: 2 * SURFACE_RADIUS * scene.ring.scale });
}

/** The free place for a sign that is nearest to a share of a road. The sign takes it. */
function takeShare(road: Road, wish: number, half: number, taken: Taken): number | undefined {
  const boxAt = (share: number): Box => boxAround(pointOn(road, share), { width: half, height: half });
  const share = [0, -0.1, 0.1, -0.2, 0.2, -0.35, 0.35]
    .map((shift) => Math.max(0, Math.min(1, wish + shift)))
    .find((one) => isFree(boxAt(one), taken));
  taken.boxes.push(boxAt(share ?? wish));
  return share;
}

/** Two bars across a connection; if only one direction is cut, an arrow that ends at a bar. */
function cutSign(road: Road, isBothWays: boolean, taken: Taken): Mark {
  const share = takeShare(road, 0.5, 10, taken) ?? 0.5;
  const sign = signOf(isBothWays ? 'M-2.5 -8v16m5 -16v16' : 'M6 -7v14M-8 0h10m-4 -4l4 4l-4 4');
  const turned = groupAt(ORIGIN, [sign], { turn: degreesOn(road, share) });
  return groupAt(pointOn(road, share), [circleOf(10, { fill: 'paper' }), turned], {
    className: 'cut-mark',
  });
}

/** On the lane of the message. */
const TRACE = { half: 9, ahead: 0, aside: LANE };

/** What an event did to a message: the road by which it arrived, or the road up to the cross where it was lost. */
export function traceMarks({ fact, atUs }: TraceEvent, notes: Notes, { scene, text }: Setting): Mark[] {
  if (fact.type !== 'MessageReceived' && fact.type !== 'MessageLost') return [];
  const { from, to, message } = fact.envelope;
  const road = roadIn(scene, from, to, TRACE);
  if (fact.type === 'MessageReceived') {
    // A question of a small protocol says past whom it came.
    const way = ((message.type === 'Telling' && message.values['way']) || []) as readonly Address[];
    const hops = way.slice(1).map((next, nth) => roadIn(scene, way[nth] ?? from, next, TRACE));
    const d = (way.at(-1) === to ? hops : [...hops, road]).map((hop) => travelledPath(hop, 1)).join('');
    return [
      {
        kind: 'path',
        d,
        stroke: 'accent',
        thickness: 1.6,
        ...ROAD_DASHES[lookOf(message).kind],
        className: 'road-arrived',
      },
    ];
  }
  const progress = fact.reason === 'down' ? 1 : messageProgressAt(fact.envelope, atUs);
  const isAtCut = fact.reason === 'cut' && fact.envelope.doomed;
  const share = takeShare(road, isAtCut ? shareBeforeCut(road, notes.taken, 14) : progress, 7, notes.taken);
  if (share === undefined) return [];
  const place = pointOn(road, share);
  // One word explains all crosses.
  if (!notes.marks.some(({ className }) => className === 'lost'))
    notes.add(place, 'lost-word', wordForms(text.cluster.lost));
  notes.marks.push(groupAt(place, [signOf('M-5 -5l10 10m0 -10l-10 10')], { className: 'lost' }));
  return [signOf(travelledPath(road, share), THIN)];
}

/** Whose answer a client waits for; nobody's while it rests. */
function askedBy({ pending, errand }: ClientMember): number | undefined {
  const call = pending.first ?? (errand?.kind === 'register' ? errand : null);
  return call === null || call.resting ? undefined : call.server;
}

/** Whom a process can know, by the protocol that it follows. */
interface Known {
  readonly successors?: readonly Address[];
  readonly hub?: Address | null;
  readonly neighbours?: readonly Address[];
  readonly serves?: readonly Address[];
}

/** Those whom a process knows, where its protocol is about that; of a ring, only the next one. */
export function knownTo(values: ProcessValues, address: Address): readonly Address[] {
  const { successors = [], hub, neighbours = [], serves = [] } = values as Known;
  // Neighbours know each other: one of them is enough to draw their line.
  const others = neighbours.filter((other) => other < address);
  return [...successors.slice(0, 1), ...(hub ? [hub] : []), ...others, ...serves];
}

/** Lines from a client to the server that it waits for, and from a process to those that it knows. */
export function linesFrom({ address, up, state }: ClusterHost, scene: ClusterScene, isSelected: boolean): Mark[] {
  const pathTo = (other: Address): string => travelledPath(roadIn(scene, address, other), 1);
  if (state.kind === 'client') {
    const asked = askedBy(state);
    return asked === undefined ? [] : [signOf(pathTo(asked), THIN)];
  }
  if (!up || state.kind !== 'process') return [];
  const { ring } = scene;
  const { successors, fingers = [] } = state.values as Partial<ChordNode>;
  const hasArrow = successors !== undefined;
  const look = {
    ...THIN,
    ...(hasArrow && ({ stroke: isSelected ? 'accent' : 'text' } as const)),
    className: 'pointer',
  };
  const own = placeOf(scene, address);
  const trim = (SERVER_RADIUS + 4) * ring.scale;
  const lines = knownTo(state.values, address).map((other): Mark => {
    if (other === address) return { kind: 'circle', ...polar(own, -trim, outwards(ring, own)), radius: 12, ...look };
    const { start, end } = roadBetween(own, placeOf(scene, other), {
      trimStart: trim,
      trimEnd: trim,
      aside: hasArrow ? 4 : 0,
    });
    return { kind: 'line', points: [start, end], hasArrow, ...look };
  });
  const ends = [...new Set(isSelected ? fingers.flatMap(([, finger]) => finger ?? []) : [])];
  const further = ends.filter((finger) => finger !== successors?.[0] && finger !== address);
  return [...lines, ...further.map((finger) => signOf(pathTo(finger), { ...look, dash: [6, 5], className: 'finger' }))];
}

/** The circle of identifiers on which the nodes of Chord stand. */
export function identifierRing({ ring: { center, radius } }: ClusterScene): Mark {
  const points = Array.from({ length: 73 }, (_, nth) => polar(ORIGIN, 1, (nth * Math.PI) / 36));
  return {
    kind: 'line',
    points: points.map(({ x, y }) => ({ x: center.x + x * radius.x, y: center.y + y * radius.y })),
    stroke: 'line',
    thickness: 2,
  };
}
