import { describe, expect, test } from 'vitest';
import { areWorldsAlike } from '#engine/cluster/alike-worlds.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { interpreterPort } from '#scenario/code.ts';
import { DifferenceFinder } from '#timeline/editing/comparison.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { editCode } from '../../languages/code/programs.ts';
import { runTimeline } from '../../run-timeline.ts';

const scenario = { raftlight: 1, seed: 1, servers: 3, clients: 1, raft: { noOpOnElection: true } };
const cluster = () => runTimeline(scenario, { steps: 200 });

describe('two worlds', () => {
  test('are alike if only the time differs', () => {
    const world = cluster().worldAt(100);
    expect(areWorldsAlike(world, { ...cluster().worldAt(100), nowUs: world.nowUs + 1 })).toBe(true);
  });

  test('differ from where edited code first acts differently', async () => {
    await interpreterPort.load();
    const code = editCode({ 'vote.record': null }, scenario.raft);
    const original = cluster();
    const edited = runTimeline({ ...scenario, code }, { steps: 200 });
    const finder = new DifferenceFinder(original, edited);

    finder.advance(200);
    const step = finder.found?.step ?? 0;
    const [votes, editedVotes] = [original, edited].map((run) =>
      listRaftStates(run.worldAt(step)).map(({ votedFor }) => votedFor),
    );
    expect(editedVotes).not.toEqual(votes);
    expect(areWorldsAlike(original.worldAt(step - 1), edited.worldAt(step - 1))).toBe(true);
  });

  test.each([
    { do: 'cut', from: 1, to: 2 },
    { do: 'crash', server: 3 },
  ] as const)('differ after a $do', (action) => {
    const branch = cluster().branch(100, [{ place: { afterStep: 100 }, action }]);
    branch.extendTo({ steps: 101 });
    expect(areWorldsAlike(branch.worldAt(100), branch.worldAt(101))).toBe(false);
  });

  test('differ by one command in the middle of a long log', () => {
    const [one, other] = ['set k 1', 'set k 2'].map((command) => {
      const log = Array.from({ length: 100 }, (_, index) => ({ term: 1, command: index === 50 ? command : 'set a 1' }));
      return runTimeline(
        { raftlight: 1, servers: [{ id: 'S1', state: { currentTerm: 1, log } }] },
        { steps: 0 },
      ).worldAt(0);
    });
    expect(one && other && areWorldsAlike(one, other)).toBe(false);
  });
});

describe('the point where two runs diverge', () => {
  function findDivergenceStep(a: Timeline, b: Timeline): number | null {
    const finder = new DifferenceFinder(a, b);
    finder.advance(Infinity);
    return finder.found?.step ?? null;
  }

  test('is the first step at which they differ', () => {
    const timeline = cluster();
    const branch = timeline.branch(100, [{ place: { afterStep: 100 }, action: { do: 'crash', server: 3 } }]);
    branch.extendTo({ steps: 150 });
    expect(findDivergenceStep(timeline, branch)).toBe(101);
    expect(findDivergenceStep(branch, timeline)).toBe(101);
    expect(findDivergenceStep(timeline, timeline)).toBeNull();
  });

  test('distinguishes two actions at the same time on the same server', () => {
    const [crashed, again, paused] = (['crash', 'crash', 'pause'] as const).map((what) => {
      const branch = cluster().branch(100, [{ place: { afterStep: 100 }, action: { do: what, server: 3 } }]);
      branch.extendTo({ steps: 101 });
      return branch;
    });
    expect(crashed && paused && findDivergenceStep(crashed, paused)).toBe(101);
    expect(crashed && again && findDivergenceStep(crashed, again)).toBeNull();
  });
});
