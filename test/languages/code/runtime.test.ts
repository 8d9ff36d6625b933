import { beforeAll, expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import type { ServerMember, TraceEvent } from '#engine/cluster/types.ts';
import { quoteValue } from '#languages/code/model/language/values.ts';
import { findLineHits } from '#languages/code/model/paths/line-scan.ts';
import type { Memory } from '#languages/code/model/runtime/server-turn.ts';
import { interpreterPort } from '#scenario/code.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../../run-timeline.ts';
import { editCode, IDIOMATIC_CODE, RAFT_CODE } from './programs.ts';

beforeAll(interpreterPort.load);

const ELECT = { at: 1, do: 'fireTimer', server: 'S1', timer: 'election' };
const WRITE = { at: 50, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' };
const RESTART = ['crash', 'restart'].map((action) => ({ at: 139, do: action, server: 'S2' }));

function play(changes: Parameters<typeof editCode>[0], actions: object[] = [], more = {}, ms = 139) {
  const scenario = { raftlight: 1, servers: 3, network: { latencyMs: 5 }, actions: [ELECT, ...actions], ...more };
  return runTimeline({ ...scenario, code: editCode(changes) }, { atUs: ms * 1000 });
}

const end = (timeline: Timeline) => timeline.worldAt(timeline.steps);
const server = (timeline: Timeline, id: number) => end(timeline).hosts[id - 1]?.state as ServerMember;

function listEvents(timeline: Timeline, type: string) {
  const found: TraceEvent[] = [];
  timeline.visitEvents(
    1,
    timeline.steps,
    (_, events) => void found.push(...events.filter(({ fact }) => fact.type === type)),
  );
  return found;
}

it('lets two servers apply different commands without log.deleteFrom', () => {
  const actions = [
    { at: 40, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
    WRITE,
    { ...ELECT, at: 60, server: 'S2' },
    { ...WRITE, at: 80, server: 'S2', command: 'set x 2' },
    { at: 110, do: 'healAll' },
  ];
  const edited = play({ 'append.delete': null }, actions);

  expect([1, 2].map((id) => server(edited, id).machine.contents.get('x'))).toEqual([1, 2]);
  expect(edited.violations.map(({ invariant }) => invariant)).toContain('stateMachineSafety');
  expect(play({}, actions).violations).toEqual([]);
});

it.each([
  [{}, 1],
  [{ 'vote.persist': null }, null],
  [{ 'vote.record': 'persist()', 'vote.persist': 'votedFor = candidateId' }, null],
  [{ 'persist.write': 'disk.write(currentTerm, log)' }, null],
  [{ 'persist.write': 'disk.write(currentTerm, none, log)' }, null],
  [{ 'start.vote': null }, null],
])('restarts with only what was written and read: %j', (changes, votedFor) => {
  expect(server(play(changes, RESTART), 2).raft).toMatchObject({ currentTerm: 1, votedFor });
});

it('keeps a program’s own persistent variable through a crash, and loses a volatile one', () => {
  const changes = {
    'persistent.log': 'log = []\nstarts = 10',
    'volatile.role': 'role = follower\nseen = 0',
    'start.role': 'starts = disk.starts + 1\nseen += 1\npersist()',
    'persist.write': 'disk.write(currentTerm, votedFor, log, starts)',
  };
  const { variables } = server(play(changes, RESTART), 2).program as Memory;
  expect([variables.get('starts'), variables.get('seen')]).toEqual([12, 1]);
});

it('stores tuples and sets on the disk, also by keyword', () => {
  const changes = {
    'persistent.log': 'log = []\nstarts = set()',
    'start.role': 'starts, log = disk.starts, disk.log\nstarts.add((me, currentTerm))\npersist()\nstarts.add(0)',
    'persist.write': 'disk.write(currentTerm, votedFor, starts=starts - {0}, log=log)',
  };
  const { variables } = server(play(changes, RESTART), 2).program as Memory;
  expect(quoteValue(variables.get('starts') ?? null)).toBe('{(S2, 0), (S2, 1), 0}');
});

it('hashes a program’s own variables', () => {
  const values = ['1', '1.5', '[1, 2]', '(1, 2)', '{1, 2}', '{2, 1}', '{1: 2}', '{1: {2}}'];
  const hashes = values.map((value) => stateHash(end(play({ 'volatile.role': `role = follower\nx = ${value}` }))));
  expect(new Set(hashes).size).toBe(values.length);
});

const GIVEN_CANDIDATE = {
  servers: [
    { id: 'S1', state: { currentTerm: 1, votedFor: 'S1', role: 'candidate', votes: ['S1'] } },
    { id: 'S2' },
    { id: 'S3' },
  ],
};

it.each([
  ['votes', '0', 'votes += 1'],
  ['votes', 'set()', 'votes.add(me)'],
  ['answered', '{}', 'answered[1] = 2'],
  ['clients', '{}', 'clients[sender or me] = (1, 2)'],
  ['clients', '[]', 'clients.append(sender)'],
  ['nextIndex', '{}', 'pass'],
  ['awaited', '{}', 'awaited[peers[0]] = true'],
  ['currentLeader', '-1', 'currentLeader -= 1'],
])('lets a program use %s = %s in its own way', (name, first, use) => {
  const renamed = RAFT_CODE.replaceAll(new RegExp(`\\b${name}\\b`, 'g'), 'renamed');
  const code = `${name} = ${first}\n${renamed.replace('def persist():', `$&\n  ${use}`)}`;

  for (const start of [{}, GIVEN_CANDIDATE]) {
    const scenario = { raftlight: 1, servers: 3, network: { latencyMs: 5 }, actions: [ELECT, WRITE], code, ...start };
    const timeline = runTimeline(scenario, { atUs: 100_000 });
    expect(listEvents(timeline, 'CodeFailed')).toEqual([]);
    expect(server(timeline, 1).raft.commitIndex).toBe(1);
  }
});

it('runs Raft in idiomatic Python as it runs the listing', () => {
  const scenario = { raftlight: 1, servers: 3, actions: [ELECT, WRITE, ...RESTART] };
  const [own, raft] = [IDIOMATIC_CODE, RAFT_CODE].map((code) =>
    runTimeline({ ...scenario, code }, { atUs: 400_000 }),
  ) as [Timeline, Timeline];

  expect(server(own, 2).raft.lastApplied).toBe(1);
  expect(listEvents(own, 'MessageSent')).toEqual(listEvents(raft, 'MessageSent'));
});

it.each([
  [{}, 71],
  [{ 'persist.hold': null }, 1],
  [{ 'election.persist': 'requestVotes()', 'election.request': 'persist()' }, 1],
])('holds the messages after holdMessagesUntilWritten(), also those of later events: %j', (changes, firstMs) => {
  const sent = listEvents(play(changes, [], { disks: { writeMs: 70 } }), 'MessageSent');
  expect(sent[0]?.atUs).toBe(firstMs * 1000);
});

it('takes a timer’s delay in milliseconds', () => {
  const [set] = listEvents(play({ 'timer.start': 'electionTimer.start(randomTimeout() * 0 + 77.5)' }), 'TimerSet');
  expect(set?.fact).toMatchObject({ delayUs: 77_500 });
});

it('crashes a server at the line that gave it an impossible value, and shows the path there', () => {
  const changes = { 'ack.next': 'nextIndex[sender] = index - 1', 'ack.replicate': null };
  const timeline = play(changes, [WRITE]);
  const line = editCode(changes).split('\n').indexOf(`  ${changes['ack.next']}`) + 1;
  const failures = listEvents(timeline, 'CodeFailed');

  expect(failures).toMatchObject([
    { server: 1, fact: { line, failure: { values: { name: 'nextIndex[S2]', value: 0 } } } },
  ]);
  expect(end(timeline).hosts[0]?.up).toBe(false);
  expect(findLineHits(timeline, { id: 'ack.next', servers: [] }, 1, timeline.steps).hits).toEqual([
    { step: failures[0]?.step, i: 0 },
  ]);
});

it('allows an impossible value that the same event corrects', () => {
  const timeline = play({ 'ack.next': 'nextIndex[sender] = 0\nnextIndex[sender] = index + 1' }, [WRITE]);
  expect(server(timeline, 1).raft.commitIndex).toBe(1);
});

it('counts the writes of an instant disk as one event', () => {
  const [failed] = listEvents(play({ 'written.vote': 'startElection()' }), 'CodeFailed');
  expect(failed).toMatchObject({ step: 1, fact: { failure: { kind: 'tooManyWrites' } } });
});

it('ends a run whose program floods the network', () => {
  const timeline = play({ 'ack.nothingNew': 'sendHeartbeats()' }, [], {}, 60_000);
  expect(timeline.isFull).toBe(true);
  expect(timeline.steps).toBeLessThan(40_000);
});
