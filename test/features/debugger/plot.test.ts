import { expect, test } from 'vitest';
import { buildStepPlotPath, timeToPlotX } from '#features/debugger/breakpoints/plot.ts';

const SIZE = { width: 100, height: 20 };

test('a plot is a step function, scaled to its values, up to the end of the run', () => {
  const path = buildStepPlotPath(
    [
      { atUs: 0, value: 0 },
      { atUs: 500, value: 2 },
    ],
    SIZE,
    1000,
  );
  expect(path).toBe('M0,17L50,17L50,3L100,3L100,3');
  expect(timeToPlotX(SIZE, 1000, 250)).toBe(25);
});

test('booleans are drawn at the bottom and top, other values on their own levels, and a constant at the bottom', () => {
  const of = (...values: (string | boolean | null)[]): string =>
    buildStepPlotPath(
      values.map((value, index) => ({ atUs: index * 500, value })),
      SIZE,
      1000,
    );
  expect(of(false, true)).toBe('M0,17L50,17L50,3L100,3L100,3');
  expect(of('follower', 'leader', null)).toBe('M0,17L50,17L50,10L100,10L100,3L100,3L100,3');
  expect(of(true)).toBe('M0,17L100,17L100,17');
});

test('a thousand changes in a pixel are drawn once', () => {
  const points = Array.from({ length: 1000 }, (_, index) => ({ atUs: index, value: index }));
  expect(buildStepPlotPath(points, SIZE, 1_000_000).split('L').length).toBeLessThan(5);
});

test('numbers keep their order after a missing value, which lies below them', () => {
  const points = [null, 8, 7].map((value, index) => ({ atUs: index * 250, value }));
  expect(buildStepPlotPath(points, SIZE, 1000)).toBe('M0,17L25,17L25,3L50,3L50,10L100,10L100,10');
});
