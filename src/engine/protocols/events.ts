import { defineLessonProtocol, type LessonProtocol, type LessonSetting, type ProcessTurn } from './process.ts';

/** By name, the events that happened at this process. */
type EventsValues = { readonly events: readonly string[] };

/**
 * Processes that do nothing but have events, and tell each other of some (Lamport 1978). Which, the scenario says; an
 * event that it does not name happens all the same, under the name of what was asked for.
 */
export function namedEventsProtocol(setting: LessonSetting): LessonProtocol {
  return defineLessonProtocol<EventsValues>({
    fresh: () => ({ events: [] }),
    Received: (turn, { message }) => recordEvent(turn, String(message.values['arrival'])),
    Told: (turn, { order: { what, to: asked } }) => {
      const known = setting.events.find(({ name }) => name === what);
      const name = known?.name ?? what;
      const to = known?.to ?? asked;
      recordEvent(turn, name);
      if (to === null || to === turn.me) return;
      turn.send(to, known?.message ?? `from ${name}`, { arrival: known?.arrival ?? `${name}′` });
    },
  });
}

function recordEvent(turn: ProcessTurn<EventsValues>, name: string): void {
  turn.update({ events: [...turn.values.events, name] });
  turn.note('event', {}, name);
}
