import { EventPanel } from './event-panel.tsx';

/** The checks of the current event, whatever is selected. */
export default function CodePane() {
  return (
    <div className="inspector code-pane">
      <EventPanel />
    </div>
  );
}
