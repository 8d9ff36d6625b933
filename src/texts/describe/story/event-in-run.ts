import { getGuaranteeCaveatsAt } from '#analysis/broken-rules/deviations.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { listStepFacts } from '#story/facts/step-facts.ts';
import { findStoryStep } from '#story/rows.ts';
import { findFault } from '#story/story-step.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { pickPrincipalEvent } from '../../principal.ts';
import type { Texts } from '../../texts.ts';
import type { EventText, HostNamer } from '../../types.ts';
import { describeEvent } from '../events/events.ts';
import { describeDifference } from './differences.ts';
import { describeFact } from './facts.ts';

/**
 * Describes an event with all that its run says about it. Where edited code departs from Raft, the step has none of
 * Raft's events, so its principal event tells the change of state and the difference.
 */
export function describeEventInRun(timeline: Timeline, event: TraceEvent, name: HostNamer, texts: Texts): EventText {
  const events = timeline.eventsOf(event.step);
  const text = describeEvent(event, name, texts, getGuaranteeCaveatsAt(timeline, event), events);
  if (timeline.spec.code === undefined || event.i !== pickPrincipalEvent(events)?.i) return text;

  const step = findStoryStep(timeline, event.step);
  if (step === undefined || step.host === null) return text;
  const isOnlyTrigger = event.fact.type === 'MessageReceived' || event.fact.type === 'TimerFired';
  // Raft's reason for a new role is about earlier steps too, such as those that did not reset the timer.
  if (step.difference === null && !isOnlyTrigger)
    return event.fact.type === 'RoleChanged' ? { ...text, ruling: null } : text;

  const context = { timeline, name, texts };
  const facts = findFault(step) === undefined ? listStepFacts(step, timeline) : [];
  const sentences = facts.length === 0 ? [text.sentence] : facts.map((fact) => describeFact(fact, context));
  if (step.difference !== null && !timeline.spec.code.isOwn)
    sentences.push(describeDifference(step.difference, name(step.host), context));
  return { title: text.title, sentence: sentences.join(texts.betweenSentences), ruling: null };
}
