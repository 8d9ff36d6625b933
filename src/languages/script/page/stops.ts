import type { RunStop } from '#analysis/questions/answer.ts';
import { simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import { createWeakCache } from '#base/memoize.ts';
import type { AttachedScript, ClusterSpec } from '#engine/cluster/types.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import type { Language } from '#texts/index.ts';
import { findFirstOutdatedLine, listScriptLines } from '#timeline/source-map.ts';
import { Timeline } from '#timeline/timeline.ts';
import { listOutdatedStops, listScriptStops } from '../describe/script-stops.ts';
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
    const derived = deriveStops(attached, language, scenario);
    return beats === undefined ? derived : mergeWithStoredStops(spec, beats, derived);
  });
}

function deriveStops(attached: AttachedScript, language: Language, under: Scenario): RunStop[] {
  const texts = getScriptTexts(language);
  const { script, scenario } = getDraft(attached.text, language, under);
  const stops = script === null ? [] : listScriptStops(script, texts);
  const outdatedLine = findFirstOutdatedLine(attached, scenario.script);
  if (outdatedLine === null) return stops;

  const lastCurrentLine = attached.lines.findLast(({ line }) => line < outdatedLine)?.line ?? 0;
  const current = stops.filter(({ line = 0 }) => line <= lastCurrentLine);
  return [...current, ...listOutdatedStops(attached, outdatedLine, texts)];
}

/** A stored stop follows the lines that end at its step. */
function mergeWithStoredStops(spec: ClusterSpec, stored: readonly RunStop[], derived: readonly RunStop[]): RunStop[] {
  const timeline = Timeline.of(spec);
  const storedSteps = simulateToLastStop(timeline, stored).map(({ asked }) => asked?.step ?? Infinity);
  // The author may have left the script before its end.
  const lastStep = listScriptLines(spec).at(-1)?.lastStep ?? 0;

  const placed = derived.map((stop) => ({ stop, step: stop.afterStep ?? 0 })).filter(({ step }) => step <= lastStep);
  for (const [index, stop] of stored.entries()) placed.push({ stop, step: storedSteps[index] ?? Infinity });
  return placed.sort((a, b) => (a.step === b.step ? 0 : a.step - b.step)).map(({ stop }) => stop);
}
