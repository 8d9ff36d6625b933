import { defineSmallProtocol, type ProcessTurn, type ProtocolSetting, type SmallProtocol } from './process.ts';

/** The names of the events that have happened at this process. */
type EventsValues = { readonly events: readonly string[] };

/**
 * Processes that only have events, some of which send a message (Lamport 1978). The scenario defines the events; one
 * that it does not define still happens, under the requested name.
 */
export function namedEventsProtocol(setting: ProtocolSetting): SmallProtocol {
  return defineSmallProtocol<EventsValues>({
    fresh: () => ({ events: [] }),
    Received: (turn, { message }) => recordEvent(turn, String(message.values['arrival'])),
    OrderReceived: (turn, { order: { what, to: asked } }) => {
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
