import type { ClusterEnvelope, World } from '../../engine/cluster/types.ts';
import { isClient } from '../../engine/simulation/types.ts';
import { formatMessageName, messageProgressAt, messagesInFlight } from '../../engine/simulation/world.ts';
import { isLeftoverVoteRequest, isScaffoldingMessage } from '../../run/timeline/source-map.ts';
import {
  type ClusterLayout,
  getHostClearance,
  getHostPosition,
  getLinkBetween,
  getPathBetweenHosts,
  isAreaFree,
  isOnArrow,
  type OccupiedAreas,
} from '../layout/cluster-layout.ts';
import { FontSize } from '../layout/font-size.ts';
import {
  formatRemainingPath,
  formatTravelledPath,
  getDirectionOnPath,
  getPointOnPath,
  MESSAGE_LANE_OFFSET,
  type MessagePath,
} from '../layout/message-path.ts';
import {
  angleTo,
  type Box,
  boxAround,
  boxesOverlap,
  distance,
  distanceToBox,
  expandBox,
  getNearestFractionOnSegment,
  minBy,
  ORIGIN,
  type Point,
  polarToPoint,
} from '../layout/point.ts';
import type { ClusterDrawContext } from './hosts.ts';
import { type FigureMark, groupAt, labelAt, type ShapeStyle, strokedPathMark } from './mark.ts';
import {
  DEFAULT_MESSAGE_APPEARANCE,
  getMessageAppearance,
  getMessageName,
  getPayloadAppearance,
  type MessageAppearance,
  toPlainMark,
  withoutLabel,
} from './message-appearance.ts';
import {
  drawGlyphShape,
  drawMessageGlyph,
  drawMessagePointer,
  getGlyphEdgeDistance,
  getGlyphHalfSize,
  type MessagePointerKind,
  OUTLINE_STYLE,
} from './message-glyph.ts';
import {
  doArrowsCross,
  drawMessageName,
  type MessageNameLabel,
  placeMessageNames,
  withWordGap,
} from './message-names.ts';

const MIN_TARGET_DISTANCE = 40;
const GLYPH_GAP = 6;

/** With at least this many messages in flight, each is drawn statically beside its sender. */
const CROWD_THRESHOLD = 12;
/** Length of an arrowhead or a pointer in front of a message, in px from the glyph's edge. */
const ARROW_LENGTH = 10;
/** An arrow reaches from rim to rim. */
const ARROW_CLEARANCE = { half: 3, ahead: 0, aside: MESSAGE_LANE_OFFSET };

/** The arrow from a message's sender to its receiver, and how far along it the message is. */
interface MessageArrow {
  readonly path: MessagePath;
  readonly progress: number;
}

/** A positioned glyph for one message, or for several that would overlap. */
export interface PlacedMessage {
  readonly envelopes: readonly [ClusterEnvelope, ...ClusterEnvelope[]];
  readonly look: MessageAppearance;
  /** The name of their kind. Empty if they are of different kinds. */
  readonly name: string;
  /** Where the name is shown. Only one glyph of each kind shows it. */
  readonly nameLabel?: MessageNameLabel;
  /** Null if the arrows show the direction, if the messages have no common direction, or if there is no space. */
  readonly pointer: MessagePointerKind | null;
  /** One for each message. Empty if there are so many messages that they are drawn statically. */
  readonly arrows: readonly MessageArrow[];
  readonly at: Point;
  readonly source: Point;
  /** Where the pointer points: at the receiver, or at the centroid of several receivers. */
  readonly target: Point;
}

/** Draws a message's glyph centred on (0, 0), with its pointer, its count and its name. */
export function drawPlacedMessage(mark: PlacedMessage): FigureMark[] {
  const { envelopes, look, pointer, at, target, nameLabel } = mark;
  // A duplicate has an outline of its glyph behind it.
  const shadow = envelopes[0].copy > 0 ? [groupAt({ x: 3, y: -3 }, [drawGlyphShape(look, OUTLINE_STYLE)])] : [];
  const marks: FigureMark[] = [groupAt(ORIGIN, [...shadow, ...drawMessageGlyph(look)], { className: 'message-body' })];

  if (pointer !== null) marks.push(drawMessagePointer(look, angleTo(at, target), pointer));
  if (envelopes.length > 1) {
    const style = { hasHalo: true, className: 'message-count' };
    marks.push(labelAt(getCountLabelOffset(mark), `${envelopes.length}×`, FontSize.caption, style));
  }
  if (nameLabel !== undefined) marks.push(drawMessageName(mark.name, nameLabel));
  return marks;
}

/** Draws the arrowhead at the end of a path. */
export function drawArrowhead(path: MessagePath, style: ShapeStyle = {}): FigureMark {
  const head = strokedPathMark('M-6 -3.5L0 0L-6 3.5', { stroke: 'line-strong', thickness: 1.4, ...style });
  return groupAt(path.end, [head], { turn: getDirectionOnPath(path, 1), className: 'arrowhead' });
}

/** Draws each message's arrow through the glyph: strong behind it, and thin ahead unless a cut will stop it. */
export function drawMessageTrail({ arrows, at, look, pointer }: PlacedMessage): FigureMark[] {
  const glyph = expandBox(boxAround(at, getGlyphHalfSize(look)), -2);
  return arrows.flatMap(({ path, progress }) => {
    // An arrow stays straight as long as it passes behind the glyph, which may be shifted off its path.
    const nearest = getPointOnPath(path, getNearestFractionOnSegment(path.start, path.end, at));
    const joint = distanceToBox(nearest, glyph) === 0 ? nearest : at;
    const behind = strokedPathMark(formatTravelledPath(path, progress, joint), {
      stroke: 'line-strong',
      thickness: 1.6,
    });
    if (pointer === 'stopped') return [behind];
    const ahead = strokedPathMark(formatRemainingPath(path, progress, joint), {
      stroke: 'line-strong',
      thickness: 0.5,
    });
    return [behind, ahead, drawArrowhead(path)];
  });
}

function getCountHalfWidth({ envelopes }: PlacedMessage): number {
  return 4 * String(envelopes.length).length + 5;
}

/** Positions the count clear of the path: above or below a glyph that moves horizontally, and otherwise beside it. */
export function getCountLabelOffset(mark: PlacedMessage): Point {
  const { width, height } = getGlyphHalfSize(mark.look);
  const dx = mark.target.x - mark.at.x;
  const dy = mark.target.y - mark.at.y;
  const vertical = { x: 0, y: (dy > 0 ? -1 : 1) * (height + 9) };
  const horizontal = { x: (dx > 0 ? -1 : 1) * (width + getCountHalfWidth(mark) + 2), y: 0 };
  const sides = Math.abs(dx) > Math.abs(dy) ? ([vertical, horizontal] as const) : ([horizontal, vertical] as const);

  // The arrows of a broadcast fan out, and may cross the preferred side.
  const isClear = ({ x, y }: Point): boolean =>
    !doArrowsCross(
      mark,
      boxAround({ x: mark.at.x + x, y: mark.at.y + y }, { width: getCountHalfWidth(mark), height: 5 }),
    );
  return sides.flatMap((side) => [side, { x: -side.x, y: -side.y }]).find(isClear) ?? sides[0];
}

/** Returns the boxes covered by a message's glyph, pointer and count. */
export function getCoveredBoxes(mark: PlacedMessage): Box[] {
  const { look, envelopes, at, target, pointer } = mark;
  const angle = angleTo(at, target);
  const { width, height } = getGlyphHalfSize(look);
  const edge = envelopes[0].copy > 0 ? 4 : 1;
  const boxes = [boxAround(at, { width: width + edge, height: height + edge })];
  if (pointer !== null)
    boxes.push(
      boxAround(polarToPoint(at, getGlyphEdgeDistance(look, angle) + GLYPH_GAP, angle), { width: 6, height: 6 }),
    );
  if (envelopes.length > 1) {
    const { x, y } = getCountLabelOffset(mark);
    boxes.push(boxAround({ x: at.x + x, y: at.y + y }, { width: getCountHalfWidth(mark), height: 8 }));
  }
  return boxes;
}

function touches(boxes: readonly Box[], others: readonly Box[]): boolean {
  return boxes.some((box) => others.some((other) => boxesOverlap(box, other)));
}

/**
 * Returns the fraction of its path that a blocked message travels: up to `clearance` px before the cut or the midpoint.
 */
export function getFractionBeforeCut(road: MessagePath, { cuts }: OccupiedAreas, clearance: number): number {
  for (let along = 0; along < road.length; along += 6) {
    const position = getPointOnPath(road, along / road.length);
    if (cuts.some((point) => distance(point, position) < clearance)) return along / road.length;
  }
  return Math.max(0, 0.5 - clearance / (road.length || 1));
}

/** Places a message at its ideal position, ignoring obstacles. `atUs` is null if messages are drawn statically. */
function placeAtIdealPosition(
  envelope: ClusterEnvelope,
  world: World,
  context: ClusterDrawContext,
  taken: OccupiedAreas,
  atUs: number | null,
  isLabelled: boolean,
): PlacedMessage {
  const { scene, text, hidesCommitment } = context;
  const { from, to, held } = envelope;
  const appearance = getPayloadAppearance(envelope.message, context);
  const look = isLabelled ? appearance : toPlainMark(appearance);
  const name = isLabelled ? getMessageName(envelope.message, text, hidesCommitment) : '';
  const isStopped = getLinkBetween(world, scene, from, to)?.cut === true;

  let pointer: PlacedMessage['pointer'] = null;
  if (held) pointer = 'held';
  else if (isStopped) pointer = 'stopped';
  else if (atUs === null) pointer = 'moves';

  const at = getHostPosition(scene, from);
  const target = getHostPosition(scene, to);
  const mark: PlacedMessage = { envelopes: [envelope], look, name, pointer, arrows: [], at, source: at, target };
  if (atUs === null) return mark;

  const half = getGlyphEdgeDistance(look, angleTo(at, target)) + 3;
  const road = getPathBetweenHosts(scene, from, to, { half, ahead: ARROW_LENGTH, aside: MESSAGE_LANE_OFFSET });
  // The engine drops a message on a cut link after half its latency, so scale its pace to reach the cut by then.
  const pace = isStopped ? 2 * getFractionBeforeCut(road, taken, half + ARROW_LENGTH + 4) : 1;
  const progress = Math.min(1, pace * messageProgressAt(envelope, atUs));
  const path = getPathBetweenHosts(scene, from, to, ARROW_CLEARANCE);
  return { ...mark, arrows: [{ path, progress }], at: getPointOnPath(road, progress) };
}

function getKindKey({ look: { kind, reply, answer, term } }: PlacedMessage): string {
  return [kind, reply, answer, term].join();
}

/** Merges several messages into one glyph that shows only what they all have in common. */
function mergeMessages(first: PlacedMessage, others: readonly PlacedMessage[], scene: ClusterLayout): PlacedMessage {
  const envelopes = [...first.envelopes, ...others.flatMap((mark) => mark.envelopes)] as const;
  const agree = (on: (mark: PlacedMessage) => unknown): boolean => others.every((mark) => on(mark) === on(first));
  const receivers = [...new Set(envelopes.map(({ to }) => getHostPosition(scene, to)))];
  const middle = (axis: 'x' | 'y') => receivers.reduce((sum, position) => sum + position[axis], 0) / receivers.length;
  const hasDirection = receivers.length === 1 || envelopes.every(({ from }) => from === envelopes[0].from);
  const label = agree(({ look }) => look.label) ? first.look.label : '';
  const mixedLook = scene.ring.detail.labelsAllMessages
    ? DEFAULT_MESSAGE_APPEARANCE
    : toPlainMark(DEFAULT_MESSAGE_APPEARANCE);

  let { pointer } = first;
  if (!agree((mark) => mark.pointer)) pointer = first.arrows.length === 0 ? 'moves' : null;

  return {
    ...first,
    envelopes,
    look: agree(getKindKey) ? { ...first.look, label } : mixedLook,
    name: agree(({ name }) => name) ? first.name : '',
    arrows: [first, ...others].flatMap(({ arrows }) => arrows),
    pointer: hasDirection ? pointer : null,
    target: { x: middle('x'), y: middle('y') },
  };
}

/** Merges overlapping messages of the same kind and sender. When drawn statically, all of them overlap. */
function bundleMessages(marks: readonly PlacedMessage[], scene: ClusterLayout): PlacedMessage[] {
  const bundles: { readonly key: string; readonly first: PlacedMessage; readonly others: PlacedMessage[] }[] = [];
  for (const mark of marks) {
    const { from } = mark.envelopes[0];
    const key = [
      from,
      mark.pointer,
      getKindKey(mark),
      mark.arrows.length === 0 && isClient(from) ? '' : mark.look.label,
    ].join();
    const body = ({ at, look }: PlacedMessage): Box => boxAround(at, getGlyphHalfSize(look));
    const bundle = bundles.find((other) => other.key === key && boxesOverlap(body(other.first), body(mark)));
    if (bundle === undefined) bundles.push({ key, first: mark, others: [] });
    else bundle.others.push(mark);
  }

  return bundles.flatMap(({ first, others }) => {
    const mark = others.length === 0 ? first : mergeMessages(first, others, scene);
    if (mark.arrows.length > 0) return [mark];

    const reach = getHostClearance(first.envelopes[0].from, scene.ring);
    // A merged arrow points at the centroid of its receivers. If they surround the sender, that is the sender itself,
    // so give each receiver its own glyph.
    const isAround =
      distance(mark.at, mark.target) < reach + MIN_TARGET_DISTANCE &&
      others.some(({ target }) => target !== first.target);
    if (isAround) {
      const all = [first, ...others];
      return [...scene.places.values()].flatMap((position) =>
        bundleMessages(
          all.filter(({ target }) => target === position),
          scene,
        ),
      );
    }

    const angle = angleTo(mark.at, mark.target);
    return [{ ...mark, at: polarToPoint(mark.at, reach + getGlyphEdgeDistance(mark.look, angle) + GLYPH_GAP, angle) }];
  });
}

const SHIFT_DISTANCES = [0, 4, -4, 9, -9, 15, -15, 22, -22, 30, -30, 40, -40];
/**
 * Candidate shifts in px, cheapest first. Moving along the path is cheaper than sideways, and right is cheaper than
 * left.
 */
const SHIFTS = SHIFT_DISTANCES.flatMap((ahead) =>
  SHIFT_DISTANCES.map((right) => ({ ahead, right, cost: Math.abs(ahead) + Math.max(2 * right, -3 * right) })),
).sort((a, b) => a.cost - b.cost);

function getCountBox(mark: PlacedMessage): Box | undefined {
  const box = mark.envelopes.length > 1 ? getCoveredBoxes(mark).at(-1) : undefined;
  return box && expandBox(box, -2);
}

/** An arrow bends with its glyph. Returns whether that takes it through a label, or the glyph's count onto an arrow. */
function mixesArrowsAndLabels(
  moved: PlacedMessage,
  ideal: PlacedMessage,
  taken: OccupiedAreas,
  placed: readonly PlacedMessage[],
): boolean {
  const labels = [
    ...taken.boxes.filter((box) => !doArrowsCross(ideal, box)),
    ...placed.flatMap((other) => getCountBox(other) ?? []),
  ];
  if (labels.some((box) => doArrowsCross(moved, box))) return true;

  const count = getCountBox(moved);
  return count !== undefined && (isOnArrow(count, taken) || placed.some((other) => doArrowsCross(other, count)));
}

/** Moves a glyph to the nearest free position, or returns null. `stride` scales how far it may move. */
function shiftToFreeSpot(
  mark: PlacedMessage,
  stride: number,
  taken: OccupiedAreas,
  placed: ReadonlyMap<PlacedMessage, readonly Box[]>,
): PlacedMessage | null {
  const others = [...placed.values()].flat();
  const angle = angleTo(mark.at, mark.target);
  let fallback: PlacedMessage | null = null;
  for (const { ahead, right } of SHIFTS) {
    const moved = {
      ...mark,
      at: polarToPoint(polarToPoint(mark.at, stride * ahead, angle), stride * right, angle + Math.PI / 2),
    };
    // Skip positions beside or behind the receiver, where it would seem to come from elsewhere.
    if (Math.cos(angleTo(moved.at, mark.target) - angleTo(mark.source, mark.target)) < 0.2) continue;
    const boxes = getCoveredBoxes(moved);
    if (touches(boxes, others) || !boxes.every((box) => isAreaFree(box, taken))) continue;

    // Only a paused picture has `arrows`. In motion, nobody reads the labels closely enough to pay for this.
    if (taken.arrows.length === 0 || !mixesArrowsAndLabels(moved, mark, taken, [...placed.keys()])) return moved;
    fallback ??= moved;
  }
  return fallback;
}

/** The distance in px between the positions that `moveToNearestFreeSpot` tries. */
const GRID_SPACING = 5;

/** Searches the whole picture for the nearest free position, and returns null if there is none. */
function moveToNearestFreeSpot(mark: PlacedMessage, taken: OccupiedAreas): PlacedMessage | null {
  let nearest: PlacedMessage | null = null;
  for (let x = 0; x < taken.paper.width; x += GRID_SPACING) {
    for (let y = 0; y < taken.paper.height; y += GRID_SPACING) {
      if (nearest !== null && distance({ x, y }, mark.at) >= distance(nearest.at, mark.at)) continue;
      // Without a pointer, the target only decides whether the count is above the glyph or beside it.
      const forms = [
        { x: x + 1, y: y + 0.5 },
        { x, y: y + 1 },
      ].map((target) => ({ ...mark, at: { x, y }, target }));
      nearest = forms.find((form) => getCoveredBoxes(form).every((box) => isAreaFree(box, taken))) ?? nearest;
    }
  }
  return nearest;
}

/** A glyph with no free position merges with another one within this many px. */
const MAX_MERGE_DISTANCE = 60;

export function listDrawnMessages(world: World, { scene, spec, omits }: ClusterDrawContext): ClusterEnvelope[] {
  const omitsVotes = omits?.includes('votes') === true;
  const inFlight = messagesInFlight(world).filter(
    (envelope) => !isScaffoldingMessage(spec, envelope) && !isLeftoverVoteRequest(spec, world, envelope),
  );
  return inFlight.filter(
    ({ from, to, message }) =>
      scene.places.has(from) && scene.places.has(to) && !(omitsVotes && message.type.startsWith('RequestVote')),
  );
}

export function isCrowd(messages: readonly ClusterEnvelope[]): boolean {
  return messages.length >= CROWD_THRESHOLD;
}

/** Says whether the stop or the event on show is about a message. */
export type IsSubject = (envelope: ClusterEnvelope) => boolean;

/** Picks the one message that has a label in a small ring: the subject if any, and requests before replies and heartbeats. */
function pickLabelledMessage(messages: readonly ClusterEnvelope[], isSubject: IsSubject): ClusterEnvelope | undefined {
  const getRank = ({ message }: ClusterEnvelope): number => {
    const { kind, reply } = getMessageAppearance(message);
    return 2 * Number(kind === 'heartbeat') + Number(reply);
  };
  const subjects = messages.filter(isSubject);
  const candidates = subjects.length > 0 ? subjects : messages;
  return candidates.toSorted((a, b) => getRank(a) - getRank(b) || a.sentStep - b.sentStep || a.to - b.to)[0];
}

/** Positions all in-flight messages so that none overlaps another one or an occupied area. */
export function layOutMessages(
  world: World,
  context: ClusterDrawContext,
  atUs: number,
  taken: OccupiedAreas,
  isSubject: IsSubject = () => false,
): PlacedMessage[] {
  const { scene } = context;
  const { labelsAllMessages } = scene.ring.detail;
  const messages = listDrawnMessages(world, context);
  const labelled = labelsAllMessages ? undefined : pickLabelledMessage(messages, isSubject);
  const ideal = messages.map((envelope) =>
    placeAtIdealPosition(
      envelope,
      world,
      context,
      taken,
      isCrowd(messages) ? null : atUs,
      labelsAllMessages || envelope === labelled,
    ),
  );

  const placed = new Map<PlacedMessage, Box[]>();
  // Glyphs with words are the hardest to fit, so they choose first.
  const waiting = bundleMessages(ideal, scene).sort(
    (a, b) => Number(a.look.label === '') - Number(b.look.label === ''),
  );
  for (let mark = waiting.shift(); mark !== undefined; mark = waiting.shift()) {
    const { at, look } = mark;
    const neighbour = minBy([...placed.keys()], (other) => distance(other.at, at));
    const unlabelled = { ...mark, look: labelsAllMessages ? withoutLabel(look) : toPlainMark(look) };
    // A label is dropped rather than moved far from its arrow.
    let found = shiftToFreeSpot(mark, labelsAllMessages ? 1 : 0.6, taken, placed);
    found ??= shiftToFreeSpot(unlabelled, 1, taken, placed);
    if (neighbour === undefined || distance(neighbour.at, at) > MAX_MERGE_DISTANCE)
      found ??= shiftToFreeSpot(unlabelled, 3, taken, placed);
    // With no neighbour to merge into, drop the pointer, which makes the glyph smaller and lets it go anywhere.
    if (neighbour === undefined) found ??= moveToNearestFreeSpot({ ...unlabelled, pointer: null }, taken);
    if (found === null && neighbour !== undefined) {
      placed.delete(neighbour);
      waiting.unshift(mergeMessages(neighbour, [mark], scene));
    } else placed.set(found ?? unlabelled, getCoveredBoxes(found ?? unlabelled));
  }

  const marks = [...placed.keys()];
  const boxes = [...taken.boxes.map(withWordGap), ...[...placed.values()].flat()];
  const labels = placeMessageNames(marks, { ...taken, boxes }, scene);
  return marks.map((mark) => {
    const nameLabel = labels.get(mark);
    return nameLabel === undefined ? mark : { ...mark, nameLabel };
  });
}

/** Removes the messages that are not in flight any more, and leaves the others where they are. */
export function keepMessagesInFlight(marks: readonly PlacedMessage[], world: World): PlacedMessage[] {
  const getName = (envelope: ClusterEnvelope): string => formatMessageName(envelope, String);
  const inFlight = new Set(messagesInFlight(world).map(getName));
  return marks.flatMap((mark) => {
    const isKept = mark.envelopes.map((envelope) => inFlight.has(getName(envelope)));
    const [first, ...others] = mark.envelopes.filter((_, nth) => isKept[nth]);
    if (first === undefined) return [];
    return { ...mark, envelopes: [first, ...others] as const, arrows: mark.arrows.filter((_, nth) => isKept[nth]) };
  });
}
