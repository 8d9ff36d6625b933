import { listLogs } from '#analysis/logs/entry-name.ts';
import { createWeakCache } from '#base/memoize.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { MAX_TITLE_LENGTH } from '#scenario/links/link-screen.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { findNarratedFact } from '#story/narrated-fact.ts';
import { describeEventInRun } from '#texts/describe/story/event-in-run.ts';
import { describeHeadline, type HeadlineText } from '#texts/describe/story/headline.ts';
import type { Texts } from '#texts/texts.ts';
import type { HostNamer } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { TimelineStep } from '../hooks/displayed-step.ts';

/** The story, the tallies, the trail and the sentences about events. They are large, so narration.ts loads them after the first render. */

export { describeCodeAtStart } from '#texts/describe/story/differences.ts';
export { describeViolationDetails } from '#texts/describe/violations.ts';
export { countSceneTallyColumns, getRingLayer, getTableLayers } from './moment-view.ts';
export { describeLeadUp } from './note-lead-up.ts';
export { findPointedMark } from './note-moments.ts';
export { findPointedStop } from './pointed-stop.ts';
export { describeWhatIf } from './what-if-changes.ts';

export function describeRunEvent(timeline: Timeline, event: TraceEvent, texts: Texts, name: HostNamer): string {
  return describeEventInRun(timeline, event, name, texts).sentence;
}

export interface FactText extends HeadlineText {
  readonly kind: StoryFact['kind'];
}

/**
 * Caches the text of each fact, because store selectors ask on every change. The namer is a dependency, since one of
 * them can hold the previous run's.
 */
const cacheText = createWeakCache<StoryFact, FactText>();

/** Describes the fact that is the headline at a moment. Null if none has appeared after `sinceUs`. */
export function describeCurrentFact(
  { timeline, step }: TimelineStep,
  texts: Texts,
  name: HostNamer,
  sinceUs: number,
  isStepping = false,
): FactText | null {
  const headline = findNarratedFact(timeline, step, isStepping);
  if (headline === null || headline.atUs <= sinceUs) return null;

  // A headline outlasts its event, and a log may gain an entry with the same command meanwhile.
  const logsInSight = listLogs(timeline.worldAt(step));
  return cacheText(headline.fact, [texts, name, ...logsInSight], () => ({
    ...describeHeadline(headline.fact, { timeline, name, texts, logsInSight }),
    kind: headline.fact.kind,
  }));
}

const cacheTitle = createWeakCache<Timeline, string>();

/** Returns a moment's headline as the title of its link. Empty if it has none. */
export function suggestTitle(moment: TimelineStep, texts: Texts, name: HostNamer): string {
  return cacheTitle(moment.timeline, [moment.step, texts, name], () => {
    const sentence = describeCurrentFact(moment, texts, name, -1)?.main ?? '';
    return sentence.replace(/[.。]$/, '').slice(0, MAX_TITLE_LENGTH);
  });
}
