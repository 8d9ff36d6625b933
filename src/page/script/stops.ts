import { createWeakCache } from '../../base/memoize.ts';
import type { ClusterSpec } from '../../engine/cluster/types.ts';
import type { RunStop } from '../../run/questions/answer.ts';
import { simulateToLastStop } from '../../run/questions/locate-stops.ts';
import { getStops, type Scenario } from '../../run/scenario/types.ts';
import { listScriptLines } from '../../run/timeline/source-map.ts';
import { Timeline } from '../../run/timeline/timeline.ts';
import { listScriptStops } from '../../texts/describe/script-stops.ts';
import { getMessages, type Language } from '../../texts/index.ts';
import { getDraft } from '../store/script-drafts.ts';

const getCachedStops = createWeakCache<object, readonly RunStop[]>();

/** Returns the stops of a scenario that has a script, in the run of `spec`. The same input gives the same array. */
export function getScriptStops(scenario: Scenario, spec: ClusterSpec, language: Language): readonly RunStop[] {
  const { script: attached, beats } = scenario;
  if (attached === undefined) return getStops(scenario);

  return getCachedStops(attached, [language, beats, beats && spec], () => {
    const { script } = getDraft(attached.text, language);
    const derived = script === null ? [] : listScriptStops(script, getMessages(language));
    return beats === undefined ? derived : mergeWithStoredStops(spec, beats, derived);
  });
}

/** A stored stop at the end of a step takes the place of its line, as `say:` does. */
function mergeWithStoredStops(spec: ClusterSpec, stored: readonly RunStop[], derived: readonly RunStop[]): RunStop[] {
  const timeline = Timeline.of(spec);
  const storedSteps = simulateToLastStop(timeline, stored).map(({ asked }) => asked?.step ?? Infinity);
  // The author may have left the script before its end.
  const lastStep = listScriptLines(spec).at(-1)?.lastStep ?? 0;

  const placed = stored.map((stop, index) => ({ stop, step: storedSteps[index] ?? Infinity }));
  for (const stop of derived) {
    const step = stop.afterStep ?? 0;
    const isReplaced = storedSteps.includes(step) && (stop.outcome !== undefined || step === 0);
    if (step <= lastStep && !isReplaced) placed.push({ stop, step });
  }
  return placed.sort((a, b) => (a.step === b.step ? 0 : a.step - b.step)).map(({ stop }) => stop);
}
