import { LIBRARY, MYTHS } from 'virtual:library';
import { describe, expect, it } from 'vitest';
import { loadScene } from './support.ts';

describe('what is said about the library', () => {
  it('says in a sentence what each scene is for, and how long it takes', () => {
    for (const { goal, minutes } of LIBRARY) {
      expect(goal).toMatch(/^[A-Z“].*[.?]$/);
      expect(minutes).toBeGreaterThanOrEqual(2);
      expect(minutes).toBeLessThanOrEqual(10);
    }
    expect(new Set(LIBRARY.map(({ goal }) => goal)).size).toBe(LIBRARY.length);
  });

  it.each(MYTHS)('“$statement” has a scene that shows whether it is so', async ({ statement, scene, variant }) => {
    expect(statement).toMatch(/\.$/);
    expect((await loadScene(scene, variant)).beats?.length).toBeGreaterThan(0);
  });
});
