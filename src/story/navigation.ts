import { US_PER_MS } from '#base/time.ts';
import { getSettledUs, simulateAhead } from '#timeline/playback/look-ahead.ts';
import { isQuietStep } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getMainStep } from './facts/row-facts.ts';
import { BLOCK_STEPS, getFirstStep, getLastStep, listStoryRows, type StoryRow } from './rows.ts';
import { listRowsOf, listStepNumbers, type Story, type StoryItem } from './story.ts';

/** Returns an item's last step before the next row begins. Null for a quiet stretch. */
export function getEndStep(item: StoryItem): number | null {
  const row = listRowsOf(item).at(-1);
  return row?.steps.findLast(({ step }) => step < (row.nextRowStep ?? Infinity))?.step ?? null;
}

/** Returns the step that each item leads to. Null for a quiet stretch. */
export function listTargetSteps({ items, timeline }: Story): (number | null)[] {
  return items.map((item) =>
    item.kind === 'quiet' || item.kind === 'fold' ? getEndStep(item) : getMainStep(item, timeline).step,
  );
}

/** Returns the nearest step in a direction that is more than a heartbeat, or null if there is none. */
export function findEventfulStep(timeline: Timeline, from: number, direction: 1 | -1): number | null {
  for (let step = from + direction; step >= 1 && step <= timeline.steps; step += direction)
    if (!isQuietStep(timeline, step)) return step;
  return null;
}

/** A search for a row explains the steps of at most this many blocks. */
const MAX_SEARCHED_BLOCKS = 10;

/** Returns the step of the nearest row before or after a step, or null if there is none nearby. */
export function findAdjacentRowStep(timeline: Timeline, from: number, direction: 1 | -1): number | null {
  // A row must be seen to its end, so the search goes beyond the simulated part.
  const endUs = direction === 1 ? getSettledUs(timeline, timeline.index.atUs(from)) : -Infinity;
  const { run, lastStep } = simulateAhead(timeline, endUs);

  // Finding a row's main step builds its facts, so rows on the wrong side are ruled out by their ends.
  const isLater = (row: StoryRow): boolean => getLastStep(row).step > from && getMainStep(row, run).step > from;
  const isEarlier = (row: StoryRow): boolean => getFirstStep(row).step < from && getMainStep(row, run).step < from;

  let step: number | null = from;
  for (let searched = 0; step !== null && step <= lastStep && searched < MAX_SEARCHED_BLOCKS; searched++) {
    const start: number = Math.floor(Math.max(0, step - 1) / BLOCK_STEPS) * BLOCK_STEPS;
    const rows = listStoryRows(run, start + 1, Math.min(lastStep, start + BLOCK_STEPS));
    const found = direction === 1 ? rows.find(isLater) : rows.findLast(isEarlier);
    if (found !== undefined) return getMainStep(found, run).step;
    step = findEventfulStep(run, direction === 1 ? start + BLOCK_STEPS : start + 1, direction);
  }
  return null;
}

/** Returns the time to which a step must move to pass one row. Null if it precedes all rows. */
export function findTimePastRow(timeline: Timeline, step: number, direction: 1 | -1): number | null {
  const rows = listStoryRows(timeline, step - BLOCK_STEPS, step + BLOCK_STEPS);
  const others = rows.filter(({ steps }) => !steps.some((other) => other.step === step));
  if (direction === -1) {
    const previous = others.findLast((row) => getFirstStep(row).step < step);
    return previous === undefined ? null : getTimeJustBefore(timeline, getFirstStep(previous).step);
  }
  const [next, afterNext] = others.filter((row) => getFirstStep(row).step > step);
  const endUs = timeline.index.atUs(next === undefined ? step : getLastStep(next).step);
  const pastUs = (Math.floor(endUs / US_PER_MS) + (next === undefined ? MOVE_AT_END_MS : 1)) * US_PER_MS;
  return afterNext === undefined ? pastUs : Math.min(pastUs, getTimeJustBefore(timeline, getFirstStep(afterNext).step));
}

/** How far a step moves if no row follows it. */
const MOVE_AT_END_MS = 50;

/**
 * Returns a function that gives each step the position of its item. A step without a row goes to the quiet stretch that
 * spans it, or else to the last item that has begun, which is -1 before the first.
 */
export function createItemLocator({ timeline: { index }, items }: Story): (step: number) => number {
  const owners = new Map(items.flatMap((item, position) => listStepNumbers(item).map((step) => [step, position])));
  const starts = items.map((item) =>
    item.kind === 'quiet'
      ? index.stepAt(item.fromUs) + 1
      : Math.min(...listRowsOf(item).map((row) => getFirstStep(row).step)),
  );
  return (step) => owners.get(step) ?? starts.findLastIndex((start) => start <= step);
}

/** Returns a time just before a step, in whole milliseconds if one lies between it and the previous step. */
export function getTimeJustBefore({ index }: Timeline, step: number): number {
  const atUs = index.atUs(step);
  const wholeUs = (Math.ceil(atUs / US_PER_MS) - 1) * US_PER_MS;
  return wholeUs > index.atUs(step - 1) ? wholeUs : Math.max(0, atUs - 1);
}
