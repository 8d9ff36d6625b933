import { LIBRARY } from 'virtual:library';
import { expect, test } from 'vitest';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import { simulateSceneToLastStop } from '../browser/stops.ts';

/** Between an answer and its verdict the page has no Continue button, so the student can only wait. */
const MAX_WAIT_SECONDS = 15;

test('no scene with a speed of its own keeps a student waiting long for a verdict', async () => {
  const longWaits: string[] = [];
  for (const { id, variants } of LIBRARY) {
    for (const variant of [null, ...variants.map((other) => other.id)]) {
      const { scenario, timeline, stops } = await simulateSceneToLastStop(id, variant);
      const speed = scenario.view?.speed;
      if (speed === undefined) continue;

      for (const [index, { reveal }] of (scenario.beats ?? []).entries()) {
        if (reveal === undefined) continue;
        const [verdict] = new StopFinder(timeline, [triggerFromJson(reveal)], () => true).all();
        const asked = stops.find(({ stopIndex }) => stopIndex === index);
        // Playback also pauses, and offers Continue, at the stops on the way.
        const [fromUs, toUs] = [asked?.atUs ?? 0, verdict?.atUs ?? timeline.endUs];
        const pauses = [...stops.map(({ atUs }) => atUs).filter((atUs) => atUs > fromUs && atUs < toUs), toUs];
        const longestUs = Math.max(...pauses.map((atUs, position) => atUs - (pauses[position - 1] ?? fromUs)));
        const seconds = Math.round(longestUs / speed / 1e6);
        if (seconds > MAX_WAIT_SECONDS)
          longWaits.push(`${id}/${variant ?? ''} stop ${index + 1}: ${seconds} s at ${speed}`);
      }
    }
  }
  expect(longWaits).toEqual([]);
});
