import { clamp } from '#base/clamp.ts';
import { formatMs } from '#base/time.ts';
import { getClockRate, localToVirtualTime, NOMINAL_CLOCK_RATE_PPM, readClockAt } from '#engine/simulation/clock.ts';
import {
  type ClockSetting,
  dependsOnDurations,
  listLeaseOverlaps,
  listServerPeriods,
  type Period,
} from '#timeline/history/periods.ts';
import { captionAt, type FigureInput } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { type Box, boxesOverlap } from '../layout/point.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { type FigureMark, roundToTenth, type ShapeStyle, type TextMark } from '../marks/mark.ts';
import { type BarKind, getBarStyle } from './bar-style.ts';
import {
  getLaneY,
  getTimeAtFraction,
  getTimeAxisTicks,
  type SpaceTimeGeometry,
  timeToX,
  type VisibleStepRange,
} from './layout.ts';

/** Draws what lasts as bars along the lanes of a space-time diagram, and the ticks of the servers' own clocks. */

/** The distance from a lane's middle to its bars and its clock's ticks. */
const LANE_CLEARANCE = 8;
const MIN_BAR_HEIGHT = 4;
const MAX_BAR_HEIGHT = 22;
const MIN_BAR_WIDTH = 2;
const LABEL_HEIGHT = 14;
const LABEL_PADDING = 4;
const TICK_LENGTH = 6;
const MIN_TICK_GAP = 3;
const SUBJECT_OUTLINE = { stroke: 'accent', thickness: 3 } as const;

export type TimeBarsInput = Pick<FigureInput, 'timeline' | 'step' | 'atUs' | 'name' | 'texts' | 'hidden'> & {
  /** The servers whose leases, writes, timeouts and clocks a stop is about. */
  readonly focusedServers?: readonly number[] | undefined;
};

export interface TimeBars {
  /** Drawn below the lanes. */
  readonly backdrop: readonly FigureMark[];
  readonly bars: readonly FigureMark[];
  readonly labels: readonly FigureMark[];
  readonly labelBoxes: readonly Box[];
  /** The height that the bars take above each lane. */
  readonly height: number;
}

/** Returns null for a run in which durations decide nothing, and for a range too dense to show single messages. */
export function drawTimeBars(
  source: TimeBarsInput,
  geometry: SpaceTimeGeometry,
  range: VisibleStepRange,
): TimeBars | null {
  const { timeline } = source;
  if (range.passages === null || !dependsOnDurations(timeline.spec)) return null;

  const { periods, clocks } = listServerPeriods(timeline, range.fromStep, range.toStep);
  const painter = new BarPainter(source, geometry, periods);
  painter.drawPeriods();
  painter.drawOverlaps();
  if (clocks.some(({ clock }) => clock !== null)) painter.drawClocks(clocks);
  return painter;
}

/** Returns the time up to which a diagram of this moment should reach, so that it shows where the bars end. */
export function findBarsEndUs({ timeline, step, atUs }: Pick<TimeBarsInput, 'timeline' | 'step' | 'atUs'>): number {
  if (!dependsOnDurations(timeline.spec)) return atUs;
  const lasting = listServerPeriods(timeline, step, step).periods.filter(({ untilUs }) => untilUs > atUs);
  // The end of a promise is worth the space only beside a lease that relies on it.
  const hasLease = lasting.some(({ kind }) => kind === 'lease');
  const ends = lasting.filter(({ kind }) => hasLease || kind !== 'promise').map(({ untilUs }) => untilUs);
  return ends.filter(Number.isFinite).reduce((latest, endUs) => Math.max(latest, endUs), atUs);
}

function isAboutVotes({ kind }: Period): boolean {
  return kind === 'lease' || kind === 'promise';
}

interface BarMeaning {
  readonly kind: `${BarKind}Bar`;
  readonly server: number;
  /** The bar's longest label. */
  readonly value: string;
}

class BarPainter implements TimeBars {
  readonly backdrop: FigureMark[] = [];
  readonly bars: FigureMark[] = [];
  readonly labels: FigureMark[] = [];
  readonly labelBoxes: Box[] = [];
  readonly height: number;
  private readonly source: TimeBarsInput;
  private readonly geometry: SpaceTimeGeometry;
  private readonly periods: readonly Period[];
  /** Where leases or promises are above the lanes, the writes go below them. */
  private readonly hasTwoTracks: boolean;

  constructor(source: TimeBarsInput, geometry: SpaceTimeGeometry, periods: readonly Period[]) {
    this.source = source;
    this.geometry = geometry;
    this.periods = periods;
    this.hasTwoTracks = periods.some(isAboutVotes) && !periods.every(isAboutVotes);
    const space = geometry.laneGap - 2 * LANE_CLEARANCE - 2;
    this.height = clamp(
      this.hasTwoTracks ? space / 2 : Math.min(space, geometry.laneGap * 0.42),
      MIN_BAR_HEIGHT,
      MAX_BAR_HEIGHT,
    );
  }

  private isSubject(address: number): boolean {
    const { hidden, focusedServers = [] } = this.source;
    return !hidden.outcomes && focusedServers.includes(address);
  }

  /** Returns the visible part of a bar, or null. How long it will last may be the answer to an open question. */
  private getBox(address: number, fromUs: number, untilUs: number, isBelow = false): Box | null {
    const { geometry, source, height } = this;
    const startUs = Math.max(fromUs, getTimeAtFraction(geometry, 0));
    const endUs = Math.min(untilUs, getTimeAtFraction(geometry, 1), source.hidden.outcomes ? source.atUs : Infinity);
    if (endUs < startUs || !geometry.addresses.includes(address)) return null;

    const x = timeToX(geometry, startUs);
    const y = getLaneY(geometry, address) + (isBelow ? LANE_CLEARANCE : -LANE_CLEARANCE - height);
    return { x, y, width: Math.max(MIN_BAR_WIDTH, timeToX(geometry, endUs) - x), height };
  }

  private addBar(box: Box, style: ShapeStyle, meaning: BarMeaning, layer = this.bars): void {
    const { name, texts } = this.source;
    const attributes = { role: 'img', 'aria-label': name(meaning.server) + texts.common.signs.colon + meaning.value };
    layer.push({ kind: 'rect', ...box, radius: 3, ...style, attributes, meaning });
  }

  /** Writes a label that starts at `x`, unless it would leave the diagram or cover another. */
  private addLabel(x: number, middle: number, label: string, style: Partial<TextMark>): boolean {
    const box = { x, y: middle - LABEL_HEIGHT / 2, width: measureLabel(label), height: LABEL_HEIGHT };
    const isInside = x >= this.geometry.left && x + box.width <= this.geometry.right + 1;
    // A label with a halo stays legible where it is taller than its bar.
    const hasHeight =
      style.hasHalo === true ? this.geometry.laneGap >= LABEL_HEIGHT + LANE_CLEARANCE : this.height >= LABEL_HEIGHT - 2;
    if (!hasHeight || !isInside || this.labelBoxes.some((other) => boxesOverlap(box, other))) return false;

    this.labelBoxes.push(box);
    this.labels.push(captionAt(x + LABEL_PADDING, middle, label, { ink: 'text', className: 'st-bar-label', ...style }));
    return true;
  }

  /** Writes the first label that fits into a bar. */
  private addLabelInside(box: Box, labels: readonly string[], style: Partial<TextMark>): boolean {
    const label = labels.find((candidate) => measureLabel(candidate) <= box.width);
    if (label === undefined) return false;
    return this.addLabel(box.x + (box.width - measureLabel(label)) / 2, box.y + box.height / 2, label, style);
  }

  drawPeriods(): void {
    // A leader's lease is drawn over its own promise, which lasts longer.
    const leases = this.periods.filter(({ kind }) => kind === 'lease');
    const diskFreeUs = new Map<number, number>();
    for (const period of this.periods) {
      const { kind, address, fromUs, untilUs } = period;
      if (kind === 'write') {
        // A disk does one write at a time, so a queued write begins where the one before it ends.
        const startUs = Math.max(fromUs, diskFreeUs.get(address) ?? 0);
        diskFreeUs.set(address, untilUs);
        if (startUs < untilUs) this.drawPeriod({ ...period, fromUs: startUs });
      } else if (kind === 'promise') {
        const cover = leases.findLast((lease) => lease.address === address && lease.fromUs < untilUs);
        this.drawPeriod(period, Math.max(fromUs, cover?.untilUs ?? 0));
      } else if (kind === 'timeout') this.drawPeriod(period);
    }

    for (const { address, term, countedFromUs, fromUs } of leases) {
      const box = countedFromUs === undefined ? null : this.getBox(address, countedFromUs, fromUs);
      if (box !== null) this.bars.push({ kind: 'rect', ...box, radius: 3, ...getBarStyle('round', term) });
    }
    for (const lease of leases) this.drawPeriod(lease);
  }

  private drawPeriod(period: Period, labelFromUs = period.fromUs): void {
    const { kind, address, term, fromUs, untilUs, countedFromUs = fromUs } = period;
    const { texts, hidden, atUs } = this.source;
    const isBelow = this.hasTwoTracks && !isAboutVotes(period);
    const box = this.getBox(address, fromUs, untilUs, isBelow);
    if (box === null) return;

    const title = texts.bars.kinds[kind];
    const windowEndUs = getTimeAtFraction(this.geometry, 1);
    // In a window of the past, the steps that may have renewed or ended the bar have not been read.
    const knownUntilUs = hidden.outcomes || windowEndUs < atUs ? Math.min(atUs, windowEndUs) : Number.MAX_SAFE_INTEGER;
    const isEndKnown = untilUs <= knownUntilUs;
    const hasTimeAxis = this.geometry.scale.lineStarts === undefined;
    const labels = [title, texts.bars.shortKinds[kind]];
    if (isEndKnown && hasTimeAxis && isAboutVotes(period))
      labels.unshift(texts.bars.until(title, formatRoundedMs(untilUs)));
    else if (isEndKnown)
      labels.unshift(...labels.map((label) => texts.bars.lasts(label, formatRoundedMs(untilUs - countedFromUs))));
    const meaning: BarMeaning = { kind: `${kind}Bar`, server: address, value: labels[0] ?? title };
    const isSubject = kind !== 'promise' && this.isSubject(address);
    this.addBar(box, { ...getBarStyle(kind, term), ...(isSubject && SUBJECT_OUTLINE) }, meaning);
    if (!hidden.outcomes && untilUs > windowEndUs) this.bars.push({ ...drawOpenEnd(box), meaning });

    const uncovered = this.getBox(address, labelFromUs, untilUs, isBelow);
    const style = kind === 'lease' ? ({ ink: `on-term-${term}`, isStrong: true } as const) : {};
    if (uncovered !== null) this.addLabelInside(uncovered, labels, { ...style, meaning });
    if (kind === 'timeout' && !hidden.outcomes) this.addSilenceLabel(period, box, meaning);
  }

  /** Says beside the bar of an election timeout why it ran out, since missing messages leave no mark. */
  private addSilenceLabel({ address, fromUs, untilUs }: Period, box: Box, meaning: BarMeaning): void {
    const { timeline, texts } = this.source;
    let heartbeats = 0;
    timeline.visitEvents(timeline.index.stepAt(fromUs) + 1, timeline.index.stepAt(untilUs), (_, events) => {
      heartbeats += events.filter(
        ({ server, fact }) =>
          server === address &&
          fact.type === 'MessageReceived' &&
          fact.envelope.message.type === 'AppendEntriesRequest',
      ).length;
    });
    if (heartbeats > 0) return;

    const label = texts.bars.noHeartbeat(formatRoundedMs(untilUs - fromUs));
    const style = { ink: 'accent-text', isStrong: true, hasHalo: true, meaning } as const;
    this.addLabel(box.x + box.width + LABEL_PADDING, box.y + box.height / 2, label, style);
  }

  drawOverlaps(): void {
    const { geometry, height } = this;
    const { timeline, step, atUs, name, texts } = this.source;
    const isWrong = timeline.spec.broken.length > 0 || timeline.violations.some((violation) => violation.step <= step);

    for (const { address, leader, fromUs, untilUs } of listLeaseOverlaps(timeline, this.periods, step, atUs)) {
      const bar = this.getBox(address, fromUs, untilUs);
      if (bar === null || !geometry.addresses.includes(leader)) continue;

      const lanes = [address, leader].map((host) => getLaneY(geometry, host));
      const y = Math.min(...lanes) - LANE_CLEARANCE - height - 2;
      const box = { ...bar, y, height: Math.max(...lanes) + LANE_CLEARANCE - y };
      const label = texts.bars.overlap(name(leader));
      const meaning: BarMeaning = { kind: 'overlapBar', server: address, value: label };
      this.addBar(
        box,
        { ...getBarStyle('overlap', 0), stroke: isWrong ? 'violation' : 'accent' },
        meaning,
        this.backdrop,
      );

      const width = measureLabel(label);
      const x = clamp(box.x + (box.width - width) / 2, geometry.left, geometry.right - width);
      const style = { ink: isWrong ? 'violation' : 'accent-text', isStrong: true, hasHalo: true, meaning } as const;
      this.addLabel(x, y - LABEL_HEIGHT / 2 - 1, label, style);
    }
  }

  /** Draws the ticks of the clocks. The lanes with a true clock get them too, to compare with. */
  drawClocks(clocks: readonly ClockSetting[]): void {
    const { geometry } = this;
    const { name, texts } = this.source;

    for (const [index, setting] of clocks.entries()) {
      const { address, clock } = setting;
      const next = clocks.find((other, position) => position > index && other.address === address);
      const fromUs = Math.max(setting.fromUs, getTimeAtFraction(geometry, 0));
      const untilUs = Math.min(next?.fromUs ?? Infinity, getTimeAtFraction(geometry, 1));
      if (untilUs <= fromUs || !geometry.addresses.includes(address)) continue;

      const y = getLaneY(geometry, address);
      const label = texts.bars.clock(String(getClockRate(clock) / NOMINAL_CLOCK_RATE_PPM));
      const attributes = { role: 'img', 'aria-label': name(address) + texts.common.signs.colon + label };
      const labelX = timeToX(geometry, untilUs) - measureLabel(label);
      const meaning: BarMeaning = { kind: 'clockBar', server: address, value: label };
      const ink = this.isSubject(address) ? 'accent-text' : 'text';
      const style = { isStrong: true, hasHalo: true, ink, meaning } as const;
      const isLabelled = labelX >= timeToX(geometry, fromUs) && this.addLabel(labelX, y, label, style);

      const ticks = listClockTicks(geometry, { ...setting, fromUs }, untilUs).filter((x) => !isLabelled || x < labelX);
      const d = ticks.map((x) => `M${x} ${y}v${LANE_CLEARANCE + TICK_LENGTH}`).join('');
      if (d !== '') this.backdrop.push({ kind: 'path', d, ...getBarStyle('clock', 0), attributes, meaning });
    }
  }
}

/**
 * Returns the ticks of a clock. A true clock ticks twice for each tick of the axis. A script's axis shortens its gaps,
 * so there no clock ticks.
 */
function listClockTicks(geometry: SpaceTimeGeometry, { clock, fromUs }: ClockSetting, untilUs: number): number[] {
  if (geometry.scale.lineStarts !== undefined) return [];
  const [firstUs = 0, secondUs = firstUs + geometry.window.spanUs] = getTimeAxisTicks(geometry);
  const intervalUs = (secondUs - firstUs) / 2;

  const first = Math.ceil(readClockAt(clock, fromUs) / intervalUs);
  const count = Math.floor(readClockAt(clock, untilUs) / intervalUs) - first + 1;
  if (count * MIN_TICK_GAP > geometry.right - geometry.left) return [];
  return Array.from({ length: count }, (_, index) =>
    timeToX(geometry, localToVirtualTime(clock, (first + index) * intervalUs)),
  );
}

/** Cuts the corners off a bar that goes on beyond the window, so that it ends in a point. */
function drawOpenEnd({ x, y, width, height }: Box): FigureMark {
  const half = roundToTenth(height / 2 + 1);
  const start = `M${roundToTenth(x + width + 1)} ${roundToTenth(y - 1)}`;
  return { kind: 'path', d: `${start}h${-half}l${half} ${half}l${-half} ${half}h${half}z`, fill: 'paper' };
}

function measureLabel(label: string): number {
  return estimateTextWidth(label, FontSize.caption) + 2 * LABEL_PADDING;
}

function formatRoundedMs(us: number): string {
  return formatMs(us < 10_000 ? us : Math.round(us / 1000) * 1000);
}
