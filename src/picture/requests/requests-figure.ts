import type { FigureInput } from '../figure-input.ts';
import { type Figure, groupAt } from '../marks/mark.ts';
import { drawRequests } from './request-table.ts';
import { countRequestRows, measureRequestRows } from './row-count.ts';
import { flattenRequest } from './row-marks.ts';

const MARGIN = 14;

/** Adds the requests below a figure of the logs, if the run is about its clients. All frames of a recording get one size. */
export function withRequestRows(figure: Figure, input: FigureInput): Figure {
  const { timeline, step, recording } = input;
  const limit = countRequestRows(timeline.worldAt(recording?.last.step ?? step));
  if (limit < 2) return figure;

  const { marks, rows } = drawRequests(input, figure.width - 2 * MARGIN, limit, false);
  const table = groupAt({ x: MARGIN, y: figure.height }, [...marks, ...rows.map(flattenRequest)]);
  return { ...figure, height: figure.height + measureRequestRows(limit) + MARGIN / 2, marks: [...figure.marks, table] };
}
