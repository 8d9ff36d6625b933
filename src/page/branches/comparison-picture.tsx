import { ActionBar } from '../action-bar/action-bar.tsx';
import { ErrorBoundary } from '../shared/error-boundary.tsx';
import { DebuggerButton, type ScreenLayout } from '../shell/panels.tsx';
import ComparisonView from './comparison-view.tsx';

/** Takes the place of the live picture while two what-ifs are compared. */
export default function ComparisonPicture({ layout }: { readonly layout: ScreenLayout }) {
  const isSmall = layout === 'phone' || layout === 'sideways';
  return (
    <div className={`live live-${layout} live-comparison`}>
      <ErrorBoundary>
        <ComparisonView />
      </ErrorBoundary>
      {layout !== 'room' && (
        <div className="live-foot">
          <ErrorBoundary>
            <ActionBar isCompact={isSmall} />
          </ErrorBoundary>
          {!isSmall && <DebuggerButton />}
        </div>
      )}
    </div>
  );
}
