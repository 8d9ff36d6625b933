import { clamp } from '#base/clamp.ts';

/** A position in the drawing, in CSS pixels from its top left corner. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** An axis-aligned rectangle. */
export interface Box extends Point, Size {}

export function distance(a: Point, b: Point): number {
  return Math.hypot(b.x - a.x, b.y - a.y);
}

/** Returns the point at `fraction` (0 to 1) of the way from `a` to `b`. */
export function interpolatePoint(a: Point, b: Point, fraction: number): Point {
  return { x: a.x + (b.x - a.x) * fraction, y: a.y + (b.y - a.y) * fraction };
}

/** Returns the point at `radius` from `center`, at `angle` radians clockwise from the positive x axis. */
export function polarToPoint(center: Point, radius: number, angle: number): Point {
  return { x: center.x + radius * Math.cos(angle), y: center.y + radius * Math.sin(angle) };
}

/** Returns the fraction (0 to 1) of the segment from `a` to `b` at which it is closest to `point`. */
export function getNearestFractionOnSegment(a: Point, b: Point, point: Point): number {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const fraction = ((point.x - a.x) * dx + (point.y - a.y) * dy) / (dx * dx + dy * dy || 1);
  return clamp(fraction, 0, 1);
}

export function distanceToSegment(a: Point, b: Point, point: Point): number {
  return distance(point, interpolatePoint(a, b, getNearestFractionOnSegment(a, b, point)));
}

export function boxAround(center: Point, half: Size): Box {
  return { x: center.x - half.width, y: center.y - half.height, width: 2 * half.width, height: 2 * half.height };
}

/** Expands a box by `dx` on the left and right, and by `dy` at the top and bottom. */
export function expandBox({ x, y, width, height }: Box, dx: number, dy = dx): Box {
  return { x: x - dx, y: y - dy, width: width + 2 * dx, height: height + 2 * dy };
}

export function boxesOverlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/** Returns whether the segment from `a` to `b` passes through a box. */
export function segmentCrossesBox(a: Point, b: Point, box: Box): boolean {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const bounds = { x: Math.min(a.x, b.x), y: Math.min(a.y, b.y), width: Math.abs(dx), height: Math.abs(dy) };
  // The only other axis that can separate the two is the segment's normal.
  const offset = dx * (box.y + box.height / 2 - a.y) - dy * (box.x + box.width / 2 - a.x);
  return boxesOverlap(bounds, box) && 2 * Math.abs(offset) < bounds.width * box.height + bounds.height * box.width;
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

/** Returns the direction from one point to another, in radians clockwise from the positive x axis. */
export function angleTo(from: Point, to: Point): number {
  return Math.atan2(to.y - from.y, to.x - from.x);
}

/** Returns 0 for a point inside the box. */
export function distanceToBox({ x, y }: Point, box: Box): number {
  const dx = Math.max(0, box.x - x, x - box.x - box.width);
  const dy = Math.max(0, box.y - y, y - box.y - box.height);
  return Math.sqrt(dx * dx + dy * dy);
}

/** Returns the nearest centre at which a box with the half size `half` lies inside the drawing. */
export function clampInsideBounds({ x, y }: Point, half: Size, { width, height }: Size): Point {
  return {
    x: clamp(x, half.width, width - half.width),
    y: clamp(y, half.height, height - half.height),
  };
}

/** Zero if the boxes touch or overlap. */
export function distanceBetweenBoxes(a: Box, b: Box): number {
  const across = Math.max(0, a.x - b.x - b.width, b.x - a.x - a.width);
  const down = Math.max(0, a.y - b.y - b.height, b.y - a.y - a.height);
  return Math.hypot(across, down);
}

/** Returns the first item with the lowest cost. */
export function minBy<T>(items: readonly T[], getCost: (item: T) => number): T | undefined {
  const costs = items.map(getCost);
  return items[costs.indexOf(Math.min(...costs))];
}
