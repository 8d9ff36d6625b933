import { SCENES } from 'virtual:scenes';
import { expect, it } from 'vitest';
import { findUnusedInput } from '#scenario/checks/unused-input.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';

it('no scene has unused input', async () => {
  for (const { id, variants = [] } of SCENES)
    for (const variant of [null, ...variants]) {
      const scene = await loadSceneScenario(id, variant);
      expect([id, variant, scene.ok && findUnusedInput(scene.value)]).toEqual([id, variant, []]);
    }
});
