import { expect, test } from 'vitest';
import { caseCount } from '../../full-suite.ts';
import { runWhyNotTrial, type WhyNotTrial } from './brute-force.ts';

// `npm run more -- why-not --states N` checks more states (docs/figures.md).
const STATES = caseCount(40, 150);
const SHARE = caseCount(0.9, 0.95);

test(`in ${STATES} random states, an answer reports exactly what is missing`, () => {
  const trials: WhyNotTrial[] = [];
  for (let seed = 1; trials.filter(({ inReach }) => inReach).length < STATES; seed++) {
    const trial = runWhyNotTrial(seed);
    if (trial !== null) trials.push(trial);
  }
  const inReach = trials.filter((trial) => trial.inReach);
  const happened = inReach.filter((trial) => trial.happened);
  const tried = inReach.flatMap(({ without }) => (without === null ? [] : [without]));
  const needed = tried.filter((without) => !without.happened);
  console.log(`made true, it happened in ${happened.length} of ${inReach.length}`);
  console.log(`one of them left out, it did not in ${needed.length} of ${tried.length}`);
  expect(happened.length).toBeGreaterThanOrEqual(SHARE * inReach.length);
  expect(needed.length).toBeGreaterThanOrEqual(SHARE * tried.length);
  // An outcome declared unreachable must not happen when all other conditions are fulfilled.
  expect(trials.filter((trial) => !trial.inReach && trial.happened)).toEqual([]);
  // Every kind of question was asked.
  expect(new Set(inReach.map(({ question }) => question.kind)).size).toBe(8);
});
