import './passed-steps.ts';
import { omit } from '#base/omit.ts';
import { findDraft, setOpenProgram, setWantsFocus } from '#features/debugger/code/editing/edit-store.ts';
import { followProgram } from '#features/debugger/code/editing/follow-program.ts';
import {
  createProgramId,
  EXERCISE_PROGRAM_ID,
  editProgram,
  findProgram,
} from '#features/debugger/code/editing/programs.ts';
import { cancelPendingRun } from '#features/debugger/code/editing/run-code.ts';
import { getProgramText } from '#features/debugger/model/text-edits.ts';
import { isFlawless, type Judgement } from '#features/find-run/model/code/judge.ts';
import { createTestRun } from '#features/find-run/model/code/tests.ts';
import { adoptAsExercise, type Example, openExample } from '#features/find-run/state/example-run.ts';
import { findDeviationLine } from '#languages/code/model/paths/deviation-line.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import { switchWorkspace } from '#page/commands/workspace.ts';
import { openPane } from '#page/layout/panes.ts';
import { openTool } from '#page/scene/tools.ts';
import { getCodeExercise } from '#page/store/current-run.ts';
import { beginNavigation } from '#page/store/navigation.ts';
import { withLoadError, withProgressBar } from '#page/store/resource-loading.ts';
import { appStore, currentTimeline, waitForSeekToFinish } from '#page/store/store.ts';
import type { CodeExercise } from '#page/store/types.ts';
import { applyLinkView } from '#page/store/view/page-actions.ts';
import { interpreterPort } from '#scenario/code.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { LinkFeatureRequest } from '#scenario/links/handwritten-link.ts';
import { runWork } from '#scheduler/run-work.ts';
import { findFailingStep } from '../model/score.ts';
import { getSolution } from '../model/solution.ts';
import { LAST_STEP, parseStepNumber } from '../model/step-numbers.ts';
import { getBuildStep, getStepSuite, runStepTests } from '../model/steps.ts';
import { getBuildTexts } from '../texts/index.ts';
import { getBuildLabels } from '../texts/labels.ts';
import { buildProgress, getProgramTitle, markAsEdited, saveProgress } from './progress.ts';
import { expectSuccess, playSuccess } from './success.ts';

function createExercise(step: number, isReceived: boolean): CodeExercise {
  const { title } = getBuildLabels(appStore.getState().language);
  return { ...getStepSuite(step), title, programTitle: getProgramTitle(step), step, isReceived };
}

/** Returns the texts that a step may run, the latest first. Received code is that of the current run. */
function listTexts(isReceived: boolean): (string | undefined)[] {
  if (isReceived) return [findDraft()?.text, appStore.getState().scenario.code];

  const program = findProgram(EXERCISE_PROGRAM_ID);
  return [program?.text, program?.ranText];
}

interface ReceivedProgram {
  readonly code: string;
  readonly dueStep: number;
}

/** Opens a step on the run in which the code fails it, with the editor at the cause, or else on its success. */
export async function openStep(step: number, isReceived: boolean, received?: ReceivedProgram): Promise<void> {
  const navigation = beginNavigation();
  await withLoadError('rest', interpreterPort.load());

  const code =
    received?.code ??
    listTexts(isReceived).find((text) => text !== undefined && compileProgram(text, {}).ok) ??
    getSolution(0);
  const receivedId = received === undefined ? findDraft()?.programId : undefined;
  const programId = isReceived ? (receivedId ?? createProgramId()) : EXERCISE_PROGRAM_ID;
  const untouchedCode = isReceived || hasWorkedOn(step) ? undefined : code;
  const dueStep = isReceived ? (received ?? getCodeExercise(appStore.getState()))?.dueStep : undefined;
  const exercise = { ...createExercise(step, isReceived), untouchedCode, dueStep };
  // The fixed tests are enough to choose a run. The verdict then tries the rest.
  const judgement = await withProgressBar(runWork(runStepTests(step, code)));
  if (navigation.isSuperseded()) return;

  cancelPendingRun();

  let row = 1;
  if (isFlawless(judgement)) {
    playSuccess(step, judgement, exercise);
    openPane('code');
  } else {
    row = openFailure(chooseExample(step, judgement), exercise);
    expectSuccess(step);
  }

  const running = getProgramText(currentTimeline(appStore.getState()).spec);
  setOpenProgram({ programId, running, row, isOpen: !isReceived });
  if (isReceived) return;

  setWantsFocus(true);
  saveProgress({ step });
  // The program may have changed while the tests ran.
  followProgram();
}

function hasWorkedOn(step: number): boolean {
  const { passedStep, editedSteps = [] } = buildProgress.get();
  return step <= passedStep || editedSteps.includes(step);
}

/** Returns the row of the cause. An untouched step opens at that moment too, but blames nothing and stops short of the harm. */
function openFailure(example: Example, exercise: CodeExercise): number {
  const { scenario, finding, cause } = example;
  const isUntouched = exercise.untouchedCode !== undefined;
  openExample(isUntouched ? { scenario, finding: null, cause: null } : example, exercise);
  if (cause === null) return 1;

  const timeline = currentTimeline(appStore.getState());
  timeline.extendTo({ steps: cause.step });
  if (isUntouched) {
    const isHarmful = finding?.kind !== 'stuck' && finding?.step === cause.step;
    appStore.getState().seekStep(isHarmful ? cause.step - 1 : cause.step);
  }
  return findDeviationLine(timeline, cause)?.origin?.firstRow ?? 1;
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

function getLastOpenedStep(): number {
  return parseStepNumber(String(buildProgress.get().step)) ?? 1;
}

export function openOwnWork(step = getLastOpenedStep()): Promise<void> {
  return openStep(step, false);
}

/** Opens somebody else's valid program in a step, and leaves the user's own work alone. */
export function openReceivedProgram(program: ReceivedProgram, step: number): Promise<void> {
  return openStep(step, true, program);
}

/** Makes a text the user's own work. What it replaces is kept as an earlier version. */
export async function replaceLabProgram(text: string, step = getLastOpenedStep()): Promise<void> {
  const before = findProgram(EXERCISE_PROGRAM_ID)?.text ?? getSolution(0);
  const losesText = before !== text && before !== getSolution(0);
  if (before !== text)
    editProgram(EXERCISE_PROGRAM_ID, { text, title: getProgramTitle(step), before: losesText ? undefined : before });

  // The solution of the previous step is where this one begins.
  const { passedStep, editedSteps = [] } = buildProgress.get();
  if (text === getSolution(step - 1))
    saveProgress({
      passedStep: Math.min(passedStep, step - 1),
      editedSteps: editedSteps.filter((each) => each < step),
    });
  else if (before !== text) markAsEdited(step);

  await openOwnWork(step);

  // That an old version has been deleted matters more.
  const { language, notice, setNotice } = appStore.getState();
  if (losesText && notice?.isSticky !== true) setNotice({ kind: 'info', text: getBuildTexts(language).build.replaced });
}

/** Leaves the lab for free play, in which the servers run the user's code. */
export function runOwnRaft(code: string): void {
  const { language, play } = appStore.getState();
  cancelPendingRun();
  const scenario = { ...defaultScenario, title: getBuildTexts(language).build.ownRaft, code };
  openTool('scene', { scenario, source: { kind: 'custom' } });
  switchWorkspace('watch');
  play();
}

function describeUnknownStep(written: string): string {
  return getBuildTexts(appStore.getState().language).build.noStep(written, LAST_STEP);
}

/** Opens `#/build`, `#/build/7` or `#/build?due=5`. Returns a message if there is no such step. */
export async function openStepLink(request: Extract<LinkFeatureRequest, { kind: 'build' }>): Promise<string | null> {
  const dueStep = parseStepNumber(request.dueStep ?? '');
  if (dueStep !== undefined) saveProgress({ dueStep });
  await openOwnWork(parseStepNumber(request.step));

  const unknown = [request.step, request.dueStep ?? ''].find(
    (each) => each !== '' && parseStepNumber(each) === undefined,
  );
  return unknown === undefined ? null : describeUnknownStep(unknown);
}

/** Puts the run that a link has opened into its step. Code other than the user's own goes into the first one that it fails. */
export async function openHandedInLink(written: string): Promise<string | null> {
  await waitForSeekToFinish();
  applyLinkView(omit(appStore.getState().view, 'build'));

  const step = parseStepNumber(written);
  if (step === undefined) return describeUnknownStep(written);

  const { code } = appStore.getState().scenario;
  // A lecturer's link to a step has the empty handlers, and leads each student to their own code.
  if (code === undefined || code === getSolution(0)) await openOwnWork(step);
  else if (code === findProgram(EXERCISE_PROGRAM_ID)?.text) adoptAsExercise(createExercise(step, false));
  else await adoptReceivedRun({ code, dueStep: step });
  return null;
}

async function adoptReceivedRun({ code, dueStep }: ReceivedProgram): Promise<void> {
  const { source } = appStore.getState();
  const step = await withProgressBar(runWork(findFailingStep(code, dueStep)));
  // The user may have opened another run meanwhile.
  if (appStore.getState().source === source) adoptAsExercise({ ...createExercise(step, true), dueStep });
}
