import { expect, test } from 'vitest';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '#scenario/spec.ts';

test('a server that a search has added to the cluster does not become a voter in its scenario', () => {
  const spec = scenarioToSpec({ ...emptyClusterScenario(4), configuration: ['S1', 'S2', 'S3'] });
  expect(scenarioToSpec(mergeSpecIntoScenario(emptyClusterScenario(3), spec)).configuration).toEqual([1, 2, 3]);
});
