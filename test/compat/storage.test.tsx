import { beforeEach, expect, it } from 'vitest';
import { isStepDone, listCourseSteps } from '../../src/features/learn/course.ts';
import { openSceneByRef, persistedUserPlaylist } from '../../src/page/scene/playlist.ts';
import { scriptRuntime } from '../../src/page/script/open.ts';
import { savedScripts } from '../../src/page/script/saved-scripts.ts';
import { persistedPanes } from '../../src/page/store/pane-choice.ts';
import { persistedPreferences } from '../../src/page/store/preferences.ts';
import { getRunStops } from '../../src/page/store/scene-stops.ts';
import { app } from '../page/page.tsx';
import STORED from './records/4b3821f9-storage.json' with { type: 'json' };

/** What version 0.6.0 has left in the browser's storage keeps its meaning. */

beforeEach(() => {
  for (const [name, text] of Object.entries(STORED)) localStorage.setItem(`raftlight.${name}`, text);
});

it('keeps the progress in the course', () => {
  const done = listCourseSteps().filter(isStepDone);
  expect(done.map(({ name }) => name)).toEqual(['win', 'too-far-behind', 'asked-twice', 'run-it-twice']);
});

it('keeps the preferences, the panes and the recent scripts', () => {
  expect(persistedPreferences.get().theme).toBe('dark');
  expect(persistedPanes.get().isDebuggerOpen).toBe(true);
  expect(savedScripts.get()).toEqual(['# My draft\nsay: A leader is elected.\nS1 wins']);
});

it('opens the script of a playlist with a stop for each line, and without a notice', async () => {
  const playlist = persistedUserPlaylist.get();
  expect(playlist.map(({ id }) => id)).toEqual(['too-far-behind', 'own-1']);

  await scriptRuntime.load();
  for (const scene of playlist) await openSceneByRef(scene);

  const stops = getRunStops(app());
  expect(stops.map(({ question }) => question !== undefined)).toEqual([false, false, false, true]);
  expect(stops[1]?.text.en).toContain('Two servers get x=1.');
  expect(app().notice).toBeNull();
});
