import type { Address } from '#engine/simulation/types.ts';
import { type Box, ORIGIN } from '../layout/point.ts';
import { countDisplayColumns } from '../layout/text-metrics.ts';
import { type FigureMark, groupAt, withMeaning } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { drawEntryCell, type EntryCell, getLabelBox, layOutEntry } from './entry-cell.ts';
import type { LogRowData } from './log-facts.ts';
import { MONO_LETTER_WIDTH } from './log-grid.ts';

export const MIN_COMMAND_LETTERS = 3;
const REPLACED_CELL_HEIGHT = 20;
/** An old entry behind a new one sticks out of the cell by this much. */
const OVERHANG = { x: 2, y: 3 };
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

export interface RowWithCells extends LogRowData {
  readonly cells: readonly LogCell[];
}

/** Returns the boxes of a cell's texts, with those of a replaced entry, in the table's coordinates. */
export function listCellTextBoxes(cell: LogCell): Box[] {
  const listBoxes = (mark: FigureMark): Box[] => {
    if (mark.kind === 'text') return [getLabelBox(mark)];
    if (mark.kind !== 'group') return [];
    return mark.marks.flatMap(listBoxes).map((box) => ({ ...box, x: mark.x + box.x, y: mark.y + box.y }));
  };
  return listBoxes(groupAt(cell, drawLogCell(cell)));
}

type ReplacingCell = EntryCell & Pick<LogCell, 'server' | 'index' | 'replacedTerm' | 'replacedCommand'>;

function getCellMeaning({ server, index, term, command, look, isUnwritten, isConfiguration }: ReplacingCell): Meaning {
  const also = isConfiguration === true ? 'configurationEntry' : undefined;
  return { kind: isUnwritten === true ? 'unwrittenEntry' : `${look}Entry`, also, server, index, term, detail: command };
}

/**
 * Draws a cell. A replaced entry stands to the left of the new one, if the new one stays whole. Otherwise
 * it lies behind the new one, and only its outline shows.
 */
export function drawLogCell(cell: ReplacingCell): FigureMark[] {
  const { server, index, width, replacedTerm, replacedCommand = '' } = cell;
  if (cell.term === 0) return [];

  const meaning = getCellMeaning(cell);
  if (replacedTerm === undefined) return withMeaning(meaning, drawEntryCell(cell));

  const sharing = listSharings(cell, replacedTerm).find(({ current }) => staysWhole(current, cell));
  const current = sharing?.current ?? cell;
  return [
    groupAt(ORIGIN, [drawReplacedEntry(cell, sharing?.old)], {
      className: 'replaced-entry',
      meaning: { kind: 'removedEntry', server, index, term: replacedTerm, detail: replacedCommand },
    }),
    groupAt({ x: width - current.width, y: 0 }, drawEntryCell(current), { meaning }),
  ];
}

/** `old` is the part of the cell that the replaced entry gets, if any. */
function drawReplacedEntry(cell: EntryCell, old: EntryCell | undefined): FigureMark {
  const marks = drawEntryCell(old ?? { ...cell, look: 'removed' });
  if (old !== undefined) return groupAt({ x: 0, y: cell.height - old.height }, marks);
  return groupAt(
    OVERHANG,
    marks.filter(({ kind }) => kind === 'rect'),
  );
}

/** Whether an entry in a part of its cell keeps all of its text, its tab's side, and some padding. */
function staysWhole(part: EntryCell, whole: EntryCell): boolean {
  const describeLayout = (cell: EntryCell): string => {
    const { tab, labels } = layOutEntry(cell);
    return [tab.width === cell.width, ...labels.map(({ text }) => text)].join();
  };
  return describeLayout({ ...part, width: part.width - 2 * SHARED_CELL_PADDING }) === describeLayout(whole);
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

  const sharings = [...(command === '' ? [] : [beside(commandWidth, true)]), beside(termWidth, false)];
  return sharings.filter(({ current }) => current.width >= termWidth);
}
