import type { Address } from '#engine/simulation/types.ts';
import { captionAt, horizontalLine } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import type { Box } from '../layout/point.ts';
import { countDisplayColumns } from '../layout/text-metrics.ts';
import { type FigureMark, type GroupMark, groupAt, type TextMark, withMeaning } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { drawEntryCell, type EntryCell, getLabelBox, layOutEntry } from './entry-cell.ts';
import type { LogRowData } from './log-facts.ts';
import { MONO_LETTER_WIDTH, ONE_LINE_CELL_PADDING } from './log-grid.ts';

export const MIN_COMMAND_LETTERS = 3;
const REPLACED_CELL_HEIGHT = 20;
/** An old entry behind a new one sticks out of the cell by this much. */
const OVERHANG = { x: 2, y: 3 };
const SHARED_CELL_GAP = 3;
/** The width of a term's strip, and the space around a label. */
const LABEL_PADDING = 9;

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
 * Draws a cell. A replaced entry stands to the left of the new one, if both are legible there. Otherwise it lies behind
 * the new one, and only its outline shows.
 */
export function drawLogCell(cell: ReplacingCell): FigureMark[] {
  const { server, index, replacedTerm: term, replacedCommand: command = '' } = cell;
  if (cell.term === 0) return [];

  const meaning = getCellMeaning(cell);
  if (term === undefined) return withMeaning(meaning, drawEntryCell(cell));

  const behind = groupAt(OVERHANG, drawEntryCell({ ...cell, look: 'removed' }).slice(0, 1));
  const { old, current } = shareCell(cell, term, command) ?? { old: behind, current: cell };
  return [
    { ...old, className: 'replaced-entry', meaning: { kind: 'removedEntry', server, index, term, detail: command } },
    groupAt({ x: cell.width - current.width, y: 0 }, drawEntryCell(current), { meaning }),
  ];
}

/** Divides a cell between a replaced entry and the new one. If space is short, the old one does without its frame. */
function shareCell(cell: EntryCell, term: number, command: string): { old: GroupMark; current: EntryCell } | null {
  const label = command || String(term);
  // The old entry is lower, because two of one size would read as two entries of the log.
  const height = Math.min(cell.height - 4, REPLACED_CELL_HEIGHT);

  for (const hasFrame of [true, false]) {
    const width = measureLetters(label) + (hasFrame ? LABEL_PADDING : 0);
    const current = narrowCell(cell, cell.width - width - SHARED_CELL_GAP);
    if (current === null) continue;

    const marks = hasFrame
      ? drawStruckEntry({ width, height, term, command, isCommandOnly: command !== '' })
      : strikeOut(captionAt(width / 2, height / 2, label, { anchor: 'middle', isCode: true }));
    return { old: groupAt({ x: 0, y: (cell.height - height) / 2 }, marks), current };
  }
  return null;
}

/** Draws an entry that another has replaced, in its term's colour and with a line through its last text. */
export function drawStruckEntry(cell: Omit<EntryCell, 'look'>): FigureMark[] {
  const entry = { ...cell, look: 'neutral', isDimmed: true, fontSize: FontSize.caption } as const;
  return [...drawEntryCell(entry), ...layOutEntry(entry).labels.slice(-1).map(drawStrike)];
}

function strikeOut(label: TextMark): FigureMark[] {
  return [label, drawStrike(label)];
}

function drawStrike(label: TextMark): FigureMark {
  const { x, y, width, height } = getLabelBox(label);
  return horizontalLine(x, x + width, y + height / 2, { stroke: 'text' });
}

function measureLetters(label: string): number {
  return countDisplayColumns(label) * MONO_LETTER_WIDTH;
}

/** Returns the cell at a smaller width, if need be without its term's number. Null if its command does not fit. */
function narrowCell(cell: EntryCell, width: number): EntryCell | null {
  const { term, command, isStacked = false } = cell;
  if (width < measureLetters(command || String(term)) + LABEL_PADDING) return null;

  const hasTerm = isStacked || command === '' || width >= measureLetters(`${term}${command}`) + ONE_LINE_CELL_PADDING;
  return { ...cell, width, letters: countDisplayColumns(command), isCommandOnly: !hasTerm };
}
