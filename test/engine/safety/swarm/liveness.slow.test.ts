import { expect, test } from 'vitest';
import { sampleSeeds } from '../../../level.ts';
import { checkLiveness, GOAL_NAMES } from './liveness.ts';

/** In each of these, a removal shrinks the majority while a round of heartbeats is open. */
const SHRINKING_SEEDS = [1, 4, 29, 48, 70, 111, 132];
/** A learner goes down just before its promotion. */
const PROMOTION_SEED = 8444;
const TRANSFER_SEED = 2;

test('a majority serves every kind of request while the other servers stay crashed or cut off', () => {
  const reachedGoals = new Set<string>();
  for (const seed of sampleSeeds([...SHRINKING_SEEDS, PROMOTION_SEED, TRANSFER_SEED], 600)) {
    const { failure, timeoutsByGoal } = checkLiveness(seed);
    expect(failure, `seed ${seed}`).toBeNull();
    for (const goal of timeoutsByGoal.keys()) reachedGoals.add(goal);
  }
  expect(reachedGoals).toEqual(new Set(GOAL_NAMES));
});
