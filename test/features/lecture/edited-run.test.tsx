import { act, cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it, vi } from 'vitest';
import { at } from '#base/assert.ts';
import { letFaultsHappen } from '#features/faults/let-faults-happen.ts';
import {
  addStopAtCursor,
  changeScene,
  checkScene,
  deleteStop,
  editPlaylistScene,
  openSceneEditor,
  saveToPlaylist,
} from '#features/lecture/editing.ts';
import { closeSceneEditor, updateSceneEditor } from '#features/lecture/editor-state.ts';
import SceneEditorPane from '#features/lecture/scene-editor-pane.tsx';
import { author } from '#features/lecture/texts/en/author.ts';
import { findUnsavedEdit } from '#features/lecture/unsaved-edits.ts';
import { performActions } from '#page/commands/action-command.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import { openPlaylist } from '#page/scene/playlist.ts';
import { seekToStop, togglePresentationMode } from '#page/scene/presenting.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
import { editActions } from '#page/store/branches/action-edit.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { runAnalysis } from '#page/store/run-analysis.ts';
import { savedScenes } from '#page/store/saved-work.ts';
import { appStore, capturePlace, openPlace } from '#page/store/store.ts';
import type { SceneRef } from '#scenario/library/playlist.ts';
import { parseScenario } from '#scenario/parse.ts';
import { getStops, type StopJson } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import {
  app,
  applyActions,
  factTypesAtCursor,
  openDefaultRun,
  renderDialog,
  replaceFieldText,
  seekToMs,
  timeline,
} from '../../page/page.tsx';

const QUESTION = { question: { en: 'Who leads?' }, choices: [{ en: 'S1' }, { en: 'Nobody' }], answer: 1 };

const stops = () => getStops(app().scenario);
const listTexts = (list = stops()) => list.map(({ text }) => text.en);
const getSaved = () => at(persistedUserPlaylist.get(), 0) as SceneRef;
const setThreeServers = () => applySettings((scenario) => ({ ...scenario, servers: 3 }), 'three');

function addStop(fields: StopJson): void {
  addStopAtCursor(false);
  changeScene({ stops: stops().with(-1, { ...at(stops(), stops().length - 1), ...fields }) });
}

/** The first stop is at a time, and the second after the step in which S1 crashes. */
beforeEach(async () => {
  openDefaultRun({}, 400);
  addStop({ text: { en: 'first' } });
  seekToMs(600);
  applyActions({ do: 'crash', server: 1 });
  addStop({ text: { en: 'second' }, ...QUESTION });
  changeScene({ title: 'Mine' });
  saveToPlaylist();
  await editPlaylistScene(persistedUserPlaylist.get(), 0);
  seekToStop(0);
});

it.each<[string, () => void]>([
  ['an action', () => applyActions({ do: 'crash', server: 2 })],
  ['deleting a pin', () => editActions(new Map([[at(timeline().spec.actions, 0), []]]), 'without')],
  ['other settings', setThreeServers],
  ['a broken rule', () => applySettings((scenario) => ({ ...scenario, broken: ['voteTwice'] }), 'broken')],
  ['random faults', letFaultsHappen],
])('keeps the title, the stops and the question through %s, also in the saved scene', (_, edit) => {
  edit();
  while (app().progress !== null) appStore.playhead.frame(50);
  expect(app().branches).toHaveLength(2);
  saveToPlaylist();

  const scenario = getSaved().own?.scenario;
  expect(persistedUserPlaylist.get()).toHaveLength(1);
  expect(scenario).toMatchObject({ title: 'Mine', beats: [{ text: { en: 'first' } }, QUESTION] });
  expect(parseScenario(scenario).ok).toBe(true);
});

it('keeps the stops through an edit that comes before the analysis of runs has loaded', () => {
  const peek = vi.spyOn(runAnalysis, 'peek').mockReturnValue(null);
  applyActions({ do: 'crash', server: 2 });
  peek.mockRestore();
  expect(listTexts()).toEqual(['first', 'second']);
});

it('marks a stop whose event is gone, and names it in the check until the author keeps it', async () => {
  applyActions({ do: 'crash', server: 2 });
  expect(stops()).toMatchObject([{ at: 400 }, { at: 600.001, momentLost: true }]);
  checkScene();
  expect(app().sceneEditor?.problems).toEqual([fillTemplate(en.sceneProblems.momentLost, { stop: 2 })]);

  render(<SceneEditorPane />);
  await userEvent.click(screen.getByText(author.momentLost));
  await userEvent.click(screen.getByRole('button', { name: author.keepHere }));
  expect(screen.queryByText(author.momentLost)).toBeNull();
  act(() => void checkScene());
  expect(app().sceneEditor?.problems).toEqual([]);
});

it('offers to keep the later actions, and the stop then follows its event', async () => {
  performActions({ do: 'crash', server: 2 });
  await expect.poll(() => app().notice?.text).toBe(en.dialogs.leftOutActions.notice(1));
  app().notice?.action?.run();

  seekToStop(1);
  expect(stops()[1]).not.toHaveProperty('momentLost');
  expect(timeline().appliedActions.at(-1)).toMatchObject({ step: app().cursor.step, action: { server: 1 } });
});

it('marks a stop that waits for an event only if that event does not happen', () => {
  const when = { type: 'RoleChanged', to: 'leader', nth: 2 } as const;
  changeScene({ stops: [at(stops(), 0), { when, text: { en: 'elected' } }] });
  applySettings((scenario) => ({ ...scenario, raft: { ...scenario.raft, preVote: true } }), 'pre-vote');
  expect(stops()[1]).toEqual({ when, text: { en: 'elected' } });
  app().undo();
  applyActions({ do: 'crash', server: 1 }, { do: 'crash', server: 2 }, { do: 'crash', server: 3 });
  expect(stops()[1]).toMatchObject({ momentLost: true });

  app().undo();
  seekToStop(1);
  expect(factTypesAtCursor()).toContain(when.type);
});

it('has three servers after the settings, also if the editor was opened from the menu', async () => {
  await openPlaylist(persistedUserPlaylist.get());
  openSceneEditor();
  setThreeServers();
  saveToPlaylist();

  const scenario = getSaved().own?.scenario;
  expect([scenario?.servers, listTexts(scenario?.beats ?? [])]).toEqual([3, ['first', 'second']]);
});

it('refuses settings without a server that a stop names', () => {
  changeScene({ stops: stops().with(0, { ...at(stops(), 0), focus: { light: 'S5' } }) });
  setThreeServers();
  expect(app().notice?.text).toMatch(/^Stop 1 does not fit these settings: there is no server S5/);
  expect([app().branches.length, listTexts()]).toEqual([1, ['first', 'second']]);
});

it('does not take a what-if in a presentation for an edit', () => {
  changeScene({ title: 'Changed' });
  const edit = findUnsavedEdit(getSaved());
  togglePresentationMode();
  applyActions({ do: 'crash', server: 2 });
  expect([stops(), findUnsavedEdit(getSaved())]).toEqual([[], edit]);
});

it('undoes the deletion of a question or a stop, but not the typing before it', () => {
  const typed = stops().with(0, { ...at(stops(), 0), ...QUESTION });
  const withoutQuestion = stops();
  changeScene({ stops: typed });
  changeScene({ stops: withoutQuestion });
  app().undo();
  expect(stops()).toEqual(typed);

  deleteStop(0);
  expect(app().notice?.text).toBe(author.removed(1));
  app().notice?.action?.run();
  expect([stops(), app().notice]).toEqual([typed, null]);
});

it('keeps a half-typed formula while its stop is folded, and does not save the scene without it', async () => {
  const getField = () => screen.getByRole('textbox', { name: author.holds('A') });
  updateSceneEditor({ openStop: 1 });
  render(<SceneEditorPane />);
  await userEvent.selectOptions(screen.getByRole('combobox', { name: author.answeredBy }), 'formulas');
  await replaceFieldText(getField(), 'leader(S2');

  cleanup();
  saveToPlaylist();
  expect(app().sceneEditor?.problems).toEqual([author.gaps.invalid(2)]);
  render(<SceneEditorPane />);
  expect(getField()).toHaveValue('leader(S2');

  await userEvent.type(getField(), ')');
  act(saveToPlaylist);
  expect(getSaved().own?.scenario.beats?.[1]?.choices?.[0]).toMatchObject({ holds: 'leader(S2)' });
});

it('says where the scene is when the settings start a new cluster', async () => {
  const dialog = await renderDialog({ kind: 'settings' }, en.dialogs.settings.title);
  await userEvent.click(dialog.querySelector('.new-clusters button') ?? dialog);
  expect([stops(), app().notice?.text]).toEqual([[], en.dialogs.work.sceneIsKept]);
  expect(savedScenes.get()[0]?.text).toContain(QUESTION.question.en);
});

it('keeps the title of a scene that has no stops yet', () => {
  openDefaultRun();
  changeScene({ title: 'Only a title' });
  applySettings((scenario) => ({ ...scenario, broken: ['voteTwice'] }), 'broken');
  expect([app().scenario.title, savedScenes.get()[0]?.title]).toEqual(['Only a title', 'Only a title']);
});

it('keeps a newer text in "Your work" when undo or Back leads to an older one', () => {
  const older = capturePlace();
  const listTitles = () => savedScenes.get().map(({ title }) => title);
  changeScene({ title: 'Newer' });
  openPlace(older);
  expect(listTitles()).toEqual(expect.arrayContaining(['Mine: first', 'Newer: first']));

  changeScene({ title: 'Newest' });
  app().undo();
  expect(listTitles()).toEqual(expect.arrayContaining(['Mine: first', 'Newer: first', 'Newest: first']));
});

it.each([
  ['without a change makes the next action a what-if', () => undefined, 'whatIf'],
  ['after a change leaves the draft open to actions', () => changeScene({ title: 'Changed' }), 'scene'],
])('closing the editor %s', async (_, edit, kind) => {
  closeSceneEditor();
  await openPlaylist([{ id: 'split-vote', variant: null }], 0);
  openSceneEditor();
  edit();
  closeSceneEditor();

  applyActions({ do: 'crash', server: 3 });
  expect(getCurrentRun(app()).kind).toBe(kind);
});
