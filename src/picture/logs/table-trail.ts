import { at } from '#base/assert.ts';
import type { MatchSearch, SnapshotCatchUp } from '#story/trail.ts';
import type { TextContext } from '#texts/types.ts';
import { captionAt } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import type { Box, Point } from '../layout/point.ts';
import { countDisplayColumns, estimateTextWidth } from '../layout/text-metrics.ts';
import { type FigureMark, groupAt, labelAt, withMeaning } from '../marks/mark.ts';
import { inGeneral, type Meaning } from '../marks/meaning.ts';
import { NOTE_TEXT } from '../marks/tags.ts';
import { drawCellSign, MIN_SIGNED_CELL_WIDTH, placeCellSigns } from './cell-sign.ts';
import { drawEntryCell } from './entry-cell.ts';
import { drawStruckEntry, type RowWithCells } from './log-cell.ts';
import type { LogRowData } from './log-facts.ts';
import { getColumnEndX, getLogCellBox, type LogGrid, MONO_LETTER_WIDTH } from './log-grid.ts';
import { describeMarks, isIndexShown, outlineCells, type TableNote } from './table-note.ts';

/** Draws the trail in the server table: a leader's search for the match, and why a follower got a snapshot. */

/** The distance between a sign's middle and the arrows to its neighbours. */
const ARROW_CLEARANCE = 9;
const TAG_PADDING = 6;
/** A snapshot's card gives up this much of its height to a strip of small cells. */
const STRIP_HEIGHT = 15;

const REPLACED_CELL = { height: 22, padding: 20, gap: 7 };

/** The signs stand at the follower's cells. */
export function drawSearch(
  search: MatchSearch,
  grid: LogGrid,
  rows: readonly RowWithCells[],
  { name, texts }: TextContext,
): TableNote {
  const { rejected, matched } = search;
  const row = rows.findIndex(({ address }) => address === search.follower);
  const follower = name(search.follower);
  const indexes = [...rejected, matched ?? 0].filter((index) => isIndexShown(grid, index));
  if (indexes.length === 0 || rejected.length === 0) return { marks: [] };

  const rejections = texts.trail.rejected(follower, rejected.join(texts.common.signs.name));
  const label = matched === null || matched === 0 ? rejections : texts.trail.matched(rejections, matched);

  const points = placeCellSigns(grid, rows, row, indexes);
  const marks = points.flatMap((point, position) => {
    const index = at(indexes, position);
    const outcome = index === matched ? 'matched' : 'rejected';
    const meaning: Meaning = { kind: `${outcome}Index`, server: search.follower, index };
    const arrow = withMeaning(inGeneral('rejectedIndex'), drawStepBack(points[position - 1], point));
    return [...arrow, { ...drawCellSign(outcome, point), scale: point.scale, meaning }];
  });
  // Between narrow cells, the signs alone do not show which row they belong to.
  if (grid.minColumnWidth < MIN_SIGNED_CELL_WIDTH)
    marks.unshift(outlineCells(grid, row, Math.min(...indexes), Math.max(...indexes)));

  // A single rejection leaves the line below the logs to its reason.
  const caption = rejected.length > 1 ? label : undefined;
  return { marks: [describeMarks(marks, 'trail-search', label)], caption };
}

function drawStepBack(from: Point | undefined, to: Point): FigureMark[] {
  if (from === undefined || from.x - to.x < 3 * ARROW_CLEARANCE) return [];
  const points = [from.x - ARROW_CLEARANCE, to.x + ARROW_CLEARANCE].map((x) => ({ x, y: to.y }));
  return [{ kind: 'line', points, hasArrow: true, stroke: 'text', thickness: 1.5 }];
}

/**
 * Draws the entries that a row has replaced in its free space: behind the longest log, or else behind the last column.
 * Null if there is no room, which leaves them in their cells.
 */
export function drawReplacedEntries(
  row: RowWithCells,
  rows: readonly RowWithCells[],
  grid: LogGrid,
  { texts }: TextContext,
): FigureMark | null {
  const replacing = row.cells.filter(({ replacedTerm }) => replacedTerm !== undefined);
  const [first] = replacing;
  if (first === undefined) return null;

  const height = Math.min(first.height, REPLACED_CELL.height);
  const marks: FigureMark[] = [];
  let x = REPLACED_CELL.gap;
  for (const { server, index, replacedTerm: term = 0, replacedCommand: command = '' } of replacing) {
    const width = (String(term).length + countDisplayColumns(command)) * MONO_LETTER_WIDTH + REPLACED_CELL.padding;
    const meaning: Meaning = { kind: 'removedEntry', server, index, term, detail: command };
    marks.push(groupAt({ x, y: -height / 2 }, drawStruckEntry({ term, command, width, height }), { meaning }));
    x += width + TAG_PADDING;
  }

  const lastIndex = Math.max(
    ...rows.flatMap(({ cells }) => cells.filter(({ term }) => term > 0).map(({ index }) => index)),
  );
  const lastColumn = grid.sideColumns.at(-1);
  const spaces = [
    { start: getColumnEndX(grid, lastIndex), end: getColumnEndX(grid, grid.last) },
    { start: Math.max(grid.right, lastColumn === undefined ? 0 : lastColumn.x + lastColumn.width), end: grid.width },
  ];
  const space = spaces.find(({ start, end }) => start + x - TAG_PADDING <= end);
  if (space === undefined) return null;

  const word = texts.trail.replaced;
  if (space.start + x + estimateTextWidth(word, FontSize.caption) <= space.end)
    marks.push(captionAt(x, 0, word, NOTE_TEXT));

  const commands = replacing.map(({ replacedCommand }) => replacedCommand).join(texts.common.signs.name);
  return groupAt({ x: space.start, y: first.y + first.height / 2 }, marks, {
    className: 'replaced-entry',
    attributes: { role: 'img', 'aria-label': `${commands} ${word}` },
  });
}

function hasStrips({ oldLog }: SnapshotCatchUp, grid: LogGrid): boolean {
  return grid.cellHeight >= 2 * STRIP_HEIGHT && isIndexShown(grid, oldLog.lastIndex + 1);
}

/** Returns the grid for a server's snapshot card, which is lower if a strip stands below it. */
export function getCardGrid(catchUp: SnapshotCatchUp | undefined, grid: LogGrid, address: number): LogGrid {
  if (catchUp === undefined || !hasStrips(catchUp, grid)) return grid;
  if (address !== catchUp.envelope.from && address !== catchUp.envelope.to) return grid;
  return { ...grid, top: grid.top - STRIP_HEIGHT / 2, cellHeight: grid.cellHeight - STRIP_HEIGHT };
}

/** Draws the follower's former log below its snapshot, and marks the next index in its row and in the leader's. */
export function drawCatchUp(
  catchUp: SnapshotCatchUp,
  grid: LogGrid,
  rows: readonly LogRowData[],
  { name, texts }: TextContext,
): TableNote {
  const { envelope, oldLog } = catchUp;
  const needed = oldLog.lastIndex + 1;
  const label = texts.trail.catchUp(name(envelope.to), needed, name(envelope.from));
  if (!hasStrips(catchUp, grid)) return { marks: [], caption: label };

  const getStripBox = (server: number, index: number): Box => {
    const cell = getLogCellBox(
      grid,
      rows.findIndex(({ address }) => address === server),
      index,
    );
    return { ...cell, y: cell.y + cell.height - STRIP_HEIGHT + 1, height: STRIP_HEIGHT };
  };
  const drawTag = (server: number, word: string): FigureMark[] => {
    const cell = getStripBox(server, needed);
    const wide = { ...cell, width: Math.max(cell.width, estimateTextWidth(word, FontSize.caption) + TAG_PADDING) };
    // A wide tag must not reach the entries behind the snapshot.
    const baseIndex = rows.find(({ address }) => address === server)?.member.raft.log.baseIndex ?? needed;
    const fits = wide.x + wide.width <= getColumnEndX(grid, baseIndex);
    const box = fits ? wide : cell;
    const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    return [labelAt(middle, fits ? word : String(needed), FontSize.caption, NOTE_TEXT)];
  };

  const marks = [...drawTag(envelope.from, texts.trail.deleted), ...drawTag(envelope.to, texts.trail.needed)];
  for (let index = Math.max(grid.first, oldLog.baseIndex + 1); index < needed; index++) {
    const box = getStripBox(envelope.to, index);
    marks.push(groupAt(box, drawEntryCell({ ...box, term: oldLog.termAt(index) ?? 0, command: '', look: 'removed' })));
  }
  const meaning: Meaning = { kind: 'catchUp', server: envelope.to, index: needed };
  return { marks: withMeaning(meaning, [describeMarks(marks, 'trail-snapshot', label)]), caption: label };
}
