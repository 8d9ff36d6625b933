import { createRandomSearch } from '../../../src/tools/search/model/random.ts';
import type { IncrementalSearch } from '../../../src/tools/search/model/search.ts';
import { chosenIn, type Numbers, paxosSpec, told } from '../../engine/protocols/paxos-runs.ts';

/** Looks for the shortest run in which three servers choose two values, after S1 and S3 have proposed different ones. */
export function searchForTwoValues(numbers: Numbers, seed: number): IncrementalSearch {
  const proposals = [told(1, 'propose x=1'), told(3, 'propose x=2')];
  const actions = proposals.map((action, step) => ({ place: { afterStep: step }, action }));
  const start = { spec: { ...paxosSpec(3, numbers), actions }, step: proposals.length };
  return createRandomSearch(start, ({ hosts }) => chosenIn(hosts).length > 1, seed);
}
