import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it, vi } from 'vitest';
import { at } from '#base/assert.ts';
import { letFaultsHappen } from '#features/faults/let-faults-happen.ts';
import EditorScreen from '#features/lecture/editor/editor-screen.tsx';
import { editCopy, toOwnItem } from '#features/lecture/editor/lectures.ts';
import { getOpenScenario } from '#features/lecture/editor/open-scene.ts';
import {
  addStopAtCursor,
  changeScene,
  checkAndPlay,
  deleteStop,
  openSceneEditor,
} from '#features/lecture/editor/scene-edits.ts';
import { closeSceneEditor } from '#features/lecture/editor-state.ts';
import { author } from '#features/lecture/texts/en/author.ts';
import { performActions } from '#page/commands/action-command.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import { openLecture } from '#page/scene/playlist.ts';
import { seekToStop, startPresenting, togglePresentationMode } from '#page/scene/presenting.ts';
import { editActions } from '#page/store/branches/action-edit.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { listVersions } from '#page/store/pieces.ts';
import { runAnalysis } from '#page/store/run-analysis.ts';
import { savedScenes } from '#page/store/saved-work.ts';
import { appStore, capturePlace, changePlace } from '#page/store/store.ts';
import type { SceneRef } from '#scenario/library/playlist.ts';
import { parseScenario } from '#scenario/parse.ts';
import { getStops, type StopJson } from '#scenario/types.ts';
import { fillTemplate } from '#texts/template.ts';
import { en } from '../../english.ts';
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
import { savedItems, settle } from './lectures.tsx';

const QUESTION = { question: { en: 'Who leads?' }, choices: [{ en: 'S1' }, { en: 'Nobody' }], answer: 1 };

const stops = () => getStops(app().scenario);
const listTexts = (list = stops()) => list.map(({ text }) => text.en);
const getSaved = () => at(savedItems(), 0) as SceneRef;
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
  await editCopy({ list: [toOwnItem(getOpenScenario(app()))] });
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

  const scenario = getSaved().own?.scenario;
  expect(scenario).toMatchObject({ title: 'Mine', beats: [{ text: { en: 'first' } }, QUESTION] });
  expect(parseScenario(scenario).ok).toBe(true);
});

it('keeps the stops through an edit that comes before the analysis of runs has loaded', () => {
  const peek = vi.spyOn(runAnalysis, 'peek').mockReturnValue(null);
  applyActions({ do: 'crash', server: 2 });
  peek.mockRestore();
  expect(listTexts()).toEqual(['first', 'second']);
});

it('marks a stop whose event is gone in the lecture’s list, and names it before presenting until it is kept', async () => {
  editActions(new Map([[at(timeline().spec.actions, 0), []]]), 'without');
  expect(stops()).toMatchObject([{ at: 400 }, { at: 600.001, momentLost: true }]);
  checkAndPlay();
  expect(app().sceneEditor?.problems).toEqual([fillTemplate(en.sceneProblems.momentLost, { stop: 2 })]);
  togglePresentationMode();
  await settle();
  expect([app().dialog?.kind, app().linkOptions.mode]).toEqual(['lectureProblems', undefined]);

  render(<EditorScreen />);
  expect(screen.getByRole('navigation', { name: author.items })).toHaveTextContent(author.momentLost);
  await userEvent.click(at(screen.getAllByText(author.momentLost), 1));
  await userEvent.click(screen.getByRole('button', { name: author.keepHere }));
  expect(screen.queryByText(author.momentLost)).toBeNull();
});

it('keeps the later actions when the author acts at an earlier stop, and the later stop follows its event', () => {
  performActions({ do: 'crash', server: 2 });
  seekToStop(1);
  expect(stops()[1]).not.toHaveProperty('momentLost');
  expect(timeline().appliedActions.at(-1)).toMatchObject({ step: app().cursor.step, action: { server: 1 } });
  expect(getSaved().own?.scenario.actions).toHaveLength(2);
});

it.each([
  ['marks a stop that was added between two events if its election is gone', true],
  ['does not mark it for a change that leaves the election alone', false],
])('%s', (_, crashesWinner) => {
  const wonStep = timeline().nearest(app().cursor.step + 1, ['roleChanged'], -1) ?? 0;
  const winner = timeline().index.server(wonStep) ?? 0;
  seekToMs(crashesWinner ? 1 : 390);
  performActions({ do: 'crash', server: crashesWinner ? winner : (winner % 5) + 1 });
  expect([stops()[0]?.at, stops()[0]?.momentLost === true]).toEqual([400, crashesWinner]);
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

it('has three servers after the settings', () => {
  setThreeServers();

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
  const edit = getSaved();
  startPresenting('presentation');
  applyActions({ do: 'crash', server: 2 });
  expect([stops(), getSaved()]).toEqual([[], edit]);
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

it('keeps a half-typed formula while another stop is open, and names it in the check', async () => {
  const getField = () => screen.getByRole('textbox', { name: author.holds('A') });
  seekToStop(1);
  render(<EditorScreen />);
  await userEvent.selectOptions(screen.getByRole('combobox', { name: author.answeredBy }), 'formulas');
  await replaceFieldText(getField(), 'leader(S2');

  cleanup();
  checkAndPlay();
  expect(app().sceneEditor?.problems).toContain(author.gaps.invalid(2));
  seekToStop(1);
  render(<EditorScreen />);
  expect(getField()).toHaveValue('leader(S2');

  await userEvent.type(getField(), ')');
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
  closeSceneEditor();
  const older = capturePlace();
  const listTitles = () => listVersions(at(savedScenes.get(), 0)).map(({ title }) => title);
  changeScene({ title: 'Newer' });
  changePlace({ place: older, cause: 'navigation', history: 'push' });
  expect(listTitles()).toEqual(['Newer: first']);

  changeScene({ title: 'Newest' });
  app().undo();
  expect(listTitles()).toEqual(['Mine: first', 'Newest: first', 'Newer: first']);
});

it.each([
  ['without a change makes the next action a what-if', () => undefined, 'whatIf'],
  ['after a change leaves the draft open to actions', () => changeScene({ title: 'Changed' }), 'scene'],
])('closing the editor %s', async (_, edit, kind) => {
  closeSceneEditor();
  await openLecture({ list: [{ id: 'split-vote', variant: null }] }, 0);
  openSceneEditor();
  edit();
  closeSceneEditor();

  applyActions({ do: 'crash', server: 3 });
  expect(getCurrentRun(app()).kind).toBe(kind);
});
