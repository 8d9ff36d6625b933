import { expect, it } from 'vitest';
import type { FigureInput } from '#picture/figure-input.ts';
import { boxesOverlap } from '#picture/layout/point.ts';
import { getRowMiddleY } from '#picture/logs/log-grid.ts';
import { flattenLogsDrawing } from '#picture/logs/logs.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { afterScript, atStop, flatten, listTextBoxes } from '../figure-inputs.ts';
import { drawTable } from './draw-table.ts';

const LAPTOP = { width: 680, height: 380 };

function drawInScene(input: FigureInput) {
  const { drawing } = drawTable(input, { fullestWorld: input.timeline.worldAt(input.step) }, LAPTOP);
  const select = (className: string): FigureMark[] =>
    flatten(flattenLogsDrawing(drawing)).filter((mark) => mark.className === className);
  return { grid: drawing.grid, select };
}

it.each([LAPTOP, { width: 328, height: 190 }])(
  'shows a replaced entry on its server’s row and clear of its successor, in $width px',
  async (size) => {
    for (const [scene, stop, commands] of [
      ['two-leaders', 9, ['x=8']],
      ['last-trap', 8, ['x=2', 'x=4']],
    ] as const) {
      const input = await atStop(scene, stop);
      const { drawing } = drawTable(input, { fullestWorld: input.timeline.worldAt(input.step) }, size);
      const middle = getRowMiddleY(drawing.grid, 0);
      const onRow = listTextBoxes(flattenLogsDrawing(drawing)).filter(
        ({ y, height }) => Math.abs(y + height / 2 - middle) < drawing.grid.rowHeight / 2,
      );

      expect(onRow.map(({ text }) => text)).toEqual(expect.arrayContaining([...commands]));
      expect(onRow.filter((box) => onRow.some((other) => other !== box && boxesOverlap(box, other)))).toEqual([]);
    }
  },
);

it('keeps every cell in its place while it shows a replaced entry', async () => {
  const input = await atStop('two-leaders', 9);
  expect(drawTable(input, {}, LAPTOP).drawing.grid).toEqual(
    drawTable(input, { history: undefined }, LAPTOP).drawing.grid,
  );
});

it('explains a repair by its comparison or by its signs, and not by both', async () => {
  const short = drawInScene(await atStop('old-term-trap', 12));
  expect(short.select('compared-cell')).not.toEqual([]);
  expect(short.select('trail-search')).toEqual([]);

  const long = drawInScene(await atStop('repairing-logs', 4));
  expect(long.select('compared-cell')).toEqual([]);
  expect(long.select('trail-search')).not.toEqual([]);
});

it('writes a relation within a row or below the logs, where it covers no two rows', async () => {
  const emptyLog = afterScript('servers: 3', 'S1 wins', 'S1 commits x=7 with S2', 'S1 crashes', 'S3 tries to win');
  const compared = { compare: { candidate: 'S3', voter: 'S2' } };
  const topic = { kind: 'stop', stop: { text: { en: '' }, focus: compared } } as const;

  for (const input of [{ ...emptyLog, topic }, await atStop('best-leader', 3)]) {
    const { grid, select } = drawInScene(input);
    const lines = select('log-relation').flatMap((mark) => (mark.kind === 'text' ? mark.y - 0.35 * mark.size : []));
    const middle = lines.reduce((sum, y) => sum + y, 0) / lines.length;
    const isInRow = [0, 1, 2].some((row) => Math.abs(middle - getRowMiddleY(grid, row)) < 2);
    expect(isInRow || middle > grid.bottom).toBe(true);
  }
});
