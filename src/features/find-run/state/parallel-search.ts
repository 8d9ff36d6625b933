import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { createGoalChecker } from '#scenario/conditions/goal.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import type { BackgroundJobHandle } from '#scheduler/background-job.ts';
import { affectsLivenessOnly } from '../model/methods.ts';
import { pickBetterResult } from '../model/moves.ts';
import { cannotFindShorterRun } from '../model/search.ts';
import {
  type FoundScenario,
  isMinimizationObjective,
  type SearchObjective,
  type SearchProgressReport,
  type SearchStrategyName,
  type SearchTask,
} from './task.ts';

/** The page and the CLI use the same strategies and seed, so that they find the same runs. */

export const DEFAULT_SEARCH_SEED = 1;

/** Searches with a broken rule use a small cluster, because it has fewer and shorter runs to explore. */
const SMALL_CLUSTER_SIZE = 3;

/** Creates the task for a search in a new cluster that breaks this rule. */
export function createBrokenRuleSearchTask(breaking: BrokenRuleName, aim: SearchObjective): SearchTask {
  return { aim, breaking, seed: DEFAULT_SEARCH_SEED, scenario: emptyClusterScenario(SMALL_CLUSTER_SIZE), step: 0 };
}

/** The latest progress report of each search strategy. */
export type ReportsBySearchStrategy = { readonly [way in SearchStrategyName]?: SearchProgressReport };

/** Starts one search strategy in the background. */
export type SearchStrategyLauncher = (
  task: SearchTask & { readonly way: SearchStrategyName },
  onReport: (report: SearchProgressReport) => void,
) => BackgroundJobHandle;

/** Chooses at most two strategies, since most devices have at least two cores. */
function chooseStrategies({ aim, scenario, breaking }: SearchTask): readonly SearchStrategyName[] {
  if (isMinimizationObjective(aim)) return ['needed'];
  // The exhaustive search ends each run at its first violation. With a broken rule that may not be the requested one,
  // so it is then used only if any violation will do.
  const isRaft = breaking === null && (scenario.broken ?? []).length === 0 && scenario.rules === undefined;
  const triesAll =
    !affectsLivenessOnly(breaking) && createGoalChecker(aim).isAmongServers && (isRaft || aim.kind === 'anyRule');
  return ['random', triesAll ? 'exhaustive' : 'otherRandom'];
}

/** Runs the applicable strategies in parallel until stopped. `isDone` signals that no better result is expected. */
export function runSearchStrategiesInParallel(
  task: SearchTask,
  launch: SearchStrategyLauncher,
  onReport: (reports: ReportsBySearchStrategy, isDone: boolean) => void,
): Required<BackgroundJobHandle> {
  const strategies = chooseStrategies(task);
  const running = new Map<SearchStrategyName, BackgroundJobHandle>();
  let reports: ReportsBySearchStrategy = {};

  const start = (way: SearchStrategyName): void =>
    void running.set(
      way,
      launch({ ...task, way }, (report) => handleReport(way, report)),
    );

  const handleReport = (way: SearchStrategyName, report: SearchProgressReport): void => {
    reports = { ...reports, [way]: { ...report, found: reuseIfEqual(reports[way]?.found ?? null, report.found) } };
    const length = findBestFoundScenario(reports)?.length ?? Infinity;
    const hasTriedAll = !strategies.includes('exhaustive') || isExhaustiveSearchPointless(reports, length);
    // One completed random search is enough.
    const isComplete = [reports.random, reports.otherRandom, reports.needed].some((result) => result?.isComplete);
    const isDone = task.endsAtHarm === true ? hasReachedHarm(reports) : hasTriedAll && isComplete;
    if (!isDone && hasTriedAll && strategies.includes('exhaustive') && !running.has('otherRandom')) {
      running.get('exhaustive')?.stop();
      running.delete('exhaustive');
      start('otherRandom');
    }
    onReport(reports, isDone);
  };

  strategies.forEach(start);
  return {
    stop: () => {
      for (const { stop } of running.values()) stop();
    },
    setPaused: (isPaused) => {
      for (const { setPaused } of running.values()) setPaused?.(isPaused);
    },
  };
}

/** The exhaustive search finds a shortest run at once. The random one has to compare several. */
function hasReachedHarm({ random, exhaustive }: ReportsBySearchStrategy): boolean {
  return random?.isComplete === true || exhaustive?.found?.isFinal === true;
}

/** After the random search has finished, the exhaustive search gets this much extra time to find a shorter run. */
const GRACE_MS = 1000;

/** Whether continuing the exhaustive search is pointless. `length` is that of the best run so far. */
function isExhaustiveSearchPointless(reports: ReportsBySearchStrategy, length: number): boolean {
  const { exhaustive, random } = reports;
  // The exhaustive search cannot observe harm to clients.
  if (findBestFoundScenario(reports)?.harm !== undefined) return true;
  if (exhaustive === undefined) return false;
  return (
    cannotFindShorterRun(exhaustive, length) ||
    (random?.isComplete === true && exhaustive.spentMs >= random.spentMs + GRACE_MS)
  );
}

/** Keeps the previous object if a report's copy of the found run is equal, so that views do not re-render. */
function reuseIfEqual(before: FoundScenario | null, latest: FoundScenario | null): FoundScenario | null {
  return JSON.stringify(before) === JSON.stringify(latest) ? before : latest;
}

export function getElapsedSearchMs(reports: ReportsBySearchStrategy): number {
  return Math.max(0, ...Object.values(reports).map(({ spentMs }) => spentMs));
}

export function countRandomSearchEvents({ random, otherRandom }: ReportsBySearchStrategy): number {
  return (random?.events ?? 0) + (otherRandom?.events ?? 0);
}

/** Returns the best run from any strategy: one that shows harm if possible, and then the shortest. */
export function findBestFoundScenario(reports: ReportsBySearchStrategy): FoundScenario | null {
  const runs = Object.values(reports).flatMap(({ found }) => found ?? []);
  const final = runs.filter(({ isFinal }) => isFinal === true);
  return (final.length > 0 ? final : runs).reduce<FoundScenario | null>(
    (best, found) => pickBetterResult(best, found, ({ length }) => length),
    null,
  );
}
