import type { BrokenRuleName } from '../../../engine/broken-rules/broken-rules.ts';
import type { BackgroundJobHandle } from '../../../page/shared/background-job.ts';
import { createGoalChecker } from '../../../run/query/goal.ts';
import { emptyClusterScenario } from '../../../run/scenario/defaults.ts';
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

/** The page and the command line search in the same ways, so that each finds what the other one finds. */

export const DEFAULT_SEARCH_SEED = 1;

/** In a small cluster runs are short, and there are fewer of them. */
const SMALL_CLUSTER_SIZE = 3;

/** A search in a new cluster that breaks this rule. */
export function createBrokenRuleSearchTask(breaking: BrokenRuleName, aim: SearchObjective): SearchTask {
  return { aim, breaking, seed: DEFAULT_SEARCH_SEED, scenario: emptyClusterScenario(SMALL_CLUSTER_SIZE), step: 0 };
}

/** How far each way to search is. */
export type ReportsBySearchStrategy = { readonly [way in SearchStrategyName]?: SearchProgressReport };

/** Starts one way to search beside the caller. */
export type SearchStrategyLauncher = (
  task: SearchTask & { readonly way: SearchStrategyName },
  onReport: (report: SearchProgressReport) => void,
) => BackgroundJobHandle;

/** Two at once, as most devices have as many processors. */
function chooseStrategies({ aim, scenario, breaking }: SearchTask): readonly SearchStrategyName[] {
  if (isMinimizationObjective(aim)) return ['needed'];
  // Whoever tries all runs stops each at the first broken safety rule, and another one may be meant.
  const isRaft = breaking === null && (scenario.broken ?? []).length === 0;
  const triesAll =
    !affectsLivenessOnly(breaking) && createGoalChecker(aim).isAmongServers && (isRaft || aim.kind === 'anyRule');
  return ['random', triesAll ? 'exhaustive' : 'otherRandom'];
}

/** Searches in all ways at the same time, until it is stopped. `isDone`: nothing better is to be expected. */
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
    // One random search that has come to its end is enough.
    const isDone = hasTriedAll && [reports.random, reports.otherRandom, reports.needed].some((one) => one?.isComplete);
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

/** When the random runs have come to their end, the search through all runs has so much longer to find a shorter one. */
const GRACE_MS = 1000;

/** Whether it makes no sense to go on trying all runs. `length`: of the best run so far. */
function isExhaustiveSearchPointless(reports: ReportsBySearchStrategy, length: number): boolean {
  const { exhaustive, random } = reports;
  // Where all runs are tried, no harm to clients is seen.
  if (findBestFoundScenario(reports)?.harm !== undefined) return true;
  if (exhaustive === undefined) return false;
  return (
    cannotFindShorterRun(exhaustive, length) ||
    (random?.isComplete === true && exhaustive.spentMs >= random.spentMs + GRACE_MS)
  );
}

/** Each report comes with a copy of what was found. A run that is as before stays the same object, so that views draw it once. */
function reuseIfEqual(before: FoundScenario | null, latest: FoundScenario | null): FoundScenario | null {
  return JSON.stringify(before) === JSON.stringify(latest) ? before : latest;
}

export function getElapsedSearchMs(reports: ReportsBySearchStrategy): number {
  return Math.max(0, ...Object.values(reports).map(({ spentMs }) => spentMs));
}

export function countRandomSearchEvents({ random, otherRandom }: ReportsBySearchStrategy): number {
  return (random?.events ?? 0) + (otherRandom?.events ?? 0);
}

/** The best run that any way has found: one that shows harm, and among equals the shortest. */
export function findBestFoundScenario(reports: ReportsBySearchStrategy): FoundScenario | null {
  return Object.values(reports).reduce<FoundScenario | null>(
    (best, { found }) => pickBetterResult(best, found, ({ length }) => length),
    null,
  );
}
