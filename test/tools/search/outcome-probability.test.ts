import { expect, test } from 'vitest';
import { ExhaustiveSearch } from '../../../src/run/search/exhaustive/exhaustive.ts';
import type { SearchGoalPredicate } from '../../../src/run/search/moves.ts';
import {
  findDecisiveStep,
  getRolloutHitRate,
  OutcomeProbabilitySampler,
} from '../../../src/run/search/outcome-probability.ts';
import { createTestSpec } from '../../engine/safety/spec.ts';
import { SINGLE_ELECTION_BOUNDS } from './bounds.ts';

test('the closer a run is to its violation, the more of its random continuations reach it', () => {
  const wanted: SearchGoalPredicate = (_, broken) => broken.some(({ invariant }) => invariant === 'electionSafety');
  const search = new ExhaustiveSearch(
    { spec: createTestSpec({ servers: 3, broken: ['voteTwice'] }), step: 0 },
    wanted,
    SINGLE_ELECTION_BOUNDS,
  );
  search.advance(Infinity);
  const { foundRun } = search.progress;
  if (foundRun === null) throw new Error('there is no such run');
  const futures = new OutcomeProbabilitySampler({ spec: foundRun.spec, step: foundRun.step }, wanted, 1);
  futures.advance(25_000);
  const { chances = [] } = futures.progress;
  const shares = chances.map(getRolloutHitRate);
  expect(chances.map(({ step }) => step)).toEqual([0, 1, 2, 3, 4, 5]);
  // At this step, S2 has been asked for its second vote.
  expect(shares[5]).toBeGreaterThan(2 * (shares[0] ?? 1));
  expect(findDecisiveStep(chances)?.after.step).toBeGreaterThan(3);
});
