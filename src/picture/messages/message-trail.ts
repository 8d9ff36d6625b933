import type { ClusterEnvelope, TraceEvent } from '#engine/cluster/types.ts';
import { getHostPosition } from '../cluster/cluster-layout.ts';
import type { ClusterDrawContext } from '../cluster/hosts.ts';
import { OUTER_RADIUS } from '../cluster/ring.ts';
import {
  type Box,
  boxAround,
  distanceBetweenBoxes,
  distanceToBox,
  type Point,
  polarToPoint,
  type Size,
} from '../layout/point.ts';
import { type AnnotationLayout, buildTextAnnotationVariants, OWNER_LEAD } from '../marks/annotations.ts';
import type { FigureMark } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import type { Annotation } from '../marks/tags.ts';
import { getMessageLane, type MessageLane } from './message-lane.ts';
import { drawArrowhead } from './message-marks.ts';
import { formatTravelledPath, getDirectionOnPath, getPointOnPath, type MessagePath } from './message-path.ts';

/** Arrows for messages that have already arrived, so that a stop can talk about a whole exchange. */

/** Candidate positions of an arrow's name as fractions of its path, best first. */
const NAME_FRACTIONS = [0.5, 0.35, 0.65, 0.2, 0.8];
/** Leaves space for a later message on the same path. */
const NAME_GAP = 7;
/** Messages keep to the right, so a name on that side cannot be taken for that of an arrow in the other direction. */
const NAME_SIDES = [90, -90];
/** A name with a connector can stand further away. */
const CONNECTED_NAME_GAPS = [12, NAME_GAP, 24, 40];

export function listReceived(events: readonly TraceEvent[], name: string): ClusterEnvelope[] {
  return events.flatMap(({ fact }) => {
    if (fact.type !== 'MessageReceived') return [];
    const { message } = fact.envelope;
    return message.type === 'Telling' && message.name === name ? fact.envelope : [];
  });
}

interface MessageTrail {
  readonly name: string;
  readonly envelopes: readonly (Pick<ClusterEnvelope, 'from' | 'to'> & { readonly ordinal?: number })[];
  readonly isDashed?: boolean;
  /** By default, the name is bold. */
  readonly isStrong?: boolean;
  readonly thickness?: number;
  readonly className?: string;
}

interface TrailPath extends MessageLane {
  readonly meaning: Meaning;
}

/** Returns the arrows of messages of one kind, and writes their name once, beside the longest that has space. */
export function addMessageTrail(
  annotations: AnnotationLayout,
  { name, envelopes, isDashed = false, isStrong = true, thickness = 1.8, className = 'trail' }: MessageTrail,
  { layout }: ClusterDrawContext,
): FigureMark[] {
  const paths = envelopes.map(({ from, to, ordinal }): TrailPath => {
    const meaning: Meaning = { kind: 'arrived', from, to };
    return { ...getMessageLane(layout, from, to), meaning: ordinal === undefined ? meaning : { ...meaning, ordinal } };
  });
  const bystanders = layout.servers.filter((server) =>
    envelopes.every(({ from, to }) => server !== from && server !== to),
  );
  const ownPoints = paths.flatMap(({ points }) => points);
  const otherArrows = annotations.taken.arrows.filter((point) => !ownPoints.includes(point));
  const measureRivalGap = (box: Box): number =>
    Math.min(
      ...bystanders.map(
        (server) => distanceToBox(getHostPosition(layout, server), box) - OUTER_RADIUS * layout.ring.scale,
      ),
      ...annotations.glyphs.map((glyph) => distanceBetweenBoxes(glyph, box)),
      ...otherArrows.map((point) => distanceToBox(point, box)),
    );
  addName(
    annotations,
    buildTextAnnotationVariants(name, { ...annotations.noteStyle, isStrong }),
    paths.toSorted((a, b) => b.length - a.length),
    measureRivalGap,
  );

  const style = { stroke: 'accent', thickness, className, ...(isDashed && { dash: [4, 4] }) } as const;
  return paths.flatMap((path): FigureMark[] => [
    { kind: 'path', d: formatTravelledPath(path, 1), ...style, meaning: path.meaning },
    drawArrowhead(path, { stroke: 'accent', thickness, meaning: path.meaning }),
  ]);
}

interface NamePlace {
  readonly middle: Point;
  /** The point of the path that it stands beside. */
  readonly anchor: Point;
}

/** Lists the places for a label beside a path. `side` is in degrees from the path's direction. */
function listNamePlaces(path: MessagePath, { width, height }: Size, side: number, gap: number): NamePlace[] {
  return NAME_FRACTIONS.map((fraction) => {
    const angle = ((getDirectionOnPath(path, fraction) + side) * Math.PI) / 180;
    const reach = (Math.abs(Math.cos(angle)) * width + Math.abs(Math.sin(angle)) * height) / 2;
    const anchor = getPointOnPath(path, fraction);
    return { middle: polarToPoint(anchor, reach + gap, angle), anchor };
  });
}

/** A name that is as near to another server or message would be read as theirs. If it has to be, it is connected to its arrow. */
function addName(
  annotations: AnnotationLayout,
  labels: readonly Annotation[],
  paths: readonly TrailPath[],
  measureRivalGap: (box: Box) => number,
): void {
  const listOptions = (gap: number) =>
    NAME_SIDES.flatMap((side) =>
      labels.flatMap((label) =>
        paths.flatMap((path) => listNamePlaces(path, label, side, gap).map((place) => ({ ...place, label, path }))),
      ),
    );

  for (const { middle, label, path } of listOptions(NAME_GAP)) {
    const box = boxAround(middle, { width: label.width / 2, height: label.height / 2 });
    const ownGap = Math.min(...path.points.map((point) => distanceToBox(point, box)));
    const isClear = measureRivalGap(box) >= ownGap + OWNER_LEAD;
    if (isClear && annotations.addAt(middle, 'trail-name', label, path.meaning)) return;
  }
  for (const { middle, label, path, anchor } of CONNECTED_NAME_GAPS.flatMap(listOptions)) {
    if (annotations.addAt(middle, 'trail-name', label, path.meaning, anchor)) return;
  }
  if (paths[0] !== undefined) annotations.add(getPointOnPath(paths[0], 0.5), 'trail-name', labels, paths[0].meaning);
}
