import { polygonContains, polygonHull } from 'd3';
import { clamp } from '#base/clamp.ts';
import { weakMemoize } from '#base/memoize.ts';
import type { Address } from '#engine/simulation/types.ts';
import {
  angleTo,
  clampInsideBounds,
  distance,
  distanceToSegment,
  interpolatePoint,
  type Point,
  polarToPoint,
} from '../layout/point.ts';
import { type ClusterLayout, getHostPosition } from './cluster-layout.ts';
import { getOutwardAngle, OUTER_RADIUS } from './ring.ts';

/** The ground of one side of a partition. */
export interface Island {
  readonly servers: readonly Address[];
  /** Closely spaced points along its outline. */
  readonly shore: readonly Point[];
  /** Returns how far inland a point lies. Negative outside the island. */
  readonly getDepth: (point: Point) => number;
}

/** The ground outside the ring, for which the picture's margin has room. All these lengths are in px. */
const OUTER_MARGIN = 6;
/** If there is space, an island grows by twice this towards the ring's centre, so that a lost message fits on it. */
const MAX_GROWTH = 12;
const MIN_CHANNEL_WIDTH = 3;
const MAX_CHANNEL_WIDTH = 24;
const CENTRE_CLEARANCE = 10;
const SHORE_POINT_SPACING = 7;
const CIRCLE_POINTS = 48;

/**
 * Returns the islands of a partition, the largest last, or none if all servers are connected. An island is the convex
 * outline of its servers, with a bay wherever a smaller one is in its way.
 */
export const listIslands = weakMemoize((layout: ClusterLayout): Island[] => {
  if (layout.groups.length < 2) return [];

  const { ring } = layout;
  const groups = layout.groups.toSorted((a, b) => a.length - b.length);
  const seats = groups.map((group) => group.map((server) => getHostPosition(layout, server)));
  const gap = Math.max(0, measureDistanceBetweenGroups(seats) - 2 * OUTER_RADIUS * ring.scale);
  const margin = Math.min(OUTER_MARGIN, gap / 4);
  // No bay reaches the ring's centre, since the lanes of the largest island pass there.
  const room =
    Math.min(...ring.places.map((seat) => distance(seat, ring.center))) -
    OUTER_RADIUS * ring.scale -
    margin -
    CENTRE_CLEARANCE;
  const growth = clamp(Math.min((gap - 4 * margin) / 6, room / 4), 0, MAX_GROWTH);
  const radius = OUTER_RADIUS * ring.scale + margin + growth;

  const moveInwards = (seat: Point): Point =>
    clampInsideBounds(
      polarToPoint(seat, -growth, getOutwardAngle(ring, seat)),
      { width: radius + 1, height: radius + 1 },
      ring,
    );
  const hulls = seats.map((group) => convexHull(group.map(moveInwards)));
  const channel = clamp(
    Math.min(measureDistanceBetweenGroups(hulls) - 2 * radius, room - 2 * growth),
    MIN_CHANNEL_WIDTH,
    MAX_CHANNEL_WIDTH,
  );

  return hulls.map((hull, index) => {
    // A shallow bay would look like a dent, so a narrow channel is enough to do without one.
    const isInTheWay = (smaller: readonly Point[]): boolean =>
      Math.min(measureDistanceBetweenGroups([hull, smaller]), measureDistanceBetweenGroups([smaller, hull])) <
      2 * radius + channel / 3;
    const obstacles = hulls.slice(0, index).filter(isInTheWay);
    const getDepth = (point: Point): number => {
      const bays = obstacles.map((smaller) => distanceToHull(point, smaller) - radius - channel);
      return bays.reduce(
        (depth, bay) => smoothMin(depth, bay, 2 * (margin + growth)),
        radius - distanceToHull(point, hull),
      );
    };
    return { servers: groups[index] ?? [], shore: traceShore(outlineCircles(hull, radius), getDepth), getDepth };
  });
});

export function findIsland(layout: ClusterLayout, server: Address): Island | undefined {
  return listIslands(layout).find(({ servers }) => servers.includes(server));
}

/** Returns the points of the shores inside the ring, where the islands face each other. */
export const listInnerShorePoints = weakMemoize((layout: ClusterLayout): Point[] => {
  const ring = convexHull(layout.ring.places);
  const reach = (OUTER_RADIUS * layout.ring.scale) / 2;
  return listIslands(layout).flatMap(({ shore }) => shore.filter((point) => distanceToHull(point, ring) < reach));
});

/** Returns the least distance from a point of one group to the hull of an earlier group. */
function measureDistanceBetweenGroups(groups: readonly (readonly Point[])[]): number {
  const distances = groups.flatMap((group, index) =>
    groups
      .slice(index + 1)
      .flat()
      .map((point) => distanceToHull(point, convexHull(group))),
  );
  return Math.min(...distances);
}

/** Like `Math.min`, but blends values that differ by less than `range`, which rounds the corners of a bay. */
function smoothMin(a: number, b: number, range: number): number {
  const overlap = Math.max(0, range - Math.abs(a - b));
  return Math.min(a, b) - overlap ** 2 / (4 * range || 1);
}

/** Moves each point of a convex outline inwards until it is on land. */
function traceShore(outline: readonly Point[], getDepth: Island['getDepth']): Point[] {
  return outline.flatMap((end, index) => {
    const start = outline.at(index - 1) ?? end;
    const inwards = angleTo(start, end) - Math.PI / 2;
    const count = Math.ceil(distance(start, end) / SHORE_POINT_SPACING);

    return Array.from({ length: count }, (_, step) => {
      let point = interpolatePoint(start, end, step / count);
      for (let tries = 0; tries < 40 && getDepth(point) < -0.1; tries++)
        point = polarToPoint(point, -getDepth(point), inwards);
      return getDepth(point) < -1 ? [] : point;
    }).flat();
  });
}

function outlineCircles(centres: readonly Point[], radius: number): Point[] {
  const angles = Array.from({ length: CIRCLE_POINTS }, (_, index) => (2 * Math.PI * index) / CIRCLE_POINTS);
  return convexHull(centres.flatMap((centre) => angles.map((angle) => polarToPoint(centre, radius, angle))));
}

/** Returns the convex outline that keeps a distance of `radius` from the servers' centres. */
export function buildOutlineAround(layout: ClusterLayout, servers: readonly Address[], radius: number): Point[] {
  return outlineCircles(
    servers.map((server) => getHostPosition(layout, server)),
    radius,
  );
}

export function distanceToHull(point: Point, hull: readonly Point[]): number {
  const corners = hull.map(toPair);
  if (hull.length >= 3 && polygonContains(corners, toPair(point))) return 0;
  return Math.min(...hull.map((corner, index) => distanceToSegment(hull.at(index - 1) ?? corner, corner, point)));
}

/** Returns the convex hull of the points, anticlockwise, or all of them if there are fewer than three. */
export function convexHull(points: readonly Point[]): Point[] {
  return polygonHull(points.map(toPair))?.map(([x, y]) => ({ x, y })) ?? [...points];
}

function toPair({ x, y }: Point): [number, number] {
  return [x, y];
}
