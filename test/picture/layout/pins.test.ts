import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { layOutPins } from '#picture/layout/pins.ts';

const pinsAt = (...xs: number[]) => xs.map((x) => ({ x, width: 50 }));

it('puts a label to the right of its stem, and slides it left to make room', () => {
  expect(layOutPins(pinsAt(100, 300), 600, () => 30).map(({ left }) => left)).toEqual([100, 300]);
  expect(layOutPins(pinsAt(100, 110), 600, () => 30).map(({ left }) => left)).toEqual([57, 110]);
});

it('merges pins that have no room', () => {
  expect(layOutPins(pinsAt(100, 101, 102, 400), 600, () => 30).map(({ pins }) => pins.length)).toEqual([3, 1]);
});

it('keeps every pin, in labels that touch their stems and neither overlap nor leave the row', async () => {
  const pin = fc.record({ x: fc.integer({ min: 0, max: 600 }), width: fc.integer({ min: 30, max: 110 }) });
  await fc.assert(
    fc.property(fc.array(pin, { maxLength: 40 }), (pins) => {
      pins.sort((a, b) => a.x - b.x);
      const groups = layOutPins(pins, 600, () => 30);
      expect(groups.flatMap((group) => group.pins)).toEqual(pins);
      let end = 0;
      for (const { left, width, pins: members } of groups) {
        expect(left).toBeGreaterThanOrEqual(end);
        expect(members[0]?.x).toBeGreaterThanOrEqual(left);
        expect(members[0]?.x).toBeLessThanOrEqual(left + width);
        end = left + width;
      }
      expect(end).toBeLessThanOrEqual(600);
    }),
    { seed: 1 },
  );
});
