import { expect, test } from 'vitest';
import { createBrokenRuleSearch } from '#features/find-run/model/random.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '#scenario/spec.ts';

test('the scenario of a search result has the servers, switches and events that the search chose', () => {
  const cluster = emptyClusterScenario(3);
  const search = createBrokenRuleSearch('snapshotOpenConfiguration', scenarioToSpec(cluster), 1);
  while (!search.progress.isComplete) search.advance(1000);
  const spec = search.progress.foundRun?.spec;
  expect(spec?.actions.length).toBeGreaterThan(0);
  expect(spec && scenarioToSpec(mergeSpecIntoScenario(cluster, spec))).toEqual(spec);
});
