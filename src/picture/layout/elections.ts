import { scaleLinear } from 'd3';
import type { ElectionTrialResult } from '#engine/safety/elections.ts';
import type { Box, Size } from './point.ts';

const MIN_AXIS_COUNT = 10;
const COUNT_TICKS = 4;
const MIN_BAR_WIDTH = 2;

/** A fixed number of bars, so that histograms for T = 15 and T = 600 are binned alike. */
const BAR_COUNT = 48;
const BAR_GAP = 1;

/** The block, in px, for the runs of one bar that elected their leader in the same term. */
interface ElectionBlock extends Box {
  readonly bar: number;
  readonly term: number;
  readonly runs: number;
}

export interface ElectionHistogram {
  readonly blocks: readonly ElectionBlock[];
  /** The y of the baseline. */
  readonly base: number;
  readonly left: number;
  readonly right: number;
  /** The bar for runs that elected no leader, drawn beside the axis. Null if there are none. */
  readonly none: Box | null;
  readonly times: readonly { readonly x: number; readonly us: number }[];
  readonly counts: readonly { readonly y: number; readonly runs: number }[];
  /** Maps a time to its x. */
  readonly xOf: (us: number) => number;
}

/** Margins around the bars, in multiples of the font size. */
const LEFT_MARGIN = 2.6;
const BOTTOM_MARGIN = 4;
const TOP_MARGIN = 0.8;
const RIGHT_MARGIN = 4.5;

/**
 * Lays out a histogram of election durations from 0 to `limitUs`. Each bar is stacked by the term in which the leader
 * was elected, with the earliest term at the bottom.
 */
export function layOutElectionHistogram(
  outcomes: readonly ElectionTrialResult[],
  limitUs: number,
  size: Size,
  fontSize: number,
): ElectionHistogram {
  const none = outcomes.filter(({ tookUs }) => tookUs === null).length;
  const left = LEFT_MARGIN * fontSize;
  const right = size.width - RIGHT_MARGIN * fontSize;
  const base = size.height - BOTTOM_MARGIN * fontSize;
  const x = scaleLinear([0, limitUs], [left, right]);

  const bars = groupIntoBars(outcomes, limitUs);
  const maxCount = Math.max(MIN_AXIS_COUNT, none, ...bars.map((bar) => bar.length));
  const y = scaleLinear([0, maxCount], [base, TOP_MARGIN * fontSize]).nice(COUNT_TICKS);
  const width = Math.max(MIN_BAR_WIDTH, (right - left) / BAR_COUNT - BAR_GAP);
  const noneWidth = 1.6 * fontSize;
  // The label of the bar beside the axis reaches to the end of the axis.
  const lastTickX = none === 0 ? right : right - 1.5 * fontSize;
  const ticks = x.ticks(Math.max(2, Math.floor((right - left) / (5 * fontSize)))).filter((us) => x(us) <= lastTickX);

  return {
    blocks: bars.flatMap((bar, index) => stackBlocks(bar, index, x((index * limitUs) / BAR_COUNT), width, y)),
    base,
    left,
    right,
    none: none === 0 ? null : { x: right + 1.6 * fontSize, y: y(none), width: noneWidth, height: base - y(none) },
    times: ticks.map((us) => ({ x: x(us), us })),
    counts: y.ticks(COUNT_TICKS).map((runs) => ({ y: y(runs), runs })),
    xOf: (us) => x(us),
  };
}

/** Returns the terms of the runs in each bar, in ascending order. */
function groupIntoBars(outcomes: readonly ElectionTrialResult[], limitUs: number): readonly (readonly number[])[] {
  const bars: number[][] = Array.from({ length: BAR_COUNT }, () => []);
  for (const { tookUs, term } of outcomes) {
    if (tookUs === null) continue;
    bars[Math.min(BAR_COUNT - 1, Math.floor((tookUs / limitUs) * BAR_COUNT))]?.push(term);
  }
  for (const bar of bars) bar.sort((a, b) => a - b);
  return bars;
}

function stackBlocks(
  terms: readonly number[],
  bar: number,
  x: number,
  width: number,
  y: (runs: number) => number,
): readonly ElectionBlock[] {
  return [...new Set(terms)].map((term) => {
    const below = terms.indexOf(term);
    const runs = terms.lastIndexOf(term) + 1 - below;
    return { bar, term, runs, x: x + BAR_GAP / 2, y: y(below + runs), width, height: y(below) - y(below + runs) };
  });
}
