import { describe, expect, test } from 'vitest';
import { diffWorlds, type WorldDifference } from '#engine/cluster/differences.ts';
import { interpreterPort } from '#scenario/code.ts';
import { DifferenceFinder } from '#timeline/editing/comparison.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { editCode } from '../../languages/code/programs.ts';
import { runTimeline } from '../../run-timeline.ts';

const scenario = { raftlight: 1, seed: 1, servers: 3, clients: 1, raft: { noOpOnElection: true } };
const cluster = () => runTimeline(scenario, { steps: 200 });

const formatDifferences = (differences: readonly WorldDifference[]): string[] =>
  differences.map(({ where, path, one, other }) => `${where} ${path}: ${one} ${other}`);

describe('the differences between two worlds', () => {
  test('are empty if only the time differs', () => {
    const timeline = cluster();
    const world = timeline.worldAt(100);
    expect(diffWorlds(world, world)).toEqual([]);
    expect(diffWorlds(world, { ...world, nowUs: world.nowUs + 1 })).toEqual([]);
  });

  test('begin where edited code first acts differently', async () => {
    await interpreterPort.load();
    const code = editCode({ 'vote.record': null }, scenario.raft);
    const original = cluster();
    const edited = runTimeline({ ...scenario, code }, { steps: 200 });
    const finder = new DifferenceFinder(original, edited);

    finder.advance(200);
    const step = finder.found?.step ?? 0;
    expect(diffWorlds(original.worldAt(step), edited.worldAt(step))).toMatchObject([
      { path: 'disk.votedFor', other: null },
    ]);
  });

  test('cover server fields by name, log cells, messages and links', () => {
    const timeline = cluster();
    const branch = timeline.branch(100, [
      { place: { afterStep: 100 }, action: { do: 'cut', from: 1, to: 2 } },
      { place: { afterStep: 101 }, action: { do: 'crash', server: 3 } },
    ]);
    branch.extendTo({ steps: 102 });
    const differences = formatDifferences(diffWorlds(timeline.worldAt(100), branch.worldAt(102)));
    expect(differences).toContain('S3 up: true false');
    expect(differences).toContain('network cut.S1>S2: null cut');
    const early = formatDifferences(diffWorlds(timeline.worldAt(0), timeline.worldAt(100)));
    expect(early.some((line) => /^S[123] role: follower leader$/.test(line))).toBe(true);
    expect(early).toContain('S1 disk.log[1]: null 1');
    expect(early.filter((line) => line.startsWith('S1 memory.log'))).toEqual([]);
  });

  test('list the ends of a long range of entries or requests individually, and the rest as one difference', () => {
    const actions = [{ at: 1000, every: 10, until: 3990, do: 'submit', client: 'C1', command: 'set k 1' }];
    const timeline = runTimeline({ ...scenario, actions }, { atUs: 5_000_000 });
    const differences = formatDifferences(diffWorlds(timeline.worldAt(0), timeline.worldAt(timeline.steps)));
    const ofLog = differences.filter((line) => line.startsWith('S1 disk.log'));
    expect(ofLog).toHaveLength(41);
    expect(ofLog.slice(19, 22)).toEqual([
      'S1 disk.log[20]: null 1: set k 1',
      'S1 disk.log[21..281]: null 1: set k 1 … 1: set k 1',
      'S1 disk.log[282]: null 1: set k 1',
    ]);
    expect(differences).toContain('C1 finished[21..280]: null set k 1 … set k 1');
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
