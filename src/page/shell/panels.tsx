import { type ComponentType, type ReactNode, useDeferredValue, useId, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { Icon } from '../../picture/marks/icons.tsx';
import { ClusterView } from '../cluster/cluster-view.tsx';
import { LogsView } from '../cluster/logs-view.tsx';
import { Button } from '../controls/button.tsx';
import { ErrorBoundary } from '../controls/error-boundary.tsx';
import { lazyComponent, preload } from '../controls/lazy-component.ts';
import { slideInFromRight, useEnterAnimation } from '../controls/motion.ts';
import { TabList } from '../controls/tab-list.tsx';
import { getSceneDiagram, useSceneDiagram } from '../scene/diagram-options.ts';
import { getTablePlacement } from '../scene/focus.ts';
import { getDisplayedQuestion } from '../scene/quiz.ts';
import { useAppState, useAppStateShallow } from '../store/hooks.ts';
import {
  bringPanelToFront,
  DEBUGGER_PANELS,
  isWorkbenchOpen,
  PANELS,
  type PanelId,
  panelOverridesStore,
  persistedOpenPanels,
  setPanelsOpen,
  setTableFolded,
  useIsWorkbenchOpen,
} from '../store/panels.ts';
import { getLastReachedStop } from '../store/scene-stops.ts';
import { appStore, isEmbedded, isPresentationMode, isRunLong } from '../store/store.ts';
import { useText } from '../store/text.ts';
import type { AppStore } from '../store/types.ts';

/** The layout for the available screen space. 'sideways' is a phone in landscape. */
export type ScreenLayout = 'wide' | 'laptop' | 'tablet' | 'phone' | 'sideways' | 'room';

type View = PanelId | 'cluster';

const ProcessesView = lazyComponent(() => import('../diagrams/processes-view.tsx'));

const isLesson = ({ scenario }: AppStore): boolean => scenario.lesson !== undefined;

/** Lessons show the state of their processes in place of the logs. */
function LogsOrProcesses() {
  return useAppState(isLesson) ? <ProcessesView /> : <LogsView />;
}

const Workbench = preload(lazyComponent(() => import('../debugger/debugger.tsx')));
const ListsPane = preload(lazyComponent(() => import('../debugger/lists-pane.tsx')));
const EventsView = lazyComponent(() => import('../debugger/events-view.tsx'));

/** A frame that asks for the events gets only those. A phone gets the other lists with them. */
function EventsOrLists() {
  return useIsWorkbenchOpen() ? <ListsPane /> : <EventsView />;
}

const VIEWS: { readonly [V in View]: ComponentType } = {
  cluster: ClusterView,
  picture: lazyComponent(() => import('../diagrams/picture-panel.tsx')),
  logs: LogsOrProcesses,
  spaceTime: preload(lazyComponent(() => import('../diagrams/space-time-view.tsx'))),
  events: EventsOrLists,
  details: preload(lazyComponent(() => import('../debugger/inspector.tsx'))),
  rules: lazyComponent(() => import('../debugger/summary-view.tsx')),
};

/** Maps the view names used in links and scenarios to views. */
const VIEWS_BY_LINK_NAME = new Map<string | undefined, View>([
  ['cluster', 'cluster'],
  ['logs', 'logs'],
  ['spacetime', 'spaceTime'],
  ['events', 'events'],
  ['inspector', 'details'],
]);

/** Returns the views requested by an embed link, at most two. */
function getEmbedViews(state: AppStore): View[] {
  return isEmbedded(state)
    ? (state.view.panels ?? []).flatMap((name) => VIEWS_BY_LINK_NAME.get(name) ?? []).slice(0, 2)
    : [];
}

/** Returns the view that the scene shows beside the cluster, or 'cluster' if it shows none. */
function getPrimaryView(state: AppStore): View {
  const { scenario } = state;
  const focus = VIEWS_BY_LINK_NAME.get(getLastReachedStop(state)?.focus?.view);
  if (focus !== undefined) return focus;
  if (getSceneDiagram(scenario) !== 'none') return 'picture';
  if (isLesson(state)) return (scenario.view?.stamps ?? 'none') === 'none' ? 'logs' : 'spaceTime';
  return getTablePlacement(state) === 'folded' ? 'cluster' : 'logs';
}

function offeredPanels(state: AppStore): readonly PanelId[] {
  if (isLesson(state)) return DEBUGGER_PANELS;
  return getSceneDiagram(state.scenario) === 'none' ? PANELS : ['picture', ...PANELS];
}

/** Presentation mode shows only the primary view or the unfolded table. The user's panels return afterwards. */
function getOpenPanels(state: AppStore, persisted = persistedOpenPanels.get()): PanelId[] {
  const { chosen } = panelOverridesStore.getState();
  const given = getEmbedViews(state);
  const wanted = given.length > 0 ? given : [getPrimaryView(state)];
  return offeredPanels(state).filter((panel) => {
    const isUnfolded = panel === 'logs' && chosen.logs === true && wanted.includes('cluster');
    if (isPresentationMode(state)) return wanted.includes(panel) || isUnfolded;
    return (
      chosen[panel] ??
      (wanted.includes(panel) || (!isEmbedded(state) && !state.firstVisit && persisted.includes(panel)))
    );
  });
}

function useOpenPanels(): readonly PanelId[] {
  const persisted = useSyncExternalStore(persistedOpenPanels.subscribe, persistedOpenPanels.get);
  useStore(panelOverridesStore);
  useSceneDiagram();
  return useAppStateShallow((state) => getOpenPanels(state, persisted));
}

/** Opens the given panels, or closes them if all are open. Closing the debugger keeps the run's primary view open. */
export function togglePanels(panels: readonly PanelId[]): void {
  const state = appStore.getState();
  const open = getOpenPanels(state);
  const isOpen = panels === DEBUGGER_PANELS ? isWorkbenchOpen(state) : panels.every((panel) => open.includes(panel));
  appStore.setState({ firstVisit: false });
  setPanelsOpen(panels, !isOpen);
  if (panels === DEBUGGER_PANELS && !isEmbedded(state)) panelOverridesStore.setState({ chosen: {} });
}

/** Panels that share a slot as tabs when more than two are open. */
const TAB_GROUPS: readonly (readonly PanelId[])[] = [
  ['picture', 'logs', 'spaceTime'],
  ['details', 'events', 'rules'],
];

/**
 * Returns the views in each slot of the layout. The first slot is the main one. With `canStack`, a phone
 * has the height for the table below the cluster.
 */
export function usePanelSlots(layout: ScreenLayout, canStack: boolean): readonly (readonly View[])[] {
  const open = useOpenPanels();
  const offered = useAppStateShallow(offeredPanels);
  const given = useAppStateShallow(getEmbedViews);
  const isPage = useAppState((state) => !isEmbedded(state) && !isPresentationMode(state));
  const tabs: readonly View[] = ['cluster', ...offered.filter((panel) => panel !== 'logs')];
  const activeTab = useActiveView(tabs);
  const placement = useAppState((state) => (isLesson(state) || given.length > 0 ? null : getTablePlacement(state)));
  const [main = 'cluster'] = given.includes('cluster') ? [] : given;
  const beside = open.filter((panel) => panel !== main);
  const isTableOnly = beside.join() === 'logs';
  if (placement === 'alone' && isTableOnly && (layout === 'phone' || layout === 'room')) return [['logs']];
  const isStacked =
    layout === 'phone' &&
    canStack &&
    placement !== null &&
    beside.every((panel) => panel === 'logs' || (isPage && panel !== 'picture'));
  if (isStacked) return getStackedSlots(beside, tabs, activeTab);
  if (layout === 'phone' || layout === 'sideways') return [[main, ...(isPage ? offered : beside)]];
  return getSideBySideSlots(main, beside);
}

/** Puts the table below the cluster. Tabs appear once another panel is open, which then takes the space of both. */
function getStackedSlots(open: readonly PanelId[], tabs: readonly View[], activeTab: View): (readonly View[])[] {
  const hasTabs = open.some((panel) => panel !== 'logs');
  const hasTable = open.includes('logs') && (!hasTabs || activeTab === 'cluster');
  return [hasTabs ? tabs : ['cluster'], ...(hasTable ? [['logs'] as const] : [])];
}

function getSideBySideSlots(main: View, beside: readonly PanelId[]): (readonly View[])[] {
  // The rules summary needs the full height, so it shares one tabbed slot with the other panel instead of being
  // stacked.
  if (beside.length === 2 && beside.includes('rules')) return [[main], beside];
  const tabGroups = beside.length > 2 ? TAB_GROUPS : beside.map((panel) => [panel]);
  const slots = tabGroups.map((panels) => panels.filter((panel) => beside.includes(panel)));
  return [[main], ...slots.filter((panels) => panels.length > 0)];
}

/** Returns the most recently requested view or, before any request, the one that the scene or its question needs. */
function useActiveView(views: readonly View[]): View {
  const latest = useStore(panelOverridesStore, (state) => state.latest);
  const needed = useAppState((state) => {
    if (views.length < 2) return undefined;
    const subject = getPrimaryView(state);
    const isNeeded = subject !== 'logs' || getDisplayedQuestion(state)?.json.tap !== undefined;
    return getEmbedViews(state)[0] ?? (isNeeded ? subject : undefined);
  });
  return [...latest, needed, ...views].flatMap((name) => views.filter((view) => view === name))[0] ?? 'cluster';
}

function useTitles(areShort = false): { readonly [V in View]: string } {
  const { shell, lessons, pictures, summary } = useText();
  const picture = useSceneDiagram();
  return {
    ...shell,
    ...(useAppState(isLesson) && { logs: lessons.processes }),
    ...(areShort && { spaceTime: shell.time }),
    rules: areShort ? summary.tab : summary.title,
    picture: picture === 'none' ? '' : (areShort ? pictures.tabs : pictures.names)[picture],
  };
}

interface SlotProps {
  readonly views: readonly View[];
  /** The main slot has no title, and its tabs are at the bottom. */
  readonly isMain?: boolean;
}

/** Brings back a server table that the scene or the viewer has folded away. */
export function UnfoldTableButton() {
  const { table } = useText();
  const isOpen = useOpenPanels().includes('logs');
  const isOffered = useAppState(
    (state) =>
      !isLesson(state) &&
      getEmbedViews(state).length === 0 &&
      (!isPresentationMode(state) || getPrimaryView(state) === 'cluster'),
  );
  if (isOpen || !isOffered) return null;
  return (
    <Button className="quiet unfold-table" onClick={() => setTableFolded(false)}>
      {table.unfold}
    </Button>
  );
}

/** A region that shows one of its views at a time. */
export function PanelSlot({ views, isMain = false }: SlotProps) {
  // In a long run, defer mounting the content to an interruptible render. Not during playback, whose updates would keep
  // interrupting it.
  const isReady = useDeferredValue(true, appStore.getState().playing || !isRunLong());
  const active = useActiveView(views);
  const title = useTitles()[active];
  const isInWorkbench = useIsWorkbenchOpen();
  const box = useEnterAnimation<HTMLElement>(isMain || isInWorkbench ? null : 'opened', slideInFromRight);
  const Content = VIEWS[active];
  return (
    <section ref={box} className={`region region-${active.toLowerCase()}`} aria-label={title}>
      {!isMain && (views.length > 1 ? <ViewTabs views={views} /> : <h3 className="region-title">{title}</h3>)}
      <div className="region-content" id={`view-${views[0]}`} role={views.length > 1 ? 'tabpanel' : undefined}>
        <ErrorBoundary key={active}>{isReady && <Content />}</ErrorBoundary>
      </div>
    </section>
  );
}

export function ViewTabs({ views, isMain = false }: SlotProps) {
  const titles = useTitles(isMain);
  return (
    <TabList
      label={useText().shell.views}
      tabs={views.map((id) => ({ id, title: titles[id] }))}
      active={useActiveView(views)}
      controls={`view-${views[0]}`}
      onSelect={bringPanelToFront}
    />
  );
}

/** Fills the areas of the workbench. A scene's own diagram and the rules summary are tabs while they are open. */
export function WorkbenchPanels({ asks, main }: { readonly asks: ReactNode; readonly main?: ReactNode }) {
  const open = useOpenPanels();
  const panes = {
    cluster: <PanelSlot views={['cluster']} />,
    servers: <PanelSlot views={open.includes('picture') ? ['picture', 'logs'] : ['logs']} />,
    time: <PanelSlot views={open.includes('rules') ? ['spaceTime', 'rules'] : ['spaceTime']} />,
    event: <PanelSlot views={['details']} />,
    lists: <ListsPane />,
  };
  return <Workbench panes={panes} asks={asks} main={main} />;
}

/** Toggles the workbench. Its arrow offers the panels that can also stand beside the cluster on their own. */
export function DebuggerButton() {
  const { shell, actionBar } = useText();
  const popover = useId();
  const titles = { ...useTitles(), picture: useTitles(true).picture };
  const open = useOpenPanels();
  const offered = useAppStateShallow(offeredPanels);
  const isOpen = useIsWorkbenchOpen();
  const single = offered.filter((panel) => (isOpen ? panel === 'rules' || panel === 'picture' : panel !== 'events'));
  return (
    <div className="action-group">
      <Button
        aria-pressed={isOpen}
        aria-keyshortcuts="P"
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => togglePanels(DEBUGGER_PANELS)}
      >
        {actionBar.debugger}{' '}
        <span aria-hidden="true">
          <kbd>P</kbd>
        </span>
      </Button>
      <Button className="action-arrow" aria-label={actionBar.panels} popoverTarget={popover}>
        <Icon name="down" />
      </Button>
      <fieldset id={popover} popover="auto" className="panel-row" aria-label={shell.panels}>
        <span aria-hidden="true">{shell.panels}</span>
        {single.map((panel) => (
          <Button key={panel} aria-pressed={open.includes(panel)} onClick={() => togglePanels([panel])}>
            {titles[panel]}
          </Button>
        ))}
      </fieldset>
    </div>
  );
}
