import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { changeScene, editPlaylistScene, saveScriptToPlaylist, saveToPlaylist } from '#features/lecture/editing.ts';
import { labels } from '#features/lecture/texts/en/labels.ts';
import { findUnsavedEdit } from '#features/lecture/unsaved-edits.ts';
import { editScript, openText } from '#languages/script/page/editing.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { openPlaylist } from '#page/scene/playlist.ts';
import { exitPresentationMode } from '#page/scene/presentation-exit.ts';
import { togglePresentationMode } from '#page/scene/presenting.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildPlaylistHash } from '#page/sharing/share.ts';
import { DialogHost } from '#page/shell/dialog-host.tsx';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import type { SceneRef } from '#scenario/library/playlist.ts';
import { en } from '#texts/en/index.ts';
import { app, applyActions, openDefaultRun, timeline } from '../../page/page.tsx';
import { ANY, patternOf } from '../../text-patterns.ts';

const SAVED = 'S1 wins\nS1 commits k=1';
const CHANGED = `${SAVED}\nS1 crashes`;

const edit = (): Promise<void> => editPlaylistScene(persistedUserPlaylist.get(), 0);
const getSavedScene = () => at(persistedUserPlaylist.get(), 0) as SceneRef;

beforeEach(async () => {
  await scriptRuntimePort.load();
});

async function changeSavedScript(): Promise<void> {
  openText(SAVED);
  saveScriptToPlaylist('add');
  await edit();
  editScript({ text: CHANGED, line: 3 });
}

it('brings back the unsaved change to a script, which can then replace the saved one', async () => {
  await changeSavedScript();
  openDefaultRun();
  render(<FeatureSlot at="ownPlaylist" list={persistedUserPlaylist.get()} index={0} />);
  expect(await screen.findByText(labels.editUnsaved)).toBeVisible();

  await act(edit);
  expect([app().scriptDraft, getSavedScene().own?.scenario.script?.text]).toEqual([CHANGED, SAVED]);

  act(() => saveScriptToPlaylist('replace'));
  expect([findUnsavedEdit(getSavedScene()), getSavedScene().own?.scenario.script?.text]).toEqual([null, CHANGED]);
});

it('asks before it presents a playlist without the change to one of its scripts', async () => {
  await changeSavedScript();
  await openPlaylist(persistedUserPlaylist.get());
  render(<DialogHost />);
  const choose = async (name: string | RegExp): Promise<void> => {
    act(() => openDialog({ kind: 'present' }));
    await userEvent.click(await screen.findByRole('button', { name: en.present.presentation }));
    expect(app().view.mode).toBeUndefined();
    await userEvent.click(await screen.findByRole('button', { name }));
  };

  await choose(labels.unsaved.present);
  expect([app().view.mode, app().scenario.script?.text]).toEqual(['presentation', SAVED]);

  act(exitPresentationMode);
  await choose(patternOf(labels.unsaved.open(ANY)));
  await expect.poll(() => app().scriptDraft).toBe(CHANGED);

  act(togglePresentationMode);
  expect([app().view.mode, app().scenario.script?.text]).toEqual(['presentation', CHANGED]);
});

it('forgets a change that is discarded', async () => {
  await changeSavedScript();
  await edit();
  app().notice?.action?.run();
  await expect.poll(() => app().scriptDraft).toBe(SAVED);
  expect(findUnsavedEdit(getSavedScene())).toBeNull();
});

it('forgets a change that is undone', async () => {
  await changeSavedScript();
  app().undo();
  expect(findUnsavedEdit(getSavedScene())).toBeNull();
});

it('brings back the texts and actions of a timed scene', async () => {
  persistedUserPlaylist.update(() => [{ id: 'first-election', variant: null }]);
  await edit();
  expect(findUnsavedEdit(getSavedScene())).toBeNull();
  changeScene({ title: 'Mine' });
  applyActions({ do: 'crash', server: 2 });
  const { actions } = timeline().spec;

  openDefaultRun();
  await edit();
  expect([app().scenario.title, timeline().spec.actions]).toEqual(['Mine', actions]);

  saveToPlaylist();
  expect([getSavedScene().own?.scenario.title, findUnsavedEdit(getSavedScene())]).toEqual(['Mine', null]);
});

it('offers to add a question to the author of a playlist, and not to those who get its link', async () => {
  openText(SAVED);
  saveScriptToPlaylist('add');
  render(<FeatureSlot at="event" timeline={timeline()} step={0} />);
  expect(screen.getByRole('button', { name: en.menus.askHere })).toBeVisible();

  const own = await buildPlaylistHash(persistedUserPlaylist.get(), 'recipient');
  localStorage.clear();
  for (const link of [own, '#/scene/same-log?list=short-lecture']) {
    await act(() => openUrlHash(link));
    expect(screen.queryByRole('button', { name: en.menus.askHere })).toBeNull();
  }
});
