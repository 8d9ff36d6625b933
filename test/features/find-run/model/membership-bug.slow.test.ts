import { expect, test } from 'vitest';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { createRandomHarmSearch } from './harm.ts';

test('the bug of 2015: changes of two leaders violate a safety rule, although no rule is broken on purpose', () => {
  const cluster = {
    ...emptyClusterScenario(5),
    configuration: ['S1', 'S2', 'S3', 'S4'],
    raft: { membership: 'single' },
  } as const;
  const search = createRandomHarmSearch(cluster, 1);
  while (search.progress.foundRun === null && search.progress.events < 200_000) search.advance(1000);
  expect(search.progress.foundRun?.broken.map(({ invariant }) => invariant)).toContain('leaderCompleteness');
});
