import { clamp } from '../../base/clamp.ts';
import type { ClusterEnvelope } from '../../engine/cluster/types.ts';
import {
  type ClusterLayout,
  getHostPosition,
  isAreaFree,
  isOnArrow,
  type OccupiedAreas,
} from '../layout/cluster-layout.ts';
import { FontSize } from '../layout/font-size.ts';
import type { MessagePath } from '../layout/message-path.ts';
import {
  angleTo,
  type Box,
  boxAround,
  distance,
  distanceToBox,
  ORIGIN,
  type Point,
  polarToPoint,
  segmentCrossesBox,
} from '../layout/point.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { type FigureMark, labelAt } from './mark.ts';
import type { MessageAppearance } from './message-appearance.ts';
import { getGlyphHalfSize } from './message-glyph.ts';

const MIN_DISTANCE_TO_CUT = 4;
/** Words that are closer than this many px in a row read as one phrase. */
const MIN_WORD_GAP = 14;

/** What the placement of names needs to know about a glyph. */
interface Glyph {
  readonly envelopes: readonly ClusterEnvelope[];
  readonly name: string;
  readonly look: MessageAppearance;
  readonly arrows: readonly { readonly path: MessagePath }[];
  readonly at: Point;
  readonly source: Point;
  readonly target: Point;
}

/** The position of a name relative to its glyph. It is anchored at the side that faces the glyph. */
export interface MessageNameLabel extends Point {
  readonly anchor: 'start' | 'middle' | 'end';
}

const FONT_SIZE = FontSize.label;
const HALF_HEIGHT = 8;

export function drawMessageName(name: string, { x, y, anchor }: MessageNameLabel): FigureMark {
  return labelAt({ x, y }, name, FONT_SIZE, { anchor, hasHalo: true, className: 'message-name' });
}

/** Candidate directions in eighths of a half turn from the direction of travel. The right of the lane comes first. */
const TURNS = [4, 5, 3, 6, 2, -4, -5, -3, -6, -2, 7, -7, 1, -1, 8, 0].map((eighths) => (eighths * Math.PI) / 8);
/** Candidate gaps between a glyph and its name, in px. The widest reaches past a count. */
const GAPS = [5, 12, 22];

/**
 * Chooses the glyph that carries the name of each kind. The oldest message of a kind stays the oldest until it arrives,
 * so the name stays on it without any state between frames. Of a broadcast, the one with the longest way is chosen,
 * because it has the most space around it.
 */
function chooseCarriers<G extends Glyph>(glyphs: readonly G[], scene: ClusterLayout): G[] {
  const getLength = ({ from, to }: ClusterEnvelope): number =>
    Math.round(distance(getHostPosition(scene, from), getHostPosition(scene, to)));
  const candidates = glyphs
    .filter(({ name, look }) => name !== '' && name !== look.label)
    .flatMap((glyph) => glyph.envelopes.map((envelope) => ({ glyph, envelope })))
    .sort(
      ({ envelope: a }, { envelope: b }) =>
        a.sentStep - b.sentStep || getLength(b) - getLength(a) || a.to - b.to || a.copy - b.copy,
    );
  const carriers = new Map<string, G>();
  for (const { glyph } of candidates) if (!carriers.has(glyph.name)) carriers.set(glyph.name, glyph);
  // A lesson's message that shows its name on its glyph already names its kind.
  for (const { name, look } of glyphs) if (look.label.startsWith(name)) carriers.delete(name);
  // Where space is short, requests get their names before heartbeats and replies.
  const getRank = ({ look }: G): number => (look.reply ? 2 : look.kind === 'heartbeat' ? 1 : 0);
  return [...carriers.values()].sort((a, b) => getRank(a) - getRank(b));
}

export function doArrowsCross({ arrows, at }: Pick<Glyph, 'arrows' | 'at'>, box: Box): boolean {
  return arrows.some(({ path }) => segmentCrossesBox(path.start, at, box) || segmentCrossesBox(at, path.end, box));
}

/** Widens a box that has words in it, so that no name stands right beside them. */
export function withWordGap(box: Box): Box {
  return { ...box, x: box.x - MIN_WORD_GAP, width: box.width + 2 * MIN_WORD_GAP };
}

/** Places one name for each kind of message where it covers nothing, and adds it to `taken`. Omits those that do not fit. */
export function placeMessageNames<G extends Glyph>(
  glyphs: readonly G[],
  taken: OccupiedAreas,
  scene: ClusterLayout,
): Map<G, MessageNameLabel> {
  const crossesArrow = (box: Box): boolean =>
    isOnArrow(box, taken) || glyphs.some((glyph) => doArrowsCross(glyph, box));
  const labels = new Map<G, MessageNameLabel>();
  for (const glyph of chooseCarriers(glyphs, scene)) {
    const found = findNamePosition(glyph, glyphs, taken, crossesArrow);
    if (found === undefined) continue;
    labels.set(glyph, found.label);
    taken.boxes.push(withWordGap(found.box));
  }
  return labels;
}

/** Returns the best position that covers nothing, not even an arrow. */
function findNamePosition(
  { name, look, at, source, target }: Glyph,
  glyphs: readonly Glyph[],
  taken: OccupiedAreas,
  crossesArrow: (box: Box) => boolean,
): { readonly label: MessageNameLabel; readonly box: Box } | undefined {
  const half = { width: estimateTextWidth(name, FONT_SIZE) / 2, height: HALF_HEIGHT };
  const own = getGlyphHalfSize(look);
  const direction = angleTo(source, target);
  const side = (component: number): number => clamp(1.6 * component, -1, 1);

  for (const gap of GAPS) {
    for (const turn of TURNS) {
      const { x, y } = polarToPoint(ORIGIN, 1, direction + turn);
      const offset = { x: side(x) * (own.width + gap + half.width), y: side(y) * (own.height + gap + half.height - 2) };
      const box = boxAround({ x: at.x + offset.x, y: at.y + offset.y }, half);
      if (!isAreaFree(box, taken) || taken.cuts.some((point) => distanceToBox(point, box) < MIN_DISTANCE_TO_CUT))
        continue;
      // It must not seem to name a message of another kind.
      const ownDistance = distanceToBox(at, box);
      if (glyphs.some((other) => other.name !== name && distanceToBox(other.at, box) < ownDistance)) continue;

      const end = Math.trunc(side(x));
      const anchor = end === 0 ? 'middle' : end > 0 ? 'start' : 'end';
      const found = { label: { x: offset.x - end * half.width, y: offset.y, anchor }, box } as const;
      if (!crossesArrow(box)) return found;
    }
  }
  return undefined;
}
