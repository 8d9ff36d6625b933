import type { SearchGoal } from '#scenario/conditions/goal.ts';
import { getFirstStep, getLastStep, listStoryRows, type StoryRow } from '#story/rows.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { describeStoryItem } from '#texts/describe/story/story.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import { fillTemplate } from '#texts/template.ts';
import type { HostNamer } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { Counterexample } from '../model/counterexample-stories.ts';
import type { FoundScenario } from '../state/task.ts';
import type { SearchTexts } from '../texts/index.ts';
import { describeDecisiveEvent, type FoundRunOutcome, getLostValuePlaceholders } from './search.ts';

/** Returns the part of a run that the search chose, up to the harm that it shows. */
export function toCounterexample({ scenario, step, length, harm }: FoundScenario): Counterexample {
  return {
    scenario,
    firstStep: step - length + 1,
    step: harm?.kind === 'lostValue' ? harm.step : step,
    isStuck: harm?.kind === 'standstill' || harm?.kind === 'leftOut',
  };
}

/** A found run, simulated up to its decisive step. */
export interface NarratedFoundRun extends FoundRunOutcome, Pick<FoundScenario, 'step' | 'length'> {
  readonly goal: SearchGoal;
  readonly timeline: Timeline;
  readonly name: HostNamer;
}

/** The texts of each language in which the stops are written. */
export type NarrationTextsByLanguage = { readonly en: SearchTexts } & {
  readonly [language: string]: SearchTexts;
};

/** A scenario stop right after this step, with its text in each language. */
interface NarrationStop {
  readonly afterStep: number;
  readonly text: { readonly en: string } & { readonly [language: string]: string };
}

/** A stop tells at most this many rows, so that its card stays small. */
const MAX_ROWS_PER_STOP = 3;
/** Only the end of a long run is narrated, so that its link stays short enough to share. */
const MAX_STOPS = 8;

/**
 * Builds stops that narrate a found run with the rows of its story. The last one comes just before the decisive event
 * and announces it.
 */
export function buildNarrationStops(
  found: NarratedFoundRun,
  textsByLanguage: NarrationTextsByLanguage,
): readonly NarrationStop[] {
  const { timeline, step, length, name, harm } = found;
  if (length === 0) return [];

  const rows = length === 1 ? [] : listStoryRows(timeline, step - length + 1, step - 1);
  const chapters = splitIntoChapters(rows).slice(-MAX_STOPS);
  const stopAt = (afterStep: number, getSentences: (texts: SearchTexts) => readonly string[]): NarrationStop => {
    const text = Object.entries(textsByLanguage).map(([language, texts]) => [
      language,
      getSentences(texts).join(texts.betweenSentences),
    ]);
    return { afterStep, text: Object.fromEntries(text) as NarrationStop['text'] };
  };

  const stops = chapters.map((chapter, index) => {
    const isLast = index === chapters.length - 1;
    return stopAt(isLast ? step - 1 : getEndStep(chapter), (texts) => [
      ...chapter.slice(-MAX_ROWS_PER_STOP).map((row) => describeStoryItem(row, { timeline, name, texts }).sentence),
      ...(isLast ? describeDecisiveStep(found, texts) : []),
    ]);
  });

  if (harm?.kind !== 'lostValue') return stops;
  return [
    ...stops,
    stopAt(harm.step, (texts) => [fillTemplate(texts.findRun.readAgain, getLostValuePlaceholders(harm, name, texts))]),
  ];
}

function getEndStep(rows: readonly StoryRow[]): number {
  return Math.max(...rows.map((row) => getLastStep(row).step));
}

/** Rows that overlap in time share a chapter. Always returns at least one, possibly empty. */
function splitIntoChapters(rows: readonly StoryRow[]): readonly (readonly StoryRow[])[] {
  let chapter: StoryRow[] = [];
  const chapters = [chapter];
  for (const row of rows) {
    if (chapter.length > 0 && getFirstStep(row).step > getEndStep(chapter)) {
      chapter = [];
      chapters.push(chapter);
    }
    chapter.push(row);
  }
  return chapters;
}

/** Describes which invariant the next event violates, and what happens in it. */
function describeDecisiveStep(found: NarratedFoundRun, texts: SearchTexts): readonly string[] {
  const what = describeDecisiveEvent(found.goal, found, found.name, texts, true);
  const events = found.timeline.eventsOf(found.step);
  const event = pickPrincipalEvent(events);
  return event === null ? [what] : [what, describeEvent(event, found.name, texts, null, events).sentence];
}
