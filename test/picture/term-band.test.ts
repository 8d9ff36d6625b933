import { expect, it } from 'vitest';
import { findLeaderPeriods, placeTermLabel } from '#picture/layout/term-band.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { createFigureInputAt } from './moments.ts';

it('has a leader from the win to the crash, and again from the next win', () => {
  const { timeline } = createFigureInputAt(
    { ...defaultScenario, actions: [{ at: 300, do: 'crash', server: 'leader' }] },
    900,
  );
  const [first, second] = timeline.laneChanges.filter(({ role, state }) => role === 'leader' && state === 'up');

  expect([...findLeaderPeriods(timeline.laneChanges)]).toEqual([
    [first?.term, { fromUs: first?.atUs, untilUs: 300_000 }],
    [second?.term, { fromUs: second?.atUs, untilUs: Infinity }],
  ]);
});

it.each([
  [200, 150, { text: 'term 4', x: 5 }],
  [200, 20, { text: 'term 4', x: 31 }],
  [50, 35, { text: '4', x: 5 }],
  [20, 10, null],
])('keeps the label of a band of %i px clear of the thumb at %i', (right, thumbX, label) => {
  expect(placeTermLabel(['term 4', '4'], 0, right, [thumbX])).toEqual(label);
});
