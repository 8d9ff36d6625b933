import type { Entry } from '#raft/log.ts';
import type { ErasedEntries } from '#story/trail.ts';
import type { FigureMark } from '../marks/mark.ts';
import type { LogRowData } from './log-facts.ts';
import type { LogGrid } from './log-grid.ts';

/** What the rest of the table leaves to the trail and the sessions. */
interface HistorySpace {
  /** The middles of the lines below the logs, if they may be used. */
  readonly footY: number | undefined;
  readonly captionY: number | undefined;
  readonly hasTwoTallies: boolean;
}

export interface HistoryDrawing {
  readonly marks: readonly FigureMark[];
  /** Whether it takes the line of the counts, and that of the key. */
  readonly hasFoot: boolean;
  readonly hasCaption: boolean;
}

/** The trail and the sessions. The table gets them as a layer, so that the first screen does not load their code. */
export interface HistoryLayer {
  /** These stay in view, struck out. */
  readonly erased: readonly ErasedEntries[];
  readonly measureSessions: (tableWidth: number) => number;
  readonly formatCommandNumber: (entry: Entry) => string | null;
  readonly getCardGrid: (grid: LogGrid, address: number) => LogGrid;
  readonly draw: (grid: LogGrid, rows: readonly LogRowData[], space: HistorySpace) => HistoryDrawing;
}
