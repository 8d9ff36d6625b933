import type { Job } from '#base/job.ts';
import { omit } from '#base/omit.ts';
import { ok } from '#base/result.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { listChangedSettings } from '#page/commands/settings-form.ts';
import { describeLapses } from '#page/store/branches/action-edit.ts';
import { getBranchScenario, withCurrentBranch } from '#page/store/branches/branching.ts';
import { getCodeExercise, getCurrentBranch, getExampleRun, getRunRules } from '#page/store/current-run.ts';
import { editRecord } from '#page/store/edit-record.ts';
import type { PieceContent } from '#page/store/pieces.ts';
import { MAX_SYNC_SEEK_STEPS } from '#page/store/playback/look-ahead.ts';
import { clampCursorToRun } from '#page/store/playback/playhead.ts';
import { withLoadError, withProgressBar } from '#page/store/resource-loading.ts';
import { savedPrograms } from '#page/store/saved-work.ts';
import { currentTimeline, isPresentationMode } from '#page/store/selectors.ts';
import { appStore, keepEditedScene } from '#page/store/store.ts';
import type { AppState, Branch, History, RunCursor, RunDocument } from '#page/store/types.ts';
import { endFirstVisit } from '#page/store/view/page-actions.ts';
import { interpreterPort } from '#scenario/code.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { pageState, setPageTimeout } from '#scheduler/page-lifetime.ts';
import { runJob } from '#scheduler/run-job.ts';
import { createVariant } from '#timeline/editing/variant.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type EditEffect, findEditEffect } from '../../model/edit-effect.ts';
import { equalsIgnoringBlankLines, getProgramText, getRaftText } from '../../model/text-edits.ts';
import { findDraft, setLastEdit, setOpenProgram } from './edit-store.ts';
import { findUneditedBranch, type Rerun, withEditedRun, withoutEdits, withReruns } from './edited-branch.ts';
import { EXERCISE_PROGRAM_ID, findProgram } from './programs.ts';

interface EditOptions {
  /** Typing is one undo step, and stays in its what-if even while the text is the original's. */
  readonly isTyped?: boolean;
  /** The run takes over a text that was written elsewhere, which is no undo step and no history entry. */
  readonly isCatchingUp?: boolean;
  readonly lineId?: string | undefined;
}

const latest = pageState(() => ({ controller: new AbortController() }));

/** Runs a valid program in a what-if, and goes to the first event that an edit changes. A later call supersedes this one. */
export async function runCode(text: string, options: EditOptions = {}): Promise<void> {
  const { isTyped = false, lineId } = options;
  const signal = cancelPendingRun();
  appStore.getState().pause();

  const state = appStore.getState();
  const current = currentTimeline(state);
  const unedited = findUneditedBranch(state);
  const original = unedited?.timeline ?? current;
  const isUndone = !isTyped && equalsIgnoringBlankLines(text, getProgramText(original.spec));
  if (isUndone && unedited !== null && differsOnlyInCode(state, unedited)) {
    showRun((now) => withoutEdits(now, unedited), options);
    return;
  }

  if (current.spec.code === undefined && text === getProgramText(current.spec)) return;

  const isRaft = !isTyped && canRunAsRaft(text, state);
  const variant = await createCodeVariant(state, isRaft ? undefined : text);
  if (!variant.ok) {
    notify(variant.error.map(formatScenarioProblem));
    return;
  }

  const { timeline } = variant.value;
  const effect = await withProgressBar(runJob(findShownEffect(state, timeline, original), { signal }));
  const otherReruns = await rerunOtherBranches(state, text);
  if (effect === undefined || signal.aborted || appStore.getState().editId !== state.editId) return;

  const cursor = simulateTo(timeline, effect?.differs === true ? effect : state.cursor, current.endUs);
  showRun((now) => withRun(now, { variant: variant.value, cursor }, otherReruns, state), options);
  // The headline of a presentation then tells the event whose lines are shown.
  if (effect?.differs === true && isPresentationMode(state)) appStore.getState().seekStep(cursor.step);
  if (effect !== null) setLastEdit({ ...effect, spec: timeline.spec, lineId });

  const lapses = await describeLapses(original, timeline, 0);
  if (lapses.length > 0 && currentTimeline(appStore.getState()) === timeline) notify(lapses);
}

function withRun(now: RunDocument, rerun: Rerun, others: [number, Rerun][], state: AppState): RunDocument {
  if (getCodeExercise(state) !== undefined) return withReruns(now, new Map([...others, [state.branchId, rerun]]));

  const name = getRunName(rerun.variant.timeline, state);
  return withEditedRun(now, { ...rerun, name, isVersion: getRunRules(state).action === 'line' });
}

/** In an exercise, returns the other branches' runs under this code, by ID. One whose settings the code lacks is left out. */
async function rerunOtherBranches(state: AppState, code: string): Promise<[number, Rerun][]> {
  if (getCodeExercise(state) === undefined) return [];

  const reruns: [number, Rerun][] = [];
  for (const branch of state.branches) {
    const switched = withCurrentBranch(state, branch.id);
    if (switched === null) continue;

    const variant = await createCodeVariant({ ...state, ...switched }, code);
    if (!variant.ok) continue;

    const cursor = simulateTo(variant.value.timeline, branch.cursor, branch.timeline.endUs);
    reruns.push([branch.id, { variant: variant.value, cursor }]);
  }
  return reruns;
}

/** Whether the text is Raft's own listing, and so can run without a program. An exercise needs a program even then. */
function canRunAsRaft(text: string, state: AppState): boolean {
  return (
    getCodeExercise(state) === undefined && equalsIgnoringBlankLines(text, getRaftText(currentTimeline(state).spec))
  );
}

/** Returns null for a program of the user's own, which is compared with nothing. */
function* findShownEffect(state: AppState, { spec }: Timeline, original: Timeline): Job<EditEffect | null> {
  if (spec.code?.isOwn === true) return null;

  // An example opens with the user's earlier bug, which is nothing to compare a later one with.
  const comparesWithRaft = getExampleRun(state) !== undefined && spec.code !== undefined;
  const baseline = comparesWithRaft ? omit(original.spec, 'code') : original.spec;
  return yield* findEditEffect(spec, baseline, currentTimeline(state));
}

/** Simulates as far as the user has seen, and returns the cursor for a moment. */
function simulateTo(timeline: Timeline, { step, atUs }: RunCursor, seenUs: number): RunCursor {
  const lastStep = Math.max(step, findScriptEnd(timeline.spec) ?? Infinity);
  timeline.extendTo({ steps: lastStep, atUs: Math.max(atUs, seenUs), maxSteps: MAX_SYNC_SEEK_STEPS });
  return step > MAX_SYNC_SEEK_STEPS ? { step, atUs } : clampCursorToRun(timeline, { step, atUs });
}

function getRunName({ spec: { code } }: Timeline, { language }: AppState): string {
  const { listing, edits } = getListingTexts(language);
  if (code === undefined) return listing.name;
  return code.isOwn ? edits.ownCode : edits.code;
}

/** Returns the signal for the next run. */
export function cancelPendingRun(): AbortSignal {
  latest().controller.abort();
  latest().controller = new AbortController();
  return latest().controller.signal;
}

/** Supersedes the pending run, and is itself cancelled by the next one. */
export function runAfterDelay(delayMs: number, run: () => void): void {
  cancelPendingRun().addEventListener('abort', setPageTimeout(run, delayMs));
}

/** Whether the run is its script and nothing else. A what-if may have settings that the script does not state. */
function followsScript(state: AppState): boolean {
  const { parent, isDetour = false } = findUneditedBranch(state) ?? getCurrentBranch(state);
  return (parent === null || isDetour) && findScriptEnd(currentTimeline(state).spec) !== null;
}

/** Whether returning to the unedited branch would lose none of the user's actions, settings and script lines. */
function differsOnlyInCode(state: AppState, unedited: Branch): boolean {
  const before = getBranchScenario(state, unedited);
  if (listChangedSettings(before, state.scenario).length > 0) return false;

  if (followsScript(state)) return before.script?.text === state.scenario.script?.text;
  return currentTimeline(state).spec.actions.length === unedited.timeline.spec.actions.length;
}

async function createCodeVariant(state: AppState, code: string | undefined): Promise<ReturnType<typeof createVariant>> {
  await withLoadError('rest', interpreterPort.load());

  if (followsScript(state)) {
    const { replayScript } = await withLoadError('rest', import('./script-variant.ts'));
    return ok(await runJob(replayScript(state.scenario, code)));
  }

  return createVariant(state.scenario, currentTimeline(state), (scenario) => {
    const raft = omit(scenario, 'broken', 'code');
    return code === undefined ? raft : { ...raft, code };
  });
}

function showRun(
  revise: (now: RunDocument) => RunDocument,
  { isTyped = false, isCatchingUp = false }: EditOptions,
): void {
  const state = appStore.getState();
  const draft = findDraft();
  let history: History = isTyped ? { group: 'code' } : 'push';
  if (isCatchingUp) history = 'amend';

  endFirstVisit();
  state.reviseRun((_, now) => keepEditedScene(revise(now)), history);
  if (draft === null) return;

  const running = getProgramText(currentTimeline(appStore.getState()).spec);
  setOpenProgram({ ...draft, running });
  if (!isCatchingUp) addExerciseToUndoStep(draft.programId, getProgramText(currentTimeline(state).spec), running);
}

/** All runs of the exercise have its program's latest text, so undoing an edit of a run must undo it there too. */
function addExerciseToUndoStep(id: string, textBefore: string, text: string): void {
  const program = id === EXERCISE_PROGRAM_ID ? findProgram(id) : undefined;
  if (program?.text !== text) return;

  const toContent = (code: string): PieceContent => ({ text: code, title: program.title, ranText: code });
  editRecord(savedPrograms, { id, before: toContent(textBefore), after: toContent(text) }, 'amend');
}

function notify(sentences: readonly string[]): void {
  const { language, setNotice } = appStore.getState();
  setNotice({ kind: 'info', text: sentences.join(getListingTexts(language).betweenSentences) });
}
