import { expect, it } from 'vitest';
import { getListing } from '#languages/code/model/listing.ts';
import { findLineHits } from '#languages/code/model/paths/line-scan.ts';
import { traceEvent } from '#languages/code/model/paths/path.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { RAFT_CODE } from '../programs.ts';
import { listInputs } from './random-inputs.ts';

const FOLLOWER = { currentTerm: 1, votedFor: 'S1' };
const SERVERS = [
  { id: 'S1', state: { ...FOLLOWER, role: 'leader', votes: ['S1', 'S2'] } },
  { id: 'S2', state: FOLLOWER },
  { id: 'S3', state: FOLLOWER },
];

function run(raft: object, actions: readonly object[], more: object = {}): Timeline {
  const write = { at: 0, do: 'submit', client: 'C1', server: 'S1', command: 'set x 1' };
  const scenario = {
    raftlight: 1,
    servers: SERVERS,
    network: { latencyMs: 5 },
    raft,
    actions: [write, ...actions],
    ...more,
  };
  return runTimeline(scenario, { atUs: 260_000 });
}

const readAt = (server: string, more: object = {}) => ({
  at: 120,
  do: 'submit',
  client: 'C1',
  server,
  command: 'get x',
  ...more,
});

function countHits(timeline: Timeline, id: string): number {
  return findLineHits(timeline, { id, servers: [] }, 1, timeline.steps).hits.length;
}

it.each([
  ['local', 'S2', 'local.answer'],
  ['readIndex', 'S1', 'confirm.done'],
  ['readIndex', 'S2', 'told.confirm'],
  ['lease', 'S1', 'accept.lease'],
])('every event of a %s read at %s has a path, and a breakpoint finds %s', (reads, server, id) => {
  const timeline = run({ reads }, [readAt(server)]);
  const paths = listInputs(timeline).map((handled) => traceEvent([handled]));

  expect(paths.filter((path) => 'reason' in path)).toEqual([]);
  expect([countHits(timeline, id), countHits(timeline, 'answer.respond')]).toEqual([1, 1]);
});

it('has the lines for a read that only one request asks for, and no others', () => {
  const timeline = run({}, [readAt('S2', { read: 'local' })]);
  expect(getListing(timeline.spec.raft, timeline.spec).readSwitches).toEqual(['directReads']);
  expect(countHits(timeline, 'answer.respond')).toBe(1);
});

it.each([
  ['ask.adopt', 'S2'],
  ['told.adopt', 'S1'],
])('runs %s if %s is in a newer term', (id, server) => {
  const newerTerm = { at: 120, do: 'edit', server, currentTerm: 2 };
  const silence = { at: 110, do: 'freezeTimer', server: 'S1', timer: 'heartbeat' };
  expect(countHits(run({ reads: 'readIndex' }, [silence, newerTerm, readAt('S2')]), id)).toBe(1);
});

it('does not rely on a lease during a transfer, unless that rule is broken', () => {
  const raft = { reads: 'lease', leadershipTransfer: true };
  const crash = { at: 110, do: 'crash', server: 'S3' };
  const actions = [crash, { at: 115, do: 'transfer', server: 'S1', to: 'S3' }, readAt('S1')];

  expect(countHits(run(raft, actions), 'lease.transfer')).toBe(1);
  expect(countHits(run(raft, actions, { broken: ['keepLeaseOnTransfer'] }), 'accept.lease')).toBe(1);
});

it('compares edited code with a listing that has no reads', () => {
  const compiled = compileProgram(RAFT_CODE, { reads: 'lease', stickiness: true });
  expect(compiled.ok && compiled.value.isUnchanged).toBe(true);
});
