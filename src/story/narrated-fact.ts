import { createWeakCache } from '#base/memoize.ts';
import { skipDriverCleanup } from '#timeline/driven-steps.ts';
import { isWithinScript, listScriptLines } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findMainFact } from './facts/row-facts.ts';
import { findHeadline, type Headline } from './headlines.ts';
import { BLOCK_STEPS, listStoryRows } from './rows.ts';

type NarratedFact = Pick<Headline, 'fact' | 'atUs'>;

/** The text and the picture both ask at every step, so the latest answer is cached. */
const cache = createWeakCache<Timeline, NarratedFact | null>();

/**
 * Returns the fact that is told after a step, and since when. That is the story's headline, unless a line of a script has
 * ended since: its author has found even a single vote worth a line. Whoever `isStepping` has time for every row.
 */
export function findNarratedFact(timeline: Timeline, step: number, isStepping = false): NarratedFact | null {
  return cache(timeline, [step, isStepping], () => searchNarratedFact(timeline, step, isStepping));
}

/** Returns the latest main fact of a row, if the headline has skipped it. Rows overlap, so it need not be the last row's. */
function findSkippedFact(timeline: Timeline, step: number, headline: Headline | null): NarratedFact | null {
  const toldStep = headline?.fact.steps[0].step ?? 0;
  const fact = listStoryRows(timeline, Math.max(toldStep, step - BLOCK_STEPS), step)
    .flatMap((row) => findMainFact(row, timeline) ?? [])
    .filter(({ steps: [first] }) => first.step > toldStep)
    .sort((a, b) => a.steps[0].step - b.steps[0].step)
    .at(-1);
  return fact === undefined ? null : { fact, atUs: fact.steps[0].atUs };
}

function searchNarratedFact(timeline: Timeline, step: number, isStepping: boolean): NarratedFact | null {
  if (!isWithinScript(timeline.spec, step)) {
    const toldStep = skipDriverCleanup(timeline, step);
    const headline = findHeadline(timeline, toldStep);
    return (isStepping && findSkippedFact(timeline, toldStep, headline)) || headline;
  }

  const headline = findHeadline(timeline, step);
  const ends = listScriptLines(timeline.spec).map(({ lastStep }) => lastStep);
  const lineEnd = ends.findLast((end) => end <= step) ?? 0;
  const lineStart = (ends.findLast((end) => end < lineEnd) ?? 0) + 1;
  if (lineEnd === 0 || (headline?.fact.steps[0].step ?? 0) >= lineStart) return headline;

  const fact = listStoryRows(timeline, lineStart, lineEnd)
    .flatMap((row) => findMainFact(row, timeline) ?? [])
    .findLast(({ steps: [first] }) => lineStart <= first.step && first.step <= lineEnd);
  return fact === undefined ? headline : { fact, atUs: fact.steps[0].atUs };
}
