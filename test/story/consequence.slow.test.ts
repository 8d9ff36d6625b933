import { expect, it } from 'vitest';
import type { Fact } from '#engine/cluster/types.ts';
import { findMainFact } from '#story/facts/row-facts.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { listHeadlines } from '#story/headlines.ts';
import { listStoryRows } from '#story/rows.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import { thinCases } from '../level.ts';
import { playRandomRun } from './random-runs.ts';

/** Whether an event is the one that a weighty fact tells. Null for any other fact. */
function isEventOf(fact: StoryFact, event: Fact): boolean | null {
  if (fact.kind === 'wins') return event.type === 'RoleChanged' && event.to === 'leader';
  if (fact.kind === 'stepsDown') return event.type === 'RoleChanged' && event.from === 'leader';
  if (fact.kind === 'commits') return event.type === 'CommitDecided';
  if (fact.kind === 'erases') return event.type === 'LogTruncated' || event.type === 'SnapshotInstalled';
  const isSkip = fact.kind === 'event' && ['CommandExpired', 'CopyFiltered'].includes(fact.event.type);
  return isSkip ? event.type === fact.event.type : null;
}

const SEEDS = Array.from({ length: 200 }, (_, index) => 41_000 + index);

it.each(thinCases(SEEDS, 25, 2))('the card and the headline lead with each row’s main fact in run %i', (seed) => {
  const timeline = playRandomRun(seed);
  const headlines = listHeadlines(timeline, 1, timeline.steps);
  const problems: string[] = [];

  for (const row of listStoryRows(timeline, 1, timeline.steps)) {
    const main = findMainFact(row, timeline);
    const event = main && pickPrincipalEvent(timeline.eventsOf(main.steps[0].step));
    if (main === undefined || !event || isEventOf(main, event.fact) === null) continue;

    const headline = headlines.find(({ fact }) => fact.steps[0].step === event.step);
    if (isEventOf(main, event.fact) === false) problems.push(`${event.step} ${main.kind}: card ${event.fact.type}`);
    if (headline && headline.fact.kind !== main.kind)
      problems.push(`${event.step} ${main.kind}: headline ${headline.fact.kind}`);
  }
  expect(problems).toEqual([]);
});
