import { expect, it } from 'vitest';
import type { Scenario, ScheduledActionJson } from '#scenario/types.ts';
import { runTimeline } from '../../run-timeline.ts';

/** Bugs of real implementations, each staged from empty servers by actions alone. */

const BASE: Scenario = { raftlight: 1, servers: 3, network: { latencyMs: 10 }, timers: { scriptMs: { S1: [10] } } };

const write = (at: number, server: string, command: string) =>
  ({ at, do: 'submit', client: 'C1', server, command }) as const;

function run(scenario: Partial<Scenario>, ...more: readonly ScheduledActionJson[]) {
  const timeline = runTimeline(
    { ...BASE, ...scenario, actions: [...(scenario.actions ?? []), ...more] },
    { atUs: 4_000_000 },
  );
  const { hosts } = timeline.worldAt(timeline.steps);
  return {
    violated: [...new Set(timeline.violations.map(({ invariant }) => invariant))],
    hasLeader: hosts.some(({ up, state }) => up && state.kind === 'server' && state.raft.role === 'leader'),
  };
}

it('a promoted learner that never votes leaves the cluster without a leader', () => {
  const scenario = {
    configuration: ['S1', 'S2'],
    raft: { membership: 'single' },
    actions: [
      { at: 80, do: 'addLearner', server: 'S1', add: 'S3' },
      { at: 250, do: 'cut', from: 'S1', to: 'S3' },
      { at: 260, do: 'promote', server: 'S1', learner: 'S3' },
      { at: 330, do: 'crash', server: 'S1' },
    ],
  } as const;
  expect(run(scenario).hasLeader).toBe(true);
  const refusal = { at: 330, do: 'decide', server: 'S3', rule: 'voteRule', answer: false, lasting: true } as const;
  expect(run(scenario, refusal).hasLeader).toBe(false);
});

it('a request without entries makes a follower commit its stale entry, if the commit is capped by its log', () => {
  const actions = [
    { at: 50, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
    write(55, 'S1', 'set k 1'),
    { at: 60, do: 'fireTimer', server: 'S2', timer: 'election' },
    write(100, 'S2', 'set k 2'),
    { at: 200, do: 'healAll' },
    { at: 235, do: 'shorten', message: 'S2>S1#8', keep: 0 },
  ] as const;
  expect(run({ actions }).violated).toEqual([]);
  expect(run({ actions, rules: { followerCommit: 'min(leaderCommit, myLastLogIndex)' } }).violated).toContain(
    'stateMachineSafety',
  );
});

it('a follower that discards its whole log for a snapshot loses a committed entry', () => {
  const actions = [
    write(40, 'S1', 'set k 1'),
    write(41, 'S1', 'set k 2'),
    { at: 61, do: 'cut', from: 'S1', to: 'S3' },
    { at: 61, do: 'drop', message: 'S2>S1#3' },
    { at: 61, do: 'delay', message: 'S3>S1#3', byMs: 15 },
    { at: 91, do: 'delay', message: 'S2>S1#4', byMs: 35 },
    { at: 100, do: 'snapshot', server: 'S1' },
  ] as const;
  expect(run({ actions }).violated).toEqual([]);
  const discards = { at: 100, do: 'decide', server: 'S2', rule: 'retainedEntriesRule', answer: false } as const;
  expect(run({ actions }, discards).violated).not.toEqual([]);
});
