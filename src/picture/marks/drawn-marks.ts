import { pageState } from '#scheduler/page-lifetime.ts';
import { type Box, boxAround, distanceToBox, type Point } from '../layout/point.ts';
import type { Meaning } from './meaning.ts';

/** Finds marks and their meanings in the document. */

/** The marks inside such an element answer when they are pointed at. Thumbnails and samples are in none. */
export const PICTURE_SELECTOR = '[data-picture]';

const SHAPE_SELECTOR = 'text, rect, circle, path:not([d=""])';

export interface DrawnMark {
  readonly meaning: Meaning;
  readonly element: Element;
}

export interface PointedMark extends DrawnMark {
  /** Its place in the viewport. Of a long line, only the part that was pointed at. */
  readonly box: Box;
}

/** How far from a mark a pointer still hits it, in px. */
const REACH = { fine: 8, coarse: 14 };
/** A thin shape wins against a thick one that is up to `MAX_THICKNESS * THICKNESS_COST` px closer. */
const THICKNESS_COST = 1 / 8;
const MAX_THICKNESS = 40;
const STROKE_DISTANCE_STEP = 2;
/** A mark that is larger than this, in px, is too large for a card to stand beside all of it. */
const MAX_ANCHOR_SIZE = 200;
const SPOT_HALF_SIZE = { width: 8, height: 8 };

/** Returns the mark that an element is part of, or null for decoration. */
function readMark(part: Element): DrawnMark | null {
  const element = part.closest('[data-meaning]');
  const json = element?.getAttribute('data-meaning') ?? '';
  return element === null || json === '' ? null : { element, meaning: JSON.parse(json) as Meaning };
}

export function listMarks(root: Element): DrawnMark[] {
  // Starting from the shapes leaves out groups that are empty.
  const elements = new Set(
    [...root.querySelectorAll(SHAPE_SELECTOR)].flatMap((shape) => shape.closest('[data-meaning]') ?? []),
  );
  return [...elements].flatMap((element) => readMark(element) ?? []);
}

export function isStillDrawn({ element, meaning }: DrawnMark): boolean {
  return element.isConnected && element.getAttribute('data-meaning') === JSON.stringify(meaning);
}

/** Copies the DOMRect, because its getters are slow and cannot be spread. */
export function getViewportBox(element: Element): Box {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x, y, width, height };
}

/** A mark can be several siblings, such as a cell and its label. The first of them is its outline. */
export function locateMark({ meaning, element }: DrawnMark, point?: Point): PointedMark {
  const json = element.getAttribute('data-meaning');
  let box = getViewportBox(element);
  const centre = { x: box.x + box.width / 2, y: box.y + box.height / 2 };

  let sibling = element.previousElementSibling;
  for (; sibling?.getAttribute('data-meaning') === json; sibling = sibling.previousElementSibling) {
    const outline = getViewportBox(sibling);
    if (distanceToBox(centre, outline) === 0) box = outline;
  }

  if (point !== undefined && Math.max(box.width, box.height) > MAX_ANCHOR_SIZE) box = boxAround(point, SPOT_HALF_SIZE);
  return { meaning, element, box };
}

const MAX_TAP_ADJUSTMENT = 32;
const touches = pageState<{ latest: Point | null }>(() => ({ latest: null }));

/** Browsers move a tap's click onto a button nearby, which would put the marks beside buttons out of reach. */
export function rememberTouch({ pointerType, clientX, clientY }: PointerEvent): void {
  touches().latest = pointerType === 'touch' ? { x: clientX, y: clientY } : null;
}

/**
 * Returns the mark at or near a pointer. It measures the shapes, because many marks are too thin to be hit, and others
 * lie below transparent buttons.
 */
export function findMarkAt({
  target,
  clientX,
  clientY,
}: Pick<MouseEvent, 'target' | 'clientX' | 'clientY'>): PointedMark | null {
  const picture = target instanceof Element ? target.closest(PICTURE_SELECTOR) : null;
  if (picture === null) return null;

  const reported = { x: clientX, y: clientY };
  const lastTouch = touches().latest;
  const point =
    lastTouch !== null && Math.hypot(lastTouch.x - clientX, lastTouch.y - clientY) < MAX_TAP_ADJUSTMENT
      ? lastTouch
      : reported;
  const reach = matchMedia('(pointer: coarse)').matches ? REACH.coarse : REACH.fine;
  const topmostFirst = [...picture.querySelectorAll<Shape>(SHAPE_SELECTOR)].reverse();

  let best: { readonly mark: DrawnMark; readonly cost: number } | undefined;
  for (const shape of topmostFirst) {
    const box = getViewportBox(shape);
    if (box.width + box.height === 0 || distanceToBox(point, box) > reach) continue;

    const mark = readMark(shape);
    const isBackdrop = shape.getAttribute('fill') === 'var(--surface-page)' && getComputedStyle(shape).opacity === '1';
    if (mark === null && !isBackdrop) continue;

    const { distance, thickness, isCovering } = measureShape(shape, box, point, reach);
    const cost = distance + Math.min(thickness, MAX_THICKNESS) * THICKNESS_COST;
    if (mark !== null && cost < (best?.cost ?? Infinity)) best = { mark, cost };
    if (isCovering) break;
  }
  return best === undefined ? null : locateMark(best.mark, point);
}

type Shape = SVGGeometryElement | SVGTextElement;

interface ShapeMeasure {
  /** Infinite if the point is out of reach. */
  readonly distance: number;
  readonly thickness: number;
  /** Whether the shape hides what lies below the point. */
  readonly isCovering: boolean;
}

function measureShape(shape: Shape, box: Box, point: Point, reach: number): ShapeMeasure {
  const size = Math.min(box.width, box.height);
  if (!('isPointInFill' in shape)) {
    const distance = distanceToBox(point, box);
    return { distance, thickness: size, isCovering: distance === 0 };
  }

  const toLocal = shape.getScreenCTM()?.inverse();
  // Chromium can miss a point that is exactly level with the joint of two curves.
  const local = new DOMPoint(point.x, point.y + 0.25).matrixTransform(toLocal);
  const isFilled = getComputedStyle(shape).fill !== 'none';
  if (isFilled && shape.isPointInFill(local)) return { distance: 0, thickness: size, isCovering: true };

  const scale = toLocal === undefined ? 1 : Math.hypot(toLocal.a, toLocal.b);
  return {
    distance: measureDistanceToOutline(shape, local, scale, reach),
    thickness: isFilled ? size : 0,
    isCovering: false,
  };
}

/** SVG cannot measure the distance to a path, so this widens the stroke until it contains the point. Nothing is painted meanwhile. */
function measureDistanceToOutline(shape: SVGGeometryElement, point: DOMPoint, scale: number, reach: number): number {
  const { cssText } = shape.style;
  Object.assign(shape.style, { stroke: 'black', strokeDasharray: 'none', strokeLinecap: 'round' });

  let distance = STROKE_DISTANCE_STEP;
  for (; distance <= reach; distance += STROKE_DISTANCE_STEP) {
    shape.style.strokeWidth = `${2 * distance * scale}px`;
    if (shape.isPointInStroke(point)) break;
  }

  shape.style.cssText = cssText;
  return distance <= reach ? distance : Infinity;
}
