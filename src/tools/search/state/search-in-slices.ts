import type { BackgroundJobHandle } from '../../../page/shared/background-job.ts';
import { createGoalChecker } from '../../../run/query/goal.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '../../../run/scenario/spec.ts';
import { METHODS } from '../model/methods.ts';
import type { FoundRun } from '../model/moves.ts';
import { onlyNeeded } from '../model/needed.ts';
import type { Search } from '../model/search.ts';
import { type FoundScenario, isShortening, type SearchReport, type SearchTask, type Way } from './task.ts';

/** So many events are tried between two looks at the clock. */
const EVENTS_BETWEEN_LOOKS = 100;
/** Progress is told so often, in milliseconds. */
const TOLD_EVERY_MS = 100;

export function searchInSlices(
  { way, ...task }: SearchTask & { readonly way: Way },
  sliceMs: number,
  tell: (report: SearchReport) => void,
): Required<BackgroundJobHandle> {
  const search = searchFor(way, task);
  let spentMs = 0;
  let toldMs = -Infinity;
  let timer = 0;
  const slice = (): void => {
    const beginMs = performance.now();
    let nowMs = beginMs;
    while (nowMs - beginMs < sliceMs && !search.progress.isComplete) {
      search.advance(EVENTS_BETWEEN_LOOKS);
      nowMs = performance.now();
    }
    spentMs += nowMs - beginMs;
    const { isComplete } = search.progress;
    if (!isComplete) go(); // before anything is told: who hears it may stop the search
    if (isComplete || spentMs - toldMs >= TOLD_EVERY_MS) {
      toldMs = spentMs;
      tell(reportOf(search, task, spentMs));
    }
  };
  const go = (): void => {
    timer = setTimeout(slice) as unknown as number;
  };
  const stop = (): void => clearTimeout(timer);
  go();
  return {
    stop,
    setPaused: (isResting) => {
      stop();
      if (!isResting && !search.progress.isComplete) go();
    },
  };
}

function searchFor(way: Way, { aim, scenario, step, breaking, known, seed }: SearchTask): Search {
  const spec = scenarioToSpec(scenario);
  if (way === 'needed' || isShortening(aim)) return onlyNeeded({ spec, step }, isShortening(aim) ? aim.kind : 'event');
  const { isReached: wanted, explains } = createGoalChecker(aim);
  const sought = { spec, step, explains, wanted, breaking, seed, goesOn: aim.kind === 'anyRule' };
  if (way === 'otherRandom' && known !== undefined)
    return METHODS.otherRandom({ ...sought, spec: scenarioToSpec(known), step: 0, breaking: null });
  return METHODS[way](sought);
}

function reportOf({ progress }: Search, task: SearchTask, spentMs: number): SearchReport {
  const { foundRun, ...counts } = progress;
  return { ...counts, spentMs, memory: memoryInUse(), found: foundRun === null ? null : foundScenario(foundRun, task) };
}

function foundScenario(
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

/** Only some browsers tell. */
function memoryInUse(): number | null {
  const { memory } = performance as { readonly memory?: { readonly usedJSHeapSize: number } };
  return memory?.usedJSHeapSize ?? null;
}
