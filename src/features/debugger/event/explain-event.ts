import { getGuaranteeCaveatsAt } from '#analysis/broken-rules/deviations.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { listUnusualArrivalFacts } from '#story/facts/step-facts.ts';
import { findStoryStep } from '#story/rows.ts';
import { explainEvent } from '#texts/describe/events/decisions.ts';
import { describeEventInRun, findEditedStep, isToldByItsStep } from '#texts/describe/story/event-in-run.ts';
import { describeFact } from '#texts/describe/story/facts.ts';
import type { Texts } from '#texts/texts.ts';
import type { ExplainedEvent, HostNamer } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { listDepartures } from './event-faults.ts';

/** Like `describeEventInRun`, and adds Raft's reason where that holds for the code that has run. */
export function explainEventInRun(
  timeline: Timeline,
  event: TraceEvent,
  name: HostNamer,
  texts: Texts,
): ExplainedEvent {
  const step = findEditedStep(timeline, event);
  // Raft's reason for a new role is about earlier steps too, such as those that did not reset the timer.
  const lacksReason = step !== null && (isToldByItsStep(event, step) || event.fact.type === 'RoleChanged');
  if (lacksReason) return { ...describeEventInRun(timeline, event, name, texts), ruling: null };

  return explainEvent(event, name, texts, getGuaranteeCaveatsAt(timeline, event), timeline.eventsOf(event.step));
}

/** Says what comes of a late, stale or duplicated message. Null for any other step. */
function describeUnusualArrival(timeline: Timeline, step: number, name: HostNamer, texts: Texts): string | null {
  // Under edited code the event's own sentence must show, since it names the difference from Raft.
  const arrival = hasKnownHandlers(timeline.spec) ? findStoryStep(timeline, step) : undefined;
  const facts = arrival === undefined ? [] : listUnusualArrivalFacts(arrival, timeline);
  return facts.map((fact) => describeFact(fact, { timeline, name, texts })).join(texts.betweenSentences) || null;
}

export interface EventReason {
  readonly title: string;
  /** What has decided this event, or how it goes against Raft. */
  readonly reason: string;
  /** What explains the reason. It is mostly the general rule, and may be empty. */
  readonly background: string;
  readonly isAgainstRaft: boolean;
}

const SENTENCE_END = /(?<=\.) |(?<=。)/;

export function describeReason(timeline: Timeline, event: TraceEvent, name: HostNamer, texts: Texts): EventReason {
  const { title, sentence, ruling } = explainEventInRun(timeline, event, name, texts);
  const departures = listDepartures(timeline, event.step, texts, name);
  if (departures.length > 0) {
    // The sentence of a decision that goes against Raft would say the same again.
    const background = ruling === null ? sentence : '';
    return { title, reason: departures.join(texts.betweenSentences), background, isAgainstRaft: true };
  }

  const explanation = ruling?.why ?? describeUnusualArrival(timeline, event.step, name, texts) ?? sentence;
  const [reason = ''] = explanation.split(SENTENCE_END, 1);
  return { title, reason, background: explanation.slice(reason.length).trim(), isAgainstRaft: false };
}
