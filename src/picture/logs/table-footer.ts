import { captionAt } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { type Box, ORIGIN } from '../layout/point.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { type FigureMark, groupAt } from '../marks/mark.ts';
import { NOTE_TEXT } from '../marks/tags.ts';
import { drawCellFrame, isInRanges } from './cell-frames.ts';
import { drawStoredCounts, needsSecondLine } from './count-line.ts';
import { type FooterLayout, layOutFooter } from './footer-layout.ts';
import { COUNT_LINE_HEIGHT, type LogGrid } from './log-grid.ts';
import { drawKey } from './table-key.ts';
import { CAPTION_INSET, isIndexShown, type TableNote } from './table-note.ts';
import { alignWith } from './table-part.ts';
import type { LogsDrawing, TableContext, TableLayers } from './table-types.ts';

export function hasTwoTallies({ tallies }: TableLayers): boolean {
  return (tallies?.shown ?? 0) > 1;
}

/**
 * Draws the counts and one explanation below the logs. In order of priority, that is the history's caption, the
 * comparison's caption, or the key. In a scene, a replaced entry comes before the last two.
 */
export function drawFooter(
  table: TableContext,
  drawnRows: LogsDrawing['rows'],
  { caption, drawFoot }: TableNote,
): Record<'counts' | 'notes' | 'explanation', FigureMark[]> & { readonly showsReplacedEntry?: boolean } {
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

  const unusedLines = notes.length > 0 ? [] : footer.freeLines;
  const replacement = drawReplacement(table, drawnRows, unusedLines);
  const freeLines = unusedLines.slice(replacement === null ? 0 : 1);
  const comparison = drawComparison(table, drawnRows, { ...footer, freeLines });
  const countOptions = {
    focusIndex: pickPriorityIndex(table),
    occupied: comparison?.boxInFirstLine ?? null,
    // Two tallies already show this index's count. Repeating it could contradict a tally of an earlier moment, and
    // would take too much space under a joint configuration.
    talliedIndex: hasTwoTallies(table) ? tallyDrawing?.index : undefined,
    hasSecondLine: footer.hasSecondCountLine,
  };
  return {
    counts: firstLine === 'counts' ? drawStoredCounts(grid, counts, countOptions, texts) : [],
    notes: replacement === null ? notes : [replacement],
    showsReplacedEntry: replacement !== null,
    explanation: comparison === null ? drawKey(table, drawnRows, freeLines) : [comparison.mark],
  };
}

/** The first line below the logs is left to the comparison's relation. */
function drawReplacement(
  { grid, history, fullestWorld }: TableContext,
  drawnRows: LogsDrawing['rows'],
  [y]: FooterLayout['freeLines'],
): FigureMark | null {
  if (fullestWorld === undefined || y === undefined || y < grid.bottom + COUNT_LINE_HEIGHT) return null;
  return (
    history?.drawReplacement(
      drawnRows.flatMap(({ cells }) => cells),
      grid,
      y,
    ) ?? null
  );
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

  const frames = shown
    .filter(({ address, index }) => !isInRanges(ranges, address, index))
    .flatMap(({ address, index }) => drawCellFrame(table, address, index, { className: 'compared-cell' }));
  const placed = comparison.placeRelation(comparison, grid, drawnRows, table.focus?.entries ?? [], table);
  const relation = placed?.isBelowLogs === true && firstLine !== 'counts' ? null : placed;
  const boxInFirstLine = relation?.isBelowLogs === true ? relation.box : null;

  const caption =
    comparison.isHypothetical === true
      ? texts.logs.versus(name(theirs.address), name(own.address), label)
      : texts.logs.compares(name(own.address), label);
  // The frames already say which servers are compared.
  const shownCaption = estimateTextWidth(caption, FontSize.caption) + CAPTION_INSET <= table.width ? caption : label;
  const lines = freeLines.filter((y) => boxInFirstLine === null || y > grid.bottom + COUNT_LINE_HEIGHT);
  const marks = [
    alignWith('entries', [...frames, ...(relation?.marks ?? [])]),
    ...drawCaption(shownCaption, lines, grid),
  ];
  const mark = groupAt(ORIGIN, marks, {
    meaning: { kind: 'compared', value: caption },
    attributes: { role: 'img', 'aria-label': caption },
  });
  return { mark, boxInFirstLine };
}
