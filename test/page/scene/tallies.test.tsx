import { expect, it } from 'vitest';
import { getTableLayers } from '#page/scene/moment-view.ts';
import { app, openDefaultRun, openSceneAt } from '../page.tsx';

const countColumns = () => getTableLayers(app(), { kind: 'story' }, null).tallies?.shown;

it('does not show who would win at the opening of a scene that is going to ask', async () => {
  const scene = await openSceneAt('last-trap');
  expect(countColumns()).toBe(0);

  openDefaultRun({ ...scene, beats: [] });
  expect(countColumns()).toBe(2);
});
