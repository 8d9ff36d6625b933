import { clamp } from '#base/clamp.ts';
import { isClient } from '#engine/simulation/types.ts';
import type { Texts } from '#texts/texts.ts';
import { type CutChange, getServerPairKey, type LaneChange } from '#timeline/changes.ts';
import { captionAt, horizontalLine } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { estimateMaxTextWidth } from '../layout/text-metrics.ts';
import {
  buildPolylinePath,
  type FigureMark,
  type PathMark,
  roundToTenth,
  type ShapeStyle,
  withMeaning,
} from '../marks/mark.ts';
import { inGeneral, type Meaning } from '../marks/meaning.ts';
import { getTermPatternStyle, TERM_HUE_COUNT } from '../marks/term-pattern.ts';
import { getLaneMeaning } from './lane-meaning.ts';
import {
  getCrashAndRestartPositions,
  getCutIntervals,
  getLaneSegments,
  getLaneY,
  getTermLabelPositions,
  type LaneSegment,
  type MessageLine,
  type SpaceTimeGeometry,
  timeToX,
} from './layout.ts';

const NOTE_PADDING = 24;
const PAUSED_NOTE_OFFSET = 12;
const CUT_LABEL_OFFSET = 14;
const MIN_SYMBOL_RADIUS = 7;
const MAX_SYMBOL_RADIUS = 9.5;
const DOWN_BAND_HEIGHT = 10;

export interface DrawnLaneChange extends LaneChange {
  /** Leaves the lane empty until the next change. A real cluster's logs may not show a server's state. */
  readonly isUnknown?: boolean;
}

/** The state changes of servers and links over time, from a simulated run or from a real cluster's logs. */
interface LaneHistory {
  readonly laneChanges: readonly DrawnLaneChange[];
  readonly cutChanges: readonly CutChange[];
  readonly endUs: number;
  /** The height of the bars above each lane, which the line of a cut keeps clear of. */
  readonly barHeight?: number | undefined;
  /** The clients whose requests are drawn in place of their lanes. */
  readonly busyClients?: readonly number[];
}

type LaneTexts = Pick<Texts['spacetime'], 'cut' | 'down' | 'paused'>;

/** Draws the lanes and the cuts between them. Their symbols are returned separately, to be drawn above the messages. */
export function drawLanes(
  geometry: SpaceTimeGeometry,
  history: LaneHistory,
  text: LaneTexts,
): [lanes: FigureMark[], signs: FigureMark[]] {
  const lanes: FigureMark[] = cutMarks(geometry, history, text);
  const symbols: FigureMark[] = [];
  const from = Math.max(geometry.left, timeToX(geometry, 0));
  const to = Math.min(geometry.right, timeToX(geometry, history.endUs));
  const crowded: FigureMark[] = [];

  for (const address of geometry.addresses) {
    const y = getLaneY(geometry, address);
    const segments = getLaneSegments(geometry, history.laneChanges, address, history.endUs);
    const bands = segments.filter(({ change }: { readonly change: DrawnLaneChange }) => change.isUnknown !== true);
    if (!isClient(address)) {
      const marks = bands.flatMap((band) =>
        withMeaning(getLaneMeaning(band.change), bandMarks(band, y, geometry.laneGap, text)),
      );
      if (bands.length > MAX_UNMERGED_BANDS) crowded.push(...marks);
      else lanes.push({ kind: 'group', x: 0, y: 0, marks });
      symbols.push(
        ...drawLaneSymbols(address, bands, y, clamp(geometry.laneGap / 2 - 1, MIN_SYMBOL_RADIUS, MAX_SYMBOL_RADIUS)),
      );
    } else if (to > from && history.busyClients?.includes(address) !== true)
      lanes.push(
        horizontalLine(from, to, y, {
          stroke: 'line-strong',
          thickness: 1.5,
          meaning: { kind: 'lane', server: address },
        }),
      );
  }

  return [[...lanes, ...mergeIntoPaths(crowded)], symbols];
}

const MAX_UNMERGED_BANDS = 30;

/** Merges shapes of the same style into one path, which keeps thousands cheap. Lines and text stay on top. */
function mergeIntoPaths(marks: readonly FigureMark[]): FigureMark[] {
  const paths = new Map<string, PathMark>();
  const add = (style: ShapeStyle, d: string): void => {
    const key = [style.fill, style.pattern, style.thickness].join();
    paths.set(key, { ...style, meaning: inGeneral('lane'), kind: 'path', key, d: (paths.get(key)?.d ?? '') + d });
  };
  for (const mark of marks) {
    if (mark.kind !== 'rect') continue;
    const { x, y, width, height } = mark;
    add(mark, `M${roundToTenth(x)} ${roundToTenth(y)}h${width}v${roundToTenth(height)}h${-width}z`);
  }
  for (const mark of marks) {
    if (mark.kind !== 'line') continue;
    const [from, to] = mark.points;
    // Skip short segments, which the first gap of the dash pattern would cover entirely.
    if (from && to && to.x - from.x > 8) add(mark, buildPolylinePath([from, to], false));
  }
  return [...paths.values(), ...marks.filter(({ kind }) => kind === 'text')];
}

function getCutY(geometry: SpaceTimeGeometry, one: number, other: number, barHeight: number): number {
  return (getLaneY(geometry, one) + getLaneY(geometry, other) - barHeight) / 2;
}

/** Truncates the line of a message that was lost to a cut. If the line crossed the cut, it would look delivered. */
export function truncateLineAtCut(
  line: MessageLine,
  geometry: SpaceTimeGeometry,
  { cutChanges, barHeight = 0 }: LaneHistory,
): MessageLine {
  const {
    envelope: { from, to },
    fate,
    endStep,
  } = line.passage;
  if (fate !== 'lost' || endStep === null) return line;
  const cut = cutChanges.findLast(({ step }) => step <= endStep)?.cut;
  if (cut?.has(getServerPairKey(from, to)) !== true) return line;

  const lanes = from < to ? geometry.addresses : geometry.addresses.toReversed();
  let previous = from;
  for (const next of lanes.slice(lanes.indexOf(from) + 1, lanes.indexOf(to) + 1)) {
    if (cut.has(getServerPairKey(previous, next)))
      return { ...line, end: { x: line.end.x, y: roundToTenth(getCutY(geometry, previous, next, barHeight)) } };
    previous = next;
  }
  return line;
}

/** Draws a dotted line between adjacent lanes while the link between them is cut. */
function cutMarks(
  geometry: SpaceTimeGeometry,
  { cutChanges, endUs, barHeight = 0 }: LaneHistory,
  text: LaneTexts,
): FigureMark[] {
  const servers = geometry.addresses.filter((address) => !isClient(address));
  return servers.slice(1).flatMap((server, index) => {
    const above = servers[index] ?? server;
    const y = getCutY(geometry, above, server, barHeight);
    return getCutIntervals(geometry, cutChanges, getServerPairKey(above, server), endUs).flatMap(({ from, to }) => {
      const start = Math.max(geometry.left, from);
      if (to <= start) return [];
      const meaning: Meaning = { kind: 'cut', from: above, to: server };
      const line = horizontalLine(start, to, y, { thickness: 1.6, dash: [2, 4], className: 'st-cut', meaning });
      return to - start < 60 || geometry.laneGap - barHeight < 22
        ? line
        : [line, captionAt(start + CUT_LABEL_OFFSET, y, text.cut, { hasHalo: true, meaning })];
    });
  });
}

const THICKNESS = { follower: 5, 'pre-candidate': 9, candidate: 9, leader: 11 } as const;

/** Draws a lane segment: thin for a follower, dashed for a candidate, thick for a leader, hatched while crashed. */
function bandMarks({ change, x, width }: LaneSegment, y: number, gap: number, text: LaneTexts): FigureMark[] {
  const { role, term, state } = change;
  const note = (label: string, middle: number): FigureMark[] =>
    width < estimateMaxTextWidth(label, FontSize.caption) + NOTE_PADDING
      ? []
      : [captionAt(x + width / 2, middle, label, { anchor: 'middle', hasHalo: true })];

  if (state === 'down') {
    const style = { fill: 'paper', pattern: 'hatch', stroke: 'line-strong' } as const;
    return [
      { kind: 'rect', x, y: y - DOWN_BAND_HEIGHT / 2, width, height: DOWN_BAND_HEIGHT, ...style },
      ...note(text.down, y),
    ];
  }

  const height = Math.min(THICKNESS[role], gap * 0.5);
  const hue =
    state === 'paused' ? (`tint-${term % TERM_HUE_COUNT}` as const) : (`term-${term % TERM_HUE_COUNT}` as const);
  const marks: FigureMark[] = [
    {
      kind: 'rect',
      x,
      y: y - height / 2,
      width,
      height,
      fill: hue,
      ...getTermPatternStyle(term),
      stroke: `edge-${term}`,
    },
  ];
  if (role === 'candidate' || role === 'pre-candidate') {
    marks.push(horizontalLine(x, x + width, y, { stroke: 'paper', thickness: height - 1, dash: [4, 8] }));
  }
  return state === 'paused' ? [...marks, ...note(text.paused, y - PAUSED_NOTE_OFFSET)] : marks;
}

/** Draws the term number where each term starts, and a symbol for each crash and restart. */
function drawLaneSymbols(server: number, bands: readonly LaneSegment[], y: number, radius: number): FigureMark[] {
  const terms = getTermLabelPositions(bands).flatMap(({ x, term }): FigureMark[] => {
    const width = Math.max(2 * radius, String(term).length * 7.4 + 4);
    const box = { x: x - width / 2, y: y - radius, width, height: 2 * radius, radius };
    return withMeaning({ kind: 'newTerm', server, term }, [
      { kind: 'rect', ...box, fill: 'paper', stroke: 'text', thickness: 1.8 },
      { kind: 'text', x, y: y + 4.3, text: String(term), size: FontSize.caption, anchor: 'middle', isStrong: true },
    ]);
  });
  const changes = getCrashAndRestartPositions(bands).map(({ x, isCrash }): FigureMark => {
    const disc = { fill: isCrash ? 'text' : 'paper', stroke: 'text', thickness: 1.6 } as const;
    const sign: FigureMark = isCrash
      ? { kind: 'path', d: 'M-2.8 -2.8L2.8 2.8M2.8 -2.8L-2.8 2.8', stroke: 'paper', thickness: 1.8 }
      : { kind: 'path', d: 'M-2.2 -3.4L3.4 0L-2.2 3.4Z', fill: 'text' };
    const meaning: Meaning = { kind: isCrash ? 'crashed' : 'restart', server };
    return { kind: 'group', x, y, meaning, marks: [{ kind: 'circle', x: 0, y: 0, radius: 7.5, ...disc }, sign] };
  });
  return [...terms, ...changes];
}
