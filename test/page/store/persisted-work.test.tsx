import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { buildProgress, saveProgress } from '#features/build-raft/state/progress.ts';
import { editProgram, findProgram } from '#features/debugger/code/editing/programs.ts';
import { getCourseFollowUp, isPassed, listCourseSteps, openCourseStep } from '#features/learn/course.ts';
import { recordProgress } from '#features/lecture/item-progress.ts';
import { persistedProgress } from '#features/lecture/progress.ts';
import { addLecture, createEntry, listOwnLectures } from '#features/lecture/saved-lectures.ts';
import { labRulesFoundByUser } from '#features/practise/state/found-rules.ts';
import { bestMoveCountByTask } from '#features/practise/state/solved-tasks.ts';
import { solvedRules } from '#features/rules/state/solved-rules.ts';
import WorkDialog from '#page/dialogs/work-dialog.tsx';
import { getLayout } from '#page/layout/use-layout.ts';
import { persistedAnswers, saveAnswerResult } from '#page/scene/answers.ts';
import { openScenarioFile } from '#page/sharing/open-file.ts';
import { formatWorkFile } from '#page/sharing/work-file.ts';
import { NoticeArea } from '#page/shell/notice-area.tsx';
import { hasUnsavedWork, WORK_KINDS } from '#page/store/persisted-work.ts';
import { savedNotes, savedPlaylists, savedRules, savedScenes, savedScripts } from '#page/store/saved-work.ts';
import type { SceneRef } from '#scenario/library/playlist.ts';
import { en } from '../../english.ts';
import { app, applyActions, openDefaultRun } from '../page.tsx';
import { addPiece, listTexts } from '../saved-work.ts';
import { startTestPage } from '../test-page.ts';

const SCENE: SceneRef = { id: 'first-election', variant: null };
const { work } = en.dialogs;

const mayLeave = (): boolean => dispatchEvent(new Event('beforeunload', { cancelable: true }));
const openFile = (text: string) => openScenarioFile(new File([text], 'work.raftlight.json'));
const reload = (): Promise<void> => startTestPage();

function fillStorage(): () => void {
  const writeToSession = sessionStorage.setItem.bind(sessionStorage);
  const write = vi.spyOn(Storage.prototype, 'setItem').mockImplementation(function (this: Storage, key, text) {
    if (this === localStorage) throw new DOMException('full', 'QuotaExceededError');
    writeToSession(key, text);
  });
  onTestFinished(() => write.mockRestore());
  return () => write.mockRestore();
}

async function passScene(): Promise<void> {
  await openCourseStep(listCourseSteps().find(({ kind }) => kind === 'scene'));
  await getCourseFollowUp(app())?.open();
}

/** For each kind of work, how to make some and how to tell that it is there. */
const KINDS: Record<string, readonly [make: () => unknown, isThere: () => boolean]> = {
  scriptPieces: [() => addPiece(savedScripts, 'S1 wins'), () => listTexts(savedScripts).includes('S1 wins')],
  programs: [() => editProgram('mine', { text: 'x', title: '' }), () => findProgram('mine')?.text === 'x'],
  scenes: [() => addPiece(savedScenes, '{}'), () => savedScenes.get().length === 1],
  typedRules: [() => addPiece(savedRules, 'true'), () => savedRules.get().length === 1],
  formerPlaylists: [() => addPiece(savedPlaylists, 'lease'), () => savedPlaylists.get().length === 1],
  unsentNotes: [() => addPiece(savedNotes, '{}'), () => savedNotes.get().length === 1],
  lectures: [
    () => addLecture({ id: 'a', title: '', entries: [createEntry(SCENE)] }),
    () => listOwnLectures().length === 1,
  ],
  lectureProgress: [
    () => recordProgress('a', { stop: 1, count: 1, isDone: true }),
    () => 'a' in persistedProgress.get(),
  ],
  // Only a file from an older release writes these three.
  scripts: [
    () => WORK_KINDS.get('scripts')?.prepareMerge('["S1 wins"]')(),
    () => listTexts(savedScripts).includes('S1 wins'),
  ],
  playlist: [() => WORK_KINDS.get('playlist')?.prepareMerge('lease')(), () => listOwnLectures().length === 1],
  playlistEdits: [
    () => WORK_KINDS.get('playlistEdits')?.prepareMerge('{"own-1":"S1 wins"}')(),
    () => listTexts(savedScripts).includes('S1 wins'),
  ],
  answers: [() => saveAnswerResult('lease', null, 1, true), () => 'lease' in persistedAnswers.get()],
  course: [passScene, () => listCourseSteps().some(isPassed)],
  build: [() => saveProgress({ passedStep: 3 }), () => buildProgress.get().passedStep === 3],
  lab: [() => labRulesFoundByUser.update(() => ['voteTwice']), () => labRulesFoundByUser.get().length === 1],
  tasks: [() => bestMoveCountByTask.update(() => ({ task: 2 })), () => 'task' in bestMoveCountByTask.get()],
  rules: [() => solvedRules.update(() => ({ win: 'true' })), () => 'win' in solvedRules.get()],
};

it('tests every kind of work', () => {
  expect([...WORK_KINDS.keys()].sort()).toEqual(Object.keys(KINDS).sort());
});

describe.each(Object.entries(KINDS))('with full storage, %s', (_, [make, isThere]) => {
  it('are reported, outlast a reload, and are written once there is room', async () => {
    const free = fillStorage();
    await make();
    expect([hasUnsavedWork(), mayLeave()]).toEqual([true, false]);

    await reload();
    expect([isThere(), hasUnsavedWork(), mayLeave()]).toEqual([true, true, false]);

    free();
    expect([mayLeave(), hasUnsavedWork()]).toEqual([true, false]);
    sessionStorage.clear();
    await reload();
    expect(isThere()).toBe(true);
  });

  it('come back from the file', async () => {
    const free = fillStorage();
    await make();
    const file = formatWorkFile();
    sessionStorage.clear();
    await reload();
    free();
    expect(isThere()).toBe(false);

    expect(await openFile(file)).toEqual({ kind: 'fine' });
    expect(isThere()).toBe(true);
  });
});

it('keeps the warning through edits and other notices, until the work is saved', () => {
  const free = fillStorage();
  render(<NoticeArea at={getLayout(app()).notices} />);
  act(() => {
    addPiece(savedScripts, 'S1 wins');
    openDefaultRun();
    applyActions({ do: 'crash', server: 1 });
    app().setNotice({ kind: 'info', text: 'Link copied.' });
  });
  expect(screen.getByRole('alert')).toHaveTextContent(en.missing.notSaved);
  expect(screen.getByRole('button', { name: en.missing.saveWork })).toBeVisible();

  free();
  act(() => addPiece(savedScripts, 'S2 wins'));
  expect(screen.queryByRole('alert')).toBeNull();
});

it('keeps both versions of a lecture if another tab has changed it before the reload', async () => {
  const save = (title: string): void => addLecture({ id: 'a', title, entries: [] });
  save('theirs');
  const theirs = localStorage.getItem('raftlight.lectures') ?? '';
  save('old');
  const free = fillStorage();
  save('mine');

  free();
  localStorage.setItem('raftlight.lectures', theirs);
  await reload();
  expect(listOwnLectures().map(({ title }) => title)).toEqual(['theirs', 'mine']);
  expect(new Set(listOwnLectures().map(({ id }) => id)).size).toBe(2);
});

it('takes over the programs that version 0.14 could not write', async () => {
  const record = { id: 'mine', text: 'x', title: '', savedAtMs: 1 };
  sessionStorage.setItem('raftlight.unwrittenPrograms', JSON.stringify([record]));
  await reload();
  expect(findProgram('mine')).toMatchObject(record);
});

it.each([
  '{ "raftlightWork": 1, "work": { "scripts": "[\\"S1 wins\\"]", "programs": "[{" } }',
  '{ "raftlightWork": 1, "work": { "scripts": "[\\"S1 wins\\"]", "unknown": "" } }',
  '{ "raftlightWork": 3, "work": { "scripts": "[\\"S1 wins\\"]" } }',
  '{ "raftlightWork": 1, "work": { "scripts',
])('adds nothing from the file %s', async (text) => {
  expect(await openFile(text)).toEqual({ kind: 'problem', message: en.workFile.unreadableFile });
  expect(listTexts(savedScripts)).toEqual([]);
});

describe('deleting in "Your work"', () => {
  const getButton = (title: string, name: string): HTMLElement =>
    within(screen.getByText(title).closest('.work-row') ?? document.body).getByRole('button', { name });

  it('deletes one piece for a double click, and undoes each deletion in its place', async () => {
    savedScripts.update(() =>
      ['a', 'b', 'c'].map((text, index) => ({ id: text, text, title: text, savedAtMs: 3 - index })),
    );
    render(<WorkDialog />);
    await userEvent.dblClick(getButton('a', work.delete));
    expect(listTexts(savedScripts)).toEqual(['b', 'c']);

    await userEvent.click(getButton('b', work.delete));
    await userEvent.click(getButton('a', work.undo));
    await userEvent.click(getButton('b', work.undo));
    expect(listTexts(savedScripts)).toEqual(['a', 'b', 'c']);
  });

  it('brings back a program and an earlier version', async () => {
    editProgram('mine', { text: 'one', title: 'first' });
    editProgram('mine', { text: 'two', title: 'second' });
    const program = findProgram('mine');
    render(<WorkDialog />);
    await userEvent.click(screen.getByText(work.earlier(1)));

    for (const title of ['first', 'second']) {
      await userEvent.click(getButton(title, work.delete));
      expect(findProgram('mine')?.earlier ?? []).toEqual([]);
      await userEvent.click(getButton(title, work.undo));
      expect(findProgram('mine')).toEqual(program);
    }
  });
});
