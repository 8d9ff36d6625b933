import type { Address } from '#engine/simulation/types.ts';
import type { Box } from '../layout/point.ts';
import { countDisplayColumns } from '../layout/text-metrics.ts';
import { type FigureMark, groupAt, withMeaning } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { drawEntryCell, type EntryCell } from './entry-cell.ts';
import { MIN_TWO_LINE_CELL_HEIGHT, MONO_LETTER_WIDTH } from './log-grid.ts';
import { drawEmptyLogCell } from './log-row.ts';

export const MIN_COMMAND_LETTERS = 3;
const REPLACED_CELL_HEIGHT = 20;
const SHARED_CELL_GAP = 2;
const SHARED_CELL_PADDING = 4;

/** A cell of the log grid. Its term is 0 if the log has no entry there. */
export interface LogCell extends Box, EntryCell {
  readonly server: Address;
  readonly index: number;
  readonly isDimmed: boolean;
  /** The erased entry that this one has replaced, if it is still shown. */
  readonly replacedTerm?: number | undefined;
  readonly replacedCommand?: string;
}

type ReplacingCell = EntryCell & Pick<LogCell, 'server' | 'index' | 'replacedTerm' | 'replacedCommand'>;

function getCellMeaning({ server, index, term, command, look, isUnwritten, isConfiguration }: ReplacingCell): Meaning {
  if (term === 0) return { kind: 'emptyCell', server, index };

  const also = isConfiguration === true ? 'configurationEntry' : undefined;
  return { kind: isUnwritten === true ? 'unwrittenEntry' : `${look}Entry`, also, server, index, term, detail: command };
}

/** An entry stands to the right of or above the one that it has replaced, whose command comes before its own. */
export function drawLogCell(cell: ReplacingCell): FigureMark[] {
  const { server, index, width, height, replacedTerm, replacedCommand = '' } = cell;
  const meaning = getCellMeaning(cell);
  if (cell.term === 0) return withMeaning(meaning, drawEmptyLogCell(cell));
  const replaced = replacedTerm === undefined ? null : sizeReplacedEntry(cell, replacedTerm);
  if (replaced === null) return withMeaning(meaning, drawEntryCell(cell));

  const old = drawEntryCell({ ...replaced, command: replacedCommand, isConfiguration: false, look: 'removed' });
  const isStacked = replaced.width === width;
  const x = isStacked ? 0 : replaced.width + SHARED_CELL_GAP;
  return [
    groupAt({ x: 0, y: height - replaced.height }, old, {
      className: 'replaced-entry',
      meaning: { kind: 'removedEntry', server, index, term: replaced.term, detail: replacedCommand },
    }),
    groupAt({ x, y: 0 }, drawEntryCell({ ...cell, width: width - x, height: isStacked ? height / 2 : height }), {
      meaning,
    }),
  ];
}

/** Returns the first way of sharing a cell that has space for both commands, for the old one, or for both terms. */
function sizeReplacedEntry(cell: ReplacingCell, term: number): Omit<EntryCell, 'command' | 'look'> | null {
  const { width, height, letters = MIN_COMMAND_LETTERS, replacedCommand = '' } = cell;
  const isTall = height >= MIN_TWO_LINE_CELL_HEIGHT;
  const shared = width - SHARED_CELL_GAP;
  const termWidth = String(Math.max(cell.term, term)).length * MONO_LETTER_WIDTH + SHARED_CELL_PADDING;
  const stacked = { term, letters, width, height: height / 2 };

  if (replacedCommand !== '') {
    const commandWidth =
      Math.max(letters, countDisplayColumns(replacedCommand)) * MONO_LETTER_WIDTH + SHARED_CELL_PADDING;
    if (isTall && shared >= 2 * commandWidth) return { term, letters, width: shared / 2, height };
    if (shared >= termWidth + commandWidth)
      return isTall
        ? stacked
        : { term, width: commandWidth, height: Math.min(height, REPLACED_CELL_HEIGHT), isCommandOnly: true };
  }

  // Two bare terms of one size would read as two entries.
  if (shared >= 2 * termWidth)
    return { term, width: Math.min(shared / 2, 2 * termWidth), height: Math.min(height, REPLACED_CELL_HEIGHT) };
  if (isTall) return stacked;
  return shared >= 2 * termWidth - SHARED_CELL_PADDING ? { term, width: shared / 2, height } : null;
}
