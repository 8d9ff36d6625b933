import type { Work } from '../../base/work.ts';
import { BROKEN_BY_CUSTOM_RULE, CUSTOM_RULE_NAMES } from '../../engine/custom-rules/definitions.ts';
import type { InvariantName, Violation } from '../../engine/safety/invariants.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '../scenario/spec.ts';
import type { Scenario } from '../scenario/types.ts';
import { listDecisionsAt, type StepDecision } from '../timeline/decisions.ts';
import { Timeline } from '../timeline/timeline.ts';
import type { ClientVisibleHarm, FoundRun } from './moves.ts';
import { createCustomRuleSearch } from './random.ts';
import { findRuleDifference, type RuleDifference } from './rule-difference.ts';
import { ClusterStallSearch } from './stall-search.ts';

export type RuleSources = NonNullable<Scenario['rules']>;

/** A run that shows what is wrong with a rule. Plain data. */
export interface RuleCounterexample {
  readonly scenario: Scenario;
  /** The step of the violation, or the one after which the cluster is stuck. */
  readonly step: number;
}

/** What is known about custom rules. `nothingFound` is no proof that they are correct. */
export type RuleVerdict =
  | ({ readonly kind: 'unsafe'; readonly violation: Violation } & RuleCounterexample)
  | ({ readonly kind: 'stuck'; readonly harm: ClientVisibleHarm } & RuleCounterexample)
  | { readonly kind: 'sameAsRaft' }
  | { readonly kind: 'nothingFound'; readonly difference: RuleDifference };

export interface RuleSearchProgress {
  readonly events: number;
  /** The verdict if the search were stopped here. A counterexample only gets shorter, or turns from stuck to unsafe. */
  readonly verdict: RuleVerdict;
}

/**
 * The guarantees of Figure 3 and those that clients rely on. The other invariants restate Raft's own rules, so a rule
 * can break them and still be safe: committing an old entry that every server stores is an example.
 */
const GUARANTEES: readonly InvariantName[] = [
  'electionSafety',
  'leaderAppendOnly',
  'logMatching',
  'leaderCompleteness',
  'stateMachineSafety',
  'committedStays',
  'acknowledgedStays',
  'linearizability',
];

export function isGuaranteeViolation({ invariant }: Violation): boolean {
  return GUARANTEES.includes(invariant);
}

const findBrokenGuarantee = (violations: readonly Violation[]): Violation | undefined =>
  violations.findLast(isGuaranteeViolation);

export const SEARCHED_CLUSTER_SIZES = [3, 4, 5] as const;
/** Without a counterexample, the search gives up after this many events. */
export const RULE_SEARCH_EVENTS = 2_000_000;
/** A rule that gets stuck may also be unsafe, which matters more. That is searched for this much longer. */
const EVENTS_AFTER_STALL = 150_000;
const EVENTS_PER_BATCH = 200;
/** Stalls are easier to find than violations, so they get a third of the events. */
const SAFETY_SHARE = 2;

/** Judges validated custom rules under basic Raft's settings. The same seed gives the same verdict. */
export function* judgeRules(rules: RuleSources, seed = 1): Work<RuleSearchProgress, () => RuleSearchProgress> {
  const [difference] = CUSTOM_RULE_NAMES.flatMap((name) => {
    const source = rules[name];
    return (source === undefined ? null : findRuleDifference(name, source)) ?? [];
  });
  if (difference === undefined) return { events: 0, verdict: { kind: 'sameAsRaft' } };
  const base: Scenario = { raftlight: 1, servers: SEARCHED_CLUSTER_SIZES[0], rules };
  const spec = scenarioToSpec(base);
  const safety = createCustomRuleSearch(spec, seed, (_, broken) => findBrokenGuarantee(broken) !== undefined);
  const stalls = new ClusterStallSearch(null, spec, seed);
  const report = (): RuleSearchProgress => ({
    events: safety.progress.events + stalls.progress.events,
    verdict: toVerdict(base, safety.progress.foundRun, stalls.progress.foundRun) ?? {
      kind: 'nothingFound',
      difference,
    },
  });
  let limit = RULE_SEARCH_EVENTS;
  for (;;) {
    const { events, foundRun, isComplete } = safety.progress;
    const stalled = stalls.progress;
    if (stalled.foundRun !== null) limit = Math.min(limit, events + stalled.events + EVENTS_AFTER_STALL);
    if (foundRun === null ? events + stalled.events >= limit : isComplete) return report();
    const isStallsTurn = foundRun === null && stalled.foundRun === null && SAFETY_SHARE * stalled.events < events;
    (isStallsTurn ? stalls : safety).advance(EVENTS_PER_BATCH);
    yield report;
  }
}

function toVerdict(base: Scenario, unsafe: FoundRun | null, stuck: FoundRun | null): RuleVerdict | null {
  const toCounterexample = ({ spec, step }: FoundRun): RuleCounterexample => ({
    scenario: mergeSpecIntoScenario(base, spec),
    step,
  });
  const violation = findBrokenGuarantee(unsafe?.broken ?? []);
  if (unsafe !== null && violation !== undefined) return { kind: 'unsafe', violation, ...toCounterexample(unsafe) };
  return stuck?.harm === undefined ? null : { kind: 'stuck', harm: stuck.harm, ...toCounterexample(stuck) };
}

export type RuleDeviation = StepDecision & { readonly step: number };

/** A stuck cluster may make its first wrong decision only after the counterexample's last event. */
const STEPS_SEARCHED_AFTER = 300;

/** Returns the first decision of a counterexample in which a custom rule differs from Raft's, or null. */
export function findFirstDeviation({ scenario, step: last }: RuleCounterexample): RuleDeviation | null {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: last + STEPS_SEARCHED_AFTER });
  for (let step = 1; step <= timeline.steps; step++) {
    const found = listDecisionsAt(timeline, step).find(({ decision }) => decision.brokenBy === BROKEN_BY_CUSTOM_RULE);
    if (found !== undefined) return { ...found, step };
  }
  return null;
}
