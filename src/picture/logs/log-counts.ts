import { findCommitTally, listDiskHolders } from '#analysis/tallies/commit-tally.ts';
import { isMajority, type Tally, tallyCopies } from '#analysis/tallies/tally.ts';
import type { World } from '#engine/cluster/types.ts';
import { entriesEqual } from '#engine/safety/facts/entries.ts';
import type { Log } from '#raft/log.ts';
import { formatTallyHalf } from '#texts/describe/tally.ts';
import type { Texts } from '#texts/texts.ts';
import type { TextContext } from '#texts/types.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { captionAt } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { type Box, boxAround, ORIGIN } from '../layout/point.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { type ColourToken, type FigureMark, type GroupMark, groupAt } from '../marks/mark.ts';
import { inGeneral, type Meaning } from '../marks/meaning.ts';
import { type CommittedPrefix, findCommittedTerm, findNewestLeaderRow, listLogRows } from './log-facts.ts';
import { CAPTION_LINE_HEIGHT, COUNT_LINE_HEIGHT, getColumnEndX, getLogRangeBox, type LogGrid } from './log-grid.ts';
import { alignWith } from './table-part.ts';

const LABEL_GAP = 2;
const LOCK_HALF_WIDTH = 5;
const TERM_BAR_HEIGHT = 1;

/** How many voters have the committed entry at an index on disk, or else a leader's entry. */
export interface StoredCount {
  readonly index: number;
  readonly term: number;
  readonly tally: Tally;
  readonly isLocked: boolean;
  /** Whether a server has another entry at this index, to which a bare lock could seem to belong. */
  readonly hasRival: boolean;
  /** True if a majority stores the entry, but it is of an older term and not committed (Figure 8 of the paper). */
  readonly isOlderTerm: boolean;
  /** Says whose configuration counts, if it leaves out a server that has the entry. */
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
    const omitsHolder = ({ halves }: Tally): boolean =>
      holders.some((holder) => halves.every(({ voters }) => !voters.includes(holder)));
    const scope = omitsHolder(tally) ? texts.table.configurationOf(name(source.id)) : null;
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
    return { ...count, tally: earlier, scope: omitsHolder(earlier) ? texts.table.configurationAtCommit : null };
  });
}

const LOCK_WIDTH = 13;

/** Draws the lock of a committed entry, centred on a point. */
export function drawLock(x: number, y: number, ink: ColourToken = 'text'): GroupMark {
  const marks: FigureMark[] = [
    { kind: 'path', d: 'M-2.6 -1v-2a2.6 2.6 0 0 1 5.2 0v2', stroke: ink, thickness: 1.5 },
    { kind: 'rect', x: -4.6, y: -1.4, width: 9.2, height: 7, radius: 1.3, fill: ink },
  ];
  return groupAt({ x, y }, marks, { className: 'lock' });
}

const LOCK_TAB_HEIGHT = 15;

/**
 * Returns a count's lock, centred on (0, 0). Below rival entries, it stands on the colour of the committed one. The
 * term's number would read as a count here.
 */
function buildLockSign({ term, hasRival }: StoredCount): { readonly width: number; readonly mark: GroupMark } {
  if (!hasRival) return { width: 2 * LOCK_HALF_WIDTH, mark: drawLock(0, 0, 'text-2') };

  const width = 2 * (LOCK_HALF_WIDTH + LABEL_GAP);
  const box = boxAround(ORIGIN, { width: width / 2, height: LOCK_TAB_HEIGHT / 2 });
  const ink = `on-term-${term}` as const;
  const marks: FigureMark[] = [{ kind: 'rect', ...box, radius: 3, fill: `term-${term}` }, drawLock(0, 0, ink)];
  return { width, mark: groupAt(ORIGIN, marks, { className: 'lock-tab' }) };
}

/** Returns the parts of a count's label: "3 of 5", both halves of a joint configuration, whose it is, and "older term". */
function listLabelParts({ tally, isOlderTerm, scope }: StoredCount, texts: Texts): string[] {
  const parts = tally.halves.map((half) => formatTallyHalf(half, texts));
  if (scope !== null) parts.push(scope);
  return isOlderTerm ? [...parts, texts.table.olderTerm] : parts;
}

/** Where it would cost the count its place, only the tip says whose configuration counts. */
function listLabelLines(count: StoredCount, hasSecondLine: boolean, space: number, texts: Texts): string[] {
  const parts = listLabelParts(count, texts);
  const lastLine = parts.slice(hasSecondLine ? 1 : 0).join(texts.common.signs.part);
  const width = estimateTextWidth(lastLine, FontSize.caption) + (hasSecondLine ? LABEL_GAP : 2 * LOCK_WIDTH);
  const shown = width <= space ? parts : parts.filter((part) => part !== count.scope);
  return hasSecondLine ? shown : [shown.join(texts.common.signs.part)];
}

/** Returns whether the label can be omitted: the entry is committed and needs no joint or older-term note. */
function isLockEnough({ isLocked, tally, isOlderTerm }: StoredCount): boolean {
  return isLocked && tally.halves.length === 1 && !isOlderTerm;
}

/** Shortens "2 of 5" to "2/5". A count that is wider than its column would seem to be about the neighbours too. */
function shortenIfTooWide(count: StoredCount, lines: readonly string[], space: number): readonly string[] {
  const { tally, isLocked, hasRival, isOlderTerm } = count;
  const isPlain = tally.halves.length === 1 && (!isLocked || hasRival) && !isOlderTerm && lines.length === 1;
  const fits = estimateTextWidth(lines.join(''), FontSize.caption) <= space - 2 * LABEL_GAP;
  return isPlain && !fits ? tally.halves.map(({ counted, voters }) => `${counted.length}/${voters.length}`) : lines;
}

export function needsSecondLine({ tally, isOlderTerm, scope }: StoredCount): boolean {
  return isOlderTerm || tally.halves.length > 1 || scope !== null;
}

/** Neighbouring entries that share one lock and one count. `index` is the first of them. */
interface Stretch extends StoredCount {
  lastIndex: number;
  hasRival: boolean;
}

function mergeAlike(counts: readonly StoredCount[], talliedIndex: number | undefined, texts: Texts): Stretch[] {
  const getLook = (count: StoredCount): string =>
    [count.term, count.isLocked, count.index === talliedIndex, ...listLabelParts(count, texts)].join();

  const stretches: Stretch[] = [];
  for (const count of counts) {
    const open = stretches.at(-1);
    if (open?.lastIndex === count.index - 1 && getLook(open) === getLook(count)) {
      open.lastIndex = count.index;
      open.hasRival ||= count.hasRival;
    } else {
      stretches.push({ ...count, lastIndex: count.index });
    }
  }
  return stretches;
}

interface CountOptions {
  readonly focusIndex: number;
  /** A part of the line that another mark has taken. */
  readonly occupied: Box | null;
  /** The index of the entry whose copies a tally already counts. */
  readonly talliedIndex: number | undefined;
  readonly hasSecondLine: boolean;
}

/**
 * Draws the counts below the logs. Where they do not all fit, the one at `focusIndex` comes first and the others
 * shrink to their lock. A count is never shown without its "older term".
 */
export function drawStoredCounts(
  grid: LogGrid,
  counts: readonly StoredCount[],
  { focusIndex, occupied, talliedIndex, hasSecondLine }: CountOptions,
  texts: Texts,
): FigureMark[] {
  const y = grid.bottom + COUNT_LINE_HEIGHT / 2 + 3;

  const taken: { readonly from: number; readonly to: number }[] = [];
  const reserve = (from: number, width: number): boolean => {
    const isFree = taken.every((span) => from >= span.to + LABEL_GAP || from + width + LABEL_GAP <= span.from);
    if (isFree) taken.push({ from, to: from + width });
    return isFree;
  };

  if (occupied !== null) reserve(occupied.x, occupied.width);

  const getDistance = ({ index, lastIndex }: Stretch): number =>
    Math.max(0, index - focusIndex, focusIndex - lastIndex);
  const byPriority = mergeAlike(counts, talliedIndex, texts).sort((a, b) => getDistance(a) - getDistance(b));
  const marks = byPriority.map((count): FigureMark => {
    const { index, lastIndex, term, isLocked } = count;
    const space = getColumnEndX(grid, lastIndex) - getColumnEndX(grid, index - 1);
    const box = getLogRangeBox(grid, 0, index, lastIndex);
    const middle = box.x + box.width / 2;
    const whole = listLabelParts(count, texts).join(texts.common.signs.part);
    const lines = listLabelLines(count, hasSecondLine, space, texts);
    const lock = buildLockSign(count);
    const lockWidth = isLocked ? lock.width + LOCK_WIDTH - 2 * LOCK_HALF_WIDTH : 0;
    const [first = '', ...rest] = shortenIfTooWide(count, lines, space - lockWidth);
    const second = rest.join(texts.common.signs.part);

    const firstWidth = lockWidth + estimateTextWidth(first, FontSize.caption);
    // Counts have many narrow letters and spaces, which are wider in the fallback fonts of an exported picture.
    const width = Math.max(firstWidth + 0.6 * first.length, estimateTextWidth(second, FontSize.caption));
    const centre = Math.max(width / 2, Math.min(middle, grid.right + 3 - width / 2));
    const inside: FigureMark[] = [
      {
        kind: 'rect',
        x: box.x,
        y: grid.bottom + 3,
        width: box.width,
        height: TERM_BAR_HEIGHT,
        fill: `edge-${term}`,
      },
    ];

    const addLock = (x: number): void => {
      inside.push({ ...lock.mark, x, y, meaning: { kind: 'lock', index: lastIndex, term } });
    };

    // A neighbour's lock right before "older term" would read as this entry's own.
    const gap = count.isOlderTerm && !hasSecondLine ? LOCK_WIDTH : 0;
    const start = centre - firstWidth / 2;
    // A lock that its count pushes below the previous column would read as that entry's.
    const isLockDisplaced = isLockEnough(count) && start + lock.width / 2 < box.x;
    const fits = getDistance(count) === 0 || width <= space - LABEL_GAP;
    const hasLabel = fits && !isLockDisplaced && index !== talliedIndex;
    if (hasLabel && reserve(centre - width / 2 - gap, width + gap)) {
      if (isLocked) addLock(start + lock.width / 2);
      inside.push(captionAt(start + lockWidth, y, first, isLocked ? { ink: 'text' } : {}));
      if (second !== '') inside.push(captionAt(centre, y + CAPTION_LINE_HEIGHT - 3, second, { anchor: 'middle' }));
    } else if (isLocked && reserve(middle - lock.width / 2, lock.width)) addLock(middle);

    const labels = Array.from({ length: lastIndex - index + 1 }, (_, position) =>
      texts.table.stored(index + position, term, whole, isLocked),
    );
    const attributes = {
      role: 'img',
      'aria-label': labels.join(texts.common.signs.saying),
      'data-index': index,
    };
    const also = count.isOlderTerm ? 'olderTerm' : undefined;
    const meaning: Meaning = { kind: 'storedCount', also, index: lastIndex, term, value: whole };
    return groupAt({ x: 0, y: 0 }, inside, { key: `count ${index}`, className: 'stored-count', attributes, meaning });
  });

  const headWidth = estimateTextWidth(texts.table.storedBy, FontSize.caption) + 8;
  const showsCount = marks.some((mark) => mark.kind === 'group' && mark.marks.some(({ kind }) => kind === 'text'));
  const hasHead = showsCount && grid.left >= headWidth && reserve(grid.left - headWidth, headWidth - 6);
  const head = hasHead
    ? [captionAt(grid.left - 6, y, texts.table.storedBy, { anchor: 'end', meaning: inGeneral('storedCount') })]
    : [];
  return [alignWith('logStart', head), alignWith('entries', marks)];
}
