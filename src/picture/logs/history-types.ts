import type { Entry } from '#raft/log.ts';
import type { ErasedEntries } from '#story/trail.ts';
import type { FigureMark } from '../marks/mark.ts';
import type { LogCell, RowWithCells } from './log-cell.ts';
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
  /** Draws the entries that these cells have replaced in the line at `y`. Null if one line cannot say it. */
  readonly drawReplacement: (cells: readonly LogCell[], grid: LogGrid, y: number) => FigureMark | null;
}
