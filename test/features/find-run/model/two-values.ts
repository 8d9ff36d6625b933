import { createRandomSearch } from '#features/find-run/model/random.ts';
import type { IncrementalSearch } from '#features/find-run/model/search.ts';
import {
  listChosenValues,
  type ProtocolParameters,
  paxosSpec,
  processOrder,
} from '../../../engine/protocols/paxos-runs.ts';

/**
 * Searches for the shortest run in which three Paxos servers choose two values, after S1 and S3 have proposed different
 * ones.
 */
export function searchForTwoChosenValues(numbers: ProtocolParameters, seed: number): IncrementalSearch {
  const proposals = [processOrder(1, 'propose x=1'), processOrder(3, 'propose x=2')];
  const actions = proposals.map((action, step) => ({ place: { afterStep: step }, action }));
  const start = { spec: { ...paxosSpec(3, numbers), actions }, step: proposals.length };
  return createRandomSearch(start, ({ hosts }) => listChosenValues(hosts).length > 1, seed);
}
