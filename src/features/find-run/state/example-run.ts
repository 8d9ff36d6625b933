import { omit } from '#base/omit.ts';
import { openPane } from '#page/layout/panes.ts';
import { openTool } from '#page/scene/tools.ts';
import { getNextBranchId, withDetour } from '#page/store/branches/branching.ts';
import { getCodeExercise, getCurrentBranch } from '#page/store/current-run.ts';
import { createInitialDocument, createTimeline, type ToolRun } from '#page/store/new-place.ts';
import { EMPTY_PLACE } from '#page/store/place.ts';
import { isPresentationMode } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { CodeExercise, Place, ScenarioOrigin } from '#page/store/types.ts';
import { createWayBack } from '#page/store/ways-back.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Deviation } from '#story/deviation-kinds.ts';
import type { Language } from '#texts/index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { CodeFinding } from '../model/code/finding.ts';
import type { ObservedDeviation } from '../model/code/observations.ts';
import type { CodeTestResult } from '../model/code/run-test.ts';
import type { TestSuite } from '../model/code/subject.ts';
import type { CodeTestName } from '../model/code/tests.ts';
import { getSearchTexts } from '../texts/index.ts';

declare module '#page/store/types.ts' {
  interface ExampleRun {
    /** Null for a test that has passed, and for a forbidden step without harm. */
    readonly finding: CodeFinding | null;
  }

  /** With these, an exercise is the suite by which its code is judged. */
  interface CodeExercise {
    readonly tests: TestSuite['tests'];
    readonly isComplete: boolean;
  }
}

export interface Example {
  readonly scenario: Scenario;
  readonly test?: CodeTestName | undefined;
  readonly finding: CodeFinding | null;
  readonly cause: Deviation | null;
}

/** Opens a finding's run at its cause, or else at the harm. */
export function showFinding(finding: CodeFinding): void {
  openExample({ scenario: finding.scenario, test: finding.test, finding, cause: finding.cause });
}

export function showDeviation(deviation: ObservedDeviation): void {
  openExample({ scenario: deviation.scenario, finding: null, cause: deviation });
}

export function showTest({ name, scenario, finding }: CodeTestResult): void {
  openExample({ scenario, test: name, finding, cause: finding?.cause ?? null });
}

/** Opens a run in place of the user's own, beside its code. An exercise that is open stays so. */
function openExample(example: Example): void {
  replaceRunByExample(example);
  openPane('code');
}

interface ExampleToolRun extends ToolRun {
  readonly timeline: Timeline;
  readonly fields: Pick<Place, 'cursor'>;
}

/** Returns an example's run at its cause, or else at the harm. `branchId` is the branch that it will be. */
export function createExampleRun(
  { scenario, test, finding, cause }: Example,
  exercise: CodeExercise | undefined,
  language: Language,
  branchId = EMPTY_PLACE.branchId,
): ExampleToolRun {
  const { codeVerdict } = getSearchTexts(language);
  const name = test === undefined ? codeVerdict.counterexample : codeVerdict.testTitle(codeVerdict.tests[test]);
  const titled = { ...omit(scenario, 'beats', 'about'), title: exercise?.title ?? name };

  const timeline = createTimeline(titled);
  const step = cause?.step ?? finding?.step ?? 0;
  timeline.extendTo({ steps: Math.max(step, finding?.step ?? 0) });

  const actionCount = timeline.spec.actions.length;
  const example = { finding, cause, branchId, actionCount, code: scenario.code, exercise };
  const cursor = { step, atUs: timeline.index.atUs(step) };
  return { scenario: titled, source: { kind: 'custom', example }, timeline, fields: { cursor } };
}

/** Like `openExample`, but leaves the panes as they are. */
export function replaceRunByExample(example: Example): void {
  const state = appStore.getState();
  const exercise = getCodeExercise(state);
  const isDetour = isPresentationMode(state);
  const run = createExampleRun(example, exercise, state.language, isDetour ? getNextBranchId(state) : undefined);
  const { scenario, source, timeline } = run;
  const { cursor } = run.fields;

  if (isDetour) {
    const opened = createInitialDocument(scenario, source, getSearchTexts(state.language).shell, timeline);
    state.reviseRun((_, now) => withDetour(now, { ...opened, cursor }, scenario.title ?? ''));
  } else {
    // All runs of an exercise are examples, so it has no run of the user's to return to.
    const wayBack = exercise === undefined ? createWayBack('example') : null;
    const fields = { cursor, wayBack, notes: state.notes, noteDrafts: state.noteDrafts };
    openTool('result', { ...run, fields });
  }
  state.seekStep(cursor.step);
}

/** Returns the place with its current run, at its current moment, as a run of an exercise. */
export function adoptAsExercise(place: Place, exercise: CodeExercise): Place {
  const { actions, code } = getCurrentBranch(place).timeline.spec;
  const run = { branchId: place.branchId, actionCount: actions.length, code: code?.text };
  const source: ScenarioOrigin = { kind: 'custom', example: { ...run, finding: null, cause: null, exercise } };
  const branches = place.branches.map((branch) =>
    branch.setup ? { ...branch, setup: { ...branch.setup, source } } : branch,
  );
  return { ...place, source, branches };
}
