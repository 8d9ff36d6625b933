import { useStore } from 'zustand';
import { ActionBar } from '../commands/action-bar.tsx';
import { whyNotStore } from '../commands/why-not.ts';
import { ErrorBoundary } from '../controls/error-boundary.tsx';
import ComparisonView from '../debugger/comparison-view.tsx';
import { useIsWorkbenchOpen } from '../store/panels.ts';
import { DebuggerButton, PanelSlot, type ScreenLayout, WorkbenchPanels } from './panels.tsx';

/** Takes the place of the live picture while two what-ifs are compared. */
export default function ComparisonPicture({ layout }: { readonly layout: ScreenLayout }) {
  const isSmall = layout === 'phone' || layout === 'sideways';
  const isWorkbench = useIsWorkbenchOpen() && !isSmall;
  const hasAnswer = useStore(whyNotStore) !== null && !isWorkbench && layout !== 'room';
  const comparison = <ComparisonView />;
  return (
    <div className={`live live-${layout} live-comparison${isWorkbench ? ' live-workbench' : ''}`}>
      <ErrorBoundary>{isWorkbench ? <WorkbenchPanels asks={null} main={comparison} /> : comparison}</ErrorBoundary>
      {hasAnswer && (
        <div className="comparison-answer">
          <PanelSlot views={['details']} />
        </div>
      )}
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
