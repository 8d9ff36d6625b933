import type { Work } from '../../base/work.ts';
import { openClusterRun } from '../../engine/cluster/cluster.ts';
import { CUSTOM_RULE_NAMES } from '../../engine/custom-rules/definitions.ts';
import type { Violation } from '../../engine/safety/invariants.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '../scenario/spec.ts';
import type { Scenario } from '../scenario/types.ts';
import type { Counterexample } from '../story/counterexample-stories.ts';
import type { RuleSources } from '../story/custom-rules.ts';
import { breaksGuarantee, isGuaranteeViolation } from '../timeline/guarantees.ts';
import { type KnownCounterexample, tryKnownRun } from './known-runs.ts';
import type { ClientVisibleHarm, FoundRun } from './moves.ts';
import { createCustomRuleSearch } from './random.ts';
import { measureReadingCost, replaceNoOps } from './readable.ts';
import { findRuleDifference, type RuleDifference } from './rule-difference.ts';
import { ClusterStallSearch } from './stall-search.ts';

/** What is known about custom rules. `nothingFound` is no proof that they are correct. */
export type RuleVerdict =
  | ({ readonly kind: 'unsafe'; readonly violation: Violation } & Counterexample)
  /** `crashed`: the servers that stay down. Raft recovers without them. */
  | ({
      readonly kind: 'stuck';
      readonly harm: ClientVisibleHarm;
      readonly crashed: readonly Address[];
    } & Counterexample)
  | { readonly kind: 'sameAsRaft' }
  | { readonly kind: 'nothingFound'; readonly difference: RuleDifference };

export interface RuleSearchProgress {
  readonly events: number;
  /** The verdict if the search were stopped here. A counterexample only gets plainer, or turns from stuck to unsafe. */
  readonly verdict: RuleVerdict;
}

export interface RuleSearchOptions {
  readonly seed: number;
  /** Runs of Raft to try before any random one. */
  readonly knownRuns: readonly Scenario[];
}

export const SEARCHED_CLUSTER_SIZES = [3, 4, 5] as const;
/** Without a counterexample, the search gives up after this many events. */
export const RULE_SEARCH_EVENTS = 2_000_000;
/** A rule that gets stuck may also be unsafe, which matters more. That is searched for this much longer. */
const EVENTS_AFTER_STALL = 150_000;
const EVENTS_PER_BATCH = 200;
/** Stalls are easier to find than violations, so they get a third of the events. */
const SAFETY_SHARE = 2;

type RuleSearch = Work<RuleSearchProgress, () => RuleSearchProgress>;

/** Judges validated custom rules under basic Raft's settings. The same options give the same verdict. */
export function* judgeRules(rules: RuleSources, { seed, knownRuns }: RuleSearchOptions): RuleSearch {
  const [difference, ...others] = CUSTOM_RULE_NAMES.flatMap((name) => {
    const source = rules[name];
    return (source === undefined ? null : findRuleDifference(name, source)) ?? [];
  });
  if (difference === undefined) return { events: 0, verdict: { kind: 'sameAsRaft' } };
  const nothingFound = { kind: 'nothingFound', difference } as const;
  let best: KnownCounterexample | null = null;
  // Known runs begin in states that Raft reaches. Rules that make up for each other, such as a small quorum for votes
  // and a large one for commits, may never reach them.
  for (const run of others.length === 0 ? knownRuns : []) {
    const found = tryKnownRun(run, rules);
    if (found !== null && (best === null || found.cost < best.cost)) best = found;
    yield () => ({ events: 0, verdict: nothingFound });
  }
  if (best === null) return yield* searchRandomRuns(rules, seed, nothingFound);
  const { scenario, violation } = best;
  return { events: violation.step, verdict: { kind: 'unsafe', violation, scenario, step: violation.step } };
}

function* searchRandomRuns(rules: RuleSources, seed: number, nothingFound: RuleVerdict): RuleSearch {
  const base: Scenario = { raftlight: 1, servers: SEARCHED_CLUSTER_SIZES[0], rules };
  const spec = scenarioToSpec(base);
  const safety = createCustomRuleSearch(spec, {
    seed,
    wanted: breaksGuarantee,
    finish: ({ foundRun }) => replaceNoOps(foundRun, breaksGuarantee),
    cost: (run) => measureReadingCost(run, rules),
  });
  const stalls = new ClusterStallSearch(null, spec, seed);
  const report = (): RuleSearchProgress => ({
    events: safety.progress.events + stalls.progress.events,
    verdict:
      toUnsafeVerdict(base, safety.progress.foundRun) ?? toStuckVerdict(base, stalls.progress.foundRun) ?? nothingFound,
  });

  let limit = RULE_SEARCH_EVENTS;
  for (;;) {
    const { events, foundRun, isComplete } = safety.progress;
    const stalled = stalls.progress;
    if (stalled.foundRun !== null) limit = Math.min(limit, events + stalled.events + EVENTS_AFTER_STALL);
    if (foundRun === null && events + stalled.events >= limit) return report();

    if (foundRun !== null && isComplete) return report();

    const isStallsTurn = foundRun === null && stalled.foundRun === null && SAFETY_SHARE * stalled.events < events;
    (isStallsTurn ? stalls : safety).advance(EVENTS_PER_BATCH);
    yield report;
  }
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
