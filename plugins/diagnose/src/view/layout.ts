import { utcTicks } from 'd3';
import { clamp } from '#base/clamp.ts';
import type { Point, Size } from '#picture/layout/point.ts';
import { type SpaceTimeGeometry, type TimeWindow, timeToX } from '#picture/space-time/layout.ts';
import { getServerPairKey } from '#timeline/changes.ts';
import type { LogTimeRange } from '../state/lanes.ts';

/** Layout of the log diagram. Logs span hours or days, while the interesting events take about a second. */

/** Returns a time window that covers all logs, with a small margin at both ends. */
export function getFullTimeWindow(endUs: number): TimeWindow {
  const spanUs = Math.max(1000, endUs);
  return { fromUs: -spanUs * 0.01, spanUs: spanUs * 1.02 };
}

/** A window that focuses on a time range spans at least this long. */
const MIN_FOCUS_SPAN_US = 30_000_000;
/** A window up to this many times wider than the ideal one is left unchanged. */
const MAX_SPAN_FACTOR = 4;

/** Returns the window if the range is clearly visible in it, otherwise a new window centred on the range. */
export function fitTimeWindowToRange(window: TimeWindow, { fromUs, toUs }: LogTimeRange): TimeWindow {
  const spanUs = Math.max(MIN_FOCUS_SPAN_US, (toUs - fromUs) * 2);
  const isInside = fromUs >= window.fromUs && toUs <= window.fromUs + window.spanUs;
  if (isInside && window.spanUs <= spanUs * MAX_SPAN_FACTOR) return window;
  return { fromUs: (fromUs + toUs - spanUs) / 2, spanUs };
}

/**
 * Builds vertical bars for time ranges, each at least 2 px wide. They form a single SVG path, as there may be
 * thousands.
 */
export function buildTimeRangeBarsPath(geometry: SpaceTimeGeometry, ranges: readonly LogTimeRange[], top = 0): string {
  const { left, right, bottom } = geometry;
  let path = '';
  let end = left;
  for (const { fromUs, toUs } of ranges) {
    const from = Math.max(end, timeToX(geometry, fromUs));
    const to = Math.min(right, Math.max(from + 2, timeToX(geometry, toUs)));
    if (to <= from || timeToX(geometry, toUs) < end) continue;
    path += `M${from} ${top}H${to}V${bottom}H${from}Z`;
    end = to;
  }
  return path;
}

/** The approximate width of one letter. */
export const LETTER_WIDTH_PX = 8;
const TICK_WIDTH = 110;
/** Half the width of the longest tick label. */
const HALF_TICK_LABEL_WIDTH = 36;
const DAY_US = 86_400_000_000;

/** Returns axis ticks at round wall-clock times. `startUs` is the Unix time at which the logs begin. */
export function computeWallClockTicks(
  geometry: SpaceTimeGeometry,
  startUs: number,
): { readonly x: number; readonly label: string }[] {
  const { window, left, right } = geometry;
  const fromUs = startUs + window.fromUs;
  const count = Math.max(2, Math.floor((right - left) / TICK_WIDTH));
  const times = utcTicks(new Date(fromUs / 1000), new Date((fromUs + window.spanUs) / 1000), count);
  const isoTimes = times.map((time) => time.toISOString());
  const end = isoTimes.every((text) => text.endsWith(':00.000Z')) ? 16 : isoTimes.every(isWholeSecond) ? 19 : 23;

  let freeX = -Infinity;
  return times.flatMap((time, index) => {
    const text = isoTimes[index] ?? '';
    const x = timeToX(geometry, time.getTime() * 1000 - startUs);
    if (x < left + HALF_TICK_LABEL_WIDTH || x > right - HALF_TICK_LABEL_WIDTH || x < freeX) return [];
    freeX = x + (end - 11) * LETTER_WIDTH_PX;
    const isNewDay = window.spanUs > DAY_US / 2 && text.endsWith('T00:00:00.000Z');
    return [{ x, label: isNewDay ? text.slice(0, 10) : text.slice(11, end) }];
  });
}

function isWholeSecond(text: string): boolean {
  return text.endsWith('.000Z');
}

/** The size of one server at scale 1, in pixels: its disc with badges, and two lines of text below. */
const CELL = { width: 96, height: 92 };
const LABEL_HEIGHT = 36;

interface ServerGrid {
  /** The centre of each server's disc. */
  readonly centres: readonly Point[];
  readonly scale: number;
  /** The width of one cell. */
  readonly width: number;
}

/** Arranges servers in a grid, with the number of rows that makes them largest. */
export function layOutServerGrid(size: Size, count: number): ServerGrid {
  const [best] = Array.from({ length: count }, (_, index) => layOutInRows(size, count, index + 1)).sort(
    (a, b) => b.scale - a.scale,
  );
  return best ?? { centres: [], scale: 1, width: size.width };
}

function layOutInRows({ width, height }: Size, count: number, rows: number): ServerGrid {
  const inRow = Math.ceil(count / rows);
  const cell = { width: width / inRow, height: height / rows };
  const scale = clamp(Math.min(cell.width / CELL.width, (cell.height - LABEL_HEIGHT) / CELL.height), 0.1, 1.7);
  const centres = Array.from({ length: count }, (_, index) => ({
    x: ((index % inRow) + 0.5) * cell.width,
    y: Math.floor(index / inRow) * cell.height + (cell.height - LABEL_HEIGHT) / 2,
  }));
  return { centres, scale, width: cell.width };
}

/** Shortens a name with an ellipsis in the middle, because server names mostly differ at their start or end. */
export function truncateMiddle(name: string, maxLength: number): string {
  return name.length <= maxLength
    ? name
    : `${name.slice(0, Math.ceil(maxLength / 2))}…${name.slice(name.length + 1 - Math.floor(maxLength / 2))}`;
}

/**
 * Splits the members into two rows. The top row is the most isolated side of a partition or, without one, the leader.
 */
export function splitMembersIntoRows<T extends { readonly address: number }>(
  members: readonly T[],
  cut: ReadonlySet<string>,
  leader: T | undefined,
) {
  const lostBy = ({ address: observer }: T): T[] =>
    members.filter(({ address }) =>
      cut.has(getServerPairKey(Math.min(observer, address), Math.max(observer, address))),
    );
  const [lost = []] = members.map(lostBy).sort((a, b) => b.length - a.length);
  const isCut = 2 * lost.length >= members.length;
  const below = isCut ? lost : members.filter((member) => member !== (leader ?? members[0]));
  return { rows: [members.filter((member) => !below.includes(member)), below], isCut };
}
