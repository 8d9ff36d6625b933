import './debugger-column.css';
import { Activity, type ReactNode, useLayoutEffect, useRef } from 'react';
import { Icon } from '#picture/svg/icons.tsx';
import { getQueryScopeAt } from '#timeline/query-scan.ts';
import { Button } from '../controls/button.tsx';
import { TabList } from '../controls/tab-list.tsx';
import { useDisplayedStep } from '../hooks/displayed-step.ts';
import type { Layout, PaneSlot } from '../layout/layout.ts';
import { closePane, selectDebuggerTab, showListInStrip } from '../layout/panes.ts';
import { ErrorBoundary } from '../loading/error-boundary.tsx';
import { FeaturePane } from '../loading/feature-slot.tsx';
import { isEventRequested } from '../scene/narration.ts';
import { isAwaitingAnswer } from '../scene/quiz.ts';
import { useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';
import { type PaneId, STRIP_PANES } from '../store/view/pane-choice.ts';
import { createFixedSlot, PaneRegion, usePaneTitles } from './panels.tsx';

const PANEL_ID = 'debugger-panel';
const TABS_WITH_SUMMARY: readonly PaneId[] = ['spaceTime', 'details'];

interface Props {
  readonly layout: Layout;
  readonly tabs: PaneSlot;
  /** The headline, the answers and the cards of features. */
  readonly children: ReactNode;
}

/** The left side of the debugger's frame. Beside a script, it has only its tabs until the debugger is opened. */
export default function DebuggerColumn({ layout, tabs, children }: Props) {
  const { isDebugging, isComparison, hasHeadline } = layout;
  const { panes, active } = tabs;
  const { shell } = useTexts();
  const titles = usePaneTitles();
  const comparison = isComparison ? <FeaturePane id="comparison" /> : undefined;
  useReturnFromDetails(tabs);

  // The story's rows tell the run. A single event needs words of its own only once the user asks for it.
  const isAtEvent = useAppState(isEventRequested);
  const hasSummary = TABS_WITH_SUMMARY.includes(active) || (active === 'story' && isAtEvent);

  return (
    <div className="workbench">
      <div className="workbench-grid" data-headline={(hasHeadline && !isComparison) || undefined}>
        {!isComparison && <div className="workbench-words">{children}</div>}
        <TabList
          label={shell.views}
          tabs={panes.map((id) => ({ id, title: titles[id] }))}
          active={active}
          controls={PANEL_ID}
          onSelect={selectDebuggerTab}
        />
        {isDebugging && <FixedPart id="stepping" />}
        <div className="workbench-panel" id={PANEL_ID} role="tabpanel">
          {/* The story keeps its search and its open rows while another tab is in front. */}
          <Activity mode={active === 'story' ? 'visible' : 'hidden'}>
            <PaneRegion slot={createFixedSlot('story')} isMain content={comparison} />
          </Activity>
          {active !== 'story' && <PaneRegion slot={createFixedSlot(active)} isMain />}
        </div>
        {isDebugging && hasSummary && <FixedPart id="summary" />}
        {isDebugging && <ListStrip />}
      </div>
    </div>
  );
}

/** Has its place in the grid before its content has loaded. */
function FixedPart({ id }: { readonly id: 'stepping' | 'summary' }) {
  return (
    <div className={`workbench-${id}`}>
      <ErrorBoundary>
        <FeaturePane id={id === 'summary' ? 'eventSummary' : id} />
      </ErrorBoundary>
    </div>
  );
}

/** When the open details lose their subject, the tab that they covered returns. */
function useReturnFromDetails({ panes, active }: PaneSlot): void {
  const hasSubject = panes.includes('details');
  const previous = useRef(active);

  useLayoutEffect(() => {
    if (previous.current === 'details' && !hasSubject) closePane('details');
    previous.current = active;
  }, [active, hasSubject]);
}

/** Breakpoints and watches. One of them at a time opens upwards. */
function ListStrip() {
  const titles = usePaneTitles();
  const counts = {
    'list-breakpoints': useAppState((state) => state.breakpoints.length),
    'list-watches': useAppState((state) => state.watches.length + state.claims.length),
  };

  // The small protocols have no values to watch.
  const isRaft = useAppState((state) => state.scenario.lesson === undefined);
  const lists = STRIP_PANES.filter((list) => isRaft || list !== 'list-watches');
  const [open] = useAppState((state) => state.tabs).flatMap((name) => lists.filter((list) => list === name));

  return (
    <>
      <div className="workbench-strip">
        {isRaft && counts['list-watches'] > 0 && open !== 'list-watches' && <WatchValues />}
        {lists.map((list) => (
          <Button
            key={list}
            aria-expanded={list === open}
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => showListInStrip(list === open ? null : list)}
          >
            {titles[list]}
            {counts[list] > 0 && ` (${counts[list]})`}
            <Icon name="next" size={12} />
          </Button>
        ))}
      </div>
      {open !== undefined && <PaneRegion slot={createFixedSlot(open)} isMain />}
    </>
  );
}

/** The values of the watches at the cursor, unless they could answer an open question. */
function WatchValues() {
  const labels = useTexts().watches;
  const { timeline, step } = useDisplayedStep();
  const watches = useAppState((state) => state.watches);
  const isHidden = useAppState(isAwaitingAnswer);

  const scope = getQueryScopeAt(timeline, step);
  const text = watches
    .map(({ source, read }) => `${source} = ${isHidden ? '?' : labels.value(read(scope))}`)
    .join('; ');
  return <code className="workbench-watches">{text}</code>;
}
