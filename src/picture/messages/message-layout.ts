import { groupBy } from '#base/arrays.ts';
import { clamp } from '#base/clamp.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { createWeakCache } from '#base/memoize.ts';
import type { ClusterEnvelope, ClusterSpec, World } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { type DrawnMoment, getDrawnProgress } from '#timeline/playback/message-progress.ts';
import { isDriven, isScaffoldingMessage } from '#timeline/scaffolding.ts';
import { isLeftoverVoteRequest } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';
import {
  type ClusterLayout,
  findConnectedGroups,
  getAreasOccupiedByHosts,
  getHostLabelAreas,
  getLinkBetween,
  isAreaFree,
  orderServersOnRing,
} from '../cluster/cluster-layout.ts';
import type { ClusterDrawContext } from '../cluster/hosts.ts';
import { findIsland } from '../cluster/islands.ts';
import {
  angleTo,
  type Box,
  boxAround,
  boxesOverlap,
  distanceToBox,
  expandBox,
  minBy,
  type Point,
} from '../layout/point.ts';
import {
  DEFAULT_MESSAGE_APPEARANCE,
  getMessageAppearance,
  getPayloadAppearance,
  type MessageAppearance,
  toPlainMark,
  withoutLabel,
} from './message-appearance.ts';
import { getGlyphEdgeDistance, getGlyphHalfSize, type MessagePointerKind } from './message-glyph.ts';
import { getMessageLane, type MessageLane } from './message-lane.ts';
import { getPointOnPath } from './message-path.ts';

/**
 * Places the messages in flight. A message's position depends only on its lane and the time, so messages may pass over
 * each other. The others affect only how much of it is drawn.
 */

/** With more messages than this, each is a small mark without words or a line ahead. */
const MAX_DETAILED_MESSAGES = 20;
/** Nine candidates send 72 requests. Well beyond that, each lane has one stack that stands still. */
const MAX_FLYING_MESSAGES = 96;
/** In a crowd, a lane with less than this for each of its messages has such a stack too. In px. */
const MIN_LANE_PER_MESSAGE = 32;
/** How many messages any lane shows one by one, even a phone's short ones. */
const MIN_LANE_CAPACITY = 3;
const MAX_EQUAL_NAMES = 3;
const ARROWHEAD_REACH = 10;
/** On a shorter lane, a reply would pile onto the accented arrow of its request and that arrow's label. */
const MIN_LANE_FOR_REPLY = 48;
const FLOOD_PROGRESS = 0.3;

/** The glyphs for which there is space at both ends of a lane. A small protocol writes its names on them. */
const TYPICAL_GLYPH = { ...DEFAULT_MESSAGE_APPEARANCE, label: 'x=1' };
const TYPICAL_PROTOCOL_GLYPH = { ...DEFAULT_MESSAGE_APPEARANCE, label: 'PREPARE 1' };
/** That space takes at most this share of a lane at each end. */
const MAX_INSET_SHARE = 0.3;
/** A message starts this far along its lane, where the lanes of a broadcast have spread out. */
const DEPARTURE_DISTANCE = 32;
/** Keeps a glyph and the cross in front of it clear of a cut's sign. */
const DISTANCE_TO_CUT = 26;
/** Puts that cross on the shore. */
const DISTANCE_TO_SHORE = 10;

/** A heartbeat whose flight takes less wall-clock time than this fades, down to `MIN_OPACITY`. */
const UNHURRIED_FLIGHT_MS = 600;
const MIN_OPACITY = 0.3;

export interface MessageEmphasis {
  /** The messages that the moment is about are on top. */
  readonly isSubject?: (envelope: ClusterEnvelope) => boolean;
  /** Those that would distract from it are small and faint, and show no words or answer. */
  readonly isAside?: (envelope: ClusterEnvelope) => boolean;
  /** Leaves those out altogether, unless they are held. */
  readonly omitsAside?: boolean;
  /** The delivered messages that get an accented arrow. The replies to their sender need no arrow of their own. */
  readonly accented?: readonly ClusterEnvelope[];
  /** Set beside accented arrows, whose label other names would compete with. */
  readonly namesOnlySubject?: boolean;
}

/** The moment whose messages are drawn. */
export interface MessageMoment extends DrawnMoment, MessageEmphasis {
  readonly timeline: Timeline;
  readonly world: World;
  /** Virtual µs per wall-clock ms while the picture moves. Undefined at rest. */
  readonly usPerMs?: number | undefined;
}

/** One message, or a stack of those that are at the same place on a lane or are stopped by the same cut. */
export interface PlacedMessage {
  readonly envelopes: readonly [ClusterEnvelope, ...ClusterEnvelope[]];
  readonly look: MessageAppearance;
  readonly pointer: MessagePointerKind | null;
  readonly lane: MessageLane;
  /** The position as a share of the lane, and as a point. */
  readonly fraction: number;
  readonly at: Point;
  readonly hasLineAhead: boolean;
  readonly opacity: number;
}

const cacheMessages = createWeakCache<World, readonly ClusterEnvelope[]>();

export function listDrawnMessages(
  world: World,
  { layout, spec, omits, hidden }: ClusterDrawContext,
): readonly ClusterEnvelope[] {
  const omitsVotes = omits?.includes('votes') === true;
  const isDrawn = (envelope: ClusterEnvelope): boolean => {
    const { from, to, message } = envelope;
    // A message has the colour of its sender's term.
    if (hidden.term.includes(from)) return false;
    // A heartbeat is in plain sight until the steering command begins that will drop it.
    if (isScaffoldingMessage(spec, envelope) && isDriven(spec, world)) return false;
    if (isLeftoverVoteRequest(spec, world, envelope)) return false;
    return layout.places.has(from) && layout.places.has(to) && !(omitsVotes && message.type.startsWith('RequestVote'));
  };
  return cacheMessages(world, [layout, spec, omitsVotes, hidden], () => messagesInFlight(world).filter(isDrawn));
}

export function isCrowd(messages: readonly ClusterEnvelope[]): boolean {
  return messages.length > MAX_DETAILED_MESSAGES;
}

export function isFlood(messages: readonly ClusterEnvelope[]): boolean {
  return messages.length > MAX_FLYING_MESSAGES;
}

export function getGlyphBox({ at, look }: PlacedMessage): Box {
  return boxAround(at, getGlyphHalfSize(look));
}

/** Returns the messages that are too close to the others on their lane to be told apart. */
function findJammedMessages(messages: readonly ClusterEnvelope[], layout: ClusterLayout): ReadonlySet<ClusterEnvelope> {
  if (isFlood(messages)) return new Set(messages);
  if (!isCrowd(messages)) return new Set();

  // A held message stays where the user has stopped it.
  const moving = messages.filter(({ held }) => !held);
  const jammedLanes = groupBy(moving, ({ from, to }) => `${from} ${to}`).filter((lane) => {
    const [{ from, to }] = lane;
    const capacity = getMessageLane(layout, from, to).length / MIN_LANE_PER_MESSAGE;
    return lane.length > Math.max(MIN_LANE_CAPACITY, capacity);
  });
  return new Set(jammedLanes.flat());
}

/** Returns the messages in flight, the most important one first. It belongs on top of the others. */
export function layOutMessages(moment: MessageMoment, context: ClusterDrawContext): PlacedMessage[] {
  const messages = listDrawnMessages(moment.world, context);
  const jammed = findJammedMessages(messages, context.layout);

  const stacks = new Map<string, { envelopes: [ClusterEnvelope, ...ClusterEnvelope[]]; fraction: number }>();
  for (const envelope of messages.filter((each) => !isOmitted(each, moment, context.layout))) {
    const fraction = jammed.has(envelope) ? FLOOD_PROGRESS : getFractionOfLane(envelope, moment, context);
    const isStopped = !envelope.held && isCut(envelope, moment.world, context.layout);
    const key = `${envelope.from} ${envelope.to} ${isStopped ? 'stopped' : fraction}`;
    const stack = stacks.get(key);
    if (stack === undefined) stacks.set(key, { envelopes: [envelope], fraction });
    // A heartbeat does not speak for the entries that are stopped with it.
    else if (isStopped && isHeartbeat(stack.envelopes[0]) && !isHeartbeat(envelope)) stack.envelopes.unshift(envelope);
    else stack.envelopes.push(envelope);
  }

  const placed = [...stacks.values()].map((stack) => placeStack(stack, moment, context));
  placed.sort((a, b) => getRank(a, moment) - getRank(b, moment) || a.envelopes[0].sentStep - b.envelopes[0].sentStep);

  const isAtRest = moment.usPerMs === undefined;
  if (isCrowd(messages)) {
    const withoutLines = placed.map((message) => ({ ...message, hasLineAhead: false }));
    if (!isAtRest || !messages.some((envelope) => moment.isSubject?.(envelope)))
      return keepFirstLabel(withoutLines, false);

    const [subject, ...others] = keepFirstLabel(withoutLines, true);
    return subject === undefined ? [] : [...dropCoveredLabels([subject], moment, context), ...others];
  }
  if (!context.layout.ring.detail.labelsAllMessages)
    return isAtRest ? dropCoveredLabels(keepFirstLabel(placed, true), moment, context) : placed.map(labelOneOfRound);
  if (!isAtRest) return placed;

  const named = placed.map((message) =>
    repeatsBroadcastName(message.envelopes[0], messages, context)
      ? { ...message, look: withoutLabel(message.look) }
      : message,
  );
  return dropCoveredLabels(named, moment, context);
}

/**
 * Whether a message would repeat the name of a small protocol's broadcast to many. At rest, that is named once, on its
 * longest lane.
 */
export function repeatsBroadcastName(
  envelope: ClusterEnvelope,
  inFlight: readonly ClusterEnvelope[],
  context: ClusterDrawContext,
): boolean {
  if (envelope.message.type !== 'Telling') return false;

  const { label } = getAppearanceOnLane(envelope, context);
  const alike = inFlight.filter(
    (other) => other.sentStep === envelope.sentStep && getAppearanceOnLane(other, context).label === label,
  );
  return (
    alike.length > MAX_EQUAL_NAMES &&
    envelope !== minBy(alike, ({ from, to }) => -getMessageLane(context.layout, from, to).length)
  );
}

function isOmitted(
  envelope: ClusterEnvelope,
  { omitsAside, isAside, accented = [] }: MessageEmphasis,
  layout: ClusterLayout,
): boolean {
  if (omitsAside !== true || envelope.held) return false;

  const { from, to } = envelope;
  const isOnWayBack = accented.some((request) => request.from === to && request.to === from);
  return isAside?.(envelope) === true || (isOnWayBack && getMessageLane(layout, from, to).length < MIN_LANE_FOR_REPLY);
}

/** Returns a message's sort key: the subject comes first, then requests, replies and heartbeats. */
function getRank({ envelopes, look }: PlacedMessage, { isSubject }: MessageMoment): number {
  const isOther = isSubject === undefined || !envelopes.some(isSubject);
  return 4 * Number(isOther) + 2 * Number(look.kind === 'heartbeat') + Number(look.reply);
}

/** Makes plain marks of all messages, or of all but the first. */
function keepFirstLabel(messages: readonly PlacedMessage[], keepsFirst: boolean): PlacedMessage[] {
  return messages.map((message, index) =>
    keepsFirst && index === 0 ? message : { ...message, look: toPlainMark(message.look) },
  );
}

/**
 * Drops a message's label unless it carries entries to the first follower. In motion the first message keeps changing,
 * whereas this one keeps its label all the way.
 */
function labelOneOfRound(message: PlacedMessage): PlacedMessage {
  const { from, to } = message.envelopes[0];
  const firstFollower = from === 1 ? 2 : 1;
  const keepsLabel = message.look.kind === 'append' && !message.look.reply && to === firstFollower;
  return keepsLabel ? message : { ...message, look: toPlainMark(message.look) };
}

/** Drops each label that, at rest, would cover another message, a disc or an accented arrowhead. */
function dropCoveredLabels(
  messages: readonly PlacedMessage[],
  { accented = [] }: MessageEmphasis,
  { layout, spec }: ClusterDrawContext,
): PlacedMessage[] {
  // A small protocol's message is nothing without its name.
  const discs = isSmallProtocol(spec) ? [] : getAreasOccupiedByHosts(layout).circles;
  const arrowheads = isSmallProtocol(spec) ? [] : accented.map(({ from, to }) => getMessageLane(layout, from, to).end);

  const above: PlacedMessage[] = [];
  for (const message of messages) {
    const words = expandBox(getGlyphBox(message), -2);
    // A label that repeats another also gives way to the messages below it.
    const isRepeated = above.some(({ look }) => look.label === message.look.label);
    const obstacles = isRepeated ? messages.filter((other) => other !== message && other.look.label === '') : [];
    const overlaps =
      [...above, ...obstacles].some((other) => boxesOverlap(words, getGlyphBox(other))) ||
      discs.some((disc) => distanceToBox(disc, words) < disc.radius) ||
      arrowheads.some((point) => distanceToBox(point, words) < ARROWHEAD_REACH);
    above.push(overlaps ? { ...message, look: withoutLabel(message.look) } : message);
  }
  return above;
}

export function isHeartbeat({ message }: ClusterEnvelope): boolean {
  return getMessageAppearance(message).kind === 'heartbeat';
}

function isCut({ from, to }: ClusterEnvelope, world: World, layout: ClusterLayout): boolean {
  return getLinkBetween(world, layout, from, to)?.cut === true;
}

function placeStack(
  { envelopes, fraction }: Pick<PlacedMessage, 'envelopes' | 'fraction'>,
  { timeline, world, usPerMs = 0, isAside, accented = [] }: MessageMoment,
  context: ClusterDrawContext,
): PlacedMessage {
  const [{ from, to, roadUs }] = envelopes;
  const lane = getMessageLane(context.layout, from, to);

  let pointer: PlacedMessage['pointer'] = null;
  if (envelopes.every(({ held }) => held)) pointer = 'held';
  else if (isCut(envelopes[0], world, context.layout)) pointer = 'stopped';

  // A message that ends at its sender's shore has no room for words.
  const isLost =
    pointer === 'stopped' || envelopes.some((each) => getCutAhead(each, timeline, context.layout) !== null);
  const look = isLost
    ? toPlainMark(getAppearanceOnLane(envelopes[0], context))
    : getCommonAppearance(envelopes, context);

  const mayFade = look.kind === 'heartbeat' && pointer !== 'held' && usPerMs > 0;
  const opacity = mayFade ? clamp(roadUs / usPerMs / UNHURRIED_FLIGHT_MS, MIN_OPACITY, 1) : 1;

  const at = getPointOnPath(lane, fraction);
  const isFaint = isAside !== undefined && envelopes.every(isAside);
  const isOnWayBack = look.reply && accented.some((request) => request.from === to);
  const hasLineAhead = pointer !== 'stopped' && !isFaint && !isOnWayBack;
  const placed = { envelopes, look, pointer, lane, fraction, at, hasLineAhead, opacity };
  return isFaint ? { ...placed, look: { ...toPlainMark(look), answer: null }, opacity: MIN_OPACITY } : placed;
}

const cacheAppearance = createWeakCache<ClusterEnvelope, MessageAppearance>();

/**
 * Returns how a message looks on its lane. It does without its words if, anywhere on its way, they would cover those of
 * a host or leave the picture.
 */
export function getAppearanceOnLane(envelope: ClusterEnvelope, context: ClusterDrawContext): MessageAppearance {
  return cacheAppearance(envelope, [context], () => {
    const look = getPayloadAppearance(envelope.message, context);
    if (look.label === '') return look;

    const lane = getMessageLane(context.layout, envelope.from, envelope.to);
    const inset = getInset(lane, context.spec);
    const way = [inset, MAX_INSET_SHARE, 0.5, 1 - MAX_INSET_SHARE, 1 - inset].map((share) =>
      getPointOnPath(lane, share),
    );
    const hostLabels = getHostLabelAreas(context.layout);
    const fits = way.every((point) => isAreaFree(boxAround(point, getGlyphHalfSize(look)), hostLabels));
    return fits ? look : withoutLabel(look);
  });
}

/** Returns the look of a stack, which shows only what all its messages have in common. */
function getCommonAppearance(
  [first, ...others]: PlacedMessage['envelopes'],
  context: ClusterDrawContext,
): MessageAppearance {
  let common = getAppearanceOnLane(first, context);
  for (const other of others) {
    const look = getAppearanceOnLane(other, context);
    const isSameKind = (['kind', 'reply', 'answer', 'term'] as const).every((part) => look[part] === common[part]);
    if (!isSameKind) return DEFAULT_MESSAGE_APPEARANCE;
    if (look.label !== common.label) common = withoutLabel(common);
  }
  return common;
}

/** Returns the share of a lane at each end that its messages do not travel. */
function getInset({ start, end, length }: MessageLane, spec: ClusterSpec): number {
  const glyph = isSmallProtocol(spec) ? TYPICAL_PROTOCOL_GLYPH : TYPICAL_GLYPH;
  return Math.min(MAX_INSET_SHARE, getGlyphEdgeDistance(glyph, angleTo(start, end)) / length);
}

/** Returns where a message is, as a share of its lane. */
export function getFractionOfLane(
  envelope: ClusterEnvelope,
  moment: Omit<MessageMoment, 'world'>,
  { layout, spec }: ClusterDrawContext,
): number {
  const lane = getMessageLane(layout, envelope.from, envelope.to);
  const inset = getInset(lane, spec);
  const progress = getDrawnProgress(moment.timeline, moment, envelope);

  const cut = getCutAhead(envelope, moment.timeline, layout);
  const departure = Math.max(inset, Math.min(MAX_INSET_SHARE, DEPARTURE_DISTANCE / lane.length));
  if (cut === null) return departure + progress * (1 - inset - departure);

  // The engine drops the message after half its latency, and by then it has reached the cut.
  const start = Math.min(departure, cut / 2);
  return start + Math.min(1, 2 * progress) * (cut - start);
}

const cacheCut = createWeakCache<ClusterEnvelope, number | null>();

function getCutAhead(envelope: ClusterEnvelope, timeline: Timeline, layout: ClusterLayout): number | null {
  return envelope.doomed ? cacheCut(envelope, [layout], () => findCutAhead(envelope, timeline, layout)) : null;
}

/**
 * Returns the share of its lane that a message travels before a cut stops it, or null if it was not sent into one. The
 * links at the time of sending decide, so that it keeps its speed if the cut heals meanwhile.
 */
function findCutAhead(
  { from, to, sentStep }: ClusterEnvelope,
  timeline: Timeline,
  layout: ClusterLayout,
): number | null {
  const world = timeline.worldAt(sentStep);
  const isOpen = (a: number, b: number): boolean => getLinkBetween(world, layout, a, b)?.cut !== true;
  // The layout cannot look up the links from before a server joined.
  if (world.hosts.length !== layout.hostIndex.size || isOpen(from, to)) return null;

  const groups = findConnectedGroups(layout.servers, isOpen);
  const hasSameSeats = orderServersOnRing(layout.servers, groups).join() === layout.order.join();
  const layoutAtSending = isDeepEqual(groups, layout.groups) ? layout : { ...layout, groups };
  const island = hasSameSeats && !isClient(to) ? findIsland(layoutAtSending, from) : undefined;

  const { points, length } = getMessageLane(layout, from, to);
  // A single cut link has its sign in the middle.
  if (island === undefined || island.servers.includes(to)) return Math.max(0, 0.5 - DISTANCE_TO_CUT / length);

  const shore = points.findIndex((point) => island.getDepth(point) < 0);
  return Math.max(0, (shore < 0 ? 1 : (shore - 0.5) / (points.length - 1)) - DISTANCE_TO_SHORE / length);
}
