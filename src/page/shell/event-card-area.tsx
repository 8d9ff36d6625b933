import './event-card-area.css';
import { memo } from 'react';
import { ErrorBoundary } from '../loading/error-boundary.tsx';
import { FeaturePane } from '../loading/feature-slot.tsx';
import { StoreContext } from '../store/hooks.ts';
import { paneStore } from '../store/pane-store.ts';
import { NoticeArea } from './notice-area.tsx';

/** The place of the event card. Like the panes above it, the card shows a step two frames after the picture. */
export default memo(function EventCardArea() {
  return (
    <div className="event-card-area">
      <NoticeArea at="card" />
      <StoreContext value={paneStore}>
        <ErrorBoundary>
          <FeaturePane id="eventCard" />
        </ErrorBoundary>
      </StoreContext>
    </div>
  );
});
