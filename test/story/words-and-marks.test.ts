import { describe, expect, it } from 'vitest';
import { formatAddress as name } from '#engine/cluster/names.ts';
import { describeReason } from '#features/debugger/event/explain-event.ts';
import { loadProtocol } from '#scenario/protocols.ts';
import { findHeadline } from '#story/headlines.ts';
import { buildStory } from '#story/story.ts';
import { describeHeadline } from '#texts/describe/story/headline.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import { getTexts } from '#texts/index.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import { listFormerMembers } from '#timeline/removed-servers.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../english.ts';
import { runTimeline } from '../run-timeline.ts';
import { patternOf } from '../text-patterns.ts';
import { readRows, type SeenRow } from '../texts/describe/truth/rows/read-rows.ts';
import { playLink } from './link-runs.ts';
import { playScriptForStory } from './samples.ts';

const RUNS = {
  rivals: 'servers=5&seed=812',
  losses: 'servers=5&seed=813&loss=30&do=set-x-1@600ms',
  snapshots:
    'servers=3&seed=816&snapshotEntries=2&snapshotChunk=1&do=crash-S3@350ms,set-a-1@700ms,set-b-2@800ms,set-c-3@900ms,restart-S3@1000ms',
  members:
    'servers=4&seed=817&membership=joint&do=set-x-1@400ms,remove-server-S4@500ms,add-server-S4@800ms,remove-server-S3@1000ms',
  reads:
    'servers=5&seed=818&reads=readIndex&do=set-x-1@400ms,get-x@500ms,cut-off-leader@600ms,get-x@610ms,get-x@1100ms',
  sessions: 'servers=3&seed=820&preset=dissertation&do=add-x-1@500ms,add-x-1@700ms,crash-leader@730ms',
  slow: 'servers=3&seed=822&break=alwaysTruncate&latency=5-90ms&timeout=400-600ms&do=set-x-1@900ms,set-y-2@920ms,set-z-3@1000ms',
  truncation:
    'servers=3&seed=823&break=alwaysTruncate&latency=5-90ms&timeout=400-900ms&do=set-x-1@1200ms,set-y-2@1230ms,set-z-3@1300ms,set-w-4@1350ms',
  split: 'do=set-x-1@400ms,crash-leader@600ms,partition-S1-S2/S3-S4-S5@610ms',
  twice: 'servers=3&clientRetries=3&do=add-x-1@400ms,crash-leader@430ms',
  preVote: 'preVote=on',
};

const { story, eventTitles, eventSentences } = en;

function readRow(run: keyof typeof RUNS, ms: number): SeenRow {
  const timeline = playLink(RUNS[run]);
  const row = readRows(timeline).find(({ mainStep }) => Math.round(timeline.index.atUs(mainStep) / 1000) === ms);
  if (row === undefined) throw new Error(`no row at ${ms} ms`);
  return row;
}

const listKinds = ({ marks }: SeenRow): string[] => marks.map(({ meaning }) => meaning.kind);

function readCard(timeline: Timeline, step: number): string {
  const event = pickPrincipalEvent(timeline.eventsOf(step));
  if (event === null) throw new Error(`no event ${step}`);
  const { title, reason, background } = describeReason(timeline, event, { name, texts: en });
  return `${title}. ${reason} ${background}`;
}

function readHeadline(timeline: Timeline, ms: number): string {
  const headline = findHeadline(timeline, timeline.index.stepAt(ms * 1000));
  return headline === null
    ? ''
    : Object.values(describeHeadline(headline.fact, { timeline, name, texts: en })).join(' ');
}

const tellScript = (...lines: string[]): Timeline => playScriptForStory(lines.join('\n')).timeline;

describe('a row', () => {
  it('has no tick on the rival of its winner', () => {
    expect(listKinds(readRow('rivals', 194))).toEqual([]);
  });

  it('has no cross on a server that follows', () => {
    expect(listKinds(readRow('slow', 1105))).not.toContain('refused');
  });

  it('draws an installed snapshot, but no message for one that a server takes itself', () => {
    expect(listKinds(readRow('snapshots', 859))).toEqual([]);
    expect(listKinds(readRow('snapshots', 1027))).toContain('accepted');
  });

  it('draws no loss that it does not tell', () => {
    expect(listKinds(readRow('losses', 635))).not.toContain('lost');
  });

  it('says that a command is appended again, and that a session skips it', () => {
    expect(readRow('sessions', 1711).sentence).toMatch(patternOf(story.entries.again, { command: 'x+1' }));
    expect(readRow('sessions', 1740).sentence).toMatch(patternOf(eventTitles.CopyFiltered, { index: 6 }));
  });

  it('says that a command runs again without a session, and what allows that', () => {
    expect(readRow('twice', 1458).notes.join()).toContain(en.allowances.noSessions);
  });

  it('tells a winner’s no-op, and who is removed', () => {
    expect(readRow('sessions', 220).sentence).toMatch(patternOf(story.entries.noop));
    expect(readRow('members', 528).sentence).toMatch(patternOf(en.orders.removeServer, { server: 'S4' }));
  });

  it('names the order that finds no leader', () => {
    expect(readRow('members', 800).sentence).toMatch(
      patternOf(story.clients.noLeaderForOrder, { order: 'add S4 as a voter' }),
    );
  });

  it('puts what a server has since erased into the past', () => {
    expect(readRow('truncation', 1309).sentence).toMatch(patternOf(story.logs.hasAsked, { who: 'S3' }));
  });

  it('names the earlier copy that completes a majority', () => {
    const timeline = tellScript('5 servers', 'S4 wins', 'S4 appends y=2', 'S4 replicates to S5', 'S4 replicates to S3');
    expect(readRows(timeline).at(-1)?.sentence).toMatch(
      patternOf(story.logs.countsEarlier, { leader: 'S4', who: 'S5' }),
    );
  });
});

describe('a card', () => {
  it.each<[string, keyof typeof RUNS, number, RegExp]>([
    ['says only what a candidate knows of its last election', 'split', 171, patternOf(eventSentences.timesOutAgain)],
    ['says why a read waits', 'reads', 241, patternOf(eventSentences.readAwaitsCommit)],
    ['gives no term that the pre-vote does not have', 'preVote', 10, patternOf(en.decisions.whys.oldPreVote)],
    [
      'names a candidate’s resend timer',
      'members',
      237,
      patternOf(eventTitles.TimerFired, { timer: en.timers.resend }),
    ],
    [
      'says who has how much of a snapshot',
      'snapshots',
      71,
      patternOf(eventTitles.SnapshotChunkAnswered, { follower: 'S3' }),
    ],
    ['says that a removed entry is appended again', 'truncation', 78, patternOf(eventTitles.entriesRewritten)],
  ])('%s', (_, run, step, expected) => {
    expect(readCard(playLink(RUNS[run]), step)).toMatch(expected);
  });

  it('leads with the append, although an older entry stays uncommitted', () => {
    const timeline = playLink(RUNS.twice);
    const card = readCard(timeline, timeline.reappendedRequests[0]?.step ?? 0);
    expect(card).toMatch(/^S3 appends x\+1 again, as entry 2/);
  });
});

it('a headline says that copies are sent while they are under way', () => {
  expect(readHeadline(playLink(RUNS.losses), 622)).toMatch(/^S4 sends x=1 to/);
});

it('a removed follower that runs on is marked, and named as the reason why a leader steps down', () => {
  const timeline = playLink(RUNS.members);
  expect(listFormerMembers(timeline.worldAt(timeline.index.stepAt(500_000)))).toEqual([]);
  expect(listFormerMembers(timeline.worldAt(timeline.index.stepAt(700_000)))).toEqual([4]);
  expect(readRow('members', 707).sentence).toMatch(patternOf(story.elections.stepsDown.outsider, { sender: 'S4' }));
});

for (const protocol of ['chord', 'replicas', 'lock-server', 'accounts'] as const)
  await loadProtocol({ lesson: { protocol } });

describe('a small protocol says what it loses', () => {
  function tell(lesson: object, servers: number, actions: readonly object[]): string {
    const timeline = runTimeline(
      { raftlight: 1, servers, clients: 0, network: { latencyMs: 15 }, lesson, actions },
      { atUs: 3_000_000 },
    );
    const context = {
      timeline,
      name: Object.assign((id: number) => name(id), { isSmallProtocol: true }),
      texts: getTexts('en'),
    };
    return formatTranscript(buildStory(timeline, { lastStep: timeline.steps }), context).join('\n');
  }

  const act = (at: number, server: string, what: string, to?: string) => ({
    at,
    do: 'act',
    server,
    what,
    ...(to && { to }),
  });
  const crash = (server: string) => ({ at: 100, do: 'crash', server });
  const chord = {
    protocol: 'chord',
    numbers: { fingers: 0, everyMs: 500, 'key 5': 50 },
    start: { S1: 1, S2: 1, S5: 1 },
  };
  const { losesData } = story.faults;

  it('when Chord keeps an older value', () => {
    const told = tell(chord, 8, [act(20, 'S7', 'join', 'S2'), act(24, 'S6', 'join', 'S5'), act(580, 'S5', 'put 5 99')]);
    expect(told).toContain('S6 keeps 5 = 50, so the put of 5 = 99 is lost');
  });

  it('in a crash', () => {
    expect(tell(chord, 8, [crash('S1')])).toMatch(patternOf(losesData.keys, { value: '5 = 50' }));
    expect(tell({ protocol: 'replicas' }, 2, [act(10, 'S1', 'add 3'), crash('S2')])).toMatch(
      patternOf(losesData.x, { value: 3 }),
    );
    expect(tell({ protocol: 'lock-server' }, 3, [act(10, 'S2', 'enter'), act(20, 'S3', 'enter'), crash('S1')])).toMatch(
      patternOf(losesData.queue, { value: 1 }),
    );
  });

  it('with a payment', () => {
    const told = tell({ protocol: 'accounts', start: { S1: 100, S2: 80 } }, 2, [
      crash('S2'),
      act(200, 'S1', 'pay', 'S2'),
    ]);
    expect(told).toMatch(patternOf(losesData.balance, { value: 80 }));
    expect(told).toMatch(patternOf(losesData.payment, { who: 'S2', value: 30 }));
  });
});
