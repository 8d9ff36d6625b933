import { clamp } from '#base/clamp.ts';
import type { Job } from '#base/job.ts';
import { returnToOriginal } from '#page/commands/arrow-keys.ts';
import { getOriginalPosition } from '#page/scene/playlist.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { getDisplayedQuestion } from '#page/scene/quiz.ts';
import { loadScriptStops } from '#page/scene/script-stops.ts';
import { withDetour } from '#page/store/branches/branching.ts';
import { waitForSeekToFinish } from '#page/store/change-place.ts';
import { getCurrentRun, hasStops } from '#page/store/current-run.ts';
import { beginNavigation } from '#page/store/navigation.ts';
import { createInitialDocument, createTimeline } from '#page/store/new-place.ts';
import { watchStore } from '#page/store/page-store.ts';
import { STEPS_PER_BUDGET_CHECK } from '#page/store/playback/playhead.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import { schedulePause } from '#page/store/scene/scene-actions.ts';
import { getRunStops, getStopFinder } from '#page/store/scene/scene-stops.ts';
import { getStopSelection, toSceneStopIndex } from '#page/store/scene/stop-selection.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState, RunCursor } from '#page/store/types.ts';
import { prepareScenario } from '#scenario/checks/check-code.ts';
import type { ClassWhatIf } from '#scenario/library/playlist.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { validateScenario } from '#scenario/validate.ts';
import { runJob } from '#scheduler/run-job.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getLectureTexts } from '../texts/index.ts';
import { hasLostStop } from './lost-stop.ts';
import { getOpenWhatIf } from './open-what-if.ts';

/** Offers and plays the what-ifs that a lecture has kept. None is shown before its stop's question is answered. */

/** Returns the index of the open item's stop that offers a what-if, or -1 for the opening. A lost one comes last. */
function findOfferingStop(state: AppState, whatIf: ClassWhatIf): number {
  const lastIndex = getRunStops(state).length - 1;
  const firstIndex = toSceneStopIndex(state, 0);
  if (hasLostStop(whatIf, getStopSelection(state.source))) return lastIndex;

  const hasOpening = firstIndex === 0 && getStopFinder(state).at({ step: 0, atUs: 0 }) === null;
  return clamp(whatIf.stop - 1 - firstIndex, hasOpening ? -1 : 0, lastIndex);
}

/** Returns the index of the stop that the reader has finished with, or -1 at the opening. Null anywhere else. */
function findFinishedStop(state: AppState): number | null {
  if (state.playing || !hasStops(state)) return null;

  const question = getDisplayedQuestion(state);
  if (question !== null) return question.stage === 'resolved' ? question.stopIndex : null;
  return getStopFinder(state).at(state.cursor) ?? (state.cursor.step === 0 ? -1 : null);
}

export function listOfferedWhatIfs(state: AppState): readonly ClassWhatIf[] {
  const whatIfs = getOriginalPosition(state, state.linkOptions)?.item.whatIfs ?? [];
  const finished = whatIfs.length === 0 ? null : findFinishedStop(state);
  return finished === null ? [] : whatIfs.filter((whatIf) => findOfferingStop(state, whatIf) === finished);
}

/** Goes to a what-if's stop in the open item, and plays it unless a question comes first. */
export async function goToWhatIf(whatIf: ClassWhatIf): Promise<void> {
  if (getCurrentRun(appStore.getState()).kind === 'whatIf') returnToOriginal();
  await loadScriptStops(appStore.getState().scenario);

  const stopIndex = findOfferingStop(appStore.getState(), whatIf);
  if (stopIndex < 0) appStore.getState().seekStep(0);
  else seekToStop(stopIndex);
  await waitForSeekToFinish(appStore);

  const state = appStore.getState();
  if (getDisplayedQuestion(state)?.stage !== 'asked') return openWhatIf(whatIf, 'play');
  const holds = (): boolean => getDisplayedQuestion(appStore.getState())?.stage === 'asked';
  state.setNotice({ kind: 'info', text: getLectureTexts(state.language).lectures.answerFirst, holds });
}

function* simulateTo(timeline: Timeline, steps: number): Job {
  while (timeline.extendTo({ steps, maxSteps: STEPS_PER_BUDGET_CHECK }) > 0) yield;
}

/** Opens a what-if as a detour of the open scene, and plays it to its end or shows that at once. */
export async function openWhatIf(whatIf: ClassWhatIf, mode: 'play' | 'end'): Promise<void> {
  const navigation = beginNavigation();
  const prepared = await loadWithRetry('scene', () => prepareScenario(validateScenario(whatIf.scenario)));
  const { language, setNotice, reviseRun, play } = appStore.getState();
  if (!prepared.ok) {
    setNotice({ kind: 'problem', text: prepared.error.map(formatScenarioProblem).join(' ') });
    return;
  }

  const timeline = createTimeline(prepared.value);
  await runJob(simulateTo(timeline, whatIf.endStep));
  if (navigation.isSuperseded()) return;

  const toCursor = (wanted: number): RunCursor => {
    const step = Math.min(wanted, timeline.steps);
    return { step, atUs: timeline.index.atUs(step) };
  };
  const end = toCursor(whatIf.endStep);
  const { id, title, outcome } = whatIf;
  const { shell, lectures } = getLectureTexts(language);
  const name = title || lectures.untitledWhatIf;
  const source = { kind: 'classWhatIf', id, title, outcome, endStep: end.step } as const;
  const detour = createInitialDocument({ ...prepared.value, title: name }, source, shell, timeline);
  const cursor = mode === 'play' ? toCursor(whatIf.startStep) : end;

  reviseRun((_, now) => withDetour(now, { ...detour, cursor }, name));
  if (cursor.step < end.step && !appStore.playhead.reducedMotion()) play();
}

// Playback pauses at the outcome, however it was started.
watchStore(appStore, (state, before) => {
  const step = state.playing && !before.playing ? getOpenWhatIf(state)?.endStep : undefined;
  if (step === undefined || state.cursor.step >= step) return;

  const { steps, index } = currentTimeline(state);
  if (step <= steps) schedulePause({ step, atUs: index.atUs(step) });
});
