import { type ComponentType, type ReactNode, useDeferredValue } from 'react';
import { Icon } from '../../picture/marks/icons.tsx';
import { ClusterView } from '../cluster/cluster-view.tsx';
import { LogsView } from '../cluster/logs-view.tsx';
import { Button } from '../controls/button.tsx';
import { ErrorBoundary } from '../controls/error-boundary.tsx';
import { lazyComponent, preload } from '../controls/lazy-component.ts';
import { slideInFromRight, useEnterAnimation } from '../controls/motion.ts';
import { TabList } from '../controls/tab-list.tsx';
import type { Layout, PaneSlot } from '../layout/layout.ts';
import { bringTabToFront, closePane, toggleDebugger } from '../layout/panes.ts';
import { useLayout } from '../layout/use-layout.ts';
import { getSceneDiagram } from '../scene/diagram-options.ts';
import { useAppState } from '../store/hooks.ts';
import type { PaneId } from '../store/pane-choice.ts';
import { appStore, isRunLong } from '../store/store.ts';
import { useText } from '../store/text.ts';
import type { AppStore } from '../store/types.ts';

const ProcessesView = lazyComponent(() => import('../diagrams/processes-view.tsx'));

const isLesson = ({ scenario }: AppStore): boolean => scenario.lesson !== undefined;

/** Lessons show the state of their processes in place of the logs. */
function LogsOrProcesses() {
  return useAppState(isLesson) ? <ProcessesView /> : <LogsView />;
}

const Debugger = preload(lazyComponent(() => import('../debugger/debugger.tsx')));
const ListsPane = preload(lazyComponent(() => import('../debugger/lists-pane.tsx')));
const EventsView = lazyComponent(() => import('../debugger/events-view.tsx'));

/** A frame that asks for the events gets only those. A phone gets the other lists with them. */
function EventsOrLists() {
  return useLayout().isDebugging ? <ListsPane /> : <EventsView />;
}

const PANES: { readonly [P in PaneId]: ComponentType } = {
  cluster: ClusterView,
  picture: lazyComponent(() => import('../diagrams/picture-panel.tsx')),
  logs: LogsOrProcesses,
  spaceTime: preload(lazyComponent(() => import('../diagrams/space-time-view.tsx'))),
  events: EventsOrLists,
  details: preload(lazyComponent(() => import('../debugger/inspector.tsx'))),
  rules: lazyComponent(() => import('../debugger/summary-view.tsx')),
};

function useTitles(areShort = false): { readonly [P in PaneId]: string } {
  const { shell, lessons, pictures } = useText();
  const picture = useAppState(getSceneDiagram);
  return {
    ...shell,
    ...(useAppState(isLesson) && { logs: lessons.processes }),
    ...(areShort && { spaceTime: shell.time, rules: shell.rulesTab }),
    picture: picture === 'none' ? '' : (areShort ? pictures.tabs : pictures.names)[picture],
  };
}

export function createFixedSlot(pane: PaneId): PaneSlot {
  return { panes: [pane], active: pane, isClosable: false };
}

interface SlotProps {
  readonly slot: PaneSlot;
  /** The main slot has no title, and its tabs are at the bottom. */
  readonly isMain?: boolean;
}

/** Shows the active pane of a slot. */
export function PaneRegion({ slot, isMain = false }: SlotProps) {
  const { panes, active, isClosable } = slot;
  // In a long run, defer mounting the content to an interruptible render. Not during playback, whose updates would keep
  // interrupting it.
  const isReady = useDeferredValue(true, appStore.getState().playing || !isRunLong());
  const title = useTitles()[active];
  const close = useText().shell.closePane(title);
  const { isDebugging } = useLayout();
  const box = useEnterAnimation<HTMLElement>(isMain || isDebugging ? null : 'opened', slideInFromRight);
  const Content = PANES[active];
  return (
    <section ref={box} className={`region region-${active.toLowerCase()}`} aria-label={title}>
      {!isMain && (panes.length > 1 ? <PaneTabs slot={slot} /> : <h3 className="region-title">{title}</h3>)}
      {!isMain && isClosable && (
        <Button className="region-close" aria-label={close} title={close} onClick={() => closePane(active)}>
          <Icon name="close" size={14} />
        </Button>
      )}
      <div className="region-content" id={`view-${panes[0]}`} role={panes.length > 1 ? 'tabpanel' : undefined}>
        <ErrorBoundary key={active}>{isReady && <Content />}</ErrorBoundary>
      </div>
    </section>
  );
}

export function PaneTabs({ slot: { panes, active }, isMain = false }: SlotProps) {
  const titles = useTitles(isMain);
  return (
    <TabList
      label={useText().shell.views}
      tabs={panes.map((id) => ({ id, title: titles[id] }))}
      active={active}
      controls={`view-${panes[0]}`}
      onSelect={bringTabToFront}
    />
  );
}

interface DebuggerProps {
  readonly areas: NonNullable<Layout['debugger']>;
  readonly asks: ReactNode;
  readonly main?: ReactNode;
}

/** Fills the areas of the debugger. */
export function DebuggerPanes({ areas, asks, main }: DebuggerProps) {
  const panes = {
    cluster: <PaneRegion slot={createFixedSlot('cluster')} />,
    servers: <PaneRegion slot={areas.servers} />,
    time: <PaneRegion slot={areas.time} />,
    event: <PaneRegion slot={createFixedSlot('details')} />,
    lists: <ListsPane />,
  };
  return <Debugger panes={panes} asks={asks} main={main} />;
}

export function DebuggerButton() {
  return (
    <div className="action-group">
      <Button
        aria-pressed={useLayout().isDebugging}
        aria-keyshortcuts="P"
        onMouseDown={(event) => event.preventDefault()}
        onClick={toggleDebugger}
      >
        {useText().actionBar.debugger}{' '}
        <span aria-hidden="true">
          <kbd>P</kbd>
        </span>
      </Button>
    </div>
  );
}
