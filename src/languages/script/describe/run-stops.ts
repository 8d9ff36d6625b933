import type { RunStop } from '#analysis/questions/answer.ts';
import { simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import { runToCompletion } from '#base/job.ts';
import type { AttachedScript, ClusterSpec } from '#engine/cluster/types.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import { findFirstOutdatedLine, listScriptLines } from '#timeline/source-map.ts';
import { Timeline } from '#timeline/timeline.ts';
import { readDraft } from '../model/draft.ts';
import type { ScriptTexts } from '../texts/types.ts';
import { type DescribedDraft, describeDraft } from './script-draft.ts';
import { listOutdatedStops, listScriptStops } from './script-stops.ts';

/** Returns the stops of any scenario, numbered as on the page. This compiles its script, if it has one. */
export function listRunStops(scenario: Scenario, texts: ScriptTexts): readonly RunStop[] {
  const { script: attached, beats, code } = scenario;
  if (attached === undefined) return getStops(scenario);

  const draft = describeDraft(runToCompletion(readDraft(attached.text, code)), texts);
  const derived = deriveStops(attached, draft, texts);
  return beats === undefined ? derived : mergeWithStoredStops(scenarioToSpec(scenario), beats, derived);
}

/** Returns the stops of an attached script's lines. `draft` is its text, compiled by this version. */
export function deriveStops(attached: AttachedScript, draft: DescribedDraft, texts: ScriptTexts): RunStop[] {
  const { script, scenario } = draft;
  const stops = script === null ? [] : listScriptStops(script, texts);
  const outdatedLine = findFirstOutdatedLine(attached, scenario.script);
  if (outdatedLine === null) return stops;

  const lastCurrentLine = attached.lines.findLast(({ line }) => line < outdatedLine)?.line ?? 0;
  const current = stops.filter(({ line = 0 }) => line <= lastCurrentLine);
  return [...current, ...listOutdatedStops(attached, outdatedLine, texts)];
}

/**
 * Merges a script's stops with the stored ones, in the order of their steps. A stored stop follows the lines that end
 * at its step.
 */
export function mergeWithStoredStops(
  spec: ClusterSpec,
  stored: readonly RunStop[],
  derived: readonly RunStop[],
): RunStop[] {
  const timeline = Timeline.of(spec);
  const storedSteps = simulateToLastStop(timeline, stored).map(({ asked }) => asked?.step ?? Infinity);
  // The author may have left the script before its end.
  const lastStep = listScriptLines(spec).at(-1)?.lastStep ?? 0;

  const placed = derived.map((stop) => ({ stop, step: stop.afterStep ?? 0 })).filter(({ step }) => step <= lastStep);
  for (const [index, stop] of stored.entries()) placed.push({ stop, step: storedSteps[index] ?? Infinity });
  return placed.sort((a, b) => (a.step === b.step ? 0 : a.step - b.step)).map(({ stop }) => stop);
}
