import { expect, test } from 'vitest';
import {
  append,
  appendFailure,
  appendSuccess,
  appendTo,
  baseSettings,
  follower,
  heartbeat,
  install,
  leader,
  receive,
  requestVote,
  set,
  snapshot,
  stepWith,
} from '../support.ts';

/** Where the handlers of basic Raft make way for snapshots, pipelining and sessions. */

const PIPELINING = { ...baseSettings, pipelining: true };

test('newerTermRule: a newer term drops a partly received snapshot', () => {
  const { server } = receive(follower(), 2, install(snapshot(4, 1), 1, { count: 2 }));
  expect(server.partial).not.toBeNull();
  expect(receive(server, 3, requestVote({ term: 2, candidateId: 3 })).server.partial).toBeNull();
});

test('conflictRule: the last entry of a snapshot never conflicts', () => {
  const server = follower({ term: 2, snapshot: snapshot(2, 1), log: [2] });
  expect(receive(server, 2, append({ term: 2, prev: [1, 1], terms: [2] })).server.log).toBe(server.log);
});

test('a follower gets the snapshot instead of entries, until it acknowledges what that covers', () => {
  const sending = heartbeat(leader({ voters: 2, snapshot: snapshot(2, 1, 2, 2), log: [1], next: [4, 1] }));
  expect(sending.sent).toMatchObject([{ message: { type: 'InstallSnapshotRequest' } }]);
  expect(receive(sending.server, 2, appendSuccess(1, 2)).server).toHaveProperty('installing.2', null);
});

test('pipelining: a follower gets one request for each heartbeat', () => {
  const { server } = receive(leader({ voters: 2, log: [1] }), 2, appendSuccess(1, 1), PIPELINING);
  expect(heartbeat(server, PIPELINING).sent).toHaveLength(1);
});

test('pipelineRollbackRule: the leader probes at once, even if an edited nextIndex lies beyond its log', () => {
  const server = { ...leader({ log: [1], next: [2, 3, 2], match: [0, 1, 0] }), inFlight: [null, null, []] };
  expect(appendTo(receive(server, 2, appendFailure(1, 2), PIPELINING), 2).prevLogIndex).toBe(1);
});

test.each([
  ['scanLog', 1],
  ['sessions', 2],
] as const)('duplicateCommandRule: with %s, a command and its retry end at index %i', (sessions, lastIndex) => {
  const settings = { ...baseSettings, sessions };
  const tag = { client: 101, request: 1 };
  const command = { kind: 'client', operation: set('k', 1), tag } as const;
  const input = { type: 'CommandReceived', command, tag, localUs: 0 } as const;

  const { server } = stepWith(leader(), input, settings);
  expect(stepWith(server, input, settings).server.log.lastIndex).toBe(lastIndex);
});
