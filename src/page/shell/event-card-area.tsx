import './event-card-area.css';
import { memo } from 'react';
import { useLayout } from '../layout/use-layout.ts';
import { ErrorBoundary } from '../loading/error-boundary.tsx';
import { FeaturePane } from '../loading/feature-slot.tsx';
import { StoreContext } from '../store/hooks.ts';
import { paneStore } from '../store/pane-store.ts';
import { NoticeArea } from './notice-area.tsx';

/** The place of the event card. Like the panes above it, the card shows a step two frames after the picture. */
export default memo(function EventCardArea() {
  const { tabs, main } = useLayout();
  return (
    <div className="event-card-area" data-below={(tabs ?? main).active}>
      <StoreContext value={paneStore}>
        <ErrorBoundary>
          <FeaturePane id="eventCard" />
        </ErrorBoundary>
      </StoreContext>
      <NoticeArea at={['eventCard']} />
    </div>
  );
});
