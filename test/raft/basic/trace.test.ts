import { expect, test } from 'vitest';
import type { Message } from '#raft/messages.ts';
import type { Note } from '#raft/notes.ts';
import type { Server } from '#raft/server.ts';
import {
  append,
  appendFailure,
  appendSuccess,
  baseSettings,
  candidate,
  command,
  completeWrite,
  follower,
  heartbeat,
  leader,
  receive,
  requestVote,
  type StepResult,
  snapshot,
  stepWith,
  timeOut,
  vote,
} from '../support.ts';

/** The trace events of each rule, from which every explanation is built. */

const EXPLAINING = { ...baseSettings, explain: true };

function listNotes({ effects }: StepResult): Note[] {
  return effects.flatMap((effect) => (effect.type === 'Note' ? [effect.note] : []));
}

function trace(server: Server, message: Message): Note[] {
  return listNotes(receive(server, 2, message, EXPLAINING));
}

test('newerTermRule, voteRule: a follower changes its term and votes, without a change of role', () => {
  expect(trace(follower(), requestVote({ term: 3 }))).toMatchObject([
    { type: 'TermChanged', from: 1, to: 3 },
    { type: 'VoteDecided', candidate: 2, granted: true },
  ]);
});

test('newerTermRule: a deposed leader answers that the result of its membership change is unknown', () => {
  const changing = { ...leader(), change: { target: leader({ voters: 4 }).configuration, catchUp: null } };
  expect(trace(changing, append({ term: 2 }))).toContainEqual({
    type: 'ChangeAnswered',
    status: 'UNKNOWN',
    leaderHint: null,
  });
});

test('staleRequestRule: a request of an older term is refused', () => {
  expect(trace(follower({ term: 2 }), append())).toMatchObject([{ type: 'StaleRequestRefused', from: 2 }]);
});

test('staleResponseRule: a vote that arrives after the election is ignored', () => {
  const values = { responseTerm: 1, currentTerm: 1, roleExpected: false };
  expect(trace(leader(), vote(1))).toMatchObject([{ type: 'StaleResponseIgnored', from: 2, decision: { values } }]);
});

test.each([
  ['timesOut', follower()],
  ['timesOutAgain', candidate()],
])('electionTimeoutRule: a server %s', (edge, server) => {
  expect(listNotes(timeOut(server, EXPLAINING))).toMatchObject([
    { type: 'TermChanged', from: 1, to: 2 },
    { type: 'RoleChanged', to: 'candidate', edge },
  ]);
});

test('electionRule: the winner appends its no-op and sends it', () => {
  expect(trace(candidate({ voters: 2, term: 2, log: [1] }), vote(2))).toMatchObject([
    { type: 'VoteCounted' },
    { type: 'RoleChanged', from: 'candidate', to: 'leader', edge: 'wins' },
    { type: 'EntriesAppended', firstIndex: 2, count: 1 },
    { type: 'BatchSent', follower: 2, firstIndex: 2, count: 1 },
  ]);
});

test('heartbeatInterval: a heartbeat is no batch of entries, and changes nothing', () => {
  const server = leader();
  const result = heartbeat(server, EXPLAINING);
  expect(listNotes(result)).toEqual([]);
  expect(result.server).toBe(server);
});

test('currentLeaderRule: a candidate discovers the leader', () => {
  expect(trace(candidate(), append())).toMatchObject([
    { type: 'RoleChanged', to: 'follower', edge: 'discoversLeader' },
    { type: 'LeaderHeard', leader: 2, term: 1 },
    { type: 'ConsistencyChecked', matched: true, decision: { values: { termAtPrevLogIndex: null } } },
  ]);
});

test('logMatchingCheck: index 0 has no term, even behind a snapshot', () => {
  const notes = trace(follower({ knows: 2, snapshot: snapshot(2, 1) }), append());
  expect(notes).toMatchObject([{ decision: { values: { termAtPrevLogIndex: null } } }]);
});

test('conflictRule, followerCommitRule: a follower truncates, appends and commits', () => {
  const server = follower({ term: 3, knows: 2, log: [1, 2] });
  expect(trace(server, append({ term: 3, terms: [1, 3, 3], commit: 2 }))).toMatchObject([
    { type: 'ConsistencyChecked' },
    { type: 'LogTruncated', fromIndex: 2, decision: { values: { existingTerm: 2, newTerm: 3 } } },
    { type: 'EntriesAppended', firstIndex: 2, count: 2 },
    { type: 'CommitDecided', from: 0, to: 2 },
  ]);
});

test('leaderOnlyRule: a leader appends a command, and a follower refuses it', () => {
  const [appended] = listNotes(command(leader(), undefined, EXPLAINING));
  expect(appended).toEqual({ type: 'EntriesAppended', firstIndex: 1, count: 1 });

  expect(listNotes(command(follower({ knows: 3 }), undefined, EXPLAINING))).toMatchObject([
    { type: 'CommandRefused', leaderHint: 3, decision: { values: { isLeader: false }, outcome: true } },
  ]);
});

test('commitRule: it is not asked again after a response or a write that brings nothing new', () => {
  const server = { ...leader({ term: 2, log: [1], match: [0, 1, 0] }), awaiting: [0, 0, 1, 0] };
  expect(trace(server, appendSuccess(2, 1))).toMatchObject([{ type: 'MatchKept', from: 1, to: 1 }]);
  expect(listNotes(completeWrite(server, EXPLAINING))).toEqual([]);
});

test('rejectionRule: only the rejection of the latest request lowers nextIndex', () => {
  const server = leader({ log: [1, 1, 1] });
  expect(trace(server, appendFailure(1, 3))[0]).toMatchObject({ type: 'NextIndexLowered', from: 4, to: 3 });
  expect(trace(server, appendFailure(1, 2))).toMatchObject([{ type: 'StaleRejectionIgnored', from: 2 }]);
});

test('a follower concludes nothing from a given state', () => {
  expect(stepWith(follower(), { type: 'StateGiven', localUs: 0 }, EXPLAINING).effects).toEqual([]);
});
