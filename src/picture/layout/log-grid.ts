import type { Box, Size } from './point.ts';

/** The width of a digit or command letter at the smallest font size. */
export const MONO_LETTER_WIDTH = 7.2;
/** The height of a caption line below the logs. */
export const CAPTION_LINE_HEIGHT = 18;
/** A cell of at least this height fits the command below the term. */
export const MIN_TWO_LINE_CELL_HEIGHT = 26;
/** The width of each of the `commitIndex` and `lastApplied` columns. */
export const NUMBER_COLUMN_WIDTH = 50;
const MAX_COLUMN_WIDTH = 134;
/** The column count grows in these steps, so that cells do not move with every new entry. */
const COLUMN_COUNT_STEPS = [3, 4, 6, 8, 12, 16];
/** The right-hand columns are dropped if they would leave space for fewer entries than this. */
const MIN_VISIBLE_ENTRIES = 5;

/** What the log grid must have space for. */
export interface LogGridRequirements {
  readonly rows: number;
  readonly lastIndex: number;
  /**
   * The last index that can get a column. In a frame of an exported animation it can be less than `lastIndex`, which
   * reserves space for later frames.
   */
  readonly endIndex: number;
  /** The index to keep visible when not all of them fit. */
  readonly anchor: number;
  /** The first visible index, if the user has scrolled there. */
  readonly from: number | null;
  /**
   * If true, cells omit their commands to make all entries fit rather than collapse any, because accompanying text may
   * refer to any index.
   */
  readonly isWhole: boolean;
  readonly digits: number;
  readonly letters: number;
  readonly headWidth: number;
  /** The height needed for what is drawn between two rows. */
  readonly between: number;
  /** The width that the state machines need. 0 omits them, along with `commitIndex` and `lastApplied`. */
  readonly stateWidth: number;
  readonly flowWidth: number;
}

/**
 * The geometry of the log view. Rows are servers. Indexes `first` to `last` have a column each; the rest are collapsed.
 */
export interface LogGrid {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly first: number;
  readonly last: number;
  readonly columnWidth: number;
  readonly foldWidth: number;
  readonly rowHeight: number;
  readonly cellHeight: number;
  /** The number of caption lines that fit below the rows. */
  readonly notes: number;
  readonly hasNumbers: boolean;
  /** 0 if there is no space for the state machines. */
  readonly stateWidth: number;
}

export function layOutLogGrid({ width, height }: Size, needs: LogGridRequirements): LogGrid {
  const { rows, lastIndex, digits, letters, headWidth, between } = needs;
  const top = height >= rows * 22 + 40 ? 22 : 15;
  const notes = height >= top + rows * (24 + between) + 2 * CAPTION_LINE_HEIGHT ? 2 : 1;
  const rowHeight = Math.min(
    (width > 600 ? 52 : 42) + between,
    Math.max(12, (height - top - notes * CAPTION_LINE_HEIGHT) / rows),
  );
  const gap = Math.min(between === 0 ? rowHeight * 0.19 : between + 4, Math.max(1, rowHeight - 14));
  const cellHeight = Math.floor(rowHeight - gap);
  const needed =
    cellHeight >= MIN_TWO_LINE_CELL_HEIGHT
      ? Math.max(digits, letters) * MONO_LETTER_WIDTH + 9
      : (digits + letters) * MONO_LETTER_WIDTH + 15;
  const free = width - headWidth - needs.flowWidth - 3;
  const spare = free - needed * (needs.isWhole && lastIndex <= 16 ? Math.max(3, lastIndex) : MIN_VISIBLE_ENTRIES + 1);
  const stateWidth = spare >= needs.stateWidth ? needs.stateWidth : 0;
  const hasNumbers = stateWidth > 0 && width >= 400 && spare >= stateWidth + 2 * NUMBER_COLUMN_WIDTH;
  const available = Math.max(60, free - stateWidth - (hasNumbers ? 2 * NUMBER_COLUMN_WIDTH : 0));
  const vertical = { top, bottom: top + rows * rowHeight, rowHeight, cellHeight, notes };
  const columns = layOutColumns(available, needed, needs);
  return { ...vertical, ...columns, left: headWidth, right: headWidth + available, hasNumbers, stateWidth };
}

/** Chooses the column width and the indexes that get a column. `needed` is the width that shows a cell's command. */
function layOutColumns(
  available: number,
  needed: number,
  { lastIndex, endIndex, anchor, from, isWhole, digits }: LogGridRequirements,
) {
  const foldWidth = (String(lastIndex).length + 2) * MONO_LETTER_WIDTH + 8;
  const fitting = Math.floor(available / needed);
  if (lastIndex <= fitting || (isWhole && lastIndex * (digits * MONO_LETTER_WIDTH + 10) <= available)) {
    const round =
      COLUMN_COUNT_STEPS.find((count) => count > lastIndex && count * MAX_COLUMN_WIDTH >= available * 0.8) ?? fitting;
    const last = Math.max(1, lastIndex, Math.min(round, fitting));
    return { first: 1, last, columnWidth: Math.min(MAX_COLUMN_WIDTH, available / last), foldWidth };
  }
  const count = Math.max(2, Math.floor((available - 2 * foldWidth) / needed));
  const first = Math.max(1, Math.min(endIndex - count + 1, from ?? anchor - Math.floor((count - 1) / 3)));
  return { first, last: first + count - 1, columnWidth: (available - 2 * foldWidth) / count, foldWidth };
}

/** Returns the right edge of an index's column, or of the collapsed range that contains it. */
export function getColumnEndX({ left, first, last, columnWidth, foldWidth }: LogGrid, index: number): number {
  if (index <= 0) return left;
  const columns = Math.max(0, Math.min(last, index) - first + 1);
  return left + (first > 1 ? foldWidth : 0) + columns * columnWidth + (index > last ? foldWidth : 0);
}

/** Returns the box of an index in a row, or of the collapsed range that contains it. */
export function getLogCellBox(grid: LogGrid, row: number, index: number): Box {
  const { top, first, last, rowHeight, cellHeight, columnWidth, foldWidth } = grid;
  const width = index < first || index > last ? foldWidth : columnWidth;
  const gap = columnWidth >= 64 ? 6 : 3;
  const y = top + row * rowHeight + (rowHeight - cellHeight) / 2;
  return { x: getColumnEndX(grid, index) - width + gap / 2, y, width: width - gap, height: cellHeight };
}

/**
 * Returns the indexes whose column headers fit without overlap: all of them, or every nth, aligned to include `pinned`.
 */
export function pickLabelledIndexes(
  indexes: readonly number[],
  columnWidth: number,
  pinned: number,
): readonly number[] {
  const every = Math.ceil((String(indexes.at(-1)).length * MONO_LETTER_WIDTH + 4) / columnWidth);
  return indexes.filter((index) => (index - pinned) % every === 0);
}
