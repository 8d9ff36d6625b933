import { expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import { parseEventSearch } from '#features/debugger/story/event-search.tsx';
import { getDebuggerTexts } from '#features/debugger/texts/index.ts';
import { goToAdjacentRow } from '#page/scene/row-stepping.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { getMainStep } from '#story/facts/row-facts.ts';
import { listStoryRows } from '#story/rows.ts';
import { describeStoryItem, toPlainText } from '#texts/describe/story/story.ts';
import { loadTexts } from '#texts/index.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import { app } from '../../page/page.tsx';
import { runTimeline } from '../../run-timeline.ts';
import { createCommandRun } from '../../story/command-runs.ts';

/** Enough to reach the story's second block. */
const MAX_STEPS = 1100;
const PRESSES = 12;

const SEEDS = Array.from({ length: sampleSize(1, 200, 4) }, (_, offset) => firstSeed() + offset);

it.each(SEEDS)('finds each row of run %i by its displayed words', async (seed) => {
  const language = seed % 2 === 0 ? 'en' : 'zh-Hans';
  await loadTexts(language);
  const texts = getDebuggerTexts(language);
  const { spec, faultySteps } = createCommandRun(seed);
  const timeline = runTimeline(spec, { steps: Math.min(MAX_STEPS, faultySteps) });
  const context = { timeline, texts, name: formatAddress };

  const missed = listStoryRows(timeline, 1, timeline.steps).flatMap((row) => {
    const words = toPlainText(describeStoryItem(row, context), context);
    const { rows } = parseEventSearch(words, timeline, texts, formatAddress).search ?? {};
    rows?.searchTo(timeline.steps);
    return rows?.hits.some(({ step }) => step === getMainStep(row, timeline).step) ? [] : words;
  });
  expect(missed).toEqual([]);
});

it.each(SEEDS)('visits the moments of → in reverse with ← in run %i', (seed) => {
  const { spec, faultySteps } = createCommandRun(seed);
  // Every other run starts just before its last action, after which the rows run out.
  const start = seed % 2 === 0 ? faultySteps - 5 : (seed * 37) % Math.min(MAX_STEPS, faultySteps);
  const timeline = runTimeline(spec, { steps: start });
  app().openScenario({ ...defaultScenario, servers: spec.servers }, { kind: 'custom' }, timeline);
  app().openAt(start, 0);

  const press = (direction: 1 | -1, times: number): number[] =>
    Array.from({ length: times }, () => {
      goToAdjacentRow(direction);
      return app().cursor.step;
    });
  const forwards = [...new Set([start, ...press(1, PRESSES)])];
  expect(forwards).toEqual(forwards.toSorted((a, b) => a - b));
  // → may stand still only where the run ends, as when all servers have crashed.
  if (forwards.length <= PRESSES)
    expect(runTimeline(spec, { steps: app().cursor.step + 1 }).steps).toBe(forwards.at(-1));
  expect(press(-1, forwards.length - 1)).toEqual(forwards.slice(0, -1).reverse());
});
