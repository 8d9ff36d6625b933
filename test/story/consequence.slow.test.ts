import { expect, it } from 'vitest';
import { formatAddress as name } from '#engine/cluster/names.ts';
import { describeReason } from '#features/debugger/event/explain-event.ts';
import { findMainFact, listUnmergedRowFacts } from '#story/facts/row-facts.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { getCopyReceivers, listHeadlines } from '#story/headlines.ts';
import { listStoryRows, type StoryRow } from '#story/rows.ts';
import { describeEventInRun } from '#texts/describe/story/event-in-run.ts';
import { describeFact } from '#texts/describe/story/facts.ts';
import { describeHeadline, refersToArrival } from '#texts/describe/story/headline.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../english.ts';
import { firstSeed, thinCases } from '../level.ts';
import { playDebuggedRun } from '../texts/describe/truth/debugged-runs.ts';

/** Returns what a row's main fact says of its first event. A row says once what several servers do alike. */
function listMainSentences(main: StoryFact, row: StoryRow, timeline: Timeline): string[] {
  return listUnmergedRowFacts(row, timeline)
    .filter(({ kind, steps }) => kind === main.kind && steps[0] === main.steps[0])
    .map((fact) => describeFact(fact, { timeline, name, texts: en }));
}

/** The card's heading tells an arrival, and its lead names the one mismatch of its event. */
function isToldOtherwise(fact: StoryFact): boolean {
  return fact.kind === 'receives' || fact.kind === 'mismatches' || refersToArrival(fact);
}

/** A headline tells copies that are still in flight as sent. */
function hasCopiesInFlight(fact: StoryFact, timeline: Timeline): boolean {
  return fact.kind === 'stores' && getCopyReceivers(fact, timeline).length > 1;
}

const SEEDS = Array.from({ length: 200 }, (_, index) => firstSeed(41_000) + index);

it.each(thinCases(SEEDS, 23, 2))('the card and the headline lead with the row’s words in run %i', (seed) => {
  const timeline = playDebuggedRun(seed);
  const context = { timeline, name, texts: en };
  const headlines = listHeadlines(timeline, 1, timeline.steps);
  const problems: string[] = [];

  for (const row of listStoryRows(timeline, 1, timeline.steps)) {
    const main = findMainFact(row, timeline);
    const event = main && pickPrincipalEvent(timeline.eventsOf(main.steps[0].step));
    if (main === undefined || !event || isToldOtherwise(main)) continue;

    const sentences = listMainSentences(main, row, timeline);
    const { title } = describeReason(timeline, event, context);
    const report = (place: string, text: string): number =>
      problems.push(`${event.step} ${main.kind} ${place}: ${text}`);
    if (!sentences.some((sentence) => sentence.startsWith(title))) report('card', title);

    const stepped = describeEventInRun(timeline, event, name, en).sentence;
    if (!stepped.startsWith(title)) report('headline of the event', stepped);

    const headline = headlines.find(({ fact }) => fact.steps[0].step === event.step);
    if (headline === undefined || hasCopiesInFlight(main, timeline)) continue;
    const told = describeHeadline(headline.fact, context).main;
    if (headline.fact.steps.length === 1 && !told.startsWith(title.replace(/ \(asked .*/, '')))
      report('headline', told);
  }
  expect(problems).toEqual([]);
});
