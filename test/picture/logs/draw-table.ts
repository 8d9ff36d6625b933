import type { FigureInput } from '#picture/figure-input.ts';
import { drawLogs } from '#picture/logs/logs.ts';
import type { LogViewOptions } from '#picture/logs/table-types.ts';
import { createTableLayers } from '#picture/moment-layers.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';

const WIDE = { width: 1600, height: 700 };

/** Draws the server table with all layers of a moment. `entries` are the cells that hold an entry. */
export function drawTable(input: FigureInput, options: Partial<LogViewOptions> = {}, size = WIDE) {
  const layers = createTableLayers(deriveMomentView(input), input);
  const world = input.timeline.worldAt(input.step);
  const isNeutral = input.table?.cells === 'neutral';
  const drawing = drawLogs({ ...input, ...layers, world, isNeutral, isWhole: true, ...options }, size);
  const entries = drawing.rows.flatMap(({ cells }) => cells).filter(({ look }) => look !== 'removed');
  return { drawing, layers, entries };
}
