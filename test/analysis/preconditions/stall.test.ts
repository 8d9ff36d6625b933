import { expect, test } from 'vitest';
import { detectStallAt } from '#analysis/preconditions/stall.ts';
import { runTimeline } from '../../run-timeline.ts';

function atMs(ms: number, members: object) {
  const timeline = runTimeline(
    { raftlight: 1, servers: 3, timers: { scriptMs: { S1: [150] } }, ...members },
    { atUs: ms * 1000 },
  );
  return detectStallAt(timeline, timeline.steps);
}

const crash = ['S1', 'S2'].map((server) => ({ at: 1000, do: 'crash', server }));

test('a cluster without a leader is stalled after five election timeouts, dated from the leader’s crash', () => {
  expect(atMs(2400, { actions: crash })).toBeNull();
  expect(atMs(2700, { actions: crash })).toMatchObject({
    question: { kind: 'anyLeader' },
    sinceUs: 1_000_000,
    cause: { key: 'tooFewRun', crashed: [1, 2] },
  });
});

test('a client that waits a long time also gets a cause', () => {
  const actions = [
    { at: 500, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
    { at: 600, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' },
  ];
  const found = atMs(2400, { raft: { clientTimeoutMs: 9000 }, actions });
  expect(found).toMatchObject({ question: { kind: 'answer', request: 1 }, sinceUs: 600_000 });
});

test('no stall is reported while a leader responds or time is deliberately frozen', () => {
  expect(atMs(4000, {})).toBeNull();
  expect(atMs(4000, { timers: { frozen: true }, actions: [{ at: 3999, do: 'crash', server: 'S1' }] })).toBeNull();
});
