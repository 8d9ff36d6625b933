import { expect, test } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import type { Fact } from '#engine/cluster/types.ts';
import { describeReason } from '#features/debugger/event/explain-event.ts';
import { interpreterPort } from '#scenario/code.ts';
import { loadProtocol } from '#scenario/protocols.ts';
import type { HostNamer } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../../../../english.ts';
import { runTimeline } from '../../../../run-timeline.ts';
import { playScriptForStory } from '../../../../story/samples.ts';
import { History } from '../history.ts';
import { checkCards } from './check-cards.ts';
import { RARE_RUNS } from './rare-runs.ts';

const {
  eventTitles: titles,
  eventSentences: said,
  decisions: { whys },
} = en;

/** What the cards of 500 random runs have never shown. */
const RARE_MESSAGES = [
  ...[titles.diskChanged, titles.diskWorks, titles.SwitchesSet, titles.editOrdered].map((title) => `${title}.`),
  ...[said.MessageShortened, said.shortenedToNothing, said.ClockSet, said.clockForward, said.clockBack, said.diskHangs],
  ...[said.Joined, said.DiskWiped, said.EditedByHand, said.EditRefused, said.CodeFailed, said.VoteWithheld],
  ...[said.LogRegained, said.FollowerLostLog, said.replaced, said.ordered],
  ...[whys.votesAreForgotten, whys.snapshotPossible, whys.nothingApplied, whys.nothingNewApplied],
  ...[whys.changesAreOff, whys.transfersAreOff, whys.nothingToHandOver],
  ...[whys.neverHadLease, whys.matchIsKnown, whys.transferOfOldLog, whys.leadsAlready, whys.hasNoVote],
  ...[whys.voteMayBeForgotten, whys.responseForgotten, said.targetRemoved, said.unsent],
  ...[whys.writeOfEqualEntry, whys.chunkIsTooFar],
  `${titles.commitTakenBack}.`,
];

const COMMIT_GOES_BACK = [
  ...['5 servers', 'break: commitGoesBack', 'S1 becomes leader', 'S1 commits x=1', 'S1 commits x=2'],
  ...['S1 sends a heartbeat to S2', 'partition S1 S2 | S3 S4 S5', 'S3 becomes leader', 'the partition heals'],
  'S3 sends a heartbeat to S2',
];

test('the cards that random runs do not produce are true', async () => {
  await interpreterPort.load();
  const timelines = Object.values(RARE_RUNS).map((scenario) => runTimeline(scenario, { atUs: 1_000_000 }));
  timelines.push(playScriptForStory(COMMIT_GOES_BACK.join('\n')).timeline);
  const checks = timelines.map((timeline) =>
    checkCards(timeline, new History(timeline.spec).advanceTo(timeline.steps)),
  );
  expect(checks.flatMap(({ problems }) => problems)).toEqual([]);
  expect(RARE_MESSAGES.filter((message) => !checks.some(({ messages }) => messages.has(message)))).toEqual([]);
});

function readCards(timeline: Timeline, step: number, type: Fact['type'], name: HostNamer): string[] {
  const events = timeline.eventsOf(step).filter(({ fact }) => fact.type === type);
  return events.map((event) => describeReason(timeline, event, { name, texts: en }).reason);
}

test('the cards of the start say what each host starts as', () => {
  const timeline = runTimeline({ raftlight: 1, servers: 1, clients: 1 }, { steps: 1 });
  expect(readCards(timeline, 0, 'Started', formatAddress)).toEqual([
    'S1 starts as a follower.',
    'C1 is ready to send commands.',
  ]);
});

test('the cards of a small protocol’s process speak of no role and no disk', async () => {
  const lesson = { protocol: 'replicas' } as const;
  await loadProtocol({ lesson });
  const actions = [
    { at: 10, do: 'act', server: 'S1', what: 'add 3' },
    { at: 11, do: 'crash', server: 'S1' },
    { at: 12, do: 'restart', server: 'S1' },
  ];
  const scenario = { raftlight: 1, servers: 2, clients: 0, network: { latencyMs: 15 }, lesson, actions };
  const timeline = runTimeline(scenario, { atUs: 20_000 });
  const name = Object.assign((id: number) => formatAddress(id), { isSmallProtocol: true });

  expect(readCards(timeline, 0, 'Started', name)).toEqual(['S1 starts.', 'S2 starts.']);
  expect(readCards(timeline, 1, 'OrderGiven', name)).toEqual(['S1 is told to act: add 3.']);
  expect(readCards(timeline, 2, 'Crashed', name)).toEqual(['S1 crashes and loses its volatile state.']);
  expect(readCards(timeline, 3, 'Restarted', name)).toEqual(['S1 restarts with nothing in memory.']);
});
