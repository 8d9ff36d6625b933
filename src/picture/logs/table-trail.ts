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
import type { LogCell, RowWithCells } from './log-cell.ts';
import type { LogRowData } from './log-facts.ts';
import { getColumnEndX, getLogCellBox, type LogGrid, MONO_LETTER_WIDTH } from './log-grid.ts';
import { CAPTION_INSET, describeMarks, isIndexShown, outlineCells, type TableNote } from './table-note.ts';

/** Draws the trail in the server table: a leader's search for the match, and why a follower got a snapshot. */

/** The distance between a sign's middle and the arrows to its neighbours. */
const ARROW_CLEARANCE = 9;
const TAG_PADDING = 6;
/** A snapshot's card gives up this much of its height to a strip of small cells. */
const STRIP_HEIGHT = 15;

const MAX_REPLACED_ENTRIES = 3;
const REPLACED_CELL = { height: 17, padding: 24 };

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

/** Within its cell, a replaced entry is a sliver. Below the logs, it is as legible as the others. */
export function drawReplacement(
  cells: readonly LogCell[],
  grid: LogGrid,
  y: number,
  { name, texts }: TextContext,
): FigureMark | null {
  const replacing = cells.filter(({ replacedTerm }) => replacedTerm !== undefined);
  const servers = [...new Set(replacing.map(({ server }) => server))];
  const entries = [...new Map(replacing.map((cell) => [`${cell.index} ${cell.replacedTerm}`, cell])).values()];
  if (entries.length === 0 || entries.length > MAX_REPLACED_ENTRIES) return null;

  const { height, padding } = REPLACED_CELL;
  const marks: FigureMark[] = [];
  let x = 0;
  for (const { server, index, replacedTerm: term = 0, replacedCommand: command = '' } of entries) {
    const width = (String(term).length + countDisplayColumns(command)) * MONO_LETTER_WIDTH + padding;
    const meaning: Meaning = { kind: 'removedEntry', server, index, term, detail: command };
    marks.push(groupAt({ x, y: 0 }, drawEntryCell({ term, command, width, height, look: 'neutral' }), { meaning }));
    x += width + TAG_PADDING;
  }

  const separator = texts.common.signs.name;
  // The servers are named only if each of them has lost all these entries.
  const isShared = replacing.length === entries.length * servers.length;
  const { replaced, replacedOn } = texts.trail;
  const note = isShared ? replacedOn(entries.length, servers.map(name).join(separator)) : replaced;
  if (CAPTION_INSET + x + estimateTextWidth(note, FontSize.caption) > grid.width) return null;

  const commands = entries.map(({ replacedCommand }) => replacedCommand).join(separator);
  return groupAt({ x: CAPTION_INSET, y: y - height / 2 }, [...marks, captionAt(x, height / 2, note, NOTE_TEXT)], {
    className: 'replaced-entry',
    attributes: { role: 'img', 'aria-label': `${commands} ${note}` },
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
