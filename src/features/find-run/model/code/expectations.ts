import { listServerHosts, type ServerHost } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { type ClusterRun, type ClusterSpec, isClientOrder } from '#engine/cluster/types.ts';
import { listClients } from '#engine/safety/history.ts';
import { getLastActionUs } from '#engine/simulation/plan.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Entry } from '#raft/log.ts';
import { peersOf } from '#raft/server.ts';

/** A liveness failure: the code does not make the progress that a test expects. */
export type Stall =
  | { readonly symptom: 'noLeader' | 'changingLeaders' | 'noCommit' | 'noAnswer' | 'flood' }
  /** Only the goals of an unfinished Raft have these. */
  | { readonly symptom: 'noElection' | 'noRetry' | 'noFollowers' | 'notStored' }
  | { readonly symptom: 'notApplied'; readonly servers: readonly Address[] };

/** What any correct Raft achieves once a majority is up and connected, however it keeps its books. */
export interface Expectation {
  /** The time from which it applies. */
  readonly fromUs: number;
  /** For how long it must hold under one leader. */
  readonly calmMs: number;
  /** Returns the first thing that the cluster still has to do, or null. */
  readonly findUnmet: (run: ClusterRun) => Stall | null;
}

/**
 * What a test expects after its last action. Each goal includes the earlier ones: elections that are repeated, a leader,
 * one that stays, every write on the disks of all running servers, and every write applied there and every command answered.
 */
export type TestGoal = 'elections' | 'leader' | 'steadyLeader' | 'stored' | 'allDone';

export function needsCommands(goal: TestGoal): boolean {
  return goal === 'stored' || goal === 'allDone';
}

export function expectGoal(goal: TestGoal, spec: ClusterSpec, calmMs: number): Expectation {
  const fromUs = getLastActionUs(spec);
  const keys = listWrittenKeys(spec);

  switch (goal) {
    case 'elections':
      return { fromUs, calmMs: 0, findUnmet: findMissingElection };
    case 'leader':
      return { fromUs, calmMs: 0, findUnmet: findMissingLeader };
    case 'steadyLeader':
      return { fromUs, calmMs, findUnmet: (run) => findMissingLeader(run) ?? findMissingFollower(run) };
    case 'stored':
      return { fromUs, calmMs, findUnmet: (run) => findMissingLeader(run) ?? findUnstoredWrite(run, keys) };
    case 'allDone':
      return { fromUs, calmMs, findUnmet: (run) => findUnfinishedWork(run, keys) };
  }
}

/** A leader, and the write of this key applied on all running servers. */
export function expectRecovery(fromUs: number, key: string): Expectation {
  const findUnmet = (run: ClusterRun): Stall | null => findMissingLeader(run) ?? findUnappliedWrite(run, [key]);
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

function listRunningServers(run: ClusterRun): ServerHost[] {
  return listServerHosts(run).filter(({ up }) => up);
}

/** Unless somebody wins, a candidate must ask all others, and then do so again in a later term. */
function findMissingElection(run: ClusterRun): Stall | null {
  let rounds = 0;
  for (const { raft } of listRunningServers(run).map(({ state }) => state)) {
    if (raft.role === 'follower') continue;

    const sentCount = Math.min(...peersOf(raft).map((peer) => run.sentCounts[run.linkIndex(raft.id, peer)] ?? 0));
    if (raft.role === 'leader' && sentCount > 0) return null;
    rounds = Math.max(rounds, Math.min(sentCount, raft.currentTerm));
  }
  if (rounds >= 2) return null;
  return { symptom: rounds === 0 ? 'noElection' : 'noRetry' };
}

function findMissingLeader(run: ClusterRun): Stall | null {
  return findCurrentLeader(run) === null ? { symptom: 'noLeader' } : null;
}

function findMissingFollower(run: ClusterRun): Stall | null {
  const leader = findCurrentLeader(run)?.raft;
  const allFollow = listRunningServers(run).every(
    ({ state: { raft } }) => raft === leader || (raft.role === 'follower' && raft.currentTerm === leader?.currentTerm),
  );
  return allFollow ? null : { symptom: 'noFollowers' };
}

function findUnstoredWrite(run: ClusterRun, writtenKeys: readonly string[]): Stall | null {
  for (const host of listRunningServers(run)) {
    const saved = host.disk?.log.toArray() ?? [];
    const isStored = (key: string): boolean => hasApplied(host, key) || saved.some((entry) => writes(entry, key));
    if (!writtenKeys.every(isStored)) return { symptom: 'notStored' };
  }
  return null;
}

function writes(entry: Entry | undefined, key: string): boolean {
  const command = entry?.command;
  return command?.kind === 'client' && command.operation.kind === 'set' && command.operation.key === key;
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
  const running = listRunningServers(run);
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
    if (writes(log.entryAt(index), key)) return true;
  }
  return false;
}
