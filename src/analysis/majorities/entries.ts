import { lowerBound } from '#base/arrays.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { highestTerm } from '#engine/cluster/leader.ts';
import type { World } from '#engine/cluster/types.ts';
import type { Log } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import type { CommitPoint } from '#timeline/commitments.ts';
import { hasEntry } from '../logs/entry-copies.ts';
import { chooseEntryName, listLogs } from '../logs/entry-name.ts';
import { type CommitTally, findCommitTally, listDiskHolders, tallyCommit } from '../tallies/commit-tally.ts';
import { isMajority, listCounted, tallyCopies } from '../tallies/tally.ts';
import type { ShownTally, TallyMoment } from './types.ts';

function toSubject(log: Log, index: number, world: World): NonNullable<ShownTally['subject']> {
  const name = chooseEntryName({ log, first: index, last: index }, listLogs(world));
  return { index, entry: log.entryAt(index), name };
}

/** Returns the copies of an entry as they were counted when it was committed. */
export function toCommittedCopies({ view }: TallyMoment, { point, counter, tally }: CommitTally): ShownTally {
  const { index } = point;
  const counted = listCounted(tally);
  const holders = listDiskHolders(view.world, index, tally.term, true);
  const uncounted = holders.filter((id) => !counted.includes(id));
  const isPast = uncounted.length > 0 || counted.some((id) => !holders.includes(id));
  return { ...tally, status: 'succeeded', uncounted, isPast, subject: toSubject(counter.log, index, view.world) };
}

/** Counts the disks that have a server's entry now. A committed entry keeps the voters that have committed it. */
export function toStoredCopies({ timeline, view }: TallyMoment, server: Server, index: number): ShownTally {
  const { world } = view;
  const term = server.log.termAt(index) ?? 0;
  const commit = findCommitTally(timeline, world, index);
  const isCommitted = commit !== null && commit.counter.log.termAt(index) === term;

  const holders = listDiskHolders(world, index, term, isCommitted);
  const tally = tallyCopies(view, isCommitted ? commit.counter : server, index, holders);
  const copies = { ...tally, uncounted: [], subject: toSubject(server.log, index, world) };
  if (isCommitted) return { ...copies, status: 'succeeded' };
  return { ...copies, status: isMajority(tally) && term < highestTerm(world) ? 'olderTerm' : 'open' };
}

/** Returns the first commit whose entry is missing from a log. */
export function findMissedCommit({ timeline, view, step }: TallyMoment, log: Log): CommitTally | null {
  const { commitments, spec } = timeline;
  const isMissed = (point: CommitPoint): boolean =>
    !hasEntry(log, { index: point.index, term: point.log.termAt(point.index) ?? 0 });

  const point = commitments.findFirst(step, isMissed) ?? commitments.getActualCommitPoint(spec, view.world);
  return point !== null && isMissed(point) ? tallyCommit(timeline, point) : null;
}

/** Returns the copies of an uncommitted entry of an older term that a majority has, and this log lacks. */
export function findOlderTermCopies(moment: TallyMoment, log: Log): ShownTally | null {
  const { timeline, view, step } = moment;
  const committedIndex = timeline.commitments.at(step)?.index ?? 0;
  const newestTerm = highestTerm(view.world);

  for (const holder of listRaftStates(view.world)) {
    const isShared = (index: number): boolean => holder.log.termAt(index) === log.termAt(index);
    const index = lowerBound(committedIndex + 1, holder.log.lastIndex + 1, isShared);
    if ((holder.log.termAt(index) ?? newestTerm) >= newestTerm) continue;

    const copies = toStoredCopies(moment, holder, index);
    if (copies.status === 'olderTerm') return copies;
  }
  return null;
}
