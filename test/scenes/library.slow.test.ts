import { describe, expect, it } from 'vitest';
import { canonicalScenario, formatScenario } from '#scenario/format.ts';
import { parseScenario } from '#scenario/parse.ts';
import { ALL_SCENES } from './answer-keys.ts';
import { loadScene } from './support.ts';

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
});
