/** A place in the drawing, in CSS pixels from its upper left corner. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** An upright rectangle. */
export interface Box extends Point, Size {}

export function distance(a: Point, b: Point): number {
  return Math.hypot(b.x - a.x, b.y - a.y);
}

/** The point at `share` (0..1) of the way from `a` to `b`. */
export function interpolatePoint(a: Point, b: Point, fraction: number): Point {
  return { x: a.x + (b.x - a.x) * fraction, y: a.y + (b.y - a.y) * fraction };
}

/** The point at `radius` from `center`, `angle` radians clockwise from the right. */
export function polarToPoint(center: Point, radius: number, angle: number): Point {
  return { x: center.x + radius * Math.cos(angle), y: center.y + radius * Math.sin(angle) };
}

/** How far on the way from `a` to `b` the place lies that is nearest to a point: 0..1. */
export function getNearestFractionOnSegment(a: Point, b: Point, point: Point): number {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const fraction = ((point.x - a.x) * dx + (point.y - a.y) * dy) / (dx * dx + dy * dy || 1);
  return Math.max(0, Math.min(1, fraction));
}

export function distanceToSegment(a: Point, b: Point, point: Point): number {
  return distance(point, interpolatePoint(a, b, getNearestFractionOnSegment(a, b, point)));
}

export function boxAround(center: Point, half: Size): Box {
  return { x: center.x - half.width, y: center.y - half.height, width: 2 * half.width, height: 2 * half.height };
}

/** A box that is larger on each side: by so much at the left and right, and above and below. */
export function expandBox({ x, y, width, height }: Box, dx: number, dy = dx): Box {
  return { x: x - dx, y: y - dy, width: width + 2 * dx, height: height + 2 * dy };
}

export function boxesOverlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

export function isBoxInside(inner: Box, outer: Box): boolean {
  return (
    inner.x >= outer.x &&
    inner.y >= outer.y &&
    inner.x + inner.width <= outer.x + outer.width &&
    inner.y + inner.height <= outer.y + outer.height
  );
}

export const ORIGIN: Point = { x: 0, y: 0 };

/** The direction from one point to another, in radians clockwise from the right. */
export function angleTo(from: Point, to: Point): number {
  return Math.atan2(to.y - from.y, to.x - from.x);
}

/** 0 for a point inside the box. */
export function distanceToBox({ x, y }: Point, box: Box): number {
  const dx = Math.max(0, box.x - x, x - box.x - box.width);
  const dy = Math.max(0, box.y - y, y - box.y - box.height);
  return Math.sqrt(dx * dx + dy * dy);
}

/** The nearest place at which a thing of twice the size `half` is inside a drawing. */
export function clampInsideBounds({ x, y }: Point, half: Size, { width, height }: Size): Point {
  return {
    x: Math.max(half.width, Math.min(width - half.width, x)),
    y: Math.max(half.height, Math.min(height - half.height, y)),
  };
}

/** The first of the things that cost least. */
export function minBy<T>(items: readonly T[], getCost: (item: T) => number): T | undefined {
  const costs = items.map(getCost);
  return items[costs.indexOf(Math.min(...costs))];
}
