import { expect, it } from 'vitest';
import type { FigureInput } from '#picture/figure-input.ts';
import { getRowMiddleY } from '#picture/logs/log-grid.ts';
import { flattenLogsDrawing } from '#picture/logs/logs.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { en } from '#texts/en/index.ts';
import { afterScript, atStop, flatten, readTexts } from '../figure-inputs.ts';
import { drawTable } from './draw-table.ts';

const LAPTOP = { width: 680, height: 380 };

function drawInScene(input: FigureInput) {
  const { drawing } = drawTable(input, { fullestWorld: input.timeline.worldAt(input.step) }, LAPTOP);
  const select = (className: string): FigureMark[] =>
    flatten(flattenLogsDrawing(drawing)).filter((mark) => mark.className === className);
  return { grid: drawing.grid, select };
}

it('shows the entries that a scene has replaced below the logs, and not as slivers in their cells', async () => {
  const one = drawInScene(await atStop('two-leaders', 9)).select('replaced-entry');
  expect(readTexts(one)).toEqual(['1', 'x=8', en.trail.replacedOn(1, 'S1, S2')]);

  const two = drawInScene(await atStop('last-trap', 8)).select('replaced-entry');
  expect(readTexts(two)).toEqual(['2', 'x=2', '4', 'x=4', en.trail.replaced]);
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
