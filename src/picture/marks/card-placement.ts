import { clamp } from '#base/clamp.ts';
import { type Box, boxesOverlap, type Point, type Size } from '../layout/point.ts';
import { type DrawnMark, getViewportBox, listMarks, PICTURE_SELECTOR } from './drawn-marks.ts';

/** The least distance from a card to its mark and to the edge of the viewport, and the step of the search, in px. */
const MARGIN = 8;
/** A card stays this close to its mark, in px, unless it would then cover what the mark refers to. */
const NEAR_GAP = 4 * MARGIN;

/** What a position costs, in px of distance. Each of the first four outweighs everything after it. */
const COSTS = {
  coversMark: 1e9,
  coversKeptClear: 1e8,
  coversReferent: 1e6,
  isFar: 1e5,
  coversHeadline: 3000,
  coversPicture: 300,
  coversOther: 30,
};
const CONTENT_SELECTOR = 'svg text, svg [role="button"]:not([data-link]), h1, h2, p, button, .inspector, .scrubber';

interface Obstacle {
  readonly box: Box;
  readonly cost: number;
}

/** A mark refers to the other marks at its index, to those of the servers that it names, and a seat to its tally. */
function refersTo({ meaning, element }: DrawnMark, other: DrawnMark): boolean {
  const { index, server } = other.meaning;
  if (index === undefined && server === undefined) return false;

  if (other.element.contains(element) || (index !== undefined && index === meaning.index)) return true;
  return server !== undefined && [meaning.server, meaning.from, meaning.to].includes(server);
}

function getContentCost(element: Element): number {
  if (element.matches('.headline > *')) return COSTS.coversHeadline;
  return element.matches('svg *, h2') ? COSTS.coversPicture : COSTS.coversOther;
}

function listObstacles(card: Element, mark: DrawnMark | null): Obstacle[] {
  const obstacles = [...document.querySelectorAll(CONTENT_SELECTOR)]
    .filter((element) => !card.contains(element))
    .map((element) => ({ box: getViewportBox(element), cost: getContentCost(element) }));

  const picture = mark?.element.closest(PICTURE_SELECTOR);
  if (mark !== null && picture) {
    const referents = listMarks(picture).filter((other) => refersTo(mark, other));
    obstacles.unshift(
      ...referents.map(({ element }) => ({ box: getViewportBox(element), cost: COSTS.coversReferent })),
    );
  }
  return obstacles.filter(({ box }) => box.width > 1 && box.y < innerHeight && box.y + box.height > 0);
}

/** Negative if the boxes overlap. */
function getGap(a: Box, b: Box): number {
  return Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height);
}

function getDistanceCost(card: Box, anchor: Box): number {
  const gap = getGap(card, anchor);
  if (gap < MARGIN) return COSTS.coversMark * (1 + MARGIN - gap);

  const offsetX = card.x + card.width / 2 - anchor.x - anchor.width / 2;
  const offsetY = card.y + card.height / 2 - anchor.y - anchor.height / 2;
  const distance = gap + Math.hypot(offsetX, offsetY) / 4;
  // Far from its mark, a card does not wander further for the sake of the content.
  return gap > NEAR_GAP ? COSTS.isFar + distance * COSTS.coversPicture : distance;
}

function findBestCorner({ width, height }: Size, anchor: Box, obstacles: readonly Obstacle[]): Point {
  let best = { x: MARGIN, y: MARGIN, cost: Infinity };
  for (let x = MARGIN; x + width + MARGIN <= innerWidth; x += MARGIN) {
    const inColumn = obstacles.filter(({ box }) => box.x < x + width && box.x + box.width > x);

    for (let y = MARGIN; y + height + MARGIN <= innerHeight; y += MARGIN) {
      let cost = getDistanceCost({ x, y, width, height }, anchor);
      for (const { box, cost: coveringCost } of inColumn) {
        if (cost >= best.cost) break;
        if (box.y < y + height && box.y + box.height > y) cost += coveringCost;
      }
      if (cost < best.cost) best = { x, y, cost };
    }
  }
  return best;
}

/** Moves a card's top left corner as close to a point as the viewport allows, and returns the card's box. */
export function moveCard(card: HTMLElement, corner: Point): Box {
  const { offsetWidth: width, offsetHeight: height } = card;
  const x = clamp(corner.x, MARGIN, innerWidth - width - MARGIN);
  const y = clamp(corner.y, MARGIN, innerHeight - height - MARGIN);
  card.style.left = `${x}px`;
  card.style.top = `${y}px`;
  return { x, y, width, height };
}

const corners = new WeakMap<HTMLElement, Point>();

/** Lets a card scroll if it fits on no side of its anchor. */
function limitHeight(card: HTMLElement, { x, y, width, height }: Box): void {
  const slack = 3 * MARGIN;
  const fitsBeside = card.offsetWidth + slack <= Math.max(x, innerWidth - x - width);
  card.style.maxHeight = fitsBeside ? '' : `${Math.max(y, innerHeight - y - height) - slack}px`;
}

/**
 * Puts a card beside `anchor`, clear of what its mark refers to and of `keptClear`, where it covers the least. A card
 * that is in use keeps its corner unless it has grown over the anchor or `keptClear`, so that
 * its buttons do not move under the pointer.
 */
export function placeCard(
  card: HTMLElement,
  anchor: Box,
  mark: DrawnMark | null,
  keptClear: readonly Box[] = [],
): void {
  limitHeight(card, anchor);
  const previous = corners.get(card);
  const isInUse = card.matches(':hover') || card.querySelector(':focus') !== null;
  const kept = previous !== undefined && isInUse ? moveCard(card, previous) : null;
  if (kept !== null && ![anchor, ...keptClear].some((box) => boxesOverlap(kept, box))) return;

  const size = { width: card.offsetWidth, height: card.offsetHeight };
  const obstacles = [...keptClear.map((box) => ({ box, cost: COSTS.coversKeptClear })), ...listObstacles(card, mark)];
  corners.set(card, moveCard(card, findBestCorner(size, anchor, obstacles)));
}
