import { describe, expect, it } from 'vitest';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { drawStory } from '#picture/story/story-figure.ts';
import { listStoryRows, type StoryRow } from '#story/rows.ts';
import { buildStory, listRowsOf, listStepNumbers, type Story } from '#story/story.ts';
import { describeStoryItem } from '#texts/describe/story/story.ts';
import { en } from '#texts/en/index.ts';
import { texts as zhHans } from '#texts/zh-Hans/index.ts';
import { Timeline } from '#timeline/timeline.ts';
import { sampleSeeds } from '../level.ts';
import { findGroups, findOverlaps } from '../picture/story/marks.ts';
import { findRowProblems, type TracedStep, traceSteps } from './check-rows.ts';
import { playRandomRun } from './random-runs.ts';

const toNumbers = (rows: readonly StoryRow[]): number[][] => rows.map(listStepNumbers);

function getFirstText(marks: readonly FigureMark[]): string | undefined {
  return marks.find((mark) => mark.kind === 'text')?.text;
}

/** Compares the cells of each drawn log with the log that its server has after its last step in that item. */
function findLogProblems(story: Story, marks: readonly FigureMark[], steps: readonly TracedStep[]): string[] {
  return findGroups(marks, 'role', 'listitem').flatMap((group, position) => {
    const item = story.items[position];
    const own = item === undefined ? [] : listStepNumbers(item).toSorted((a, b) => a - b);
    return findGroups(group.marks, 'data-log').flatMap(({ attributes, marks: cells }) => {
      const state = steps[own.findLast((step) => steps[step]?.host === attributes?.['data-log']) ?? 0]?.after?.state;
      if (state?.kind !== 'server') return [`item ${position} draws a server that takes no step in it`];
      const { log, commitIndex } = state.raft;
      const shown = findGroups(cells, 'data-index').filter((cell) => cell.attributes?.['data-look'] !== 'removed');
      const drawn = shown.map((cell) =>
        [cell.attributes?.['data-index'], getFirstText(cell.marks), cell.attributes?.['data-look']].join(),
      );
      const real = shown.map((cell, itemIndex) => {
        const index = log.lastIndex - shown.length + 1 + itemIndex;
        const entry = log.entryAt(index);
        // A narrow cell of a configuration shows its servers in place of its term.
        const members = entry?.command.kind === 'configuration' ? formatCommandLabel(entry.command).slice(2) : null;
        const text = getFirstText(cell.marks) === members ? members : entry?.term;
        return [index, text, index <= commitIndex ? 'committed' : 'uncommitted'].join();
      });
      return drawn.join() === real.join() ? [] : [`item ${position} draws ${drawn.join(' ')} for ${real.join(' ')}`];
    });
  });
}

describe.each(sampleSeeds([4, 7, 65], 24))('the story of random run %i', (seed) => {
  it('agrees with the run, in rows, windows, sentences and picture', () => {
    const timeline = playRandomRun(seed);
    const lastStep = timeline.steps;
    const steps = traceSteps(timeline);
    const rows = listStoryRows(timeline, 1, lastStep);
    const whole = toNumbers(rows);
    expect(findRowProblems(steps, whole)).toEqual([]);

    // A second timeline has no cache. It is told from the middle, while it grows.
    const growing = Timeline.of(timeline.spec);
    const from = 1 + ((seed * 379) % lastStep);
    for (const until of [from, Math.ceil((from + lastStep) / 2), lastStep]) {
      growing.extendTo({ steps: until });
      const soFar = whole.map((row) => row.filter((step) => step <= until)).filter(({ length }) => length > 0);
      const first = soFar.findIndex((row) => row.some((step) => step >= from));
      expect(toNumbers(listStoryRows(growing, from, until))).toEqual(first < 0 ? [] : soFar.slice(first));
    }

    for (const texts of [en, zhHans]) {
      const told = rows.map((row) => describeStoryItem(row, { timeline, name: formatAddress, texts }));
      const isFaulty = (text: string): boolean =>
        /undefined|null|NaN|\[object|S0\b|\{\w+[:}]\w| {2}| [.,]|^ /.test(text);
      expect(
        told.filter(({ sentence, notes }) => !/[.。]$/.test(sentence) || [sentence, ...notes].some(isFaulty)),
      ).toEqual([]);
    }

    const story = buildStory(timeline, { lastStep });
    expect(toNumbers(story.items.flatMap(listRowsOf))).toEqual(whole);
    const figure = drawStory(story, { name: formatAddress, texts: en, title: '', width: seed % 2 === 0 ? 390 : 1366 });
    expect(findLogProblems(story, figure.marks, steps)).toEqual([]);
    expect(findOverlaps(figure)).toEqual([]);
  });
});

it('the checker notices a missing, a misplaced and a fault-crossing step', () => {
  const timeline = playRandomRun(4);
  const steps = traceSteps(timeline);
  const [first = [], second = [], ...rest] = toNumbers(listStoryRows(timeline, 1, timeline.steps));
  expect(findRowProblems(steps, [second, ...rest]).join()).toContain('has no row');
  const problems = findRowProblems(steps, [[...first, ...(rest.at(-1) ?? [])], second, ...rest.slice(0, -1)]).join();
  expect(problems).toContain('before its cause');
  expect(problems).toContain('crosses a fault');
});
