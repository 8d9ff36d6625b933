import { isDeepEqual } from '#base/deep-equal.ts';
import type { Work } from '#base/work.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { createPageStore, watchStore } from '#page/store/page-store.ts';
import { appStore, currentTimeline } from '#page/store/store.ts';
import type { Scenario } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { delay, runWork } from '#scheduler/run-work.ts';
import type { CodeFinding } from '../model/code/finding.ts';
import { simplifyFinding } from '../model/code/simplify.ts';
import { type StoredRunResults, tryStoredRuns } from '../model/code/stored-runs.ts';
import { type CodeSubject, getCodeSubject } from '../model/code/subject.ts';
import { startVerdictSearch } from './verdict-search.ts';

export interface CodeVerdict extends StoredRunResults {
  readonly subject: CodeSubject;
  readonly phase: 'testing' | 'searching' | 'done';
  readonly searchedEvents: number;
}

/** The verdict on the latest program. A finished one stays while the user looks at Raft, and is reused on return. */
export const codeVerdictStore = createPageStore<CodeVerdict | null>(() => null);

const judging = pageState(() => ({ controller: new AbortController() }));

export function isVerdictOn(verdict: CodeVerdict | null, scenario: Scenario): verdict is CodeVerdict {
  return isDeepEqual(verdict?.subject, getCodeSubject(scenario));
}

/** Starts judging the current run's code, unless that is under way or done. */
export function requestCodeVerdict(): void {
  const state = appStore.getState();
  const subject = getCodeSubject(state.scenario);
  if (subject === null || isVerdictOn(codeVerdictStore.getState(), state.scenario)) return;

  judging().controller = new AbortController();
  codeVerdictStore.setState({ subject, phase: 'testing', tests: [], finding: null, searchedEvents: 0 }, true);
  void judge(subject, toScenarioWithActions(state.scenario, currentTimeline(state)), judging().controller.signal);
}

function update(change: Partial<CodeVerdict>): void {
  codeVerdictStore.setState(change);
}

async function judge(subject: CodeSubject, ownRun: Scenario, signal: AbortSignal): Promise<void> {
  // The edit itself renders first.
  await delay();

  const stored = await runWork(tryStoredRuns(subject, { ownRun, report: update }), { signal });
  if (stored === undefined || signal.aborted) return;

  const known = stored.finding;
  if (known?.kind === 'unsafe') {
    update({ ...stored, phase: 'done' });
    return;
  }

  update({ ...stored, phase: 'searching' });
  const search = startVerdictSearch({ subject, seed: 1, known }, ({ events, finding, isDone }) => {
    // A finding keeps its identity until a worse one comes, because the user may be looking at its run.
    const isWorse = finding?.kind !== codeVerdictStore.getState()?.finding?.kind;
    update(isWorse ? { searchedEvents: events, finding } : { searchedEvents: events });
    if (!isDone) return;

    search.stop();
    if (finding === null || finding.kind === known?.kind) update({ phase: 'done' });
    else void runWork(finishWith(finding), { signal });
  });
  signal.addEventListener('abort', search.stop);
}

function* finishWith(found: CodeFinding): Work {
  update({ finding: yield* simplifyFinding(found), phase: 'done' });
}

// The next edit cancels the work, also while no verdict is in sight.
watchStore(appStore, ({ scenario }, before) => {
  const verdict = codeVerdictStore.getState();
  if (scenario === before.scenario || verdict === null || verdict.phase === 'done') return;
  if (isVerdictOn(verdict, scenario)) return;

  judging().controller.abort();
  codeVerdictStore.setState(null, true);
});
