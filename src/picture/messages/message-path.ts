import { distance, distanceToSegment, interpolatePoint, type Point } from '../layout/point.ts';

/** The path of a message between two points, trimmed at both ends and offset to one side. */
export interface MessagePath {
  readonly start: Point;
  readonly end: Point;
  /** The control point of a path that curves around an obstacle. Null if the path is straight. */
  readonly via: Point | null;
  readonly length: number;
}

/** Each direction of a link is offset this far to the right of its centre line, so that messages pass each other. */
export const MESSAGE_LANE_OFFSET = 9;

/** How much to trim from each end of a path, its offset to the right, and an optional control point to curve around. */
export interface MessagePathOptions {
  readonly trimStart: number;
  readonly trimEnd: number;
  readonly aside: number;
  readonly via?: Point | null;
}

/** Moves from `a` towards `b` by `along`, and to the right by `aside`. */
function offsetPoint(a: Point, b: Point, along: number, aside: number): Point {
  const length = distance(a, b) || 1;
  const dx = (b.x - a.x) / length;
  const dy = (b.y - a.y) / length;
  return { x: a.x + dx * along - dy * aside, y: a.y + dy * along + dx * aside };
}

/** Creates the path from `a` to `b`. If trimming leaves nothing, it collapses to the point between the trimmed ends. */
export function createMessagePath(
  a: Point,
  b: Point,
  { trimStart, trimEnd, aside, via = null }: MessagePathOptions,
): MessagePath {
  if (via !== null) {
    const start = offsetPoint(a, via, trimStart, aside);
    const end = offsetPoint(b, via, trimEnd, -aside);
    return { start, end, via, length: distance(start, via) + distance(via, end) };
  }

  const length = distance(a, b) - trimStart - trimEnd;
  const from = trimStart + Math.min(0, length / 2);
  const free = Math.max(0, length);
  // Keep the end slightly ahead of the start, so that a zero-length path still has a direction.
  return {
    start: offsetPoint(a, b, from, aside),
    end: offsetPoint(a, b, from + Math.max(0.1, free), aside),
    via: null,
    length: free,
  };
}

/** Returns the point at `progress` (0 to 1) along a path. */
export function getPointOnPath({ start, end, via }: MessagePath, progress: number): Point {
  if (via === null) return interpolatePoint(start, end, progress);
  return interpolatePoint(interpolatePoint(start, via, progress), interpolatePoint(via, end, progress), progress);
}

/** Returns the direction of travel at `progress`, in degrees clockwise from the positive x axis. */
export function getDirectionOnPath({ start, end, via }: MessagePath, progress: number): number {
  const from = via === null ? start : interpolatePoint(start, via, progress);
  const to = via === null ? end : interpolatePoint(via, end, progress);
  return (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
}

function formatPoint({ x, y }: Point): string {
  return `${x.toFixed(1)} ${y.toFixed(1)}`;
}

/** Returns SVG path data for the part already travelled. */
export function formatTravelledPath(path: MessagePath, progress: number): string {
  const { start, via } = path;
  const here = formatPoint(getPointOnPath(path, progress));
  return via === null
    ? `M${formatPoint(start)}L${here}`
    : `M${formatPoint(start)}Q${formatPoint(interpolatePoint(start, via, progress))} ${here}`;
}

/** Whether the straight line from `a` to `b` passes within `reach` of one of the points. */
export function isLineObstructed(a: Point, b: Point, points: readonly Point[], reach: number): boolean {
  return points.some((point) => distanceToSegment(a, b, point) < reach);
}
