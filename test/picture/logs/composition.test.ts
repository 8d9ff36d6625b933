import { expect, it } from 'vitest';
import { createFigureInput } from '#picture/figure-input.ts';
import { getRowTopY } from '#picture/logs/log-grid.ts';
import { flattenLogsDrawing } from '#picture/logs/logs.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { runTimeline } from '../../run-timeline.ts';
import { flatten } from '../figure-inputs.ts';
import { drawTable } from './draw-table.ts';

type Actions = NonNullable<Scenario['actions']>;

const submit = (at: number, command: string) => ({ at, do: 'submit', client: 'C1', command, server: 'S1' }) as const;

function runUntil(ms: number, actions: Actions) {
  const scenario = { ...defaultScenario, actions };
  const timeline = runTimeline(scenario, { atUs: ms * 1000 });
  return createFigureInput(scenario, timeline, { step: timeline.steps, atUs: ms * 1000 }, 0, en);
}

it('groups the rows by the sides of a partition, with one line between the sides', () => {
  const { drawing } = drawTable(
    runUntil(310, [
      {
        at: 300,
        do: 'partition',
        groups: [
          ['S1', 'S4'],
          ['S2', 'S3', 'S5'],
        ],
      },
    ]),
  );
  const { grid, rows, backdrop } = drawing;
  const order = rows.map(({ address }) => address).sort((a, b) => getRowTopY(grid, a - 1) - getRowTopY(grid, b - 1));
  expect(order).toEqual([1, 4, 2, 3, 5]);

  const lines = flatten(backdrop).filter((mark) => mark.kind === 'line' && mark.dash !== undefined);
  const y = getRowTopY(grid, 1) - grid.sideGap / 2;
  expect(lines).toMatchObject([{ points: [{ y }, { y }], meaning: { kind: 'partition' } }]);
});

it('gives a leader and a crashed server a badge, and a follower none', () => {
  const { drawing } = drawTable(runUntil(310, [{ at: 300, do: 'crash', server: 'S3' }]));
  expect(drawing.rows.map(({ badge }) => badge[0]?.className)).toEqual([
    'name-badge leader-badge',
    undefined,
    'name-badge down-badge',
    undefined,
    undefined,
  ]);
});

it('keeps the room for a scene’s later entries to the right of all columns', () => {
  const actions = [submit(200, 'set x 1'), submit(300, 'set y 2'), submit(400, 'set z 3')];
  const late = runUntil(500, actions);
  const options = { fullestWorld: late.timeline.worldAt(late.step) };
  const early = drawTable(runUntil(290, actions), options).drawing.grid;
  const full = drawTable(late, options).drawing.grid;

  expect([early.last, full.last]).toEqual([1, 3]);
  expect(early.sideColumns.find(({ id }) => id === 'commitIndex')?.x).toBe(early.right);
  expect([early.width, early.columnWidths[0]]).toEqual([full.width, full.columnWidths[0]]);
});

it('has the full hue only on the subject while all entries have one term', () => {
  const { entries } = drawTable(runUntil(320, [submit(200, 'set x 1'), submit(300, 'set y 2')]));
  expect(entries.filter(({ server }) => server === 1).map(({ isQuiet }) => isQuiet)).toEqual([true, false]);
});

it('fades no copy of an entry that the text names, even outside the focus', () => {
  const input = runUntil(400, [submit(200, 'set x 1'), submit(300, 'set y 2')]);
  const { entries } = drawTable(input, { focus: { servers: [1], entries: [] }, isNamed: (index) => index === 2 });
  expect(entries.filter(({ server }) => server === 2).map(({ isDimmed }) => isDimmed)).toEqual([true, false]);
});

it('explains a lock only while every copy above it is dashed', () => {
  const hasKey = (ms: number): boolean => {
    const marks = flattenLogsDrawing(drawTable(runUntil(ms, [submit(200, 'set x 1')])).drawing);
    return flatten(marks).some(({ className }) => className === 'table-key');
  };
  expect([218, 230, 400].map(hasKey)).toEqual([false, true, false]);
});

it.each([344, 374])('keeps the commands of rival entries in a phone’s table of %i px, at every moment', (width) => {
  const groups = [
    ['S1', 'S2'],
    ['S3', 'S4', 'S5'],
  ];
  const actions: Actions = [
    ...['set x 1', 'set y 2', 'set x 7', 'set y 3'].map((command, index) => submit(200 + 30 * index, command)),
    { at: 400, do: 'partition', groups },
    submit(410, 'set x 4'),
    { ...submit(900, 'set y 5'), server: 'leader' },
  ];
  for (const ms of [930, 960, 1000, 1100]) {
    const { drawing } = drawTable(runUntil(ms, actions), { isWhole: false }, { width, height: 182 });
    const words = flatten(flattenLogsDrawing(drawing)).flatMap((mark) => (mark.kind === 'text' ? mark.text : []));
    expect(words, `at ${ms} ms`).toEqual(expect.arrayContaining(['x=4', 'y=5']));
  }
});
