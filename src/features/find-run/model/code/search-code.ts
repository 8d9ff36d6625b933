import { type Job, runToCompletion, withProgress } from '#base/job.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { mergeSpecIntoScenario } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import type { FoundRun, SearchGoalPredicate } from '../moves.ts';
import { createVerdictSearch } from '../random.ts';
import { type CodeFinding, failsAsCluster, isAtLeast, pickWorse } from './finding.ts';
import { findFailure, hasCodeFailed } from './monitored-run.ts';
import { type Observations, toObservedSpec } from './observations.ts';
import { drawRandomTest, playIncidents, playRandomTest, shrinkStall } from './random-tests.ts';
import type { CodeSubject } from './subject.ts';

export interface CodeSearchTask {
  readonly subject: CodeSubject;
  readonly seed: number;
  /** What the stored runs have shown. They run apart, so that the worker does not need the script compiler. */
  readonly known: CodeFinding | null;
  readonly observations: Observations;
}

export interface CodeSearchProgress {
  readonly events: number;
  /** The worst finding so far, including the known one. */
  readonly finding: CodeFinding | null;
  readonly observations: Observations;
}

type CodeSearch = Job<CodeSearchProgress, () => CodeSearchProgress>;

/**
 * The number of events in a full search. Interpreted code is slower than the engine, so it gets fewer than a custom
 * rule.
 */
const FULL_BUDGET = { timedEvents: 66_000, chosenEvents: 134_000 };
/** What stalls or crashes may also be unsafe, which matters more. */
const BUDGET_AFTER_FAILURE = { timedEvents: 15_000, chosenEvents: 40_000 };
const EVENTS_PER_BATCH = 200;

export function getSearchBudget(finding: CodeFinding | null): typeof FULL_BUDGET {
  return failsAsCluster(finding) ? BUDGET_AFTER_FAILURE : FULL_BUDGET;
}

const isUnsafe: SearchGoalPredicate = (_, violations) => violations.length > 0;
const isUnsafeOrCrashes: SearchGoalPredicate = (run, violations) => violations.length > 0 || hasCodeFailed(run);

/** Searches random runs for something worse than what is known. The same task gives the same result. */
export function* searchCode(task: CodeSearchTask): CodeSearch {
  let progress = yield* searchTimedRuns(task);
  if (!isAtLeast(progress.finding, 'crashes')) progress = yield* searchEventOrders(isUnsafeOrCrashes, task, progress);
  if (progress.finding?.kind === 'crashes') progress = yield* searchEventOrders(isUnsafe, task, progress);
  return progress;
}

/** Plays random tests, which also show stalls and forbidden steps. */
function* searchTimedRuns({ subject, seed, known, observations }: CodeSearchTask): CodeSearch {
  let finding = known;
  let events = 0;
  const report = (): CodeSearchProgress => ({ events, finding, observations });
  const countEvent = (): typeof report => {
    events++;
    return report;
  };

  for (let number = 0; finding?.kind !== 'unsafe' && events < getSearchBudget(finding).timedEvents; number++) {
    const test = drawRandomTest(subject, seed, number);
    const play = failsAsCluster(finding) ? playIncidents : playRandomTest;

    let found = yield* withProgress(play(test, observations), countEvent);
    if (found?.kind === 'stuck') found = yield* withProgress(shrinkStall(test, found), countEvent);
    finding = pickWorse(finding, found);
  }
  return report();
}

/** Chooses each event itself, which reaches orders of events that timed faults hardly produce. */
function* searchEventOrders(
  wanted: SearchGoalPredicate,
  { subject, seed }: CodeSearchTask,
  before: CodeSearchProgress,
): CodeSearch {
  const { observations } = before;
  const base: Scenario = { raftlight: 1, servers: 3, code: subject.code, raft: subject.raft };
  const search = createVerdictSearch(toObservedSpec(base, observations), {
    seed,
    wanted,
    more: { events: 5000, runs: 3 },
  });
  const { chosenEvents } = getSearchBudget(before.finding);

  let { finding } = before;
  let lastRun: FoundRun | undefined;
  const report = (): CodeSearchProgress => ({ events: before.events + search.progress.events, finding, observations });
  const isOver = ({ events, foundRun, isComplete } = search.progress): boolean =>
    foundRun === null ? events >= chosenEvents : isComplete;

  while (!isOver()) {
    search.advance(EVENTS_PER_BATCH);

    const run = search.shortest?.foundRun;
    if (run !== undefined && run !== lastRun) {
      const scenario = canonicalScenario(mergeSpecIntoScenario(base, run.spec));
      finding = pickWorse(before.finding, runToCompletion(findFailure(scenario, run.step, Infinity, observations)));
    }
    lastRun = run;
    yield report;
  }
  return report();
}
