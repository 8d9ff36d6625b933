import { expect, it } from 'vitest';
import { isCommitSafe } from '#analysis/logs/entry-verdict.ts';
import { findMajorities, NO_MAJORITIES } from '#analysis/majorities/majorities.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { describeSituation } from '#page/headline/situation.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { listHeadlines } from '#story/headlines.ts';
import { buildStory } from '#story/story.ts';
import { describeEventInRun } from '#texts/describe/story/event-in-run.ts';
import { describeHeadline } from '#texts/describe/story/headline.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import { en } from '#texts/en/index.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import { editCode, withCode } from '../../../code/programs.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { patternOf } from '../../../text-patterns.ts';

/** S1 is cut off with y=2, and S2 commits y=3 at the same index. */
const SCENARIO: Scenario = {
  raftlight: 1,
  servers: 3,
  timers: { scriptMs: { S1: [10], S2: [200, 200] } },
  actions: [
    { at: 100, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
    { at: 110, do: 'submit', client: 'C1', server: 'S1', command: 'set y 2' },
    { at: 500, do: 'submit', client: 'C1', server: 'S2', command: 'set y 3' },
    { at: 600, do: 'healAll' },
    { at: 800, do: 'crash', server: 'S3' },
    { at: 850, do: 'restart', server: 'S3' },
  ],
};

function play(changes: Parameters<typeof editCode>[0], ms = 900) {
  const timeline = runTimeline(withCode(scenarioToSpec(SCENARIO), editCode(changes)), { atUs: ms * 1000 });
  const context = { timeline, name: formatAddress, texts: en };
  const story = formatTranscript(buildStory(timeline, { lastStep: timeline.steps }), context);
  const headlines = listHeadlines(timeline, 1, timeline.steps).map(({ fact }) => describeHeadline(fact, context));
  return { timeline, story, headlines };
}

it.each([
  ['keeps a conflicting entry', { 'append.delete': null }],
  ['does not save its vote', { 'vote.persist': null }],
  ['stays leader in a newer term', { 'adopt.stepDown': null }],
  ['fails at the start', { 'start.commit': 'commitIndex = -1' }],
  ['fails at a restart', { 'start.commit': 'commitIndex = 0 - currentTerm' }],
])('tells the story of a server that %s', (_, changes) => {
  expect(play(changes).story.join('\n')).toMatchSnapshot();
});

it('tells a difference at every heartbeat once in the story, and in each of its events', () => {
  const { timeline, story } = play({ 'heartbeats.timer': 'heartbeatTimer.start(10)' }, 5000);
  const pattern = patternOf(en.story.differences.timeout, {});
  expect(timeline.steps).toBeGreaterThan(2000);
  expect(story.filter((line) => pattern.test(line))).toHaveLength(1);

  const events = Array.from({ length: 10 }, (_, back) => pickPrincipalEvent(timeline.eventsOf(timeline.steps - back)));
  const sentences = events.map((event) => event && describeEventInRun(timeline, event, formatAddress, en).sentence);
  expect(sentences.join(' ')).toMatch(pattern);
});

it('makes a headline of a failure at an idle heartbeat', () => {
  const { headlines } = play({ 'append.leader': null, 'append.accept': 'commitIndex = -1' }, 90);
  expect(headlines.at(-1)?.main).toMatch(patternOf(en.eventTitles.CodeFailed, {}));
});

it('concludes nothing from Raft’s rules', () => {
  const { timeline, headlines } = play({ 'commit.set': null }, 590);
  const { spec, steps: step, commitments } = timeline;
  const situation = describeSituation({ timeline, step }, { texts: en, name: formatAddress, localize: String });

  expect(commitments.getActualCommitPoint(spec, timeline.worldAt(step))).toBeNull();
  expect(isCommitSafe(spec)).toBe(false);
  expect(findMajorities(timeline, step, { sinceStep: 0 })).toBe(NO_MAJORITIES);
  expect(headlines.map(({ reason }) => reason)).not.toContain(en.story.headlines.winReason);
  expect(situation.sentence).toMatch(patternOf(en.leadership.leaders.outnumbered, { server: 'S1' }));
});
