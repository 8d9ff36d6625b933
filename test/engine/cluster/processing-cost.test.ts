import { expect, it } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { RaftJson, Scenario } from '#scenario/types.ts';

/** S1 leads S2 and S3, which both miss a part of its log. */
function cluster(raft: RaftJson, actions: Scenario['actions']): Scenario {
  const votes = ['S1', 'S2'];
  const snapshot = { lastIndex: 3, lastTerm: 1, contents: { x: 1, y: 2 } };
  const state = { currentTerm: 1, snapshot, log: [1, 1], role: 'leader', votes, nextIndex: { S2: 4 } } as const;
  const follower = { currentTerm: 1, snapshot };
  const servers = [{ id: 'S1', state }, { id: 'S2', state: follower }, { id: 'S3' }];
  return { raftlight: 1, servers, raft, network: { latencyMs: 1 }, actions: actions ?? [] };
}

function sentBy(scenario: Scenario, untilMs: number): readonly ClusterEnvelope[] {
  const run = openClusterRun(scenarioToSpec(scenario));
  const sent = [...run.record.sent];
  while (run.advance(untilMs * 1000)) sent.push(...run.record.sent);
  return sent;
}

it('a leader works for each entry, for each key of a snapshot and for each answer to a client', () => {
  const submit = { at: 60, do: 'submit', client: 'C1', command: 'set x 3', server: 'S1' } as const;
  const raft = { heartbeatMs: 50, commandWorkMs: 5, entryWorkMs: 2 };
  const sent = sentBy(cluster(raft, [submit]), 70).filter(({ from }) => from === 1);
  expect(sent.map(({ to, message, sentAtUs }) => `${message.type} to ${to} at ${sentAtUs / 1000}`)).toEqual([
    // S2 misses two entries. The heartbeat for S3 has to wait.
    'AppendEntriesRequest to 2 at 54',
    'AppendEntriesRequest to 3 at 54',
    'AppendEntriesRequest to 3 at 58',
    'AppendEntriesRequest to 3 at 64',
    'AppendEntriesRequest to 2 at 66',
    // S3 is empty, and the snapshot has two keys.
    'InstallSnapshotRequest to 3 at 70',
    'ClientResponse to 101 at 75',
  ]);
});

it('an overloaded leader sends its heartbeats too late, and loses its leadership', () => {
  const submit = {
    at: 10,
    every: 2,
    until: 600,
    do: 'submit',
    client: 'C1',
    command: 'set x 3',
    server: 'S1',
  } as const;
  const candidates = (raft: RaftJson): number =>
    sentBy(cluster(raft, [submit]), 700).filter(({ message }) => message.type === 'RequestVoteRequest').length;
  expect(candidates({ commandWorkMs: 1 })).toBe(0);
  expect(candidates({ commandWorkMs: 4 })).toBeGreaterThan(0);
});
