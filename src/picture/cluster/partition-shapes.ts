import { polygonContains, polygonHull } from 'd3';
import { clamp } from '#base/clamp.ts';
import {
  angleTo,
  clampInsideBounds,
  distance,
  distanceToSegment,
  interpolatePoint,
  minBy,
  type Point,
  polarToPoint,
} from '../layout/point.ts';
import { type ClusterLayout, getHostPosition } from './cluster-layout.ts';
import { getOutwardAngle, OUTER_RADIUS } from './ring.ts';

const LINE_OVERHANG = 40;
/** A line gains nothing by passing further from a server than this many radii. */
const ENOUGH_CLEARANCE = 1.25;
const ENOUGH_LANE_ROOM = 2.2;

/** How far the background region of a partition group extends around its servers, at scale 1. */
export const PARTITION_REGION_RADIUS = 52;

/**
 * Returns the path of a group's region, to be filled and stroked with round joins at twice `PARTITION_REGION_RADIUS`.
 */
export function buildPartitionRegionPath(points: readonly Point[]): string {
  const outline = convexHull(points);
  const [first, ...rest] = outline;
  if (first === undefined) return '';
  return rest.length === 0 ? `M${first.join(' ')}h.01` : `M${outline.map((corner) => corner.join(' ')).join('L')}Z`;
}

/** The fractions from 0 to 1 at which a partition line is sampled. */
const SAMPLE_FRACTIONS = Array.from({ length: 49 }, (_, index) => index / 48);

/** Returns the convex outline that keeps a distance of `radius` from the servers' centres. */
export function buildOutlineAround(layout: ClusterLayout, servers: readonly number[], radius: number): Point[] {
  const circles = servers.flatMap((server) =>
    SAMPLE_FRACTIONS.map((fraction) => polarToPoint(getHostPosition(layout, server), radius, 2 * Math.PI * fraction)),
  );
  return convexHull(circles).map(([x, y]) => ({ x, y }));
}

/** Returns a line around each group except the largest, separating it from the others. A lone server gets a circle. */
export function buildPartitionLines(
  layout: ClusterLayout,
): { readonly isCircle: boolean; readonly points: readonly Point[] }[] {
  const largest = minBy([...layout.groups].reverse(), (group) => -group.length);
  return layout.groups
    .filter((group) => group !== largest)
    .map((group) => {
      const isCircle = group.length === 1;
      return { isCircle, points: isCircle ? circleAround(layout, group[0] ?? 0) : lineAround(layout, group) };
    });
}

/** If there is space, the circle extends further into the ring, so that messages fit inside it. */
function circleAround(layout: ClusterLayout, server: number): Point[] {
  const { ring } = layout;
  const position = getHostPosition(layout, server);
  const others = [...layout.places.values()].filter((other) => other !== position);
  const reach = OUTER_RADIUS * ring.scale + 4;
  const gap = Math.min(...others.map((other) => distance(other, position))) - 2 * reach;
  const extra = clamp(gap / 4, 0, 24);
  const radius = reach + 2 + extra;
  const middle = clampInsideBounds(
    polarToPoint(position, -extra, getOutwardAngle(ring, position)),
    { width: radius + 1, height: radius + 1 },
    ring,
  );
  return SAMPLE_FRACTIONS.map((fraction) => polarToPoint(middle, radius, 2 * Math.PI * fraction));
}

/**
 * Returns a line from the gap before a group to the gap after it, curved towards the centre enough to clear the
 * servers.
 */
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
      clampInsideBounds(
        polarToPoint(end, LINE_OVERHANG * ring.scale, angleTo(via, end)),
        { width: 2, height: 2 },
        ring,
      );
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
      ENOUGH_CLEARANCE * OUTER_RADIUS * ring.scale,
      ...line.flatMap((point) => ring.places.map((position) => distance(point, position))),
    );
  // Messages within the group curve around the servers in its middle, and need room between those and the line.
  const middles = ring.places.filter((_, slot) => [order.length - 1, 0, 1].every((offset) => isMember(slot + offset)));
  const laneRoom = (line: readonly Point[]): number =>
    Math.min(
      ENOUGH_LANE_ROOM * OUTER_RADIUS * ring.scale,
      ...line.flatMap((point) => middles.map((position) => distance(point, position))),
    );
  return minBy(lines, (line) => -2 * clearance(line) - laneRoom(line)) ?? [];
}

/**
 * Returns the index of the group whose region contains the drop point, or -1 if the server ends up alone.
 * `groupPositions` holds each group's member positions, without the dragged server.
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

/** Returns the convex hull of the points, or all of them if there are fewer than three. */
function convexHull(points: readonly Point[]): [number, number][] {
  const corners = points.map(({ x, y }): [number, number] => [x, y]);
  return corners.length < 3 ? corners : (polygonHull(corners) ?? corners);
}
