import { useStore } from 'zustand';
import { isDeepEqual } from '#base/deep-equal.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { createPageStore, watchStore } from '#page/store/page-store.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';
import { openRoute, toDemonstrationRoute } from '#page/store/view/route.ts';
import { createFeatureFieldAction } from '#page/store/view/view-actions.ts';
import { type BackgroundJobHandle, startBackgroundJob } from '#scheduler/background-job.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { runJob } from '#scheduler/run-job.ts';
import { writeFoundScript } from '../found-script.ts';
import type { PlayedCounterexample } from '../model/played-counterexample.ts';
import {
  createBrokenRuleSearchTask,
  DEFAULT_SEARCH_SEED,
  findBestFoundScenario,
  getElapsedSearchMs,
  type ReportsBySearchStrategy,
  runSearchStrategiesInParallel,
  type SearchStrategyLauncher,
} from './parallel-search.ts';
import { getScriptServerNames, type SearchObjective, type SearchTask } from './task.ts';

/** The selectable time limits of a search. */
export const SEARCH_TIME_LIMITS_SECONDS = [5, 30, 120] as const;
export type SearchTimeLimitSeconds = (typeof SEARCH_TIME_LIMITS_SECONDS)[number];

/**
 * Creates the task for a search from the current position or, with `breaking`, in a new cluster that breaks that rule.
 */
export function createSearchTask(state: AppState, aim: SearchObjective, breaking: BrokenRuleName | null): SearchTask {
  if (breaking !== null) return createBrokenRuleSearchTask(breaking, aim);
  const scenario = toScenarioWithActions(state.scenario, currentTimeline(state));
  const named = 'source' in aim ? { ...aim, servers: getScriptServerNames(scenario) } : aim;
  return { aim: named, breaking, seed: DEFAULT_SEARCH_SEED, scenario, step: state.cursor.step };
}

/** A request to search from the current position or, with `breaking`, in a new cluster that breaks that rule. */
export interface SearchPageRequest {
  readonly aim: SearchObjective;
  readonly breaking?: BrokenRuleName | undefined;
}

declare module '#page/store/view/view.ts' {
  interface PlaceView {
    /** It refers to the current position, so it is cleared when the user navigates away. */
    readonly searchRequest?: SearchPageRequest | undefined;
  }
}

/** Shows a search on the search page, or none. */
export const requestSearch = createFeatureFieldAction('searchRequest');

watchStore(appStore, ({ route }, before) => {
  if (route !== before.route) requestSearch(undefined);
});

/** Opens the search page and starts a search. */
export function openSearchPage(request: SearchPageRequest): void {
  closeDialog();
  openRoute('experiment', 'search');
  requestSearch(request);
}

export function openDemonstration(rule: BrokenRuleName): void {
  const { place, part } = toDemonstrationRoute(rule);
  closeDialog();
  openRoute(place, part);
}

/** The state of the search that runs in the page. */
export interface SearchSession {
  readonly task: SearchTask;
  readonly seconds: SearchTimeLimitSeconds;
  /** `writing`: the search is over, and its result is being written as a script. */
  readonly state: 'running' | 'resting' | 'writing' | 'ended';
  /** Whether the search was ended before its time was up or its methods were done. */
  readonly wasStopped: boolean;
  readonly reports: ReportsBySearchStrategy;
  /** Null until the search has ended, and if no script reproduces its result. */
  readonly script: PlayedCounterexample | null;
}

const searchSessionStore = createPageStore<{ readonly now: SearchSession | null }>(() => ({ now: null }));

export function useSearchSession(): SearchSession | null {
  return useStore(searchSessionStore, ({ now }) => now);
}

export function isSearching({ state }: SearchSession): boolean {
  return state === 'running' || state === 'resting';
}

/**
 * Searches with a broken rule get more time, because a violation is expected to exist. They end early once a short run
 * is found.
 */
export function getDefaultTimeLimit(task: SearchTask): SearchTimeLimitSeconds {
  const isRaft = listBrokenRules(task).length === 0 && task.scenario.rules === undefined;
  return SEARCH_TIME_LIMITS_SECONDS[isRaft ? 0 : 1];
}

export function listBrokenRules({ breaking, scenario }: SearchTask): readonly BrokenRuleName[] {
  return breaking === null ? (scenario.broken ?? []) : [breaking];
}

const background = pageState<{ job: BackgroundJobHandle | null }>(() => ({ job: null }));

/** Starts all applicable search methods in parallel in the background. */
export function beginSearch(task: SearchTask, seconds: SearchTimeLimitSeconds): void {
  background().job?.stop();
  searchSessionStore.setState({
    now: { task, seconds, state: 'running', wasStopped: false, reports: {}, script: null },
  });
  background().job = runSearchStrategiesInParallel(task, startSearchWorker, (reports, isDone) => {
    const { now } = searchSessionStore.getState();
    if (now === null || !isSearching(now)) return;
    searchSessionStore.setState({ now: { ...now, reports } });
    if (isDone || getElapsedSearchMs(reports) >= now.seconds * 1000) endSearch(false);
  });
}

/** Changes the time limit of the running search. */
export function setSearchTimeLimit(seconds: SearchTimeLimitSeconds): void {
  searchSessionStore.setState(({ now }) => ({ now: now && { ...now, seconds } }));
}

export function setSearchPaused(isPaused: boolean): void {
  const { now } = searchSessionStore.getState();
  if (now === null || !isSearching(now)) return;
  background().job?.setPaused?.(isPaused);
  searchSessionStore.setState({ now: { ...now, state: isPaused ? 'resting' : 'running' } });
}

/** Stops the search early, and keeps its results. */
export function stopSearch(): void {
  endSearch(true);
}

/** Stops the search, and writes its best run as a script, in time slices. */
function endSearch(wasStopped: boolean): void {
  const session = searchSessionStore.getState().now;
  if (session === null || !isSearching(session)) return;
  background().job?.stop();

  const now = { ...session, wasStopped };
  const found = findBestFoundScenario(now.reports);
  if (found === null) return searchSessionStore.setState({ now: { ...now, state: 'ended' } });

  const controller = new AbortController();
  background().job = { stop: () => controller.abort() };
  searchSessionStore.setState({ now: { ...now, state: 'writing' } });
  void runJob(writeFoundScript(now.task, found), { signal: controller.signal }).then((script) => {
    if (script !== undefined) searchSessionStore.setState({ now: { ...now, state: 'ended', script } });
  });
}

/** Shows the result of the latest search again if that had this task, as after Back. Otherwise begins the search. */
export function resumeOrBeginSearch(task: SearchTask): void {
  const { now } = searchSessionStore.getState();
  const hasResult = now !== null && findBestFoundScenario(now.reports) !== null;
  // Searching again changes the seed.
  if (!hasResult || !isDeepEqual({ ...now.task, seed: task.seed }, task)) beginSearch(task, getDefaultTimeLimit(task));
}

export function clearSearch(): void {
  background().job?.stop();
  searchSessionStore.setState({ now: null });
}

export const startSearchWorker: SearchStrategyLauncher = (task, onReport) => {
  const load = async () => (await import('./search-job.ts')).searchJob;
  return startBackgroundJob('search', () => loadWithRetry('rest', load), task, onReport);
};
