import type { Layout } from '../layout/layout.ts';
import { ErrorBoundary } from '../loading/error-boundary.tsx';
import { FeaturePane } from '../loading/feature-slot.tsx';
import { ActionBar } from '../menus/action-bar.tsx';
import { createFixedSlot, DebuggerButton, DebuggerPanes, PaneRegion } from './panels.tsx';

/** Takes the place of the live picture while two what-ifs are compared. */
export default function ComparisonPicture({ layout }: { readonly layout: Layout }) {
  const { screen, debugger: areas } = layout;
  const comparison = <FeaturePane id="comparison" />;

  return (
    <div className={`live live-${screen} live-comparison${areas === null ? '' : ' live-workbench'}`}>
      <ErrorBoundary>
        {areas === null ? comparison : <DebuggerPanes areas={areas} asks={null} story={comparison} />}
      </ErrorBoundary>
      {layout.hasComparisonAnswer && (
        <div className="comparison-answer">
          <PaneRegion slot={createFixedSlot('details')} />
        </div>
      )}
      {screen !== 'projector' && (
        <div className="live-foot">
          <ErrorBoundary>
            <ActionBar />
          </ErrorBoundary>
          {layout.hasDebuggerButton && <DebuggerButton />}
        </div>
      )}
    </div>
  );
}
