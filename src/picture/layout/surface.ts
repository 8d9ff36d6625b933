import { polygonContains, polygonHull } from 'd3';
import { type ClusterScene, placeOf } from './cluster-scene.ts';
import { angleTo, between, cheapest, distance, distanceToLine, keptInside, type Point, polar } from './point.ts';
import { badgeReach, OUTER_RADIUS, outwards } from './ring.ts';

/** Half the width of the surface under a group, at scale 1. */
export const SURFACE_RADIUS = 55;

/** The path of the surface under a group: to be filled and stroked with round joins, twice `SURFACE_RADIUS` wide. */
export function surfacePath(points: readonly Point[]): string {
  const outline = hullOf(points);
  const [first, ...rest] = outline;
  if (first === undefined) return '';
  return rest.length === 0 ? `M${first.join(' ')}h.01` : `M${outline.map((corner) => corner.join(' ')).join('L')}Z`;
}

/** The places along a cut at which it has points, from 0 to 1. */
const SHARES = Array.from({ length: 49 }, (_, nth) => nth / 48);

/** A line for each group but the largest, which parts it from the others. Around a server on its own it is a circle. */
export function cutsIn(scene: ClusterScene): { readonly isCircle: boolean; readonly points: readonly Point[] }[] {
  const largest = cheapest([...scene.groups].reverse(), (group) => -group.length);
  return scene.groups
    .filter((group) => group !== largest)
    .map((group) => {
      const isCircle = group.length === 1;
      return { isCircle, points: isCircle ? circleAround(scene, group[0] ?? 0) : lineAround(scene, group) };
    });
}

/** Where there is room, the circle reaches further into the ring, so that messages fit inside it. */
function circleAround(scene: ClusterScene, server: number): Point[] {
  const { ring } = scene;
  const place = placeOf(scene, server);
  const others = [...scene.places.values()].filter((other) => other !== place);
  const gap = Math.min(...others.map((other) => distance(other, place))) - 2 * badgeReach(ring.scale);
  const more = Math.max(0, Math.min(24, gap / 4));
  const radius = badgeReach(ring.scale) + 2 + more;
  const middle = keptInside(
    polar(place, -more, outwards(ring, place)),
    { width: radius + 1, height: radius + 1 },
    ring,
  );
  return SHARES.map((share) => polar(middle, radius, 2 * Math.PI * share));
}

/** From the gap before a group to the gap after it. The line bends towards the middle as far as it must to pass the servers. */
function lineAround({ ring, order }: ClusterScene, group: readonly number[]): Point[] {
  const isMember = (slot: number): boolean => group.includes(order[slot % order.length] ?? -1);
  const [from = ring.center, to = ring.center] = ring.places.flatMap((place, slot) =>
    isMember(slot) === isMember(slot + 1) ? [] : [between(place, ring.places[(slot + 1) % order.length] ?? place, 0.5)],
  );
  const lines = [0, 0.3, 0.6, 0.9, 1.2].map((bend) => {
    const via = between(between(from, to, 0.5), ring.center, bend);
    const beyond = (end: Point) =>
      keptInside(polar(end, 40 * ring.scale, angleTo(via, end)), { width: 2, height: 2 }, ring);
    return SHARES.map((share) => between(between(beyond(from), via, share), between(via, beyond(to), share), share));
  });
  const clearance = (line: readonly Point[]): number =>
    Math.min(
      1.25 * OUTER_RADIUS * ring.scale,
      ...line.flatMap((point) => ring.places.map((place) => distance(point, place))),
    );
  return cheapest(lines, (line) => -clearance(line)) ?? [];
}

/**
 * Which group a server joins that is dropped at `point`: the one whose surface lies under it, or none (-1): it then
 * stands alone. `places` are the places of the members of each group, without the dropped server.
 */
export function groupUnder(point: Point, places: readonly (readonly Point[])[], scale: number): number {
  const reach = SURFACE_RADIUS * 1.25 * scale;
  return places.findIndex((members) => distanceToHull(point, members) <= reach);
}

function distanceToHull(point: Point, members: readonly Point[]): number {
  const hull = hullOf(members);
  if (hull.length >= 3 && polygonContains(hull, [point.x, point.y])) return 0;
  const corners = hull.map(([x, y]) => ({ x, y }));
  return Math.min(
    Infinity,
    ...corners.map((corner, index) => distanceToLine(corner, corners[(index + 1) % corners.length] ?? corner, point)),
  );
}

/** The outermost of some points, around them; all where there are fewer than three. */
function hullOf(points: readonly Point[]): [number, number][] {
  const corners = points.map(({ x, y }): [number, number] => [x, y]);
  return corners.length < 3 ? corners : (polygonHull(corners) ?? corners);
}
