import { describe, expect, it } from 'vitest';
import { getHostPosition, getPathBetweenHosts, layOutCluster } from '#picture/cluster/cluster-layout.ts';
import { fitsBelowServerName } from '#picture/cluster/hosts.ts';
import {
  clientBox,
  layOutRing,
  OUTER_RADIUS,
  positionClients,
  type RingLayout,
  SERVER_RADIUS,
} from '#picture/cluster/ring.ts';
import { distance, distanceToBox, isBoxInside } from '#picture/layout/point.ts';
import { getPointOnPath } from '#picture/messages/message-path.ts';

const SIZES = [
  { width: 620, height: 460 },
  { width: 404, height: 300 },
  { width: 424, height: 540 },
  { width: 390, height: 560 },
  { width: 1920, height: 860 },
];

function boxes(ring: RingLayout) {
  const reach = OUTER_RADIUS * ring.scale;
  return ring.places.map(({ x, y }) => ({ x: x - reach, y: y - reach, width: 2 * reach, height: 2 * reach }));
}

describe.each(SIZES)('a ring in $width x $height', (size) => {
  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9])('fits %i servers without overlap', (count) => {
    const ring = layOutRing(size, count);
    const paper = { x: 0, y: 0, ...size };
    expect(ring.places).toHaveLength(count);
    for (const box of boxes(ring)) expect(isBoxInside(box, paper)).toBe(true);
    ring.places.forEach((place, index) => {
      for (const other of ring.places.slice(index + 1)) {
        expect(Math.hypot(place.x - other.x, place.y - other.y)).toBeGreaterThanOrEqual(2 * OUTER_RADIUS * ring.scale);
      }
    });
  });

  it.each([3, 5, 7, 9])('keeps three clients inside and clear of %i servers', (count) => {
    const ring = layOutRing(size, count);
    for (const place of positionClients(ring, 3)) {
      const box = clientBox(place, ring);
      expect(isBoxInside(box, { x: 0, y: 0, ...size })).toBe(true);
      for (const server of ring.places) expect(distanceToBox(server, box)).toBeGreaterThan(OUTER_RADIUS * ring.scale);
    }
  });
});

it('puts the first server at the top and the others clockwise', () => {
  const { places, center } = layOutRing({ width: 620, height: 460 }, 5);
  expect(places[0]?.x).toBeCloseTo(center.x);
  expect(places[1]?.x).toBeGreaterThan(center.x);
  expect(places[4]?.x).toBeLessThan(center.x);
});

it.each([
  ['beside the logs, where the page enlarges it 1.25 times', 592, 400, 5, 115 / 1.25],
  ['with all panels', 580, 520, 9, 90],
  ['on a phone', 374, 340, 5, 80],
  ['on a phone', 374, 340, 9, 60],
  ['beside the logs in a room, which enlarges it 2.7 times', 370, 290, 5, 75],
])('makes servers large %s (%i x %i, %i servers)', (_, width, height, count, least) => {
  expect(2 * OUTER_RADIUS * layOutRing({ width, height }, count).scale).toBeGreaterThanOrEqual(least);
});

it.each([3, 5, 7])('keeps two clients in their corners beside %i servers, whatever height a phone leaves', (count) => {
  for (let height = 170; height < 560; height += 13) {
    const ring = layOutRing({ width: 374, height }, count);
    const corners = positionClients(ring, 2).map(({ x, y }) => [x > ring.center.x, y < ring.center.y]);
    expect(corners, `${height} px`).toEqual([
      [true, true],
      [false, true],
    ]);
  }
});

it.each(SIZES)('leads a client’s line past the other servers in $width x $height', (size) => {
  for (let count = 3; count <= 9; count++) {
    const servers = Array.from({ length: count }, (_, index) => index + 1);
    const layout = layOutCluster([...servers, 101], [], size);
    const points = servers.flatMap((server) =>
      Array.from({ length: 30 }, (_, index) => getPointOnPath(getPathBetweenHosts(layout, 101, server), index / 30)),
    );
    const gaps = points.flatMap((point) => servers.map((server) => distance(point, getHostPosition(layout, server))));
    expect.soft(Math.min(...gaps) / layout.ring.scale, `${count} servers`).toBeGreaterThan(SERVER_RADIUS);
  }
});

it('leads the reply from the top server straight to its client in the flat ring of a phone', () => {
  const layout = layOutCluster([1, 2, 3, 4, 5, 101], [], { width: 374, height: 172 });
  const path = getPathBetweenHosts(layout, 1, 101, { gap: 3, aside: 9 });
  expect(path.length).toBeLessThan(distance(getHostPosition(layout, 1), getHostPosition(layout, 101)));
});

it('keeps the discs of up to six servers large enough for "term 1"', () => {
  expect(fitsBelowServerName('term 1', layOutRing({ width: 344, height: 140 }, 6).scale)).toBe(true);
});
