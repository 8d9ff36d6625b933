import { CUSTOM_RULE_NAMES, CUSTOM_RULES, type CustomRuleName } from '#engine/custom-rules/definitions.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { isQuietStep } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** A stop is about what has just happened or is about to, and an exchange among five servers takes about ten steps. */
const NEARBY_STEPS = 12;

/** Lists the changeable rules that servers decide by around a step, the nearest first. Heartbeats do not count. */
export function listNearbyRules(timeline: Timeline, step: number): CustomRuleName[] {
  if (isSmallProtocol(timeline.spec) || timeline.spec.recorded !== undefined) return [];
  const steps = Array.from({ length: NEARBY_STEPS }, (_, distance) => [step - distance, step + distance + 1])
    .flat()
    .filter((other) => other >= 1 && other <= timeline.steps && !isQuietStep(timeline, other));
  const names = steps.flatMap((other) => {
    // The earlier decisions of a step only lead up to its last one, as adopting the term does to a vote.
    const decided = timeline.eventsOf(other).flatMap(({ fact }) => {
      const { rule, outcome } = ('decision' in fact ? fact.decision : undefined) ?? {};
      // A candidate counts its votes at every step of an election. That is news only when it wins.
      if (rule === 'electionRule' && outcome === false) return [];
      return CUSTOM_RULE_NAMES.filter((name) => CUSTOM_RULES[name].decides === rule);
    });
    return decided.slice(-1);
  });
  return [...new Set(names)];
}
