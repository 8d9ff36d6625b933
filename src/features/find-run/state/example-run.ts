import type { Deviation } from '#analysis/deviations/kinds.ts';
import { omit } from '#base/omit.ts';
import { openPane } from '#page/layout/panes.ts';
import { withDetour } from '#page/store/branches/branching.ts';
import { getSnapshotBranch } from '#page/store/current-run.ts';
import { appStore, createInitialSnapshot, isPresentationMode } from '#page/store/store.ts';
import type { ScenarioOrigin } from '#page/store/types.ts';
import type { Scenario } from '#scenario/types.ts';
import type { CodeFinding } from '../model/code/finding.ts';
import type { ObservedDeviation } from '../model/code/observations.ts';
import type { CodeTestResult } from '../model/code/run-test.ts';
import type { CodeTestName } from '../model/code/tests.ts';
import { getSearchTexts } from '../texts/index.ts';
import { getExampleRun, setExampleRun } from './example-store.ts';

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
  deviation: Deviation | null,
): void {
  const { language, reviseRun } = appStore.getState();
  const { codeVerdict, shell } = getSearchTexts(language);
  const title = test === undefined ? codeVerdict.counterexample : codeVerdict.testTitle(codeVerdict.tests[test]);

  const source: ScenarioOrigin = { kind: 'custom' };
  const opened = createInitialSnapshot({ ...omit(scenario, 'beats', 'about'), title }, source, shell);
  const { timeline } = getSnapshotBranch(opened);
  const step = deviation?.step ?? finding?.step ?? 0;
  timeline.extendTo({ steps: finding?.step ?? step });

  reviseRun((_, now) => {
    setExampleRun(source, { finding, timeline, deviation, ownRun: getExampleRun(now)?.ownRun ?? now });
    const example = { ...opened, cursor: { step, atUs: timeline.index.atUs(step) } };
    return isPresentationMode(appStore.getState()) ? withDetour(now, example, title) : example;
  }, false);
  appStore.getState().seekStep(step);
  openPane('code');
}

/** Returns to the user's own run. If the user has written other code meanwhile, `runCode` brings it along. */
export function leaveExample(runCode: (text: string) => void): void {
  const state = appStore.getState();
  const ownRun = getExampleRun(state)?.ownRun;
  if (ownRun === undefined) return;

  state.reviseRun(() => ownRun, false);
  openPane('code');

  const { code } = state.scenario;
  if (code !== undefined && code !== ownRun.scenario.code) runCode(code);
}
