import { expect, it, onTestFinished, vi } from 'vitest';
import { searchJob } from '#features/find-run/state/search-job.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { startJob } from '#scheduler/background-job.ts';

it('ends when a progress listener stops it', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const task = {
    aim: { kind: 'anyRule' },
    scenario: emptyClusterScenario(3),
    breaking: 'voteTwice',
    step: 0,
    seed: 1,
  } as const;
  const tell = vi.fn(() => search.stop());
  const search = startJob(searchJob, { ...task, way: 'random' }, tell, 0);
  await vi.advanceTimersToNextTimerAsync();
  expect(tell).toHaveBeenCalledOnce();
  expect(vi.getTimerCount()).toBe(0);
});
