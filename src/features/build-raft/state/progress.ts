import { editStore, isDraftOf } from '#features/debugger/code/editing/edit-store.ts';
import { isFlawless } from '#features/find-run/model/code/judge.ts';
import { codeVerdictStore, isVerdictOn } from '#features/find-run/state/code-verdict-store.ts';
import { getCodeExercise } from '#page/store/current-run.ts';
import { watchStore } from '#page/store/page-store.ts';
import { persistedValue } from '#page/store/persisted.ts';
import { appStore, currentTimeline } from '#page/store/store.ts';
import { getSolution } from '../model/solution.ts';
import { parseStepNumber } from '../model/steps.ts';

/** What the user has written: the editor's text, which may be invalid, and the last one that ran. */
export interface BuildWork {
  readonly text: string;
  readonly code: string;
}

interface BuildProgress extends BuildWork {
  /** The step that was opened last. */
  readonly step: number;
  /** The highest step that the user has passed, or 0. */
  readonly passedStep: number;
}

const NO_PROGRESS: BuildProgress = { step: 1, passedStep: 0, text: getSolution(0), code: getSolution(0) };

function readProgress(stored: string | null): BuildProgress {
  const { step, passedStep, text, code } = JSON.parse(stored ?? '{}') as Partial<BuildProgress>;
  if (typeof text !== 'string' || typeof code !== 'string') return NO_PROGRESS;
  return { text, code, step: parseStepNumber(String(step)) ?? 1, passedStep: parseStepNumber(String(passedStep)) ?? 0 };
}

export const buildProgress = persistedValue('build', readProgress, JSON.stringify);

export function saveProgress(change: Partial<BuildProgress>): void {
  buildProgress.update((progress) => ({ ...progress, ...change }));
}

export function getShownWork(): BuildWork {
  const { spec } = currentTimeline(appStore.getState());
  const { draft } = editStore.getState();
  const code = spec.code?.text ?? NO_PROGRESS.code;
  return { code, text: draft !== null && isDraftOf(draft, spec) ? draft.text : code };
}

function saveShownWork(): void {
  if (getCodeExercise(appStore.getState())?.isReceived === false) saveProgress(getShownWork());
}

watchStore(editStore, ({ draft }, before) => {
  if (draft?.text !== before.draft?.text || draft?.running !== before.draft?.running) saveShownWork();
});

// The reading view edits without a draft. Opening another run, or going back in the history, is no edit.
watchStore(appStore, (state, before) => {
  if (state.scenario.code !== before.scenario.code && state.source === before.source) saveShownWork();
});

watchStore(codeVerdictStore, (verdict) => {
  const state = appStore.getState();
  const exercise = getCodeExercise(state);
  if (exercise?.isReceived !== false || verdict === null || !isFlawless(verdict) || !isVerdictOn(verdict, state))
    return;

  saveProgress({ passedStep: Math.max(exercise.step, buildProgress.get().passedStep) });
});
