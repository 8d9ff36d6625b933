import type { Job } from '#base/job.ts';
import { breaksGuarantee, isGuaranteeViolation } from '#languages/driver/model/guarantees.ts';
import { createGoalChecker } from '#scenario/conditions/goal.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '#scenario/spec.ts';
import type { UpdateBuilder } from '#scheduler/background-job.ts';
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

/** The number of events tried between two yields. */
const EVENTS_PER_BATCH = 100;

/** The background job that runs one search strategy until nothing is left to try. */
export function* searchJob({
  way,
  ...task
}: SearchTask & { readonly way: SearchStrategyName }): Job<
  UpdateBuilder<SearchProgressReport>,
  UpdateBuilder<SearchProgressReport>
> {
  const search = createSearch(way, task);
  const report = (spentMs: number): SearchProgressReport => buildReport(search, task, spentMs);
  while (!search.progress.isComplete) {
    search.advance(EVENTS_PER_BATCH);
    yield report;
  }
  return report;
}

function createSearch(
  way: SearchStrategyName,
  { aim, scenario, step, breaking, known, seed, endsAtHarm = false }: SearchTask,
): IncrementalSearch {
  const spec = scenarioToSpec(scenario);
  if (way === 'needed' || isMinimizationObjective(aim))
    return minimizeRunPreserving({ spec, step }, isMinimizationObjective(aim) ? aim.kind : 'event');
  const { isReached: wanted, explains } = createGoalChecker(aim);
  const request = { spec, step, explains, wanted, breaking, seed, goesOn: aim.kind === 'anyRule' && !endsAtHarm };
  // The other strategy looks for any violation, in case the harm is out of reach.
  if (way === 'random' && endsAtHarm) return SEARCH_METHODS.random({ ...request, wanted: breaksGuarantee });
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
  { scenario, endsAtHarm }: SearchTask,
): FoundScenario {
  return {
    scenario: mergeSpecIntoScenario(scenario, spec),
    step,
    length: moves.length,
    broken: broken.map(({ invariant }) => invariant),
    harm,
    later,
    isFinal: endsAtHarm === true && broken.some(isGuaranteeViolation),
  };
}

/** Returns null in browsers that do not expose the heap size. */
function getUsedHeapBytes(): number | null {
  const { memory } = performance as { readonly memory?: { readonly usedJSHeapSize: number } };
  return memory?.usedJSHeapSize ?? null;
}
