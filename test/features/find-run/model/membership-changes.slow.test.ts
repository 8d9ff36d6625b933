import { expect, test } from 'vitest';
import { IterativeWideningSearch } from '#features/find-run/model/methods.ts';
import { DEFAULT_SWITCHES } from '#raft/switches.ts';
import { createTestSpec } from '../../../engine/safety/spec.ts';

test('clusters that allow membership changes also change in the searched runs', () => {
  const raft = { ...DEFAULT_SWITCHES, membership: 'single' } as const;
  const triedIn = (change: Parameters<typeof createTestSpec>[0]) => {
    const search = new IterativeWideningSearch(
      { spec: createTestSpec({ servers: 3, ...change }), step: 0 },
      (_, broken) => broken.length > 0,
    );
    while (search.progress.all?.lateMessages !== true && !search.progress.isComplete) search.advance(10_000);
    return search.progress;
  };
  expect(triedIn({}).all).toMatchObject({ servers: 3, elections: 1, commands: 1, changes: 0 });
  expect(triedIn({ raft }).all).toMatchObject({ elections: 1, changes: 1 });
  const { foundRun } = triedIn({ raft, broken: ['leaderCountsItself'] });
  expect(foundRun?.broken.map(({ invariant }) => invariant)).toEqual(['committedIsDurable', 'onlyVotersCount']);
});
