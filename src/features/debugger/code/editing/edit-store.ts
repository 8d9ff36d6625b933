import { useMemo, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { listGaps } from '#languages/code/model/gaps.ts';
import { findConcealment } from '#languages/code/page/line-trigger.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { getCodeExercise, getCurrentRun } from '#page/store/current-run.ts';
import { useAppState } from '#page/store/hooks.ts';
import { createPageStore } from '#page/store/page-store.ts';
import { getStorageKey } from '#page/store/persisted.ts';
import { savedPrograms } from '#page/store/saved-work.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { sessionValue } from '#page/store/session-value.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState, CodeExercise } from '#page/store/types.ts';
import { setEditingCode } from '#page/store/view/view-actions.ts';
import { onPageEnd, onPageStart } from '#scheduler/page-lifetime.ts';
import type { EditEffect } from '../../model/edit-effect.ts';
import { getProgramText, getProgramTitle, getRaftText } from '../../model/text-edits.ts';
import { createProgramId, EXERCISE_PROGRAM_ID, editProgram, findProgram } from './programs.ts';

declare module '#page/store/types.ts' {
  interface CodeExercise {
    /** The program's name in "Your work". The history entries of older releases lack it. */
    readonly programTitle?: string;
  }
}

/** Which program this tab is editing. The text is in the program's record. */
interface TabProgram {
  readonly programId: string;
  /** The row of the caret. */
  readonly row: number;
  /** The code of the runs that the program is edited in. The exercise's program belongs to its runs, whatever their code. */
  readonly running: string;
}

interface OpenProgram extends TabProgram {
  /** False while the user reads the code. The place holds this, as `isEditingCode`. */
  readonly isOpen: boolean;
}

/** The program that is edited in the current run. */
export interface CodeDraft extends OpenProgram {
  /** May be invalid. A program has no record until its first edit, and has the run's code until then. */
  readonly text: string;
}

interface LastEdit extends EditEffect {
  /** The run that was compared. A further action replaces its spec. */
  readonly spec: ClusterSpec;
  /** The line that was clicked, if any. */
  readonly lineId: string | undefined;
}

interface EditState {
  readonly program: TabProgram | null;
  /** Whether the user has asked for the editor. One that merely comes into sight leaves the focus where it is. */
  readonly wantsFocus: boolean;
  readonly lastEdit: LastEdit | null;
}

const storedDraft = sessionValue<Partial<CodeDraft>>(getStorageKey('codeDraft'));

export const editStore = createPageStore<EditState>(() => ({ program: null, wantsFocus: false, lastEdit: null }));

/**
 * Reopens the program that this tab had open. Older releases stored the text in place of an ID, and `isOpen` here.
 * Version 0.10 had only the text.
 */
function restoreOpenProgram(): void {
  const { programId, text, running, row = 1, isOpen = text !== undefined } = storedDraft.get() ?? {};
  if (typeof running !== 'string') return;

  const isExercise = findProgram(EXERCISE_PROGRAM_ID)?.text === (text ?? running);
  const id = programId ?? (isExercise ? EXERCISE_PROGRAM_ID : createProgramId());
  if (text !== undefined && findProgram(id) === undefined && text !== running)
    editProgram(id, { text, title: getTitle(text) });
  setTabProgram({ programId: id, running, row });
  if (isOpen) openEditorInFirstPlace();
}

function openEditorInFirstPlace(): void {
  const stop = onPageEnd(
    appStore.subscribe((state, before) => {
      if (state.runId === before.runId) return;
      stop();
      setEditingCode(true);
    }),
  );
}

onPageStart(restoreOpenProgram);

function setTabProgram(program: TabProgram): void {
  editStore.setState({ program });
  storedDraft.set(program);
}

export function setOpenProgram({ programId, row, running, isOpen }: OpenProgram): void {
  setTabProgram({ programId, row, running });
  setEditingCode(isOpen);
}

export function setWantsFocus(wantsFocus: boolean): void {
  editStore.setState({ wantsFocus });
}

function findProgramOfRun(
  program: TabProgram | null,
  spec: ClusterSpec,
  exercise: CodeExercise | undefined,
  isEditingCode: AppState['isEditingCode'],
): OpenProgram | null {
  const running = getProgramText(spec);
  const isExerciseOpen = program?.programId === EXERCISE_PROGRAM_ID;
  if (exercise?.isReceived === false) {
    const row = isExerciseOpen ? program.row : 1;
    return { programId: EXERCISE_PROGRAM_ID, row, running, isOpen: isEditingCode ?? true };
  }

  const isOfRun = !isExerciseOpen && program?.running === running && listGaps(spec).length === 0;
  return isOfRun ? { ...program, isOpen: isEditingCode ?? false } : null;
}

function toDraft(program: OpenProgram | null, programs = savedPrograms.get()): CodeDraft | null {
  return program && { ...program, text: findProgram(program.programId, programs)?.text ?? program.running };
}

export function findDraft(): CodeDraft | null {
  const state = appStore.getState();
  const { program } = editStore.getState();
  return toDraft(findProgramOfRun(program, currentTimeline(state).spec, getCodeExercise(state), state.isEditingCode));
}

/** Like `useDraft`, but does not render again for each key. */
export function useOpenProgram(): OpenProgram | null {
  const program = useStore(editStore, (state) => state.program);
  const spec = useAppState((state) => currentTimeline(state).spec);
  const exercise = useAppState(getCodeExercise);
  const isEditing = useAppState((state) => state.isEditingCode);
  return useMemo(() => findProgramOfRun(program, spec, exercise, isEditing), [program, spec, exercise, isEditing]);
}

export function useDraft(): CodeDraft | null {
  return toDraft(useOpenProgram(), useSyncExternalStore(savedPrograms.subscribe, savedPrograms.get));
}

function getTitle(text: string): string {
  return getProgramTitle(text, getRaftText(currentTimeline(appStore.getState()).spec));
}

/** Writes the user's edit to the program's record. `before` is the text that was edited, unless that is to be kept. */
export function saveEdit({ programId, running }: OpenProgram, text: string, before?: string): void {
  const state = appStore.getState();
  const exercise = programId === EXERCISE_PROGRAM_ID ? getCodeExercise(state) : undefined;

  if (exercise !== undefined)
    editProgram(programId, { text, before, title: exercise.programTitle ?? exercise.title, ranText: running });
  else if (text === getRaftText(currentTimeline(state).spec))
    // Going back to Raft keeps the last edit as an earlier version.
    editProgram(programId, { text, title: getListingTexts(state.language).listing.name });
  else editProgram(programId, { text, before, title: getTitle(text) });
}

export function setLastEdit(lastEdit: LastEdit): void {
  editStore.setState({ lastEdit });
}

/**
 * Whether the code may be edited. It may not if an edit would give away a hidden rule or an answer, or get around a
 * task.
 */
export function allowsEditing(state: AppState): boolean {
  return findConcealment(state) === null && getCurrentRun(state).base !== 'task';
}
