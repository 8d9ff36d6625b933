import { undo } from '@codemirror/commands';
import { EditorView } from '@codemirror/view';
import { act, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { getSolution } from '#features/build-raft/model/solution.ts';
import { buildProgress } from '#features/build-raft/state/progress.ts';
import { openOwnWork, replaceLabProgram } from '#features/build-raft/state/session.ts';
import CodePane from '#features/debugger/code/code-pane.tsx';
import { openProgram, tryOwnBug } from '#features/debugger/code/editing/edit-actions.ts';
import { findDraft } from '#features/debugger/code/editing/edit-store.ts';
import { typeIntoDraft } from '#features/debugger/code/editing/follow-program.ts';
import { EXERCISE_PROGRAM_ID, findProgram } from '#features/debugger/code/editing/programs.ts';
import { getProgramTitle } from '#features/debugger/model/text-edits.ts';
import WorkDialog from '#page/dialogs/work-dialog.tsx';
import { getCodeExercise } from '#page/store/current-run.ts';
import { MAX_EARLIER_VERSIONS, savedPrograms } from '#page/store/saved-work.ts';
import { setCodeEditorOpen } from '#page/store/view/view-actions.ts';
import { en } from '../../english.ts';
import { editCode, RAFT_CODE } from '../../languages/code/programs.ts';
import { app } from '../../page/page.tsx';
import { Tab } from '../../page/tab.ts';

const KEY = 'raftlight.programs';
const FIRST = `# first\n${getSolution(1)}`;
const SECOND = `# second\n${getSolution(1)}`;

let tab: Tab;
const getView = () => EditorView.findFromDOM(document.body) as EditorView;
const getLab = () => findProgram(EXERCISE_PROGRAM_ID);
const listLabVersions = () => [getLab(), ...(getLab()?.earlier ?? [])].map((version) => version?.text);

/** Does something, and waits until the page has come to rest. */
const perform = (action: () => unknown) => act(() => Promise.all([action(), tab.settle()]));
const type = (text: string) => perform(() => typeIntoDraft(text, 1));

/** Makes writes to localStorage fail. Returns the function that frees it. */
function fillStorage(): () => void {
  const writeToSession = sessionStorage.setItem.bind(sessionStorage);
  const write = vi.spyOn(Storage.prototype, 'setItem').mockImplementation(function (this: Storage, key, text) {
    if (this === localStorage) throw new DOMException('full', 'QuotaExceededError');
    writeToSession(key, text);
  });
  return () => write.mockRestore();
}

function typeInOtherTab(text: string): Promise<unknown> {
  const [stored] = JSON.parse(localStorage.getItem(KEY) ?? '') as object[];
  localStorage.setItem(KEY, JSON.stringify([{ ...stored, text, savedAtMs: (getLab()?.savedAtMs ?? 0) + 1 }]));
  return perform(() => dispatchEvent(new StorageEvent('storage', { key: KEY })));
}

beforeEach(async () => {
  tab = new Tab();
  await tab.load('#/build');
});
afterEach(() => tab.close());

it('gives each program its own undo history', async () => {
  await tab.visit('#/run?servers=3');
  render(<CodePane />);
  await perform(tryOwnBug);
  await perform(() => getView().dispatch({ changes: { from: 0, insert: '(' } }));
  const id = findDraft()?.programId;

  await perform(() => tab.visit('#/build'));
  await perform(() => undo(getView()));
  expect([getView().state.sliceDoc(), getLab()]).toEqual([getSolution(0), undefined]);

  await perform(() => openProgram(`(${RAFT_CODE}`, id));
  await perform(() => undo(getView()));
  expect(getView().state.sliceDoc()).toBe(RAFT_CODE);
});

it('opens another program as itself, and the lab’s in the lab', async () => {
  const other = editCode({ 'vote.timer': null });
  await type(FIRST);
  // The pane would start a long search for a verdict.
  setCodeEditorOpen(true);
  await perform(() => openProgram(other));
  expect([app().scenario.code, getCodeExercise(app()), getLab()?.text]).toEqual([other, undefined, FIRST]);

  render(<WorkDialog />);
  await perform(() => screen.getByText('Build Raft, step 1').click());
  expect([app().scenario.code, getCodeExercise(app())?.step]).toEqual([FIRST, 1]);
});

it('follows another tab, without a history entry', async () => {
  await type(FIRST);
  const { historyLength } = tab;
  await typeInOtherTab(SECOND);
  expect([app().scenario.code, tab.historyLength]).toEqual([SECOND, historyLength]);

  await perform(() => app().undo());
  await perform(() => openOwnWork(2));
  expect([app().scenario.code, getLab()?.text]).toEqual([SECOND, SECOND]);
});

it('has the current code after Back, and can still go forward', async () => {
  await type(FIRST);
  await perform(() => openOwnWork(2));
  await type(SECOND);
  await tab.reload();

  await tab.go(-2);
  expect([getCodeExercise(app())?.step, app().scenario.code, findDraft()?.text]).toEqual([1, SECOND, SECOND]);
  expect(await tab.go(2)).toBe(true);
});

it('takes the page’s undo and redo of an edit as edits', async () => {
  await type(FIRST);
  await perform(() => app().undo());
  expect([app().scenario.code, getLab()?.text]).toEqual([getSolution(0), getSolution(0)]);
  await perform(() => app().redo());
  expect([app().scenario.code, getLab()?.text]).toEqual([FIRST, FIRST]);
});

it('marks only the steps that the code passes', async () => {
  render(<CodePane />);
  await perform(() => replaceLabProgram(getSolution(3), 3));
  await perform(() => openOwnWork(1));
  expect(buildProgress.get().passedStep).toBe(3);

  await type(getSolution(2));
  expect(buildProgress.get().passedStep).toBe(2);
  await perform(() => replaceLabProgram(getSolution(0), 1));
  expect(buildProgress.get().passedStep).toBe(0);
});

it('is one piece in Your work, with its earlier versions below it', async () => {
  await type(FIRST);
  await perform(() => replaceLabProgram(getSolution(2), 2));
  render(<WorkDialog />);

  const piece = within(screen.getByRole('listitem'));
  expect(piece.getByText('Build Raft, step 2')).toBeVisible();
  expect(piece.getByText(en.dialogs.work.earlier(1))).toBeVisible();

  await perform(() => piece.getByText('Build Raft, step 1').click());
  expect([...new Set(listLabVersions())]).toEqual([FIRST, getSolution(2)]);
});

describe('the limit on earlier versions', () => {
  const { oldestDeleted, versionLimit, saveOldest } = en.dialogs.work;

  /** Stores the lab's program as any release has, and returns the texts of its earlier versions. */
  async function storeVersions(count: number): Promise<string[]> {
    const earlier = Array.from({ length: count }, (_, age) => ({ text: `# ${age}`, title: '', savedAtMs: 99 - age }));
    const program = { id: EXERCISE_PROGRAM_ID, text: FIRST, title: '', savedAtMs: 100, earlier };
    localStorage.setItem(KEY, JSON.stringify([program]));
    await perform(() => dispatchEvent(new StorageEvent('storage', { key: KEY })));
    return earlier.map(({ text }) => text);
  }

  it('deletes nothing up to the limit', async () => {
    const texts = await storeVersions(MAX_EARLIER_VERSIONS - 1);
    await perform(() => replaceLabProgram(getSolution(2), 2));
    expect(listLabVersions()).toEqual([getSolution(2), FIRST, ...texts]);
  });

  it.each([
    ['typed', () => typeIntoDraft(`# ${'x'.repeat(300)}\n${getSolution(0)}\n# end`, 1)],
    ['loaded', () => replaceLabProgram(getSolution(2), 2)],
  ])('deletes the oldest for a %s text, says so and offers it as a file', async (_, replace) => {
    const texts = await storeVersions(MAX_EARLIER_VERSIONS);
    await perform(replace);
    await expect.poll(() => listLabVersions().slice(1)).toEqual([FIRST, ...texts.slice(0, -1)]);

    await expect.poll(() => app().scenario.code).toBe(getLab()?.text);
    expect(app().notice?.text).toContain(oldestDeleted(getLab()?.title ?? ''));
    expect(app().notice?.action?.label).toBe(saveOldest);
    render(<WorkDialog />);
    expect(screen.getByText(versionLimit(MAX_EARLIER_VERSIONS))).toBeInTheDocument();
  });

  it('keeps a longer list whole while the user types, and then loses one for each new one', async () => {
    const texts = await storeVersions(MAX_EARLIER_VERSIONS + 10);
    await type(SECOND);
    expect(listLabVersions()).toEqual([SECOND, ...texts]);

    await perform(() => replaceLabProgram(getSolution(2), 2));
    await expect.poll(listLabVersions).toEqual([getSolution(2), SECOND, ...texts.slice(0, -1)]);
  });
});

it('names a fenced program after its code', () => {
  expect(getProgramTitle('```python\n# Mine\nx = 1\n```', RAFT_CODE)).toBe('Mine');
  expect(getProgramTitle('```python\nx = 1\n```', RAFT_CODE)).toBe('x = 1');
});

it('keeps a text through a reload with full storage, and writes it once there is room', async () => {
  await type(FIRST);
  const free = fillStorage();
  await type(SECOND);
  await tab.reload();
  expect([findDraft()?.text, savedPrograms.isStored()]).toEqual([SECOND, false]);

  free();
  dispatchEvent(new PageTransitionEvent('pagehide'));
  await tab.load('#/build');
  expect(app().scenario.code).toBe(SECOND);
});

it('keeps both texts if another tab writes after a write of this one has failed', async () => {
  await type(getSolution(1));
  const free = fillStorage();
  await type(FIRST);
  free();
  await typeInOtherTab(SECOND);
  expect([listLabVersions(), savedPrograms.isStored()]).toEqual([[SECOND, FIRST], true]);
});

it('takes the focus only when the user asks for the editor', async () => {
  const first = render(<CodePane />);
  await perform(tryOwnBug);
  expect(getView().contentDOM).toHaveFocus();
  first.unmount();

  await perform(() => render(<CodePane />));
  expect(getView().contentDOM).not.toHaveFocus();
});
