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
import { adoptAsExercise, createExampleRun, type Example } from '#features/find-run/state/example-run.ts';
import { findDeviationLine } from '#languages/code/model/paths/deviation-line.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import { switchWorkspace } from '#page/commands/workspace.ts';
import { openPane } from '#page/layout/panes.ts';
import { openTool } from '#page/scene/tools.ts';
import { getCodeExercise } from '#page/store/current-run.ts';
import type { LinkContext } from '#page/store/link-types.ts';
import { beginNavigation } from '#page/store/navigation.ts';
import { createToolPlace, type ToolRun } from '#page/store/new-place.ts';
import { withLoadError, withProgressBar } from '#page/store/resource-loading.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState, CodeExercise, Place } from '#page/store/types.ts';
import { interpreterPort } from '#scenario/code.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { LinkFeatureRequest } from '#scenario/links/handwritten-link.ts';
import { runJob } from '#scheduler/run-job.ts';
import type { Language } from '#texts/index.ts';
import { findFailingStep } from '../model/score.ts';
import { getSolution } from '../model/solution.ts';
import { LAST_STEP, parseStepNumber } from '../model/step-numbers.ts';
import { getBuildStep, getStepSuite, runStepTests } from '../model/steps.ts';
import { getBuildTexts } from '../texts/index.ts';
import { getBuildLabels } from '../texts/labels.ts';
import { buildProgress, getProgramTitle, markAsEdited, saveProgress } from './progress.ts';
import { expectSuccess, getSuccessExample, glideToSuccess } from './success.ts';

function createExercise(step: number, isReceived: boolean, language: Language): CodeExercise {
  const { title } = getBuildLabels(language);
  return { ...getStepSuite(step), title, programTitle: getProgramTitle(step, language), step, isReceived };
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

interface PreparedStep {
  readonly run: ToolRun;
  /** Moves to the moment, and opens the program. */
  readonly onOpened: () => void;
}

/** Opens a step on the run in which the code fails it, with the editor at the cause, or else on its success. */
export async function openStep(step: number, isReceived: boolean, received?: ReceivedProgram): Promise<void> {
  const navigation = beginNavigation();
  const { run, onOpened } = await prepareStep(step, isReceived, appStore.getState().language, received);
  if (navigation.isSuperseded()) return;

  appStore.playhead.withoutFrames(() => {
    openTool('lab', run);
    onOpened();
  });
}

async function prepareStep(
  step: number,
  isReceived: boolean,
  language: Language,
  received?: ReceivedProgram,
): Promise<PreparedStep> {
  await withLoadError('rest', interpreterPort.load());

  const code =
    received?.code ??
    listTexts(isReceived).find((text) => text !== undefined && compileProgram(text, {}).ok) ??
    getSolution(0);
  const receivedId = received === undefined ? findDraft()?.programId : undefined;
  const programId = isReceived ? (receivedId ?? createProgramId()) : EXERCISE_PROGRAM_ID;
  const untouchedCode = isReceived || hasWorkedOn(step) ? undefined : code;
  const dueStep = isReceived ? (received ?? getCodeExercise(appStore.getState()))?.dueStep : undefined;
  const exercise = { ...createExercise(step, isReceived, language), untouchedCode, dueStep };
  // The fixed tests are enough to choose a run. The verdict then tries the rest.
  const judgement = await withProgressBar(runJob(runStepTests(step, code)));

  const failure = isFlawless(judgement) ? null : chooseExample(step, judgement);
  const example = failure ?? getSuccessExample(step, judgement);
  // An untouched step blames nothing.
  const shown = untouchedCode === undefined ? example : { ...example, finding: null, cause: null };

  const onOpened = (): void => {
    cancelPendingRun();
    if (failure === null) glideToSuccess(step, judgement);
    else expectSuccess(step);
    const row = failure === null ? 1 : showFailure(failure, untouchedCode !== undefined);
    openPane('code');

    const running = getProgramText(currentTimeline(appStore.getState()).spec);
    setOpenProgram({ programId, running, row, isOpen: !isReceived });
    if (isReceived) return;

    setWantsFocus(true);
    saveProgress({ step });
    // The program may have changed while the tests ran.
    followProgram();
  };
  return { run: createExampleRun(shown, exercise, language), onOpened };
}

function hasWorkedOn(step: number): boolean {
  const { passedStep, editedSteps = [] } = buildProgress.get();
  return step <= passedStep || editedSteps.includes(step);
}

/** Returns the row of the cause. An untouched step opens at that moment too, but stops short of the harm. */
function showFailure({ finding, cause }: Example, isUntouched: boolean): number {
  const { cursor, seekStep } = appStore.getState();
  seekStep(cursor.step);
  if (cause === null) return 1;

  const timeline = currentTimeline(appStore.getState());
  timeline.extendTo({ steps: cause.step });
  if (isUntouched) {
    const isHarmful = finding?.kind !== 'stuck' && finding?.step === cause.step;
    seekStep(isHarmful ? cause.step - 1 : cause.step);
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

function describeUnknownStep(written: string, { language }: AppState): string {
  return getBuildTexts(language).build.noStep(written, LAST_STEP);
}

async function readOwnWork(step: number, { page, afterOpen }: LinkContext): Promise<Place> {
  const { run, onOpened } = await prepareStep(step, false, page.language);
  afterOpen(onOpened);
  return createToolPlace({ ...page, linkOptions: omit(page.linkOptions, 'build') }, 'lab', run);
}

/** Returns the place of `#/build`, `#/build/7` or `#/build?due=5`. */
export function readStepLink(
  request: Extract<LinkFeatureRequest, { kind: 'build' }>,
  context: LinkContext,
): Promise<Place> {
  const unknown = [request.step, request.dueStep ?? ''].find(
    (each) => each !== '' && parseStepNumber(each) === undefined,
  );
  if (unknown !== undefined) context.remark(describeUnknownStep(unknown, context.page));

  const dueStep = parseStepNumber(request.dueStep ?? '');
  if (dueStep !== undefined) saveProgress({ dueStep });
  return readOwnWork(parseStepNumber(request.step) ?? getLastOpenedStep(), context);
}

/** Puts a link's run into its step. Code other than the user's own goes into the first one that it fails. */
export async function readHandedInLink(linked: Place, written: string, context: LinkContext): Promise<Place> {
  const { page, remark, afterOpen } = context;
  const place = { ...linked, linkOptions: omit(linked.linkOptions, 'build') };
  const step = parseStepNumber(written);
  if (step === undefined) {
    remark(describeUnknownStep(written, page));
    return place;
  }

  const { code } = place.scenario;
  // A lecturer's link to a step has the empty handlers, and leads each student to their own code.
  if (code === undefined || code === getSolution(0)) return readOwnWork(step, context);

  afterOpen(() => openPane('code'));
  if (code === findProgram(EXERCISE_PROGRAM_ID)?.text)
    return adoptAsExercise(place, createExercise(step, false, page.language));

  const failingStep = await withProgressBar(runJob(findFailingStep(code, step)));
  return adoptAsExercise(place, { ...createExercise(failingStep, true, page.language), dueStep: step });
}
