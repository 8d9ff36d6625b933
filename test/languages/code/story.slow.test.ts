import { expect, it } from 'vitest';
import { isCommitSafe } from '#analysis/logs/entry-verdict.ts';
import { findMajorities, NO_MAJORITIES } from '#analysis/majorities/majorities.ts';
import { runToCompletion } from '#base/job.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { withAuthorship } from '#languages/code/model/authorship.ts';
import { readDraft } from '#languages/script/model/draft.ts';
import { describeSituation } from '#page/headline/situation.ts';
import { interpreterPort } from '#scenario/code.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { deviationNotesPort } from '#story/deviations.ts';
import { readNewFollower } from '#story/facts/elections.ts';
import { listHeadlines } from '#story/headlines.ts';
import { listStoryRows } from '#story/rows.ts';
import { buildStory } from '#story/story.ts';
import { describeEventInRun } from '#texts/describe/story/event-in-run.ts';
import { describeHeadline } from '#texts/describe/story/headline.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import { en } from '#texts/en/index.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import { runTimeline } from '../../run-timeline.ts';
import { patternOf } from '../../text-patterns.ts';
import { compileOrThrow, editCode, editSnapshotCode, RAFT_CODE, withCode } from './programs.ts';

await deviationNotesPort.load();
await interpreterPort.load();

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
  const situation = describeSituation({ timeline, step }, { texts: en, name: formatAddress });

  expect(commitments.getActualCommitPoint(spec, timeline.worldAt(step))).toBeNull();
  expect(isCommitSafe(spec)).toBe(false);
  expect(findMajorities(timeline, step, { sinceStep: 0 })).toBe(NO_MAJORITIES);
  expect(headlines.map(({ reason }) => reason)).not.toContain(en.story.headlines.winReason);
  expect(situation.sentence).toMatch(patternOf(en.leadership.leaders.outnumbered, { server: 'S1' }));
});

function tellScript(script: string, code: string): string {
  const { scenario } = runToCompletion(readDraft(`servers: S1 S2 S3\n${script.replaceAll(' / ', '\n')}`, code));
  const spec = scenarioToSpec(scenario);
  const timeline = runTimeline(spec, { steps: findScriptEnd(spec) ?? 0 });
  const story = buildStory(timeline, { lastStep: timeline.steps });
  return formatTranscript(story, { timeline, name: formatAddress, texts: en }).join('\n');
}

it('takes code that shares little with the listing for its author’s own, unless a comment says otherwise', () => {
  const own = `${RAFT_CODE.slice(0, RAFT_CODE.indexOf('on start'))}on start():\n  electionTimer.start(200)\n`;
  const { isOwn, listing } = compileOrThrow(own);
  expect(isOwn).toBe(true);
  expect(listing.lines.filter(({ addedBy, removedBy }) => addedBy ?? removedBy)).toEqual([]);

  expect(compileOrThrow(editCode({ 'vote.persist': null })).isOwn).toBe(false);
  expect(compileOrThrow(withAuthorship(withAuthorship(own, true), false)).isOwn).toBe(false);
});

it('judges a program of one’s own only by the paper', () => {
  const script = 'S1 wins / S1 commits k=1';
  const harmless = editCode({ 'send.awaited': null, 'heartbeats.timer': 'heartbeatTimer.start(30)' });
  expect(tellScript(script, harmless)).toContain('original code');
  expect(tellScript(script, withAuthorship(harmless, true))).not.toContain('!');

  const story = tellScript(script, withAuthorship(editCode({ 'vote.persist': null }), true));
  expect(story.match(/!.*/g)).toEqual([expect.stringContaining('§5.2')]);
});

it('infers no leader from a stale currentLeader', () => {
  const code = RAFT_CODE.replace(/(def adoptTerm.*?) {2}currentLeader = none\n/s, '$1');
  const timeline = runTimeline(withCode(scenarioToSpec(SCENARIO), code), { atUs: 400_000 });
  const steps = listStoryRows(timeline, 1, timeline.steps).flatMap((row) => row.steps);
  const inSecondTerm = steps.flatMap(readNewFollower).filter(({ term }) => term === 2);

  expect(code).not.toBe(RAFT_CODE);
  expect(inSecondTerm).toMatchObject([{ kind: 'follows', leader: null }]);
});

it.each([
  [
    'overwrites its disk at a restart',
    'S1 wins / S1 commits k=1 / S2 restarts / S2 crashes',
    RAFT_CODE.replace('on start():\n', '$&  persist()\n'),
  ],
  [
    'commits only what all servers have',
    'S1 wins / S1 commits k=1',
    RAFT_CODE.replace(
      /n = highestOnMajority.*/,
      'n = disk.lastIndex\n  for peer in peers:\n    n = min(n, matchIndex[peer])',
    ),
  ],
  [
    'keeps the entries after a conflicting snapshot',
    'S3 wins / S3 appends a=1 / S3 appends b=2 / S1 wins with S2 / S1 commits c=3 with S2 / S1 takes a snapshot / S1 sends its snapshot to S3 / S2 crashes',
    editSnapshotCode({ 'compact.check': 'if index <= log.lastIndex:' }),
  ],
  [
    'writes its snapshot without data',
    'S2 wins / S2 commits k=1 / S2 takes a snapshot / S2 restarts',
    editSnapshotCode({
      'persist.write': 'disk.write(currentTerm, votedFor, log, Snapshot(snapshot.lastIndex, snapshot.lastTerm, none))',
    }),
  ],
  [
    'crashes at a line of the code',
    'S1 wins / S2 restarts',
    editCode({ 'start.commit': 'commitIndex = 0 - currentTerm' }),
  ],
])('tells the script of a server that %s', (_, script, code) => {
  expect(tellScript(script, code)).toMatchSnapshot();
});
