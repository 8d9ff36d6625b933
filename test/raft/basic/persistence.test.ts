import { expect, test } from 'vitest';
import { configurationOfVoters } from '#raft/configuration.ts';
import { needsPersist } from '#raft/step.ts';
import {
  append,
  baseSettings,
  candidate,
  command,
  follower,
  heartbeat,
  leader,
  receive,
  requestVote,
  responseOf,
  type StepResult,
  stepWith,
  timeOut,
} from '../support.ts';

/** What a server writes to its disk, and what waits for the write. */

test('persistentState: a vote is saved before the reply, even if the term stays the same', () => {
  const result = receive(follower({ term: 3 }), 2, requestVote({ term: 3 }));
  expect(responseOf(result)).toMatchObject({ voteGranted: true });
  expect(result.effects[0]).toEqual({ type: 'Persist' });
});

test.each([
  { currentTerm: 2 },
  { votedFor: 3 },
  { configuration: configurationOfVoters([1, 2]) },
  { mayVote: { afterTerm: 1 } },
])('persistentState: the change %j alone needs a write', (change) => {
  const server = follower();
  expect(needsPersist(server, { ...server, ...change })).toBe(true);
});

test('writeBeforeReply: a candidate does not count its own vote after a write without it', () => {
  const write = { term: 1, votedFor: null, lastIndex: 0, lastTerm: 0, snapshotIndex: 0, localUs: 0 };
  const { server } = stepWith(candidate({ votes: [] }), { type: 'WriteCompleted', ...write });
  expect(server).toMatchObject({ votesGranted: [] });
});

test('overlapVoteWrite: vote requests still wait for earlier writes', () => {
  const { effects } = timeOut(follower({ voters: 2 }), { ...baseSettings, overlapVoteWrite: true });
  expect(effects).toContainEqual(expect.objectContaining({ type: 'Send', leaves: 'afterEarlierWrites' }));
});

test('heartbeatsPassDisk: a heartbeat leaves during a write, and new entries wait for it', () => {
  const settings = { ...baseSettings, heartbeatsPassDisk: true };
  const listSends = ({ effects }: StepResult) => effects.filter(({ type }) => type === 'Send');

  const appended = command(leader({ voters: 2 }), undefined, settings);
  expect(listSends(appended)).toMatchObject([{ message: { entries: { count: 1 } } }]);
  expect(listSends(appended)[0]).not.toHaveProperty('leaves');

  const meanwhile = heartbeat(appended.server, settings);
  expect(listSends(meanwhile)).toMatchObject([{ message: { entries: { count: 0 } }, leaves: 'atOnce' }]);
});

test('emptiedServerRule: a server that has caught up may campaign and vote from the next term on', () => {
  const caughtUp = { ...follower({ term: 4 }), mayVote: { afterTerm: 4 } };
  expect(timeOut(caughtUp).server.role).toBe('candidate');
  expect(receive(caughtUp, 2, append({ term: 5 })).server.mayVote).toBe('always');
});
