import { getGuaranteeCaveatsAt } from '#analysis/broken-rules/deviations.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { findStepLead } from '#story/facts/row-facts.ts';
import { listStepFacts } from '#story/facts/step-facts.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { findStoryStep } from '#story/rows.ts';
import { findFault, type StoryStep } from '#story/story-step.ts';
import { isSteeredStep } from '#timeline/scaffolding.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { pickPrincipalEvent } from '../../principal.ts';
import type { Texts } from '../../texts.ts';
import type { EventText, HostNamer } from '../../types.ts';
import type { EventInRole } from '../events/event-context.ts';
import { describeEvent } from '../events/events.ts';
import { withLogsOf } from './context.ts';
import { describeDifference } from './differences.ts';
import { describeFact } from './facts.ts';
import { describeLead, refersToArrival } from './headline.ts';

/**
 * Describes an event with all that its run says about it. Where edited code departs from Raft, the step has none of
 * Raft's events, so its principal event tells the change of state and the difference.
 */
export function describeEventInRun(timeline: Timeline, event: TraceEvent, name: HostNamer, texts: Texts): EventText {
  const retell = isSteeredStep(timeline, event.step) ? asUnforced : (same: TraceEvent) => same;
  const events = timeline.eventsOf(event.step).map(retell);
  const text = describeEvent(
    withRole(timeline, retell(event)),
    name,
    texts,
    getGuaranteeCaveatsAt(timeline, event),
    events,
  );
  const fact = findEventLead(timeline, event);
  if (fact !== null) {
    const lead = describeLead(fact, { timeline, name, texts });
    const title = lead.main.slice(0, -texts.fullStop.length);
    const told = [lead.main, lead.reason ?? []].flat().join(texts.betweenSentences);
    // A sentence that begins with the same words goes on to explain them.
    return { title, sentence: text.sentence.startsWith(title) && text.sentence !== lead.main ? text.sentence : told };
  }

  const step = findEditedStep(timeline, event);
  if (step === null || step.host === null || !isToldByItsStep(event, step)) return text;

  const context = withLogsOf([step], { timeline, name, texts });
  const facts = findFault(step) === undefined ? listStepFacts(step, timeline) : [];
  const sentences = facts.length === 0 ? [text.sentence] : facts.map((each) => describeFact(each, context));
  if (step.difference !== null && timeline.spec.code?.isOwn === false)
    sentences.push(describeDifference(step.difference, name(step.host), context));
  return { title: text.title, sentence: sentences.join(texts.betweenSentences) };
}

/** Returns the fact that a step's principal event leads with. Null for another event, or if no row tells an effect. */
export function findEventLead(timeline: Timeline, event: TraceEvent): StoryFact | null {
  const { spec } = timeline;
  if (!hasKnownHandlers(spec) || isSmallProtocol(spec) || !isPrincipal(timeline, event)) return null;

  const fact = findStepLead(timeline, event.step);
  return fact === undefined || fact.kind === 'receives' || refersToArrival(fact) ? null : fact;
}

function isPrincipal(timeline: Timeline, { step, i }: TraceEvent): boolean {
  return i === pickPrincipalEvent(timeline.eventsOf(step))?.i;
}

export function withRole({ laneChanges }: Timeline, event: TraceEvent): EventInRole {
  const change = laneChanges.findLast(({ address, step }) => address === event.server && step <= event.step);
  return { ...event, role: change?.role };
}

/**
 * Clears an event's `byHand` flag. The timers that a steering command fires and the messages that it delivers are its
 * own device, and not the user's.
 */
function asUnforced(event: TraceEvent): TraceEvent {
  return 'byHand' in event.fact ? { ...event, fact: { ...event.fact, byHand: false } } : event;
}

/** Returns the event's step if it is the principal event of a server that runs edited code. */
export function findEditedStep(timeline: Timeline, event: TraceEvent): StoryStep | null {
  if (timeline.spec.code === undefined || !isPrincipal(timeline, event)) return null;

  const step = findStoryStep(timeline, event.step);
  return step === undefined || step.host === null ? null : step;
}

export function isToldByItsStep({ fact }: TraceEvent, { difference }: StoryStep): boolean {
  return difference !== null || fact.type === 'MessageReceived' || fact.type === 'TimerFired';
}
