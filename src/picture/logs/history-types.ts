import type { Entry } from '#raft/log.ts';
import type { ErasedEntries } from '#story/trail.ts';
import type { FigureMark } from '../marks/mark.ts';
import type { RowWithCells } from './log-cell.ts';
import type { LogGrid } from './log-grid.ts';
import type { TableNote } from './table-note.ts';

/** The trail and the sessions. The table gets them as a layer, so that the first screen does not load their code. */
export interface HistoryLayer {
  /** These stay in view, struck out. */
  readonly erased: readonly ErasedEntries[];
  /** The index at which each of the layer's marks begins. */
  readonly markedIndexes: readonly number[];
  readonly measureSessions: (tableWidth: number) => number;
  readonly formatCommandNumber: (entry: Entry) => string | null;
  readonly getCardGrid: (grid: LogGrid, address: number) => LogGrid;
  readonly draw: (grid: LogGrid, rows: readonly RowWithCells[], hasTwoTallies: boolean) => TableNote;
  /** Draws the entries that a row has replaced beside its log. Null if there are none, or no room. */
  readonly drawReplacedEntries: (row: RowWithCells, rows: readonly RowWithCells[], grid: LogGrid) => FigureMark | null;
}
