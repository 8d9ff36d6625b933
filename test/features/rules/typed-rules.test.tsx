import { act, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { NAIVE_RULES } from '#features/rules/model/exercises.ts';
import { changeRule, closeEditor, openExercise, setSource } from '#features/rules/state/editor.ts';
import { getRuleEditor } from '#features/rules/state/editor-store.ts';
import { solvedRules } from '#features/rules/state/solved-rules.ts';
import WorkDialog from '#page/dialogs/work-dialog.tsx';
import { savedRules } from '#page/store/saved-work.ts';
import { app } from '../../page/page.tsx';
import { listAllTexts } from '../../page/saved-work.ts';
import { Tab } from '../../page/tab.ts';

const getSource = () => getRuleEditor(app())?.source;
const listSaved = () => listAllTexts(savedRules);

let tab: Tab;
beforeEach(async () => {
  tab = new Tab();
  await tab.load('#/run?servers=3');
});
afterEach(() => tab.close());

it('keeps a half-typed answer through a reload, and for the next visit', async () => {
  openExercise('win');
  for (const text of ['votes', '', 'votes > (']) setSource(text);
  await tab.settle();
  await tab.reload();
  expect([getSource(), listSaved()]).toEqual(['votes > (', ['votes > (']]);

  await tab.load('#/practise');
  openExercise('vote');
  expect(getSource()).toBe(NAIVE_RULES.vote);
  openExercise('win');
  expect(getSource()).toBe('votes > (');
});

it('keeps the solution when the user types on', () => {
  openExercise('win');
  setSource('votes > servers / 2');
  solvedRules.update(() => ({ win: 'votes > servers / 2' }));
  setSource('votes');
  expect(listSaved()).toEqual(['votes', 'votes > servers / 2']);
});

it('keeps each rule that was typed for a run, and opens it from "Your work"', async () => {
  for (const text of ['votes > 1', 'votes > 7']) {
    changeRule('win');
    setSource(text);
    closeEditor();
  }
  expect(listSaved()).toEqual(['votes > 7', 'votes > 1']);

  render(<WorkDialog />);
  fireEvent.click(screen.getByText(/votes > 1/));
  await act(() => tab.settle());
  expect(getRuleEditor(app())).toMatchObject({ name: 'win', source: 'votes > 1', isExercise: false });
});
