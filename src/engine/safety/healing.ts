import { membersOf, type ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { getSpecLink, openClusterRun } from '../cluster/cluster.ts';
import { listRaftStates } from '../cluster/hosts.ts';
import { findCurrentLeader } from '../cluster/leader.ts';
import type { ClusterAction, ClusterRun, ClusterSpec, World } from '../cluster/types.ts';
import { runActionNow } from '../simulation/actions.ts';
import { getClockRate, NOMINAL_CLOCK_RATE_PPM } from '../simulation/clock.ts';
import { CLIENT_ADDRESS_BASE } from '../simulation/types.ts';
import { toMessageRef } from '../simulation/world.ts';
import type { Violation } from './invariants.ts';
import type { InvariantMonitor } from './monitor.ts';

/** The time that a healed cluster has to recover, in multiples of the maximum election timeout. */
export const RECOVERY_LIMIT_IN_TIMEOUTS = 20;

/** The outcome of the liveness check that runs after all faults have been repaired. */
export interface RecoveryResult {
  /** Whether the cluster reached a leader, a committed probe command and equal logs within the time limit. */
  readonly ok: boolean;
  readonly leader: ServerId | null;
  /** Whether the command that was submitted after healing was acknowledged; true when the cluster has no client. */
  readonly committed: boolean;
  readonly equalLogs: boolean;
  /** Microseconds from healing until recovery, or until the time limit. */
  readonly tookUs: number;
  /** The healed run, in its final state. */
  readonly run: ClusterRun;
  readonly violations: readonly Violation[];
}

/**
 * Liveness check: repairs all faults (links, loss, servers, disk speeds, clock rates, timers, held messages), submits a
 * command, and expects a leader, the committed command and equal logs within 20 election timeouts. The spec's remaining
 * actions are dropped. The command is needed because, without a no-op, a new leader cannot commit its predecessors'
 * entries.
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

/** Returns the actions that repair every fault in the run, in the order in which to take them. */
export function listRepairActions(spec: ClusterSpec, run: ClusterRun): ClusterAction[] {
  const actions: ClusterAction[] = [{ do: 'healAll' }];
  for (const from of run.hosts) {
    for (const to of run.hosts) {
      const { lowUs, highUs } = getSpecLink(spec, from.address, to.address);
      const change = { lowUs, highUs, lossPpm: 0, duplicatePpm: 0 };
      actions.push({ do: 'setLink', from: from.address, to: to.address, change });
    }
  }

  for (const { address, up, paused, frozen, diskSpeed, clock } of run.hosts) {
    if (!up) actions.push({ do: 'restart', server: address });
    if (paused) actions.push({ do: 'resume', server: address });
    if (diskSpeed !== null) actions.push({ do: 'setDisk', server: address, speed: null });
    const ratePpm = spec.clockRates?.[address - 1] ?? NOMINAL_CLOCK_RATE_PPM;
    if (getClockRate(clock) !== ratePpm) actions.push({ do: 'setClock', server: address, ratePpm });
    frozen.forEach((isFrozen, timer) => {
      if (!isFrozen) return;
      // A crashed server's timer can be frozen too, but can only be unfrozen after the restart above.
      actions.push({ do: 'unfreezeTimer', server: address, timer });
    });
  }

  for (const envelope of run.held) actions.push({ do: 'release', message: toMessageRef(envelope) });
  return actions;
}

/**
 * The command that must succeed after healing. It is sent to the leader, and resent whenever an attempt ends without
 * success.
 */
class ProbeCommand {
  private readonly client: number | null;
  /** The request number of the first attempt, or 0 before it. */
  private firstRequest = 0;

  constructor(spec: ClusterSpec) {
    this.client = spec.clients > 0 ? CLIENT_ADDRESS_BASE + 1 : null;
  }

  shouldSubmit(run: ClusterRun): boolean {
    return this.client !== null && findStableLeader(run) !== null && !this.isPending(run) && !this.hasSucceeded(run);
  }

  submitAction(run: ClusterRun): ClusterAction {
    const address = this.client ?? CLIENT_ADDRESS_BASE + 1;
    const member = run.host(address).state;
    if (this.firstRequest === 0 && member.kind === 'client') this.firstRequest = member.requestCount + 1;
    const operation = { kind: 'set', key: 'healed', value: run.step } as const;
    return { do: 'tell', address, order: { operation, server: findStableLeader(run)?.id ?? null } };
  }

  hasSucceeded(run: ClusterRun): boolean {
    if (this.client === null) return true;
    const member = run.host(this.client).state;
    if (this.firstRequest === 0 || member.kind !== 'client') return false;
    const { finished } = member;
    for (let index = finished.length - 1; index >= 0; index--) {
      const operation = finished.get(index);
      if (operation === undefined || operation.request < this.firstRequest) continue;
      if (operation.outcome === 'ok') return true;
    }
    return false;
  }

  private isPending(run: ClusterRun): boolean {
    if (this.client === null) return false;
    const member = run.host(this.client).state;
    if (member.kind !== 'client' || this.firstRequest === 0) return false;
    return [...member.pending, ...member.queued].some(({ request }) => request >= this.firstRequest);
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

/**
 * Returns the leader with the highest term, or null if there is none or a member of its configuration has a higher
 * term.
 */
export function findStableLeader(run: Pick<World, 'hosts'>): Server | null {
  const leader = findCurrentLeader(run)?.raft;
  if (leader === undefined) return null;
  const { currentTerm, configuration } = leader;
  const members = membersOf(configuration);
  return listRaftStates(run).some((server) => server.currentTerm > currentTerm && members.includes(server.id))
    ? null
    : leader;
}

/**
 * Compares only the last entries: by Log Matching, which the monitor checks, equal ends imply equal logs. Non-members
 * receive no entries and are ignored.
 */
export function haveEqualLogs(run: Pick<World, 'hosts'>): boolean {
  const leader = findStableLeader(run);
  const members = leader === null ? null : membersOf(leader.configuration);
  const [first, ...others] = listRaftStates(run).filter(({ id }) => members === null || members.includes(id));
  if (first === undefined) return true;
  const { lastIndex, lastTerm } = first.log;
  return others.every(({ log }) => log.lastIndex === lastIndex && log.lastTerm === lastTerm);
}
