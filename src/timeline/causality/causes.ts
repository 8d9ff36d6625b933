import type { Fact, TraceEvent } from '#engine/cluster/types.ts';
import type { EventRef } from '#engine/simulation/types.ts';

/** Returns whether an event is the one that a cause refers to by its `find` key. */
function matchesCauseKey(event: TraceEvent, find: string): boolean {
  const fact: Fact = event.fact;
  switch (fact.type) {
    case 'MessageSent': {
      const { from, to, ordinal, copy } = fact.envelope;
      return find === `sent:${from}>${to}#${ordinal}.${copy}`;
    }
    case 'TimerSet':
      return find === `timer:${event.server}.${fact.timer}`;
    case 'WriteStarted':
      return find === `write:${event.server}.${fact.ordinal}`;
    default:
      return false;
  }
}

/**
 * Fills in the event index of each cause, looking it up in the causing step if necessary. Drops causes that have no
 * event because they predate the run, such as the messages of an explicit initial state.
 */
export function resolveCauses(
  events: readonly TraceEvent[],
  getEvents: (step: number) => readonly TraceEvent[],
): TraceEvent[] {
  const resolve = (cause: EventRef): EventRef | null => {
    const { step, i, find } = cause;
    if (i >= 0) return { step, i };
    if (find === undefined) return null;
    const found = getEvents(step)
      .filter((event) => matchesCauseKey(event, find))
      .pop();
    return found === undefined ? null : { step, i: found.i };
  };
  return events.map((event) => ({
    ...event,
    causes: event.causes.map(resolve).filter((cause) => cause !== null),
  }));
}
