import type { LaneChange } from '#timeline/changes.ts';
import { FontSize } from './font-size.ts';
import { estimateTextWidth } from './text-metrics.ts';

/** The band of terms on the timeline. */

export interface LeaderPeriod {
  readonly fromUs: number;
  /** Infinity while the leader still leads. */
  readonly untilUs: number;
}

/** Returns for each term that has had a leader when it led. A frozen leader still counts, and a crashed one does not. */
export function findLeaderPeriods(changes: readonly LaneChange[]): ReadonlyMap<number, LeaderPeriod> {
  const periods = new Map<number, LeaderPeriod>();
  const ledTerms = new Map<number, number>();

  for (const { address, atUs, term, role, state } of changes) {
    const former = ledTerms.get(address);
    ledTerms.delete(address);
    // Under a broken rule, the term may have a second leader.
    if (former !== undefined && ![...ledTerms.values()].includes(former))
      periods.set(former, { fromUs: periods.get(former)?.fromUs ?? atUs, untilUs: atUs });

    if (role !== 'leader' || state === 'down') continue;
    ledTerms.set(address, term);
    periods.set(term, { fromUs: periods.get(term)?.fromUs ?? atUs, untilUs: Infinity });
  }
  return periods;
}

const LABEL_INSET = 5;
const THUMB_CLEARANCE = 11;

const LABEL_PADDING = 2;

interface TermLabel {
  readonly text: string;
  readonly x: number;
}

/** Returns the parts of a term's band that have its pattern: all of it, except behind its label. */
export function listPatternSpans(
  left: number,
  right: number,
  label: TermLabel | null,
): { readonly from: number; readonly to: number }[] {
  if (label === null) return [{ from: left, to: right }];

  const labelEnd = label.x + estimateTextWidth(label.text, FontSize.caption);
  const spans = [
    { from: left, to: label.x - LABEL_PADDING },
    { from: labelEnd + LABEL_PADDING, to: right },
  ];
  return spans.filter(({ from, to }) => from < to);
}

/** Returns the first of a term's labels that fits into its band clear of the thumb and the other dots, with its left edge. */
export function placeTermLabel(
  labels: readonly string[],
  left: number,
  right: number,
  dotXs: readonly number[],
): TermLabel | null {
  for (const text of labels) {
    const width = estimateTextWidth(text, FontSize.caption);
    let x = left + LABEL_INSET;
    for (const dotX of dotXs.toSorted((a, b) => a - b))
      if (x + width + THUMB_CLEARANCE > dotX) x = Math.max(x, dotX + THUMB_CLEARANCE);
    if (x + width + 2 <= right) return { text, x };
  }
  return null;
}
