import type { Job } from '#base/job.ts';
import { breaksGuarantee } from '#languages/driver/model/guarantees.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import type { RuleSources } from '#story/custom-rules.ts';
import { type ScriptedCounterexample, writeCounterexample } from './counterexample-script.ts';
import { createVerdictSearch } from './random.ts';
import { replaceNoOps } from './readable.ts';
import { type RuleVerdict, SEARCHED_CLUSTER_SIZES } from './rule-verdict.ts';

/** Returns the script that shows a verdict: the stored one that led to it, or one written for an unsafe run. */
export function* writeVerdictScript(verdict: RuleVerdict): Job<ScriptedCounterexample | null> {
  if ('step' in verdict && verdict.stored !== undefined) return verdict.stored;
  if (verdict.kind !== 'unsafe') return null;
  const { scenario, step, violation } = verdict;
  const script = yield* writeCounterexample({ scenario, step, invariant: violation.invariant });
  return script ?? (yield* writeOtherRun(scenario.rules ?? {}));
}

const MAX_EVENTS = 60_000;
const MAX_RUNS = 4;
const EVENTS_PER_BATCH = 100;

/**
 * Searches with other seeds for a counterexample that can be written as a script. Some runs depend on what no script
 * can say.
 */
function* writeOtherRun(rules: RuleSources): Job<ScriptedCounterexample | null> {
  const base: Scenario = { raftlight: 1, servers: SEARCHED_CLUSTER_SIZES[0], rules };
  let eventsLeft = MAX_EVENTS;

  for (let seed = 1; seed <= MAX_RUNS; seed++) {
    const search = createVerdictSearch(scenarioToSpec(base), {
      seed,
      wanted: breaksGuarantee,
      finish: ({ foundRun }) => replaceNoOps(foundRun, breaksGuarantee),
    });
    while (search.shortest === null && search.progress.events < eventsLeft) {
      search.advance(EVENTS_PER_BATCH);
      yield;
    }
    if (search.shortest === null) return null;

    const { spec, step } = search.shortest.foundRun;
    const script = yield* writeCounterexample({ scenario: mergeSpecIntoScenario(base, spec), step });
    if (script !== null) return script;
    eventsLeft -= search.progress.events;
  }
  return null;
}
