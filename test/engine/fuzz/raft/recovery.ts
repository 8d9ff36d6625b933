import { assert } from '#base/assert.ts';
import { listRaftStates, listServerHosts } from '#engine/cluster/hosts.ts';
import type { ClientMember, ClusterAction, ClusterRun, ClusterSpec, ServerMember } from '#engine/cluster/types.ts';
import { findStableLeader, listRepairActions, RECOVERY_LIMIT_IN_TIMEOUTS } from '#engine/safety/healing.ts';
import { NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import { CLIENT_ADDRESS_BASE, type WriteLatency } from '#engine/simulation/types.ts';
import type { Operation } from '#raft/command.ts';
import { membersOf, type ServerId } from '#raft/configuration.ts';
import type { CheckedRun } from '../checked-run.ts';
import { isBetweenDistinctHosts } from './links.ts';
import { listServerIds } from './move.ts';

const CLIENT = CLIENT_ADDRESS_BASE + 1;
/** More waiting commands would overload the cluster with their retries. */
const MAX_WAITING_COMMANDS = 8;
/** Behind a longer queue of writes, every reply could come after the client has given up. */
const MAX_PENDING_WRITES = 8;
const FIRST_WRITE: Operation = { kind: 'delete', key: 'x' };

interface Goal {
  readonly check: string;
  readonly description: string;
  /** Submitted to the leader again and again, until the goal is reached. */
  readonly operation: Operation;
  readonly gapUs: number;
  readonly isLoad?: true;
  readonly isReached: () => boolean;
}

/**
 * Repairs every fault, and expects the cluster to work again. The switches stay as the run has left them, and servers
 * that have joined count like any other.
 */
export function checkRecovery(checked: CheckedRun): void {
  const { spec, run } = checked;
  for (const action of listRepairs(spec, run)) checked.act(action);
  if (canBeSwampedByResends(spec, run)) return;

  const longestLog = getLongestLog(run);
  for (const goal of listGoals(spec, run)) {
    if (pursue(checked, goal)) continue;

    // A cluster that applies new entries more slowly than they arrive is overloaded, and has not stalled.
    const isOverloaded = goal.isLoad === true && everyMember(run, ({ raft }) => raft.lastApplied > longestLog);
    if (!isOverloaded) checked.report(goal.check, `expected that ${goal.description}; ${describeServers(run)}`);
    else checked.skip('recovery');
    return;
  }
}

/**
 * Each heartbeat resends the unanswered entries. If that work can outlast the interval, the leader's queue of outgoing
 * requests grows without end, and no progress can be demanded.
 */
function canBeSwampedByResends({ work, raft, heartbeatUs }: ClusterSpec, run: ClusterRun): boolean {
  const followers = listServerIds(run).length - 1;
  return (work?.entryUs ?? 0) * raft.maxEntriesPerAppend * followers >= heartbeatUs;
}

function listRepairs(spec: ClusterSpec, run: ClusterRun): ClusterAction[] {
  const actions = listRepairActions(spec, run).filter(isBetweenDistinctHosts);
  for (const server of listServerIds(run)) {
    actions.push({ do: 'setClock', server, ratePpm: NOMINAL_CLOCK_RATE_PPM });
    // Without stickiness, removed servers may depose every leader (P104).
    if (spec.raft.membership !== 'off') actions.push({ do: 'setSwitches', server, switches: { stickiness: true } });
  }
  return actions;
}

/** The load comes first, because an idle moment could hide a stall that lasts only while commands keep arriving. */
function listGoals(spec: ClusterSpec, run: ClusterRun): Goal[] {
  const idleGapUs = 2 * spec.electionTimeout.highUs;
  const sustainableGapUs = 2 * getSlowestWriteUs(spec) + spec.newcomer.link.highUs;

  return [
    {
      check: 'progressUnderLoad',
      description: 'every member applies a new command',
      operation: { kind: 'set', key: 'loaded', value: 1 },
      gapUs: sustainableGapUs,
      isLoad: true,
      isReached: () => isAppliedByAllMembers(run, 'loaded'),
    },
    {
      check: 'recovery.write',
      description: 'every member applies a new command',
      operation: { kind: 'set', key: 'idle', value: 1 },
      gapUs: idleGapUs,
      isReached: () => isAppliedByAllMembers(run, 'idle'),
    },
    {
      check: 'recovery.read',
      description: 'a read is answered',
      operation: { kind: 'get', key: 'idle' },
      gapUs: idleGapUs,
      isReached: () => hasReadAnswer(run, 'idle'),
    },
  ];
}

function pursue(checked: CheckedRun, { operation, gapUs, isReached }: Goal): boolean {
  const { spec, run } = checked;
  const deadlineUs = run.nowUs + computeTimeLimitUs(spec, run);

  for (let untilUs = run.nowUs + gapUs; untilUs < deadlineUs; untilUs += gapUs) {
    const leader = findStableLeader(run);
    if (leader !== null && !hasBacklog(run, leader.id)) {
      // Without the no-op, a new leader answers reads only after its first write.
      const next = leader.log.lastTerm < leader.currentTerm ? FIRST_WRITE : operation;
      checked.act({ do: 'tell', address: CLIENT, order: { operation: next, server: leader.id } });
    }

    while (checked.advance(untilUs));
    if (isReached()) return true;
  }
  return false;
}

function hasBacklog(run: ClusterRun, leader: ServerId): boolean {
  const { pending, queued } = getClient(run);
  const waitingCommands = [...pending, ...queued].length;
  return waitingCommands >= MAX_WAITING_COMMANDS || run.host(leader).writes.length >= MAX_PENDING_WRITES;
}

/** A leader may need one round trip for each entry to find where a log matches, and another to send that entry. */
function computeTimeLimitUs(spec: ClusterSpec, run: ClusterRun): number {
  const roundTripUs = 2 * (spec.newcomer.link.highUs + getSlowestWriteUs(spec));
  return 5 * RECOVERY_LIMIT_IN_TIMEOUTS * spec.electionTimeout.highUs + 2 * getLongestLog(run) * roundTripUs;
}

function getLongestLog(run: ClusterRun): number {
  return Math.max(...listRaftStates(run).map(({ log }) => log.lastIndex));
}

/** Returns an upper bound for the mean write latency of the slowest disk. */
function getSlowestWriteUs({ writeLatency }: ClusterSpec): number {
  const boundMeanUs = ({ highUs, slow }: WriteLatency): number =>
    highUs + (slow === undefined ? 0 : Math.ceil((slow.highUs * slow.ppm) / 1_000_000));
  return Math.max(...writeLatency.map(boundMeanUs));
}

function isAppliedByAllMembers(run: ClusterRun, key: string): boolean {
  return everyMember(run, ({ machine }) => machine.contents.has(key));
}

/** False without a stable leader, whose configuration says who the members are. */
function everyMember(run: ClusterRun, holds: (member: ServerMember) => boolean): boolean {
  const leader = findStableLeader(run);
  if (leader === null) return false;

  const members = membersOf(leader.configuration);
  return listServerHosts(run).every(({ address, state }) => !members.includes(address) || holds(state));
}

function hasReadAnswer(run: ClusterRun, key: string): boolean {
  const finished = getClient(run).finished.toArray();
  return finished.some(
    ({ operation, outcome }) => operation.kind === 'get' && operation.key === key && outcome === 'ok',
  );
}

function getClient(run: ClusterRun): ClientMember {
  const { state } = run.host(CLIENT);
  assert(state.kind === 'client', 'every random cluster has a client');
  return state;
}

function describeServers(run: ClusterRun): string {
  const descriptions = listRaftStates(run).map(
    ({ id, role, currentTerm, log, commitIndex }) =>
      `S${id} is ${role} in term ${currentTerm} and has committed ${commitIndex} of ${log.lastIndex}`,
  );
  return descriptions.join(', ');
}
