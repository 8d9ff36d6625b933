import { expect, test } from 'vitest';
import { NO_OP } from '#raft/command.ts';
import {
  appendFailure,
  appendSuccess,
  appendTo,
  baseSettings,
  candidate,
  command,
  follower,
  leader,
  receive,
  stepWith,
  vote,
} from '../support.ts';

/** What a single response changes at a candidate or a leader, and which commands get one. */

test.each([true, false])('electionRule: a repeated answer (granted: %s) changes nothing', (granted) => {
  const { server } = receive(candidate({ voters: 5 }), 2, vote(1, granted));
  expect(receive(server, 2, vote(1, granted)).server).toBe(server);
});

test('leaseRule: the winning vote begins the first round of heartbeats', () => {
  const result = receive(candidate(), 2, vote(1), { ...baseSettings, reads: 'lease' });
  expect(appendTo(result, 3).round).toBe(1);
});

test('matchIndexRule: a response from outside the configuration changes nothing', () => {
  const server = leader({ log: [1] });
  expect(receive(server, 4, appendSuccess(1, 1)).server).toBe(server);
});

test('matchIndexRule: a follower that has acknowledged everything gets no further request', () => {
  expect(receive(leader({ log: [1] }), 2, appendSuccess(1, 1)).sent).toEqual([]);
});

test('matchIndexRule: the response to an earlier request does not resend the entries in flight', () => {
  const { server } = command(leader({ log: [1] }));
  expect(receive(server, 2, appendSuccess(1, 1)).sent).toEqual([]);
});

test.each([
  ['the follower’s log is short', { term: null, index: 3 }, 3],
  ['the leader lacks the conflicting term', { term: 3, index: 2 }, 2],
  ['the leader has the conflicting term', { term: 2, index: 2 }, 4],
  ['the leader has one entry of the conflicting term', { term: 1, index: 1 }, 2],
  ['an edit has left the conflicting term only before the hint', { term: 1, index: 4 }, 4],
  ['the hint lies beyond the rejected index', { term: null, index: 9 }, 6],
])('conflictHint: nextIndex skips to where the logs can agree if %s', (_, hint, nextIndex) => {
  const result = receive(leader({ term: 5, log: [1, 2, 2, 4, 4, 5] }), 2, appendFailure(5, 6, hint));
  expect(appendTo(result, 2).entries.first).toBe(nextIndex);
});

test('conflictHint: nextIndex stays above matchIndex', () => {
  const server = leader({ log: [1, 1, 1, 1, 1], match: [0, 3, 0] });
  const result = receive(server, 2, appendFailure(1, 5, { term: null, index: 1 }));
  expect(appendTo(result, 2).entries.first).toBe(4);
});

test('rejectionRule: the leader retries at once, even if an edited nextIndex lies beyond its log', () => {
  const result = receive(leader({ log: [1], next: [2, 3, 2] }), 2, appendFailure(1, 2));
  expect(appendTo(result, 2).prevLogIndex).toBe(1);
});

test('leaderOnlyRule: a command is tracked or refused only if a client waits for it', () => {
  const untagged = { type: 'CommandReceived', command: NO_OP, tag: null, localUs: 0 } as const;
  expect(stepWith(leader(), untagged).effects.map(({ type }) => type)).not.toContain('Track');
  expect(stepWith(follower(), untagged).effects).toEqual([]);
  expect(command(follower()).effects).toMatchObject([{ type: 'Refuse', reason: 'notLeader' }]);
});
