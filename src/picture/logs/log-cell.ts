import type { Address } from '#engine/simulation/types.ts';
import type { Box } from '../layout/point.ts';
import { countDisplayColumns } from '../layout/text-metrics.ts';
import { type FigureMark, groupAt, withMeaning } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { drawEntryCell, type EntryCell, layOutEntry } from './entry-cell.ts';
import { MIN_TWO_LINE_CELL_HEIGHT, MONO_LETTER_WIDTH } from './log-grid.ts';
import { drawEmptyLogCell } from './log-row.ts';

export const MIN_COMMAND_LETTERS = 3;
const REPLACED_CELL_HEIGHT = 20;
/** Below a new entry, the old one takes half of the cell, up to this height. */
const MAX_LOWER_HEIGHT = 15;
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

/** An entry stands to the right of or above the one that it has replaced, if it loses none of its text by that. */
export function drawLogCell(cell: ReplacingCell): FigureMark[] {
  const { server, index, width, height, replacedTerm, replacedCommand = '' } = cell;
  const meaning = getCellMeaning(cell);
  if (cell.term === 0) return withMeaning(meaning, drawEmptyLogCell(cell));

  const sharings = replacedTerm === undefined ? [] : listSharings(cell, replacedTerm);
  const sharing = sharings.find(({ current }) => readLabels(current) === readLabels(cell));
  if (sharing === undefined) return withMeaning(meaning, drawEntryCell(cell));

  const { old, current } = sharing;
  return [
    groupAt({ x: 0, y: height - old.height }, drawEntryCell(old), {
      className: 'replaced-entry',
      meaning: { kind: 'removedEntry', server, index, term: old.term, detail: replacedCommand },
    }),
    groupAt({ x: width - current.width, y: 0 }, drawEntryCell(current), { meaning }),
  ];
}

function readLabels(cell: EntryCell): string {
  return layOutEntry(cell)
    .labels.map(({ text }) => text)
    .join(' ');
}

interface Sharing {
  readonly old: EntryCell;
  readonly current: EntryCell;
}

/** Lists the ways of sharing a cell, those that show the old command first. */
function listSharings(cell: ReplacingCell, term: number): Sharing[] {
  const { width, height, replacedCommand: command = '' } = cell;
  const removed = { term, command, isConfiguration: false, look: 'removed' } as const;
  const termWidth = String(Math.max(cell.term, term)).length * MONO_LETTER_WIDTH + SHARED_CELL_PADDING;
  const commandWidth = countDisplayColumns(command) * MONO_LETTER_WIDTH + SHARED_CELL_PADDING;

  // The old entry is lower, because two of one size would read as two entries of the log.
  const beside = (oldWidth: number, isCommandOnly: boolean): Sharing => ({
    old: { ...removed, width: oldWidth, height: Math.min(height, REPLACED_CELL_HEIGHT), isCommandOnly },
    current: { ...cell, width: width - oldWidth - SHARED_CELL_GAP },
  });
  const lowerHeight = Math.min(MAX_LOWER_HEIGHT, height / 2);
  const below: Sharing = {
    old: { ...removed, width, height: lowerHeight },
    current: { ...cell, height: height - lowerHeight },
  };

  const sharings = height >= MIN_TWO_LINE_CELL_HEIGHT ? [below] : [];
  if (command !== '') sharings.push(beside(commandWidth, true));
  sharings.push(beside(termWidth, false));
  return sharings.filter(({ current }) => current.width >= termWidth);
}
