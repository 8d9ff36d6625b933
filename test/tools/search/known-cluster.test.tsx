import { expect, it } from 'vitest';
import { emptyClusterScenario } from '../../../src/run/scenario/defaults.ts';
import { runSearchInSlices } from '../../../src/tools/search/state/search-in-slices.ts';
import type { SearchTask } from '../../../src/tools/search/state/task.ts';

it('finds the loss of figure 3.7 soon where the same broken rule has done other harm', async () => {
  const scenario = emptyClusterScenario(3);
  const breaking = 'commitOldTerm';
  const task: SearchTask = {
    aim: { kind: 'rule', rule: 'leaderCompleteness' },
    ...{ scenario, breaking, step: 0, seed: 3, known: { ...scenario, broken: [breaking] } },
  };
  const { found, events } = await new Promise<Parameters<Parameters<typeof runSearchInSlices>[2]>[0]>((resolve) => {
    const work = runSearchInSlices({ ...task, way: 'otherRandom' }, 50, (report) => {
      if (report.found === null) return;
      work.stop();
      resolve(report);
    });
  });
  expect(found?.broken).toContain('leaderCompleteness');
  expect(found?.scenario.broken).toEqual([breaking]);
  expect(events).toBeLessThan(100_000);
});
