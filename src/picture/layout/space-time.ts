import { scaleLinear } from 'd3';
import type { CutChange, LaneChange } from '../../run/timeline/changes.ts';
import type { MessageTransit } from '../../run/timeline/message-transits.ts';
import { between, distanceToLine, nearestShare, type Point, type Size } from './point.ts';

/** A stretch of virtual time, microseconds. */
export interface TimeWindow {
  readonly fromUs: number;
  readonly spanUs: number;
}

/** The frame of a space-time diagram: where its lanes lie and what stretch of time it shows. Pixels. */
export interface SpaceTimeFrame {
  readonly window: TimeWindow;
  readonly left: number;
  readonly right: number;
  /** Where the first lane begins. */
  readonly top: number;
  /** The y of the axis under the lanes. */
  readonly bottom: number;
  /** Lanes from the top down: clients first, then servers. */
  readonly addresses: readonly number[];
  readonly laneGap: number;
}

/** The stretch of a run that a diagram shows. */
export interface Stretch {
  readonly fromStep: number;
  readonly toStep: number;
  /** null: too many to be told apart. */
  readonly passages: readonly MessageTransit[] | null;
}

const AXIS = 26;
const GUTTER = 46;
const WIDEST_GAP = 80;
/** A row under the lanes for something that is claimed of the run, px. */
export const CLAIM_ROW = 14;

export function spaceTimeFrame(
  size: Size,
  addresses: readonly number[],
  window: TimeWindow,
  claims = 0,
  top = 26,
): SpaceTimeFrame {
  const bottom = Math.max(top + 40, size.height - AXIS);
  const laneGap = Math.min(WIDEST_GAP, Math.max(30, bottom - claims * CLAIM_ROW - top - 6) / addresses.length);
  return { window, left: GUTTER, right: Math.max(GUTTER + 40, size.width), top, bottom, addresses, laneGap };
}

/** A tenth of a pixel is as fine as is drawn. */
function tenth(value: number): number {
  return Math.round(value * 10) / 10;
}

export function xOf({ window, left, right }: SpaceTimeFrame, atUs: number): number {
  return tenth(left + ((atUs - window.fromUs) / window.spanUs) * (right - left));
}

export function timeAtX({ window, left, right }: SpaceTimeFrame, x: number): number {
  return Math.max(0, Math.round(window.fromUs + ((x - left) / (right - left)) * window.spanUs));
}

/** The middle of a host's lane. */
export function laneY({ top, addresses, laneGap }: SpaceTimeFrame, address: number): number {
  return tenth(top + (addresses.indexOf(address) + 0.5) * laneGap);
}

/** Round times of the window, at most one in some 90 px. */
export function timeTicks(frame: SpaceTimeFrame): readonly number[] {
  const { fromUs, spanUs } = frame.window;
  const scale = scaleLinear([fromUs, fromUs + spanUs], [frame.left, frame.right]);
  return scale.ticks(Math.max(2, Math.floor((frame.right - frame.left) / 90))).filter((us) => us >= 0);
}

/** A piece of a lane on which nothing changes. */
export interface Band {
  readonly change: LaneChange;
  readonly x: number;
  readonly width: number;
}

/** Pieces of a lane that are narrower than this, px, cannot be made out. */
const NARROWEST = 3;

/**
 * The pieces of one server's lane inside the window; `untilUs` is where the run ends so far. Where the lane has no room for
 * them all, only the last one stays of those that begin in the same few pixels.
 */
export function bandsOf(
  frame: SpaceTimeFrame,
  changes: readonly LaneChange[],
  address: number,
  untilUs: number,
): readonly Band[] {
  const { left, right } = frame;
  const own = changes.filter((change) => change.address === address);
  const startOf = (change: LaneChange | undefined): number =>
    Math.max(left, Math.min(right, xOf(frame, change?.atUs ?? untilUs)));
  const inSight = own.filter((change, place) => startOf(own[place + 1]) > startOf(change));
  const partOf = (change: LaneChange): number => Math.floor(startOf(change) / NARROWEST);
  const isLast = (change: LaneChange, place: number): boolean => {
    const next = inSight[place + 1];
    return next === undefined || partOf(next) > partOf(change);
  };
  const kept = inSight.length * NARROWEST <= right - left ? inSight : inSight.filter(isLast);
  return kept.map((change, place) => {
    const x = startOf(place === 0 ? inSight[0] : change);
    return { change, x, width: tenth(startOf(kept[place + 1] ?? own[own.lastIndexOf(change) + 1]) - x) };
  });
}

/** Bars over a lane, as high as the root of how many events each part of the window has of the `most` that any has. */
export function crowdPath(frame: SpaceTimeFrame, address: number, counts: readonly number[], most: number): string {
  const { left, right, laneGap } = frame;
  const base = laneY(frame, address) - 6;
  const room = Math.max(4, laneGap - 16);
  const wide = (right - left) / counts.length;
  const barOf = (count: number, part: number): string =>
    `M${tenth(left + (part + 0.5) * wide)} ${base}v${-tenth(Math.max(1, Math.sqrt(count / most) * room))}`;
  return counts.map((count, part) => (count > 0 ? barOf(count, part) : '')).join('');
}

/** Dots on lanes as one path, to be stroked with round ends; those of a lane that cannot be told apart are one. */
export function dotsPath(dots: readonly Point[]): string {
  const last = new Map<number, number>();
  let path = '';
  for (const { x, y } of dots) {
    if (x - (last.get(y) ?? -Infinity) < 1) continue;
    last.set(y, x);
    path += `M${x} ${y}h0`;
  }
  return path;
}

/** A message as a slanted line, from when and where it left to when and where it ended. */
export interface Slant {
  readonly passage: MessageTransit;
  readonly start: Point;
  readonly end: Point;
}

/** How far down a lost message's line is drawn: it died on the road, not at its receiver. */
const LOST_AT = 0.72;

export function slantOf(frame: SpaceTimeFrame, passage: MessageTransit): Slant {
  const { envelope, endAtUs, fate } = passage;
  const start = { x: xOf(frame, envelope.sentAtUs), y: laneY(frame, envelope.from) };
  const end = { x: xOf(frame, endAtUs), y: laneY(frame, envelope.to) };
  if (fate !== 'lost' && fate !== 'held') return { passage, start, end };
  const share = fate === 'lost' ? LOST_AT : 0.3;
  return { passage, start, end: { x: end.x, y: tenth(start.y + (end.y - start.y) * share) } };
}

/** The part of a slant between two x; null if there is none. A message whose end is cut off is still under way. */
export function slantUntil(slant: Slant, left: number, right: number): Slant | null {
  const { passage, start, end } = slant;
  if (start.x >= left && end.x <= right) return slant;
  if (end.x < left || start.x > right || right < left) return null;
  const at = (x: number): Point => ({ x, y: tenth(between(start, end, (x - start.x) / (end.x - start.x)).y) });
  const from = start.x < left ? at(left) : start;
  if (end.x <= right) return { passage, start: from, end };
  return { passage: { ...passage, fate: 'underWay' }, start: from, end: at(right) };
}

/** The line of a slant with an arrowhead, as a path; a lost or held one ends blunt. */
export function slantPath({ passage, start, end }: Slant): string {
  const line = `M${start.x} ${start.y}L${end.x} ${end.y}`;
  if (passage.fate !== 'arrived') return line;
  const length = Math.hypot(end.x - start.x, end.y - start.y);
  if (length < 12) return line;
  const ux = (end.x - start.x) / length;
  const uy = (end.y - start.y) / length;
  const wing = (side: number): string =>
    `${tenth(end.x - ux * 6 - uy * side * 2.6)} ${tenth(end.y - uy * 6 + ux * side * 2.6)}`;
  return `${line}M${wing(1)}L${end.x} ${end.y}L${wing(-1)}`;
}

/** The slant nearest to a point, if one is within `reach` px; and whether the point is near its end. */
export function slantAt(
  slants: readonly Slant[],
  point: Point,
  reach: number,
): { readonly slant: Slant; readonly nearEnd: boolean } | null {
  let best: { slant: Slant; nearEnd: boolean } | null = null;
  let least = reach;
  for (const slant of slants) {
    const { start, end } = slant;
    const away = distanceToLine(start, end, point);
    if (away < least) {
      least = away;
      best = { slant, nearEnd: nearestShare(start, end, point) > 0.8 };
    }
  }
  return best;
}

/**
 * The outline of the past of an event or of its future. `reach`, by address: when its last word left that could have reached
 * the event, or when it could first have heard of it. Lanes that it says nothing of give way to the edge.
 */
export function coneOutline(
  frame: SpaceTimeFrame,
  reach: ReadonlyMap<number, number>,
  side: 'past' | 'future',
): string {
  const { addresses, laneGap, left, right } = frame;
  const edge = side === 'past' ? left : right;
  const points = addresses.map((address) => {
    const atUs = reach.get(address);
    const x = atUs === undefined ? edge : Math.max(left, Math.min(right, xOf(frame, atUs)));
    return { x, y: laneY(frame, address) };
  });
  const [first] = points;
  const last = points[points.length - 1];
  if (first === undefined || last === undefined) return '';
  const top = tenth(first.y - laneGap / 2);
  const bottom = tenth(last.y + laneGap / 2);
  const border = points.map(({ x, y }) => `L${x} ${y}`).join('');
  return `M${edge} ${top}L${first.x} ${top}${border}L${last.x} ${bottom}L${edge} ${bottom}Z`;
}

/** Where a window stands so that a moment is comfortably in sight: as it was, if it is already. A run that plays gets room ahead. */
export function windowAround(window: TimeWindow, atUs: number, isPlaying = true): TimeWindow {
  const share = (atUs - window.fromUs) / window.spanUs;
  if (share >= 0.02 && share <= 0.94) return window;
  const place = isPlaying && share > 0.94 && share < 1.3 ? 0.3 : 0.7;
  return { ...window, fromUs: Math.max(-window.spanUs * 0.02, Math.round(atUs - window.spanUs * place)) };
}

/** Two stations stand at least this far apart, px: of terms that race each other the last one of a crowd is named. Long numbers need more room. */
const APART = 22;

/** Where a lane's term changes, and at its left end; the last of several that would cover each other. */
export function termStations(
  bands: readonly Band[],
): { readonly x: number; readonly term: number; readonly step: number }[] {
  const stations: ReturnType<typeof termStations> = [];
  let term = -1;
  for (const { change, x } of bands) {
    if (change.state === 'down' || change.term === term || change.term === 0) continue;
    term = change.term;
    const last = stations[stations.length - 1];
    if (last !== undefined && x - last.x < (term < 100 ? APART : 3 * APART)) stations.pop();
    stations.push({ x, term, step: change.step });
  }
  return stations;
}

/** Where a server crashed or started again; the last of several that would cover each other. */
export function stopsAndStarts(
  bands: readonly Band[],
): { readonly x: number; readonly isCrash: boolean; readonly step: number }[] {
  const marks: ReturnType<typeof stopsAndStarts> = [];
  bands.forEach(({ change, x }, place) => {
    const before = bands[place - 1]?.change.state;
    const isCrash = change.state === 'down';
    if (before === undefined || isCrash === (before === 'down')) return;
    const last = marks[marks.length - 1];
    if (last !== undefined && x - last.x < 15) marks.pop();
    marks.push({ x, isCrash, step: change.step });
  });
  return marks;
}

interface Span {
  readonly from: number;
  readonly to: number;
}

/** Where a pair of servers was cut off from each other. */
export function cutStretches(
  frame: SpaceTimeFrame,
  cutChanges: readonly CutChange[],
  pair: string,
  endUs: number,
): Span[] {
  const stretches: Span[] = [];
  cutChanges.forEach(({ atUs, cut }, place, changes) => {
    if (!cut.has(pair)) return;
    const from = xOf(frame, atUs);
    const to = Math.min(frame.right, xOf(frame, changes[place + 1]?.atUs ?? endUs));
    const last = stretches[stretches.length - 1];
    if (last !== undefined && last.to >= from) stretches.splice(-1, 1, { from: last.from, to });
    else if (to > from) stretches.push({ from, to });
  });
  return stretches;
}
