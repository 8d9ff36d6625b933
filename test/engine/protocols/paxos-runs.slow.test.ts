import { expect, it } from 'vitest';
import { sampleSize } from '../../level.ts';
import { simulateRandomPaxos } from './paxos-runs.ts';

it('Paxos chooses one value at most, whatever happens', () => {
  let chosen = 0;
  const two: number[] = [];
  for (let seed = 1; seed <= sampleSize(300, 20_000); seed++) {
    const { size } = simulateRandomPaxos(seed).chosen;
    if (size > 0) chosen++;
    if (size > 1) two.push(seed);
  }
  expect(two).toEqual([]);
  // The test would be vacuous if the runs chose no value.
  expect(chosen).toBeGreaterThan(sampleSize(180, 12_000));
});

it('two values are found where a server forgets what it has promised and accepted', () => {
  expect([373, 925].map((seed) => simulateRandomPaxos(seed, 2).chosen.size)).toEqual([2, 2]);
});
