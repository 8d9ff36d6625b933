import { EventCard } from '../event/event-card.tsx';
import { listVariablesShownInCode } from '../model/shown-changes.ts';
import { useTracedEvent } from './use-traced-event.ts';

/** The event card below the code, which does not repeat the changes that stand beside their lines. */
export default function CodeEventCard() {
  const { paths } = useTracedEvent();
  return <EventCard shownInCode={listVariablesShownInCode(paths)} />;
}
