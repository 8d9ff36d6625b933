import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import {
  buildCausalConePath,
  buildDensityBarsPath,
  buildDotsPath,
  createSpaceTimeGeometry,
  findNearestMessageLine,
  getLaneSegments,
  getLaneY,
  getTimeAxisTicks,
  type MessageLine,
  scrollWindowToTime,
  timeToX,
  toMessageLine,
  xToTime,
} from '#picture/space-time/layout.ts';
import type { LaneChange } from '#timeline/changes.ts';
import type { MessageTransit } from '#timeline/history/message-transits.ts';

const geometry = createSpaceTimeGeometry({ width: 1046, height: 400 }, [101, 1, 2, 3], {
  fromUs: 100_000,
  spanUs: 500_000,
});

function change(atUs: number, term: number): LaneChange {
  return { step: atUs, atUs, address: 1, state: 'up', term, role: 'follower' };
}

describe('the geometry', () => {
  it('maps the position of a time back to that time', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 100_000, max: 600_000 }), (us) => {
        expect(Math.abs(xToTime(geometry, timeToX(geometry, us)) - us)).toBeLessThanOrEqual(26);
      }),
      { seed: 1 },
    );
  });

  it('stacks the lanes in the given order, inside the drawing', () => {
    const ys = geometry.addresses.map((address) => getLaneY(geometry, address));
    expect(ys).toEqual([...ys].sort((a, b) => a - b));
    expect(ys.every((y) => y > 0 && y < geometry.bottom)).toBe(true);
  });

  it('labels round times inside the time window', () => {
    for (const us of getTimeAxisTicks(geometry)) {
      expect(us % 10_000).toBe(0);
      expect(us).toBeGreaterThanOrEqual(100_000);
      expect(us).toBeLessThanOrEqual(600_000);
    }
  });
});

describe('bands', () => {
  it('follow each other without a gap from the edge of the window to the end of the run', () => {
    const bands = getLaneSegments(geometry, [change(0, 1), change(200_000, 2), change(400_000, 3)], 1, 500_000);
    expect(bands.map((band) => band.change.term)).toEqual([1, 2, 3]);
    expect(bands[0]?.x).toBe(geometry.left);
    for (const [place, band] of bands.entries()) {
      expect(band.x + band.width).toBeCloseTo(bands[place + 1]?.x ?? timeToX(geometry, 500_000), 5);
    }
  });

  it('omit what is not visible', () => {
    expect(getLaneSegments(geometry, [change(0, 1), change(50_000, 2), change(700_000, 3)], 1, 900_000)).toHaveLength(
      1,
    );
  });
});

describe('the line of a message', () => {
  const envelope = { from: 1, to: 3, sentAtUs: 200_000 } as ClusterEnvelope;
  const endOf = (fate: MessageTransit['fate']) =>
    toMessageLine(geometry, { envelope, endStep: 9, endAtUs: 300_000, fate }).end.y;

  it('ends at the receiver, or before it if the message was lost or is held', () => {
    expect([endOf('arrived'), endOf('underWay')]).toEqual([getLaneY(geometry, 3), getLaneY(geometry, 3)]);
    expect(endOf('lost')).toBeLessThan(getLaneY(geometry, 3));
    expect(endOf('held')).toBeLessThan(endOf('lost'));
  });
});

describe('finding a message by a point', () => {
  const slant = (x: number): MessageLine => ({
    passage: {} as MessageLine['passage'],
    start: { x, y: 0 },
    end: { x: x + 40, y: 100 },
  });
  const slants = [slant(0), slant(100)];

  it('picks the nearest within reach, and reports whether its tip was hit', () => {
    expect(findNearestMessageLine(slants, { x: 104, y: 8 }, 8)).toEqual({ slant: slants[1], nearEnd: false });
    expect(findNearestMessageLine(slants, { x: 36, y: 92 }, 8)).toEqual({ slant: slants[0], nearEnd: true });
    expect(findNearestMessageLine(slants, { x: 70, y: 10 }, 8)).toBeNull();
  });
});

describe('the outline of the causal past', () => {
  it('extends on each lane to the last known moment, or to the left edge if there is none', () => {
    const outline = buildCausalConePath(geometry, new Map([[1, 300_000]]), 'past');
    expect(outline).toContain(`L${timeToX(geometry, 300_000)} ${getLaneY(geometry, 1)}`);
    expect(outline).toContain(`L${geometry.left} ${getLaneY(geometry, 2)}`);
    const future = buildCausalConePath(geometry, new Map([[1, 300_000]]), 'future');
    expect(future).toContain(`L${geometry.right} ${getLaneY(geometry, 2)}`);
  });
});

describe('following the cursor', () => {
  it('moves only when the cursor leaves the time window, and then keeps it visible', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 0, max: 10_000_000 }),
        fc.integer({ min: 0, max: 10_000_000 }),
        fc.integer({ min: 1000, max: 5_000_000 }),
        (fromUs, atUs, spanUs) => {
          const window = { fromUs, spanUs };
          const next = scrollWindowToTime(window, atUs);
          const share = (atUs - next.fromUs) / next.spanUs;
          expect(share).toBeGreaterThanOrEqual(0);
          expect(share).toBeLessThanOrEqual(1);
          expect(scrollWindowToTime(next, atUs)).toBe(next);
        },
      ),
      // With this span, rounding puts time 0 just outside the margin.
      { seed: 1, examples: [[0, 0, 3_939_213]] },
    );
  });
});

describe('events too dense to draw individually', () => {
  it('become bars whose height shows the density, and indistinguishable dots are merged', () => {
    const path = buildDensityBarsPath(geometry, 1, [0, 1, 4, 0], 4);
    const bars = [...path.matchAll(/v-([\d.]+)/g)].map(([, height]) => Number(height));
    expect(bars).toHaveLength(2);
    expect(bars[1]).toBeCloseTo((bars[0] ?? 0) * 2, 0);
    const dots = Array.from({ length: 1000 }, (_, index) => ({ x: index / 10, y: index % 2 }));
    expect(buildDotsPath(dots).split('M').length - 1).toBeLessThan(210);
  });
});
