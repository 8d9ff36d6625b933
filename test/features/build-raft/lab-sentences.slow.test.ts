import { beforeAll, expect, it } from 'vitest';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { getSolution } from '#features/build-raft/model/solution.ts';
import { BUILD_STEPS } from '#features/build-raft/model/steps.ts';
import { explainEventInRun } from '#features/debugger/event/explain-event.ts';
import { createTestRun } from '#features/find-run/model/code/tests.ts';
import { createTableLayers } from '#picture/moment-layers.ts';
import { DEFAULT_SWITCHES } from '#raft/switches.ts';
import { interpreterPort } from '#scenario/code.ts';
import { deviationNotesPort } from '#story/deviations.ts';
import { listStepFacts } from '#story/facts/step-facts.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';
import { findStoryStep, listStoryRows } from '#story/rows.ts';
import { describeEventInRun } from '#texts/describe/story/event-in-run.ts';
import { describeHeadline } from '#texts/describe/story/headline.ts';
import { describeStoryItem } from '#texts/describe/story/story.ts';
import { en } from '#texts/en/index.ts';
import { listDecisionsAt } from '#timeline/decisions.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { atLevel } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';

beforeAll(() => Promise.all([interpreterPort.load(), deviationNotesPort.load()]));

const MAX_STEPS = atLevel('release') ? 400 : 100;

/**
 * The words with which a sentence tells of a comparison, or gives one as the reason for what a server does. The page
 * cannot know which comparisons a student's code makes, so none may appear unless it is labelled as Raft's.
 */
const COMPARISON =
  /\bchecks?\b|\bbecause\b|, so\b|\d [<>=≠] \d|out of date|up to date|older term|\bmatch(es)?\b|\bdiffers?\b|has no entry|already voted|voted for itself|too late|majority/;

/** What follows this label is about standard Raft. */
const LABELLED = /([Ss]tandard Raft[^.:]* would too|What standard Raft checks here).*/;
/** These tell of an assignment to matchIndex and of a run-time error, which the code has really made. */
const NO_COMPARISON = /records that \S+ log matches|crashes at line.*/g;

/** Lists all that the page says about what the servers of a run do, and whether it draws a comparison. */
function listSentences(timeline: Timeline): string[] {
  const context = { timeline, name: formatAddress, texts: en };
  const sentences = listStoryRows(timeline, 1, timeline.steps).map((row) => describeStoryItem(row, context).sentence);

  for (let step = 1; step <= timeline.steps; step++) {
    const told = findStoryStep(timeline, step);
    if (told?.after?.state.kind !== 'server') continue;

    // The notes of a step that breaks the paper's rules state what the code has failed to do.
    const isNoted = told.differsFromEngine || told.violations.length > 0;
    for (const fact of listStepFacts(told, timeline)) {
      const { main, reason = '' } = describeHeadline(fact, context);
      sentences.push(main, isNoted ? '' : reason);
    }

    // The network's and the disk's events are true whatever the code is.
    for (const event of timeline.eventsOf(step).filter(({ fact }) => !/^(Message|Write)/.test(fact.type))) {
      const { title, sentence, ruling } = explainEventInRun(timeline, event, formatAddress, en);
      sentences.push(
        title,
        sentence,
        ruling?.why ?? '',
        describeEventInRun(timeline, event, formatAddress, en).sentence,
      );
    }

    const view = deriveMomentView({ timeline, step, hidden: NOTHING_HIDDEN, stops: [], topic: { kind: 'event' } });
    const { comparison } = createTableLayers(view, context);
    if (comparison !== undefined) sentences.push(`The table checks: ${comparison.label}`);
    for (const { decision } of listDecisionsAt(timeline, step))
      sentences.push(`The details list the check ${decision.rule}`);
  }
  return sentences;
}

it.each(BUILD_STEPS.map((step, position) => ({ ...step, number: position + 1 })))(
  'tells of no comparison as the code’s own in step $number, with its starting code',
  ({ number, tests, goal }) => {
    const subject = { code: getSolution(number - 1), raft: DEFAULT_SWITCHES };
    const sentences = tests.flatMap((test) =>
      listSentences(runTimeline(createTestRun(test, subject, goal).scenario, { steps: MAX_STEPS })),
    );

    const unlabelled = sentences.map((sentence) => sentence.replace(LABELLED, '').replace(NO_COMPARISON, ''));
    expect(sentences.length).toBeGreaterThan(0);
    expect([...new Set(unlabelled.filter((sentence) => COMPARISON.test(sentence)))].slice(0, 12)).toEqual([]);
  },
);

it('says that a follower has appended an entry twice, in a test whose commands all differ', () => {
  const code = getSolution(5).replace(/if not log\.has\(\w+\.index\):/, 'if true:');
  const { scenario } = createTestRun('slowNetwork', { code, raft: DEFAULT_SWITCHES }, 'stored');
  const timeline = runTimeline(scenario, { steps: 150 });
  const context = { timeline, name: formatAddress, texts: en };

  const notes = listStoryRows(timeline, 1, timeline.steps).flatMap((row) => describeStoryItem(row, context).notes);
  expect(notes[0]).toMatch(/^S\d appends entry \d again, although its log already has that entry\./);

  const commands = scenario.actions?.flatMap((action) => (action.do === 'submit' ? [action] : [])) ?? [];
  expect(commands.length).toBeGreaterThan(10);
  expect(new Set(commands.map(({ command }) => command)).size).toBe(commands.length);
});
