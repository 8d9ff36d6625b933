import { expect, it } from 'vitest';
import type { Scenario } from '#scenario/types.ts';
import { findAdjacentRowStep } from '#story/navigation.ts';
import { listStoryRows } from '#story/rows.ts';
import { replaceActionsInRun } from '#timeline/editing/edit.ts';
import { findMovable, findReceivedAt, planMove } from '#timeline/editing/move.ts';
import { getRunAhead, simulateAhead } from '#timeline/playback/look-ahead.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../run-timeline.ts';

const RUN: Scenario = {
  raftlight: 1,
  servers: 3,
  timers: { scriptMs: { S1: [20] } },
  actions: [
    { at: 100, do: 'submit', client: 'C1', server: 'S1', command: 'set k 1' },
    { at: 200, do: 'cut', from: 'S1', to: 'S3', both: true },
    { at: 210, do: 'healAll' },
    { at: 20_000, do: 'crash', server: 'S1' },
  ],
};

it('steps through every row in both directions, without simulating the run itself ahead', () => {
  const timeline = runTimeline(RUN, { steps: 0 });
  const visited = [0];
  for (let next = findAdjacentRowStep(timeline, 0, 1); next !== null; next = findAdjacentRowStep(timeline, next, 1)) {
    expect(timeline.steps).toBeLessThan(next);
    timeline.extendTo({ steps: next });
    visited.push(next);
  }
  const rows = listStoryRows(timeline, 1, timeline.steps);
  expect(
    visited.slice(1).map((step) => rows.findIndex(({ steps }) => steps.some((other) => other.step === step))),
  ).toEqual([...rows.keys()]);
  expect(rows.at(-1)?.kind).toBe('election');
  expect(visited.slice(1).map((step) => findAdjacentRowStep(timeline, step, -1) ?? 0)).toEqual(visited.slice(0, -1));
});

it('simulates the future once, and finds the same rows however far it has looked before', () => {
  const stuck: Scenario = { raftlight: 1, servers: 3, actions: [{ at: 300, do: 'crash', server: 'S1' }] };
  const [fresh, looked] = [runTimeline(stuck, { steps: 5 }), runTimeline(stuck, { steps: 5 })];

  const copy = simulateAhead(looked, 1_000_000).run;
  expect(simulateAhead(looked, 5_000_000).run).toBe(copy);
  expect(looked.steps).toBe(5);

  for (let step = 5; step < 200; step += 7) {
    for (const timeline of [fresh, looked]) timeline.extendTo({ steps: step });
    const alone = runTimeline(stuck, { steps: step });
    expect(findAdjacentRowStep(fresh, step, 1)).toBe(findAdjacentRowStep(alone, step, 1));
    expect(findAdjacentRowStep(looked, step, 1)).toBe(findAdjacentRowStep(alone, step, 1));
  }
});

it('forecasts the steps that the run then takes', () => {
  const timeline = runTimeline(RUN, { steps: 5 });
  const forecast = getRunAhead(timeline);
  timeline.extendTo({ steps: forecast.steps });
  expect(forecast.worldAt(forecast.steps).hosts).toEqual(timeline.worldAt(forecast.steps).hosts);
  expect(getRunAhead(timeline)).toBe(timeline);
});

function move(timeline: Timeline, step: number, atUs: number): Timeline {
  const movable = findMovable(timeline, step);
  if (movable === null) throw new Error(`step ${step} cannot be moved`);
  const { replacements, added } = planMove(timeline, movable, atUs);
  const moved = replaceActionsInRun(timeline, replacements, added).timeline;
  moved.extendTo({ atUs: 300_000 });
  return moved;
}

it('moves an arrival to any time after its sending, with one action however often it is moved', () => {
  let timeline = runTimeline(RUN, { atUs: 300_000 });
  const envelope = findReceivedAt(timeline, 2);
  let step = 2;
  for (const atUs of [90_000, 25_000, 150_000, 151_000]) {
    timeline = move(timeline, step, atUs);
    step = timeline.index.stepAt(atUs);
    expect([timeline.index.atUs(step), findReceivedAt(timeline, step)?.message]).toEqual([atUs, envelope?.message]);
    expect(timeline.spec.actions).toHaveLength(6);
  }
});

it('moves both directions of a cut together, and a command by its arrival', () => {
  const timeline = runTimeline(RUN, { atUs: 300_000 });
  const times = ({ spec }: Timeline) =>
    spec.actions.slice(0, 3).map(({ place }) => ('atUs' in place ? place.atUs / 1000 : null));
  expect(times(move(timeline, timeline.index.stepAt(200_000), 150_000))).toEqual([100, 150, 150]);
  expect(times(move(timeline, timeline.nearest(0, ['logChanged'], 1) ?? 0, 60_000))).toEqual([60, 200, 200]);
});
