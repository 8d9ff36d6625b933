import type { TraceEvent } from '../../engine/cluster/types.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { findBrokenRulesAffectingStep } from '../../run/why-not/broken-rule-effects.ts';
import { getGuaranteeCaveatsAt } from '../../run/why-not/deviations.ts';
import type { Messages } from '../../texts/index.ts';
import { fillTemplate } from '../../texts/text.ts';
import type { DecisionExplanation, HostNamer } from '../../texts/types.ts';

/** The Details panel's explanation of why an event happened. */
export interface EventExplanation {
  readonly why: string;
  /** One sentence for each broken rule that affected the event. */
  readonly broken: readonly string[];
  readonly ruling: DecisionExplanation | null;
}

/**
 * Explains an event. A decision records the broken rule that overrode it; other broken rules are detected by replaying
 * the step without them.
 */
export function explainEvent(event: TraceEvent, timeline: Timeline, text: Messages, name: HostNamer): EventExplanation {
  const { sentence, ruling } = text.describe(event, name, getGuaranteeCaveatsAt(timeline, event));
  const decision = 'decision' in event.fact ? event.fact.decision : undefined;
  const others = findBrokenRulesAffectingStep(timeline, event.step)
    .filter((rule) => rule !== decision?.brokenBy)
    .map((rule) => fillTemplate(text.decisions.departures.differs, { label: text.brokenRules[rule] }));
  const own = ruling?.broken ?? null;
  return { why: ruling?.why ?? sentence, broken: own === null ? others : [own, ...others], ruling };
}
