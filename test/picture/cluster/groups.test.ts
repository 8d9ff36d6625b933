import { expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { findConnectedGroups, layOutCluster, orderServersOnRing } from '#picture/cluster/cluster-layout.ts';
import { buildPartitionLines, buildPartitionRegionPath, findGroupAtPoint } from '#picture/cluster/partition-shapes.ts';
import { OUTER_RADIUS } from '#picture/cluster/ring.ts';
import { distance } from '#picture/layout/point.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { scenarioToSpec } from '#scenario/spec.ts';

const SERVERS = [1, 2, 3, 4, 5];
const apart = (groups: readonly (readonly number[])[]) => (from: number, to: number) =>
  groups.some((group) => group.includes(from) && group.includes(to));

it('finds the groups of connected servers', () => {
  expect(findConnectedGroups(SERVERS, () => true)).toEqual([[1, 2, 3, 4, 5]]);
  expect(
    findConnectedGroups(
      SERVERS,
      apart([
        [1, 4],
        [2, 3, 5],
      ]),
    ),
  ).toEqual([
    [1, 4],
    [2, 3, 5],
  ]);
  expect(findConnectedGroups(SERVERS, () => false)).toEqual([[1], [2], [3], [4], [5]]);
});

it('counts one-way and indirect links as connected', () => {
  const chain = (from: number, to: number) => to === from + 1;
  expect(findConnectedGroups(SERVERS, chain)).toEqual([[1, 2, 3, 4, 5]]);
});

it('moves servers only if their groups interleave', () => {
  expect(
    orderServersOnRing(SERVERS, [
      [1, 2],
      [3, 4, 5],
    ]),
  ).toEqual(SERVERS);
  expect(
    orderServersOnRing(SERVERS, [
      [1, 5],
      [2, 3, 4],
    ]),
  ).toEqual(SERVERS);
  expect(
    orderServersOnRing(SERVERS, [
      [1, 3],
      [2, 4, 5],
    ]),
  ).toEqual([1, 3, 2, 4, 5]);
});

/** Returns the layout for a partition such as `12|345`. */
function layOutPartition(partition: string) {
  const groups = partition.split('|').map((group) => Array.from(group, Number));
  const servers = groups.flat().sort((a, b) => a - b);
  const link = at(scenarioToSpec(defaultScenario).links, 0);
  const links = servers.flatMap((from) => servers.map((to) => ({ ...link, cut: !apart(groups)(from, to) })));
  return layOutCluster(servers, links, { width: 620, height: 460 });
}

it.each([
  ['12345', []],
  ['12|345', ['line']],
  ['15|234', ['line']],
  ['1|2345', ['circle']],
  ['1|245|3', ['circle', 'circle']],
  ['12|3|45', ['line', 'circle']],
  ['12|3456789', ['line']],
])('separates %s with cuts that cross no server: %j', (partition, shapes) => {
  const layout = layOutPartition(partition);
  const cuts = buildPartitionLines(layout);
  expect(cuts.map(({ isCircle }) => (isCircle ? 'circle' : 'line'))).toEqual(shapes);
  const gaps = cuts
    .flatMap(({ points }) => points)
    .flatMap((point) => layout.ring.places.map((place) => distance(place, point)));
  expect(Math.min(...gaps)).toBeGreaterThan(OUTER_RADIUS * layout.ring.scale);
});

it('has each group on its own side of the line', () => {
  const layout = layOutPartition('15|234');
  const { points } = at(buildPartitionLines(layout), 0);
  const from = at(points, 0);
  const to = at(points, points.length - 1);
  const sides = layout.ring.places.map(({ x, y }) => (to.x - from.x) * (y - from.y) > (to.y - from.y) * (x - from.x));
  expect(sides.map((side) => side === sides[0])).toEqual([true, false, false, false, true]);
});

it('finds the group under a dropped server', () => {
  const places = [
    [
      { x: 0, y: 0 },
      { x: 200, y: 0 },
    ],
    [{ x: 0, y: 400 }],
  ];
  expect(findGroupAtPoint({ x: 100, y: 20 }, places, 1)).toBe(0);
  expect(findGroupAtPoint({ x: 10, y: 390 }, places, 1)).toBe(1);
  expect(findGroupAtPoint({ x: 100, y: 200 }, places, 1)).toBe(-1);
  expect(
    findGroupAtPoint(
      { x: 100, y: 60 },
      [
        [
          { x: 0, y: 0 },
          { x: 200, y: 0 },
          { x: 100, y: 200 },
        ],
      ],
      1,
    ),
  ).toBe(0);
});

it('draws a surface under one, two and more servers', () => {
  expect(buildPartitionRegionPath([{ x: 1, y: 2 }])).toBe('M1 2h.01');
  expect(
    buildPartitionRegionPath([
      { x: 1, y: 2 },
      { x: 3, y: 4 },
    ]),
  ).toBe('M1 2L3 4Z');
  const inner = { x: 5, y: 5 };
  expect(
    buildPartitionRegionPath([{ x: 0, y: 0 }, { x: 10, y: 0 }, inner, { x: 10, y: 10 }, { x: 0, y: 10 }]),
  ).not.toContain('5 5');
});
