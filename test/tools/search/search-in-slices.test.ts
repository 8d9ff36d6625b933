import { expect, it, onTestFinished, vi } from 'vitest';
import { emptyClusterScenario } from '../../../src/run/scenario/defaults.ts';
import { runSearchInSlices } from '../../../src/tools/search/state/search-in-slices.ts';

it('ends when somebody who hears of its progress stops it', () => {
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
  const search = runSearchInSlices({ ...task, way: 'random' }, 0, tell);
  vi.advanceTimersToNextTimer();
  expect(tell).toHaveBeenCalledOnce();
  expect(vi.getTimerCount()).toBe(0);
});
