import { triggerFromJson } from '#scenario/json/action-json.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { type SceneStop, StopFinder } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';

/** How far a scene is extended per iteration while searching for its stops. */
const LIMIT = { atUs: 60_000_000, maxSteps: 64 };

/** Simulates a scene in Node, without a browser, until it has reached all its stops. */
export async function simulateSceneToLastStop(
  id: string,
  variant: string | null = null,
): Promise<{ readonly scenario: Scenario; readonly timeline: Timeline; readonly stops: readonly SceneStop[] }> {
  const found = await loadSceneScenario(id, variant);
  if (!found.ok) throw new Error(id);
  const { beats: stops = [] } = found.value;
  const timeline = Timeline.of(scenarioToSpec(found.value));
  const finder = new StopFinder(timeline, stops.map(triggerFromJson), () => true);
  while (finder.all().length < stops.length && timeline.extendTo(LIMIT) > 0);
  return { scenario: found.value, timeline, stops: finder.all() };
}
