import { expandBox, ORIGIN } from '../layout/point.ts';
import { type FigureMark, groupAt } from '../marks/mark.ts';
import { getLogCellBox, type LogGrid } from './log-grid.ts';

/** What the trail or the sessions add to the server table. */
export interface TableNote {
  readonly marks: readonly FigureMark[];
  /** A line for below the table, which is left out if it does not fit. */
  readonly caption?: string | undefined;
  /** Draws a line that is aligned with the indexes, with its middle at `y`. */
  readonly drawFoot?: (y: number) => FigureMark[];
}

export function isIndexShown({ first, last }: LogGrid, index: number): boolean {
  return index >= first && index <= last;
}

/** Groups marks under one text for screen readers. */
export function describeMarks(marks: readonly FigureMark[], className: string, label: string): FigureMark {
  return groupAt(ORIGIN, marks, { className, attributes: { role: 'img', 'aria-label': label } });
}

/** Outlines the cells of a row from `first` to `last`, to show what a note is about. */
export function outlineCells(grid: LogGrid, row: number, first: number, last = first): FigureMark {
  const start = getLogCellBox(grid, row, first);
  const end = getLogCellBox(grid, row, last);
  const box = expandBox({ ...start, width: end.x + end.width - start.x }, 1.5);
  return { kind: 'rect', ...box, radius: 5, stroke: 'accent', thickness: 2.5 };
}
