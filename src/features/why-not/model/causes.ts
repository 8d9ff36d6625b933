import { findStallCause, type StallCause } from '#analysis/preconditions/stall.ts';
import { assertNever } from '#base/assert.ts';
import type { TaggedUnion } from '#base/variants.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { type ClusterAction, isClientOrder } from '#engine/cluster/types.ts';
import { NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import { areConnected, isLinkOpen } from '#engine/simulation/links.ts';
import { getActionPlan, listTakenActionsUnexpanded } from '#engine/simulation/plan.ts';
import { isQuorum, type ServerId } from '#raft/configuration.ts';
import { FLAG_NAMES } from '#raft/switches.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import type { Experiment } from './experiment.ts';
import type { Factor } from './factors.ts';
import type { ServerPair } from './run-observation.ts';
import type { ServiceReport } from './service.ts';
import { isClientCommand } from './steady-state.ts';
import type { TrialStartState } from './trial-start.ts';

/**
 * Puts the result of an experiment into words. Nothing here decides what the cause is: a factor that has no sentence of
 * its own is reported as it is.
 */

/** The keys and their members are published in the JSON of `raftlight why`. */
export type OutageCause = StallCause | TaggedUnion<'key', OutageCauses>;

interface OutageCauses {
  /** A removed server gets no heartbeats. `sinceUs` is when its removal was requested, if known. */
  removed: { readonly server: ServerId; readonly sinceUs: number | null };
  /** The server does not hear these leaders and keeps deposing them. */
  deaf: { readonly server: ServerId; readonly leaders: readonly ServerId[] };
  /** The server hears no majority and cannot win, but its elections keep the others from winning. */
  hopeless: { readonly server: ServerId };
  /** Links that are repeatedly cut and restored. `everyUs` is the interval between changes, if it is constant. */
  flapping: { readonly pairs: readonly ServerPair[]; readonly everyUs: number | null; readonly commits: boolean };
  /** The highest loss rate, and the links that lose about as much. `pairs` is null if all between servers do. */
  loss: { readonly lossPpm: number; readonly pairs: readonly ServerPair[] | null; readonly isEven: boolean };
  cuts: { readonly pairs: readonly ServerPair[] };
  /** Cuts that have to be repaired as well as the stopped servers. */
  alsoCut: { readonly pairs: readonly ServerPair[] };
  /** The scenario repeatedly crashes or pauses servers. */
  stops: { readonly action: ClusterAction };
  broken: { readonly rules: readonly BrokenRuleName[] };
  customRules: { readonly rules: readonly string[] };
  rareHeartbeats: { readonly heartbeatUs: number; readonly electionTimeoutUs: number };
  /** Messages take too long. `pairs` is null if all links between servers are slow. */
  unsteady: {
    readonly slowestUs: number;
    readonly electionTimeoutUs: number;
    readonly pairs: readonly ServerPair[] | null;
  };
  slowDisks: { readonly servers: readonly ServerId[]; readonly slowestUs: number; readonly electionTimeoutUs: number };
  fastClocks: { readonly servers: readonly ServerId[]; readonly ratePpm: number };
  /** The range of the timeouts that servers really draw. */
  evenTimeouts: { readonly lowUs: number; readonly highUs: number };
  /** The leader is told again and again to hand over to a server that does not take over. */
  endlessTransfer: { readonly leader: ServerId; readonly to: ServerId; readonly target: TransferTargetState };
  /** Commands arrive every `everyUs`, and a leader needs the longer `workUs` for each. */
  overload: { readonly everyUs: number; readonly workUs: number };
  messagesHeld: object;
  /** Any other confirmed factor. */
  factor: { readonly factor: PlainFactor };
  /** No trial has shown a cause. */
  unexplained: object;
}

type PlainFactor = Exclude<
  Factor,
  { readonly kind: 'cut' | 'partition' | 'loss' | 'latency' | 'broken' | 'custom' | WorkaroundKind }
>;

/** Changes that can help merely by producing a different run. They are never reported as causes. */
type WorkaroundKind = 'nudge' | 'switchOff' | 'pastAction' | 'initialMessage';

type TransferTargetState = 'crashed' | 'frozen' | 'hanging' | 'cutOff' | 'running';

/** The moment of the question, its steady state, and what the clients get in that. */
interface Evidence {
  readonly view: ClusterView;
  readonly steady: TrialStartState;
  readonly service: ServiceReport;
}

/** Names what has helped when it was undone at the moment of the question. A replay shows only remedies. */
export function listCauses(
  now: TrialStartState,
  steady: TrialStartState,
  service: ServiceReport,
  { helping }: Experiment,
): OutageCause[] {
  const evidence = { view: new ClusterView(now.spec, now.world), steady, service };
  const members = [...new Set(helping.flatMap((set) => (set.from === 'now' ? set.members : [])))];
  const undone = members.map(({ factor }) => factor);
  // Where a repair helps, a switch that helps too only works around that fault.
  const factors = undone.some(isRepairable) ? undone.filter((factor) => !isSwitch(factor)) : undone;
  const silenced = members.flatMap(({ factor, actions }) => (factor.kind === 'nudge' ? (actions ?? []) : []));

  // What the state alone rules out is the best wording for stopped servers and cuts, and a fact if nothing helps.
  const helpful = helping.flatMap((set) => set.members.map(({ factor }) => factor));
  const isStatic = helpful.every(({ kind }) => kind === 'nudge') || helpful.some(isAboutAvailability);
  const stall =
    isStatic && service.sent > 0 && service.failed === service.sent ? findStallCause(now.spec, now.world) : null;

  const rest = factors.filter((factor) => stall === null || !isNamedBy(stall, factor));
  const pairs = rest.flatMap((factor) =>
    factor.kind === 'cut' ? [factor.pair] : factor.kind === 'partition' ? factor.pairs : [],
  );
  const cuts = [...new Map(pairs.map((pair) => [pair.join(), pair])).values()];

  const causes: OutageCause[] = [
    ...(stall === null ? describeDisturbers(evidence, silenced, cuts) : [stall]),
    ...rest.flatMap((factor) => describeFactor(factor, evidence)),
    ...(cuts.length === 0 ? [] : [{ key: stall?.key === 'tooFewRun' ? 'alsoCut' : 'cuts', pairs: cuts } as const]),
  ];
  const distinct = [...new Map(causes.map((cause) => [JSON.stringify(cause), cause])).values()];
  return distinct.length > 0 ? distinct : [{ key: 'unexplained' }];
}

function isRepairable({ kind }: Factor): boolean {
  return ['crashed', 'frozen', 'cut', 'partition'].includes(kind);
}

function isSwitch(factor: Factor): boolean {
  return (
    factor.kind === 'serverSwitch' || (factor.kind === 'setting' && FLAG_NAMES.some((name) => name === factor.name))
  );
}

function isAboutAvailability(factor: Factor): boolean {
  if (factor.kind === 'disk') return factor.slowestUs === null;
  if (factor.kind === 'pastAction') return true;
  if (factor.kind === 'setting') return factor.name === 'catchUpBeforeVote' || factor.name === 'timers.frozen';
  return ['crashed', 'frozen', 'timerFrozen', 'cut', 'partition'].includes(factor.kind);
}

/** Whether the sentences of the stall already name this factor. */
function isNamedBy(stall: StallCause, factor: Factor): boolean {
  const stopped = 'crashed' in stall ? [...stall.crashed, ...stall.neverStarted, ...stall.frozen] : [];
  const hanging = 'hanging' in stall ? stall.hanging : stall.key === 'leaderHangs' ? [stall.leader] : [];
  switch (factor.kind) {
    case 'crashed':
    case 'frozen':
      return stopped.includes(factor.server);
    case 'disk':
      return factor.slowestUs === null && factor.servers.every((server) => hanging.includes(server));
    case 'timerFrozen':
      return stall.key === 'timersStopped' && stall.servers.includes(factor.server);
    default:
      return false;
  }
}

/** A server that starts this many terms in a trial does so again and again. */
const MIN_REPEATED_ELECTIONS = 4;

/** Says what the servers do whose elections stop when a confirmed nudge or repair reaches them. */
function describeDisturbers(
  { view, service: { observation } }: Evidence,
  nudges: readonly ClusterAction[],
  cuts: readonly ServerPair[],
): OutageCause[] {
  const disturbances = observation.tenures.flatMap(({ end }) => end?.disturber ?? []);
  return view.serverIds.flatMap((server): OutageCause[] => {
    const isSilenced = nudges.some(
      (action) => (action.do === 'crash' || action.do === 'setSwitches') && action.server === server,
    );
    if (!isSilenced && !cuts.some((pair) => pair.includes(server))) return [];

    const own = disturbances.filter((disturber) => disturber.server === server);
    if (own.filter(({ isRemoved }) => isRemoved).length > 1)
      return [{ key: 'removed', server, sinceUs: findRemovalTimeUs(view, server) }];

    // A server does hear a leader over a link that comes and goes.
    const flaps = (id: ServerId): boolean =>
      observation.flapping.some(({ pair }) => pair.includes(id) && pair.includes(server));
    const isUnheard = (id: ServerId): boolean => !isLinkOpen(view.world, id, server) && !flaps(id);
    const leaders = view.serverIds.filter((id) => isUnheard(id) && own.some(({ leader }) => leader === id));
    if (own.filter(({ leader }) => leaders.includes(leader)).length > 1) return [{ key: 'deaf', server, leaders }];

    const configuration = view.server(server)?.configuration;
    const heard = view.serverIds.filter(
      (id) => id === server || (view.isRunning(id) && (flaps(id) || areConnected(view.world, id, server))),
    );
    const isHopeless =
      configuration !== undefined && view.spec.rules?.win === undefined && !isQuorum(configuration, heard);
    const isRestless = observation.countElectionsStartedBy(server) >= MIN_REPEATED_ELECTIONS;
    return isSilenced && isHopeless && isRestless ? [{ key: 'hopeless', server }] : [];
  });
}

/** Null if the removal was requested more than once, as it is unclear which request succeeded. */
function findRemovalTimeUs({ spec, world }: ClusterView, server: ServerId): number | null {
  const [first, second] = listTakenActionsUnexpanded(getActionPlan(spec.actions), world.actionsDone).filter(
    ({ action }) => {
      if (action.do !== 'tell' || isClientOrder(action.order) || action.order.type !== 'ChangeConfiguration')
        return false;
      const { change } = action.order;
      if (change.kind === 'setVoters') return !change.voters.includes(server);
      return change.kind === 'removeServer' && change.server === server;
    },
  );
  if (first === undefined || second !== undefined || !('atUs' in first.place)) return null;
  return first.place.repeat === undefined ? first.place.atUs : null;
}

function describeFactor(factor: Factor, evidence: Evidence): OutageCause[] {
  const { lowUs: electionTimeoutUs } = evidence.view.spec.electionTimeout;
  const plain = (it: PlainFactor): OutageCause => ({ key: 'factor', factor: it });

  switch (factor.kind) {
    case 'cut':
    case 'partition':
    case 'nudge':
    case 'switchOff':
    case 'pastAction':
    case 'initialMessage':
      return [];
    case 'disk': {
      const { servers, slowestUs } = factor;
      return [slowestUs === null ? plain(factor) : { key: 'slowDisks', servers, slowestUs, electionTimeoutUs }];
    }
    case 'clock': {
      const { server, ratePpm } = factor;
      return [ratePpm > NOMINAL_CLOCK_RATE_PPM ? { key: 'fastClocks', servers: [server], ratePpm } : plain(factor)];
    }
    case 'loss': {
      const { worst: lossPpm, pairs, isEverywhere, isEven } = factor;
      return [{ key: 'loss', lossPpm, pairs: isEverywhere ? null : pairs, isEven }];
    }
    case 'latency': {
      const { worst: slowestUs, pairs, isEverywhere } = factor;
      return [{ key: 'unsteady', slowestUs, electionTimeoutUs, pairs: isEverywhere ? null : pairs }];
    }
    case 'held':
      return [factor.isAll ? { key: 'messagesHeld' } : plain(factor)];
    case 'broken':
      return [{ key: 'broken', rules: factor.rule === null ? [] : [factor.rule] }];
    case 'custom':
      return [{ key: 'customRules', rules: [factor.rule] }];
    case 'recurring':
      return [describeRecurring(factor.action, evidence) ?? plain(factor)];
    case 'load':
      return [describeOverload(evidence) ?? plain(factor)];
    case 'setting':
      return [...describeTiming(factor.name, evidence), plain(factor)];
    case 'crashed':
    case 'frozen':
    case 'timerFrozen':
    case 'duplicates':
    case 'forced':
    case 'serverSwitch':
    case 'scriptedTimeouts':
    case 'clientTarget':
    case 'noWrites':
      return [plain(factor)];
    default:
      return assertNever(factor);
  }
}

function describeRecurring(action: ClusterAction, { view, service }: Evidence): OutageCause | null {
  if (action.do === 'crash' || action.do === 'pause') return { key: 'stops', action };
  const { flapping } = service.observation;
  if ((action.do === 'cut' || action.do === 'partition') && flapping.length > 0) {
    const pairs = flapping.map(({ pair }) => pair).sort((a, b) => a[0] - b[0] || a[1] - b[1]);
    const gaps = flapping.flatMap(({ timesUs }) => timesUs.slice(1).map((atUs, index) => atUs - (timesUs[index] ?? 0)));
    const everyUs = new Set(gaps).size === 1 ? (gaps[0] ?? null) : null;
    return { key: 'flapping', pairs, everyUs, commits: service.failed < service.sent };
  }
  const leader = findCurrentLeader(view.world)?.raft.id;
  if (action.do !== 'tell' || isClientOrder(action.order) || action.order.type !== 'TransferLeadership') return null;
  if (leader === undefined || leader === action.order.to || service.depositions > 0) return null;
  const { to } = action.order;
  return { key: 'endlessTransfer', leader, to, target: getTransferTargetState(view, leader, to) };
}

function getTransferTargetState(view: ClusterView, leader: ServerId, to: ServerId): TransferTargetState {
  const host = view.host(to);
  if (host === null) return 'running';
  if (!host.up) return 'crashed';
  if (host.paused) return 'frozen';
  if (host.diskSpeed === 'hangs') return 'hanging';
  return areConnected(view.world, leader, to) ? 'running' : 'cutOff';
}

function describeOverload({ view, steady }: Evidence): OutageCause | null {
  const { work } = view.spec;
  const commands = getActionPlan(steady.spec.actions).byTime.filter(({ action }) => isClientCommand(action));
  const [first, last] = [commands[0], commands.at(-1)];
  if (work === undefined || first === undefined || last === undefined) return null;
  const everyUs = Math.round((last.place.atUs - first.place.atUs) / (commands.length - 1));
  const workUs = work.commandUs + (view.serverIds.length - 1) * work.entryUs;
  return everyUs > 0 && workUs > everyUs ? { key: 'overload', everyUs, workUs } : null;
}

/** Timeouts are alike if they differ by less than a round trip and by less than this fraction of the shortest. */
const MAX_EVEN_SPREAD = 1 / 4;

/** Says what a confirmed time is too long or too short for. */
function describeTiming(name: Extract<Factor, { kind: 'setting' }>['name'], evidence: Evidence): OutageCause[] {
  if (name === 'commandWorkMs' || name === 'entryWorkMs') return [describeOverload(evidence) ?? []].flat();

  const { view } = evidence;
  const { heartbeatUs, electionTimeout, timeoutStepUs = 0 } = view.spec;
  const { lowUs } = electionTimeout;
  const servers = view.serverIds;
  const slowestUs = Math.max(
    0,
    ...servers.flatMap((from) => servers.map((to) => (from === to ? 0 : view.link(from, to).highUs))),
  );
  const spreadUs = electionTimeout.highUs - lowUs;
  const highUs = lowUs + spreadUs - (timeoutStepUs === 0 ? 0 : spreadUs % timeoutStepUs);

  const isAboutTimeout = name === 'electionTimeoutMs';
  if (isAboutTimeout ? heartbeatUs >= lowUs : name === 'heartbeatMs' && 2 * heartbeatUs > lowUs)
    return [{ key: 'rareHeartbeats', heartbeatUs, electionTimeoutUs: lowUs }];
  if (isAboutTimeout && 2 * slowestUs >= lowUs)
    return [{ key: 'unsteady', slowestUs, electionTimeoutUs: lowUs, pairs: null }];
  const isEven = highUs - lowUs <= Math.min(2 * slowestUs, MAX_EVEN_SPREAD * lowUs);
  return (isAboutTimeout || name === 'timeoutStepMs') && isEven ? [{ key: 'evenTimeouts', lowUs, highUs }] : [];
}
