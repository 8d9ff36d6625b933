import { describe, expect, it } from 'vitest';
import { canonicalScenario, formatScenario } from '#scenario/format.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import { parseScenario } from '#scenario/parse.ts';
import { getHostLabel } from '#scenario/types.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import { ALL_SCENES } from './answer-keys.ts';
import { findContradictedClaims } from './claims.ts';
import { loadScene, simulateWholeScene } from './support.ts';

describe.each(ALL_SCENES)('$name', ({ id, variant }) => {
  it('has a title, a description and stops, and round-trips through formatting and parsing', async () => {
    const scenario = await loadScene(id, variant);
    expect(scenario.title).toBeTruthy();
    expect(scenario.about).toBeTruthy();
    expect((scenario.beats ?? scenario.script?.lines)?.length).toBeGreaterThan(0);
    const text = formatScenario(scenario);
    const again = parseScenario(text);
    expect(again).toEqual({ ok: true, value: canonicalScenario(scenario) });
    expect(again.ok && formatScenario(again.value)).toBe(text);
  });

  it('matches at each stop what its narration states about servers', async () => {
    const scenario = await loadScene(id, variant);
    const { timeline } = await simulateWholeScene(scenario, id, variant);
    const stopsJson = scenario.beats ?? [];
    const stops = new StopFinder(timeline, stopsJson.map(triggerFromJson), () => true).all();
    const wrong = stops.flatMap(({ stopIndex, step }) => {
      const { text, question } = stopsJson[stopIndex] ?? {};
      const said = [text, question].flatMap((words) => (words === undefined ? [] : [words.en]));
      const found = said.flatMap((words) =>
        findContradictedClaims(timeline.worldAt(step), (address) => getHostLabel(scenario, address), words),
      );
      return found.map((claim) => `stop ${stopIndex + 1}: ${claim}`);
    });
    expect(wrong).toEqual([]);
  });
});
