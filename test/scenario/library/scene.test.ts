import type { SceneEntry } from 'virtual:scenes';
import { describe, expect, it } from 'vitest';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';

const scenes: readonly SceneEntry[] = [
  {
    id: 'one',
    variants: ['off'],
    load: () => {
      const variants = { off: { listedAs: 'Off', broken: ['voteTwice'], seed: null } };
      return Promise.resolve({ default: { raftlight: 1, library: {}, servers: 3, seed: 4, variants } });
    },
  },
];

describe('openScene', () => {
  it('opens a scene and its variants', async () => {
    expect(await loadSceneScenario('one', null, scenes)).toEqual({
      ok: true,
      value: { raftlight: 1, seed: 4, servers: 3 },
    });
    expect(await loadSceneScenario('one', 'off', scenes)).toEqual({
      ok: true,
      value: { raftlight: 1, servers: 3, broken: ['voteTwice'] },
    });
  });

  it.each([
    ['two', null, 'there is no scene "two"; there are one'],
    ['one', 'on', 'the scene "one" has no variant "on"; it has off'],
  ])('lists the alternatives to the unknown %s/%s', async (id, variant, expected) => {
    const outcome = await loadSceneScenario(id, variant, scenes);
    expect(outcome.ok ? [] : outcome.error.map(formatScenarioProblem)).toEqual([expected]);
  });
});
