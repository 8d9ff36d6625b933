import { expect, test } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { FoundRun } from '#features/find-run/model/moves.ts';
import { SCRIPTED_CLIENT_ADDRESS } from '#languages/driver/model/run-driver.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';
import { checkFoundRun } from '../../../texts/describe/truth/search-facts.ts';
import { createRandomHarmSearch } from './harm.ts';

/**
 * Returns the first harmful run that is short enough. `npm run more -- broken-rules` runs each search to completion.
 */
function findHarmfulRun(scenario: Scenario, maxEvents: number): FoundRun {
  const search = createRandomHarmSearch(scenario, 2);
  for (;;) {
    const { foundRun, isComplete } = search.progress;
    if (foundRun?.harm !== undefined && foundRun.moves.length <= maxEvents) return foundRun;
    if (isComplete) throw new Error(`the search has ended with ${foundRun?.moves.length} events`);
    search.advance(1000);
  }
}

test('figure 8: a client reads a committed value, the entry is overwritten, and the value is gone', () => {
  const cluster: Scenario = { ...emptyClusterScenario(3), broken: ['commitOldTerm'] };
  const found = findHarmfulRun(cluster, 32);
  expect(checkFoundRun(found)).toMatchObject({ wrong: [], unchecked: [] });
  const { spec, step, harm } = found;
  if (harm?.kind !== 'lostValue') throw new Error('expected a lost value');
  const saved = scenarioToSpec(mergeSpecIntoScenario(cluster, spec));
  const timeline = Timeline.of(saved);
  timeline.extendTo({ steps: step });
  expect(timeline.violations[0]?.invariant).toBe('commitOwnTerm');
  expect(timeline.violations).toContainEqual(expect.objectContaining({ invariant: 'committedStays', step }));
  const run = openClusterRun(saved);
  while (run.step < harm.step && run.advance());
  const { state } = run.host(SCRIPTED_CLIENT_ADDRESS);
  const answers = state.kind === 'client' ? state.finished.toArray().filter(({ outcome }) => outcome === 'ok') : [];
  expect(answers.slice(-2)).toMatchObject([
    { operation: { kind: 'get', key: harm.key }, result: { value: expect.any(Number) as number } },
    { operation: { kind: 'get', key: harm.key }, result: { value: null } },
  ]);
  const inRaft = Timeline.of({ ...saved, broken: [] });
  inRaft.extendTo({ steps: harm.step });
  expect(inRaft.violations).toEqual([]);
});

test('finds the harm of a broken rule even if its shortest violation needs a switch that hides the harm', () => {
  const search = createRandomHarmSearch('commitOldTerm', 8);
  let hadNoOps = false;
  while (search.progress.foundRun?.harm === undefined && search.progress.events < 200_000) {
    hadNoOps = search.progress.foundRun?.spec.raft.noOpOnElection === true;
    search.advance(1000);
  }
  expect(hadNoOps).toBe(true);
  expect(search.progress.foundRun?.harm?.kind).toBe('lostValue');
});
