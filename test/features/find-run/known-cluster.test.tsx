import { expect, it } from 'vitest';
import { searchJob } from '#features/find-run/state/search-job.ts';
import type { SearchProgressReport, SearchTask } from '#features/find-run/state/task.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { startJob } from '#scheduler/background-job.ts';

it('finds the loss of figure 3.7 quickly after the same broken rule has caused another violation', async () => {
  const scenario = emptyClusterScenario(3);
  const breaking = 'commitOldTerm';
  const task: SearchTask = {
    aim: { kind: 'rule', rule: 'leaderCompleteness' },
    ...{ scenario, breaking, step: 0, seed: 3, known: { ...scenario, broken: [breaking] } },
  };
  const { found, events } = await new Promise<SearchProgressReport>((resolve) => {
    const work = startJob(searchJob, { ...task, way: 'otherRandom' }, (report) => {
      if (report.found === null) return;
      work.stop();
      resolve(report);
    });
  });
  expect(found?.broken).toContain('leaderCompleteness');
  expect(found?.scenario.broken).toEqual([breaking]);
  expect(events).toBeLessThan(100_000);
});
