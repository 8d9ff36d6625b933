import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { findArrivalStep } from '../model/message-jumps.ts';
import { ShownStepContext } from './current-event.ts';
import EventCard from './event-card.tsx';

/** The card of the event in which a message has arrived. Shows its children if there is none. */
export default function ArrivalCard({ from, to, ordinal, children }: FeatureSlotProps['arrival']): ReactNode {
  const { timeline, step } = useDisplayedStep();
  const arrivalStep = useMemo(
    () => findArrivalStep(timeline, { from, to, ordinal }, step),
    [timeline, from, to, ordinal, step],
  );
  if (arrivalStep === null) return children;

  return (
    <ShownStepContext value={arrivalStep}>
      <EventCard />
    </ShownStepContext>
  );
}
