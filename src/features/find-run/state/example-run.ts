import { omit } from '#base/omit.ts';
import { openPane } from '#page/layout/panes.ts';
import { withDetour } from '#page/store/branches/branching.ts';
import { getSnapshotBranch } from '#page/store/current-run.ts';
import { appStore, createInitialSnapshot, isPresentationMode } from '#page/store/store.ts';
import type { ScenarioOrigin } from '#page/store/types.ts';
import type { Scenario } from '#scenario/types.ts';
import { findCauseStep } from '../model/code/cause.ts';
import type { CodeFinding } from '../model/code/finding.ts';
import type { CodeSubject } from '../model/code/subject.ts';
import { type CodeTestName, createTestRun } from '../model/code/tests.ts';
import { getSearchTexts } from '../texts/index.ts';
import { getExampleRun, setExampleRun } from './example-store.ts';

/** Opens a finding's run where the code first differs from Raft. */
export function showFinding(finding: CodeFinding): void {
  openExample(finding.scenario, finding.test, finding);
}

export function showPassedTest(test: CodeTestName, subject: CodeSubject): void {
  openExample(createTestRun(test, subject).scenario, test, null);
}

function openExample(scenario: Scenario, test: CodeTestName | undefined, finding: CodeFinding | null): void {
  const { language, reviseRun } = appStore.getState();
  const { codeVerdict, shell } = getSearchTexts(language);
  const title = test === undefined ? codeVerdict.counterexample : codeVerdict.testTitle(codeVerdict.tests[test]);

  const source: ScenarioOrigin = { kind: 'custom' };
  const opened = createInitialSnapshot({ ...omit(scenario, 'beats', 'about'), title }, source, shell);
  const { timeline } = getSnapshotBranch(opened);
  timeline.extendTo({ steps: finding?.step ?? 0 });
  const step = finding === null ? 0 : findCauseStep(timeline, finding.step);

  reviseRun((_, now) => {
    setExampleRun(source, { finding, timeline, causeStep: step, ownRun: getExampleRun(now)?.ownRun ?? now });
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
