import type { TaggedUnion } from '../../base/variants.ts';
import type { BrokenRuleName } from '../../engine/broken-rules/broken-rules.ts';
import {
  type ClusterAction,
  type ClusterPlacedAction,
  ELECTION_TIMER,
  isClientOrder,
} from '../../engine/cluster/types.ts';
import { getClockRate, NOMINAL_CLOCK_RATE_PPM } from '../../engine/simulation/clock.ts';
import { getActionPlan, listTakenActions } from '../../engine/simulation/plan.ts';
import type { NetworkLink } from '../../engine/simulation/types.ts';
import { isQuorum, type ServerId } from '../../raft/configuration.ts';
import { Course, Health, type ServerPair } from './course.ts';
import { type Outset, type Playing, replanned } from './future.ts';
import { Sight } from './sight.ts';
import { causeIn, type StandstillCause } from './standstill.ts';

/** Why a cluster has no leader that stays: what one moment shows, or what shows only as the run goes on. */
export type Trouble = StandstillCause | TaggedUnion<'key', Troubles>;

interface Troubles {
  /** It gets no heartbeats and does not know why. `sinceUs`: when its removal was ordered, if the scenario tells. */
  removed: { readonly server: ServerId; readonly sinceUs: number | null };
  /** It does not hear these leaders, and deposes them. */
  deaf: { readonly server: ServerId; readonly leaders: readonly ServerId[] };
  /** It hears no majority and cannot win, but its elections keep the others from winning. */
  hopeless: { readonly server: ServerId };
  /** `everyUs`: the time from each change to the next, if that is always the same. */
  flapping: { readonly pairs: readonly ServerPair[]; readonly everyUs: number | null; readonly commits: boolean };
  /** The highest loss between servers, and the connections that lose about as much. Null: all do. */
  loss: { readonly lossPpm: number; readonly pairs: readonly ServerPair[] | null; readonly isEven: boolean };
  cuts: { readonly pairs: readonly ServerPair[] };
  /** The scenario crashes or freezes servers again and again. */
  stops: object;
  broken: { readonly rules: readonly BrokenRuleName[] };
  rareHeartbeats: { readonly heartbeatUs: number; readonly electionTimeoutUs: number };
  /** A message can take so long that elections do not end in time, or heartbeats come late. */
  unsteady: { readonly slowestUs: number; readonly electionTimeoutUs: number };
  slowDisks: { readonly servers: readonly ServerId[]; readonly slowestUs: number; readonly electionTimeoutUs: number };
  fastClocks: { readonly servers: readonly ServerId[] };
  evenTimeouts: { readonly lowUs: number; readonly highUs: number };
  messagesHeld: object;
  unexplained: object;
}

/** Something that may be to blame, and the same moment without it. */
interface Suspect {
  readonly trouble: Trouble;
  readonly without: (outset: Outset) => Outset;
}

/**
 * Why no leader stays in this run. A suspect is named only if the run, played again without it, goes better.
 * So a network that loses little is not blamed for what a removed server does.
 */
export function* troublesOf(course: Course): Playing<readonly Trouble[]> {
  if (course.health === Health.calm) return [];
  const { outset, world } = course;
  const suspects = SUSPECTS.flatMap((find) => find(course));
  const blamed = yield* blame(course, suspects);
  if (blamed.length > 0) return blamed;
  // To silence a candidate also takes away its vote, which another one may need. So it is tried apart.
  const hopeless = hopelessCandidates(course);
  const silenced = hopeless.length === 0 ? [] : yield* blame(course, [...hopeless, ...suspects]);
  if (silenced.length > 0) return silenced;
  const lasting = course.works ? null : causeIn(outset.spec, withSoundLinks(course, world));
  if (lasting !== null) return [lasting];
  // A cut that leaves some server a majority forbids nothing, but it can make most elections fail.
  const withCuts = yield* blame(course, [...suspects, ...cutLinks(course)]);
  if (withCuts.length > 0 || course.works) return withCuts;
  return [{ key: outset.spec.holdMessages ? 'messagesHeld' : 'unexplained' }];
}

/** The fewest suspects without which the run goes as well as without all. None if it goes no better without them. */
function* blame({ outset, health }: Course, suspects: readonly Suspect[]): Playing<Trouble[]> {
  const without = (some: readonly Suspect[]) => Course.of(some.reduce((at, one) => one.without(at), outset));
  const best = suspects.length === 0 ? health : (yield* without(suspects)).health;
  if (best <= health) return [];
  let needed = suspects;
  for (const suspect of suspects.toReversed()) {
    const others = needed.filter((other) => other !== suspect);
    if (others.length > 0 && (yield* without(others)).health >= best) needed = others;
  }
  return needed.map(({ trouble }) => trouble);
}

/** What lasts is judged as if connections that work at times worked always. */
function withSoundLinks(course: Course, world: Outset['world']): Outset['world'] {
  const pairs = course.flapping.map(({ pair }) => pair);
  const change: LinkChange = (link, from, to) => ({ ...link, lossPpm: 0, cut: link.cut && !isIn(pairs, from, to) });
  return withLinks({ ...course.outset, world }, change).world;
}

type LinkChange = (link: NetworkLink, from: ServerId, to: ServerId) => NetworkLink;

/** Servers come first among the hosts, so the place of one tells its number. */
function withLinks({ spec, world }: Outset, change: LinkChange): Outset {
  const { length } = world.hosts;
  const links = world.links.map((link, place) => change(link, Math.floor(place / length) + 1, (place % length) + 1));
  return { spec, world: { ...world, links } };
}

function isIn(pairs: readonly ServerPair[], from: ServerId, to: ServerId): boolean {
  return pairs.some((pair) => from !== to && pair.includes(from) && pair.includes(to));
}

function after(outset: Outset, actions: readonly ClusterAction[]): Outset {
  return replanned(outset, () => true, actions);
}

function unplanned(outset: Outset, kinds: readonly ClusterAction['do'][]): Outset {
  const isNow = ({ place }: ClusterPlacedAction) => 'afterStep' in place && place.afterStep === outset.world.step;
  return replanned(outset, (placed) => isNow(placed) || !kinds.includes(placed.action.do));
}

/** The servers that run, and the two directions of the connection between each two of them. */
function networkOf({ spec, world }: Outset) {
  const sight = new Sight(spec, world);
  const servers = sight.serverIds.filter((id) => sight.runs(id));
  const connections = servers.flatMap((one) =>
    servers
      .filter((other) => other > one)
      .map((other) => ({ pair: [one, other] as const, links: [sight.link(one, other), sight.link(other, one)] })),
  );
  return { sight, servers, connections };
}

function disturbers({ tenures, outset, flapping }: Course): Suspect[] {
  const pairs = flapping.map(({ pair }) => pair);
  const all = tenures.flatMap(({ end }) => end?.disturber ?? []);
  const lasting = all.filter(({ server, leader, isRemoved }) => isRemoved || !isIn(pairs, server, leader));
  return [...new Set(lasting.map(({ server }) => server))].flatMap((server): Suspect[] => {
    const own = lasting.filter((one) => one.server === server);
    if (own.length < 2) return [];
    if (own.some(({ isRemoved }) => isRemoved)) {
      const trouble = { key: 'removed', server, sinceUs: removalOf(outset, server) } as const;
      return [{ trouble, without: (at) => after(at, [{ do: 'crash', server }]) }];
    }
    const leaders = [...new Set(own.map(({ leader }) => leader))].sort((a, b) => a - b);
    const heal: LinkChange = (link, from, to) => (to === server || from === server ? { ...link, cut: false } : link);
    return [{ trouble: { key: 'deaf', server, leaders }, without: (at) => withLinks(at, heal) }];
  });
}

/** Such a server can get the votes of the others, and with each vote they restart their timers. */
function hopelessCandidates(course: Course): Suspect[] {
  const { sight, servers } = networkOf(course.outset);
  const pairs = course.flapping.map(({ pair }) => pair);
  const isOpen = (from: ServerId, to: ServerId) => !sight.isCut(from, to) || isIn(pairs, from, to);
  return servers.flatMap((server): Suspect[] => {
    const configuration = sight.server(server)?.configuration;
    const heard = servers.filter((id) => id === server || (isOpen(id, server) && isOpen(server, id)));
    const isHeard = servers.some((id) => id !== server && isOpen(server, id));
    if (configuration === undefined || isQuorum(configuration, heard) || !isHeard) return [];
    if (course.electionsOf(server) < ELECTIONS) return [];
    const silence: LinkChange = (link, from) => (from === server ? { ...link, cut: true } : link);
    return [{ trouble: { key: 'hopeless', server }, without: (at) => withLinks(at, silence) }];
  });
}

/** A server that begins so many terms while the run is watched keeps starting elections. */
const ELECTIONS = 4;

/** If the order was given more than once, nobody can tell from the scenario which one was carried out. */
function removalOf({ spec, world }: Outset, server: ServerId): number | null {
  const removes = ({ action }: ClusterPlacedAction): boolean => {
    if (action.do !== 'tell' || isClientOrder(action.order) || action.order.type !== 'ChangeConfiguration')
      return false;
    const { change } = action.order;
    if (change.kind === 'setVoters') return !change.voters.includes(server);
    return change.kind === 'removeServer' && change.server === server;
  };
  const [first, second] = listTakenActions(getActionPlan(spec.actions), world.actionsDone).filter(removes);
  return first !== undefined && second === undefined && 'atUs' in first.place ? first.place.atUs : null;
}

function flappingLinks({ flapping, works }: Course): Suspect[] {
  if (flapping.length === 0) return [];
  const pairs = flapping.map(({ pair }) => pair).sort((a, b) => a[0] - b[0] || a[1] - b[1]);
  const gaps = flapping.flatMap(({ timesUs }) => timesUs.slice(1).map((atUs, nth) => atUs - (timesUs[nth] ?? 0)));
  const everyUs = new Set(gaps).size === 1 ? (gaps[0] ?? null) : null;
  const heal: LinkChange = (link, from, to) => (isIn(pairs, from, to) ? { ...link, cut: false } : link);
  const without = (at: Outset) => withLinks(unplanned(at, ['cut', 'partition']), heal);
  return [{ trouble: { key: 'flapping', pairs, everyUs, commits: works }, without }];
}

function cutLinks({ outset, flapping }: Course): Suspect[] {
  const flapped = flapping.map(({ pair }) => pair);
  const pairs = networkOf(outset)
    .connections.filter(({ pair, links }) => links.some(({ cut }) => cut) && !isIn(flapped, ...pair))
    .map(({ pair }) => pair);
  const heal: LinkChange = (link, from, to) => (isIn(pairs, from, to) ? { ...link, cut: false } : link);
  return pairs.length === 0 ? [] : [{ trouble: { key: 'cuts', pairs }, without: (at) => withLinks(at, heal) }];
}

function lossyLinks({ outset }: Course): Suspect[] {
  const { connections } = networkOf(outset);
  const lossPpm = Math.max(0, ...connections.flatMap(({ links }) => links.map((link) => link.lossPpm)));
  if (lossPpm === 0) return [];
  const lossy = connections.filter(({ links }) => links.some((link) => 2 * link.lossPpm >= lossPpm));
  const isEven = lossy.every(({ links }) => links.every((link) => link.lossPpm === lossPpm));
  const pairs = lossy.length === connections.length ? null : lossy.map(({ pair }) => pair);
  const without = (at: Outset) => withLinks(at, (link) => ({ ...link, lossPpm: 0 }));
  return [{ trouble: { key: 'loss', lossPpm, pairs, isEven }, without }];
}

function plannedStops({ stops }: Course): Suspect[] {
  return stops < 2 ? [] : [{ trouble: { key: 'stops' }, without: (at) => unplanned(at, ['crash', 'pause', 'wipe']) }];
}

function withSpec(change: Partial<Outset['spec']>): Suspect['without'] {
  return ({ spec, world }) => ({ spec: { ...spec, ...change }, world });
}

function brokenRules({ outset }: Course): Suspect[] {
  const { spec } = outset;
  if (spec.broken.length === 0) return [];
  // Where people are to find out which rule is broken, it is not given away.
  const trouble = { key: 'broken', rules: spec.secret === true ? [] : spec.broken } as const;
  // A broken rule may have left a server without an election timer, which Raft never does.
  const { sight, servers } = networkOf(outset);
  const timeOuts = servers
    .filter((id) => sight.electionDueUs(id) === null && sight.host(id)?.frozen[ELECTION_TIMER] !== true)
    .filter((id) => sight.server(id)?.role === 'candidate')
    .slice(0, 1)
    .map((server) => ({ do: 'fireTimer', server, timer: ELECTION_TIMER }) as const);
  return [{ trouble, without: (at) => after(withSpec({ broken: [] })(at), timeOuts) }];
}

/** Whatever takes this part of the shortest election timeout may be too slow. Without it, it takes a twentieth. */
const SLOW = 1 / 4;

function timing({ outset }: Course): Suspect[] {
  const { heartbeatUs, electionTimeout, writeLatency } = outset.spec;
  const { lowUs: electionTimeoutUs, highUs } = electionTimeout;
  const quick = { lowUs: Math.floor(electionTimeoutUs / 40), highUs: Math.floor(electionTimeoutUs / 20) };
  const { sight, servers, connections } = networkOf(outset);
  const slowestUs = Math.max(0, ...connections.flatMap(({ links }) => links.map((link) => link.highUs)));
  const writeUs = (id: ServerId): number => {
    const speed = sight.host(id)?.diskSpeed ?? writeLatency[id - 1];
    return speed === undefined || speed === 'hangs' ? 0 : Math.max(speed.highUs, speed.slow?.highUs ?? 0);
  };
  const slow = servers.filter((id) => writeUs(id) >= SLOW * electionTimeoutUs);
  const fast = servers.filter(
    (id) => getClockRate(sight.host(id)?.clock ?? null) >= (1 + SLOW) * NOMINAL_CLOCK_RATE_PPM,
  );
  const suspect = (isSo: boolean, trouble: Trouble, without: Suspect['without']) =>
    isSo ? [{ trouble, without }] : [];
  const onEach = (ids: readonly ServerId[], action: (server: ServerId) => ClusterAction) => (at: Outset) =>
    after(at, ids.map(action));
  return [
    ...suspect(
      heartbeatUs + slowestUs >= electionTimeoutUs && 2 * heartbeatUs > electionTimeoutUs,
      { key: 'rareHeartbeats', heartbeatUs, electionTimeoutUs },
      withSpec({ heartbeatUs: Math.ceil(electionTimeoutUs / 3) }),
    ),
    ...suspect(slowestUs >= SLOW * electionTimeoutUs, { key: 'unsteady', slowestUs, electionTimeoutUs }, (at) =>
      withLinks(at, (link) => ({ ...link, ...quick })),
    ),
    ...suspect(
      slow.length > 0,
      { key: 'slowDisks', servers: slow, slowestUs: Math.max(...slow.map(writeUs)), electionTimeoutUs },
      onEach(slow, (server) => ({ do: 'setDisk', server, speed: quick })),
    ),
    ...suspect(
      fast.length > 0,
      { key: 'fastClocks', servers: fast },
      onEach(fast, (server) => ({ do: 'setClock', server, ratePpm: NOMINAL_CLOCK_RATE_PPM })),
    ),
    ...suspect(
      highUs - electionTimeoutUs <= Math.min(2 * slowestUs, SLOW * electionTimeoutUs),
      { key: 'evenTimeouts', ...electionTimeout },
      withSpec({ electionTimeout: { lowUs: electionTimeoutUs, highUs: 2 * electionTimeoutUs } }),
    ),
  ];
}

/** Where the run recovers without either of two suspects, the one that stands first here is named. */
const SUSPECTS = [brokenRules, disturbers, flappingLinks, plannedStops, timing, lossyLinks];
