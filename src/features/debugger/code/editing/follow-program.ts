import type { ClusterSpec } from '#engine/cluster/types.ts';
import { listGaps } from '#languages/code/model/gaps.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import { getCodeExercise, isShownToOthers } from '#page/store/current-run.ts';
import { watchStore } from '#page/store/page-store.ts';
import { savedPrograms } from '#page/store/saved-work.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { getPageSignal, onPageStart } from '#scheduler/page-lifetime.ts';
import { equalsIgnoringBlankLines, getProgramText } from '../../model/text-edits.ts';
import { allowsEditing, findDraft, saveEdit, setOpenProgram } from './edit-store.ts';
import { EXERCISE_PROGRAM_ID, findProgram } from './programs.ts';
import { runAfterDelay, runCode } from './run-code.ts';

/** Keeps the run up to date with its program: after typing, after another tab's edit, and after Back in the exercise. */

/** A text is checked and run once typing has paused for this long. */
export const TYPING_PAUSE_MS = 500;

export function isRunning(text: string, spec: ClusterSpec): boolean {
  // Under edited code, even an empty row counts, because a crash names its line by number.
  return spec.code === undefined ? equalsIgnoringBlankLines(text, getProgramText(spec)) : text === getProgramText(spec);
}

function canRun(text: string, spec: ClusterSpec): boolean {
  const compiled = compileProgram(text, spec.raft);
  return compiled.ok && listGaps({ ...spec, code: compiled.value }).length === 0;
}

/**
 * Whether the run takes over the edits of the open program. Outside the exercise, a run keeps its code while the editor
 * is out of sight.
 */
function followsProgram(state: AppState): boolean {
  const isAttached = state.isCodeEditorOpen || getCodeExercise(state)?.isReceived === false;
  return isAttached && state.route === null && !isShownToOthers(state) && allowsEditing(state);
}

/** Returns the program's text if it can run and does not yet. */
function findTextToRun(isTyped: boolean): string | undefined {
  const state = appStore.getState();
  const draft = followsProgram(state) ? findDraft() : null;
  if (draft === null) return undefined;

  const { spec } = currentTimeline(state);
  const ranText = isTyped ? undefined : findProgram(draft.programId)?.ranText;
  const text = [draft.text, ranText].find((each) => each !== undefined && canRun(each, spec));
  return text === undefined || isRunning(text, spec) ? undefined : text;
}

function scheduleRun(delayMs: number, isTyped: boolean): void {
  runAfterDelay(delayMs, () => {
    const text = findTextToRun(isTyped);
    const isCatchingUp = !isTyped && findDraft()?.programId === EXERCISE_PROGRAM_ID;
    if (text !== undefined) void runCode(text, { isTyped: true, isCatchingUp });
  });
}

export function isRunBehindProgram(): boolean {
  return findTextToRun(false) !== undefined;
}

export function followProgram(delayMs = 0): void {
  if (isRunBehindProgram()) scheduleRun(delayMs, false);
}

/** Takes over what the user has typed. `before` is what the editor showed, which another tab may have just changed. */
export function typeIntoDraft(text: string, row: number, before = findDraft()?.text): void {
  const draft = findDraft();
  if (draft === null) return;

  saveEdit(draft, text, before);
  if (row !== draft.row) setOpenProgram({ ...draft, row });
  scheduleRun(TYPING_PAUSE_MS, true);
}

watchStore(appStore, (state, before) => {
  const isOtherRun = currentTimeline(state).spec !== currentTimeline(before).spec || state.source !== before.source;
  const beginsToFollow = followsProgram(state) && !followsProgram(before);

  if (isOtherRun || beginsToFollow) followProgram();
});

onPageStart(() => {
  let seen = savedPrograms.get();
  const followOtherTab = (): void => {
    if (savedPrograms.get() !== seen) followProgram(TYPING_PAUSE_MS);
    seen = savedPrograms.get();
  };
  addEventListener('storage', followOtherTab, { signal: getPageSignal() });
  followProgram();
});
