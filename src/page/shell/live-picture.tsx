import './live-picture.css';
import { type CSSProperties, Fragment, type TouchEvent, useRef, useSyncExternalStore } from 'react';
import { listLogRows } from '../../picture/figure/log-facts.ts';
import { LegendButton } from '../cluster/legend-button.tsx';
import { ActionBar } from '../commands/action-bar.tsx';
import { ErrorBoundary } from '../controls/error-boundary.tsx';
import { lazyComponent } from '../controls/lazy-component.ts';
import { ToolSlot } from '../controls/tool-slot.tsx';
import { QuestionAnswers } from '../headline/answers.tsx';
import { Headline } from '../headline/headline.tsx';
import { HeadlineActions, SceneBranchActions } from '../headline/headline-actions.tsx';
import { InvariantStatus } from '../headline/safety-rules.tsx';
import { navigateByArrowKey } from '../scene/presenting.ts';
import { getBesideBranch } from '../store/comparison.ts';
import { getWorldAtCursor, useAppState } from '../store/hooks.ts';
import { useIsWorkbenchOpen } from '../store/panels.ts';
import { isEmbedded, isPresentationMode } from '../store/store.ts';
import { useTools } from '../store/tool.ts';
import type { AppStore } from '../store/types.ts';
import {
  DebuggerButton,
  PanelSlot,
  type ScreenLayout,
  UnfoldTableButton,
  usePanelSlots,
  ViewTabs,
  WorkbenchPanels,
} from './panels.tsx';

const matchesMedia = (query: string): boolean => matchMedia(query).matches;

function getViewportLayout(): ScreenLayout {
  if (!matchesMedia('(min-height: 440px)') && matchesMedia('(min-width: 560px)')) return 'sideways';
  if (!matchesMedia('(min-width: 700px)')) return 'phone';
  return matchesMedia('(min-width: 1600px)') ? 'wide' : matchesMedia('(min-width: 1200px)') ? 'laptop' : 'tablet';
}

/** Logs with more entries than this take space from the cluster, and the full width of a 4:3 projector. */
const LONG_LOG_ENTRIES = 8;

function hasLongLogs(state: AppStore): boolean {
  return (
    state.scenario.beats !== undefined &&
    getWorldAtCursor(state).hosts.some(
      ({ state }) => state.kind === 'server' && state.raft.log.lastIndex > LONG_LOG_ENTRIES,
    )
  );
}

function onResize(listener: () => void): () => void {
  addEventListener('resize', listener);
  return () => removeEventListener('resize', listener);
}

interface Props {
  readonly layout?: ScreenLayout;
}

/**
 * The main view: the headline, the cluster, and the panels and answers beside it. Desktop, presentation, phone and
 * embedded modes all use it and differ only in font size and layout.
 */
export default function LivePicture({ layout: given }: Props) {
  const viewportLayout = useSyncExternalStore(onResize, getViewportLayout);
  const layout = given ?? viewportLayout;
  const isComparing = useAppState((state) => getBesideBranch(state) !== null);
  return isComparing ? <ComparisonPicture layout={layout} /> : <RunPicture layout={layout} />;
}

const ComparisonPicture = lazyComponent(() => import('./comparison-picture.tsx'));

function RunPicture({ layout }: Required<Props>) {
  const isTall = useSyncExternalStore(onResize, () => matchesMedia('(min-height: 600px)'));
  const isPresenting = useAppState(isPresentationMode);
  const [main = [], ...slots] = usePanelSlots(layout, isTall);
  const rows = useAppState((state) => listLogRows(getWorldAtCursor(state)).length);
  const areLogsLong = useAppState(hasLongLogs);
  const isSmall = layout === 'phone' || layout === 'sideways';
  const isWorkbench = useIsWorkbenchOpen() && !isSmall;
  const asks = <Asks hasActions={!isPresenting && isSmall} />;
  return (
    <div
      className={`live live-${layout}${isWorkbench ? ' live-workbench' : ''}`}
      data-slots={isWorkbench ? undefined : slots.length}
      data-long-logs={areLogsLong}
      style={{ '--rows': rows } as CSSProperties}
      {...useSwipe()}
    >
      <div className="live-head">
        <ErrorBoundary>
          <Headline />
          {!isPresenting && !isSmall && <HeadlineActions />}
          <ToolSlot at="head" />
        </ErrorBoundary>
      </div>
      {isWorkbench ? (
        <ErrorBoundary>
          <WorkbenchPanels asks={asks} />
        </ErrorBoundary>
      ) : (
        <>
          <PanelSlot views={main} isMain />
          {main.length === 1 && <UnfoldTableButton />}
          {asks}
          {slots.length > 0 && (
            <div className="live-panels">
              {slots.map((views) => (
                <PanelSlot key={views[0]} views={views} />
              ))}
            </div>
          )}
        </>
      )}
      {isSmall && main.length > 1 && <ViewTabs views={main} isMain />}
      <Foot isCompact={isPresenting || isSmall} />
    </div>
  );
}

/** The answers and the cards of tools. On small screens, the headline's buttons go here too. */
function Asks({ hasActions }: { readonly hasActions: boolean }) {
  return (
    <div className="live-asks">
      <ErrorBoundary>
        <AnswersOrTool />
        <SceneBranchActions />
        <ToolSlot at="card" />
        {hasActions && (
          <div className="live-more">
            <InvariantStatus />
            <HeadlineActions />
          </div>
        )}
      </ErrorBoundary>
    </div>
  );
}

function Foot({ isCompact }: { readonly isCompact: boolean }) {
  const areViewsGiven = useAppState((state) => isEmbedded(state) && state.view.panels !== undefined);
  return (
    <div className="live-foot">
      <ErrorBoundary>
        <ActionBar isCompact={isCompact} />
      </ErrorBoundary>
      {!isCompact && (
        <>
          <InvariantStatus />
          <LegendButton />
          {!areViewsGiven && <DebuggerButton />}
        </>
      )}
    </div>
  );
}

function AnswersOrTool() {
  const Wrapper = useTools().find(({ parts }) => parts?.answers)?.parts?.answers ?? Fragment;
  return (
    <Wrapper>
      <QuestionAnswers />
    </Wrapper>
  );
}

/** Minimum horizontal distance of a swipe, in px. */
const MIN_SWIPE_PX = 60;

/**
 * Swiping goes to the next or previous stop. Ignores touches on servers (drag), panels and a zoomed cluster (scroll).
 */
function useSwipe() {
  const start = useRef<{ readonly clientX: number; readonly clientY: number } | null>(null);
  return {
    onTouchStartCapture: ({ touches, target }: TouchEvent): void => {
      const excluded = '[data-server], .tab-list, .workbench, .region:not(.region-cluster), .region:has(.zoom-reset)';
      const isFree = touches.length === 1 && target instanceof Element && target.closest(excluded) === null;
      start.current = isFree ? (touches[0] ?? null) : null;
    },
    onTouchEndCapture: ({ changedTouches }: TouchEvent): void => {
      const from = start.current;
      const to = changedTouches[0];
      if (from === null || to === undefined) return;
      const deltaX = from.clientX - to.clientX;
      if (Math.abs(deltaX) > Math.max(MIN_SWIPE_PX, 2 * Math.abs(from.clientY - to.clientY)))
        navigateByArrowKey(deltaX > 0 ? 1 : -1);
    },
  };
}
