import { membersOf, type ServerId } from '../../raft/configuration.ts';
import type { Server } from '../../raft/server.ts';
import { getSpecLink, openClusterRun } from '../cluster/cluster.ts';
import { findCurrentLeader } from '../cluster/leader.ts';
import type { ClusterAction, ClusterRun, ClusterSpec, World } from '../cluster/types.ts';
import { runActionNow } from '../simulation/actions.ts';
import { CLIENT_ADDRESS_BASE } from '../simulation/types.ts';
import { toMessageRef } from '../simulation/world.ts';
import type { Violation } from './invariants.ts';
import type { InvariantMonitor } from './monitor.ts';

/** How long a healed cluster has: in election timeouts, counted at the upper end of their range. */
export const RECOVERY_LIMIT_IN_TIMEOUTS = 20;

/** What became of a cluster after everything that was broken was mended. */
export interface RecoveryResult {
  /** A leader, the command committed, and equal logs, in time. */
  readonly ok: boolean;
  readonly leader: ServerId | null;
  /** Whether the command that was submitted after healing was acknowledged; true when the cluster has no client. */
  readonly committed: boolean;
  readonly equalLogs: boolean;
  /** From healing until all was well, or until the time was over; microseconds. */
  readonly tookUs: number;
  /** The run after healing, where it ended. */
  readonly run: ClusterRun;
  readonly violations: readonly Violation[];
}

/**
 * Mends everything (links, loss, servers, timers, held messages), submits a command, and demands a leader, the command
 * committed, and equal logs within 20 election timeouts. The actions of the spec that have not been taken are dropped.
 * A command is needed: without a no-op a new leader cannot commit what its predecessors left.
 */
export function healAndCheckRecovery(spec: ClusterSpec, world: World, monitor: InvariantMonitor): RecoveryResult {
  const run = openClusterRun({ ...spec, actions: [], holdMessages: false, freezeTimers: false }, world);
  const violations: Violation[] = [];
  for (const action of listRepairActions(spec, run)) {
    runActionNow(run, action);
    violations.push(...monitor.observe(run));
  }
  const healedAtUs = run.nowUs;
  const deadlineUs = healedAtUs + RECOVERY_LIMIT_IN_TIMEOUTS * spec.electionTimeout.highUs;
  const command = new ProbeCommand(spec);
  let state = checkRecovery(run, command);
  while (!state.ok && run.advance(deadlineUs)) {
    violations.push(...monitor.observe(run));
    if (command.shouldSubmit(run)) {
      runActionNow(run, command.submitAction(run));
      violations.push(...monitor.observe(run));
    }
    state = checkRecovery(run, command);
  }
  return { ...state, tookUs: run.nowUs - healedAtUs, run, violations };
}

/** Every action that something in this world needs to work again, in the order in which they are taken. */
function listRepairActions(spec: ClusterSpec, run: ClusterRun): ClusterAction[] {
  const actions: ClusterAction[] = [{ do: 'healAll' }];
  for (const from of run.hosts) {
    for (const to of run.hosts) {
      const { lowUs, highUs } = getSpecLink(spec, from.address, to.address);
      const change = { lowUs, highUs, lossPpm: 0, duplicatePpm: 0 };
      actions.push({ do: 'setLink', from: from.address, to: to.address, change });
    }
  }
  for (const { address, up, paused, frozen } of run.hosts) {
    if (!up) actions.push({ do: 'restart', server: address });
    if (paused) actions.push({ do: 'resume', server: address });
    frozen.forEach((isFrozen, timer) => {
      if (!isFrozen) return;
      // A timer of a server that is down stands still as well, and only a running server's can be set going.
      actions.push({ do: 'unfreezeTimer', server: address, timer });
    });
  }
  for (const envelope of run.held) actions.push({ do: 'release', message: toMessageRef(envelope) });
  return actions;
}

/** The command that has to get through: asked of the leader, again whenever the last attempt ended without success. */
class ProbeCommand {
  private readonly client: number | null;
  private first = 0;

  constructor(spec: ClusterSpec) {
    this.client = spec.clients > 0 ? CLIENT_ADDRESS_BASE + 1 : null;
  }

  shouldSubmit(run: ClusterRun): boolean {
    return this.client !== null && findStableLeader(run) !== null && !this.isPending(run) && !this.hasSucceeded(run);
  }

  submitAction(run: ClusterRun): ClusterAction {
    const address = this.client ?? CLIENT_ADDRESS_BASE + 1;
    const member = run.host(address).state;
    if (this.first === 0 && member.kind === 'client') this.first = member.requestCount + 1;
    const operation = { kind: 'set', key: 'healed', value: run.step } as const;
    return { do: 'tell', address, order: { operation, server: findStableLeader(run)?.id ?? null } };
  }

  hasSucceeded(run: ClusterRun): boolean {
    if (this.client === null) return true;
    const member = run.host(this.client).state;
    if (this.first === 0 || member.kind !== 'client') return false;
    const { finished } = member;
    for (let index = finished.length - 1; index >= 0; index--) {
      const operation = finished.get(index);
      if (operation === undefined || operation.request < this.first) continue;
      if (operation.outcome === 'ok') return true;
    }
    return false;
  }

  private isPending(run: ClusterRun): boolean {
    if (this.client === null) return false;
    const member = run.host(this.client).state;
    if (member.kind !== 'client' || this.first === 0) return false;
    return [...member.pending, ...member.queued].some(({ request }) => request >= this.first);
  }
}

function checkRecovery(
  run: ClusterRun,
  command: ProbeCommand,
): Pick<RecoveryResult, 'ok' | 'leader' | 'committed' | 'equalLogs'> {
  const leader = findStableLeader(run);
  const committed = command.hasSucceeded(run);
  const equalLogs = haveEqualLogs(run);
  return { ok: leader !== null && committed && equalLogs, leader: leader?.id ?? null, committed, equalLogs };
}

function listServers(run: ClusterRun): Server[] {
  return run.hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
}

/** The leader of the newest term that has one, unless a member of its configuration is in a newer term. */
function findStableLeader(run: ClusterRun): Server | null {
  const leader = findCurrentLeader(run)?.raft;
  if (leader === undefined) return null;
  const { currentTerm, configuration } = leader;
  const members = membersOf(configuration);
  return listServers(run).some((server) => server.currentTerm > currentTerm && members.includes(server.id))
    ? null
    : leader;
}

/** By Log Matching, equal ends are equal logs; the monitor watches that it holds. Who is no member gets no entries. */
function haveEqualLogs(run: ClusterRun): boolean {
  const leader = findStableLeader(run);
  const members = leader === null ? null : membersOf(leader.configuration);
  const [first, ...others] = listServers(run).filter(({ id }) => members?.includes(id) ?? true);
  if (first === undefined) return true;
  const { lastIndex, lastTerm } = first.log;
  return others.every(({ log }) => log.lastIndex === lastIndex && log.lastTerm === lastTerm);
}
