import { undo } from '@codemirror/commands';
import { EditorState } from '@codemirror/state';
import { EditorView, runScopeHandlers } from '@codemirror/view';
import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { closeCodeEditor, openCodeEditor, restoreAll } from '#features/debugger/code/editing/edit-actions.ts';
import { findDraft } from '#features/debugger/code/editing/edit-store.ts';
import { typeIntoDraft } from '#features/debugger/code/editing/follow-program.ts';
import { pythonIndentation } from '#features/debugger/code/editing/indentation.ts';
import ProgramEditor from '#features/debugger/code/editing/program-editor.tsx';
import { runCode } from '#features/debugger/code/editing/run-code.ts';
import { addStopAtCursor, changeScene } from '#features/lecture/editor/scene-edits.ts';
import WorkDialog from '#page/dialogs/work-dialog.tsx';
import { savedPrograms, savedScenes, savedScripts } from '#page/store/saved-work.ts';
import { whenIdle } from '#scheduler/busy.ts';
import { en } from '../../english.ts';
import { editCode, RAFT_CODE } from '../../languages/code/programs.ts';
import { app, openRun } from '../../page/page.tsx';
import { addPiece, listTexts } from '../../page/saved-work.ts';

const PLAIN = { raftlight: 1, servers: 3 } as const;
const getView = () => EditorView.findFromDOM(document.body) as EditorView;
const renderEditor = () => render(<ProgramEditor programId={findDraft()?.programId ?? ''} verdict={null} />);
const listPrograms = () => savedPrograms.get().map(({ text }) => text);

/** Types at the end of a text. A line break is Enter, and a tab is Tab. */
function typeAfter(doc: string, keys: string): string {
  const view = new EditorView({
    state: EditorState.create({ doc, selection: { anchor: doc.length }, extensions: pythonIndentation }),
  });
  for (const character of keys) {
    const key = { '\n': 'Enter', '\t': 'Tab', '\b': 'Backspace' }[character];
    if (key === undefined) view.dispatch(view.state.replaceSelection(character), { userEvent: 'input.type' });
    else runScopeHandlers(view, new KeyboardEvent('keydown', { key }), 'editor');
  }
  view.destroy();
  return view.state.sliceDoc(doc.length);
}

it.each([
  ['def f():\n\ta()\n', '\tb()', '\tb()'],
  ['def f():\n    if a:', '\nreturn 1\nb()', '\n        return 1\n    b()'],
  ['def f():\n  if a:', '\nb()\nelif c:\nd()\nelse:\ne()', '\n    b()\n  elif c:\n    d()\n  else:\n    e()'],
  ['def f():\n  if a:\n    if b:', '\nreturn\nelse:', '\n      return\n    else:'],
  ['def f():\n    if a:', '\nb()\n\bc()', '\n        b()\n    c()'],
])('indents after %j', (doc, keys, expected) => {
  expect(typeAfter(doc, keys)).toBe(expected);
});

it('can undo after the editor was out of sight, and after Restore all', () => {
  openRun(PLAIN);
  openCodeEditor('vote');
  const first = renderEditor();
  act(() => getView().dispatch({ changes: { from: 0, insert: '(' } }));
  first.unmount();

  renderEditor();
  act(restoreAll);
  expect(getView().state.sliceDoc()).toBe(RAFT_CODE);
  act(() => void undo(getView()));
  expect(findDraft()?.text).toBe(`(${RAFT_CODE}`);
  act(() => void undo(getView()));
  expect(findDraft()?.text).toBe(RAFT_CODE);
});

it('marks no row of a listing that differs only in comments', async () => {
  openRun(PLAIN);
  await runCode(RAFT_CODE.replace(/.+/g, '$&  # noted'));
  openCodeEditor('persistent');
  renderEditor();
  expect(document.querySelector('.cm-line')).toHaveTextContent('# noted');
  expect(document.querySelector('[data-changed], .program-removed')).toBeNull();
});

it('keeps a valid text that does not fit the run', async () => {
  openRun({ ...PLAIN, raft: { snapshotEntries: 2 } });
  const text = editCode({ 'vote.timer': null });
  openCodeEditor('vote');
  typeIntoDraft(text, 1);
  closeCodeEditor();
  await whenIdle();

  openCodeEditor('vote');
  renderEditor();
  await userEvent.click(await screen.findByText(en.listing.editing.openBasicRaft));
  await act(() => vi.waitUntil(() => app().scenario.code === text, { timeout: 30_000 }));
  expect(listPrograms()).toEqual([text]);
});

it('keeps one piece for a draft, and says where it is when another takes its place', () => {
  openRun(PLAIN);
  openCodeEditor('vote');
  for (const typed of ['d', 'de', 'def']) typeIntoDraft(RAFT_CODE + typed, 1);

  openRun({ ...PLAIN, raft: { preVote: true } });
  openCodeEditor('vote');
  expect(app().notice?.text).toBe(en.listing.editing.draftIsKept);
  expect(listPrograms()).toEqual([`${RAFT_CODE}def`]);
});

it('drops no script, however many there are', () => {
  for (let number = 0; number < 50; number++) addPiece(savedScripts, `# ${number}`);
  expect(listTexts(savedScripts)).toHaveLength(50);
});

it('opens a scene that was left unfinished', async () => {
  openRun(PLAIN);
  addStopAtCursor(true);
  changeScene({ title: 'Week 4' });
  openRun(PLAIN);
  expect(savedScenes.get()).toHaveLength(1);

  render(<WorkDialog />);
  await userEvent.click(screen.getByText('Week 4'));
  await act(() => vi.waitUntil(() => app().scenario.title === 'Week 4', { timeout: 30_000 }));
  expect(app().scenario.beats).toHaveLength(1);
});
