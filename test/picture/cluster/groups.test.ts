import { expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import {
  findConnectedGroups,
  getHostPosition,
  layOutCluster,
  orderServersOnRing,
} from '#picture/cluster/cluster-layout.ts';
import { findGroupAtPoint } from '#picture/cluster/group-preview.ts';
import { listIslands } from '#picture/cluster/islands.ts';
import { SERVER_RADIUS } from '#picture/cluster/ring.ts';
import { distanceToBox, type Size } from '#picture/layout/point.ts';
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
function layOutPartition(partition: string, size: Size) {
  const groups = partition.split('|').map((group) => Array.from(group, Number));
  const servers = groups.flat().sort((a, b) => a - b);
  const link = at(scenarioToSpec(defaultScenario).links, 0);
  const links = servers.flatMap((from) => servers.map((to) => ({ ...link, cut: !apart(groups)(from, to) })));
  return layOutCluster(servers, links, size, true);
}

it('has no island while all servers are connected', () => {
  expect(listIslands(layOutPartition('12345', { width: 620, height: 460 }))).toEqual([]);
});

it.each(['1|23', '1|2345', '12|345', '15|234', '13|245', '1|245|3', '123|4567', '1|23456789', '147|258|369'])(
  'gives each side of %s an island that holds its servers, touches no other and stays in the picture',
  (partition) => {
    for (const size of [
      { width: 620, height: 460 },
      { width: 344, height: 260 },
      { width: 380, height: 150 },
    ]) {
      const layout = layOutPartition(partition, size);
      const islands = listIslands(layout);
      expect(islands.map(({ servers }) => servers.join('')).sort()).toEqual(partition.split('|').sort());

      for (const island of islands) {
        const depths = island.servers.map((server) => island.getDepth(getHostPosition(layout, server)));
        expect(Math.min(...depths)).toBeGreaterThan(SERVER_RADIUS * layout.ring.scale);

        const otherShores = islands.flatMap((other) => (other === island ? [] : other.shore));
        expect(Math.max(...otherShores.map(island.getDepth))).toBeLessThan(0);
        expect(island.shore.filter((point) => distanceToBox(point, { x: 0, y: 0, ...size }) > 0)).toEqual([]);
      }
    }
  },
);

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
