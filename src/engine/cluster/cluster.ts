import { at } from '#base/assert.ts';
import { adjustForClockJump } from '#raft/extensions/clock-jump.ts';
import { adjustForSwitchChange } from '#raft/extensions/switch-change.ts';
import { extractDurableState } from '#raft/server.ts';
import type { RaftConfig } from '#raft/switches.ts';
import { createServerBehaviour } from '../broken-rules/behaviour.ts';
import { findDecideRefusal } from '../broken-rules/forced-answer.ts';
import { readClockAt } from '../simulation/clock.ts';
import type { IgnoredReason } from '../simulation/ignored-reasons.ts';
import { type ActionPlan, getActionPlan } from '../simulation/plan.ts';
import { Simulation } from '../simulation/simulation.ts';
import {
  type Address,
  CLIENT_ADDRESS_BASE,
  type HostSwitches,
  LEADER_PLACEHOLDER,
  type NetworkLink,
  type SimProtocol,
  type SimReader,
  type SimSettings,
} from '../simulation/types.ts';
import { createClient, isWaitingForReply, stepClient } from './client.ts';
import { stepForcedServer, withLastingOrders } from './forced-step.ts';
import { createBlankDisk, createInitialWorld } from './initial-world.ts';
import { findCurrentLeader } from './leader.ts';
import { createServerMember, stepServer } from './member.ts';
import { canFailAtRunTime } from './run-traits.ts';
import { createServerContext } from './server-context.ts';
import {
  type ClientMember,
  type ClientOrder,
  type ClusterAction,
  type ClusterHost,
  type ClusterInput,
  type ClusterMember,
  type ClusterNote,
  type ClusterOrder,
  type ClusterRun,
  type ClusterSpec,
  type Disk,
  ELECTION_TIMER,
  isClientOrder,
  isDecideOrder,
  isEditOrder,
  isRetryOrder,
  isTimeOutOrder,
  type RetryOrder,
  type ServerContext,
  type ServerMember,
  type ServerProgram,
  type ServerTask,
  type ServerWork,
  TIMER_NAMES,
  type TraceEvent,
  type WireMessage,
  type World,
} from './types.ts';
import { findUnconfirmedRequest } from './unconfirmed-request.ts';

type ClusterProtocol = SimProtocol<ClusterMember, Disk, WireMessage, ClusterNote, ClusterOrder>;

/**
 * Returns the cluster's Raft settings with this server's overrides: first those of the scenario, then those set during
 * the run.
 */
export function getServerRaftConfig(
  spec: ClusterSpec,
  id: number,
  explain: boolean,
  switches: HostSwitches | null = null,
): RaftConfig {
  const { lowUs: electionTimeoutUs } = spec.electionTimeout;
  return { ...spec.raft, ...(spec.serverFlags?.[id - 1] ?? {}), ...switches, electionTimeoutUs, explain };
}

/**
 * Returns a function for the processing time that sending a message costs. Each key of a snapshot costs as much as a
 * log entry.
 */
function createSendCost({ commandUs, entryUs }: ServerWork): (message: WireMessage) => number {
  return (message) => {
    switch (message.type) {
      case 'ClientResponse':
        return commandUs;
      case 'AppendEntriesRequest':
        return entryUs * message.entries.count;
      case 'InstallSnapshotRequest':
        return entryUs * message.data.count;
      default:
        return 0;
    }
  };
}

/** Raft lets a leader send any prefix of the entries that a follower lacks, so the result is still a run of Raft. */
function shortenRequest(message: WireMessage, keep: number): WireMessage | null {
  if (message.type !== 'AppendEntriesRequest' || message.entries.count <= keep) return null;
  return { ...message, entries: { ...message.entries, count: keep } };
}

function selectProtocol(spec: ClusterSpec): ClusterProtocol {
  if (spec.code !== undefined) return codeProtocol(spec, spec.code);
  return spec.smallProtocol ?? raftProtocol(spec);
}

/** Clients, disks and crashes work as under Raft, and a program handles the servers' inputs. */
function codeProtocol(spec: ClusterSpec, code: ServerProgram): ClusterProtocol {
  const behaviour = createServerBehaviour({ broken: [] });
  const createContext = (explain: boolean): ServerContext =>
    createServerContext(getServerRaftConfig(spec, 0, explain), behaviour, spec.electionTimeout, spec.heartbeatUs);
  const quiet = createContext(false);
  const explaining = createContext(true);

  return {
    ...raftProtocol(spec),
    step: (member, input, explain, _, sim) => {
      if (member.kind !== 'server') return stepClient(member as ClientMember, input, spec, explain);
      return code.step(createServerTask(spec, explain ? explaining : quiet, member, input, sim));
    },
    refuseOrder: (order, member) => {
      if (isRetryOrder(order)) return findRetryRefusal(member);
      if (isTimeOutOrder(order)) return findTimeOutRefusal(member);
      const isCovered = isClientOrder(order)
        ? (order.read ?? 'log') === 'log'
        : isEditOrder(order) || (order.type === 'TakeSnapshot' && code.hasSnapshots);
      return isCovered ? null : 'notInEditedCode';
    },
  };
}

function findTimeOutRefusal(member: ClusterMember): IgnoredReason | null {
  return member.kind === 'client' && isWaitingForReply(member) ? null : 'notWaiting';
}

function findRetryRefusal(member: ClusterMember): IgnoredReason | null {
  return member.kind === 'client' && findUnconfirmedRequest(member) !== null ? null : 'nothingToRetry';
}

/** The result stays valid when the simulation moves on. */
export function createServerTask(
  spec: ClusterSpec,
  context: ServerContext,
  before: ServerMember,
  input: ClusterInput,
  sim: SimReader<ClusterMember, Disk, WireMessage>,
): ServerTask {
  const { id } = before.raft;
  const { lowUs, highUs } = spec.electionTimeout;

  return {
    spec,
    context,
    host: sim.host(id),
    before,
    input,
    drawnTimeouts: sim.timers.countDelays(sim.timerIndex(id, ELECTION_TIMER)),
    getTimeoutUs: (nth) => sim.timers.delayAt(id, ELECTION_TIMER, nth, lowUs, highUs),
  };
}

function raftProtocol(spec: ClusterSpec): ClusterProtocol {
  const behaviour = createServerBehaviour(spec);
  const createContext = (
    id: number,
    explain: boolean,
    switches: HostSwitches | null = null,
    serverBehaviour = behaviour,
  ) =>
    createServerContext(
      getServerRaftConfig(spec, id, explain, switches),
      serverBehaviour,
      spec.electionTimeout,
      spec.heartbeatUs,
    );

  // Creates the contexts in an array indexed by server id. Servers without overrides share one context, which is also
  // stored at index 0 for servers that join later.
  const createContexts = (explain: boolean): readonly ServerContext[] => {
    const common = createContext(0, explain);
    return Array.from({ length: spec.servers + 1 }, (_, id) =>
      spec.serverFlags?.[id - 1] ? createContext(id, explain) : common,
    );
  };

  const quiet = createContexts(false);
  // Explanations evaluate additional rules, which decide nothing and must not reach `onDecision`.
  const mayExplain = spec.onDecision === undefined;
  const explaining = createContexts(mayExplain);

  // Switches set by an action during the run apply to a single server, so their contexts are cached per switches
  // object.
  const changed = new WeakMap<HostSwitches, { quiet: ServerContext; explaining: ServerContext }>();
  const changedContext = (id: number, explain: boolean, switches: HostSwitches): ServerContext => {
    let contexts = changed.get(switches);
    if (contexts === undefined) {
      contexts = { quiet: createContext(id, false, switches), explaining: createContext(id, mayExplain, switches) };
      changed.set(switches, contexts);
    }
    return explain ? contexts.explaining : contexts.quiet;
  };

  // A function of its own, because a closure in `step` would make every step allocate a scope.
  const stepForced = (member: ServerMember, input: ClusterInput, explain: boolean, switches: HostSwitches | null) =>
    stepForcedServer(member, input, (forcing, isTrial) => {
      const { onDecision: _, ...unobserved } = spec;
      const forced = createServerBehaviour(isTrial ? unobserved : spec, forcing);
      return createContext(member.raft.id, explain && !isTrial, switches, forced);
    });

  return {
    timers: TIMER_NAMES,
    step: (member, input, explain, switches) => {
      if (member.kind !== 'server') return stepClient(member as ClientMember, input, spec, explain);
      if (member.forced !== undefined || (input.type === 'Received' && input.answer !== undefined))
        return stepForced(member, input, explain, switches);
      if (switches !== null) return stepServer(member, input, changedContext(member.raft.id, explain, switches));
      const contexts = explain ? explaining : quiet;
      return stepServer(member, input, contexts[member.raft.id] ?? at(contexts, 0));
    },
    getDurableState: (member) => (member.kind === 'server' ? extractDurableState(member.raft) : null),
    restart: (address, disk, last) =>
      disk === null
        ? createClient(address)
        : withLastingOrders(createServerMember(behaviour.restart(address, disk)), last),
    blankDisk: (address) => (address > CLIENT_ADDRESS_BASE ? null : createBlankDisk(spec, address)),
    wipedDisk: (address, switches) => {
      const blank = createBlankDisk(spec, address);
      const { catchUpBeforeVote } = getServerRaftConfig(spec, address, false, switches);
      return catchUpBeforeVote ? { ...blank, mayVote: 'onceCaughtUp' } : blank;
    },
    adaptState: (before, after, nowUs) => adaptMember(spec, before, after, nowUs),
    resolveLeader: resolveLeaderPlaceholder,
    refuseOrder: (order, member) => {
      if (isRetryOrder(order)) return findRetryRefusal(member);
      if (isTimeOutOrder(order)) return findTimeOutRefusal(member);
      return isDecideOrder(order) ? findDecideRefusal(order) : null;
    },
    shorten: shortenRequest,
    ...(spec.work !== undefined && { workUs: createSendCost(spec.work) }),
  };
}

/** Keeps a server's running timeouts true when an action has changed its clock or its switches. */
function adaptMember(spec: ClusterSpec, before: ClusterHost, after: ClusterHost, nowUs: number): ClusterMember {
  const { state, address } = after;
  if (state.kind !== 'server') return state;

  const config = getServerRaftConfig(spec, address, false, after.switches);
  const localUs = readClockAt(after.clock, nowUs);
  const jumpUs = localUs - readClockAt(before.clock, nowUs);
  if (jumpUs !== 0) return { ...state, raft: adjustForClockJump(state.raft, jumpUs, config) };

  const configBefore = getServerRaftConfig(spec, address, false, before.switches);
  const raft = adjustForSwitchChange(state.raft, configBefore, config, localUs);
  return raft === state.raft ? state : { ...state, raft };
}

function toSimSettings(spec: ClusterSpec): SimSettings {
  const { sendsWaitForDisk, drawsTimeouts } = createServerBehaviour(spec).service;
  return {
    seed: spec.seed,
    newcomer: spec.newcomer,
    writeLatency: spec.writeLatency,
    scriptedTimers: spec.scriptedTimeouts.map((delays) => [delays, []]),
    holdMessages: spec.holdMessages,
    freezeTimers: spec.freezeTimers,
    sendsWaitForDisk,
    drawsOnce: drawsTimeouts === 'once',
    timerStepUs: spec.timeoutStepUs ?? 0,
  };
}

/** Edited code may flood the network. Its run ends at the size limits, so that no loop over its steps can hang. */
class LimitedRun extends Simulation<ClusterMember, Disk, WireMessage, ClusterNote, ClusterOrder> {
  override advance(limitUs?: number): boolean {
    return !exceedsRunLimits(this) && super.advance(limitUs);
  }

  override nextAtUs(): number {
    return exceedsRunLimits(this) ? Infinity : super.nextAtUs();
  }
}

/** A cluster spec prepared for running. Everything immutable is built once, so that opening a run is cheap. */
export interface ClusterEngine {
  readonly spec: ClusterSpec;
  readonly plan: ActionPlan<ClusterOrder>;
  /** Continues from `world`, or starts the run if it is null. With `explain`, the run records trace events. */
  open(world: World | null, explain: boolean): ClusterRun;
}

/** Prepares a spec for running. Pass `plan` if the spec's actions have already been compiled. */
export function createEngine(spec: ClusterSpec, plan = getActionPlan(spec.actions)): ClusterEngine {
  const protocol = selectProtocol(spec);
  const settings = toSimSettings(spec);
  const Run = canFailAtRunTime(spec) ? LimitedRun : Simulation;
  const open = (world: World | null, explain: boolean): ClusterRun => {
    const from = world ?? createInitialWorld(spec);
    const run = spec.recorded?.open(protocol, settings, plan, from) ?? new Run(protocol, settings, plan, from);
    run.explaining = explain || plan.byEvent.length > 0;
    if (world === null) run.start();
    return run;
  };
  return { spec, plan, open };
}

/** Opens a run without keeping the engine, for a spec that is run only once. */
export function openClusterRun(spec: ClusterSpec, world: World | null = null, explain = false): ClusterRun {
  return createEngine(spec).open(world, explain);
}

/**
 * Runs one step as a pure function. Returns the next world and the step's events, or null if nothing is left to happen.
 */
export function advanceWorld(
  engine: ClusterEngine,
  world: World,
): { world: World; events: readonly TraceEvent[] } | null {
  const run = engine.open(world, true);
  if (!run.advance()) return null;
  const events = [...run.events];
  return { world: run.world(), events };
}

/** Returns the link between two hosts as configured in the spec. Servers that joined later get the newcomer link. */
export function getSpecLink(spec: ClusterSpec, from: number, to: number): NetworkLink {
  const hostIndex = (address: number): number | null => {
    if (address > CLIENT_ADDRESS_BASE) return spec.servers + address - CLIENT_ADDRESS_BASE - 1;
    return address <= spec.servers ? address - 1 : null;
  };
  const a = hostIndex(from);
  const b = hostIndex(to);
  return a === null || b === null ? spec.newcomer.link : at(spec.links, a * (spec.servers + spec.clients) + b);
}

/**
 * Replaces `LEADER_PLACEHOLDER` in an action with the current leader. Returns null if the action needs a leader and
 * there is none.
 */
function resolveLeaderPlaceholder(action: ClusterAction, hosts: World['hosts']): ClusterAction | null {
  if (!usesLeaderPlaceholder(action)) return action;
  const leader = findCurrentLeader({ hosts })?.host.address;
  if (leader === undefined) return null;

  const resolve = (address: Address): Address => (address === LEADER_PLACEHOLDER ? leader : address);
  switch (action.do) {
    case 'partition':
      return { ...action, groups: resolveLeaderInGroups(action.groups, leader) };
    case 'tell': {
      const { order } = action;
      const asked = asksServer(order) && order.server !== null ? { ...order, server: resolve(order.server) } : order;
      return { ...action, address: resolve(action.address), order: asked };
    }
    default:
      return {
        ...action,
        ...('server' in action && { server: resolve(action.server) }),
        ...('from' in action && { from: resolve(action.from), to: resolve(action.to) }),
      };
  }
}

function asksServer(order: ClusterOrder): order is ClientOrder | RetryOrder {
  return isClientOrder(order) || isRetryOrder(order);
}

function usesLeaderPlaceholder(action: ClusterAction): boolean {
  if (action.do === 'partition') return action.groups.some((group) => group.includes(LEADER_PLACEHOLDER));
  if (action.do === 'tell') {
    return (
      action.address === LEADER_PLACEHOLDER || (asksServer(action.order) && action.order.server === LEADER_PLACEHOLDER)
    );
  }
  if ('from' in action) return action.from === LEADER_PLACEHOLDER || action.to === LEADER_PLACEHOLDER;
  return 'server' in action && action.server === LEADER_PLACEHOLDER;
}

/** Moves the leader into the group that contains `LEADER_PLACEHOLDER`, even if another group lists it by name. */
function resolveLeaderInGroups(
  groups: readonly (readonly Address[])[],
  leader: Address,
): readonly (readonly Address[])[] {
  return groups.map((group) => {
    const others = group.filter((address) => address !== leader && address !== LEADER_PLACEHOLDER);
    return group.includes(LEADER_PLACEHOLDER) ? [leader, ...others] : others;
  });
}

/** Checkpoint budget: how many messages, writes and action counters may be stored per step. */
const ITEMS_PER_STEP = 4;
/**
 * Size limits of a run: more in-flight messages and writes could not be displayed, and more steps could not be stored.
 */
const MAX_IN_FLIGHT = 10_000;
const MAX_STEPS = 5_000_000;

/** Returns whether the run has hit a size limit and must stop. */
export function exceedsRunLimits(run: ClusterRun): boolean {
  return countInFlight(run) > MAX_IN_FLIGHT || run.step >= MAX_STEPS;
}

/** Returns whether edited code has ended its run by sending too many messages. */
export function isFlooded(spec: ClusterSpec, run: ClusterRun): boolean {
  return canFailAtRunTime(spec) && countInFlight(run) > MAX_IN_FLIGHT;
}

/** Large worlds are checkpointed less often, so that memory grows linearly with the run instead of quadratically. */
export function isWorthCheckpointing(run: ClusterRun, last: World): boolean {
  // A checkpoint's size is its in-flight messages and writes, plus one match counter per event-triggered action.
  return countInFlight(run) + last.actionsDone.matches.length <= ITEMS_PER_STEP * (run.step - last.step);
}

/** Counts the messages and disk writes that have started and not yet finished. */
function countInFlight({ queue, held, hosts }: ClusterRun): number {
  return queue.size + held.length + hosts.reduce((sum, { inbox }) => sum + inbox.length, 0);
}
