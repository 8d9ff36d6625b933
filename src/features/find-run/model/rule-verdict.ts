import type { Job } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { CUSTOM_RULE_NAMES } from '#engine/custom-rules/definitions.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { Address } from '#engine/simulation/types.ts';
import { breaksGuarantee, isGuaranteeViolation } from '#languages/driver/model/guarantees.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import type { RuleSources } from '#story/custom-rules.ts';
import { alternateSearches } from './alternate-searches.ts';
import type { ScriptedCounterexample } from './counterexample-script.ts';
import type { Counterexample } from './counterexample-stories.ts';
import type { ClientVisibleHarm, FoundRun } from './moves.ts';
import { createVerdictSearch } from './random.ts';
import { measureReadingCost, replaceNoOps } from './readable.ts';
import { findRuleDifference, type RuleDifference } from './rule-difference.ts';
import { ClusterStallSearch } from './stall-search.ts';

interface RuleCounterexample extends Counterexample {
  /** Present if the run is that of a stored script. */
  readonly stored?: ScriptedCounterexample;
}

/** What is known about custom rules. `nothingFound` is no proof that they are correct. */
export type RuleVerdict =
  | ({ readonly kind: 'unsafe'; readonly violation: Violation } & RuleCounterexample)
  /** `crashed`: the servers that stay down. Raft recovers without them. */
  | ({
      readonly kind: 'stuck';
      readonly harm: ClientVisibleHarm;
      readonly crashed: readonly Address[];
    } & RuleCounterexample)
  | { readonly kind: 'sameAsRaft' }
  | { readonly kind: 'nothingFound'; readonly difference: RuleDifference };

export interface RuleSearchProgress {
  readonly events: number;
  /** The verdict if the search were stopped here. A counterexample only gets plainer, or turns from stuck to unsafe. */
  readonly verdict: RuleVerdict;
}

export interface RuleSearchOptions {
  readonly seed: number;
  /** What `tryStoredScripts` has found. It runs apart, so that the worker does not need the script compiler. */
  readonly known: RuleVerdict | null;
}

export const SEARCHED_CLUSTER_SIZES = [3, 4, 5] as const;
/** Without a counterexample, the search gives up after this many events. */
export const RULE_SEARCH_EVENTS = 2_000_000;
const BUDGET = { events: RULE_SEARCH_EVENTS, eventsAfterStall: 150_000 };

type RuleSearch = Job<RuleSearchProgress, () => RuleSearchProgress>;

/** Judges validated custom rules under basic Raft's settings. The same options give the same verdict. */
export function* judgeRules(rules: RuleSources, { seed, known }: RuleSearchOptions): RuleSearch {
  const [difference] = listRuleDifferences(rules);
  if (difference === undefined) return { events: 0, verdict: { kind: 'sameAsRaft' } };
  if (known?.kind === 'unsafe') return { events: known.step, verdict: known };
  return yield* searchRandomRuns(rules, seed, known ?? { kind: 'nothingFound', difference });
}

/** Returns an example for each rule that is not the same as Raft's. */
export function listRuleDifferences(rules: RuleSources): RuleDifference[] {
  return CUSTOM_RULE_NAMES.flatMap((name) => {
    const source = rules[name];
    return (source === undefined ? null : findRuleDifference(name, source)) ?? [];
  });
}

/** `known` is the verdict so far. If that is a stall, only a violation is still searched for. */
function* searchRandomRuns(rules: RuleSources, seed: number, known: RuleVerdict): RuleSearch {
  const base: Scenario = { raftlight: 1, servers: SEARCHED_CLUSTER_SIZES[0], rules };
  const spec = scenarioToSpec(base);
  const safety = createVerdictSearch(spec, {
    seed,
    wanted: breaksGuarantee,
    finish: ({ foundRun }) => replaceNoOps(foundRun, breaksGuarantee),
    cost: (run) => measureReadingCost(run, rules),
  });
  const stalls = new ClusterStallSearch(null, spec, seed);
  const report = (): RuleSearchProgress => ({
    events: safety.progress.events + stalls.progress.events,
    verdict: toUnsafeVerdict(base, safety.progress.foundRun) ?? toStuckVerdict(base, stalls.progress.foundRun) ?? known,
  });

  for (const _ of alternateSearches(safety, known.kind === 'stuck' ? null : stalls, BUDGET)) yield report;
  return report();
}

function toUnsafeVerdict(base: Scenario, run: FoundRun | null): RuleVerdict | null {
  const violation = run?.broken.findLast(isGuaranteeViolation);
  if (run === null || violation === undefined) return null;
  return { kind: 'unsafe', violation, scenario: mergeSpecIntoScenario(base, run.spec), step: run.step };
}

function toStuckVerdict(base: Scenario, found: FoundRun | null): RuleVerdict | null {
  if (found?.harm === undefined) return null;
  const { spec, step, harm } = found;
  const run = openClusterRun(spec);
  while (run.step < step && run.advance());
  const crashed = run.hosts.filter(({ up }) => !up).map(({ address }) => address);
  return { kind: 'stuck', harm, crashed, scenario: mergeSpecIntoScenario(base, spec), step, isStuck: true };
}
