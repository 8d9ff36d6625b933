import { placeFromJson } from '../../src/run/scenario/action-json.ts';
import { openScene } from '../../src/run/scenario/scene.ts';
import { toSpec } from '../../src/run/scenario/spec.ts';
import type { Scenario } from '../../src/run/scenario/types.ts';
import { BeatFinder, type Stop } from '../../src/run/timeline/beats.ts';
import { Timeline } from '../../src/run/timeline/timeline.ts';

/** As far as a scene is played at once to find its stops. */
const LIMIT = { atUs: 60_000_000, maxSteps: 64 };

/** A scene, played until it has reached all its stops, by the engine without a browser. */
export async function playToStops(
  id: string,
  variant: string | null = null,
): Promise<{ readonly scenario: Scenario; readonly timeline: Timeline; readonly stops: readonly Stop[] }> {
  const found = await openScene(id, variant);
  if (!found.ok) throw new Error(id);
  const { beats = [] } = found.value;
  const timeline = Timeline.of(toSpec(found.value));
  const finder = new BeatFinder(timeline, beats.map(placeFromJson), () => true);
  while (finder.all().length < beats.length && timeline.extendTo(LIMIT) > 0);
  return { scenario: found.value, timeline, stops: finder.all() };
}
