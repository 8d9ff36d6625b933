import { machineFromSnapshotData } from '../../engine/cluster/machine.ts';
import type { Server } from '../../raft/server.ts';
import type { Messages } from '../../texts/index.ts';
import {
  getColumnEndX,
  getLogCellBox,
  type LogGrid,
  MIN_TWO_LINE_CELL_HEIGHT,
  MONO_LETTER_WIDTH,
} from '../layout/log-grid.ts';
import { type Box, expandBox, type Size } from '../layout/point.ts';
import { countDisplayColumns, estimateMaxTextWidth, truncateWithEllipsis } from '../layout/text-metrics.ts';
import { formatStateMachine } from './log-facts.ts';
import type { FigureMark, TextMark } from './mark.ts';
import { captionAt, horizontalLine, verticalLine } from './subject.ts';
import { getTermPatternStyle } from './term-pattern.ts';

export interface LogEntryAppearance extends Size {
  readonly term: number;
  readonly command: string;
  /** Length of the longest command in the picture, so that all entries use the same layout. */
  readonly letters: number;
  /** An `open` entry may still be overwritten. `plain` hides the commit status while a question is open. */
  readonly state: keyof Messages['logs']['states'];
}

/** Draws an entry with its top left corner at (0, 0): solid if committed, dashed if it may still be overwritten. */
export function drawLogEntry(look: LogEntryAppearance): FigureMark[] {
  const { width, height, term, state } = look;
  const box = { kind: 'rect', x: 0, y: 0, width, height, radius: Math.min(4, height / 5) } as const;
  const outline = { ...box, ...expandBox(box, -0.8), dash: [5, 3] };
  if (state === 'removed') {
    const ghost = { ...outline, stroke: 'line-strong', thickness: 1.5, dash: [2, 4] } as const;
    return [ghost, ...drawEntryLabels(look, { ink: 'text-3', isStruck: true })];
  }
  const fill = state === 'open' ? (`tint-${term}` as const) : (`term-${term}` as const);
  const pattern = getTermPatternStyle(term);
  const body: FigureMark[] = [{ ...box, fill, ...pattern }];
  // Text needs a plain background, so the pattern shows only at the edge.
  if ('pattern' in pattern) body.push({ ...box, ...expandBox(box, -4, -height / 9), fill });
  if (state !== 'open') return [...body, ...drawEntryLabels(look, { ink: `on-term-${term}` })];
  const thickness = height < 20 ? 1 : 1.8;
  body.push(
    { ...outline, stroke: 'casing', thickness: thickness + 0.8 },
    { ...outline, stroke: `term-${term}`, thickness },
  );
  return [...body, ...drawEntryLabels(look, { ink: 'text' })];
}

/** Puts the command beside the term or below it, or omits it if a truncated version would be misleading. */
function drawEntryLabels(
  { width, height, term, command, letters }: LogEntryAppearance,
  look: Partial<TextMark>,
): FigureMark[] {
  const number = { ...look, isStrong: true, className: 'entry-term' };
  const code = { ...look, isCode: true, className: 'entry-command' };
  const digits = String(term).length;
  const isTall = height >= MIN_TWO_LINE_CELL_HEIGHT;
  const isBelow = isTall && (digits + letters) * MONO_LETTER_WIDTH + 18 > width;
  const maxLetters = (isBelow ? width - 2 : width - 8 - digits * MONO_LETTER_WIDTH) / MONO_LETTER_WIDTH;
  const shown = abbreviateCommand(command, maxLetters);
  if (shown === '') {
    const size = Math.max(12, Math.min(18, height * 0.6, width / digits));
    return [captionAt(width / 2, height / 2, String(term), { ...number, size, anchor: 'middle' })];
  }
  if (isBelow) {
    return [
      captionAt(width / 2, height * 0.29, String(term), {
        ...number,
        size: Math.max(12, height * 0.44),
        anchor: 'middle',
      }),
      captionAt(width / 2, height * 0.73, shown, { ...code, anchor: 'middle' }),
    ];
  }
  const longest = Math.max(letters, countDisplayColumns(shown));
  const size = Math.max(12, Math.min(17, height * 0.5, width / (digits * 0.72 + longest * 0.6 + 1.9)));
  const termSize = size > 12 ? size * 1.2 : size;
  const gap = Math.max(3, Math.min(size * 0.65, (width - (digits * termSize + longest * size) * 0.6) / 3));
  const left = captionAt(gap, height / 2, String(term), { ...number, size: termSize });
  return [left, captionAt(2 * gap + digits * termSize * 0.6, 0, shown, { ...code, size, y: left.y })];
}

/** A truncated configuration would name the wrong servers, so configurations have their own abbreviations. */
function abbreviateCommand(command: string, maxLetters: number): string {
  if (countDisplayColumns(command) <= maxLetters) return command;
  if (!command.startsWith('C ')) return maxLetters >= 5 ? truncateWithEllipsis(command, maxLetters) : '';
  return [command.slice(2), command.includes('|') ? 'joint' : 'C'].find(({ length }) => length <= maxLetters) ?? '';
}

/** Draws the dot for an index at which a log has no entry. */
export function drawEmptyLogCell({ width, height }: Size): FigureMark[] {
  return [{ kind: 'circle', x: width / 2, y: height / 2, radius: 2.2, fill: 'line' }];
}

/**
 * Draws cards for entries without cells: the snapshot, and the collapsed entries before and after the visible range.
 */
export function drawLogSummaryCards(
  grid: LogGrid,
  row: number,
  { log, snapshot }: Server,
  text: Messages,
): FigureMark[] {
  const { baseIndex, baseTerm, lastIndex } = log;
  const folded = Math.min(grid.first - 1, lastIndex);
  const start = getLogCellBox(grid, row, 1);
  const after = lastIndex > Math.max(grid.last, baseIndex) && baseIndex <= grid.last;
  const marks = after ? drawCard(getLogCellBox(grid, row, lastIndex), [`+${lastIndex - grid.last}`], false) : [];
  if (folded > baseIndex) return [...marks, ...drawCard(start, [text.logs.folded(folded)], false)];
  if (baseIndex === 0) return marks;
  const end = getLogCellBox(grid, row, baseIndex);
  const contents = snapshot === null ? '' : formatStateMachine(machineFromSnapshotData(snapshot.data));
  const long = text.logs.snapshot(baseIndex, baseTerm);
  const short = text.logs.snapshotShort(baseIndex);
  const titles = contents === '' ? [] : [long, short].map((title) => title + text.common.signs.colon + contents);
  const inside = drawCard(
    { ...start, width: end.x + end.width - start.x },
    [...titles, long, short, String(baseIndex)],
    true,
  );
  const attributes = { role: 'img', 'aria-label': titles[0] ?? long };
  return [...marks, { kind: 'group', x: 0, y: 0, marks: inside, className: 'snapshot-card', attributes }];
}

/** Draws a card labelled with the first title that fits. */
function drawCard(box: Box, titles: readonly string[], isHatched: boolean): FigureMark[] {
  const title = titles.find((one) => estimateMaxTextWidth(one, 12) <= box.width) ?? '';
  const x = box.x + box.width / 2;
  const y = box.y + box.height / 2;
  const width = Math.min(box.width - 2, estimateMaxTextWidth(title, 12) + 4);
  const background: FigureMark = { kind: 'rect', x: x - width / 2, y: y - 7, width, height: 14, fill: 'paper' };
  const frame: FigureMark = { kind: 'rect', ...box, radius: 4, stroke: 'line-strong' };
  const titleMark = captionAt(x, y, title, { anchor: 'middle' });
  return isHatched ? [{ ...frame, pattern: 'hatch' }, background, titleMark] : [frame, titleMark];
}

/** Draws a line below the row that is thick up to `lastApplied` and thin up to `commitIndex`. */
export function drawCommitRail(grid: LogGrid, row: number, { commitIndex, lastApplied }: Server): FigureMark[] {
  if (commitIndex === 0 || grid.rowHeight - grid.cellHeight < 5) return [];
  const { x, y, height } = getLogCellBox(grid, row, 1);
  const below = y + height + 3;
  const end = getColumnEndX(grid, commitIndex) - 3;
  return [
    horizontalLine(x, end, below, { className: 'rail' }),
    horizontalLine(x, Math.max(x, getColumnEndX(grid, lastApplied) - 3), below, { thickness: 3 }),
    verticalLine(end, below - 2.5, below + 2.5, { thickness: 1.5 }),
  ];
}

/**
 * Draws a dot above `matchIndex` and a triangle above `nextIndex`. The line between them is the leader's uncertainty.
 */
export function drawFollowerProgress(
  grid: LogGrid,
  row: number,
  match: number,
  next: number,
  label: string,
): FigureMark {
  const over = (index: number): number => {
    const { x, width } = getLogCellBox(grid, row, index);
    return Math.max(grid.left, Math.min(grid.right + 6, x + width / 2));
  };
  const dot = Math.min(-8, over(match) - over(next));
  const marks: FigureMark[] = [
    horizontalLine(dot, 0, 0, { stroke: 'text-2' }),
    { ...MATCH_INDEX_SYMBOL, x: dot },
    NEXT_INDEX_SYMBOL,
  ];
  const attributes = { role: 'img', 'aria-label': label };
  return { kind: 'group', x: over(next), y: getLogCellBox(grid, row, 1).y - 4, marks, attributes };
}

export const MATCH_INDEX_SYMBOL = { kind: 'circle', x: 0, y: 0, radius: 3, fill: 'text-2' } as const;
export const NEXT_INDEX_SYMBOL: FigureMark = {
  kind: 'path',
  d: 'M-4 -3h8l-4 6z',
  fill: 'paper',
  stroke: 'text-2',
  thickness: 1.3,
};

/** Draws a jagged edge before the first entry that differs from the leader's. */
export function drawConflictEdge({ x, y, height }: Box, label: string): FigureMark {
  const points = Array.from({ length: 7 }, (_, nth) => ({ x: x - (nth % 2) * 4, y: y + (nth * height) / 6 }));
  return { kind: 'line', points, stroke: 'text', thickness: 1.8, attributes: { role: 'img', 'aria-label': label } };
}
