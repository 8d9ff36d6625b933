import { useLayout } from '#page/layout/use-layout.ts';
import { lazyComponent } from '#page/loading/lazy-component.ts';
import { EventCard } from './event-card.tsx';

const CodeEventCard = lazyComponent(() => import('../code/code-event-card.tsx'));

/** The event card in its place below the debugger's tabs. Only the one below the code needs the interpreter. */
export default function DockedCard() {
  const { tabs, main } = useLayout();
  return (tabs ?? main).active === 'code' ? <CodeEventCard /> : <EventCard />;
}
