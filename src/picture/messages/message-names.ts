import { createWeakCache } from '#base/memoize.ts';
import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { isClient } from '#engine/simulation/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import {
  getHostClearance,
  getHostPosition,
  isAreaFree,
  isOnArrow,
  isOnCut,
  type OccupiedAreas,
} from '../cluster/cluster-layout.ts';
import type { ClusterDrawContext } from '../cluster/hosts.ts';
import { FontSize } from '../layout/font-size.ts';
import { type Box, boxesOverlap, distanceToBox, expandBox } from '../layout/point.ts';
import { type FigureMark, labelAt } from '../marks/mark.ts';
import { getMessageAppearance, getMessageMeaning, getMessageName } from './message-appearance.ts';
import { doesLaneCross } from './message-lane.ts';
import {
  getAppearanceOnLane,
  getGlyphBox,
  isHeartbeat,
  listDrawnMessages,
  type MessageMoment,
  type PlacedMessage,
} from './message-layout.ts';
import { listCoveredBoxes } from './message-marks.ts';
import { findNamePosition, listPositionsAtGlyph, type NamedLane, type NamePosition } from './name-position.ts';

/**
 * Names the rounds of messages. A round is the requests of one kind that a host sends in one step, or the replies of one
 * kind that are on their way to a host together. One message of each round, its bearer, has the name beside its lane for
 * its whole flight. In a resting picture, a name stands at a glyph instead.
 */

/** A moving picture leaves out a name that would stand for less wall-clock time than this. */
export const MIN_NAME_MS = 560;
/** Words that are closer than this many px in a row read as one phrase. */
const MIN_WORD_GAP = 10;

export interface PlacedName extends NamePosition {
  readonly name: string;
  readonly envelope: ClusterEnvelope;
}

function getNamedLane(envelope: ClusterEnvelope, context: ClusterDrawContext): NamedLane {
  const { from, to, message } = envelope;
  const { label, reply } = getMessageAppearance(message);
  // A command that is too long for its glyph says more than the word "request".
  const isLongCommand = message.type === 'ClientRequest' && getAppearanceOnLane(envelope, context).label === '';
  const name = isLongCommand ? label : getMessageName(message, context.texts, context.hidden);
  return { name, from, to, hub: reply ? to : from };
}

function placeName(envelope: ClusterEnvelope, context: ClusterDrawContext): PlacedName[] {
  const named = getNamedLane(envelope, context);
  const position = findNamePosition(context.layout, named);
  return position === undefined ? [] : [{ ...position, name: named.name, envelope }];
}

/** A lost message ends early, so it comes last. Of the others the oldest wins, and then the one with the most space. */
function compareAsBearers({ envelope: a, cost }: PlacedName, { envelope: b, cost: otherCost }: PlacedName): number {
  // A leader's heartbeats and entries are often in flight together, so their names prefer different lanes.
  const byReceiver = isHeartbeat(a) ? b.to - a.to : a.to - b.to;
  return Number(a.doomed) - Number(b.doomed) || a.sentStep - b.sentStep || cost - otherCost || byReceiver;
}

const cacheIsBearer = createWeakCache<ClusterEnvelope, boolean>();

/** Judges by the moment of sending, so that the name does not pass to another message when some have arrived. */
function isBearer(envelope: ClusterEnvelope, timeline: Timeline, context: ClusterDrawContext): boolean {
  return cacheIsBearer(envelope, [context], () => {
    const { name, hub } = getNamedLane(envelope, context);
    const { reply, kind } = getMessageAppearance(envelope.message);
    const isOfRound = (other: ClusterEnvelope): boolean => {
      const lane = getNamedLane(other, context);
      const isSameKind = lane.name === name && getMessageAppearance(other.message).kind === kind;
      return isSameKind && lane.hub === hub && (other.sentStep === envelope.sentStep || (reply && !other.held));
    };

    const round = listDrawnMessages(timeline.worldAt(envelope.sentStep), context).filter(isOfRound);
    const [bearer] = round.flatMap((other) => placeName(other, context)).sort(compareAsBearers);
    return bearer !== undefined && isSameMessage(bearer.envelope, envelope);
  });
}

/** A small protocol's message has its name on its glyph, and needs no second one. */
function listUnnamed(messages: readonly PlacedMessage[], context: ClusterDrawContext): ClusterEnvelope[] {
  const labels = messages.map(({ look }) => look.label).filter(Boolean);
  const isNamed = ({ message }: ClusterEnvelope): boolean =>
    message.type === 'Telling' && labels.some((label) => label.startsWith(getMessageName(message, context.texts)));
  return messages.map(({ envelopes }) => envelopes[0]).filter((envelope) => !isNamed(envelope));
}

/** Leaves out each name that would touch an annotation, or touch or repeat an earlier name. */
function keepSeparate(names: readonly PlacedName[], annotations: readonly Box[]): PlacedName[] {
  const kept: PlacedName[] = [];
  for (const placed of names) {
    const others = [...annotations, ...kept.map(({ box }) => expandBox(box, MIN_WORD_GAP, 2))];
    const isRepetition = kept.some(({ name }) => name === placed.name);
    if (!isRepetition && !others.some((box) => boxesOverlap(box, getLetterBox(placed)))) kept.push(placed);
  }
  return kept;
}

function getLetterBox({ box }: PlacedName): Box {
  return expandBox(box, -2, -3);
}

/** Where two names compete, the older one stays, unless it is a heartbeat's. */
function comparePrecedence({ envelope: a }: PlacedName, { envelope: b }: PlacedName): number {
  return Number(isHeartbeat(a)) - Number(isHeartbeat(b)) || a.sentStep - b.sentStep;
}

export interface NameInput {
  readonly messages: readonly PlacedMessage[];
  readonly moment: MessageMoment;
  readonly context: ClusterDrawContext;
  readonly taken: OccupiedAreas;
}

/** Names the rounds whose bearers fly for long enough. Messages may pass over these names. */
export function nameMovingMessages(
  { messages, moment, context, taken }: NameInput,
  isReadable: (bearer: ClusterEnvelope) => boolean,
): PlacedName[] {
  const acknowledgesHeartbeat = (envelope: ClusterEnvelope): boolean =>
    isHeartbeat(envelope) && getMessageAppearance(envelope.message).reply;

  const names = listUnnamed(messages, context)
    .filter((envelope) => !acknowledgesHeartbeat(envelope) && isReadable(envelope))
    .filter((envelope) => isBearer(envelope, moment.timeline, context))
    .flatMap((envelope) => placeName(envelope, context))
    .sort(comparePrecedence);
  return keepSeparate(names, taken.boxes);
}

/** Names each kind of message once, right beside one of its glyphs. A name without such a place is left out. */
export function nameRestingMessages(input: NameInput): PlacedName[] {
  const { messages, moment, context } = input;
  const prominent = messages.filter(
    ({ opacity, envelopes }) => opacity === 1 && (moment.namesOnlySubject !== true || moment.isSubject?.(envelopes[0])),
  );
  const unnamed = listUnnamed(prominent, context);
  const onArrows = moment.accented?.map((envelope) => getNamedLane(envelope, context).name) ?? [];

  const names = prominent.flatMap((message) => {
    const [envelope] = message.envelopes;
    const { name } = getNamedLane(envelope, context);
    if (!unnamed.includes(envelope) || onArrows.includes(name)) return [];

    const options = listPositionsAtGlyph(getGlyphBox(message), name).map((position) => ({
      ...position,
      name,
      envelope,
    }));
    // A long command is written nowhere else, and a client's lane has no other request that it could seem to name.
    if (name === getMessageAppearance(envelope.message).label && isClient(envelope.from))
      options.push(...placeName(envelope, context));
    return options.find((option) => isUnambiguous(option, input)) ?? [];
  });

  const maxNames = context.layout.ring.detail.labelsAllMessages ? Infinity : 1;
  return keepSeparate(names, []).slice(0, maxNames);
}

/** Whether a resting name covers nothing, and is near no message of another kind and no uninvolved server. */
function isUnambiguous(placed: PlacedName, { messages, context, taken }: NameInput): boolean {
  const { name, box, envelope } = placed;
  const { layout } = context;
  const letters = getLetterBox(placed);
  if (!isAreaFree(box, taken) || isOnArrow(letters, taken) || isOnCut(letters, taken.cuts)) return false;

  const surroundings = expandBox(box, MIN_WORD_GAP, MIN_WORD_GAP / 2);
  const isInTheWay = (other: PlacedMessage): boolean => {
    const area = getNamedLane(other.envelopes[0], context).name === name ? letters : surroundings;
    return listCoveredBoxes(other).some((covered) => boxesOverlap(area, covered)) || doesLaneCross(other.lane, letters);
  };
  const isBystanderNear = (server: number): boolean =>
    server !== envelope.from &&
    server !== envelope.to &&
    distanceToBox(getHostPosition(layout, server), surroundings) < getHostClearance(server, layout.ring);
  return !layout.servers.some(isBystanderNear) && !messages.some(isInTheWay);
}

/** The name of a reply says as much of its answer as may be shown, so its meaning adds none. */
export function drawMessageName({ name, centre, envelope }: PlacedName): FigureMark {
  const meaning = getMessageMeaning(envelope, { ...getMessageAppearance(envelope.message), answer: null });
  return labelAt(centre, name, FontSize.label, { hasHalo: true, isStrong: false, className: 'message-name', meaning });
}
