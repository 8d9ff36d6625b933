import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { type ServerEdit, validateEdit } from '#engine/cluster/edit.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import type { ClusterAction, ClusterRun, ServerMember } from '#engine/cluster/types.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import { NO_OP } from '#raft/command.ts';
import type { Server } from '#raft/server.ts';
import { formatScenario } from '#scenario/format.ts';
import { scheduledActionsFromJson, scheduledActionToJson } from '#scenario/json/action-json.ts';
import { parseScenario } from '#scenario/parse.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { sampleSize } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';

const base: Scenario = { raftlight: 1, servers: 3, raft: { noOpOnElection: true } };

function member(run: ClusterRun, server: number): ServerMember {
  const { state } = run.host(server);
  if (state.kind !== 'server') throw new Error(`S${server} is a server`);
  return state;
}

const raftOf = (run: ClusterRun, server: number): Server => member(run, server).raft;
function nextIndexOf(run: ClusterRun, leader: number, other: number): number | undefined {
  const raft = raftOf(run, leader);
  return raft.role === 'leader' ? raft.nextIndex[other] : undefined;
}

const edit = (server: number, what: ServerEdit): ClusterAction => ({
  do: 'tell',
  address: server,
  order: { type: 'Edit', edit: what },
});

/** Returns a run with a leader and three entries on every server. */
function runWithLeader(scenario: Scenario = base): { run: ClusterRun; leader: number; other: number } {
  const run = openClusterRun(scenarioToSpec(scenario), null, true);
  while (run.nowUs < 600_000) run.advance();
  for (const value of [1, 2]) {
    runActionNow(run, {
      do: 'tell',
      address: CLIENT_ADDRESS_BASE + 1,
      order: { operation: { kind: 'set', key: 'x', value }, server: null },
    });
    const endUs = run.nowUs + 200_000;
    while (run.nowUs < endUs) run.advance();
  }
  const leader = [1, 2, 3].find((id) => raftOf(run, id).role === 'leader') ?? 0;
  return { run, leader, other: (leader % 3) + 1 };
}

describe('a manually edited value', () => {
  test('a lastApplied that skips a waiting command does not hold up later answers', () => {
    const { run, leader } = runWithLeader();
    const client = CLIENT_ADDRESS_BASE + 1;
    const submit = (value: number): void =>
      runActionNow(run, {
        do: 'tell',
        address: client,
        order: { operation: { kind: 'set', key: 'x', value }, server: leader },
      });
    submit(3);
    while (member(run, leader).requests.length === 0) run.advance();
    runActionNow(run, edit(leader, { field: 'lastApplied', value: raftOf(run, leader).log.lastIndex }));
    submit(4);
    const endUs = run.nowUs + 200_000;
    while (run.advance(endUs));

    const { state } = run.host(client);
    const finished = state.kind === 'client' ? state.finished.toArray() : [];
    expect(Object.fromEntries(finished.map(({ request, outcome }) => [request, outcome]))).toMatchObject({
      3: 'unknown',
      4: 'ok',
    });
  });

  test('a wrong nextIndex does no harm: the next heartbeat repairs it', () => {
    const { run, leader, other } = runWithLeader();
    const { lastIndex } = raftOf(run, leader).log;
    const monitor = createInvariantMonitor(scenarioToSpec(base), run.world());
    runActionNow(run, edit(leader, { field: 'nextIndex', of: other, value: 1 }));
    expect(run.events.map(({ fact }) => fact.type)).toEqual(['OrderGiven', 'EditedByHand']);
    expect(nextIndexOf(run, leader, other)).toBe(1);
    expect(monitor.observe(run).map(({ invariant }) => invariant)).toEqual(['matchIndexIsTrue']);
    const endUs = run.nowUs + 200_000;
    while (run.nowUs < endUs) {
      run.advance();
      expect(monitor.observe(run)).toEqual([]);
    }
    expect(nextIndexOf(run, leader, other)).toBe(lastIndex + 1);
  });

  test('a second vote in a term violates a safety rule, and the monitor reports it', () => {
    const { run, other, leader } = runWithLeader();
    const monitor = createInvariantMonitor(scenarioToSpec(base), run.world());
    runActionNow(run, edit(other, { field: 'votedFor', value: other }));
    expect(raftOf(run, leader).currentTerm).toBe(raftOf(run, other).currentTerm);
    expect(monitor.observe(run).map(({ invariant }) => invariant)).toContain('termsAndVotes');
    expect(run.host(other).disk?.votedFor).toBe(other);
  });

  test('a new role starts its timers, and the other servers learn of it', () => {
    const { run, leader, other } = runWithLeader();
    runActionNow(run, edit(other, { field: 'currentTerm', value: raftOf(run, other).currentTerm + 1 }));
    runActionNow(run, edit(other, { field: 'role', value: 'leader' }));
    const endUs = run.nowUs + 100_000;
    while (run.nowUs < endUs) run.advance();
    expect([raftOf(run, other).role, raftOf(run, leader).role]).toEqual(['leader', 'follower']);
  });

  test('truncating a log clamps the indexes that depend on its length', () => {
    const { run, leader, other } = runWithLeader();
    runActionNow(run, edit(leader, { field: 'commitIndex', value: 1 }));
    runActionNow(run, edit(leader, { field: 'lastApplied', value: 1 }));
    runActionNow(run, edit(leader, { field: 'log', index: 2, value: null }));
    expect(raftOf(run, leader)).toMatchObject({ durableIndex: 1, commitIndex: 1 });
    expect(nextIndexOf(run, leader, other)).toBe(2);
  });

  test.each<[string, (leader: number, other: number) => readonly [number, ServerEdit], object]>([
    [
      'commitIndex beyond the log',
      (leader) => [leader, { field: 'commitIndex', value: 99 }],
      { reason: 'outside', low: 0, high: 3 },
    ],
    [
      'matchIndex beyond the log',
      (leader, other) => [leader, { field: 'matchIndex', of: other, value: 4 }],
      { reason: 'outside', low: 0, high: 3 },
    ],
    [
      'nextIndex 0',
      (leader, other) => [leader, { field: 'nextIndex', of: other, value: 0 }],
      { reason: 'outside', low: 1, high: 4 },
    ],
    [
      'nextIndex of a follower',
      (leader, other) => [other, { field: 'nextIndex', of: leader, value: 1 }],
      { reason: 'notLeader' },
    ],
    [
      'nextIndex for itself',
      (leader) => [leader, { field: 'nextIndex', of: leader, value: 1 }],
      { reason: 'notFollowed' },
    ],
    [
      'an entry with a gap before it',
      (leader) => [leader, { field: 'log', index: 5, value: { term: 1, command: NO_OP } }],
      { reason: 'outside', low: 1, high: 4 },
    ],
    [
      'a committed entry removed',
      (leader) => [leader, { field: 'log', index: 3, value: null }],
      { reason: 'committed', low: 4, high: 3 },
    ],
    ['votes of a follower', (_, other) => [other, { field: 'votes', value: [1] }], { reason: 'noVotes' }],
    [
      'a leader in term 0',
      (leader) => [leader, { field: 'currentTerm', value: 0 }],
      { reason: 'outside', low: 1, high: 1_000_000_000 },
    ],
  ])('is refused, and nothing changes: %s', (_, of, problem) => {
    const { run, leader, other } = runWithLeader();
    const [server, what] = of(leader, other);
    const before = stateHash(run.world());
    runActionNow(run, edit(server, what));
    expect(run.events.map(({ fact }) => fact)).toMatchObject([
      { type: 'OrderGiven' },
      { type: 'EditRefused', edit: what, problem },
    ]);
    expect(stateHash(run.world())).toBe(before);
  });
});

const server = fc.integer({ min: 1, max: 3 });
const number = fc.integer({ min: 0, max: 12 });
const anyEdit: fc.Arbitrary<ServerEdit> = fc.oneof(
  fc.record({ field: fc.constantFrom('currentTerm', 'commitIndex', 'lastApplied'), value: number }),
  fc.record({ field: fc.constantFrom('votedFor', 'leaderId'), value: fc.option(server) }),
  fc.record({
    field: fc.constant('role'),
    value: fc.constantFrom('follower', 'pre-candidate', 'candidate', 'leader'),
  }),
  fc.record({ field: fc.constant('votes'), value: fc.uniqueArray(server) }),
  fc.record({ field: fc.constantFrom('nextIndex', 'matchIndex'), of: server, value: number }),
  fc.record({
    field: fc.constant('log'),
    index: fc.integer({ min: 1, max: 12 }),
    value: fc.option(fc.record({ term: fc.integer({ min: 1, max: 9 }), command: fc.constant(NO_OP) })),
  }),
  fc.record({ field: fc.constant('contents'), key: fc.constant('x'), value: fc.option(number) }),
);

test('after any edit at any time, the run continues, is monitored, and survives a JSON round trip', async () => {
  const grounds: readonly Scenario[] = [
    base,
    { ...base, raft: { pipelining: true, snapshotEntries: 3 }, disks: { writeMs: [1, 9] } },
    { ...base, raft: { preVote: true, checkQuorum: true, reads: 'lease', stickiness: true, sessions: 'sessions' } },
  ];
  let made = 0;
  await fc.assert(
    fc.property(
      fc.constantFrom(...grounds),
      fc.array(fc.tuple(server, anyEdit, fc.nat(40)), { minLength: 20, maxLength: 40 }),
      (ground, edits) => {
        const { run } = runWithLeader(ground);
        const monitor = createInvariantMonitor(scenarioToSpec(ground), run.world());
        const first = stateHash(run.world());
        expect(first).toMatch(/^[0-9a-f]{16}$/);
        for (const [who, what, steps] of edits) {
          const action = edit(who, what);
          const json = scheduledActionToJson({ place: { afterStep: 1 }, action });
          expect(scheduledActionsFromJson(json)).toEqual([{ place: { afterStep: 1 }, action }]);
          expect(parseScenario(formatScenario({ ...ground, actions: [json] })).ok).toBe(true);
          if (validateEdit(member(run, who), what) === null) made++;
          runActionNow(run, action);
          monitor.observe(run);
          for (let step = 0; step < steps; step++) {
            run.advance();
            monitor.observe(run);
          }
          for (const id of [1, 2, 3]) {
            const { commitIndex, log } = raftOf(run, id);
            expect(commitIndex).toBeLessThanOrEqual(Math.max(log.lastIndex, log.baseIndex));
          }
        }
      },
    ),
    { seed: 39, numRuns: sampleSize(15, 60) },
  );
  expect(made).toBeGreaterThan(sampleSize(125, 500));
});

describe('an edit in a scenario', () => {
  const problemsOf = (action: object): string => {
    const parsed = parseScenario({ ...base, actions: [{ at: 1, do: 'edit', ...action }] });
    return parsed.ok ? '' : parsed.error.map(formatScenarioProblem).join(' ');
  };

  test('several values are set one after the other', () => {
    expect(problemsOf({ server: 'S1', nextIndex: { S2: 1, S3: 2 }, votedFor: null, contents: { x: null } })).toBe('');
    const json = { at: 1, do: 'edit', server: 'S1', nextIndex: { S2: 1 }, currentTerm: 4 } as const;
    expect(scheduledActionsFromJson(json).map(({ action }) => 'order' in action && action.order)).toEqual([
      { type: 'Edit', edit: { field: 'currentTerm', value: 4 } },
      { type: 'Edit', edit: { field: 'nextIndex', of: 2, value: 1 } },
    ]);
  });

  test.each([
    [{ server: 'S1' }, /actions\[0\]: expected at least one value to set/],
    [{ server: 'S4', currentTerm: 1 }, /there is no server S4/],
    [{ server: 'S1', nextIndex: { S9: 1 } }, /nextIndex.*there is no server S9/],
    [{ server: 'S1', votes: ['S1', 'S1'] }, /listed twice/],
    [{ server: 'S1', commitIndex: -1 }, /commitIndex: expected a whole number from 0/],
    [{ server: 'S1', log: { index: 0, entry: 1 } }, /log\.index: expected a whole number from 1/],
    [{ server: 'S1', role: 'boss' }, /role: expected one of/],
    [{ server: 'S1', matchindex: { S2: 1 } }, /unknown field/],
  ])('is rejected with an error message: %j', (action, sentence) => {
    expect(problemsOf(action)).toMatch(sentence);
  });
});

describe('an edit of several values', () => {
  const leader = (currentTerm: number, id: string) => ({
    id,
    state: { currentTerm, role: 'leader', votedFor: id, votes: [id, 'S3'], log: [1] },
  });
  const servers = [leader(3, 'S1'), leader(4, 'S2'), { id: 'S3', state: { currentTerm: 4, votedFor: 'S2', log: [1] } }];
  const play = (...actions: readonly object[]) => runTimeline({ raftlight: 1, servers, actions }, { steps: 4 });
  const stepDown = { afterStep: 0, do: 'edit', server: 'S1', currentTerm: 4, role: 'follower' };
  const listBroken = ({ violations }: ReturnType<typeof play>) =>
    violations.map(({ invariant, step }) => `${invariant} ${step}`);

  test('is not judged between its parts, also when it was saved part by part', () => {
    const timeline = play(stepDown);
    expect(listBroken(timeline)).toEqual([]);
    expect(listBroken(play(...timeline.spec.actions.map(scheduledActionToJson)))).toEqual([]);
  });

  test('is judged after its last part, against the state before its first', () => {
    expect(listBroken(play({ ...stepDown, currentTerm: 2 }))).toEqual(['termsAndVotes 2']);
  });

  test('is judged as far as it came if a what-if interrupts it', () => {
    const branch = play(stepDown).branch(1, [{ place: { afterStep: 1 }, action: { do: 'crash', server: 3 } }]);
    branch.extendTo({ steps: 2 });
    expect(listBroken(branch)).toContain('electionSafety 2');
  });
});
