import { listServerHosts, type ServerHost } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { type ClusterRun, type ClusterSpec, isClientOrder } from '#engine/cluster/types.ts';
import { listClients } from '#engine/safety/history.ts';
import { getLastActionUs } from '#engine/simulation/plan.ts';
import type { Stall } from './finding.ts';

/** What any correct Raft achieves once a majority is up and connected, however it keeps its books. */
export interface Expectation {
  /** The time from which it applies. */
  readonly fromUs: number;
  /** For how long it must hold under one leader. */
  readonly calmMs: number;
  /** Returns the first thing that the cluster still has to do, or null. */
  readonly findUnmet: (run: ClusterRun) => Stall | null;
}

/** After the last action: a leader that stays, every command answered, and every write applied on all running servers. */
export function expectAllDone(spec: ClusterSpec, calmMs: number): Expectation {
  const keys = listWrittenKeys(spec);
  return { fromUs: getLastActionUs(spec), calmMs, findUnmet: (run) => findUnfinishedWork(run, keys) };
}

/** A leader, and the write of this key applied on all running servers. */
export function expectRecovery(fromUs: number, key: string): Expectation {
  const findUnmet = (run: ClusterRun): Stall | null =>
    findCurrentLeader(run) === null ? { symptom: 'noLeader' } : findUnappliedWrite(run, [key]);
  return { fromUs, calmMs: 0, findUnmet };
}

function listWrittenKeys({ actions }: ClusterSpec): string[] {
  const keys: string[] = [];
  for (const { action } of actions) {
    if (action.do === 'tell' && isClientOrder(action.order) && action.order.operation.kind === 'set')
      keys.push(action.order.operation.key);
  }
  return keys;
}

function findUnfinishedWork(run: ClusterRun, writtenKeys: readonly string[]): Stall | null {
  const leader = findCurrentLeader(run)?.raft;
  if (leader === undefined) return { symptom: 'noLeader' };

  const isAnswered = listClients(run.hosts).every(
    ({ finished, requestCount }) =>
      finished.toArray().filter(({ outcome }) => outcome === 'ok').length === requestCount,
  );
  // A leader without an entry of its own term cannot commit the earlier ones until the next command comes.
  const awaitsCommand = leader.log.lastTerm < leader.currentTerm && leader.commitIndex < leader.log.lastIndex;
  if (isAnswered && awaitsCommand) return null;

  return findUnappliedWrite(run, writtenKeys) ?? (isAnswered ? null : { symptom: 'noAnswer' });
}

function findUnappliedWrite(run: ClusterRun, writtenKeys: readonly string[]): Stall | null {
  const running = listServerHosts(run).filter(({ up }) => up);
  if (!writtenKeys.every((key) => running.some((host) => hasCommitted(host, key)))) return { symptom: 'noCommit' };

  const behind = running.filter((host) => !writtenKeys.every((key) => hasApplied(host, key)));
  return behind.length === 0 ? null : { symptom: 'notApplied', servers: behind.map(({ address }) => address) };
}

function hasApplied({ state }: ServerHost, key: string): boolean {
  return state.machine.contents.has(key);
}

function hasCommitted(host: ServerHost, key: string): boolean {
  if (hasApplied(host, key)) return true;

  const { log, commitIndex } = host.state.raft;
  for (let index = Math.min(commitIndex, log.lastIndex); index > log.baseIndex; index--) {
    const command = log.entryAt(index)?.command;
    if (command?.kind === 'client' && command.operation.kind === 'set' && command.operation.key === key) return true;
  }
  return false;
}
