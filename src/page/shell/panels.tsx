import { type ReactNode, useDeferredValue } from 'react';
import { Icon } from '#picture/svg/icons.tsx';
import { isSmallProtocol } from '#scenario/types.ts';
import { ClusterView } from '../cluster/cluster-view.tsx';
import { Button } from '../controls/button.tsx';
import { TabList } from '../controls/tab-list.tsx';
import { slideInFromRight, useEnterAnimation } from '../hooks/motion.ts';
import type { PaneSlot } from '../layout/layout.ts';
import { bringTabToFront, closePane } from '../layout/panes.ts';
import { getProtocolPanes } from '../layout/protocol-panes.ts';
import { ErrorBoundary } from '../loading/error-boundary.tsx';
import { FeaturePane } from '../loading/feature-slot.tsx';
import { lazyComponent, preload } from '../loading/lazy-component.ts';
import { LogsView } from '../logs/logs-view.tsx';
import { getSceneDiagram } from '../scene/diagram-options.ts';
import { useAppState } from '../store/hooks.ts';
import { isRunLong } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import type { AppStore } from '../store/types.ts';
import type { PaneId } from '../store/view/pane-choice.ts';

const ProcessesView = lazyComponent(() => import('../diagrams/protocols/processes-view.tsx'));

const showsSmallProtocol = ({ scenario }: AppStore): boolean => isSmallProtocol(scenario);

/** Shows the logs or, for a small protocol, the state of its processes. */
function LogsOrProcesses() {
  return useAppState(showsSmallProtocol) ? <ProcessesView /> : <LogsView />;
}

const SceneDiagram = lazyComponent(() => import('../diagrams/picture-panel.tsx'));
const ProtocolPicture = lazyComponent(() => import('../diagrams/protocols/protocol-picture.tsx'));

function ScenePicture() {
  return useAppState(showsSmallProtocol) ? <ProtocolPicture /> : <SceneDiagram />;
}

const SpaceTimeView = preload(lazyComponent(() => import('../diagrams/space-time-view.tsx')));

const StopFigure = lazyComponent(() => import('../diagrams/stop-figure.tsx'));

function PaneContent({ id }: { readonly id: PaneId }) {
  switch (id) {
    case 'cluster':
      return <ClusterView />;
    case 'picture':
      return <ScenePicture />;
    case 'figure':
      return <StopFigure />;
    case 'logs':
      return <LogsOrProcesses />;
    case 'spaceTime':
      return <SpaceTimeView />;
    default:
      return <FeaturePane id={id} />;
  }
}

export function usePaneTitles(areShort = false): { readonly [P in PaneId]: string } {
  const { shell, protocols, pictures, scenePlayback } = useTexts();
  const picture = useAppState(getSceneDiagram);
  const drawing = useAppState(getProtocolPanes)?.drawing;
  return {
    ...shell,
    figure: scenePlayback.figure.title,
    'list-breakpoints': shell.breakpoints,
    'list-watches': shell.watches,
    ...(useAppState(showsSmallProtocol) && { logs: protocols.processes, code: shell.event }),
    ...(areShort && { spaceTime: shell.time }),
    picture: picture === 'none' ? '' : (areShort ? pictures.tabs : pictures.names)[picture],
    ...(drawing !== undefined && { picture: protocols.drawings[drawing] }),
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

interface RegionProps extends SlotProps {
  readonly content?: ReactNode;
  /** A line of text that is shown below the pane's content. */
  readonly note?: ReactNode;
}

/** Shows the active pane of a slot, or other content in its place. */
export function PaneRegion({ slot, isMain = false, content, note }: RegionProps) {
  const { panes, active, isClosable } = slot;
  // In a long run, defer mounting the content to an interruptible render. Not during playback, whose updates would keep
  // interrupting it.
  const isReady = useDeferredValue(true, appStore.getState().playing || !isRunLong(appStore.getState()));
  const title = usePaneTitles()[active];
  const close = useTexts().shell.closePane(title);
  const box = useEnterAnimation<HTMLElement>(isClosable && !isMain ? 'opened' : null, slideInFromRight);

  return (
    <section ref={box} className={`region region-${active.replace('list-', '').toLowerCase()}`} aria-label={title}>
      {!isMain && (panes.length > 1 ? <PaneTabs slot={slot} /> : <h3 className="region-title">{title}</h3>)}
      {!isMain && isClosable && (
        <Button
          variant="icon"
          className="region-close"
          aria-label={close}
          title={close}
          onClick={() => closePane(active)}
        >
          <Icon name="close" size={14} />
        </Button>
      )}
      <div
        className={active.startsWith('list-') ? 'region-content list-pane' : 'region-content'}
        id={`view-${panes[0]}`}
        role={panes.length > 1 ? 'tabpanel' : undefined}
      >
        <ErrorBoundary key={active}>{isReady && (content ?? <PaneContent id={active} />)}</ErrorBoundary>
      </div>
      {note}
    </section>
  );
}

const MoreTabs = lazyComponent(
  () => import('./more-tabs.tsx'),
  'menu',
  () => null,
);

/** Of more tabs than this, a small screen shows one fewer, and *More*. */
const MAX_BOTTOM_TABS = 4;

export function PaneTabs({ slot: { panes, active }, isMain = false }: SlotProps) {
  const { views } = useTexts().shell;
  const titles = usePaneTitles(isMain);
  const longTitles = usePaneTitles();
  const folded = isMain && panes.length > MAX_BOTTOM_TABS ? panes.slice(MAX_BOTTOM_TABS - 1) : [];
  const tabs = (
    <TabList
      label={views}
      tabs={panes.filter((id) => !folded.includes(id)).map((id) => ({ id, title: titles[id] }))}
      active={active}
      controls={`view-${panes[0]}`}
      onSelect={bringTabToFront}
    />
  );
  if (folded.length === 0) return tabs;

  return (
    <div className="tab-list">
      {tabs}
      <MoreTabs panes={folded} active={active} shortTitle={titles[active]} titles={longTitles} />
    </div>
  );
}
