import type { Deviation } from '#analysis/deviations/kinds.ts';
import { omit } from '#base/omit.ts';
import { openPane } from '#page/layout/panes.ts';
import { getNextBranchId, withDetour } from '#page/store/branches/branching.ts';
import { getExampleRun, getSnapshotBranch } from '#page/store/current-run.ts';
import { serializeSession } from '#page/store/session.ts';
import { appStore, createInitialSnapshot, isPresentationMode } from '#page/store/store.ts';
import type { ScenarioOrigin } from '#page/store/types.ts';
import type { Scenario } from '#scenario/types.ts';
import type { CodeFinding } from '../model/code/finding.ts';
import type { ObservedDeviation } from '../model/code/observations.ts';
import type { CodeTestResult } from '../model/code/run-test.ts';
import type { CodeTestName } from '../model/code/tests.ts';
import { getSearchTexts } from '../texts/index.ts';

declare module '#page/store/types.ts' {
  interface ExampleRun {
    /** Null for a test that has passed, and for a forbidden step without harm. */
    readonly finding: CodeFinding | null;
  }
}

/** Opens a finding's run at its cause, or else at the harm. */
export function showFinding(finding: CodeFinding): void {
  openExample(finding.scenario, finding.test, finding, finding.cause);
}

export function showDeviation(deviation: ObservedDeviation): void {
  openExample(deviation.scenario, undefined, null, deviation);
}

export function showTest({ name, scenario, finding }: CodeTestResult): void {
  openExample(scenario, name, finding, finding?.cause ?? null);
}

function openExample(
  scenario: Scenario,
  test: CodeTestName | undefined,
  finding: CodeFinding | null,
  cause: Deviation | null,
): void {
  const state = appStore.getState();
  const { codeVerdict, shell } = getSearchTexts(state.language);
  const title = test === undefined ? codeVerdict.counterexample : codeVerdict.testTitle(codeVerdict.tests[test]);

  const opened = createInitialSnapshot({ ...omit(scenario, 'beats', 'about'), title }, { kind: 'custom' }, shell);
  const { timeline } = getSnapshotBranch(opened);
  const step = cause?.step ?? finding?.step ?? 0;
  timeline.extendTo({ steps: finding?.step ?? step });

  state.reviseRun((_, now) => {
    const isDetour = isPresentationMode(state);
    const branchId = isDetour ? getNextBranchId(now) : opened.branchId;
    const ownRun = isDetour ? null : (getExampleRun(now)?.ownRun ?? serializeSession(state, now.cursor));
    const source: ScenarioOrigin = {
      kind: 'custom',
      example: { finding, cause, branchId, actionCount: timeline.spec.actions.length, ownRun },
    };

    const example = { ...opened, source, cursor: { step, atUs: timeline.index.atUs(step) } };
    return isDetour ? withDetour(now, example, title) : example;
  }, false);
  state.seekStep(step);
  openPane('code');
}
