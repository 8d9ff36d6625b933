import { describe, expect, it } from 'vitest';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import { flattenLogsDrawing } from '#picture/logs/logs.ts';
import { createRingLayer } from '#picture/moment-layers.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario, StopJson } from '#scenario/types.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';
import { flatten, getMoment, readTexts } from './figure-inputs.ts';
import { drawTable } from './logs/draw-table.ts';
import { createFigureInputAt, HIDDEN_BY_QUESTION } from './moments.ts';

/** S1 times out at 100 ms and wins at 120 ms. */
const RUN: Scenario = {
  raftlight: 1,
  servers: 3,
  network: { latencyMs: 10 },
  timers: { scriptMs: { S1: [100], S2: Array<number>(30).fill(200), S3: Array<number>(30).fill(290) } },
};
const WIN = { when: { type: 'RoleChanged', to: 'leader' } } as const;

function stopAt(stop: Omit<StopJson, 'text'>, more: Partial<Scenario> = {}): FigureInput {
  return getMoment({ ...RUN, beats: [{ ...stop, text: { en: 'Look.' } }], ...more }, 1);
}

function listRingMarks(input: FigureInput, className: string) {
  const { marks } = buildClusterFigure(input, undefined, { layer: createRingLayer(deriveMomentView(input)) });
  return flatten(marks).filter((mark) => mark.className?.split(' ').includes(className));
}

function listTableMarks(input: FigureInput, className: string) {
  return flatten(flattenLogsDrawing(drawTable(input).drawing)).filter((mark) =>
    mark.className?.split(' ').includes(className),
  );
}

const readOutcome = (input: FigureInput): string =>
  readTexts(listRingMarks(input, 'subject-outcome')).join(' ').replaceAll(/\s+/g, ' ');

describe('two stops with no event between them', () => {
  const beats = [
    { at: 10, text: { en: 'Look at S1.' }, focus: { servers: ['S1'] } },
    { at: 20, text: { en: 'Look at S2.' }, focus: { servers: ['S2'] } },
  ];

  it.each([
    [10, 'S1'],
    [20, 'S2'],
  ])('each mark their own subject: at %i ms, %s', (atMs, server) => {
    const input = createFigureInputAt({ ...RUN, beats }, atMs);
    expect(deriveMomentView(input).emphasis.servers).toEqual([server]);
  });
});

describe('a fault at a stop', () => {
  it('is each server that has crashed at that instant, until it restarts', () => {
    const actions = [
      { at: 150, do: 'crash', server: 'S1' },
      { at: 200, do: 'crash', server: 'S2' },
      { at: 200, do: 'crash', server: 'S3' },
      { at: 220, do: 'restart', server: 'S2' },
    ] as const;
    const input = stopAt({ at: 201 }, { actions });
    expect(deriveMomentView(input).reason).toEqual({ kind: 'crash', servers: [2, 3] });
    expect(listRingMarks(input, 'subject-host')).toHaveLength(2);

    const focus = { event: { when: { type: 'Crashed', server: 'S2' } } } as const;
    expect(deriveMomentView(stopAt({ at: 230, focus }, { actions })).reason).toEqual({ kind: 'crash', servers: [3] });
  });

  it('is the cut that the stop names, and not a later one', () => {
    const actions = [
      { at: 150, do: 'cut', from: 'S1', to: 'S3' },
      { at: 160, do: 'cut', from: 'S2', to: 'S3' },
    ] as const;
    const input = stopAt({ at: 170, focus: { event: { when: { type: 'LinkCut' } } } }, { actions });
    expect(deriveMomentView(input).reason).toEqual({ kind: 'cut', links: [[1, 3]] });
    expect(listRingMarks(input, 'subject-cut')).toHaveLength(1);
    expect(listRingMarks({ ...input, hidden: HIDDEN_BY_QUESTION }, 'subject-cut')).toEqual([]);
  });
});

describe('the event that a stop waits for', () => {
  it('is labelled with the votes that have won', () => {
    expect(readOutcome(stopAt(WIN))).toBe('won with 2 of 3 votes');
  });

  it('is labelled with the copies that the leader has counted, although more exist', () => {
    const actions = [{ at: 200, do: 'submit', client: 'C1', server: 'S1', command: 'set x 1' }] as const;
    const input = stopAt({ when: { type: 'CommitDecided', server: 'S1' } }, { actions });
    expect(readOutcome(input)).toBe('counted 2 of 3: committed');
  });

  it('has no arrow and no label if the stop is about no message', () => {
    const input = stopAt({ ...WIN, focus: { messages: [], servers: ['S2'] } });
    expect(listRingMarks(stopAt(WIN), 'road-arrived')).toHaveLength(1);
    expect(listRingMarks(input, 'road-arrived')).toEqual([]);
    expect(readOutcome(input)).toBe('');
    expect(listRingMarks(input, 'subject-host')).toHaveLength(1);
  });
});

it('accents a message in flight that the stop names', () => {
  const input = stopAt({ at: 105, focus: { messages: ['S1>S2#1'] } });
  expect(listRingMarks(input, 'subject-in-flight')).toMatchObject([{ meaning: { from: 1, to: 2 } }]);
  expect(listRingMarks(stopAt({ at: 105 }), 'subject-in-flight')).toEqual([]);
});

it('highlights the tally and the column that a stop asks for, except at an open question', () => {
  const input = stopAt({ ...WIN, focus: { tally: { candidate: 'S1' }, columns: ['votedFor'] } });
  for (const className of ['focused-tally', 'focused-column']) {
    expect(listTableMarks(input, className)).toHaveLength(1);
    expect(listTableMarks(stopAt(WIN), className)).toEqual([]);
    expect(listTableMarks({ ...input, hidden: HIDDEN_BY_QUESTION }, className)).toEqual([]);
  }
});

describe('cuts', () => {
  const cutAt = (text: string): FigureInput =>
    getMoment(
      { ...RUN, actions: [{ at: 50, do: 'cut', from: 'S1', to: 'S3' }], beats: [{ ...WIN, text: { en: text } }] },
      1,
    );

  it('have the accent only where the text tells of them', () => {
    expect(listRingMarks(cutAt('S1 wins.'), 'subject-cut')).toHaveLength(0);
    expect(listRingMarks(cutAt('S1 wins, but cannot reach S3.'), 'subject-cut')).toHaveLength(1);
  });

  it('leave no reply with the accent under “cannot commit”', () => {
    const actions = [
      {
        at: 300,
        do: 'partition',
        groups: [
          ['S1', 'S2'],
          ['S3', 'S4', 'S5'],
        ],
      },
      { at: 305, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' },
    ] as const;
    const views = Array.from({ length: 40 }, (_, ms) =>
      deriveMomentView(createFigureInputAt({ ...defaultScenario, actions }, 330 + 2 * ms)),
    );
    const stalled = views.filter(({ subject }) => subject?.fact?.kind === 'tooFewCopies');
    expect(stalled.length).toBeGreaterThan(0);
    expect(stalled.flatMap(({ messages }) => messages)).toEqual([]);
  });
});
