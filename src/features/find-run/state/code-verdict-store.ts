import { isDeepEqual } from '#base/deep-equal.ts';
import { withProgress } from '#base/work.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { createPageStore, watchStore } from '#page/store/page-store.ts';
import { appStore, currentTimeline } from '#page/store/store.ts';
import type { Scenario } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { delay, runWork } from '#scheduler/run-work.ts';
import { pickWorse } from '../model/code/finding.ts';
import { concludeJudgement, type Judgement, type Judging, startJudgement, tryStoredRuns } from '../model/code/judge.ts';
import { type CodeSubject, getCodeSubject } from '../model/code/subject.ts';
import { startVerdictSearch } from './verdict-search.ts';

/** The verdict on the latest program. A finished one stays while the user looks at Raft, and is reused on return. */
export const codeVerdictStore = createPageStore<Judgement | null>(() => null);

const judging = pageState(() => ({ controller: new AbortController() }));

export function isVerdictOn(verdict: Judgement | null, scenario: Scenario): verdict is Judgement {
  return isDeepEqual(verdict?.subject, getCodeSubject(scenario));
}

/** Starts judging the current run's code, unless that is under way or done. */
export function requestCodeVerdict(): void {
  const state = appStore.getState();
  const subject = getCodeSubject(state.scenario);
  if (subject === null || isVerdictOn(codeVerdictStore.getState(), state.scenario)) return;

  judging().controller = new AbortController();
  codeVerdictStore.setState(startJudgement(subject), true);
  void judge(subject, toScenarioWithActions(state.scenario, currentTimeline(state)), judging().controller.signal);
}

function publish(judgement: Judgement): void {
  codeVerdictStore.setState(judgement, true);
}

/** Runs a part of the judging in time slices. Returns undefined if it is aborted. */
async function runAndPublish(work: Judging, signal: AbortSignal): Promise<Judgement | undefined> {
  const judgement = await runWork(withProgress(work, publish), { signal });
  if (judgement === undefined || signal.aborted) return undefined;

  publish(judgement);
  return judgement;
}

async function judge(subject: CodeSubject, ownRun: Scenario, signal: AbortSignal): Promise<void> {
  // The edit itself renders first.
  await delay();

  const stored = await runAndPublish(tryStoredRuns(subject, ownRun), signal);
  if (stored === undefined || stored.phase === 'done' || signal.aborted) return;

  let { finding } = stored;
  const search = startVerdictSearch(
    { subject, seed: 1, known: finding, observations: stored.observations },
    (progress) => {
      // A finding keeps its identity until a worse one comes, because the user may be looking at its run.
      finding = pickWorse(finding, progress.finding);
      publish({ ...stored, events: progress.events, finding });
      if (!progress.isDone) return;

      search.stop();
      void runAndPublish(concludeJudgement(stored, progress), signal);
    },
  );
  signal.addEventListener('abort', search.stop);
}

// The next edit cancels the work, also while no verdict is in sight.
watchStore(appStore, ({ scenario }, before) => {
  const verdict = codeVerdictStore.getState();
  if (scenario === before.scenario || verdict === null || verdict.phase === 'done') return;
  if (isVerdictOn(verdict, scenario)) return;

  judging().controller.abort();
  codeVerdictStore.setState(null, true);
});
