import type { TaggedUnion } from '../../base/variants.ts';
import type { Work } from '../../base/work.ts';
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
import { ClusterView } from './cluster-view.ts';
import { type TrialStartState, withReplannedActions } from './future.ts';
import { ClusterHealth, type EndlessTransfer, RunObservation, type ServerPair } from './run-observation.ts';
import { findStallCause, type StallCause } from './stall.ts';

/** Why a cluster has no lasting leader: a cause visible in one state, or one that only shows as the run continues. */
export type InstabilityCause = StallCause | TaggedUnion<'key', InstabilityCauses>;

interface InstabilityCauses {
  /**
   * A removed server gets no heartbeats and does not know why. `sinceUs` is when its removal was requested, if known.
   */
  removed: { readonly server: ServerId; readonly sinceUs: number | null };
  /** The server does not hear these leaders and keeps deposing them. */
  deaf: { readonly server: ServerId; readonly leaders: readonly ServerId[] };
  /** The server hears no majority and cannot win, but its elections keep the others from winning. */
  hopeless: { readonly server: ServerId };
  /** Links that are repeatedly cut and restored. `everyUs` is the interval between changes, if it is constant. */
  flapping: { readonly pairs: readonly ServerPair[]; readonly everyUs: number | null; readonly commits: boolean };
  /** The highest loss rate between servers, and the links that lose about as much. `pairs` is null if all do. */
  loss: { readonly lossPpm: number; readonly pairs: readonly ServerPair[] | null; readonly isEven: boolean };
  cuts: { readonly pairs: readonly ServerPair[] };
  /** The scenario repeatedly crashes or pauses servers. */
  stops: object;
  broken: { readonly rules: readonly BrokenRuleName[] };
  customRules: { readonly rules: readonly string[] };
  rareHeartbeats: { readonly heartbeatUs: number; readonly electionTimeoutUs: number };
  /** Messages can take so long that elections do not finish in time, or heartbeats arrive late. */
  unsteady: { readonly slowestUs: number; readonly electionTimeoutUs: number };
  slowDisks: { readonly servers: readonly ServerId[]; readonly slowestUs: number; readonly electionTimeoutUs: number };
  fastClocks: { readonly servers: readonly ServerId[] };
  evenTimeouts: { readonly lowUs: number; readonly highUs: number };
  /** The leader is told again and again to hand over to a server that does not take over. */
  endlessTransfer: EndlessTransfer & { readonly target: TransferTargetState };
  /** Commands arrive every `everyUs`, and a leader needs the longer `workUs` for each. */
  overload: { readonly everyUs: number; readonly workUs: number };
  /** Cuts that would leave no majority even if all servers ran. */
  alsoCut: { readonly pairs: readonly ServerPair[] };
  messagesHeld: object;
  unexplained: object;
}

type TransferTargetState = 'crashed' | 'frozen' | 'hanging' | 'cutOff' | 'running';

/** A possible cause, and a function that removes it from a state. */
interface Suspect {
  readonly cause: InstabilityCause;
  readonly without: (start: TrialStartState) => TrialStartState;
}

/**
 * Finds why no leader lasts in this run. A suspect is blamed only if the run does better when replayed without it, so
 * slight message loss is not blamed for what a removed server does.
 */
export function* findInstabilityCauses(observation: RunObservation): Work<readonly InstabilityCause[]> {
  if (observation.health === ClusterHealth.calm) return [];
  const { start, world } = observation;
  const suspects = SUSPECT_FINDERS.flatMap((find) => find(observation));
  const blamed = yield* blame(observation, suspects);
  if (blamed.length > 0) return blamed;
  // Test candidates that cannot win only in a second round, because silencing one also removes its vote, which another
  // candidate may need.
  const hopeless = suspectHopelessCandidates(observation);
  const silenced = hopeless.length === 0 ? [] : yield* blame(observation, [...hopeless, ...suspects]);
  if (silenced.length > 0) return silenced;
  const lasting = observation.makesProgress ? null : findStallCause(start.spec, withReliableLinks(observation, world));
  if (lasting !== null) return lasting.key === 'tooFewRun' ? [lasting, ...findCutsBehind(observation)] : [lasting];
  // A cut that leaves some server a majority does not prevent elections, but it can make most of them fail.
  const withCuts = yield* blame(observation, [...suspects, ...suspectCutLinks(observation)]);
  if (withCuts.length > 0 || observation.makesProgress) return withCuts;
  return [{ key: start.spec.holdMessages ? 'messagesHeld' : 'unexplained' }];
}

/**
 * Returns a minimal set of suspects whose removal helps as much as removing all. Empty if removing all does not help.
 */
function* blame({ start, health }: RunObservation, suspects: readonly Suspect[]): Work<InstabilityCause[]> {
  const without = (some: readonly Suspect[]) =>
    RunObservation.observe(some.reduce((at, suspect) => suspect.without(at), start));
  const best = suspects.length === 0 ? health : (yield* without(suspects)).health;
  if (best <= health) return [];
  let needed = suspects;
  for (const suspect of suspects.toReversed()) {
    const others = needed.filter((other) => other !== suspect);
    if (others.length > 0 && (yield* without(others)).health >= best) needed = others;
  }
  return needed.map(({ cause }) => cause);
}

/** Returns the cuts that would still keep the cluster from electing a leader if every server ran again. */
function findCutsBehind(observation: RunObservation): InstabilityCause[] {
  const { spec } = observation.start;
  const reliable = withReliableLinks(observation, observation.world);
  const hosts = reliable.hosts.map((host) => ({ ...host, up: true, paused: false, diskSpeed: null }));
  const revived = { spec, world: { ...reliable, hosts } };
  if (findStallCause(spec, revived.world)?.key !== 'split') return [];
  const cut = getNetwork(revived).connections.filter(({ links }) => links.some((link) => link.cut));
  return [{ key: 'alsoCut', pairs: cut.map(({ pair }) => pair) }];
}

/** Treats lossy and flapping links as reliable, so that only permanent causes remain. */
function withReliableLinks(observation: RunObservation, world: TrialStartState['world']): TrialStartState['world'] {
  const pairs = observation.flapping.map(({ pair }) => pair);
  const change: LinkChange = (link, from, to) => ({
    ...link,
    lossPpm: 0,
    cut: link.cut && !includesPair(pairs, from, to),
  });
  return withLinks({ ...observation.start, world }, change).world;
}

type LinkChange = (link: NetworkLink, from: ServerId, to: ServerId) => NetworkLink;

/** Applies a change to every link. Servers come first among the hosts, so a server's ID is its index plus one. */
function withLinks({ spec, world }: TrialStartState, change: LinkChange): TrialStartState {
  const { length } = world.hosts;
  const links = world.links.map((link, index) => change(link, Math.floor(index / length) + 1, (index % length) + 1));
  return { spec, world: { ...world, links } };
}

function includesPair(pairs: readonly ServerPair[], from: ServerId, to: ServerId): boolean {
  return pairs.some((pair) => from !== to && pair.includes(from) && pair.includes(to));
}

function withImmediateActions(start: TrialStartState, actions: readonly ClusterAction[]): TrialStartState {
  return withReplannedActions(start, () => true, actions);
}

function withoutScriptedActions(start: TrialStartState, kinds: readonly ClusterAction['do'][]): TrialStartState {
  const isNow = ({ place }: ClusterPlacedAction) => 'afterStep' in place && place.afterStep === start.world.step;
  return withReplannedActions(start, (placed) => isNow(placed) || !kinds.includes(placed.action.do));
}

/** Returns the running servers, and both directions of the link between each pair of them. */
function getNetwork({ spec, world }: TrialStartState) {
  const view = new ClusterView(spec, world);
  const servers = view.serverIds.filter((id) => view.isRunning(id));
  const connections = servers.flatMap((server) =>
    servers
      .filter((other) => other > server)
      .map((other) => ({
        pair: [server, other] as const,
        links: [view.link(server, other), view.link(other, server)],
      })),
  );
  return { sight: view, servers, connections };
}

function suspectDisturbers({ tenures, start, flapping }: RunObservation): Suspect[] {
  const pairs = flapping.map(({ pair }) => pair);
  const all = tenures.flatMap(({ end }) => end?.disturber ?? []);
  const lasting = all.filter(({ server, leader, isRemoved }) => isRemoved || !includesPair(pairs, server, leader));
  return [...new Set(lasting.map(({ server }) => server))].flatMap((server): Suspect[] => {
    const own = lasting.filter((fault) => fault.server === server);
    if (own.length < 2) return [];
    if (own.some(({ isRemoved }) => isRemoved)) {
      const cause = { key: 'removed', server, sinceUs: findRemovalTimeUs(start, server) } as const;
      return [{ cause, without: (at) => withImmediateActions(at, [{ do: 'crash', server }]) }];
    }
    const leaders = [...new Set(own.map(({ leader }) => leader))].sort((a, b) => a - b);
    const heal: LinkChange = (link, from, to) => (to === server || from === server ? { ...link, cut: false } : link);
    return [{ cause: { key: 'deaf', server, leaders }, without: (at) => withLinks(at, heal) }];
  });
}

/**
 * Suspects candidates that cannot win. They can still get the others' votes, and each vote restarts the voter's timer.
 */
function suspectHopelessCandidates(observation: RunObservation): Suspect[] {
  const { sight: view, servers } = getNetwork(observation.start);
  const pairs = observation.flapping.map(({ pair }) => pair);
  const isOpen = (from: ServerId, to: ServerId) => !view.isCut(from, to) || includesPair(pairs, from, to);
  return servers.flatMap((server): Suspect[] => {
    const configuration = view.server(server)?.configuration;
    const heard = servers.filter((id) => id === server || (isOpen(id, server) && isOpen(server, id)));
    const isHeard = servers.some((id) => id !== server && isOpen(server, id));
    if (configuration === undefined || isQuorum(configuration, heard) || !isHeard) return [];
    if (observation.countElectionsStartedBy(server) < MIN_REPEATED_ELECTIONS) return [];
    const silence: LinkChange = (link, from) => (from === server ? { ...link, cut: true } : link);
    return [{ cause: { key: 'hopeless', server }, without: (at) => withLinks(at, silence) }];
  });
}

/** A server that starts this many terms during the observation counts as repeatedly starting elections. */
const MIN_REPEATED_ELECTIONS = 4;

/**
 * Returns when the server's removal was requested. Null if it was requested more than once, as it is unclear which
 * succeeded.
 */
function findRemovalTimeUs({ spec, world }: TrialStartState, server: ServerId): number | null {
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

function suspectFlappingLinks({ flapping, makesProgress }: RunObservation): Suspect[] {
  if (flapping.length === 0) return [];
  const pairs = flapping.map(({ pair }) => pair).sort((a, b) => a[0] - b[0] || a[1] - b[1]);
  const gaps = flapping.flatMap(({ timesUs }) => timesUs.slice(1).map((atUs, nth) => atUs - (timesUs[nth] ?? 0)));
  const everyUs = new Set(gaps).size === 1 ? (gaps[0] ?? null) : null;
  const heal: LinkChange = (link, from, to) => (includesPair(pairs, from, to) ? { ...link, cut: false } : link);
  const without = (at: TrialStartState) => withLinks(withoutScriptedActions(at, ['cut', 'partition']), heal);
  return [{ cause: { key: 'flapping', pairs, everyUs, commits: makesProgress }, without }];
}

function suspectCutLinks({ start, flapping }: RunObservation): Suspect[] {
  const flapped = flapping.map(({ pair }) => pair);
  const pairs = getNetwork(start)
    .connections.filter(({ pair, links }) => links.some(({ cut }) => cut) && !includesPair(flapped, ...pair))
    .map(({ pair }) => pair);
  const heal: LinkChange = (link, from, to) => (includesPair(pairs, from, to) ? { ...link, cut: false } : link);
  return pairs.length === 0 ? [] : [{ cause: { key: 'cuts', pairs }, without: (at) => withLinks(at, heal) }];
}

function suspectLossyLinks({ start }: RunObservation): Suspect[] {
  const { connections } = getNetwork(start);
  const lossPpm = Math.max(0, ...connections.flatMap(({ links }) => links.map((link) => link.lossPpm)));
  if (lossPpm === 0) return [];
  const lossy = connections.filter(({ links }) => links.some((link) => 2 * link.lossPpm >= lossPpm));
  const isEven = lossy.every(({ links }) => links.every((link) => link.lossPpm === lossPpm));
  const pairs = lossy.length === connections.length ? null : lossy.map(({ pair }) => pair);
  const without = (at: TrialStartState) => withLinks(at, (link) => ({ ...link, lossPpm: 0 }));
  return [{ cause: { key: 'loss', lossPpm, pairs, isEven }, without }];
}

function suspectScriptedStops({ stops }: RunObservation): Suspect[] {
  return stops < 2
    ? []
    : [{ cause: { key: 'stops' }, without: (at) => withoutScriptedActions(at, ['crash', 'pause', 'wipe']) }];
}

function suspectEndlessTransfer({ endlessTransfer, world, start }: RunObservation): Suspect[] {
  if (endlessTransfer === null) return [];
  const { leader, to } = endlessTransfer;
  const target = getTransferTargetState(new ClusterView(start.spec, world), endlessTransfer);
  const isKept = ({ action }: ClusterPlacedAction): boolean =>
    action.do !== 'tell' || isClientOrder(action.order) || action.order.type !== 'TransferLeadership';
  return [{ cause: { key: 'endlessTransfer', leader, to, target }, without: (at) => withReplannedActions(at, isKept) }];
}

function getTransferTargetState(view: ClusterView, { leader, to }: EndlessTransfer): TransferTargetState {
  const host = view.host(to);
  if (host?.up !== true) return 'crashed';
  if (host.paused) return 'frozen';
  if (host.diskSpeed === 'hangs') return 'hanging';
  return view.isCut(leader, to) || view.isCut(to, leader) ? 'cutOff' : 'running';
}

function suspectOverload({ overload }: RunObservation): Suspect[] {
  if (overload === null) return [];
  // A server's backlog is the messages that it has not sent yet, and it would outlast the load.
  const without = ({ spec: { work: _, ...spec }, world }: TrialStartState): TrialStartState => {
    const queue = world.queue.filter((item) => item.kind !== 'envelope' || item.sentAtUs <= world.nowUs);
    return { spec, world: { ...world, queue } };
  };
  return [{ cause: { key: 'overload', ...overload }, without }];
}

function withSpec(change: Partial<TrialStartState['spec']>): Suspect['without'] {
  return ({ spec, world }) => ({ spec: { ...spec, ...change }, world });
}

function suspectBrokenRules({ start }: RunObservation): Suspect[] {
  const { spec } = start;
  if (spec.broken.length === 0) return [];
  // Do not reveal the broken rule if the user is meant to find it.
  const cause = { key: 'broken', rules: spec.secret === true ? [] : spec.broken } as const;
  // A broken rule may have left a candidate without an election timer, so the trial without that rule also fires it.
  const { sight: view, servers } = getNetwork(start);
  const timeOuts = servers
    .filter((id) => view.electionDueUs(id) === null && view.host(id)?.frozen[ELECTION_TIMER] !== true)
    .filter((id) => view.server(id)?.role === 'candidate')
    .slice(0, 1)
    .map((server) => ({ do: 'fireTimer', server, timer: ELECTION_TIMER }) as const);
  return [{ cause, without: (at) => withImmediateActions(withSpec({ broken: [] })(at), timeOuts) }];
}

function suspectCustomRules({ start }: RunObservation): Suspect[] {
  if (start.spec.rules === undefined) return [];
  const without = ({ spec: { rules: _, ...spec }, world }: TrialStartState): TrialStartState => ({ spec, world });
  return [{ cause: { key: 'customRules', rules: Object.keys(start.spec.rules) }, without }];
}

/**
 * Anything that takes this fraction of the minimum election timeout may be too slow. Trials replace it with at most a
 * twentieth.
 */
const SLOW_FRACTION = 1 / 4;

function suspectTimings({ start }: RunObservation): Suspect[] {
  const { heartbeatUs, electionTimeout, writeLatency } = start.spec;
  const { lowUs: electionTimeoutUs, highUs } = electionTimeout;
  const quick = { lowUs: Math.floor(electionTimeoutUs / 40), highUs: Math.floor(electionTimeoutUs / 20) };
  const { sight: view, servers, connections } = getNetwork(start);
  const slowestUs = Math.max(0, ...connections.flatMap(({ links }) => links.map((link) => link.highUs)));
  const writeUs = (id: ServerId): number => {
    const speed = view.host(id)?.diskSpeed ?? writeLatency[id - 1];
    return speed === undefined || speed === 'hangs' ? 0 : Math.max(speed.highUs, speed.slow?.highUs ?? 0);
  };
  const slow = servers.filter((id) => writeUs(id) >= SLOW_FRACTION * electionTimeoutUs);
  const fast = servers.filter(
    (id) => getClockRate(view.host(id)?.clock ?? null) >= (1 + SLOW_FRACTION) * NOMINAL_CLOCK_RATE_PPM,
  );
  const suspect = (applies: boolean, cause: InstabilityCause, without: Suspect['without']) =>
    applies ? [{ cause, without }] : [];
  const onEach = (ids: readonly ServerId[], action: (server: ServerId) => ClusterAction) => (at: TrialStartState) =>
    withImmediateActions(at, ids.map(action));
  return [
    ...suspect(
      heartbeatUs + slowestUs >= electionTimeoutUs && 2 * heartbeatUs > electionTimeoutUs,
      { key: 'rareHeartbeats', heartbeatUs, electionTimeoutUs },
      withSpec({ heartbeatUs: Math.ceil(electionTimeoutUs / 3) }),
    ),
    ...suspect(
      slowestUs >= SLOW_FRACTION * electionTimeoutUs,
      { key: 'unsteady', slowestUs, electionTimeoutUs },
      (at) => withLinks(at, (link) => ({ ...link, ...quick })),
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
      highUs - electionTimeoutUs <= Math.min(2 * slowestUs, SLOW_FRACTION * electionTimeoutUs),
      { key: 'evenTimeouts', ...electionTimeout },
      withSpec({ electionTimeout: { lowUs: electionTimeoutUs, highUs: 2 * electionTimeoutUs } }),
    ),
  ];
}

/** In order of priority: if removing either of two suspects is enough, the earlier one is blamed. */
const SUSPECT_FINDERS = [
  suspectBrokenRules,
  suspectCustomRules,
  suspectEndlessTransfer,
  suspectOverload,
  suspectDisturbers,
  suspectFlappingLinks,
  suspectScriptedStops,
  suspectTimings,
  suspectLossyLinks,
];
