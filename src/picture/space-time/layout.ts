import { scaleLinear } from 'd3';
import { clamp } from '#base/clamp.ts';
import { isClient } from '#engine/simulation/types.ts';
import type { CutChange, LaneChange } from '#timeline/changes.ts';
import type { MessageTransit } from '#timeline/history/message-transits.ts';
import {
  distanceToSegment,
  getNearestFractionOnSegment,
  interpolatePoint,
  type Point,
  type Size,
} from '../layout/point.ts';
import { LINEAR_SCALE, type TimeScale } from './time-scale.ts';

const MIN_MARK_DISTANCE = 15;
const MIN_LANES_HEIGHT = 30;

/** A range of virtual time, in microseconds. */
export interface TimeWindow {
  readonly fromUs: number;
  readonly spanUs: number;
}

/** The geometry of a space-time diagram, in pixels, and the time range that it shows. */
export interface SpaceTimeGeometry {
  /** In the units of the scale's axis. */
  readonly window: TimeWindow;
  readonly scale: TimeScale;
  readonly left: number;
  readonly right: number;
  /** The y of the top of the first lane. */
  readonly top: number;
  /** The y of the axis under the lanes. */
  readonly bottom: number;
  /** Lanes from the top down: clients first, then servers. */
  readonly addresses: readonly number[];
  readonly laneGap: number;
  /** For each lane, how many further tracks of requests stand above it. Only clients have any. */
  readonly extraTracks: readonly number[];
}

/** The steps of a run that a diagram shows. */
export interface VisibleStepRange {
  readonly fromStep: number;
  readonly toStep: number;
  /** The messages in this range, or null if there are too many to draw individually. */
  readonly passages: readonly MessageTransit[] | null;
}

const AXIS_HEIGHT = 26;
const GUTTER = 46;
const MAX_LANE_GAP = 80;
/** Two or three lanes may be farther apart, so that they fill this height. */
const FEW_LANES_HEIGHT = 400;
/** The height in px of the row below the lanes that each claim gets. */
export const CLAIM_ROW_HEIGHT = 14;

/** The height in px of a track of requests. */
export const TRACK_HEIGHT = 22;
/** The lanes keep this distance, and only the height beyond it goes to further tracks. */
const MIN_GAP_BESIDE_TRACKS = 30;

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

/**
 * Lays out a diagram's lanes and axis. `wantedTracks` says for each lane how many tracks of requests it can use. They
 * get what the height allows.
 */
export function createSpaceTimeGeometry(
  size: Size,
  addresses: readonly number[],
  window: TimeWindow,
  claims = 0,
  top = 26,
  wantedTracks: readonly number[] = [],
): SpaceTimeGeometry {
  const bottom = Math.max(top + 40, size.height - AXIS_HEIGHT);
  const maxGap = Math.max(MAX_LANE_GAP, addresses.length > 3 ? 0 : FEW_LANES_HEIGHT / addresses.length);
  const height = Math.max(MIN_LANES_HEIGHT, bottom - claims * CLAIM_ROW_HEIGHT - top - 6);

  const spareTracks = (height - addresses.length * MIN_GAP_BESIDE_TRACKS) / TRACK_HEIGHT;
  const share = Math.floor(spareTracks / Math.max(1, wantedTracks.filter((count) => count > 1).length));
  const extraTracks = wantedTracks.map((count) => Math.max(0, Math.min(count - 1, share)));

  const laneGap = Math.min(maxGap, (height - sum(extraTracks) * TRACK_HEIGHT) / addresses.length);
  const right = Math.max(GUTTER + 40, size.width);
  return { window, scale: LINEAR_SCALE, left: GUTTER, right, top, bottom, addresses, laneGap, extraTracks };
}

function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10;
}

export function timeToX({ window, scale, left, right }: SpaceTimeGeometry, atUs: number): number {
  return roundToTenth(left + ((scale.toAxis(atUs) - window.fromUs) / window.spanUs) * (right - left));
}

export function xToTime(geometry: SpaceTimeGeometry, x: number): number {
  return Math.max(0, Math.round(getTimeAtFraction(geometry, (x - geometry.left) / (geometry.right - geometry.left))));
}

/** Returns the virtual time at a fraction of the window's width. */
export function getTimeAtFraction({ window, scale }: SpaceTimeGeometry, fraction: number): number {
  return scale.toTime(window.fromUs + fraction * window.spanUs);
}

/** Returns the y of the centre of a host's lane. */
export function getLaneY({ top, addresses, laneGap, extraTracks }: SpaceTimeGeometry, address: number): number {
  const lane = addresses.indexOf(address);
  return roundToTenth(top + (lane + 0.5) * laneGap + sum(extraTracks.slice(0, lane + 1)) * TRACK_HEIGHT);
}

/** Returns round tick times for the window, about one per 90 px. */
export function getTimeAxisTicks(geometry: SpaceTimeGeometry): readonly number[] {
  const { fromUs, spanUs } = geometry.window;
  const scale = scaleLinear([fromUs, fromUs + spanUs], [geometry.left, geometry.right]);
  return scale.ticks(Math.max(2, Math.floor((geometry.right - geometry.left) / 90))).filter((us) => us >= 0);
}

/** A part of a lane in which the server's state does not change. */
export interface LaneSegment {
  readonly change: LaneChange;
  readonly x: number;
  readonly width: number;
}

/** Lane segments narrower than this many px are not discernible. */
const MIN_SEGMENT_WIDTH = 3;

/**
 * Returns the visible segments of a server's lane, up to the run's current end at `untilUs`. If not all fit, keeps only
 * the last of those that start within the same few pixels.
 */
export function getLaneSegments(
  geometry: SpaceTimeGeometry,
  changes: readonly LaneChange[],
  address: number,
  untilUs: number,
): readonly LaneSegment[] {
  const { left, right } = geometry;
  const own = changes.filter((change) => change.address === address);
  const getStartX = (change: LaneChange | undefined): number =>
    clamp(timeToX(geometry, change?.atUs ?? untilUs), left, right);
  const visible = own.filter((change, index) => getStartX(own[index + 1]) > getStartX(change));

  const getBucket = (change: LaneChange): number => Math.floor(getStartX(change) / MIN_SEGMENT_WIDTH);
  const isLast = (change: LaneChange, index: number): boolean => {
    const next = visible[index + 1];
    return next === undefined || getBucket(next) > getBucket(change);
  };
  const kept = visible.length * MIN_SEGMENT_WIDTH <= right - left ? visible : visible.filter(isLast);

  return kept.map((change, index) => {
    const x = getStartX(index === 0 ? visible[0] : change);
    return { change, x, width: roundToTenth(getStartX(kept[index + 1] ?? own[own.lastIndexOf(change) + 1]) - x) };
  });
}

/**
 * Returns the path of the density bars above a lane. Each height is proportional to the square root of `count /
 * maxCount`.
 */
export function buildDensityBarsPath(
  geometry: SpaceTimeGeometry,
  address: number,
  counts: readonly number[],
  maxCount: number,
): string {
  const { left, right, laneGap } = geometry;
  const base = getLaneY(geometry, address) - 6;
  const maxHeight = Math.max(4, laneGap - 16);
  const barWidth = (right - left) / counts.length;
  const barPath = (count: number, bucket: number): string =>
    `M${roundToTenth(left + (bucket + 0.5) * barWidth)} ${base}v${-roundToTenth(Math.max(1, Math.sqrt(count / maxCount) * maxHeight))}`;
  return counts.map((count, bucket) => (count > 0 ? barPath(count, bucket) : '')).join('');
}

/**
 * Returns one path for dots on lanes, to be stroked with round caps. Dots less than a pixel apart on a lane are merged.
 */
export function buildDotsPath(dots: readonly Point[]): string {
  const last = new Map<number, number>();
  let path = '';
  for (const { x, y } of dots) {
    if (x - (last.get(y) ?? -Infinity) < 1) continue;
    last.set(y, x);
    path += `M${x} ${y}h0`;
  }
  return path;
}

/** A message in the space-time diagram: a line from its send time and sender to its end time and receiver. */
export interface MessageLine {
  readonly passage: MessageTransit;
  readonly start: Point;
  readonly end: Point;
}

/** A lost message's line stops at this fraction of the way, to show that it never reached its receiver. */
const LOST_LINE_FRACTION = 0.72;
/** A message meets a request at the lower end of its interval's stroke. */
const REQUEST_CLEARANCE = 5;

/**
 * Returns a message's line in the diagram. `requestY` is the y of the request that a client's message belongs to, if
 * that has a row.
 */
export function toMessageLine(geometry: SpaceTimeGeometry, passage: MessageTransit, requestY?: number): MessageLine {
  const { envelope, endAtUs, fate } = passage;
  const getY = (address: number): number =>
    requestY !== undefined && isClient(address) ? requestY + REQUEST_CLEARANCE : getLaneY(geometry, address);
  const start = { x: timeToX(geometry, envelope.sentAtUs), y: getY(envelope.from) };
  const end = { x: timeToX(geometry, endAtUs), y: getY(envelope.to) };
  if (fate !== 'lost' && fate !== 'held') return { passage, start, end };
  const fraction = fate === 'lost' ? LOST_LINE_FRACTION : 0.3;
  return { passage, start, end: { x: end.x, y: roundToTenth(start.y + (end.y - start.y) * fraction) } };
}

/** Clips a line to an x range, or returns null if it lies outside. If its end is clipped, it is marked as in flight. */
export function clipMessageLine(messageLine: MessageLine, left: number, right: number): MessageLine | null {
  const { passage, start, end } = messageLine;
  if (start.x >= left && end.x <= right) return messageLine;
  if (end.x < left || start.x > right || right < left) return null;
  const at = (x: number): Point => ({
    x,
    y: roundToTenth(interpolatePoint(start, end, (x - start.x) / (end.x - start.x)).y),
  });
  const from = start.x < left ? at(left) : start;
  if (end.x <= right) return { passage, start: from, end };
  return { passage: { ...passage, fate: 'underWay' }, start: from, end: at(right) };
}

/** Returns SVG path data for a message's line, with an arrowhead only if the message arrived. */
export function formatMessageLinePath({ passage, start, end }: MessageLine): string {
  const line = `M${start.x} ${start.y}L${end.x} ${end.y}`;
  if (passage.fate !== 'arrived') return line;
  const length = Math.hypot(end.x - start.x, end.y - start.y);
  if (length < 12) return line;
  const ux = (end.x - start.x) / length;
  const uy = (end.y - start.y) / length;
  const wing = (side: number): string =>
    `${roundToTenth(end.x - ux * 6 - uy * side * 2.6)} ${roundToTenth(end.y - uy * 6 + ux * side * 2.6)}`;
  return `${line}M${wing(1)}L${end.x} ${end.y}L${wing(-1)}`;
}

/**
 * Returns the line nearest to a point within `reach` px, and whether the point is near its end. Null if there is none.
 */
export function findNearestMessageLine(
  messageLines: readonly MessageLine[],
  point: Point,
  reach: number,
): { readonly slant: MessageLine; readonly nearEnd: boolean } | null {
  let best: { slant: MessageLine; nearEnd: boolean } | null = null;
  let bestDistance = reach;
  for (const messageLine of messageLines) {
    const { start, end } = messageLine;
    const lineDistance = distanceToSegment(start, end, point);
    if (lineDistance < bestDistance) {
      bestDistance = lineDistance;
      best = { slant: messageLine, nearEnd: getNearestFractionOnSegment(start, end, point) > 0.8 };
    }
  }
  return best;
}

/**
 * Returns the outline of an event's causal past or future. `reach` holds, per host, the last time at which it could
 * have influenced the event, or the first at which it could have heard of it. Hosts without an entry are left out of
 * the cone.
 */
export function buildCausalConePath(
  geometry: SpaceTimeGeometry,
  reach: ReadonlyMap<number, number>,
  side: 'past' | 'future',
): string {
  const { addresses, laneGap, left, right } = geometry;
  const edge = side === 'past' ? left : right;
  const points = addresses.map((address) => {
    const atUs = reach.get(address);
    const x = atUs === undefined ? edge : clamp(timeToX(geometry, atUs), left, right);
    return { x, y: getLaneY(geometry, address) };
  });

  const [first] = points;
  const last = points[points.length - 1];
  if (first === undefined || last === undefined) return '';
  const top = roundToTenth(first.y - laneGap / 2);
  const bottom = roundToTenth(last.y + laneGap / 2);
  const border = points.map(({ x, y }) => `L${x} ${y}`).join('');
  return `M${edge} ${top}L${first.x} ${top}${border}L${last.x} ${bottom}L${edge} ${bottom}Z`;
}

/**
 * Returns a window in which the time is comfortably visible: the same one if possible. Leaves space ahead during
 * playback.
 */
export function scrollWindowToTime(window: TimeWindow, atUs: number, isPlaying = true): TimeWindow {
  const fraction = (atUs - window.fromUs) / window.spanUs;
  if (fraction >= 0.02 && fraction <= 0.94) return window;
  const targetFraction = isPlaying && fraction > 0.94 && fraction < 1.3 ? 0.3 : 0.7;
  const fromUs = Math.max(-window.spanUs * 0.02, Math.round(atUs - window.spanUs * targetFraction));
  return fromUs === window.fromUs ? window : { ...window, fromUs };
}

/**
 * Minimum distance between two term labels, in px. Of closer ones only the last is shown. Long numbers need more space.
 */
const MIN_TERM_LABEL_GAP = 22;

/** Returns where a lane's term changes, and its left end. Of overlapping labels, only the last is kept. */
export function getTermLabelPositions(
  bands: readonly LaneSegment[],
): { readonly x: number; readonly term: number; readonly step: number }[] {
  const labels: ReturnType<typeof getTermLabelPositions> = [];
  let term = -1;
  for (const { change, x } of bands) {
    if (change.state === 'down' || change.term === term || change.term === 0) continue;
    term = change.term;
    const last = labels[labels.length - 1];
    if (last !== undefined && x - last.x < (term < 100 ? MIN_TERM_LABEL_GAP : 3 * MIN_TERM_LABEL_GAP)) labels.pop();
    labels.push({ x, term, step: change.step });
  }
  return labels;
}

/** Returns where a server crashed or restarted. Of overlapping symbols, only the last is kept. */
export function getCrashAndRestartPositions(
  bands: readonly LaneSegment[],
): { readonly x: number; readonly isCrash: boolean; readonly step: number }[] {
  const marks: ReturnType<typeof getCrashAndRestartPositions> = [];
  bands.forEach(({ change, x }, index) => {
    const before = bands[index - 1]?.change.state;
    const isCrash = change.state === 'down';
    if (before === undefined || isCrash === (before === 'down')) return;
    const last = marks[marks.length - 1];
    if (last !== undefined && x - last.x < MIN_MARK_DISTANCE) marks.pop();
    marks.push({ x, isCrash, step: change.step });
  });
  return marks;
}

interface Span {
  readonly from: number;
  readonly to: number;
}

/** Returns the x ranges in which the link between a pair of servers was cut. */
export function getCutIntervals(
  geometry: SpaceTimeGeometry,
  cutChanges: readonly CutChange[],
  pair: string,
  endUs: number,
): Span[] {
  const intervals: Span[] = [];
  cutChanges.forEach(({ atUs, cut }, index, changes) => {
    if (!cut.has(pair)) return;
    const from = timeToX(geometry, atUs);
    const to = Math.min(geometry.right, timeToX(geometry, changes[index + 1]?.atUs ?? endUs));
    const last = intervals[intervals.length - 1];
    if (last !== undefined && last.to >= from) intervals.splice(-1, 1, { from: last.from, to });
    else if (to > from) intervals.push({ from, to });
  });
  return intervals;
}
