import { useEffect } from 'react';
import { useStore } from 'zustand';
import { isDeepEqual } from '#base/deep-equal.ts';
import { withProgress } from '#base/job.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { getCodeExercise } from '#page/store/current-run.ts';
import { useAppState } from '#page/store/hooks.ts';
import { createPageStore, watchStore } from '#page/store/page-store.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { DEFAULT_SWITCHES } from '#raft/switches.ts';
import type { Scenario } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { delay, runJob } from '#scheduler/run-job.ts';
import { pickWorse } from '../model/code/finding.ts';
import { concludeJudgement, type Judgement, type Judging, startJudgement, tryStoredRuns } from '../model/code/judge.ts';
import { type CodeSubject, getCodeSubject } from '../model/code/subject.ts';
import { startVerdictSearch } from './verdict-search.ts';

/** The verdict on the latest program. A finished one stays while the user looks at Raft, and is reused on return. */
export const codeVerdictStore = createPageStore<Judgement | null>(() => null);

const judging = pageState(() => ({ controller: new AbortController() }));

type JudgedRun = Pick<AppState, 'scenario' | 'source'>;

/**
 * Returns the code to judge, with its switches. An exercise is judged under the default switches, whatever its current
 * test sets.
 */
function getSubject(run: JudgedRun): CodeSubject | null {
  const subject = getCodeSubject(run.scenario);
  const suite = getCodeExercise(run);
  return subject === null || suite === undefined ? subject : { code: subject.code, raft: DEFAULT_SWITCHES, suite };
}

export function isVerdictOn(verdict: Judgement | null, run: JudgedRun): verdict is Judgement {
  return isDeepEqual(verdict?.subject, getSubject(run));
}

/** Returns what is known about the current run's code, and has it judged if necessary. */
export function useCodeVerdict(): Judgement | null {
  const scenario = useAppState((state) => state.scenario);
  const source = useAppState((state) => state.source);

  useEffect(() => requestCodeVerdict({ scenario, source }), [scenario, source]);
  return useStore(codeVerdictStore, (latest) => (isVerdictOn(latest, { scenario, source }) ? latest : null));
}

/** Starts judging the current run's code, unless that is under way or done. */
function requestCodeVerdict(run: JudgedRun): void {
  const state = appStore.getState();
  const subject = getSubject(run);
  if (subject === null || isVerdictOn(codeVerdictStore.getState(), run)) return;

  judging().controller.abort();
  judging().controller = new AbortController();
  codeVerdictStore.setState(startJudgement(subject), true);
  void judge(subject, toScenarioWithActions(state.scenario, currentTimeline(state)), judging().controller.signal);
}

function publish(judgement: Judgement): void {
  codeVerdictStore.setState(judgement, true);
}

/** Runs a part of the judging in time slices. Returns undefined if it is aborted. */
async function runAndPublish(work: Judging, signal: AbortSignal): Promise<Judgement | undefined> {
  const judgement = await runJob(withProgress(work, publish), { signal });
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
watchStore(appStore, (state, before) => {
  const verdict = codeVerdictStore.getState();
  if (
    (state.scenario === before.scenario && state.source === before.source) ||
    verdict === null ||
    verdict.phase === 'done'
  )
    return;
  if (isVerdictOn(verdict, state)) return;

  judging().controller.abort();
  codeVerdictStore.setState(null, true);
});
