import { omit } from '#base/omit.ts';
import { openPane } from '#page/layout/panes.ts';
import { openTool } from '#page/scene/tools.ts';
import { getNextBranchId, withDetour } from '#page/store/branches/branching.ts';
import { getCodeExercise, getSnapshotBranch } from '#page/store/current-run.ts';
import { appStore, createInitialSnapshot, isPresentationMode } from '#page/store/store.ts';
import type { CodeExercise, ScenarioOrigin } from '#page/store/types.ts';
import { createWayBack } from '#page/store/ways-back.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Deviation } from '#story/deviation-kinds.ts';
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

/** Opens a run in place of the user's own, beside its code. An exercise that is open stays so, unless another is given. */
export function openExample(example: Example, exercise?: CodeExercise): void {
  replaceRunByExample(example, exercise);
  openPane('code');
}

/** Like `openExample`, but leaves the panes as they are. */
export function replaceRunByExample(
  { scenario, test, finding, cause }: Example,
  exercise = getCodeExercise(appStore.getState()),
): void {
  const state = appStore.getState();
  const { codeVerdict, shell } = getSearchTexts(state.language);
  const name = test === undefined ? codeVerdict.counterexample : codeVerdict.testTitle(codeVerdict.tests[test]);
  const title = exercise?.title ?? name;

  const opened = createInitialSnapshot({ ...omit(scenario, 'beats', 'about'), title }, { kind: 'custom' }, shell);
  const { timeline } = getSnapshotBranch(opened);
  const step = cause?.step ?? finding?.step ?? 0;
  timeline.extendTo({ steps: finding?.step ?? step });

  const entersExercise = exercise !== getCodeExercise(state);
  const isDetour = isPresentationMode(state) && !entersExercise;
  const branchId = isDetour ? getNextBranchId(state) : opened.branchId;
  const actionCount = timeline.spec.actions.length;
  const source: ScenarioOrigin = {
    kind: 'custom',
    example: { finding, cause, branchId, actionCount, code: scenario.code, exercise },
  };
  const cursor = { step, atUs: timeline.index.atUs(step) };

  if (isDetour) state.reviseRun((_, now) => withDetour(now, { ...opened, source, cursor }, title), false);
  else if (entersExercise) openTool('lab', { scenario: opened.scenario, source, timeline, fields: { cursor } });
  else {
    // All runs of an exercise are examples, so it has no run of the user's to return to.
    const wayBack = exercise === undefined ? createWayBack('example') : null;
    const fields = { cursor, wayBack, notes: state.notes, noteDraft: state.noteDraft };
    openTool('result', { scenario: opened.scenario, source, timeline, fields });
  }
  state.seekStep(step);
}

/** Makes the current run, at its current moment, a run of an exercise. */
export function adoptAsExercise(exercise: CodeExercise): void {
  appStore.getState().reviseRun((_, now) => {
    const { actions, code } = getSnapshotBranch(now).timeline.spec;
    const run = { branchId: now.branchId, actionCount: actions.length, code: code?.text };
    const source: ScenarioOrigin = {
      kind: 'custom',
      example: { ...run, finding: null, cause: null, exercise },
    };
    const branches = now.branches.map((branch) =>
      branch.setup ? { ...branch, setup: { ...branch.setup, source } } : branch,
    );
    return { ...now, source, branches };
  }, true);
  openPane('code');
}
