import { weakMemoize } from '#base/memoize.ts';
import { formatFixedMs, formatMs } from '#base/time.ts';
import type { WireMessage } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import type { HostNamer } from '#texts/types.ts';
import { getHostEventTimes } from '#timeline/history/lane-times.ts';
import { listMessageTransits, type MessageTransit } from '#timeline/history/message-transits.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { captionAt, type FigureInput, listLaneAddresses, verticalLine } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import {
  type Box,
  boxAround,
  boxesOverlap,
  interpolatePoint,
  minBy,
  ORIGIN,
  type Point,
  segmentCrossesBox,
} from '../layout/point.ts';
import { estimateMaxTextWidth, estimateTextWidth } from '../layout/text-metrics.ts';
import {
  type Figure,
  type FigureMark,
  groupAt,
  omitMarks,
  roundToTenth,
  type ShapeStyle,
  withMeaning,
} from '../marks/mark.ts';
import { getMessageAppearance, getMessageName, getPayloadAppearance } from '../messages/message-appearance.ts';
import { flattenRequest } from '../requests/row-marks.ts';
import { drawLanes, truncateLineAtCut } from './lanes.ts';
import {
  buildDensityBarsPath,
  buildDotsPath,
  clipMessageLine,
  createSpaceTimeGeometry,
  formatMessageLinePath,
  getLaneY,
  getTimeAtFraction,
  getTimeAxisTicks,
  type MessageLine,
  type SpaceTimeGeometry,
  TRACK_HEIGHT,
  timeToX,
  toMessageLine,
  type VisibleStepRange,
} from './layout.ts';
import {
  countWantedTracks,
  drawRequestLanes,
  findRequestY,
  type PlacedRequest,
  placeRequests,
} from './request-lanes.ts';
import { type DiagramEventDot, layOutEventDots } from './stamps.ts';
import { drawTimeBars, findBarsEndUs, type TimeBarsInput } from './time-bars.ts';
import { getScriptScale, LINEAR_SCALE, type TimeScale } from './time-scale.ts';

const DEFAULT_WIDTH = 760;
const LANE_HEIGHT = 52;
const TIGHT_LANE_GAP = 20;
const LANE_LABEL_GAP = 16;
const LABEL_LINE_GAP = 6;
const MIN_LABELLED_LINE_HEIGHT = 20;
const TICK_LABEL_OFFSET = 12;
const NOTES_OFFSET = 36;
const NOTE_LINE_HEIGHT = 17;

/** The run that a diagram shows, up to `step` and `atUs`. */
type DiagramSource = TimeBarsInput &
  Pick<FigureInput, 'stamps' | 'keptMessages'> & {
    /** If there are any, the messages that do not concern them are faint. */
    readonly followedServers?: readonly number[] | undefined;
  };

/** The diagram's marks, plus the geometry of messages and events, which the page needs for highlighting and clicks. */
export interface SpaceTimeDrawing {
  readonly marks: readonly FigureMark[];
  /** Drawn on top of everything, including the page's highlights. */
  readonly labels: readonly FigureMark[];
  readonly slants: readonly MessageLine[];
  readonly stations: readonly DiagramEventDot[];
  /** `drawRequestLanes` draws these, because they follow the cursor. */
  readonly requests: readonly PlacedRequest[];
}

/** What a small protocol stresses: lines below the diagram's labels, and tags above everything. */
export interface DiagramAccents {
  readonly lines: readonly FigureMark[];
  readonly tags: readonly FigureMark[];
}

/** Cached per geometry and message, because during playback the geometry and most messages stay the same. */
const getMessageLineCache = weakMemoize((geometry: SpaceTimeGeometry) =>
  weakMemoize((passage: MessageTransit) => toMessageLine(geometry, passage)),
);

/**
 * Draws a space-time diagram: one lane per server and client, time running to the right, and messages as slanted lines.
 */
export function drawSpaceTimeDiagram(
  source: DiagramSource,
  geometry: SpaceTimeGeometry,
  stretch: VisibleStepRange,
  labelsRequests = false,
): SpaceTimeDrawing {
  const { timeline, step, atUs, name, stamps, texts } = source;
  const until = Math.min(geometry.right, timeToX(geometry, atUs));
  const stations = name.isSmallProtocol === true || stamps !== 'none' ? layOutEventDots(geometry, source, stretch) : [];

  const laneChanges = timeline.laneChanges.filter((change) => change.step <= step);
  const cutChanges = timeline.cutChanges.filter((change) => change.step <= step);
  const bars = drawTimeBars(source, geometry, stretch);
  const requests = stretch.passages === null ? [] : placeRequests(timeline, step, geometry);
  const busyClients = requests.map(({ client }) => client);
  const history = { laneChanges, cutChanges, endUs: atUs, barHeight: bars?.height, busyClients };
  const [lanes, signs] = drawLanes(geometry, history, texts.spacetime);
  const toLine = (passage: MessageTransit): MessageLine => {
    const requestY = findRequestY(requests, passage.envelope);
    return requestY === undefined ? getMessageLineCache(geometry)(passage) : toMessageLine(geometry, passage, requestY);
  };
  const slants = (stretch.passages ?? [])
    .map(toLine)
    .flatMap((slant) => clipMessageLine(truncateLineAtCut(slant, geometry, history), geometry.left, until) ?? []);

  const layer = (className: string, inside: readonly FigureMark[]): FigureMark =>
    groupAt(ORIGIN, inside, { className });
  const marks = [
    layer('st-axis', withMeaning('decoration', axisMarks(geometry, texts))),
    ...(bars?.backdrop ?? []),
    layer('st-lanes', lanes),
    layer(
      'st-slants',
      stretch.passages === null ? drawDensityBars(geometry, source) : drawMessageLines(slants, source),
    ),
    layer('st-commits', withMeaning({ kind: 'commitDot' }, commitMarks(geometry, stretch, source))),
  ];
  if (bars !== null) marks.push(layer('st-bars', bars.bars));

  const getLabel = (message: WireMessage): string | null => getLineLabel(message, source, labelsRequests);
  const followed = slants.filter((slant) => isFollowed(slant, source));
  const words = [
    ...signs,
    ...(bars?.labels ?? []),
    ...drawMessageLabels(geometry, followed, stations, bars?.labelBoxes ?? [], getLabel),
  ];
  const labels = [
    layer('st-words', withMeaning({ kind: 'messageLine' }, words)),
    layer('st-stamps', stations.map(drawEventDot)),
  ];
  return { marks, labels, slants, stations, requests };
}

/** Separates the labels that a cursor at `x` crosses from the rest, so that they can be drawn on top of it. */
export function splitLabelsAtCursor(labels: readonly FigureMark[], x: number): Record<'below' | 'above', FigureMark[]> {
  const words = labels.flatMap((layer) => (layer.kind === 'group' ? layer.marks : []));
  const cut = words.filter(
    (mark) =>
      mark.kind === 'text' &&
      mark.anchor === 'middle' &&
      Math.abs(mark.x - x) < estimateTextWidth(mark.text, mark.size) / 2,
  );
  return {
    below: omitMarks(labels, (mark) => cut.includes(mark)),
    above: cut.map((mark) => ({ ...mark, hasHalo: true })),
  };
}

export function chooseTimeScale(timeline: Timeline, name: HostNamer): TimeScale {
  return name.script === undefined ? LINEAR_SCALE : getScriptScale(timeline);
}

/** Returns the x at which the lanes start, to the right of the longest name. */
export function computeLaneStartX(names: readonly string[]): number {
  return Math.ceil(Math.max(...names.map((name) => estimateMaxTextWidth(name, FontSize.name)))) + 22;
}

export function drawLaneLabel(geometry: SpaceTimeGeometry, address: number, name: string): FigureMark {
  const size = geometry.laneGap < TIGHT_LANE_GAP ? FontSize.caption : FontSize.name;
  return captionAt(geometry.left - LANE_LABEL_GAP, getLaneY(geometry, address), name, {
    size,
    meaning: { kind: 'lane', server: address },
    anchor: 'end',
    ink: 'text',
    isStrong: true,
  });
}

/** Padding between the last event and the right edge, in px. */
const RIGHT_PADDING = 12;
/** Minimum time span, so that the axis is visible even before any event. */
const MIN_SPAN_US = 1000;
/** Above this number of events, individual lines are unreadable and density bars are drawn instead. */
const MAX_DRAWN_EVENTS = 1500;

/**
 * Returns the time at which an exported diagram ends. Bars that still last at the moment get up to half of the width.
 */
function findFigureEndUs(subject: FigureInput): number {
  const { recording, hidden, name, atUs, fromUs } = subject;
  if (recording !== undefined) return recording.last.atUs;
  if (hidden.outcomes || name.script !== undefined) return atUs;
  // The comparison of two timestamps stands after the moment.
  if (name.isSmallProtocol === true && subject.stamps !== 'none') return atUs + Math.round((atUs - fromUs) / 2);
  return Math.min(findBarsEndUs(subject), atUs + (atUs - fromUs));
}

/** Builds a standalone space-time figure of the time range that leads up to a moment. */
export function buildSpaceTimeFigure(
  subject: FigureInput,
  drawAccents?: (geometry: SpaceTimeGeometry, picture: SpaceTimeDrawing) => DiagramAccents,
): Figure {
  const { timeline, step, atUs, fromUs, name, texts, room = DEFAULT_WIDTH } = subject;
  const addresses = listLaneAddresses(subject);
  const left = computeLaneStartX(addresses.map((address) => name(address))) + 8;
  const scale = chooseTimeScale(timeline, name);
  const startUs = scale.toAxis(fromUs);
  const lengthUs = Math.max(MIN_SPAN_US, scale.toAxis(findFigureEndUs(subject)) - startUs);
  const window = { fromUs: startUs, spanUs: Math.ceil((lengthUs * room) / (room - RIGHT_PADDING)) };
  const tracks = addresses.map((address) => countWantedTracks(timeline.spec, address));
  const height = tracks.reduce((sum, count) => sum + LANE_HEIGHT + Math.max(0, count - 1) * TRACK_HEIGHT, 60);
  const size = { width: left + room, height };
  const geometry = { ...createSpaceTimeGeometry(size, addresses, window, 0, undefined, tracks), left, scale };

  const fromStep = timeline.index.stepAt(fromUs);
  const passages = step - fromStep > MAX_DRAWN_EVENTS ? null : listMessageTransits(timeline, fromStep, step);
  const captions = [
    name.isSmallProtocol === true ? texts.spacetime.protocolLegend : texts.spacetime.legend,
    ...(passages === null ? [texts.figureLabels.bars(step - fromStep)] : []),
  ].flatMap((caption) =>
    estimateMaxTextWidth(caption, FontSize.caption) <= room ? caption : caption.split(/(?<=[.;:，：。]) */),
  );

  const picture = drawSpaceTimeDiagram(subject, geometry, { fromStep, toStep: step, passages });
  const accents = drawAccents?.(geometry, picture);
  const marks = [
    ...picture.marks,
    ...(accents?.lines ?? []),
    ...picture.labels,
    ...drawRequestLanes(subject, geometry, picture.requests).map(flattenRequest),
    ...(accents?.tags ?? []),
    ...addresses.map((address) => drawLaneLabel(geometry, address, name(address))),
    ...captions.map((caption, position) =>
      captionAt(left, geometry.bottom + NOTES_OFFSET + position * NOTE_LINE_HEIGHT, caption, { meaning: 'decoration' }),
    ),
  ];
  const times = texts.spacetime.now(`${formatFixedMs(fromUs)}–${formatFixedMs(atUs)}`);
  const title = texts.shell.spaceTime + (name.script === undefined ? texts.common.signs.part + times : '');
  return { title, width: geometry.right + 8, height: geometry.bottom + 30 + captions.length * 18, marks };
}

/** Width of a density bar, in px. */
const BAR_WIDTH = 3;

/** Draws a histogram of events above each lane, for ranges too dense to show individual events. */
function drawDensityBars(geometry: SpaceTimeGeometry, { timeline, atUs }: DiagramSource): FigureMark[] {
  const times = getHostEventTimes(timeline);
  const { addresses, left, right, window, scale } = geometry;
  const bucketCount = Math.max(1, Math.floor((right - left) / BAR_WIDTH));
  const passed = Math.floor(((scale.toAxis(atUs) - window.fromUs) / window.spanUs) * bucketCount);
  const edgesUs = Array.from({ length: bucketCount + 1 }, (_, edge) => getTimeAtFraction(geometry, edge / bucketCount));
  const counts = addresses.map((address) =>
    times.countPerBucket(address, edgesUs).map((count, bucket) => (bucket < passed ? count : 0)),
  );
  const maxCount = Math.max(1, ...counts.map((lane) => Math.max(...lane)));
  const d = addresses
    .map((address, lane) => buildDensityBarsPath(geometry, address, counts[lane] ?? [], maxCount))
    .join('');
  return [{ kind: 'path', d, stroke: 'text-3', thickness: 2, meaning: { kind: 'density' } }];
}

interface Tick {
  readonly x: number;
  readonly label: string;
}

/** Lines that begin closer together than this many px share a tick. */
const MIN_LINE_TICK_GAP = 36;

function listTicks(geometry: SpaceTimeGeometry, texts: FigureInput['texts']): Tick[] {
  const { lineStarts } = geometry.scale;
  if (lineStarts === undefined)
    return getTimeAxisTicks(geometry).map((us, index) => ({
      x: timeToX(geometry, us),
      label: texts.spacetime.tick(formatMs(us), index === 0),
    }));

  const groups: { x: number; first: number; last: number }[] = [];
  for (const { line, atUs } of lineStarts) {
    const x = timeToX(geometry, atUs);
    if (x < geometry.left || x > geometry.right) continue;

    const previous = groups.at(-1);
    if (previous !== undefined && x - previous.x < MIN_LINE_TICK_GAP) previous.last = line;
    else groups.push({ x, first: line, last: line });
  }
  return groups.map(({ x, first, last }, index) => {
    const lines = first === last ? String(first) : `${first}–${last}`;
    return { x, label: index === 0 ? texts.transport.line(lines) : lines };
  });
}

function axisMarks(geometry: SpaceTimeGeometry, texts: FigureInput['texts']): FigureMark[] {
  return listTicks(geometry, texts).flatMap(({ x, label }) => {
    const middle = Math.min(x, geometry.right - estimateMaxTextWidth(label, FontSize.caption) / 2);
    const tickLabel = captionAt(middle, geometry.bottom + TICK_LABEL_OFFSET, label, {
      anchor: 'middle',
      className: 'st-tick',
    });
    return [verticalLine(x, geometry.top, geometry.bottom, { stroke: 'line' }), tickLabel];
  });
}

/** Line style by kind of message: votes are dashed, heartbeats are faint and dotted, and the rest are solid. */
export const LINE_STYLES: { readonly [kind in ReturnType<typeof getMessageAppearance>['kind']]: ShapeStyle } = {
  vote: { stroke: 'text-2', thickness: 1.3, dash: [7, 4], meaning: { kind: 'voteLine' } },
  prevote: { stroke: 'text', thickness: 1.3, dash: [7, 3, 1.5, 3], meaning: { kind: 'voteLine' } },
  heartbeat: { stroke: 'line-strong', thickness: 1.2, dash: [1.5, 4], meaning: { kind: 'heartbeatLine' } },
  append: { stroke: 'text-2', thickness: 1.3 },
  snapshot: { stroke: 'text', thickness: 2 },
  timeoutNow: { stroke: 'text', thickness: 1.4 },
  client: { stroke: 'text-2', thickness: 1.2 },
};

/** Lines of one kind are batched into one path per this many px, so that playback changes only the last paths. */
const PATH_BATCH_WIDTH = 120;

const getStroke = weakMemoize((slant: MessageLine) => {
  const { kind } = getMessageAppearance(slant.passage.envelope.message);
  return {
    key: `${kind} ${Math.floor(slant.start.x / PATH_BATCH_WIDTH)}`,
    look: LINE_STYLES[kind],
    d: formatMessageLinePath(slant),
  };
});

/**
 * Whether a message concerns the followed servers. As in stepping, one server is followed through all of its messages,
 * and several through those between them.
 */
function isFollowed({ passage: { envelope } }: MessageLine, { followedServers = [] }: DiagramSource): boolean {
  const ends = [envelope.from, envelope.to].filter((end) => !isClient(end));
  const isAmongFollowed = (end: number): boolean => followedServers.includes(end);
  if (followedServers.length === 0) return true;
  return followedServers.length === 1 ? ends.some(isAmongFollowed) : ends.every(isAmongFollowed);
}

function getFocusStroke(slant: MessageLine, isKept: boolean): ReturnType<typeof getStroke> {
  const { key, look, d } = getStroke(slant);
  if (isKept) return { key: `${key} kept`, look: { stroke: 'text', thickness: 1.6 }, d };
  return { key: `${key} faint`, look: { ...look, stroke: 'line-strong', thickness: 0.6 }, d };
}

/** Path fragments: a cross where a message was lost, and two bars where one is held. */
const FATE_SYMBOLS = {
  lost: 'l7 7m0 -7l-7 7',
  held: 'm1 -1.5v10m5 0v-10',
};

/** Draws messages of the same style as one path, which keeps thousands cheap. A duplicate starts at a small circle. */
function drawMessageLines(slants: readonly MessageLine[], source: DiagramSource): FigureMark[] {
  const paths = new Map<string, { readonly look: ShapeStyle; d: string }>();
  const signs: FigureMark[] = [];
  const fates = { lost: '', held: '' };
  for (const slant of slants) {
    const { from, to, ordinal } = slant.passage.envelope;
    const isNamed = source.keptMessages?.some(
      (kept) => kept.from === from && kept.to === to && kept.ordinal === ordinal,
    );
    const isKept = isFollowed(slant, source) ? isNamed : false;
    const { key, look, d } = isKept === undefined ? getStroke(slant) : getFocusStroke(slant, isKept);
    const path = paths.get(key) ?? { look, d: '' };
    path.d += d;
    paths.set(key, path);
    const { passage, start, end } = slant;
    if (isKept === false) continue;
    if (passage.envelope.copy > 0)
      signs.push({
        kind: 'circle',
        ...start,
        radius: 3,
        stroke: 'text',
        thickness: 1.6,
        meaning: { kind: 'duplicate' },
      });
    if (passage.fate === 'lost' || passage.fate === 'held')
      fates[passage.fate] += `M${roundToTenth(end.x - 3.5)} ${roundToTenth(end.y - 3.5)}${FATE_SYMBOLS[passage.fate]}`;
  }

  for (const kind of ['lost', 'held'] as const) {
    if (fates[kind] !== '')
      signs.push({ kind: 'path', d: fates[kind], stroke: 'text', thickness: 1.7, meaning: { kind } });
  }
  const lines = [...paths].map(([key, { look, d }]): FigureMark => ({ kind: 'path', key, d, ...look }));
  return [...withMeaning({ kind: 'messageLine' }, lines), ...signs];
}

/**
 * Draws a dot for each commit, on the lane of the server that detected it. Uses one path, as there can be thousands.
 */
function commitMarks(
  geometry: SpaceTimeGeometry,
  { fromStep, toStep }: VisibleStepRange,
  { timeline }: DiagramSource,
): FigureMark[] {
  const dots = timeline.commitments.between(fromStep, toStep).flatMap(({ step }) => {
    const server = timeline.index.server(step);
    return server === null ? [] : { x: timeToX(geometry, timeline.index.atUs(step)), y: getLaneY(geometry, server) };
  });
  const path = { kind: 'path', d: buildDotsPath(dots), isRound: true, stroke: 'text', thickness: 7 } as const;
  return dots.length === 0 ? [] : [{ ...path, stroke: 'paper', thickness: 9 }, path];
}

/** Draws an event's dot, with its name and timestamp if there is space. */
function drawEventDot({ step, x, y, endX, labelY, label }: DiagramEventDot): FigureMark {
  const marks: FigureMark[] = [{ kind: 'circle', x, y, radius: 4.5, fill: 'text', stroke: 'paper' }];
  const look = { size: FontSize.label, anchor: 'end', isCode: true, hasHalo: true } as const;
  if (label !== '') marks.push({ kind: 'text', x: endX, y: labelY, text: label, ...look });
  return groupAt(ORIGIN, marks, {
    key: String(step),
    attributes: { 'data-step': step },
    meaning: { kind: 'eventDot' },
  });
}

/** Candidate positions of a message's label as fractions of its line, best first. */
const LABEL_FRACTIONS = [0.5, 0.35, 0.65, 0.22, 0.78, 0.125, 0.875];

/** Names a small protocol's message and, if asked, a request between servers. Entries are named by what they carry. */
function getLineLabel(message: WireMessage, source: DiagramSource, labelsRequests: boolean): string | null {
  const { kind, reply, label } = getPayloadAppearance(message, { ...source, spec: source.timeline.spec });
  if (message.type === 'Telling') return message.isQuiet ? null : label.startsWith(message.name) ? label : message.name;
  if (!labelsRequests || reply || kind === 'client' || kind === 'heartbeat') return null;
  return label === '' ? getMessageName(message, source.texts) : label;
}

/** Labels messages without overlapping other labels. A round is labelled only once. */
function drawMessageLabels(
  geometry: SpaceTimeGeometry,
  slants: readonly MessageLine[],
  stations: readonly DiagramEventDot[],
  barLabels: readonly Box[],
  getLabel: (message: WireMessage) => string | null,
): FigureMark[] {
  // Raft's lanes carry terms and roles, which a label must not cover.
  const lanes = geometry.addresses.map((address) =>
    boxAround({ x: 0, y: getLaneY(geometry, address) }, { width: geometry.right, height: 2 }),
  );
  const taken = stations.length > 0 ? stations.map(getLabelBox) : lanes;
  taken.push(...barLabels);
  /** For each sender and label, the time until which further messages belong to the labelled one's round. */
  const roundEnds = new Map<string, number>();

  return slants.flatMap(({ passage, start, end }): FigureMark[] => {
    const { message, from, sentAtUs, roadUs } = passage.envelope;
    const label = getLabel(message);
    if (label === null) return [];
    const roundKey = `${from} ${label}`;
    if (sentAtUs <= (roundEnds.get(roundKey) ?? -1) || Math.abs(end.y - start.y) < MIN_LABELLED_LINE_HEIGHT) return [];

    // Half the label's size. The factor is above 0.5 because message names are in wide upper-case letters.
    const half = { width: estimateMaxTextWidth(label, FontSize.caption) * 0.7, height: 8 };
    const isFree = ({ x, y }: Point): boolean => {
      const isInside = x - half.width > geometry.left && x + half.width < geometry.right;
      return isInside && !taken.some((other) => boxesOverlap(boxAround({ x, y }, half), other));
    };
    const onLine = LABEL_FRACTIONS.map((fraction) => interpolatePoint(start, end, fraction));
    // A small protocol has few lines, and a name on its line is the clearest.
    const position = message.type === 'Telling' ? onLine.find(isFree) : placeBesideLines(label, onLine, slants, isFree);
    if (position === undefined) return [];

    taken.push(boxAround(position, half));
    // A leader sends to each follower when that one has replied, so its round is spread over a round trip.
    roundEnds.set(roundKey, message.type === 'Telling' ? sentAtUs : sentAtUs + 2 * roadUs);
    const y = position.y + 4;
    return [{ kind: 'text', x: position.x, y, text: label, size: FontSize.caption, anchor: 'middle', hasHalo: true }];
  });
}

/** Returns the free position beside one of these points of a message's line at which the fewest lines cross its label. */
function placeBesideLines(
  label: string,
  points: readonly Point[],
  slants: readonly MessageLine[],
  isFree: (middle: Point) => boolean,
): Point | undefined {
  const half = { width: estimateTextWidth(label, FontSize.caption) / 2, height: FontSize.caption / 2 };
  const offset = half.width + LABEL_LINE_GAP;
  const options = points.flatMap(({ x, y }) => [x - offset, x + offset].map((middle) => ({ x: middle, y })));
  const countCrossings = (middle: Point): number =>
    slants.filter(({ start, end }) => segmentCrossesBox(start, end, boxAround(middle, half))).length;
  return minBy(options.filter(isFree), countCrossings);
}

function getLabelBox({ label, endX, labelY }: DiagramEventDot): Box {
  const width = estimateMaxTextWidth(label, FontSize.label);
  return { x: endX - width, y: labelY - 11, width, height: 14 };
}
