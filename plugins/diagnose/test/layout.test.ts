import { describe, expect, it } from 'vitest';
import { createSpaceTimeGeometry, getLaneSegments } from '#picture/space-time/layout.ts';
import type { LaneChange } from '#timeline/changes.ts';
import {
  buildTimeRangeBarsPath,
  computeWallClockTicks,
  fitTimeWindowToRange,
  getFullTimeWindow,
  layOutServerGrid,
} from '../src/view/layout.ts';

const HOUR_US = 3_600_000_000;
const size = { width: 900, height: 300 };
const startUs = Date.parse('2026-12-18T22:30:00Z') * 1000;

function geometryOf(fromUs: number, spanUs: number) {
  return createSpaceTimeGeometry(size, [1, 2], { fromUs, spanUs });
}

describe('a day of logs', () => {
  const changes = [1, 2].flatMap((address) =>
    Array.from(
      { length: 50_000 },
      (_, index): LaneChange => ({
        step: index,
        atUs: index * 1_000_000,
        address,
        state: 'up',
        term: index,
        role: 'follower',
      }),
    ),
  );

  it('is drawn with no more segments than can be distinguished', () => {
    const geometry = geometryOf(0, 24 * HOUR_US);
    const seen = getLaneSegments(geometry, changes, 1, 24 * HOUR_US);
    expect(seen.length).toBeLessThan(300);
    expect(seen.at(-1)?.change.term).toBe(49_999);
    expect(seen[0]?.x).toBe(geometry.left);
    for (const [place, { x, width }] of seen.entries())
      expect(x + width).toBeCloseTo(seen[place + 1]?.x ?? geometry.right, 5);
  });

  it('shows every change within a few seconds, and the state before them', () => {
    const seen = getLaneSegments(geometryOf(10_500_000, 5_000_000), changes, 2, 24 * HOUR_US);
    expect(seen.map(({ change }) => change.term)).toEqual([10, 11, 12, 13, 14, 15]);
  });

  it('shows a short leaderless period as a visible bar', () => {
    const bar = /^M([\d.]+) 0H([\d.]+)V/.exec(
      buildTimeRangeBarsPath(geometryOf(0, 24 * HOUR_US), [{ fromUs: HOUR_US, toUs: HOUR_US + 1 }]),
    );
    expect(Number(bar?.[2]) - Number(bar?.[1])).toBeGreaterThanOrEqual(2);
  });

  it('zooms in on a range that would be too small to see', () => {
    const whole = getFullTimeWindow(24 * HOUR_US);
    const second = { fromUs: 5 * HOUR_US, toUs: 5 * HOUR_US + 1_000_000 };
    const close = fitTimeWindowToRange(whole, second);
    expect(close.spanUs).toBeLessThan(120_000_000);
    expect(close.fromUs).toBeLessThan(second.fromUs);
    expect(fitTimeWindowToRange(close, second)).toBe(close);
  });
});

describe('the time axis below the lanes', () => {
  const labelsOf = (fromUs: number, spanUs: number): string[] =>
    computeWallClockTicks(geometryOf(fromUs, spanUs), startUs).map(({ label }) => label);

  it('labels round times, with enough precision to distinguish them', () => {
    expect(labelsOf(0, HOUR_US)).toContain('23:00');
    expect(labelsOf(0, 60_000_000)).toContain('22:30:30');
    expect(labelsOf(0, 1_000_000)).toContain('22:30:00.400');
  });

  it('labels a new day', () => {
    expect(labelsOf(0, 24 * HOUR_US)).toContain('2026-12-19');
  });
});

it.each([
  ['a wide place', { width: 740, height: 130 }, 1],
  ['a phone', { width: 330, height: 280 }, 2],
])('six servers fit in %s without overlap', (_, size, rows) => {
  const { centres, scale } = layOutServerGrid(size, 6);
  expect(new Set(centres.map(({ y }) => y)).size).toBe(rows);
  expect(scale).toBeGreaterThan(0.6);
  for (const [index, { x, y }] of centres.entries()) {
    for (const other of centres.slice(index + 1)) {
      expect(Math.hypot(x - other.x, y - other.y)).toBeGreaterThan(2 * 36 * scale);
    }
  }
});
