import { getGuaranteeCaveatsAt } from '#analysis/broken-rules/deviations.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { explainEvent } from '#texts/describe/events/decisions.ts';
import { describeEventInRun, findEditedStep, isToldByItsStep } from '#texts/describe/story/event-in-run.ts';
import type { Texts } from '#texts/texts.ts';
import type { ExplainedEvent, HostNamer } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';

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
