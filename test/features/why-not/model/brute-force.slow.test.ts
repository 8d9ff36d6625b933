import { expect, test } from 'vitest';
import { atLevel } from '../../../level.ts';
import { runWhyNotTrial, type WhyNotTrial } from './brute-force.ts';

// `npm run more -- why-not --states N` checks more states (docs/reference/figures.md).
const STATES = 150;
const SHARE = 0.95;

/** One seed for each kind of question whose outcome is in reach, and two (4 and 24) whose outcome is not. */
const PINNED_SEEDS = [2, 5, 6, 8, 10, 17, 21, 42, 4, 24];

function runRandomTrials(): WhyNotTrial[] {
  const trials: WhyNotTrial[] = [];
  for (let seed = 1; trials.filter(({ inReach }) => inReach).length < STATES; seed++) {
    const trial = runWhyNotTrial(seed);
    if (trial !== null) trials.push(trial);
  }
  return trials;
}

test('in random states, an answer reports exactly what is missing', () => {
  const trials = atLevel('release') ? runRandomTrials() : PINNED_SEEDS.flatMap((seed) => runWhyNotTrial(seed) ?? []);
  const inReach = trials.filter((trial) => trial.inReach);
  const happened = inReach.filter((trial) => trial.happened);
  const tried = inReach.flatMap(({ without }) => (without === null ? [] : [without]));
  const needed = tried.filter((without) => !without.happened);
  expect(happened.length).toBeGreaterThanOrEqual(SHARE * inReach.length);
  // Most answers have a condition that can be left out. Without such trials, the next check would hold vacuously.
  expect(tried.length).toBeGreaterThanOrEqual(inReach.length / 2);
  expect(needed.length).toBeGreaterThanOrEqual(SHARE * tried.length);
  // An outcome declared unreachable must not happen when all other conditions are fulfilled.
  expect(trials.filter((trial) => !trial.inReach && trial.happened)).toEqual([]);
  // Every kind of question was asked.
  expect(new Set(inReach.map(({ question }) => question.kind)).size).toBe(8);
});
