import type { Log } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import type { ClusterHost, ClusterStep } from '../cluster/types.ts';

/** The effect of one step on one server. This is the input of the invariant checks. */
export interface ServerChange {
  readonly before: ClusterHost;
  readonly after: ClusterHost;
  readonly was: Server;
  readonly is: Server;
  /**
   * Whether the server was up throughout the step, without a crash or restart. Only then is its volatile state
   * continuous.
   */
  readonly ran: boolean;
  /** The first index above the snapshot at which the log changed, or lastIndex + 1 if it did not change. */
  readonly firstNew: number;
  /** The hosts in their current state. */
  readonly hosts: readonly ClusterHost[];
  /** Null for the initial state of a run. */
  readonly step: ClusterStep | null;
}

/**
 * Returns the first index at which two versions of a log differ. Versions share entry objects and a step only replaces
 * a suffix, so the search runs backwards to the first identical object. Its cost is the number of removed or replaced
 * entries.
 */
export function firstChangedLogIndex(was: Log, is: Log): number {
  const shorter = Math.min(was.lastIndex, is.lastIndex);
  if (was === is) return shorter + 1;
  const base = Math.max(was.baseIndex, is.baseIndex);
  let index = shorter;
  while (index > base && was.entryAt(index) !== is.entryAt(index)) index--;
  return Math.max(index, is.baseIndex) + 1;
}

/** Whether the step removed or replaced entries that the server had. */
export function hasLostEntries({ was, firstNew }: ServerChange): boolean {
  return firstNew <= was.log.lastIndex;
}

/** Whether the server won an election in this step. */
export function hasWonElection({ was, is }: ServerChange): boolean {
  return is.role === 'leader' && (was.role !== 'leader' || was.currentTerm !== is.currentTerm);
}

/** Whether the server committed entries as leader. A removed leader steps down in the same step. */
export function hasCommittedAsLeader({ was, is, ran }: ServerChange): boolean {
  if (!ran || is.commitIndex <= was.commitIndex) return false;
  return is.role === 'leader' || (was.role === 'leader' && was.currentTerm === is.currentTerm);
}
