import { captionAt } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { type Box, ORIGIN } from '../layout/point.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { type FigureMark, groupAt } from '../marks/mark.ts';
import { NOTE_TEXT } from '../marks/tags.ts';
import { drawCellOutline, isInRanges } from './cell-outlines.ts';
import { drawStoredCounts, needsSecondLine } from './count-line.ts';
import type { EntryLook } from './entry-cell.ts';
import { type FooterLayout, layOutFooter } from './footer-layout.ts';
import { drawLock } from './log-counts.ts';
import { COUNT_LINE_HEIGHT, type LogGrid } from './log-grid.ts';
import { CAPTION_INSET, isIndexShown, type TableNote } from './table-note.ts';
import { alignWith } from './table-part.ts';
import type { LogsDrawing, TableContext, TableLayers } from './table-types.ts';

const LOCK_TEXT_X = 20;

export function hasTwoTallies({ tallies }: TableLayers): boolean {
  return (tallies?.shown ?? 0) > 1;
}

/**
 * Draws the counts and one explanation below the logs. In order of priority, that is the history's caption, the
 * comparison's caption, or the meaning of a lock.
 */
export function drawFooter(
  table: TableContext,
  drawnRows: LogsDrawing['rows'],
  { caption, drawFoot }: TableNote,
): Record<'counts' | 'notes' | 'explanation', FigureMark[]> {
  const { grid, counts, texts, tallyDrawing, drawRangeNote } = table;
  const footer = layOutFooter(grid, {
    tallies: tallyDrawing && (tallyDrawing.sentencePlacement ?? 'beside'),
    hasFootnote: (drawRangeNote ?? drawFoot) !== undefined,
    countLines: counts.some(needsSecondLine) ? 2 : Math.min(1, counts.length),
  });

  const { firstLine, firstLineY } = footer;
  const notes = caption === undefined ? [] : drawCaption(caption, footer.freeLines, grid);
  if (firstLine === 'footnote') {
    const footnote = drawRangeNote?.(grid, firstLineY) ?? drawFoot?.(firstLineY) ?? [];
    return { counts: [], notes: [...footnote, ...notes], explanation: [] };
  }

  const freeLines = notes.length > 0 ? [] : footer.freeLines;
  const comparison = drawComparison(table, drawnRows, { ...footer, freeLines });
  const countOptions = {
    focusIndex: pickPriorityIndex(table),
    occupied: comparison?.boxInFirstLine ?? null,
    // A tally already shows this index's count. Repeating it could contradict a tally of an earlier moment.
    talliedIndex: tallyDrawing?.index,
    hasSecondLine: footer.hasSecondCountLine,
  };
  return {
    counts: firstLine === 'counts' ? drawStoredCounts(grid, counts, countOptions, texts) : [],
    notes,
    explanation: comparison === null ? explainLock(table, drawnRows, freeLines) : [comparison.mark],
  };
}

/** Explains a lock below an entry whose copies are all dashed, since it would seem to contradict them. */
function explainLock(
  { grid, counts, isAtRest, texts }: TableContext,
  drawnRows: LogsDrawing['rows'],
  [y]: FooterLayout['freeLines'],
): FigureMark[] {
  const text = texts.table.lockNotKnown;
  const fits = estimateTextWidth(text, FontSize.caption) + LOCK_TEXT_X <= grid.width;
  if (isAtRest !== true || y === undefined || !fits) return [];

  const cells = drawnRows.flatMap((row) => row.cells);
  const hasLook = (index: number, look: EntryLook): boolean =>
    cells.some((cell) => cell.index === index && cell.look === look);
  if (!counts.some(({ index, isLocked }) => isLocked && hasLook(index, 'uncommitted') && !hasLook(index, 'committed')))
    return [];

  const marks = [drawLock(LOCK_TEXT_X / 2, y, 'text-2'), captionAt(LOCK_TEXT_X, y, text)];
  return [groupAt(ORIGIN, marks, { className: 'table-key', meaning: 'decoration' })];
}

/** Draws a caption in the first free line, if there is one. */
function drawCaption(caption: string, [y]: FooterLayout['freeLines'], { width }: LogGrid): FigureMark[] {
  const size = estimateTextWidth(caption, FontSize.label) + CAPTION_INSET <= width ? FontSize.label : FontSize.caption;
  if (y === undefined) return [];
  return [captionAt(CAPTION_INSET, y, caption, { ...NOTE_TEXT, size })];
}

/** Returns the index whose count has priority if not all counts fit. */
function pickPriorityIndex(table: TableContext): number {
  const { focus, counts, tallyDrawing } = table;
  const subject = hasTwoTallies(table) ? tallyDrawing?.index : focus?.entries[0]?.index;
  const count =
    counts.find(({ index }) => index === subject) ??
    counts.findLast(({ isOlderTerm }) => isOlderTerm) ??
    counts.find(({ isLocked }) => !isLocked) ??
    counts.at(-1);
  return count?.index ?? 0;
}

/**
 * Outlines the two compared cells, labels them with a relation such as "term 2 < 3", and puts the outcome in a caption.
 * `boxInFirstLine` is the space that the label takes from the line of counts.
 */
function drawComparison(
  table: TableContext,
  drawnRows: LogsDrawing['rows'],
  { firstLine, freeLines }: FooterLayout,
): { readonly mark: FigureMark; readonly boxInFirstLine: Box | null } | null {
  const { grid, comparison, ranges = [], name, texts } = table;
  if (comparison === undefined) return null;
  const { theirs, own, label } = comparison;
  const shown = [theirs, own].filter(({ index }) => isIndexShown(grid, index));
  if (shown.length === 0) return null;

  const outlines = shown
    .filter(({ address, index }) => !isInRanges(ranges, address, index))
    .flatMap(({ address, index }) => drawCellOutline(table, address, index, { className: 'compared-cell' }));
  const placed = comparison.placeRelation(comparison, grid, drawnRows, table.focus?.entries ?? [], table);
  const relation = placed?.isBelowLogs === true && firstLine !== 'counts' ? null : placed;
  const boxInFirstLine = relation?.isBelowLogs === true ? relation.box : null;

  const caption =
    comparison.isHypothetical === true
      ? texts.logs.versus(name(theirs.address), name(own.address), label)
      : texts.logs.compares(name(own.address), label);
  // The outlines already say which servers are compared.
  const shownCaption = estimateTextWidth(caption, FontSize.caption) + CAPTION_INSET <= grid.width ? caption : label;
  const lines = freeLines.filter((y) => boxInFirstLine === null || y > grid.bottom + COUNT_LINE_HEIGHT);
  const marks = [
    alignWith('entries', [...outlines, ...(relation?.marks ?? [])]),
    ...drawCaption(shownCaption, lines, grid),
  ];
  const mark = groupAt(ORIGIN, marks, {
    meaning: { kind: 'compared', value: caption },
    attributes: { role: 'img', 'aria-label': caption },
  });
  return { mark, boxInFirstLine };
}
