import type { TraceEvent } from '#engine/cluster/types.ts';
import type { ProcessNote, ProcessValues } from '#engine/protocols/process.ts';
import type { ProcessEventKind } from '#engine/protocols/process-events.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { FigureInput } from '../figure-input.ts';

type Moment = Pick<FigureInput, 'timeline' | 'step'>;

/** What has happened stays in the picture for this many steps. */
const RECENT_STEPS = 60;
/** Events are replayed during a render, so no picture looks further back than this. */
const MAX_STEPS = 300;

export function listPastEvents({ timeline, step }: Moment, steps = MAX_STEPS): readonly TraceEvent[] {
  const past: TraceEvent[] = [];
  timeline.visitEvents(Math.max(1, step - steps), step, (_, events) => {
    past.push(...events);
  });
  return past;
}

/** Returns the events that a picture still shows. A crash clears it. */
export function listRecentEvents(moment: Moment): readonly TraceEvent[] {
  const recent = listPastEvents(moment, RECENT_STEPS);
  return recent.slice(recent.findLastIndex(({ fact }) => fact.type === 'Crashed') + 1);
}

/** Returns the events from the user's latest order on, or all of them if there is none. */
export function sinceLatestOrder(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const order = events.findLastIndex(({ fact }) => fact.type === 'OrderGiven');
  return events.slice(Math.max(0, order));
}

export interface ProcessEvent extends ProcessNote {
  readonly step: number;
  readonly process: Address;
}

export function listProcessEvents(events: readonly TraceEvent[], ...kinds: ProcessEventKind[]): ProcessEvent[] {
  return events.flatMap(({ fact, step, server }) =>
    fact.type === 'Did' && server !== null && kinds.includes(fact.deed) ? { ...fact, step, process: server } : [],
  );
}

/** Returns the losses of the messages of one kind. */
export function listLosses(events: readonly TraceEvent[], name: string, sender: Address): TraceEvent[] {
  return events.filter(({ fact }) => {
    if (fact.type !== 'MessageLost') return false;
    const { from, message } = fact.envelope;
    return from === sender && message.type === 'Telling' && message.name === name;
  });
}

/** Returns what a process remembered before its latest crash, which is nothing if it has never crashed. */
export function getValuesBeforeCrash({ timeline, step }: Moment, address: Address): ProcessValues {
  const crash = timeline.laneChanges.findLast(
    (change) => change.address === address && change.state === 'down' && change.step <= step,
  );
  if (crash === undefined || crash.step === 0) return {};

  const state = timeline.worldAt(crash.step - 1).hosts.find((host) => host.address === address)?.state;
  return state?.kind === 'process' ? state.values : {};
}
