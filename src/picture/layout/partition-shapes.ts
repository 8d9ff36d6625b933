import { polygonContains, polygonHull } from 'd3';
import { type ClusterLayout, getHostPosition } from './cluster-layout.ts';
import {
  angleTo,
  clampInsideBounds,
  distance,
  distanceToSegment,
  interpolatePoint,
  minBy,
  type Point,
  polarToPoint,
} from './point.ts';
import { getOutwardAngle, getRadiusWithBadge, OUTER_RADIUS } from './ring.ts';

/** Half the width of the surface under a group, at scale 1. */
export const PARTITION_REGION_RADIUS = 55;

/** The path of the surface under a group: to be filled and stroked with round joins, twice `SURFACE_RADIUS` wide. */
export function buildPartitionRegionPath(points: readonly Point[]): string {
  const outline = convexHull(points);
  const [first, ...rest] = outline;
  if (first === undefined) return '';
  return rest.length === 0 ? `M${first.join(' ')}h.01` : `M${outline.map((corner) => corner.join(' ')).join('L')}Z`;
}

/** The places along a cut at which it has points, from 0 to 1. */
const SAMPLE_FRACTIONS = Array.from({ length: 49 }, (_, nth) => nth / 48);

/** A line for each group but the largest, which parts it from the others. Around a server on its own it is a circle. */
export function buildPartitionLines(
  scene: ClusterLayout,
): { readonly isCircle: boolean; readonly points: readonly Point[] }[] {
  const largest = minBy([...scene.groups].reverse(), (group) => -group.length);
  return scene.groups
    .filter((group) => group !== largest)
    .map((group) => {
      const isCircle = group.length === 1;
      return { isCircle, points: isCircle ? circleAround(scene, group[0] ?? 0) : lineAround(scene, group) };
    });
}

/** Where there is room, the circle reaches further into the ring, so that messages fit inside it. */
function circleAround(scene: ClusterLayout, server: number): Point[] {
  const { ring } = scene;
  const position = getHostPosition(scene, server);
  const others = [...scene.places.values()].filter((other) => other !== position);
  const gap = Math.min(...others.map((other) => distance(other, position))) - 2 * getRadiusWithBadge(ring.scale);
  const extra = Math.max(0, Math.min(24, gap / 4));
  const radius = getRadiusWithBadge(ring.scale) + 2 + extra;
  const middle = clampInsideBounds(
    polarToPoint(position, -extra, getOutwardAngle(ring, position)),
    { width: radius + 1, height: radius + 1 },
    ring,
  );
  return SAMPLE_FRACTIONS.map((fraction) => polarToPoint(middle, radius, 2 * Math.PI * fraction));
}

/** From the gap before a group to the gap after it. The line bends towards the middle as far as it must to pass the servers. */
function lineAround({ ring, order }: ClusterLayout, group: readonly number[]): Point[] {
  const isMember = (slot: number): boolean => group.includes(order[slot % order.length] ?? -1);
  const [from = ring.center, to = ring.center] = ring.places.flatMap((position, slot) =>
    isMember(slot) === isMember(slot + 1)
      ? []
      : [interpolatePoint(position, ring.places[(slot + 1) % order.length] ?? position, 0.5)],
  );
  const lines = [0, 0.3, 0.6, 0.9, 1.2].map((bend) => {
    const via = interpolatePoint(interpolatePoint(from, to, 0.5), ring.center, bend);
    const beyond = (end: Point) =>
      clampInsideBounds(polarToPoint(end, 40 * ring.scale, angleTo(via, end)), { width: 2, height: 2 }, ring);
    return SAMPLE_FRACTIONS.map((fraction) =>
      interpolatePoint(
        interpolatePoint(beyond(from), via, fraction),
        interpolatePoint(via, beyond(to), fraction),
        fraction,
      ),
    );
  });
  const clearance = (line: readonly Point[]): number =>
    Math.min(
      1.25 * OUTER_RADIUS * ring.scale,
      ...line.flatMap((point) => ring.places.map((position) => distance(point, position))),
    );
  return minBy(lines, (line) => -clearance(line)) ?? [];
}

/**
 * Which group a server joins that is dropped at `point`: the one whose surface lies under it, or none (-1): it then
 * stands alone. `places` are the places of the members of each group, without the dropped server.
 */
export function findGroupAtPoint(point: Point, groupPositions: readonly (readonly Point[])[], scale: number): number {
  const reach = PARTITION_REGION_RADIUS * 1.25 * scale;
  return groupPositions.findIndex((members) => distanceToHull(point, members) <= reach);
}

function distanceToHull(point: Point, members: readonly Point[]): number {
  const hull = convexHull(members);
  if (hull.length >= 3 && polygonContains(hull, [point.x, point.y])) return 0;
  const corners = hull.map(([x, y]) => ({ x, y }));
  return Math.min(
    Infinity,
    ...corners.map((corner, index) =>
      distanceToSegment(corner, corners[(index + 1) % corners.length] ?? corner, point),
    ),
  );
}

/** The outermost of some points, around them; all where there are fewer than three. */
function convexHull(points: readonly Point[]): [number, number][] {
  const corners = points.map(({ x, y }): [number, number] => [x, y]);
  return corners.length < 3 ? corners : (polygonHull(corners) ?? corners);
}
