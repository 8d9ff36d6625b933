import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { changeScene, deleteStop, editPlaylistScene, saveToPlaylist } from '#features/lecture/editing.ts';
import SceneEditorPane from '#features/lecture/scene-editor-pane.tsx';
import { getLectureTexts } from '#features/lecture/texts/index.ts';
import { getPlaylistPosition } from '#page/scene/playlist.ts';
import { buildPlaylistSchedule } from '#page/scene/playlist-schedule.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import type { Playlist } from '#scenario/library/playlist.ts';
import { app } from '../../page/page.tsx';

const SCENE = { id: 'how-could-f-happen', variant: null };

async function edit(list: Playlist, index = 0): Promise<void> {
  persistedUserPlaylist.update(() => list);
  await editPlaylistScene(list, index);
}

it('plans fewer minutes for a scene that has lost 9 of its 16 stops', async () => {
  await edit([SCENE]);
  const getMinutes = () => at(buildPlaylistSchedule(persistedUserPlaylist.get()), 0).to;
  expect(getMinutes()).toBe(8);
  for (let count = 0; count < 9; count++) deleteStop(0);
  saveToPlaylist();
  expect(getMinutes()).toBeLessThanOrEqual(4);
});

it('edits all stops of a range’s scene, and replaces only that item', async () => {
  const selection = { from: 3, to: 5 };
  await edit([SCENE, { ...SCENE, selection }], 1);
  expect(getRunStops(app())).toHaveLength(16);
  changeScene({ title: 'Mine' });
  saveToPlaylist();
  expect(persistedUserPlaylist.get()).toMatchObject([SCENE, { own: { scenario: { title: 'Mine' } }, selection }]);
  expect([getPlaylistPosition(app())?.index, getRunStops(app()).length]).toEqual([1, 3]);
});

it('drops a range whose stops have other numbers, and says so', async () => {
  await edit([{ ...SCENE, selection: { from: 3, questions: false } }]);
  deleteStop(0);
  saveToPlaylist();
  expect(persistedUserPlaylist.get()[0]?.selection).toEqual({ questions: false });
  expect(app().notice?.text).toContain(getLectureTexts('en').author.rangeLost);
});

it('opens a stop of the scene editor by its chevron', async () => {
  await edit([SCENE]);
  render(<SceneEditorPane />);
  const row = at(screen.getAllByRole('listitem'), 1);
  await userEvent.click(row.querySelector('svg') as Element);
  expect(app().sceneEditor?.openStop).toBe(1);
});
