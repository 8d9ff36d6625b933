import type { BrokenRuleName } from '../../../engine/broken-rules/broken-rules.ts';
import type { BackgroundJobHandle } from '../../../page/shared/background-job.ts';
import { createGoalChecker } from '../../../run/query/goal.ts';
import { emptyClusterScenario } from '../../../run/scenario/defaults.ts';
import { isHarmless } from '../model/methods.ts';
import { betterOf } from '../model/moves.ts';
import { isSettled } from '../model/search.ts';
import { type Aim, type FoundScenario, isShortening, type SearchReport, type SearchTask, type Way } from './task.ts';

/** The page and the command line search in the same ways, so that each finds what the other one finds. */

export const FIRST_SEED = 1;

/** In a small cluster runs are short, and there are fewer of them. */
const SMALL = 3;

/** A search in a new cluster that breaks this rule. */
export function taskWithout(breaking: BrokenRuleName, aim: Aim): SearchTask {
  return { aim, breaking, seed: FIRST_SEED, scenario: emptyClusterScenario(SMALL), step: 0 };
}

/** How far each way to search is. */
export type Reports = { readonly [way in Way]?: SearchReport };

/** Starts one way to search beside the caller. */
export type StartWay = (
  task: SearchTask & { readonly way: Way },
  tell: (report: SearchReport) => void,
) => BackgroundJobHandle;

/** Two at once, as most devices have as many processors. */
function waysTo({ aim, scenario, breaking }: SearchTask): readonly Way[] {
  if (isShortening(aim)) return ['needed'];
  // Whoever tries all runs stops each at the first broken safety rule, and another one may be meant.
  const isRaft = breaking === null && (scenario.broken ?? []).length === 0;
  const triesAll = !isHarmless(breaking) && createGoalChecker(aim).isAmongServers && (isRaft || aim.kind === 'anyRule');
  return ['random', triesAll ? 'exhaustive' : 'otherRandom'];
}

/** Searches in all ways at the same time, until it is stopped. `isDone`: nothing better is to be expected. */
export function searchAllWays(
  task: SearchTask,
  startWay: StartWay,
  tell: (reports: Reports, isDone: boolean) => void,
): Required<BackgroundJobHandle> {
  const ways = waysTo(task);
  const works = new Map<Way, BackgroundJobHandle>();
  let reports: Reports = {};
  const start = (way: Way): void =>
    void works.set(
      way,
      startWay({ ...task, way }, (report) => take(way, report)),
    );
  const take = (way: Way, report: SearchReport): void => {
    reports = { ...reports, [way]: { ...report, found: theSame(reports[way]?.found ?? null, report.found) } };
    const length = bestIn(reports)?.length ?? Infinity;
    const hasTriedAll = !ways.includes('exhaustive') || isEnough(reports, length);
    // One random search that has come to its end is enough.
    const isDone = hasTriedAll && [reports.random, reports.otherRandom, reports.needed].some((one) => one?.isComplete);
    if (!isDone && hasTriedAll && ways.includes('exhaustive') && !works.has('otherRandom')) {
      works.get('exhaustive')?.stop();
      works.delete('exhaustive');
      start('otherRandom');
    }
    tell(reports, isDone);
  };
  ways.forEach(start);
  return {
    stop: () => {
      for (const { stop } of works.values()) stop();
    },
    setPaused: (isResting) => {
      for (const { setPaused } of works.values()) setPaused?.(isResting);
    },
  };
}

/** When the random runs have come to their end, the search through all runs has so much longer to find a shorter one. */
const GRACE_MS = 1000;

/** Whether it makes no sense to go on trying all runs. `length`: of the best run so far. */
function isEnough(reports: Reports, length: number): boolean {
  const { exhaustive, random } = reports;
  // Where all runs are tried, no harm to clients is seen.
  if (bestIn(reports)?.harm !== undefined) return true;
  if (exhaustive === undefined) return false;
  return (
    isSettled(exhaustive, length) || (random?.isComplete === true && exhaustive.spentMs >= random.spentMs + GRACE_MS)
  );
}

/** Each report comes with a copy of what was found. A run that is as before stays the same object, so that views draw it once. */
function theSame(before: FoundScenario | null, now: FoundScenario | null): FoundScenario | null {
  return JSON.stringify(before) === JSON.stringify(now) ? before : now;
}

export function spentMsOf(reports: Reports): number {
  return Math.max(0, ...Object.values(reports).map(({ spentMs }) => spentMs));
}

export function randomEventsIn({ random, otherRandom }: Reports): number {
  return (random?.events ?? 0) + (otherRandom?.events ?? 0);
}

/** The best run that any way has found: one that shows harm, and among equals the shortest. */
export function bestIn(reports: Reports): FoundScenario | null {
  return Object.values(reports).reduce<FoundScenario | null>(
    (best, { found }) => betterOf(best, found, ({ length }) => length),
    null,
  );
}
