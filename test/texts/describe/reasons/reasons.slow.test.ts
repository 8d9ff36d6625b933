import { expect, it } from 'vitest';
import { sampleSeeds } from '../../../level.ts';
import { checkDecisionReasons, sampleBrokenRuleRun } from './check-reasons.ts';

it.each(sampleSeeds([6], 10))(
  'every sentence about a decision is true in the random run %i with a broken rule',
  (seed) => {
    const { mistakes, decisions } = checkDecisionReasons(sampleBrokenRuleRun(seed));
    expect([...mistakes]).toEqual([]);
    expect(decisions).toBeGreaterThan(0);
  },
);
