import { expect, it } from 'vitest';
import {
  createMessagePath,
  formatTravelledPath,
  getDirectionOnPath,
  getPointOnPath,
  isLineObstructed,
} from '#picture/messages/message-path.ts';

const A = { x: 0, y: 0 };
const B = { x: 100, y: 0 };
const options = { trimStart: 10, trimEnd: 20, aside: 8 };

it('starts and ends clear of its endpoints, and runs on the right side', () => {
  const road = createMessagePath(A, B, options);
  expect(road.start).toEqual({ x: 10, y: 8 });
  expect(road.end).toEqual({ x: 80, y: 8 });
  expect(road.length).toBe(70);
  expect(getPointOnPath(road, 0.5)).toEqual({ x: 45, y: 8 });
  expect(getDirectionOnPath(road, 0.5)).toBe(0);
});

it('gives each direction its own lane', () => {
  expect(createMessagePath(B, A, options).start.y).toBe(-8);
  expect(createMessagePath(A, B, { ...options, aside: 0 }).start.y).toBe(0);
});

it('stays between its endpoints, and points forward, when they are too close', () => {
  const road = createMessagePath(A, B, { trimStart: 70, trimEnd: 50, aside: 0 });
  expect(road.length).toBe(0);
  expect(road.start.x).toBeCloseTo(60);
  expect(getDirectionOnPath(road, 0)).toBe(0);
});

it('bends around a point, from one end to the other', () => {
  const road = createMessagePath(A, B, { ...options, aside: 0, via: { x: 50, y: 60 } });
  expect(getPointOnPath(road, 0)).toEqual(road.start);
  expect(getPointOnPath(road, 1)).toEqual(road.end);
  expect(getPointOnPath(road, 0.5).y).toBeGreaterThan(20);
  expect(getDirectionOnPath(road, 0)).toBeGreaterThan(0);
  expect(getDirectionOnPath(road, 1)).toBeLessThan(0);
  expect(formatTravelledPath(road, 0.5)).toContain('Q');
});

it('detects obstacles', () => {
  expect(isLineObstructed(A, B, [{ x: 50, y: 12 }], 15)).toBe(true);
  expect(isLineObstructed(A, B, [{ x: 50, y: 18 }], 15)).toBe(false);
  expect(isLineObstructed(A, B, [{ x: 130, y: 0 }], 15)).toBe(false);
});
