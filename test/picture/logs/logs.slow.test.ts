import assert from 'node:assert';
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { createFigureInput } from '#picture/figure-input.ts';
import { type Box, boxesOverlap, isBoxInside, type Size } from '#picture/layout/point.ts';
import { estimateMaxTextWidth } from '#picture/layout/text-metrics.ts';
import { findLogComparison } from '#picture/logs/log-comparison.ts';
import { getRowMiddleY } from '#picture/logs/log-grid.ts';
import { createComparisonLayer } from '#picture/logs/log-relation.ts';
import { drawCommitBar } from '#picture/logs/log-row.ts';
import { drawLogs, flattenLogsDrawing, requestColumns } from '#picture/logs/logs.ts';
import type { LogViewOptions } from '#picture/logs/table-types.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { en } from '#texts/en/index.ts';
import { simulateSceneToLastStop } from '../../browser/stops.ts';
import { sampleCases } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';
import { createFigureInputAt } from '../moments.ts';

const SMALLEST = { width: 290, height: 150 };
const BOXES = [SMALLEST, { width: 320, height: 246 }, { width: 480, height: 476 }, { width: 670, height: 290 }];
const EVERYTHING = {
  columns: requestColumns(['role', 'term', 'votedFor', 'state', 'lastApplied', 'disk', 'progress']),
};

function collectTexts(
  marks: readonly FigureMark[],
  x = 0,
  y = 0,
): (Box & { readonly text: string; readonly size: number })[] {
  return marks.flatMap((mark) => {
    if (mark.kind === 'group') return collectTexts(mark.marks, x + mark.x, y + mark.y);
    if (mark.kind !== 'text' || mark.text === '') return [];
    const { text, size, anchor = 'start' } = mark;
    const width = estimateMaxTextWidth(text, size) * (mark.isCode || /^\d+$/.test(text) ? 1.04 : 0.85);
    const left = x + mark.x - width * { start: 0, middle: 0.5, end: 1 }[anchor];
    return { text, size, x: left, y: y + mark.y - size * 0.7, width, height: size * 0.8 };
  });
}

function findLayoutProblems(options: LogViewOptions, box: Size): string[] {
  const drawing = drawLogs(options, box);
  const words = collectTexts(flattenLogsDrawing(drawing));
  // A table whose rows are as low as their text is higher than its box, and scrolls.
  const height = drawing.grid.rowHeight <= 16 ? Math.max(box.height, drawing.grid.height) : box.height;
  return words.flatMap((word, index) => [
    ...(isBoxInside(word, { x: 0, y: 0, ...box, height }) ? [] : [`${word.text} is cut off at ${box.width} px`]),
    ...(word.size >= 12 ? [] : [`${word.text} is too small`]),
    ...words
      .slice(index + 1)
      .flatMap((other) => (boxesOverlap(word, other) ? `${word.text} touches ${other.text} at ${box.width} px` : [])),
  ]);
}

it('fits every label at every stop of every scene, down to the smallest box', async () => {
  const problems = new Set<string>();
  const files = readdirSync('src/scenes').filter((name) => name.endsWith('.json'));
  for (const file of sampleCases(files, 12)) {
    const { scenario, timeline, stops } = await simulateSceneToLastStop(file.replace('.json', ''));
    for (const stop of scenario.lesson === undefined ? stops : []) {
      const world = timeline.worldAt(stop.step);
      const comparison = createComparisonLayer(
        findLogComparison(timeline.spec, timeline.eventsOf(stop.step), world, en.logs.verdicts),
      );
      const moment = { world, comparison, isWhole: true };
      const options = { ...createFigureInput(scenario, timeline, stop, 0, en), ...moment };
      const found = BOXES.flatMap((box) => [
        ...findLayoutProblems(options, box),
        ...findLayoutProblems({ ...options, ...EVERYTHING }, box),
      ]);
      for (const problem of found) problems.add(`${file}: ${problem}`);
    }
  }
  expect([...problems]).toEqual([]);
});

/** All servers share `equal` entries of term 1, and S1 has forty more of term 12. */
function longLogs(count: number, equal: number): LogViewOptions {
  const servers = Array.from({ length: count }, (_, index) => {
    const log = Array.from({ length: equal + (index === 0 ? 40 : 0) }, (_entry, place) => (place < equal ? 1 : 12));
    return { id: `S${index + 1}`, state: { currentTerm: 12, log } };
  });
  const subject = createFigureInputAt({ raftlight: 1, seed: 1, servers }, 0);
  return { ...subject, ...EVERYTHING, world: subject.timeline.worldAt(0) };
}

it.each([
  [3, 98],
  [9, 999],
  [7, 9950],
])('collapses the common prefix of %i logs of %i entries, and keeps their numbers apart', (count, equal) => {
  const options = longLogs(count, equal);
  for (const box of BOXES) {
    const { first, last } = drawLogs(options, box).grid;
    expect(first).toBeLessThanOrEqual(equal);
    expect(last).toBeGreaterThan(equal);
    expect(last - first).toBeLessThan(16);
    expect(findLayoutProblems(options, box)).toEqual([]);
  }
});

/** Returns the table's grid after each step of a run in which S1 commits these commands. */
function listGrids(commands: readonly string[], box: Size, tallyColumns = 0) {
  const actions = commands.map((command, index) => ({
    at: 100 + 50 * index,
    do: 'submit',
    client: 'C1',
    command,
    server: 'S1',
  }));
  const scenario = { raftlight: 1, servers: 3, timers: { scriptMs: { S1: [20] } }, actions };
  const timeline = runTimeline(scenario, { atUs: (200 + 50 * commands.length) * 1000 });
  const tallies = { shown: tallyColumns, reserved: 0, minimum: 1, draw: () => null };
  const options = { timeline, tallies, name: (address: number) => `S${address}`, texts: en };
  return Array.from(
    { length: timeline.steps },
    (_, step) => drawLogs({ hidden: NOTHING_HIDDEN, ...options, step, world: timeline.worldAt(step) }, box).grid,
  );
}

it.each([360, 470, 560, 630, 700])('keeps its columns while the state grows, in a table of %i px', (width) => {
  const grids = listGrids(['set a 10', 'set b 20', 'set c 30', 'set d 40'], { width, height: 300 });
  expect(new Set(grids.map(({ sideColumns }) => sideColumns.map(({ id }) => id).join())).size).toBe(1);
});

it('keeps the start of the logs in place when tallies appear', () => {
  const grids = [0, 1, 2].flatMap((tallies) => listGrids(['set a 1'], { width: 630, height: 300 }, tallies));
  expect(new Set(grids.map(({ left }) => left)).size).toBe(1);
});

it('narrows the cells of a growing log in steps, and not with every entry', () => {
  const grids = listGrids(Array<string>(16).fill('set a 1'), { width: 630, height: 300 });
  expect(grids.at(-1)?.last).toBe(16);
  expect(new Set(grids.map(({ columnWidths }) => columnWidths.join())).size).toBeLessThan(10);
});

it.each([360, 470, 630])('widens only the columns of long commands, and folds none, in %i px', (width) => {
  const commands = ['set a 1', 'set city lisbon', 'set b 2', 'set amount 2500', 'set c 3'];
  const { first, last = 0, columnWidths = [] } = listGrids(commands, { width, height: 300 }).at(-1) ?? {};

  expect(first).toBe(1);
  expect(last).toBeGreaterThanOrEqual(5);
  expect(columnWidths[1]).toBeGreaterThan(1.5 * (columnWidths[0] ?? Infinity));
});

it('keeps the commit bar clear of the title of a collapsed range', () => {
  const options = longLogs(3, 98);
  const { grid } = drawLogs(options, SMALLEST);
  const [server] = listRaftStates(options.world);
  assert(server !== undefined);

  const [bar] = drawCommitBar(grid, 0, { ...server, commitIndex: 5 });
  const [tick, ...others] = bar?.marks ?? [];
  assert(bar !== undefined && tick?.kind === 'rect');
  expect(others).toEqual([]);
  expect(bar.y + tick.y).toBeGreaterThan(getRowMiddleY(grid, 0) + 5);
});
