import type { Address } from '#engine/simulation/types.ts';
import { angleTo, distance, type Point, polarToPoint } from '../layout/point.ts';
import { type ClusterLayout, getHostPosition } from './cluster-layout.ts';

/** A stroke is prolonged at both ends by this share of the ring's radius, because people stop a little short. */
const OVERSHOOT_SHARE = 0.25;
/** An end's direction is taken over this many px, which evens out the hand's jitter. */
const DIRECTION_LENGTH = 20;

/**
 * Returns the groups of servers after a cut along a stroke. Earlier partitions stay. Null unless the stroke crosses every
 * connection between two sides, and divides a group.
 */
export function findGroupsAfterStroke(layout: ClusterLayout, stroke: readonly Point[]): Address[][] | null {
  const { radius } = layout.ring;
  const line = prolong(stroke, OVERSHOOT_SHARE * Math.min(radius.x, radius.y));
  const separates = (a: Address, b: Address): boolean =>
    countCrossings(line, getHostPosition(layout, a), getHostPosition(layout, b)) % 2 === 1;

  // A stroke that ends among the servers of a group crosses only some of its connections.
  const groups: Address[][] = [];
  for (const group of layout.groups) {
    const far = group.filter((server) => separates(group[0] ?? server, server));
    const near = group.filter((server) => !far.includes(server));
    const isClean = group.every((a) => group.every((b) => separates(a, b) === (far.includes(a) !== far.includes(b))));
    if (isClean && far.length > 0) groups.push(near, far);
    else groups.push([...group]);
  }
  return groups.length > layout.groups.length ? groups : null;
}

function prolong(stroke: readonly Point[], length: number): Point[] {
  const beyondStart = (points: readonly Point[]): Point[] => {
    const [start] = points;
    const inner = start && points.find((point) => distance(point, start) >= DIRECTION_LENGTH);
    return start && inner ? [polarToPoint(start, length, angleTo(inner, start))] : [];
  };
  return [...beyondStart(stroke), ...stroke, ...beyondStart(stroke.toReversed())];
}

function countCrossings(line: readonly Point[], a: Point, b: Point): number {
  const crosses = (from: Point, to: Point): boolean =>
    isLeftOf(from, a, b) !== isLeftOf(to, a, b) && isLeftOf(a, from, to) !== isLeftOf(b, from, to);
  return line.filter((point, index) => crosses(line[index - 1] ?? point, point)).length;
}

function isLeftOf(point: Point, from: Point, to: Point): boolean {
  return (to.x - from.x) * (point.y - from.y) > (to.y - from.y) * (point.x - from.x);
}
