import { omit } from '#base/omit.ts';
import { compileProgram } from '#code/program.ts';
import { findDeviationLine } from '#code-paths/deviation-line.ts';
import { saveProgram, setDraft } from '#features/debugger/code/editing/edit-store.ts';
import { cancelPendingRun } from '#features/debugger/code/editing/run-code.ts';
import { isFlawless, type Judgement, tryStoredRuns } from '#features/find-run/model/code/judge.ts';
import { createTestRun } from '#features/find-run/model/code/tests.ts';
import { adoptAsExercise, type Example, openExample } from '#features/find-run/state/example-run.ts';
import { exitPresentationMode } from '#page/scene/presenting.ts';
import { waitForSeekToFinish } from '#page/sharing/share.ts';
import { beginNavigation } from '#page/store/navigation.ts';
import { withLoadError, withProgressBar } from '#page/store/resource-loading.ts';
import { appStore, currentTimeline, isPresentationMode } from '#page/store/store.ts';
import type { CodeExercise } from '#page/store/types.ts';
import { applyLinkView, endFirstVisit, leavePlaylist } from '#page/store/view/page-actions.ts';
import { closeRoute } from '#page/store/view/route.ts';
import { loadInterpreter } from '#scenario/code.ts';
import { runWork } from '#scheduler/run-work.ts';
import { getSolution } from '../model/solution.ts';
import { getBuildStep, getStepSubject, getStepSuite, LAST_STEP, parseStepNumber } from '../model/steps.ts';
import { getBuildTexts } from '../texts/index.ts';
import { getBuildLabels } from '../texts/labels.ts';
import { type BuildWork, buildProgress, saveProgress } from './progress.ts';

function createExercise(step: number, isReceived: boolean): CodeExercise {
  const { title } = getBuildLabels(appStore.getState().language);
  return { ...getStepSuite(step), title, step, isReceived, aheadCode: null };
}

/** Opens a step on the run in which the code fails it, with the editor at the cause. */
export async function openStep(step: number, { text, code }: BuildWork, isReceived: boolean): Promise<void> {
  const navigation = beginNavigation();
  await withLoadError('rest', loadInterpreter());

  const running = [text, code].find((each) => compileProgram(each, {}).ok) ?? getSolution(0);
  const exercise = createExercise(step, isReceived);
  // The fixed tests are enough to choose a run. The verdict then tries the rest.
  const subject = { ...getStepSubject(step, running), suite: { ...exercise, isComplete: false } };
  const judgement = await withProgressBar(runWork(tryStoredRuns(subject)));
  if (navigation.isSuperseded()) return;

  cancelPendingRun();
  if (isPresentationMode(appStore.getState())) exitPresentationMode();
  leavePlaylist();
  endFirstVisit();
  closeRoute();

  const example = chooseExample(step, judgement);
  openExample(example, { ...exercise, aheadCode: isFlawless(judgement) ? running : null });

  const line = example.cause && findDeviationLine(currentTimeline(appStore.getState()), example.cause);
  setDraft({ text, running, row: line?.origin?.firstRow ?? 1, isOpen: !isReceived });
  if (!isReceived) saveProgress({ step, text, code: running });
}

function chooseExample(step: number, { subject, finding, observations, tests }: Judgement): Example {
  if (finding !== null) return { scenario: finding.scenario, finding, cause: finding.cause };

  const [deviation] = observations.deviations;
  if (deviation !== undefined) return { scenario: deviation.scenario, finding: null, cause: deviation };

  // Code that is too costly may not have finished any test.
  const [firstTest] = getBuildStep(step).tests;
  const { scenario } = tests.find(({ name }) => name === firstTest) ?? tests[0] ?? createTestRun(firstTest, subject);
  return { scenario, finding: null, cause: null };
}

export function openOwnWork(step = buildProgress.get().step): Promise<void> {
  return openStep(step, buildProgress.get(), false);
}

/** Makes a program the user's own work. What it replaces is kept in "Your work". */
export async function replaceOwnWork(step: number, code: string): Promise<void> {
  const { text } = buildProgress.get();
  const losesText = text !== code && text !== getSolution(0);
  if (losesText) saveProgram(text, '');

  await openStep(step, { text: code, code }, false);

  const { language, setNotice } = appStore.getState();
  if (losesText) setNotice({ kind: 'info', text: getBuildTexts(language).build.replaced });
}

function describeUnknownStep(written: string): string {
  return getBuildTexts(appStore.getState().language).build.noStep(written, LAST_STEP);
}

/** Opens `#/build` or `#/build/7`. Returns a message if there is no such step. */
export async function openStepLink(written: string): Promise<string | null> {
  const step = parseStepNumber(written);
  await openOwnWork(step);
  return step === undefined && written !== '' ? describeUnknownStep(written) : null;
}

/** Puts the run that a link has opened into its step. It is the user's own work only if the code is the same. */
export async function openHandedInLink(written: string): Promise<string | null> {
  await waitForSeekToFinish();
  applyLinkView(omit(appStore.getState().view, 'build'));

  const step = parseStepNumber(written);
  if (step === undefined) return describeUnknownStep(written);

  const { code } = appStore.getState().scenario;
  const own = buildProgress.get();
  // A lecturer's link to a step has the empty handlers, and leads each student to their own code.
  if (code === undefined || code === getSolution(0)) await openOwnWork(step);
  else adoptAsExercise(createExercise(step, code !== own.text));
  return null;
}
