import type { TraceEvent } from '../../engine/cluster/types.ts';
import type { LessonMoment } from '../figure/cluster.ts';

/** What has happened stays in the picture for this many steps. */
const RECENT_STEPS = 60;

/** Returns the events that a picture still shows. A crash clears it. */
export function listRecentEvents({ timeline, step }: LessonMoment): readonly TraceEvent[] {
  const recent: TraceEvent[] = [];
  timeline.visitEvents(Math.max(1, step - RECENT_STEPS), step, (_, events) => {
    recent.push(...events);
  });
  return recent.slice(recent.findLastIndex(({ fact }) => fact.type === 'Crashed') + 1);
}

/** Returns the events from the user's latest order on, or all of them if there is none. */
export function sinceLatestOrder(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const order = events.findLastIndex(({ fact }) => fact.type === 'OrderGiven');
  return events.slice(Math.max(0, order));
}
