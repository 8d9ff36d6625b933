import type { ClusterEnvelope, World } from '../../engine/cluster/types.ts';
import { isClient } from '../../engine/simulation/types.ts';
import { messageProgressAt, messagesInFlight } from '../../engine/simulation/world.ts';
import {
  type ClusterScene,
  isFree,
  linkBetween,
  placeOf,
  reachOf,
  roadIn,
  type Taken,
} from '../layout/cluster-scene.ts';
import {
  angleTo,
  type Box,
  boxAround,
  cheapest,
  distance,
  ORIGIN,
  overlaps,
  type Point,
  polar,
} from '../layout/point.ts';
import { aheadPath, LANE, pointOn, type Road, travelledPath } from '../layout/road.ts';
import { groupAt, labelAt, type Mark, type PathMark, signOf } from './mark.ts';
import { glyphEdge, glyphHalf, glyphMarks, glyphShape, OUTLINE, type Pointer, pointerMark } from './message-glyph.ts';
import { lookOf, type MessageLook, PLAIN } from './message-look.ts';

/** From so many messages on, each stays beside its sender. */
const CROWD = 12;
/** The arrow ahead of a message, from its edge on, px. */
const ARROW = 10;

/** One mark for a message, or for several that would touch. */
export interface MessageMark {
  readonly envelopes: readonly [ClusterEnvelope, ...ClusterEnvelope[]];
  readonly look: MessageLook;
  /** Null for messages that have neither their sender nor their receiver in common, and where there is no room for it. */
  readonly pointer: Pointer | null;
  /** Null in a crowd, in which messages do not move. */
  readonly way: { readonly road: Road; readonly progress: number } | null;
  readonly at: Point;
  readonly source: Point;
  /** Where the arrow points: to the receiver, or to the middle of several. */
  readonly target: Point;
}

/** The message around (0, 0), its arrow, and how many there are. */
export function messageParts(mark: MessageMark): Mark[] {
  const { envelopes, look, pointer, at, target } = mark;
  // A duplicate has the outline of its glyph behind it.
  const shadow = envelopes[0].copy > 0 ? [groupAt({ x: 3, y: -3 }, [glyphShape(look, OUTLINE)])] : [];
  const count = labelAt(countPlace(mark), `${envelopes.length}×`, 12, { hasHalo: true, className: 'message-count' });
  return [
    groupAt(ORIGIN, [...shadow, ...glyphMarks(look)], { className: 'message-body' }),
    ...(pointer === null ? [] : [pointerMark(look, angleTo(at, target), pointer)]),
    ...(envelopes.length > 1 ? [count] : []),
  ];
}

export const ROAD_DASHES: { readonly [kind in MessageLook['kind']]?: { readonly dash: readonly number[] } } = {
  vote: { dash: [7, 4] },
  prevote: { dash: [7, 3, 1.5, 3] },
  heartbeat: { dash: [1.5, 4] },
  snapshot: { dash: [12, 3] },
};

/** The road behind a message, whose dash tells its kind, and the road ahead if it has one. */
export function roadMarks({ way, at, look, pointer, envelopes }: MessageMark): PathMark[] {
  if (way === null || envelopes.length > 1) return [];
  const { road, progress } = way;
  const behind = signOf(travelledPath(road, progress, at), {
    stroke: 'text-2',
    thickness: 1.6,
    isRound: false,
    ...ROAD_DASHES[look.kind],
  });
  if (pointer === 'stopped') return [behind];
  return [behind, signOf(aheadPath(road, progress, at), { stroke: 'line-strong', thickness: 1.3, dash: [0.1, 5] })];
}

function countHalf({ envelopes }: MessageMark): number {
  return 4 * String(envelopes.length).length + 5;
}

/** A count stands out of the arrow's way: above or below a mark that goes to a side, else beside it. */
export function countPlace(mark: MessageMark): Point {
  const { width, height } = glyphHalf(mark.look);
  const [dx, dy] = [mark.target.x - mark.at.x, mark.target.y - mark.at.y];
  if (Math.abs(dx) > Math.abs(dy)) return { x: 0, y: (dy > 0 ? -1 : 1) * (height + 9) };
  return { x: (dx > 0 ? -1 : 1) * (width + countHalf(mark) + 2), y: 0 };
}

/** What a mark covers: the message, its arrow, and its count. */
function boxesOf(mark: MessageMark): Box[] {
  const { look, envelopes, at, target, pointer } = mark;
  const angle = angleTo(at, target);
  const { width, height } = glyphHalf(look);
  const edge = envelopes[0].copy > 0 ? 4 : 1;
  const boxes = [boxAround(at, { width: width + edge, height: height + edge })];
  if (pointer !== null) boxes.push(boxAround(polar(at, glyphEdge(look, angle) + 6, angle), { width: 6, height: 6 }));
  if (envelopes.length > 1) {
    const { x, y } = countPlace(mark);
    boxes.push(boxAround({ x: at.x + x, y: at.y + y }, { width: countHalf(mark), height: 8 }));
  }
  return boxes;
}

function touches(boxes: readonly Box[], others: readonly Box[]): boolean {
  return boxes.some((box) => others.some((other) => overlaps(box, other)));
}

/** How much of its road a message travels that a cut stops. It ends so many px before the cut, or before the middle. */
export function shareBeforeCut(road: Road, { cuts }: Taken, before: number): number {
  for (let along = 0; along < road.length; along += 6) {
    const place = pointOn(road, along / road.length);
    if (cuts.some((point) => distance(point, place) < before)) return along / road.length;
  }
  return Math.max(0, 0.5 - before / (road.length || 1));
}

/** The mark of one message where it would stand if nothing were in its way. A crowd has no time. */
function markOf(
  envelope: ClusterEnvelope,
  world: World,
  scene: ClusterScene,
  taken: Taken,
  atUs: number | null,
): MessageMark {
  const { from, to, held } = envelope;
  const look = lookOf(envelope.message);
  const isStopped = linkBetween(world, scene, from, to)?.cut === true;
  const pointer = held ? 'held' : isStopped ? 'stopped' : 'moves';
  const [at, target] = [placeOf(scene, from), placeOf(scene, to)];
  const mark: MessageMark = { envelopes: [envelope], look, pointer, way: null, at, source: at, target };
  if (atUs === null) return mark;
  const half = glyphEdge(look, angleTo(at, target)) + 3;
  const road = roadIn(scene, from, to, { half, ahead: ARROW, aside: LANE });
  // The engine loses such a message after half its time.
  const pace = isStopped ? 2 * shareBeforeCut(road, taken, half + ARROW + 4) : 1;
  const progress = Math.min(1, pace * messageProgressAt(envelope, atUs));
  return { ...mark, way: { road, progress }, at: pointOn(road, progress) };
}

function kindOf({ look: { kind, reply, answer, term } }: MessageMark): string {
  return [kind, reply, answer, term].join();
}

/** One mark for several. It shows only what is true of all of them. */
function joined(first: MessageMark, others: readonly MessageMark[], scene: ClusterScene): MessageMark {
  const envelopes = [...first.envelopes, ...others.flatMap((mark) => mark.envelopes)] as const;
  const agree = (on: (mark: MessageMark) => unknown): boolean => others.every((mark) => on(mark) === on(first));
  const receivers = [...new Set(envelopes.map(({ to }) => placeOf(scene, to)))];
  const middle = (axis: 'x' | 'y') => receivers.reduce((sum, place) => sum + place[axis], 0) / receivers.length;
  const hasDirection = receivers.length === 1 || envelopes.every(({ from }) => from === envelopes[0].from);
  const label = agree(({ look }) => look.label) ? first.look.label : '';
  const pointer = agree((mark) => mark.pointer) ? first.pointer : 'moves';
  return {
    ...first,
    envelopes,
    look: agree(kindOf) ? { ...first.look, label } : PLAIN,
    pointer: hasDirection ? pointer : null,
    target: { x: middle('x'), y: middle('y') },
  };
}

/** Joins messages of one kind and sender: in a crowd all of them, else those that touch. */
function bundled(marks: readonly MessageMark[], scene: ClusterScene): MessageMark[] {
  const bundles: { readonly key: string; readonly first: MessageMark; readonly others: MessageMark[] }[] = [];
  for (const mark of marks) {
    const { from } = mark.envelopes[0];
    const key = [from, mark.pointer, kindOf(mark), mark.way === null && isClient(from) ? '' : mark.look.label].join();
    const body = ({ at, look }: MessageMark): Box => boxAround(at, glyphHalf(look));
    const bundle = bundles.find((other) => other.key === key && overlaps(body(other.first), body(mark)));
    if (bundle === undefined) bundles.push({ key, first: mark, others: [] });
    else bundle.others.push(mark);
  }
  return bundles.flatMap(({ first, others }) => {
    const mark = others.length === 0 ? first : joined(first, others, scene);
    if (mark.way !== null) return [mark];
    const reach = reachOf(first.envelopes[0].from, scene.ring);
    // The middle of the neighbours on both sides is the sender itself, so each of them gets a mark of its own.
    const isAround =
      distance(mark.at, mark.target) < reach + 40 && others.some(({ target }) => target !== first.target);
    if (isAround) {
      const all = [first, ...others];
      return [...scene.places.values()].flatMap((place) =>
        bundled(
          all.filter(({ target }) => target === place),
          scene,
        ),
      );
    }
    const angle = angleTo(mark.at, mark.target);
    return [{ ...mark, at: polar(mark.at, reach + glyphEdge(mark.look, angle) + 6, angle) }];
  });
}

const STEPS = [0, 4, -4, 9, -9, 15, -15, 22, -22, 30, -30, 40, -40];
/** How far a mark may make way, ahead and to its right, px. It leaves its lane last, and rather to the right than to the left. */
const SHIFTS = STEPS.flatMap((ahead) =>
  STEPS.map((right) => ({ ahead, right, cost: Math.abs(ahead) + Math.max(2 * right, -3 * right) })),
).sort((a, b) => a.cost - b.cost);

/** The mark at the nearest free place. `stride` multiplies how far it may go. */
function shifted(mark: MessageMark, stride: number, taken: Taken, others: readonly Box[]): MessageMark | null {
  const angle = angleTo(mark.at, mark.target);
  for (const { ahead, right } of SHIFTS) {
    const moved = { ...mark, at: polar(polar(mark.at, stride * ahead, angle), stride * right, angle + Math.PI / 2) };
    // Beside or behind its receiver, it would seem to come from somewhere else.
    if (mark.pointer !== null && Math.cos(angleTo(moved.at, mark.target) - angleTo(mark.source, mark.target)) < 0.2)
      continue;
    const boxes = boxesOf(moved);
    if (!touches(boxes, others) && boxes.every((box) => isFree(box, taken))) return moved;
  }
  return null;
}

/** A mark without a place joins another that is at most so far away, px. */
const NEAR = 60;

/** The marks of all messages on their way. None covers another, or anything that is taken. */
export function messageMarks(world: World, scene: ClusterScene, atUs: number, taken: Taken): MessageMark[] {
  const messages = messagesInFlight(world).filter(({ from, to }) => scene.places.has(from) && scene.places.has(to));
  const wishes = messages.map((envelope) =>
    markOf(envelope, world, scene, taken, messages.length >= CROWD ? null : atUs),
  );
  const placed = new Map<MessageMark, Box[]>();
  const waiting = bundled(wishes, scene);
  for (let mark = waiting.shift(); mark !== undefined; mark = waiting.shift()) {
    const { at, look } = mark;
    const others = [...placed.values()].flat();
    const neighbour = cheapest([...placed.keys()], (other) => distance(other.at, at));
    const wordless = { ...mark, look: { ...look, label: '' } };
    let found = shifted(mark, 1, taken, others);
    if (look.label !== '') found ??= shifted(mark, 1.6, taken, others) ?? shifted(wordless, 1, taken, others);
    if (neighbour === undefined || distance(neighbour.at, at) > NEAR) found ??= shifted(wordless, 3, taken, others);
    // The only mark has none to join. Without its arrow it is smaller, and may stand anywhere.
    for (const stride of neighbour === undefined ? [2, 4, 7] : []) {
      found ??= shifted({ ...wordless, pointer: null }, stride, taken, others);
    }
    if (found === null && neighbour !== undefined) {
      placed.delete(neighbour);
      waiting.unshift(joined(neighbour, [mark], scene));
    } else placed.set(found ?? wordless, boxesOf(found ?? wordless));
  }
  return [...placed.keys()];
}
