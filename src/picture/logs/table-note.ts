import { expandBox, ORIGIN } from '../layout/point.ts';
import { type FigureMark, groupAt, type RectMark } from '../marks/mark.ts';
import { getLogRangeBox, type LogGrid } from './log-grid.ts';

export const CAPTION_INSET = 5;

/** What the trail or the sessions add to the server table. */
export interface TableNote {
  readonly marks: readonly FigureMark[];
  /** A line for below the table, which is left out if it does not fit. */
  readonly caption?: string | undefined;
  /** Draws a line that is aligned with the indexes, with its middle at `y`. */
  readonly drawFoot?: ((y: number) => FigureMark[]) | undefined;
}

export function isIndexShown({ first, last }: LogGrid, index: number): boolean {
  return index >= first && index <= last;
}

/** Groups marks under one text for screen readers. */
export function describeMarks(marks: readonly FigureMark[], className: string, label: string): FigureMark {
  return groupAt(ORIGIN, marks, { className, attributes: { role: 'img', 'aria-label': label } });
}

/** Outlines the cells of a row from `first` to `last`, to show what a note is about. */
export function outlineCells(grid: LogGrid, row: number, first: number, last = first): RectMark {
  const box = expandBox(getLogRangeBox(grid, row, first, last), 2);
  return { kind: 'rect', ...box, radius: 6, stroke: 'accent', thickness: 2 };
}
