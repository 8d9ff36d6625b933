import { createContext, use } from 'react';
import type { HiddenValues } from '#analysis/questions/hidden-values.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { type TimelineStep, useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { useAppState } from '#page/store/hooks.ts';
import { findVisibleStep } from '#page/store/playback/stepping.ts';
import { getMessageName } from '#picture/messages/message-appearance.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import { findReceivedAt } from '#timeline/editing/move.ts';
import type { DebuggerTextContext } from '../texts/index.ts';

interface CurrentEvent extends TimelineStep {
  /** The selected event, or else the step's principal one. The start of a run has none. */
  readonly event: TraceEvent | null;
}

/** The event that a view is about, if that is not the cursor's. */
export const ShownStepContext = createContext<number | null>(null);

export function useCurrentEvent(): CurrentEvent {
  const { timeline, step: cursorStep } = useDisplayedStep();
  const shownStep = use(ShownStepContext);
  const step = useAppState((state) => shownStep ?? findVisibleStep(state, cursorStep, -1));
  const i = useAppState(({ selection }) =>
    selection?.kind === 'event' && selection.step === step ? selection.i : null,
  );

  if (step === 0) return { timeline, step, event: null };

  const events = timeline.eventsOf(step);
  return { timeline, step, event: i === null ? pickPrincipalEvent(events) : (events[i] ?? null) };
}

/** Says who receives which message in a step. Null if none arrives. */
export function describeArrival(
  { timeline, step }: TimelineStep,
  hidden: HiddenValues,
  { texts, name }: DebuggerTextContext,
): string | null {
  const received = findReceivedAt(timeline, step);
  if (received === undefined) return null;
  return texts.workbench.receives(
    name(received.to),
    getMessageName(received.message, texts, hidden),
    name(received.from),
  );
}
