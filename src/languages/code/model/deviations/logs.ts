import type { Disk } from '#engine/cluster/types.ts';
import { firstChangedLogIndex } from '#engine/safety/change.ts';
import { entriesEqual } from '#engine/safety/facts/entries.ts';
import type { Log } from '#raft/log.ts';
import type { AppendEntriesRequest } from '#raft/messages.ts';

/** The consistency check of AppendEntries. Discarded entries are committed, so they match. */
export function matchesPrevious(log: Log, { prevLogIndex, prevLogTerm }: AppendEntriesRequest): boolean {
  return prevLogIndex < log.baseIndex || log.termAt(prevLogIndex) === prevLogTerm;
}

/** Whether both logs have an entry of the same term at this index. A discarded entry agrees with any. */
export function logsAgreeAt(one: Log, other: Log, index: number): boolean {
  if (index > one.lastIndex || index > other.lastIndex) return false;
  return index < one.baseIndex || index < other.baseIndex || one.termAt(index) === other.termAt(index);
}

/** Returns the index up to which the disk holds this log, as entries or in its snapshot. */
export function countSavedEntries(disk: Disk, log: Log): number {
  if (disk === null) return 0;

  let index = Math.min(disk.log.lastIndex, log.lastIndex);
  while (index > 0 && !logsAgreeAt(disk.log, log, index)) index--;
  return Math.max(index, disk.snapshot?.lastIndex ?? 0);
}

/** Returns the first index whose entry was removed or replaced, or null. Deleting and appending it again is neither. */
export function findFirstRemoved(was: Log, is: Log): number | null {
  if (is.baseIndex < was.baseIndex && is.lastIndex < was.baseIndex) return is.lastIndex + 1;

  for (let index = firstChangedLogIndex(was, is); index <= was.lastIndex; index++) {
    const old = was.entryAt(index);
    const current = is.entryAt(index);
    if (old !== undefined && (current === undefined || !entriesEqual(old, current))) return index;
  }
  return null;
}
