import { at } from '../../base/assert.ts';
import { durableOf } from '../../raft/server.ts';
import type { RaftConfig } from '../../raft/switches.ts';
import { behaviourWith } from '../broken-rules/behaviour.ts';
import { type Plan, planOf } from '../simulation/plan.ts';
import { Simulation } from '../simulation/simulation.ts';
import {
  type Address,
  CLIENT_BASE,
  type HostSwitches,
  LEADER,
  type Link,
  type SimProtocol,
  type SimSettings,
} from '../simulation/types.ts';
import { freshClient, stepClient } from './client.ts';
import { blankDurable, firstWorld } from './first-world.ts';
import { leaderIn } from './leader.ts';
import { memberOf, stepServer } from './member.ts';
import { type ServerContext, serverContext } from './server-context.ts';
import {
  type ClientMember,
  type ClusterAction,
  type ClusterNote,
  type ClusterOrder,
  type ClusterRun,
  type ClusterSpec,
  type Disk,
  isClientOrder,
  type Member,
  type ServerWork,
  TIMER_NAMES,
  type TraceEvent,
  type Wire,
  type World,
} from './types.ts';

type ClusterProtocol = SimProtocol<Member, Disk, Wire, ClusterNote, ClusterOrder>;

/** The cluster's Raft settings, with this server's overrides: those of the scenario, then those set while it runs. */
export function raftConfigOf(
  spec: ClusterSpec,
  id: number,
  explain: boolean,
  switches: HostSwitches | null = null,
): RaftConfig {
  const { lowUs: electionTimeoutUs } = spec.electionTimeout;
  return { ...spec.raft, ...(spec.serverFlags?.[id - 1] ?? {}), ...switches, electionTimeoutUs, explain };
}

/** Whoever sends a snapshot works for each of its keys as for an entry. */
function workOf({ commandUs, entryUs }: ServerWork): (message: Wire) => number {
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

function protocolOf(spec: ClusterSpec): ClusterProtocol {
  return spec.lesson ?? raftProtocol(spec);
}

function raftProtocol(spec: ClusterSpec): ClusterProtocol {
  const behaviour = behaviourWith(spec.broken, spec.secret);
  const contextOf = (id: number, explain: boolean, switches: HostSwitches | null = null, behaves = behaviour) =>
    serverContext(raftConfigOf(spec, id, explain, switches), behaves, spec.electionTimeout, spec.heartbeatUs);
  // By server id. Servers without overrides share one context, in place 0 for those that join later.
  const contextsOf = (explain: boolean): readonly ServerContext[] => {
    const common = contextOf(0, explain);
    return Array.from({ length: spec.servers + 1 }, (_, id) =>
      spec.serverFlags?.[id - 1] ? contextOf(id, explain) : common,
    );
  };
  const quiet = contextsOf(false);
  const explaining = contextsOf(true);
  // What an action sets while the run goes on belongs to one server.
  const changed = new WeakMap<HostSwitches, { quiet: ServerContext; explaining: ServerContext }>();
  const changedContext = (id: number, explain: boolean, switches: HostSwitches): ServerContext => {
    let contexts = changed.get(switches);
    if (contexts === undefined) {
      contexts = { quiet: contextOf(id, false, switches), explaining: contextOf(id, true, switches) };
      changed.set(switches, contexts);
    }
    return explain ? contexts.explaining : contexts.quiet;
  };
  return {
    timers: TIMER_NAMES,
    step: (member, input, explain, switches) => {
      if (member.kind !== 'server') return stepClient(member as ClientMember, input, spec, explain);
      if (input.type === 'Received' && input.answer !== undefined) {
        const told = behaviourWith(spec.broken, spec.secret, input.answer);
        return stepServer(member, input, contextOf(member.raft.id, explain, switches, told));
      }
      if (switches !== null) return stepServer(member, input, changedContext(member.raft.id, explain, switches));
      const contexts = explain ? explaining : quiet;
      return stepServer(member, input, contexts[member.raft.id] ?? at(contexts, 0));
    },
    durableOf: (member) => (member.kind === 'server' ? durableOf(member.raft) : null),
    restart: (address, disk) => (disk === null ? freshClient(address) : memberOf(behaviour.restart(address, disk))),
    blankDisk: (address) => {
      if (address > CLIENT_BASE) return null;
      const blank = blankDurable(spec, address);
      // Nobody can tell a new disk from one that was emptied.
      return raftConfigOf(spec, address, false).catchUpBeforeVote ? { ...blank, mayVote: 'onceCaughtUp' } : blank;
    },
    aim: aimed,
    ...(spec.work !== undefined && { workUs: workOf(spec.work) }),
  };
}

function settingsOf(spec: ClusterSpec): SimSettings {
  const { sendsWaitForDisk, drawsTimeouts } = behaviourWith(spec.broken).service;
  return {
    seed: spec.seed,
    newcomer: spec.newcomer,
    writeLatency: spec.writeLatency,
    scriptedTimers: spec.scriptedTimeouts.map((delays) => [delays, []]),
    holdMessages: spec.holdMessages,
    sendsWaitForDisk,
    drawsOnce: drawsTimeouts === 'once',
    timerStepUs: spec.timeoutStepUs ?? 0,
  };
}

/** A spec that is ready to run. Everything that does not change is built once, so that opening a run is cheap. */
export interface Engine {
  readonly spec: ClusterSpec;
  readonly plan: Plan<ClusterOrder>;
  /** Continues from `world`, or starts the run. `explain`: with events. */
  open(world: World | null, explain: boolean): ClusterRun;
}

/** `plan` is that of the spec's actions, for whoever has it already. */
export function engineOf(spec: ClusterSpec, plan = planOf(spec.actions)): Engine {
  const protocol = protocolOf(spec);
  const settings = settingsOf(spec);
  const open = (world: World | null, explain: boolean): ClusterRun => {
    const from = world ?? firstWorld(spec);
    const run = spec.recorded?.open(protocol, settings, plan, from) ?? new Simulation(protocol, settings, plan, from);
    run.explaining = explain || plan.byEvent.length > 0;
    if (world === null) run.start();
    return run;
  };
  return { spec, plan, open };
}

/** Opens a run of a spec that is needed only once. */
export function openRun(spec: ClusterSpec, world: World | null = null, explain = false): ClusterRun {
  return engineOf(spec).open(world, explain);
}

/** One step as a pure function: the next world and the events. Null if nothing is left to happen. */
export function advance(engine: Engine, world: World): { world: World; events: readonly TraceEvent[] } | null {
  const run = engine.open(world, true);
  if (!run.advance()) return null;
  const events = [...run.events];
  return { world: run.world(), events };
}

/** The connection between two hosts as the spec has it, also for servers that joined later. */
export function linkOf(spec: ClusterSpec, from: number, to: number): Link {
  const place = (address: number): number | null => {
    if (address > CLIENT_BASE) return spec.servers + address - CLIENT_BASE - 1;
    return address <= spec.servers ? address - 1 : null;
  };
  const [a, b] = [place(from), place(to)];
  return a === null || b === null ? spec.newcomer.link : at(spec.links, a * (spec.servers + spec.clients) + b);
}

/** An action with the server that leads in place of `LEADER`. Null if it needs a leader and no server leads. */
function aimed(action: ClusterAction, hosts: World['hosts']): ClusterAction | null {
  if (!namesLeader(action)) return action;
  const leader = leaderIn({ hosts })?.host.address;
  if (leader === undefined) return null;
  const real = (address: Address): Address => (address === LEADER ? leader : address);
  switch (action.do) {
    case 'partition':
      return { ...action, groups: groupsWith(action.groups, leader) };
    case 'tell': {
      const { order } = action;
      const asked = isClientOrder(order) && order.server !== null ? { ...order, server: real(order.server) } : order;
      return { ...action, address: real(action.address), order: asked };
    }
    default:
      return {
        ...action,
        ...('server' in action && { server: real(action.server) }),
        ...('from' in action && { from: real(action.from), to: real(action.to) }),
      };
  }
}

function namesLeader(action: ClusterAction): boolean {
  if (action.do === 'partition') return action.groups.some((group) => group.includes(LEADER));
  if (action.do === 'tell') {
    return action.address === LEADER || (isClientOrder(action.order) && action.order.server === LEADER);
  }
  if ('from' in action) return action.from === LEADER || action.to === LEADER;
  return 'server' in action && action.server === LEADER;
}

/** The leader is in the group that names it so, whichever group its own name is in. */
function groupsWith(groups: readonly (readonly Address[])[], leader: Address): readonly (readonly Address[])[] {
  return groups.map((group) => {
    const others = group.filter((address) => address !== leader && address !== LEADER);
    return group.includes(LEADER) ? [leader, ...others] : others;
  });
}

/** So many messages, writes and actions may be kept for each step. */
const ITEMS_PER_STEP = 4;
/** Nobody could look at more messages and writes under way, nor keep more steps. */
const MOST_UNDER_WAY = 10_000;
const MOST_STEPS = 5_000_000;

/** Whether a run is to go no further. */
export function isTooLarge(run: ClusterRun): boolean {
  return underWayIn(run) > MOST_UNDER_WAY || run.step >= MOST_STEPS;
}

/** A world with very much in it is kept less often: then what is kept grows with the run, not with its square. */
export function isWorthKeeping(run: ClusterRun, last: World): boolean {
  // A world also counts the matches of each action that waits for an event.
  return underWayIn(run) + last.actionsDone.matches.length <= ITEMS_PER_STEP * (run.step - last.step);
}

/** How many messages and writes have begun and are not over. */
function underWayIn({ queue, held, hosts }: ClusterRun): number {
  return queue.size + held.length + hosts.reduce((sum, { inbox }) => sum + inbox.length, 0);
}
