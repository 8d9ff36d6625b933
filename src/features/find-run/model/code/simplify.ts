import type { Work } from '#base/work.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '#scenario/spec.ts';
import { writeCounterexample } from '../counterexample-script.ts';
import { minimizeRunForGoal } from '../minimize-run.ts';
import { type CodeFinding, findFailure, hasCodeFailed } from './finding.ts';
import { tryScript } from './scripts.ts';

const EVENTS_PER_BATCH = 50;
const MAX_EVENTS = 20_000;

/** Returns a violation or a crash in a plainer run: a script if one shows it, or else only the events that it needs. */
export function* simplifyFinding(finding: CodeFinding): Work<CodeFinding> {
  const { code, script } = finding.scenario;
  if (finding.kind === 'stuck' || finding.kind === 'slower' || code === undefined || script !== undefined)
    return finding;

  const shortest = yield* removeNeedlessEvents(finding);
  if (shortest.kind !== 'unsafe') return shortest;

  const written = yield* writeCounterexample({ ...shortest, invariant: shortest.violation.invariant });
  const scripted = written && (yield* tryScript(written.text, code));
  return scripted?.kind === 'unsafe' ? scripted : shortest;
}

function* removeNeedlessEvents(finding: CodeFinding): Work<CodeFinding> {
  const { kind, scenario, step } = finding;
  const search = minimizeRunForGoal({ spec: scenarioToSpec(scenario), step }, (run, violations) =>
    kind === 'unsafe' ? violations.length > 0 : hasCodeFailed(run),
  );
  while (!search.progress.isComplete && search.progress.events < MAX_EVENTS) {
    search.advance(EVENTS_PER_BATCH);
    yield;
  }

  const { foundRun } = search.progress;
  if (foundRun === null) return finding;

  // The shortened run loses and duplicates messages by its actions alone.
  const reliable = { ...scenario, network: { ...scenario.network, lossPercent: 0, duplicatePercent: 0 } };
  const shortened = yield* findFailure(mergeSpecIntoScenario(reliable, foundRun.spec), foundRun.step);
  return shortened?.kind === kind ? shortened : finding;
}
