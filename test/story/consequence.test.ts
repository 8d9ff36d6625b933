import { describe, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { runToCompletion } from '#base/job.ts';
import { formatAddress as name } from '#engine/cluster/names.ts';
import { describeReason } from '#features/debugger/event/explain-event.ts';
import { describeLeadUp } from '#page/scene/note-lead-up.ts';
import { listDecidingRows } from '#story/commands/deciding-rows.ts';
import { traceCommand } from '#story/commands/history.ts';
import { listRequestOutcomes } from '#story/commands/outcome.ts';
import { listHeadlines } from '#story/headlines.ts';
import { buildStory } from '#story/story.ts';
import { describeCommandRow } from '#texts/describe/story/command-history.ts';
import { describeHeadline } from '#texts/describe/story/headline.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../english.ts';
import { runTimeline } from '../run-timeline.ts';
import { playLink } from './link-runs.ts';

const RUNS = {
  removal:
    'servers=4&clients=2&seed=1902&membership=joint&preVote=on&noOpOnElection=on&do=set-x-1@500ms,remove-server-S4@600ms,cut-off-leader@615ms,set-x-2-by-C2@620ms,heal@1300ms,get-x@1500ms',
  lossy:
    'servers=3&clients=3&seed=1903&preset=dissertation&loss=15&do=add-x-1@500ms,add-x-2-by-C2@510ms,get-x-at-S2-by-C3@700ms,crash-leader@720ms,add-x-3@1100ms',
  lease:
    'servers=5&clients=2&seed=1904&reads=lease&stickiness=on&checkQuorum=on&noOpOnElection=on&do=set-x-1@500ms,cut-off-leader@600ms,get-x@610ms,get-x-at-S1-by-C2@780ms,set-x-2-by-C2@1200ms,heal@1400ms',
  staleRead:
    'servers=3&clients=2&seed=1905&reads=local&clientRetries=2&snapshotEntries=2&snapshotChunk=1&do=set-x-1@400ms,cut-off-leader@500ms,add-x-5@510ms,set-y-2-by-C2@900ms,set-x-3-by-C2@1000ms,get-x-at-S1@1150ms,get-x-at-S2@1155ms,get-x-at-S3@1160ms,heal@1250ms',
  preVote:
    'servers=5&clients=2&seed=1906&preset=etcd&loss=20&do=set-x-1@600ms,remove-server-S2@700ms,get-x-by-C2@710ms,set-y-2@1300ms',
  expiry:
    'servers=3&clients=2&seed=1907&sessions=sessions&sessionLimit=1&clientRetries=3&preVote=on&do=add-x-1@500ms,add-x-2-by-C2@700ms,add-x-3@900ms,freeze-leader@1000ms,cas-x-9-4-by-C2@1010ms,resume-S1@1500ms,resume-S2@1500ms,resume-S3@1500ms',
  retry: 'servers=3&clientRetries=3&do=add-x-1@400ms,crash-leader@430ms,get-x@1700ms',
  faults:
    'servers=3&do=set-x-1@400ms,cut-off-leader@500ms,set-x-2@520ms,heal@900ms,crash-S3@1000ms,restart-S3@1100ms,crash-S2@1150ms',
  lostReply: 'servers=3&clientRetries=3&do=add-x-1@400ms,drop-S1-C1-1@445ms',
  minority: 'servers=5&do=partition-S1-S2/S3-S4-S5@400ms,set-y-3-at-S1@410ms,get-x-at-S1@420ms,heal@900ms',
  survivor: 'servers=3&do=set-x-7@400ms,cut-off-S1@434ms,set-y-1@900ms,heal@1100ms',
};

const contextOf = (timeline: Timeline) => ({ timeline, name, texts: en });

function readCard(timeline: Timeline, step: number) {
  const event = pickPrincipalEvent(timeline.eventsOf(step));
  if (event === null) throw new Error(`no event ${step}`);
  return describeReason(timeline, event, contextOf(timeline));
}

describe('a card', () => {
  it.each([
    ['lossy', 105, 'S3 steps down because it has not heard from a majority'],
    ['lossy', 133, 'C1 has session 6'],
    ['expiry', 175, 'S2 learns of term 2 from S1 and steps down'],
    ['expiry', 115, 'S2 skips index 5, whose session has expired'],
  ] as const)('leads with what matters most in the run “%s” at event %i', (run, step, title) => {
    expect(readCard(playLink(RUNS[run]), step).title).toBe(title);
  });

  it('does not say that a wiped server keeps its disk', () => {
    const actions = [{ at: 1, do: 'wipe', server: 'S1' }];
    const { title, reason } = readCard(runTimeline({ raftlight: 1, servers: 3, actions }, { steps: 1 }), 1);
    expect([title, reason]).toEqual(['S1 loses its disk', expect.stringMatching(/^S1’s disk is now empty/)]);
  });

  it('gives a pre-candidate its own reason to follow', () => {
    const { reason, background } = readCard(playLink(RUNS.preVote), 114);
    expect([reason, background]).toEqual(['S5 hears from a leader of term 1, so it stops asking for pre-votes.', '']);
  });
});

it('leads with the lost entry where one message deposes a leader and overwrites its entry', () => {
  const timeline = playLink(RUNS.removal);
  const headlines = listHeadlines(timeline, 1, timeline.steps);
  const { fact } = at(
    headlines.filter((headline) => headline.fact.kind === 'erases'),
    0,
  );
  const { step } = fact.steps[0];

  expect(headlines.filter((headline) => headline.fact.steps[0].step === step)).toHaveLength(1);
  expect(describeHeadline(fact, contextOf(timeline)).reason).toMatch(/S3 steps down\.$/);
  expect(readCard(timeline, step).outcome).toBe(describeHeadline(fact, contextOf(timeline)).main);
  expect(readCard(timeline, step).outcome).toMatch(/^S1 replaces x=2/);
});

it.each([
  ['removal', 'S1 refuses S4 a pre-vote: it has voted for itself.'],
  ['lossy', 'C1’s x+1 is lost: S1 has crashed. S3 appends x+3.'],
  ['lossy', 'S1 appends C2’s session request as entry 2.'],
  ['lease', 'S4 receives a RequestVote that S3 has resent. S4 refuses to vote for S3'],
  ['staleRead', 'C2 is told that x=3 is done.'],
] as const)('tells in the story of the run “%s”: %s', (run, sentence) => {
  const timeline = playLink(RUNS[run]);
  const lines = formatTranscript(buildStory(timeline, { lastStep: timeline.steps }), contextOf(timeline));
  expect(lines.join('\n')).toContain(sentence);
});

it.each([
  ['expiry', 947, 'S2 skips index 5'],
  ['retry', 1799, 'appends x+1 again'],
  ['staleRead', 1187, 'C1 reads x=1.'],
  ['faults', 1161, 'The network splits'],
] as const)('leads up to a note on the run “%s” at %i ms with “%s”', (run, ms, words) => {
  const timeline = playLink(RUNS[run]);
  const atUs = ms * 1000;
  const note = { text: 'Look', fingerprint: '', cursor: { step: timeline.index.stepAt(atUs), atUs } };
  const sentences = describeLeadUp({ timeline, note, afterStep: 0, maxLength: 160 }, contextOf(timeline));
  expect(sentences.join(' ')).toContain(words);
});

describe('the line before a note', () => {
  function readLine(timeline: Timeline, maxLength = 190): string {
    const note = { text: 'Look', fingerprint: '', cursor: { step: timeline.steps, atUs: timeline.endUs } };
    return describeLeadUp({ timeline, note, afterStep: 0, maxLength }, contextOf(timeline)).join(' ');
  }

  it('tells the latest leader, and the past fault that has changed it', () => {
    expect(readLine(playLink(RUNS.faults, 1161))).toBe(
      'The network splits: S1 | S2, S3. S2 wins term 2. The network heals. S2 crashes.',
    );
  });

  it.each([30, 50, 70, 190])('leaves no server crashed that runs, in %i characters', (maxLength) => {
    const line = readLine(playLink('servers=3&do=crash-S3@400ms,restart-S3@500ms,set-x-1@600ms', 700), maxLength);
    expect(line.includes('S3 crashes')).toBe(line.includes('S3 restarts'));
  });

  it('tells both winners of one term', () => {
    const run = 'servers=3&break=voteTwice&do=time-out-S1@20ms,time-out-S2@21ms';
    expect(readLine(playLink(run, 600))).toMatch(/S\d wins term 1\. .*S\d wins term 1\./);
  });
});

describe('the deciding steps of a request', () => {
  function readFirstRequest(run: keyof typeof RUNS): string {
    const timeline = playLink(RUNS[run]);
    const { sentStep } = at(listRequestOutcomes(timeline, timeline.steps), 0);
    const history = runToCompletion(traceCommand(timeline, { sentStep }, timeline.steps));
    if (history === null) throw new Error('no history');
    const rows = runToCompletion(listDecidingRows(timeline, history));
    return rows.map((row) => describeCommandRow(row, contextOf(timeline))).join(' ');
  }

  it('have the copy to a majority of a write that outlives its leader', () => {
    expect(readFirstRequest('survivor')).toMatch(/majority/);
  });

  it('are its own', () => {
    const steps = readFirstRequest('minority');
    expect(steps).toContain('S1 appends y=3.');
    expect(steps).not.toContain('get x');
  });

  it('have both commits of a command that ran twice', () => {
    expect(readFirstRequest('lostReply').match(/S1 commits/g)).toHaveLength(2);
  });
});
