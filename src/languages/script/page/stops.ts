import type { RunStop } from '#analysis/questions/answer.ts';
import { createWeakCache } from '#base/memoize.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import type { Language } from '#texts/index.ts';
import { deriveStops, mergeWithStoredStops } from '../describe/run-stops.ts';
import { getScriptTexts } from '../texts/index.ts';
import { getDraft } from './script-drafts.ts';

const getCachedStops = createWeakCache<object, readonly RunStop[]>();

/** Returns the stops of a scenario that has a script, in the run of `spec`. The same input gives the same array. */
export function getScriptStops(scenario: Scenario, spec: ClusterSpec, language: Language): readonly RunStop[] {
  const { script: attached, beats } = scenario;
  if (attached === undefined) return getStops(scenario);

  // The places of stored stops depend on the run, and one render can ask about several runs of the same script.
  const key = beats === undefined ? attached : spec;
  return getCachedStops(key, [attached, language, beats, scenario.code], () => {
    const derived = deriveStops(attached, getDraft(attached.text, language, scenario), getScriptTexts(language));
    return beats === undefined ? derived : mergeWithStoredStops(spec, beats, derived);
  });
}
