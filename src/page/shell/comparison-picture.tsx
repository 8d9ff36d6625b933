import type { Layout } from '../layout/layout.ts';
import { ErrorBoundary } from '../loading/error-boundary.tsx';
import { FeaturePane } from '../loading/feature-slot.tsx';
import { useAppState } from '../store/hooks.ts';
import { Footer } from './footer.tsx';
import { createFixedSlot, PaneRegion } from './panels.tsx';

/** Takes the place of the live picture while two what-ifs are compared outside the debugger. */
export default function ComparisonPicture({ layout }: { readonly layout: Layout }) {
  const { screen } = layout;
  const hasQuestion = useAppState((state) => state.whyNot !== null);

  return (
    <div className={`pane live live-${screen} live-comparison`}>
      <ErrorBoundary>
        <FeaturePane id="comparison" />
      </ErrorBoundary>
      {hasQuestion && screen !== 'projector' && (
        <div className="comparison-answer">
          <PaneRegion slot={createFixedSlot('details')} />
        </div>
      )}
      {screen !== 'projector' && <Footer layout={layout} />}
    </div>
  );
}
