import { distance, distanceToSegment, interpolatePoint, type Point } from './point.ts';

/** The road of a message between two places, shortened at both ends and moved to its side. */
export interface MessagePath {
  readonly start: Point;
  readonly end: Point;
  /** The control point of a road that bends around something; null when it is straight. */
  readonly via: Point | null;
  readonly length: number;
}

/** How far each direction of a connection lies from its middle, on the right side: messages pass each other. */
export const MESSAGE_LANE_OFFSET = 13;

/** How much of a road its ends keep free, how far it lies to the right of the middle, and around which point it bends. */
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

/** The road from `a` to `b`. Where its ends leave no room, it is the point between them. */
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
  // An end a little further on keeps the direction of a road without length.
  return {
    start: offsetPoint(a, b, from, aside),
    end: offsetPoint(a, b, from + Math.max(0.1, free), aside),
    via: null,
    length: free,
  };
}

/** The point at `progress` (0..1) of a road. */
export function getPointOnPath({ start, end, via }: MessagePath, progress: number): Point {
  if (via === null) return interpolatePoint(start, end, progress);
  return interpolatePoint(interpolatePoint(start, via, progress), interpolatePoint(via, end, progress), progress);
}

/** The direction of travel there, in degrees clockwise from the right. */
export function getDirectionOnPath({ start, end, via }: MessagePath, progress: number): number {
  const from = via === null ? start : interpolatePoint(start, via, progress);
  const to = via === null ? end : interpolatePoint(via, end, progress);
  return (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
}

function formatPoint({ x, y }: Point): string {
  return `${x.toFixed(1)} ${y.toFixed(1)}`;
}

/** The SVG path of the part that lies behind. What travels can be drawn beside its road: then the path leads there. */
export function formatTravelledPath(
  path: MessagePath,
  progress: number,
  position = getPointOnPath(path, progress),
): string {
  const { start, via } = path;
  const here = formatPoint(position);
  return via === null
    ? `M${formatPoint(start)}L${here}`
    : `M${formatPoint(start)}Q${formatPoint(interpolatePoint(start, via, progress))} ${here}`;
}

/** The SVG path of the part that lies ahead, from its far end, so that its dots stand still. */
export function formatRemainingPath(
  path: MessagePath,
  progress: number,
  position = getPointOnPath(path, progress),
): string {
  const { end, via } = path;
  const here = formatPoint(position);
  return via === null
    ? `M${formatPoint(end)}L${here}`
    : `M${formatPoint(end)}Q${formatPoint(interpolatePoint(via, end, progress))} ${here}`;
}

/** Whether the straight line from `a` to `b` passes within `reach` of one of the points. */
export function isLineObstructed(a: Point, b: Point, points: readonly Point[], reach: number): boolean {
  return points.some((point) => distanceToSegment(a, b, point) < reach);
}
