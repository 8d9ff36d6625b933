import { expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { Log } from '#raft/log.ts';
import type { Statement, StatementOf, StoryFact } from '#story/facts/types.ts';
import { getFirstStep, listStoryRows } from '#story/rows.ts';
import { describeFact } from '#texts/describe/story/facts.ts';
import { describeHeadline } from '#texts/describe/story/headline.ts';
import { en } from '#texts/en/index.ts';
import { texts as zhHans } from '#texts/zh-Hans/index.ts';
import { runTimeline } from '../../../run-timeline.ts';

const timeline = runTimeline({ raftlight: 1, servers: 3, timers: { scriptMs: { S2: [10] } } }, { steps: 1 });
const step = getFirstStep(at(listStoryRows(timeline, 1, 1), 0));
const { message } = at(step.sent, 0);

const write = (value: number) => ({ kind: 'set', key: 'x', value }) as const;
const operations = [write(1)];
const log = Log.of([1, 2].map((term) => ({ term, command: { kind: 'client', operation: write(term) } })));
const older = { log, first: 1, last: 1 };
const entries = { log, first: 2, last: 2 };
const count = { stored: 2, voters: 5 };
const leader = 1;
const client = 101;

/** For each kind of fact, an example and the changes to it that read differently. */
type Examples = {
  readonly [Kind in Statement['kind']]: readonly [Omit<StatementOf<Kind>, 'kind'>, ...Partial<StatementOf<Kind>>[]];
};

const EXAMPLES: Examples = {
  hostFault: [{ type: 'Crashed' }, { type: 'Restarted' }, { type: 'Paused' }, { type: 'Resumed' }, { type: 'Joined' }],
  codeFails: [
    {
      event: {
        type: 'CodeFailed',
        line: 7,
        source: 'persist()',
        failure: { kind: 'tooManyWrites', values: { limit: 10 }, message: 'It writes too often.' },
      },
    },
  ],
  takesRole: [{ role: 'leader', term: 3 }],
  unwritten: [{ entries }],
  partition: [{ groups: [[1], [2, 3]] }],
  healed: [{}],
  links: [
    { change: 'cut', from: 1, others: [2] },
    { change: 'cutOff' },
    { change: 'cutOneWay' },
    { change: 'restored' },
  ],
  linksChanged: [{ count: 2 }],
  linkSpeed: [{ server: 3, speed: 'slow' }, { speed: 'usual' }],
  edited: [{ edits: [{ field: 'votedFor', value: 1 }] }],
  event: [{ event: at(step.facts, 0) }],
  toldToTakeOver: [{ leader }],
  campaigns: [{ term: 2, isPreVote: false }, { isPreVote: true }],
  votes: [{ candidate: 1, isPreVote: false, isRepeated: false }, { isPreVote: true }, { isRepeated: true }],
  refuses: [
    { candidate: 1, isPreVote: false, isIgnored: false, objection: { kind: 'olderLog', theirs: 1, own: 2 } },
    { isPreVote: true },
    { objection: { kind: 'olderLog', theirs: 0, own: 2 } },
    { objection: { kind: 'voted', votedFor: 3 } },
    { isIgnored: true, objection: { kind: 'justStarted' } },
  ],
  tooFewVotes: [{ votes: 2, needed: 3 }],
  splitVote: [{ term: 2, needed: 3 }],
  alreadyWon: [{ term: 2, winner: 3 }],
  decidingVote: [{ voter: 3 }],
  wins: [{ term: 3, lastTerm: 2, outranked: [] }],
  stepsDown: [{ cause: 'newerTerm', term: 2, sender: 1 }, { cause: 'noQuorum' }, { cause: 'removed' }],
  follows: [
    { leader, term: 2, wasCandidate: false, refuser: null },
    { wasCandidate: true },
    { leader: null },
    { refuser: 3 },
  ],
  appends: [{ entries, isElectionNoOp: false, isRepeat: false }],
  stores: [{ leader, entries, senderChange: null }, { senderChange: 'crashed' }, { senderChange: 'deposed' }],
  erases: [
    { entries: older, replacement: { leader, entries }, snapshot: null, senderChange: null, wasUncommitted: true },
    { replacement: null, snapshot: { leader, index: 4 } },
    { senderChange: 'crashed' },
    { replacement: null, wasUncommitted: false },
  ],
  leavesClientWaiting: [{ client, operations: [{ kind: 'set', key: 'x', value: 1 }] }],
  acknowledgesCopy: [{ leader, entries, isRetry: true }, { isRetry: false }],
  commits: [
    { entries, inherited: null, wasInheritedCommitted: false, count: null },
    { count: { stored: 3, voters: 5 } },
    { inherited: older },
    { inherited: older, wasInheritedCommitted: true },
  ],
  withholdsCommit: [{ entries, stored: 3, term: 2, cause: 'oldTerm' }, { cause: 'cannotKnow' }, { cause: 'rule' }],
  tooFewCopies: [{ entries, count, holders: 2, olderTerm: null }, { holders: 3 }, { holders: 3, olderTerm: 2 }],
  rejects: [{ leader, message, entries, objection: { kind: 'olderTerm', theirs: 1, own: 2 } }],
  mismatches: [{ leader }],
  receivesSnapshot: [{ leader }],
  installs: [{ leader, index: 4 }],
  snapshotCovers: [{ index: 2 }],
  takesSnapshot: [{ index: 4 }],
  discards: [{ index: 4 }],
  restoresConfiguration: [{ configuration: { voters: [1, 2], learners: [], old: null } }],
  receives: [{ from: 1, message, manner: 'late' }, { manner: 'repeated' }, { manner: 'queued' }, { manner: 'crashed' }],
  lost: [{ from: 1, message, isReceiverDown: false }, { isReceiverDown: true }],
  replyLost: [{ to: 1 }],
  delayed: [{ from: 1, message }],
  duplicated: [{ from: 1, message }],
  shortened: [{ from: 1, entries }, { entries: null }],
  keeps: [{ entries }],
  alreadyStores: [{ entries }],
  countsReply: [{}],
  unaffected: [{ cause: 'alreadyCounted' }, { cause: 'oldTerm' }, { cause: 'electionOver' }, { cause: 'other' }],
  sends: [{ server: 1, operations, isRetry: false }, { isRetry: true }],
  cannotSend: [{ client, operations, cause: 'noLeader' }, { cause: 'noSession' }],
  noLeaderForOrder: [{ order: { type: 'TakeSnapshot' } }],
  losesData: [
    { what: 'keys', value: '5 = 50' },
    { what: 'balance', value: '70' },
    { what: 'payment', value: '30' },
    { what: 'queue', value: '2' },
    { what: 'x', value: '3' },
  ],
  receivesCommand: [{ client, operations }],
  asksForSession: [{ client, server: 1, isRenewal: false }, { isRenewal: true }],
  turnsAway: [{ status: 'redirect', leader }, { status: 'refused' }, { status: 'transferring' }],
  askedForReadIndex: [{ follower: 3 }],
  confirmsLeader: [{ leader }],
  roundConfirmed: [{ leader: 1, round: 2, followers: [2, 3] }],
  servesRead: [{ method: 'forwarded' }, { method: 'readIndex' }, { method: 'lease' }, { method: 'local' }],
  answers: [{ client }],
  finishes: [
    { operations, outcome: 'ok', reason: 'applied', result: null, isRead: false },
    { outcome: 'failed', reason: 'noLeaderKnown' },
    { outcome: 'failed', reason: 'noSession' },
    { outcome: 'failed', reason: 'tooManyRedirects' },
    { outcome: 'unknown', reason: 'leadershipLost' },
    { result: { ok: false, error: 'compareFailed' } },
  ],
  losesInCrash: [{ entries }],
  acceptsHeartbeat: [{ leader }],
  forgetsVote: [{ term: 2 }],
  movesCommitIndex: [{ before: 1, index: 2 }],
  acknowledges: [{ index: 2 }],
  movesMatchIndex: [{ follower: 3, index: 2 }],
  answersEarly: [{ client, isSessionRequest: false }, { isSessionRequest: true }],
};

function transcribe(fact: StoryFact): string[] {
  return [en, zhHans].map((texts) => {
    const context = { timeline, name: formatAddress, texts };
    const { main, reason } = describeHeadline(fact, context);
    return `  ${[...new Set([describeFact(fact, context), main, reason ?? main])].join(' / ')}`;
  });
}

it('words each kind of fact as in the transcript: sentence / headline / reason', async () => {
  const lines = Object.entries(EXAMPLES).flatMap(([kind, variants]) => {
    const hosts = [kind === 'sends' || kind === 'finishes' ? client : 2];
    const facts = variants.map((variant): object => ({ ...variants[0], ...variant, kind, hosts, steps: [step] }));
    return [kind, ...(facts as StoryFact[]).flatMap(transcribe)];
  });
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('transcripts/facts.txt');
});
