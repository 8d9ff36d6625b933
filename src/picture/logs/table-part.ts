import { ORIGIN } from '../layout/point.ts';
import { type FigureMark, type GroupMark, groupAt } from '../marks/mark.ts';
import type { SideColumn } from './log-grid.ts';

/** What a mark of the table is aligned with: the entries, the left edge of the logs, or a column beside them. */
export type TablePart = 'entries' | 'logStart' | SideColumn;

/** Groups marks that the page moves together when the table's layout changes. */
export function alignWith(part: TablePart, marks: readonly FigureMark[]): GroupMark {
  return groupAt(ORIGIN, marks, { key: part, attributes: { 'data-part': part } });
}
