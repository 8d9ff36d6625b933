import { expect, it } from 'vitest';
import { type Experiment, parseRunCount } from '../src/model/experiment.ts';
import { experimentStore, storeResults } from '../src/state/experiment-store.ts';
import { parseExperimentForm, parseFormRunCount } from '../src/view/form-state.ts';

it.each(['1000', '1,000', '1.000', '1 000', ' １０００ '])('reads %j runs as a thousand', (written) => {
  expect(parseRunCount(written)).toBe(1000);
});

it.each(['1.5', '1,5', '0.500', '10 00', ''])('refuses %j runs', (runs) => {
  expect(parseFormRunCount({ ...parseExperimentForm(undefined), runs })).toBeNaN();
});

it('counts a run once if a job repeats it after its worker has failed', () => {
  const experiment: Experiment = { scenario: { raftlight: 1, servers: 3 }, measure: 'firstLeader', vary: [], runs: 2 };
  const numbers = [new Float64Array(2).fill(Number.NaN)];
  experimentStore.setState({ now: { experiment, numbers, done: 0, state: 'running' } });

  storeResults(Float64Array.of(0, 0, 170));
  storeResults(Float64Array.of(0, 0, 170));
  expect(experimentStore.getState().now).toMatchObject({ done: 1, state: 'running' });
});
