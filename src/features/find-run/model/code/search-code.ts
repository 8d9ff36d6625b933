import { US_PER_SECOND } from '#base/time.ts';
import { runToCompletion, type Work } from '#base/work.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { RECOVERY_LIMIT_IN_TIMEOUTS } from '#engine/safety/healing.ts';
import { getLastActionUs } from '#engine/simulation/plan.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { alternateSearches } from '../alternate-searches.ts';
import type { FoundRun, SearchGoalPredicate } from '../moves.ts';
import { createVerdictSearch } from '../random.ts';
import { ClusterStallSearch } from '../stall-search.ts';
import { type CodeFinding, findFailure, hasCodeFailed, isAtLeast, pickWorse, type Stall } from './finding.ts';
import type { CodeSubject } from './subject.ts';

export interface CodeSearchTask {
  readonly subject: CodeSubject;
  readonly seed: number;
  /** What the stored runs have shown. They run apart, so that the worker does not need the script compiler. */
  readonly known: CodeFinding | null;
}

export interface CodeSearchProgress {
  readonly events: number;
  /** The worst finding so far, including the known one. */
  readonly finding: CodeFinding | null;
}

/** Interpreted code is slower than the engine, so it gets fewer events than a custom rule. */
export const CODE_SEARCH_BUDGET = { events: 200_000, eventsAfterStall: 40_000 };

const isUnsafe: SearchGoalPredicate = (_, violations) => violations.length > 0;
const isUnsafeOrCrashes: SearchGoalPredicate = (run, violations) => violations.length > 0 || hasCodeFailed(run);

/** Searches random runs for something worse than what is known. The same task gives the same result. */
export function* searchCode(task: CodeSearchTask): Work<CodeSearchProgress, () => CodeSearchProgress> {
  let progress: CodeSearchProgress = { events: 0, finding: task.known };
  if (!isAtLeast(progress.finding, 'crashes')) progress = yield* searchFor(isUnsafeOrCrashes, task, progress);
  if (progress.finding?.kind === 'crashes') progress = yield* searchFor(isUnsafe, task, progress);
  return progress;
}

function* searchFor(
  wanted: SearchGoalPredicate,
  { subject, seed }: CodeSearchTask,
  before: CodeSearchProgress,
): Work<CodeSearchProgress, () => CodeSearchProgress> {
  const base: Scenario = { raftlight: 1, servers: 3, ...subject };
  const spec = scenarioToSpec(base);
  const safety = createVerdictSearch(spec, { seed, wanted, more: { events: 5000, runs: 3 } });
  const stalls = isAtLeast(before.finding, 'stuck') ? null : new ClusterStallSearch(null, spec, seed);

  let { finding } = before;
  let lastRun: FoundRun | null = null;
  const report = (): CodeSearchProgress => {
    const run = safety.shortest?.foundRun ?? stalls?.progress.foundRun ?? null;
    if (run !== null && run !== lastRun) finding = pickWorse(before.finding, toFinding(base, run));
    lastRun = run;
    return { events: before.events + safety.progress.events + (stalls?.progress.events ?? 0), finding };
  };

  for (const _ of alternateSearches(safety, stalls, CODE_SEARCH_BUDGET)) yield report;
  return report();
}

/** A stall is shown this many election timeouts after the first command that it affects. */
const TIMEOUTS_OF_STALL = 2;

function toFinding(base: Scenario, { spec, step, harm, later = 0 }: FoundRun): CodeFinding | null {
  const scenario = canonicalScenario(mergeSpecIntoScenario(base, spec));
  if (harm === undefined) return runToCompletion(findFailure(scenario, step));

  // The cluster may stand still because its servers crash.
  const failure = runToCompletion(findFailure(scenario, Infinity, getLastActionUs(spec)));
  if (failure !== null) return failure;

  const firstCommandUs = getLastActionUs({ actions: spec.actions.slice(0, spec.actions.length - later + 1) });
  const run = openClusterRun(spec);
  while (run.advance(firstCommandUs + TIMEOUTS_OF_STALL * spec.electionTimeout.highUs));

  const stall: Stall =
    harm.kind === 'leftOut' ? { symptom: 'notApplied', servers: harm.servers } : { symptom: 'noCommit' };
  const waitedSeconds = Math.floor((RECOVERY_LIMIT_IN_TIMEOUTS * spec.electionTimeout.highUs) / US_PER_SECOND);
  return { kind: 'stuck', ...stall, waitedSeconds, scenario, step: run.step };
}
