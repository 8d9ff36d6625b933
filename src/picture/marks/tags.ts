import { clamp } from '#base/clamp.ts';
import { weakMemoize } from '#base/memoize.ts';
import type { Address } from '#engine/simulation/types.ts';
import { type ClusterLayout, getAreasOccupiedByHosts, getHostPosition, isAreaFree } from '../cluster/cluster-layout.ts';
import { clientBox, OUTER_RADIUS } from '../cluster/ring.ts';
import { type Box, boxAround, ORIGIN, type Point, type Size } from '../layout/point.ts';
import { doesLaneCross, listLanesOfHost, type MessageLane } from '../messages/message-lane.ts';
import type { ColourToken, FigureMark, RectMark } from './mark.ts';

/** A tag is a label at its owner's shape: a candidate's votes or a client's status. */

/** A label or badge beside a server, a client or a cut, centred on (0, 0). */
export interface Annotation extends Size {
  readonly marks: readonly FigureMark[];
}

/** A form of a tag at one of its possible centres. */
export interface TagOption {
  readonly tag: Annotation;
  readonly middle: Point;
}

const TAG_PADDING = 3;
const CLIENT_TAG_GAP = 3;
const STATUS_PADDING = { x: 2, y: 1.5 };
/** The sizes of a long status in two lines, of a short one in one line, and of a single word. */
const STATUS_SIZES: readonly Size[] = [
  { width: 80, height: 33 },
  { width: 72, height: 18 },
  { width: 54, height: 18 },
];
/**
 * The cost of a side that messages pass, which makes it worse than the next smaller size. The inner side also has the
 * line to the awaited server.
 */
const LANE_COST = 1.5;
const NO_ROOM_COST = 100;

/**
 * Whether no lane crosses a tag. It avoids them whether or not messages are on them, so that it does not move when one
 * is sent.
 */
export function isClearOfLanes({ middle, tag }: TagOption, lanes: readonly MessageLane[], margin = 0): boolean {
  const box = boxAround(middle, { width: tag.width / 2 + margin, height: tag.height / 2 + margin });
  return !lanes.some((lane) => doesLaneCross(lane, box));
}

/** The one style of a note, which says what has decided a moment. It has no outline or fill, since entries have those. */
export const NOTE_TEXT = { ink: 'accent-text', isStrong: true } as const;

/** Hides the lines that pass behind a tag or a note. */
export function drawBackdrop(box: Box): RectMark {
  return { kind: 'rect', ...box, radius: 4, fill: 'paper' };
}

/**
 * Puts an annotation on a backdrop. A hairline of `stroke` sets a host's status apart from the names of passing
 * messages. A note has none.
 */
export function toTag({ width, height, marks }: Annotation, stroke?: ColourToken): Annotation {
  const box = boxAround(ORIGIN, { width: width / 2 + TAG_PADDING, height: height / 2 });
  const labels = marks.map((mark) => ({ ...mark, hasHalo: false }));
  return { width: box.width, height, marks: [{ ...drawBackdrop(box), ...(stroke && { stroke }) }, ...labels] };
}

/** Returns the centres for a tag on each side of a server, just outside its timer. */
export function listServerTagPositions(
  layout: ClusterLayout,
  server: Address,
  tag: Size,
): Record<'bottom' | 'top' | 'left' | 'right', Point> {
  const { x, y } = getHostPosition(layout, server);
  const radius = OUTER_RADIUS * layout.ring.scale;
  const down = radius + tag.height / 2;
  const across = radius + tag.width / 2;
  const insideX = clamp(x, tag.width / 2 + 1, layout.ring.width - tag.width / 2 - 1);
  return {
    bottom: { x: insideX, y: y + down },
    top: { x: insideX, y: y - down },
    left: { x: x - across, y },
    right: { x: x + across, y },
  };
}

/** Makes the tag for a status, which has an outline, and so needs more padding than a note. */
export function toStatusTag({ width, height, marks }: Annotation): Annotation {
  return toTag({ width: width + 2 * STATUS_PADDING.x, height: height + 2 * STATUS_PADDING.y, marks }, 'line');
}

/** The sides of a client's box, as seen from the ring's centre. Those away from its messages come first. */
const CLIENT_SIDES = ['outer', 'far', 'near', 'inner'] as const;
type ClientSide = (typeof CLIENT_SIDES)[number];

/** Returns the centres for a tag on one side of a client's box. The tag touches the box only as a last resort. */
export function listClientTagPositions(layout: ClusterLayout, client: Address, tag: Size, side: ClientSide): Point[] {
  const { x, y } = getHostPosition(layout, client);
  const { center } = layout.ring;
  const box = clientBox(ORIGIN, layout.ring);
  const overhang = (tag.width - box.width) / 2;
  const direction = side === 'outer' || side === 'far' ? 1 : -1;

  return [CLIENT_TAG_GAP, 0].flatMap((gap) => {
    const dx = (x < center.x ? -direction : direction) * ((box.width + tag.width) / 2 + gap);
    const dy = (y < center.y ? -direction : direction) * ((box.height + tag.height) / 2 + gap);
    if (side === 'outer' || side === 'inner') return { x: x + dx, y };
    return [x, x - overhang, x + overhang].map((tagX) => ({ x: tagX, y: y + dy }));
  });
}

const getSideCache = weakMemoize((_: ClusterLayout) => new Map<Address, readonly ClientSide[]>());

/** Ranks a client's sides by the size of the status that fits there, and by whether messages pass it. */
export function rankStatusSides(layout: ClusterLayout, client: Address): readonly ClientSide[] {
  const cached = getSideCache(layout).get(client);
  if (cached !== undefined) return cached;

  const hosts = getAreasOccupiedByHosts({ ...layout, clients: layout.clients.filter((other) => other !== client) });
  const lanes = listLanesOfHost(layout, client);
  const getCost = (side: ClientSide): number => {
    const costs = STATUS_SIZES.flatMap((size, rank) =>
      listClientTagPositions(layout, client, size, side)
        .map((middle) => boxAround(middle, { width: size.width / 2, height: size.height / 2 }))
        .filter((box) => isAreaFree(box, hosts))
        .map((box) => rank + (lanes.some((lane) => doesLaneCross(lane, box)) ? LANE_COST : 0)),
    );
    return Math.min(NO_ROOM_COST, ...costs) + (side === 'inner' ? LANE_COST : 0);
  };

  const costs = CLIENT_SIDES.map((side) => ({ side, cost: getCost(side) }));
  const sides = costs.sort((a, b) => a.cost - b.cost).map(({ side }) => side);
  getSideCache(layout).set(client, sides);
  return sides;
}
