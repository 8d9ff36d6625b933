import { expect, it } from 'vitest';
import { getHostPosition, layOutCluster } from '#picture/cluster/cluster-layout.ts';
import { findGroupsAfterStroke } from '#picture/cluster/stroke-sides.ts';
import type { Point } from '#picture/layout/point.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { ScheduledActionJson } from '#scenario/types.ts';
import { runTimeline } from '../../run-timeline.ts';

function openRing(...actions: ScheduledActionJson[]) {
  const timeline = runTimeline({ ...defaultScenario, actions }, { atUs: 2000 });
  const { hosts, links } = timeline.worldAt(timeline.steps);
  const addresses = hosts.map(({ address }) => address);
  const layout = layOutCluster(addresses, links, { width: 620, height: 480 });

  const between = (a: number, b: number, share = 0.5): Point => {
    const [from, to] = [getHostPosition(layout, a), getHostPosition(layout, b)];
    return { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) };
  };
  const cut = (...stroke: Point[]) => findGroupsAfterStroke(layout, stroke)?.map((group) => group.join('')) ?? null;
  return { between, cut };
}

it('separates the servers on the two sides of a stroke, in either direction', () => {
  const { between, cut } = openRing();
  expect(cut(between(5, 1), between(2, 3))).toEqual(['12', '345']);
  expect(cut(between(2, 3), between(5, 1))).toEqual(['12', '345']);
  expect(cut(between(2, 3), between(3, 5, 0.3), between(3, 4))).toEqual(['1245', '3']);
});

it('separates nobody by a dot, a stroke beside the ring, or one that ends among the servers', () => {
  const { between, cut } = openRing();
  expect(cut(between(1, 3))).toBeNull();
  expect(cut({ x: 2, y: 2 }, { x: 2, y: 470 })).toBeNull();
  expect(cut(between(5, 1), between(1, 4, 0.35))).toBeNull();
});

it('keeps an earlier partition, and does nothing along it', () => {
  const groups = [
    ['S1', 'S2'],
    ['S3', 'S4', 'S5'],
  ];
  const { between, cut } = openRing({ at: 1, do: 'partition', groups });
  expect(cut(between(5, 1), between(2, 3))).toBeNull();
  expect(cut(between(5, 1), between(3, 4))).toEqual(['12', '3', '45']);
});
