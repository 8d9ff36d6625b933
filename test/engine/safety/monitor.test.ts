import { expect, test } from 'vitest';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterSpec, InitialServer, World } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor, type InvariantMonitor, type MonitorMark } from '#engine/safety/monitor.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import { Log } from '#raft/log.ts';
import { sampleSize } from '../../level.ts';
import { buildSpec, manualCluster } from '../../raft/test-cluster.ts';
import { actionAtMs, createTestSpec, submitAtMs, violationsUntil, withBrokenRules } from './spec.ts';

/** Broken rules, each with swarm seeds for which the monitor detects it. */
const NOTICED: readonly (readonly [name: BrokenRuleName, seeds: readonly number[]])[] = [
  ['voteTwice', [20, 21, 23]],
  ['leaderOverwrites', [5, 1, 2]],
  ['answerOnAppend', [5, 12, 22]],
  ['matchWholeLog', [5, 1, 2]],
  // Clients get wrong answers, too.
  ['filterWhenProposed', [7, 6]],
];

function play(spec: ClusterSpec, world: World, monitor: InvariantMonitor, untilStep: number): Violation[] {
  const run = openClusterRun(spec, world);
  const found: Violation[] = [];
  while (run.step < untilStep && run.advance()) found.push(...monitor.observe(run));
  return found;
}

/** Simulates a run with a broken rule. Returns a checkpoint for every 211 steps, and all violations. */
function runWithCheckpoints(seed: number, name: BrokenRuleName) {
  const { spec, faultySteps } = runSwarm(seed, (settings) => withBrokenRules(settings, name));
  const run = openClusterRun(spec);
  const monitor = createInvariantMonitor(spec, run.world());
  const checkpoints: { world: World; mark: MonitorMark }[] = [{ world: run.world(), mark: monitor.mark() }];
  const found: Violation[] = [];
  while (run.step < faultySteps && run.advance()) {
    found.push(...monitor.observe(run));
    if (run.step % 211 === 0) checkpoints.push({ world: run.world(), mark: monitor.mark() });
  }
  return { spec, faultySteps, monitor, checkpoints, found };
}

test.each(NOTICED)('a forked and a rewound monitor find the same as an uninterrupted run: %s', (name, seeds) => {
  for (const seed of seeds.slice(0, sampleSize(1, 3))) {
    const original = runWithCheckpoints(seed, name);
    const end = original.monitor.mark();
    expect(original.found, `seed ${seed} has to be one in which it is noticed`).not.toEqual([]);
    for (const { world, mark } of [...original.checkpoints].reverse()) {
      const later = original.found.filter((violation) => violation.step > world.step);
      const fork = original.monitor.fork(mark);
      expect(play(original.spec, world, fork, original.faultySteps)).toEqual(later);
      expect(fork.mark()).toEqual(end);
      original.monitor.rewind(mark);
      expect(original.monitor.mark()).toEqual(mark);
      expect(play(original.spec, world, original.monitor, original.faultySteps)).toEqual(later);
    }
  }
});

test('a fork knows which commands already ran, and does not mistake a duplicate for a new command', () => {
  const plain = createTestSpec({ servers: 3, clients: 2, clientTimeoutUs: 50_000 });
  const links = plain.links.map((link) => ({ ...link, lossPpm: 100_000, duplicatePpm: 200_000 }));
  const raft = { ...plain.raft, sessions: 'sessions', clientRetries: 10 } as const;
  const actions = Array.from({ length: 200 }, (_, index) =>
    submitAtMs(300 + 10 * index, CLIENT_ADDRESS_BASE + 1 + (index % 2), 'add x 1'),
  );
  const spec = { ...plain, links, raft, actions };
  const run = openClusterRun(spec);
  const monitor = createInvariantMonitor(spec, run.world());
  let before = { world: run.world(), mark: monitor.mark() };
  while (run.advance(3_000_000)) {
    expect(monitor.observe(run)).toEqual([]);
    if (run.step % 100 !== 0) continue;
    const fork = monitor.fork(before.mark);
    play(spec, before.world, fork, run.step);
    expect(fork.mark()).toEqual(monitor.mark());
    before = { world: run.world(), mark: monitor.mark() };
  }
});

test('a step without violations returns the same empty list', () => {
  const spec = createTestSpec();
  const run = openClusterRun(spec);
  const monitor = createInvariantMonitor(spec, run.world());
  run.advance();
  const first = monitor.observe(run);
  run.advance();
  expect(monitor.observe(run)).toBe(first);
  expect(first).toEqual([]);
});

function follower(change: Partial<InitialServer>): InitialServer {
  return {
    currentTerm: 1,
    votedFor: null,
    log: [],
    snapshot: null,
    commitIndex: 0,
    role: 'follower',
    leaderId: null,
    votesGranted: [],
    nextIndex: null,
    matchIndex: null,
    up: true,
    ...change,
  };
}

const entry = (term: number, name: string) => ({
  term,
  command: { kind: 'client', operation: { kind: 'run', name } } as const,
});

test('a leader in the initial state is accepted, and a second one in its term is not', () => {
  const leader = follower({ currentTerm: 2, role: 'leader' });
  const oneLeader = createTestSpec({ servers: 3, initial: [leader, follower({}), follower({})] });
  expect(violationsUntil(oneLeader, 1000)).toEqual([]);
  const two = createTestSpec({ servers: 3, initial: [leader, leader, follower({})] });
  expect(violationsUntil(two, 0).map(({ invariant, step, term }) => ({ invariant, step, term }))).toEqual([
    { invariant: 'electionSafety', step: 0, term: 2 },
  ]);
});

test('an initial state that Raft cannot reach is reported at step 0', () => {
  const broken = [
    follower({ currentTerm: 3, log: [entry(2, 'a'), entry(1, 'b')] }),
    follower({ currentTerm: 3, log: [entry(2, 'c')], commitIndex: 2 }),
    follower({}),
  ];
  const found = violationsUntil(createTestSpec({ servers: 3, initial: broken }), 0);
  expect(found.map(({ invariant, index }) => `${invariant} ${index}`)).toEqual([
    'logTermsOrder 2',
    'logMatching 1',
    'commitIndexOrder 2',
  ]);
});

test('a committed entry that is replaced is reported where it happens, whoever replaces it', () => {
  const log = ['a', 'b', 'c'].map((name) => entry(1, name));
  const holder = follower({ log, commitIndex: 2 });
  const lostBy = (change: Partial<ClusterSpec>): string[] =>
    violationsUntil(createTestSpec({ servers: 2, initial: [holder, holder], freezeTimers: true, ...change }), 60)
      .filter(({ invariant }) => invariant === 'committedStays')
      .map(({ step, servers, index }) => `step ${step} S${servers.join()} ${index}`);
  const append = (prevLogIndex: number, ...terms: number[]): Partial<ClusterSpec> => {
    const entries = { log: Log.of(terms.map((term) => entry(term, 'd'))), first: 1, count: terms.length };
    const message = { type: 'AppendEntriesRequest', term: 2, leaderId: 2, entries, leaderCommit: 0 } as const;
    return { messages: [{ from: 2, to: 1, message: { ...message, prevLogIndex, prevLogTerm: 1 } }] };
  };
  expect(lostBy(append(1, 2, 2))).toEqual(['step 1 S1 2']);
  // The third entry is not committed.
  expect(lostBy(append(2, 2))).toEqual([]);
  const edit = (index: number, name: string): Partial<ClusterSpec> => {
    const order = { type: 'Edit', edit: { field: 'log', index, value: entry(1, name) } } as const;
    return { actions: [actionAtMs(10, { do: 'tell', address: 1, order })] };
  };
  expect(lostBy(edit(1, 'd'))).toEqual(['step 1 S1 1']);
  expect(lostBy(edit(1, 'a'))).toEqual([]);
  expect(lostBy(edit(3, 'd'))).toEqual([]);
});

test('a deposed leader that commits late is checked against the existing leaders', () => {
  // S1 leads term 2 and does not know that S5 leads term 4. Its entry has reached S2 and S3, whose responses are in
  // flight.
  const log = [entry(2, 'a')];
  const old = follower({
    currentTerm: 2,
    role: 'leader',
    log,
    matchIndex: [0, 0, 1, 0, 0, 0],
    nextIndex: [0, 1, 2, 1, 1, 1],
  });
  const holder = follower({ currentTerm: 2, log });
  const newer = follower({ currentTerm: 4, role: 'leader' });
  const acknowledged = {
    type: 'AppendEntriesResponse',
    term: 2,
    success: true,
    matchIndex: 1,
    prevLogIndex: 0,
    conflict: null,
  } as const;
  const spec = createTestSpec({
    initial: [old, holder, holder, follower({ currentTerm: 4 }), newer],
    messages: [{ from: 3, to: 1, message: acknowledged }],
    freezeTimers: true,
  });
  expect(violationsUntil(spec, 20).map(({ invariant, servers, index }) => ({ invariant, servers, index }))).toEqual([
    { invariant: 'leaderCompleteness', servers: [1, 5], index: 1 },
  ]);
});

test('the loss of a committed entry is noticed after a deposed leader has committed a lower index', () => {
  const stage = manualCluster({ raft: { noOpOnElection: true }, brokenRules: { forgetTailOnRestart: true } });
  stage.timeOut(1).deliver(1, 2).deliver(2, 1).deliver(1, 2).drop(1, 3);
  // S2's acknowledgement of entry 1 stays in flight while S2 and S3 commit entry 2.
  stage.elect(2, 3).settle(2, 3).deliver(2, 1, 'AppendEntriesResponse');
  expect([stage.raft(1).commitIndex, stage.raft(2).commitIndex]).toEqual([1, 2]);

  stage.reboot(3).timeOut(3);
  expect(stage.broken).toContain('committedIsDurable');
});

test("entries are compared at indexes that another server's initial snapshot covers", () => {
  const snapshot = { lastIndex: 2, lastTerm: 2, contents: [] };
  const spec = buildSpec({
    initial: [
      { currentTerm: 2, snapshot, log: [2], commitIndex: 3 },
      { currentTerm: 2, log: [1], commitIndex: 1 },
      { currentTerm: 2, log: [2], commitIndex: 1 },
    ],
  });
  const { atStart } = createInvariantMonitor(spec, openClusterRun(spec).world());
  expect(atStart.map(({ invariant }) => invariant)).toEqual(['stateMachineSafety']);
});

test("an initial snapshot's last term is compared with an applied entry, in any order of the servers", () => {
  const compacted = { currentTerm: 2, snapshot: { lastIndex: 2, lastTerm: 1, contents: [] } };
  const applied = { currentTerm: 2, log: [1, 2], commitIndex: 2 };
  const ahead = { currentTerm: 2, snapshot: { lastIndex: 3, lastTerm: 2, contents: [] } };
  for (const initial of [
    [applied, compacted, ahead],
    [compacted, applied, ahead],
    [ahead, applied, compacted],
    [ahead, compacted, applied],
  ]) {
    const spec = buildSpec({ initial });
    const { atStart } = createInvariantMonitor(spec, openClusterRun(spec).world());
    expect(atStart).toMatchObject([{ invariant: 'logMatching', values: { lastTerm: 1, knownTerm: 2 } }]);
  }
});

test('a finished change in the initial logs is no violation when another server receives it', () => {
  const changes = [[1, 2], null].map((old) => ({ voters: [1, 2, 3], learners: [], old }));
  const restarted = { currentTerm: 1, log: changes.map((configuration) => [1, configuration] as const) };
  const spec = buildSpec({
    raft: { noOpOnElection: false },
    configuration: [1, 2],
    initial: [restarted, restarted, { currentTerm: 1 }],
  });
  expect(violationsUntil(spec, 1000)).toEqual([]);
});
