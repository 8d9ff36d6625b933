import { findCommitTally, listDiskHolders } from '#analysis/tallies/commit-tally.ts';
import { isMajority, listCounted, type Tally, tallyCopies } from '#analysis/tallies/tally.ts';
import type { World } from '#engine/cluster/types.ts';
import { entriesEqual } from '#engine/safety/facts/entries.ts';
import type { Log } from '#raft/log.ts';
import type { TextContext } from '#texts/types.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type ColourToken, type FigureMark, type GroupMark, groupAt } from '../marks/mark.ts';
import { type CommittedPrefix, findCommittedTerm, findNewestLeaderRow, listLogRows } from './log-facts.ts';

/** How many voters have the committed entry at an index on disk, or else a leader's entry. */
export interface StoredCount {
  readonly index: number;
  readonly term: number;
  readonly tally: Tally;
  readonly isLocked: boolean;
  /** Whether a server has another entry at this index, to which a bare count or lock could seem to belong. */
  readonly hasRival: boolean;
  /** True if a majority stores the entry, but it is of an older term and not committed (Figure 8 of the paper). */
  readonly isOlderTerm: boolean;
  /** Says who is counted, if that leaves out a server that has the entry. */
  readonly scope: string | null;
}

/** Counts the copies at each of the indexes at which the newest leader, or else an older one, has an entry. */
export function countStoredEntries(
  { timeline, world, name, texts }: TextContext & { readonly timeline: Timeline; readonly world: World },
  committed: CommittedPrefix | null,
  indexes: readonly number[],
): StoredCount[] {
  const rows = listLogRows(world);
  const reference = findNewestLeaderRow(rows)?.member.raft;
  if (reference === undefined) return [];

  const leaders = rows
    .filter(({ isUp, member }) => isUp && member.raft.role === 'leader')
    .map(({ member }) => member.raft);
  const sources = [reference, ...leaders.sort((a, b) => b.currentTerm - a.currentTerm)];
  const newestTerm = Math.max(...rows.map(({ member }) => member.raft.currentTerm));
  const view = new ClusterView(timeline.spec, world);

  return indexes.flatMap((index) => {
    const source = sources.find((server) => index <= server.log.lastIndex) ?? reference;
    const { log } = source;
    const committedTerm = findCommittedTerm(committed, index);
    // Under a broken rule a leader can lack a committed entry, which keeps its lock until the last copy is erased.
    const isCommittedStored = committedTerm !== null && rows.some(({ disk }) => disk.termAt(index) === committedTerm);
    const term = index < log.baseIndex || isCommittedStored ? committedTerm : (log.termAt(index) ?? null);
    if (term === null) return [];

    const isLocked = term === committedTerm;
    // Under a broken rule, two entries with one index and term can have different commands.
    const entry = (isLocked ? committed?.log : log)?.entryAt(index);
    const hasOtherEntry = (other: Log): boolean => {
      const found = other.entryAt(index);
      if (found === undefined) return false;
      return entry === undefined ? found.term !== term : !entriesEqual(found, entry);
    };
    const rivals = rows.filter(({ disk }) => hasOtherEntry(disk)).map(({ address }) => address);
    const holders = listDiskHolders(world, index, term, isLocked).filter((holder) => !rivals.includes(holder));

    const tally = tallyCopies(view, source, index, holders);
    // A broken rule can count a server that is not a voter.
    const listOmitted = (each: Tally): number[] => holders.filter((holder) => !listCounted(each).includes(holder));
    const [omitted, ...others] = listOmitted(tally).map((holder) => texts.table.besides(name(holder)));
    const scope = others.length > 0 ? texts.table.votersOnly : (omitted ?? null);
    const count = {
      index,
      term,
      tally,
      scope,
      isLocked,
      hasRival: rows.some(({ member }) => hasOtherEntry(member.raft.log)),
      isOlderTerm: !isLocked && term < newestTerm && isMajority(tally) && timeline.spec.code === undefined,
    };
    if (!isLocked || isMajority(tally) || timeline.spec.raft.membership === 'off') return count;

    // The entry was committed by other voters than this server's.
    const counter = findCommitTally(timeline, world, index)?.counter ?? source;
    if (counter === source) return count;
    const earlier = tallyCopies(view, counter, index, holders);
    return {
      ...count,
      tally: earlier,
      scope: listOmitted(earlier).length > 0 ? texts.table.configurationAtCommit : null,
    };
  });
}

/** Draws the lock of a committed entry, centred on a point. */
export function drawLock(x: number, y: number, ink: ColourToken = 'text'): GroupMark {
  const marks: FigureMark[] = [
    { kind: 'path', d: 'M-2.6 -1v-2a2.6 2.6 0 0 1 5.2 0v2', stroke: ink, thickness: 1.5 },
    { kind: 'rect', x: -4.6, y: -1.4, width: 9.2, height: 7, radius: 1.3, fill: ink },
  ];
  return groupAt({ x, y }, marks, { className: 'lock' });
}
