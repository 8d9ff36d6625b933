import { describe, expect, it } from 'vitest';
import { withServers } from '#page/commands/settings-form.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { isSmallProtocol, type Scenario, serverCount } from '#scenario/types.ts';
import { createVariant } from '#timeline/editing/variant.ts';
import { Timeline } from '#timeline/timeline.ts';
import { ALL_SCENES } from './answer-keys.ts';
import { loadScene } from './support.ts';

function hasStartingLogsOrConfiguration({ servers, configuration }: Scenario): boolean {
  if (configuration !== undefined) return true;
  return typeof servers !== 'number' && servers.some(({ state }) => state?.snapshot ?? state?.log?.length);
}

describe.each(ALL_SCENES)('$name', ({ id, variant }) => {
  it('runs with one server more and one fewer, unless its starting logs or configuration forbid that', async () => {
    const scenario = await loadScene(id, variant);
    if (isSmallProtocol(scenario)) return;

    const original = Timeline.of(scenarioToSpec(scenario));
    const sizes = [-1, 1].map((change) => serverCount(scenario) + change);
    for (const size of sizes.filter((count) => count >= 1 && count <= LIMITS.servers)) {
      const resized = createVariant(scenario, original, (each) => withServers(each, size));
      if (resized.ok) {
        const { timeline } = resized.value;
        timeline.extendTo({ maxSteps: 300 });
        expect(timeline.spec.servers).toBe(size);
        continue;
      }

      expect(hasStartingLogsOrConfiguration(scenario), `${size} servers`).toBe(true);
      for (const { path } of resized.error) expect(path).toMatch(/^(servers|configuration)/);
    }
  });
});
