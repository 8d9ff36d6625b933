import { scaleLinear } from 'd3';
import type { ElectionTrialResult } from '../../engine/safety/elections.ts';
import type { Box, Size } from './point.ts';

/** So many bars, whatever the times: the picture of T = 15 and that of T = 600 are cut alike. */
const BAR_COUNT = 48;
const BAR_GAP = 1;

/** The runs of one bar that have their leader in the same term, px. */
interface ElectionBlock extends Box {
  readonly bar: number;
  readonly term: number;
  readonly runs: number;
}

export interface ElectionHistogram {
  readonly blocks: readonly ElectionBlock[];
  /** How high one run is. */
  readonly base: number;
  readonly left: number;
  readonly right: number;
  /** Runs without a leader, beside the axis; null when there are none. */
  readonly none: Box | null;
  readonly times: readonly { readonly x: number; readonly us: number }[];
  readonly counts: readonly { readonly y: number; readonly runs: number }[];
  /** Where a time lies. */
  readonly xOf: (us: number) => number;
}

/** What lies round the bars, in heights of the text. */
const LEFT_MARGIN = 2.6;
const BOTTOM_MARGIN = 4;
const TOP_MARGIN = 0.8;
const RIGHT_MARGIN = 4.5;

/**
 * How long elections took, as bars from 0 to `limitUs`; in each bar the runs lie by the term of their leader, the first
 * term at the foot. `text` is the height of letters.
 */
export function layOutElectionHistogram(
  outcomes: readonly ElectionTrialResult[],
  limitUs: number,
  size: Size,
  fontSize: number,
): ElectionHistogram {
  const none = outcomes.filter(({ tookUs }) => tookUs === null).length;
  const [left, right] = [LEFT_MARGIN * fontSize, size.width - RIGHT_MARGIN * fontSize];
  const base = size.height - BOTTOM_MARGIN * fontSize;
  const x = scaleLinear([0, limitUs], [left, right]);
  const bars = groupIntoBars(outcomes, limitUs);
  const maxCount = Math.max(10, none, ...bars.map((bar) => bar.length));
  const y = scaleLinear([0, maxCount], [base, TOP_MARGIN * fontSize]).nice(4);
  const width = Math.max(2, (right - left) / BAR_COUNT - BAR_GAP);
  const noneWidth = 1.6 * fontSize;
  return {
    blocks: bars.flatMap((bar, index) => stackBlocks(bar, index, x((index * limitUs) / BAR_COUNT), width, y)),
    base,
    left,
    right,
    none: none === 0 ? null : { x: right + 1.6 * fontSize, y: y(none), width: noneWidth, height: base - y(none) },
    times: x.ticks(Math.max(2, Math.floor((right - left) / (5 * fontSize)))).map((us) => ({ x: x(us), us })),
    counts: y.ticks(4).map((runs) => ({ y: y(runs), runs })),
    xOf: (us) => x(us),
  };
}

/** The terms of the runs that fall into each bar, ascending. */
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
