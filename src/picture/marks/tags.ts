import { clamp } from '#base/clamp.ts';
import type { Address } from '#engine/simulation/types.ts';
import { type ClusterLayout, getHostPosition } from '../cluster/cluster-layout.ts';
import { clientBox, OUTER_RADIUS } from '../cluster/ring.ts';
import { type Box, boxAround, ORIGIN, type Point, type Size } from '../layout/point.ts';
import { doesLaneCross, type MessageLane } from '../messages/message-lane.ts';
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

/** A tag avoids lanes whether or not messages are on them, so that it does not move when one is sent. */
export function isClearOfLanes({ middle, tag }: TagOption, lanes: readonly MessageLane[], margin = 0): boolean {
  const box = boxAround(middle, { width: tag.width / 2 + margin, height: tag.height / 2 + margin });
  return !lanes.some((lane) => doesLaneCross(lane, box));
}

/** The one style of a note, which says what has decided a moment. It has no frame or fill, since entries have those. */
export const NOTE_TEXT = { ink: 'accent-text', isStrong: true } as const;

/** Hides the lines that pass behind a tag or a note. */
export function drawBackdrop(box: Box): RectMark {
  return { kind: 'rect', ...box, radius: 4, fill: 'paper' };
}

/** A hairline sets a host's status apart from the names of passing messages. A note has none. */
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

/** Returns the centres for a tag on each side of a client's box. The tag touches the box only as a last resort. */
export function listClientTagPositions(layout: ClusterLayout, client: Address, tag: Size): Point[] {
  return [CLIENT_TAG_GAP, 0].flatMap((gap) => listPositionsAtGap(layout, client, tag, gap));
}

/** The sides away from the client's messages come first. */
function listPositionsAtGap(layout: ClusterLayout, client: Address, tag: Size, gap: number): Point[] {
  const { x, y } = getHostPosition(layout, client);
  const { center } = layout.ring;
  const box = clientBox(ORIGIN, layout.ring);
  const dx = (x < center.x ? -1 : 1) * ((box.width + tag.width) / 2 + gap);
  const dy = (y < center.y ? -1 : 1) * ((box.height + tag.height) / 2 + gap);
  const overhang = (tag.width - box.width) / 2;
  const alignAt = (tagY: number): Point[] => [x, x - overhang, x + overhang].map((tagX) => ({ x: tagX, y: tagY }));
  return [{ x: x + dx, y }, ...alignAt(y + dy), ...alignAt(y - dy), { x: x - dx, y }];
}
