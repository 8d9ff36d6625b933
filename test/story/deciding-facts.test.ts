import { expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import { getMainStep, listRowFacts } from '#story/facts/row-facts.ts';
import { listUnusualArrivalFacts } from '#story/facts/step-facts.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { findStoryStep, listStoryRows } from '#story/rows.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { describeFact } from '#texts/describe/story/facts.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../run-timeline.ts';
import { patternOf } from '../text-patterns.ts';

/** S1 leads from 30 ms on. */
const THREE = { raftlight: 1, servers: 3, network: { latencyMs: 10 }, timers: { scriptMs: { S1: [10] } } };
const submit = (at: number, key: string) => ({
  at,
  do: 'submit',
  client: 'C1',
  server: 'leader',
  command: `set ${key} 1`,
});
const act = (at: number, action: string, server: string) => ({ at, do: action, server });
const play = (members: object): Timeline => runTimeline({ ...THREE, ...members }, { atUs: 1_200_000 });

function listFacts(members: object, kind: StoryFact['kind']): StoryFact[] {
  const timeline = play(members);
  const facts = listStoryRows(timeline, 1, timeline.steps).flatMap((row) => listRowFacts(row, timeline));
  return facts.filter((fact) => fact.kind === kind);
}

const INHERITED = { actions: [submit(40, 'a'), act(75, 'crash', 'S1'), submit(900, 'b')] };
const RIVALS = { servers: 2, timers: { scriptMs: { S1: [10], S2: [10] } } };
const DUPLICATES = { network: { latencyMs: 10, duplicatePercent: 100 }, actions: [submit(50, 'a')] };

it.each<[string, object, StoryFact['kind'], object[]]>([
  [
    'a copy from a crashed leader',
    { actions: [submit(50, 'a'), act(65, 'crash', 'S1')] },
    'stores',
    [{ senderChange: 'crashed', hosts: [2, 3] }],
  ],
  ['a command without a leader', { actions: [submit(5, 'a')] }, 'cannotSend', [{ cause: 'noLeader' }]],
  ['a commit that the new leader cannot know of', INHERITED, 'withholdsCommit', [{ cause: 'cannotKnow' }]],
  [
    'the commit of an inherited entry',
    INHERITED,
    'commits',
    [{ inherited: null }, { inherited: { first: 1, last: 1 } }],
  ],
  ['a duplicated command as sent once', DUPLICATES, 'sends', [{ operations: [{ key: 'a' }] }]],
  ['a split vote once', RIVALS, 'splitVote', [{ term: 1 }]],
  [
    'no split vote where a server may vote twice',
    { ...RIVALS, rules: { vote: 'lastLogTerm >= myLastLogTerm' } },
    'splitVote',
    [],
  ],
  [
    'what a late request leaves in the log',
    { actions: [{ at: 31, do: 'delay', message: 'S1>S2#2', byMs: 90 }, submit(50, 'a')] },
    'keeps',
    [{ hosts: [2], entries: { first: 1 } }],
  ],
  [
    'the beginning of a snapshot transfer once',
    {
      raft: { snapshotEntries: 3, snapshotChunk: 1 },
      actions: [
        act(45, 'crash', 'S3'),
        submit(50, 'a'),
        submit(100, 'b'),
        submit(150, 'c'),
        act(300, 'restart', 'S3'),
        act(345, 'crash', 'S2'),
        act(365, 'restart', 'S2'),
      ],
    },
    'receivesSnapshot',
    [{ hosts: [3] }],
  ],
])('tells %s', (_, members, kind, expected) => {
  expect(listFacts(members, kind)).toMatchObject(expected);
});

it('gives the outcome of a duplicate that no row tells', () => {
  const timeline = play(DUPLICATES);
  const steps = Array.from({ length: 60 }, (_, step) => findStoryStep(timeline, step) ?? []).flat();
  const facts = steps.flatMap((step) => listUnusualArrivalFacts(step, timeline));
  expect(facts.some((fact) => fact.kind === 'unaffected' && fact.cause === 'alreadyCounted')).toBe(true);
});

function listKindsByRow(members: object): string[] {
  const timeline = play(members);
  const rows = listStoryRows(timeline, 1, timeline.steps).map((row) => listRowFacts(row, timeline));
  return rows.map((facts) => facts.map(({ kind }) => kind).join(' '));
}

it('tells a frozen leader’s backlog first, and its answer apart from the rejection of the same entry', () => {
  const rows = listKindsByRow({ actions: [submit(50, 'a'), act(75, 'pause', 'S1'), act(700, 'resume', 'S1')] });
  expect(rows.slice(-4)).toEqual(['receives commits', 'receives stepsDown votes', 'rejects', 'finishes']);
});

it('tells the answer to a queue of equal vote requests once', () => {
  const timers = { scriptMs: { S1: [10, 900], S2: [10, 900], S3: [900] } };
  const run = { timers, actions: [act(5, 'pause', 'S3'), act(205, 'resume', 'S3')] };
  expect(listFacts(run, 'receives')).toMatchObject([
    { from: 1, manner: 'queued' },
    { from: 2, manner: 'queued' },
    { from: 2, manner: 'afterWin' },
  ]);
  expect(listFacts(run, 'votes')).toMatchObject([{ isRepeated: false }]);
});

it.each([
  [1, true],
  [2, true],
  [3, true],
  [4, true],
  [5, false],
  [6, false],
])('tells a split vote after its votes, and no lost refusal, with seed %i', (seed, isSplit) => {
  const timers = { scriptMs: { S1: [10], S2: [10], S3: [10] } };
  const timeline = runTimeline(
    { raftlight: 1, seed, servers: 7, timers, network: { lossPercent: 5 } },
    { atUs: 100_000 },
  );
  const facts = listStoryRows(timeline, 1, timeline.steps).flatMap((row) => listRowFacts(row, timeline));

  let splitStep = 0;
  for (const { kind, steps } of facts) {
    if (kind === 'splitVote') splitStep = steps[0].step;
    if (kind === 'votes') expect(steps[0].step).toBeGreaterThan(splitStep);
    if (kind === 'replyLost') expect(steps[0].transit?.envelope.message).not.toMatchObject({ voteGranted: false });
  }
  expect(splitStep > 0).toBe(isSplit);
});

it('leads from a row to its decision not to commit', () => {
  const timeline = play(INHERITED);
  const targets = listStoryRows(timeline, 1, timeline.steps).map((row) => getMainStep(row, timeline).step);
  expect(targets).toContain(listFacts(INHERITED, 'withholdsCommit')[0]?.steps[0].step);
});

it('says which entry a duplicated command becomes', () => {
  const context = { timeline: play(DUPLICATES), name: formatAddress, texts: en };
  const sentences = listFacts(DUPLICATES, 'appends').map((fact) => describeFact(fact, context));
  expect(sentences).toMatchSnapshot();
});

it('says in the event’s own sentence that a command has no leader to go to', () => {
  const events = play({ actions: [submit(5, 'a')] }).eventsOf(1);
  const sentences = events.map((event) => describeEvent(event, formatAddress, en, null).sentence);
  expect(sentences).toEqual([`${en.eventTitles.commandNotSent}.`]);
});

function listSentences(members: object, kind: StoryFact['kind']): string[] {
  const context = { timeline: play(members), name: formatAddress, texts: en };
  return listFacts(members, kind).map((fact) => describeFact(fact, context));
}

it('does not say that a server rejects an entry that it stores', () => {
  const run = { actions: [submit(50, 'a'), act(75, 'pause', 'S1'), act(700, 'resume', 'S1')] };
  expect(listSentences(run, 'rejects')).toEqual([
    expect.stringMatching(
      patternOf(en.story.logs.rejectsOther, { who: 'S2 and S3', leader: 'S1', message: en.nouns.AppendEntriesRequest }),
    ),
  ]);
});

it('names each command that waited for a frozen server', () => {
  const run = { actions: [act(45, 'pause', 'S1'), submit(50, 'a'), submit(60, 'b'), act(700, 'resume', 'S1')] };
  expect(listSentences(run, 'receives').join(' ')).toMatch(/handles C1’s a=1, .* handles C1’s b=1, /);
});

it('says that a client stops waiting', () => {
  expect(listSentences({ actions: [submit(50, 'a'), act(55, 'crash', 'S1')] }, 'finishes')).toEqual([
    fillTemplate(en.story.clients.stopsWaiting, { client: 'C1', command: 'a=1' }),
  ]);
});

it('says why a refusal comes after the win', () => {
  const run = { seed: 7020, network: {}, timers: {} };
  expect(listSentences(run, 'receives')).toEqual([
    fillTemplate(en.story.messages.arrives.afterWin, { from: 'S1', message: 'RequestVote', who: 'S3' }),
  ]);
});

it('says that a lost vote request has been sent again', () => {
  const runs = [1, 2, 3, 4].map((seed) => ({ ...RIVALS, servers: 5, seed, network: { lossPercent: 40 } }));
  const sentences = runs.flatMap((run) => listSentences(run, 'receives'));
  expect(sentences).toContainEqual(expect.stringMatching(patternOf(en.story.messages.arrives.resent)));
});

it.each([
  ['longerLogWins', 'olderLog', { currentTerm: 1 }],
  ['voteTwice', 'voted', { currentTerm: 2, votedFor: 'S3' }],
])('does not explain a refusal by the check that %s skips', (rule, kind, vote) => {
  const log = [{ term: 1, command: 'set x 1' }];
  const servers = [
    { id: 'S1', state: { currentTerm: 1 } },
    { id: 'S2', state: { ...vote, log } },
    { id: 'S3', state: { ...vote, log } },
  ];
  expect(listFacts({ servers }, 'refuses')[0]).toMatchObject({ objection: { kind } });
  expect(listFacts({ servers, broken: [rule] }, 'refuses')[0]).toMatchObject({ objection: null });
});
