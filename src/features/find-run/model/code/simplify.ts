import type { Job } from '#base/job.ts';
import { weakMemoize } from '#base/memoize.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterRun } from '#engine/cluster/types.ts';
import { DeviationChecker } from '#languages/code/model/deviations/checker.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { writeCounterexample } from '../counterexample-script.ts';
import { minimizeRunForGoal } from '../minimize-run.ts';
import type { SearchGoalPredicate } from '../moves.ts';
import type { CodeFinding } from './finding.ts';
import { findFailure, hasCodeFailed } from './monitored-run.ts';
import type { ObservedDeviation } from './observations.ts';
import { tryScript } from './scripts.ts';

const EVENTS_PER_BATCH = 50;
const MAX_EVENTS = 20_000;

/** Returns a violation or a crash in a plainer run: a script if one shows it, or else only the events that it needs. */
export function* simplifyFinding(finding: CodeFinding): Job<CodeFinding> {
  const { code, script } = finding.scenario;
  if (finding.kind === 'stuck' || finding.kind === 'slower' || code === undefined || script !== undefined)
    return finding;

  const shortest = yield* shortenFinding(finding);
  if (shortest.kind !== 'unsafe') return shortest;

  const written = yield* writeCounterexample({ ...shortest, invariant: shortest.violation.invariant });
  const scripted = written && (yield* tryScript(written.text, code));
  return scripted?.kind === 'unsafe' ? scripted : shortest;
}

function* shortenFinding(finding: CodeFinding): Job<CodeFinding> {
  const { kind } = finding;
  const moment = yield* removeNeedlessEvents(finding, (run, violations) =>
    kind === 'unsafe' ? violations.length > 0 : hasCodeFailed(run),
  );

  const shortened = moment && (yield* findFailure(moment.scenario, moment.step));
  return shortened?.kind === kind ? shortened : finding;
}

/** Returns a forbidden step of the same kind in a run that has only the events that it needs. */
export function* simplifyDeviation(deviation: ObservedDeviation): Job<ObservedDeviation> {
  const { kind, scenario } = deviation;
  const revealed = scenario.script === undefined ? yield* replayUntilDeviation(scenario, deviation) : null;
  if (revealed === null) return deviation;

  const spec = scenarioToSpec(scenario);
  const start = openClusterRun(spec);
  const getChecker = weakMemoize((_: ClusterRun) => new DeviationChecker(spec, start));
  const moment = yield* removeNeedlessEvents({ scenario, step: revealed.step }, (run) =>
    getChecker(run)
      .observe(run)
      .some((other) => other.isForbidden && other.kind === kind),
  );

  const shortened = moment && (yield* replayUntilDeviation(moment.scenario, deviation));
  return shortened?.deviation ?? deviation;
}

/** Returns a run's first forbidden step of a kind, and the step that reveals it, which may be a later one. */
function* replayUntilDeviation(
  scenario: Scenario,
  { kind }: ObservedDeviation,
): Job<{ deviation: ObservedDeviation; step: number } | null> {
  const spec = scenarioToSpec(scenario);
  const run = openClusterRun(spec);
  const checker = new DeviationChecker(spec, run);

  while (run.step < MAX_EVENTS && run.advance()) {
    const found = checker.observe(run).find((other) => other.isForbidden && other.kind === kind);
    if (found !== undefined) return { deviation: { ...found, scenario }, step: run.step };
    yield;
  }
  return null;
}

type Moment = Pick<CodeFinding, 'scenario' | 'step'>;

function* removeNeedlessEvents({ scenario, step }: Moment, wanted: SearchGoalPredicate): Job<Moment | null> {
  const search = minimizeRunForGoal({ spec: scenarioToSpec(scenario), step }, wanted);
  while (!search.progress.isComplete && search.progress.events < MAX_EVENTS) {
    search.advance(EVENTS_PER_BATCH);
    yield;
  }

  const { foundRun } = search.progress;
  if (foundRun === null) return null;

  // The shortened run loses and duplicates messages by its actions alone.
  const reliable = { ...scenario, network: { ...scenario.network, lossPercent: 0, duplicatePercent: 0 } };
  return { scenario: mergeSpecIntoScenario(reliable, foundRun.spec), step: foundRun.step };
}
