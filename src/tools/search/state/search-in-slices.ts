import type { BackgroundJobHandle } from '../../../page/shared/background-job.ts';
import { createGoalChecker } from '../../../run/query/goal.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '../../../run/scenario/spec.ts';
import { SEARCH_METHODS } from '../model/methods.ts';
import { minimizeRunPreserving } from '../model/minimize-run.ts';
import type { FoundRun } from '../model/moves.ts';
import type { IncrementalSearch } from '../model/search.ts';
import {
  type FoundScenario,
  isMinimizationObjective,
  type SearchProgressReport,
  type SearchStrategyName,
  type SearchTask,
} from './task.ts';

/** The number of events tried between two checks of the clock. */
const EVENTS_PER_CLOCK_CHECK = 100;
const REPORT_INTERVAL_MS = 100;

export function runSearchInSlices(
  { way, ...task }: SearchTask & { readonly way: SearchStrategyName },
  sliceMs: number,
  onReport: (report: SearchProgressReport) => void,
): Required<BackgroundJobHandle> {
  const search = createSearch(way, task);
  let spentMs = 0;
  let lastReportMs = -Infinity;
  let timer = 0;
  const slice = (): void => {
    const beginMs = performance.now();
    let nowMs = beginMs;
    while (nowMs - beginMs < sliceMs && !search.progress.isComplete) {
      search.advance(EVENTS_PER_CLOCK_CHECK);
      nowMs = performance.now();
    }
    spentMs += nowMs - beginMs;
    const { isComplete } = search.progress;
    if (!isComplete) scheduleSlice(); // Schedule before reporting, because the callback may stop the search.
    if (isComplete || spentMs - lastReportMs >= REPORT_INTERVAL_MS) {
      lastReportMs = spentMs;
      onReport(buildReport(search, task, spentMs));
    }
  };
  const scheduleSlice = (): void => {
    timer = setTimeout(slice) as unknown as number;
  };
  const stop = (): void => clearTimeout(timer);
  scheduleSlice();
  return {
    stop,
    setPaused: (isPaused) => {
      stop();
      if (!isPaused && !search.progress.isComplete) scheduleSlice();
    },
  };
}

function createSearch(
  way: SearchStrategyName,
  { aim, scenario, step, breaking, known, seed }: SearchTask,
): IncrementalSearch {
  const spec = scenarioToSpec(scenario);
  if (way === 'needed' || isMinimizationObjective(aim))
    return minimizeRunPreserving({ spec, step }, isMinimizationObjective(aim) ? aim.kind : 'event');
  const { isReached: wanted, explains } = createGoalChecker(aim);
  const request = { spec, step, explains, wanted, breaking, seed, goesOn: aim.kind === 'anyRule' };
  if (way === 'otherRandom' && known !== undefined)
    return SEARCH_METHODS.otherRandom({ ...request, spec: scenarioToSpec(known), step: 0, breaking: null });
  return SEARCH_METHODS[way](request);
}

function buildReport({ progress }: IncrementalSearch, task: SearchTask, spentMs: number): SearchProgressReport {
  const { foundRun, ...counts } = progress;
  return {
    ...counts,
    spentMs,
    memory: getUsedHeapBytes(),
    found: foundRun === null ? null : toFoundScenario(foundRun, task),
  };
}

function toFoundScenario(
  { spec, step, moves, broken, harm, later = 0 }: FoundRun,
  { scenario }: SearchTask,
): FoundScenario {
  return {
    scenario: mergeSpecIntoScenario(scenario, spec),
    step,
    length: moves.length,
    broken: broken.map(({ invariant }) => invariant),
    harm,
    later,
  };
}

/** Returns null in browsers that do not expose the heap size. */
function getUsedHeapBytes(): number | null {
  const { memory } = performance as { readonly memory?: { readonly usedJSHeapSize: number } };
  return memory?.usedJSHeapSize ?? null;
}
