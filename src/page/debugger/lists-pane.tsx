import '../controls/controls.css';
import './lists-pane.css';
import type { ComponentType } from 'react';
import { ErrorBoundary } from '../controls/error-boundary.tsx';
import { lazyComponent } from '../controls/lazy-component.ts';
import { TabList } from '../controls/tab-list.tsx';
import { bringTabToFront } from '../layout/panes.ts';
import { useAppState } from '../store/hooks.ts';
import type { ListPaneId } from '../store/pane-choice.ts';
import { useText } from '../store/text.ts';
import EventsView from './events-view.tsx';

const BreakpointsPane = lazyComponent(() => import('./breakpoints-pane.tsx'));
const WatchesPane = lazyComponent(() => import('./watches-pane.tsx'));
const WhatIfsPane = lazyComponent(async () => ({
  default: (await import('./what-ifs-pane.tsx')).WhatIfsPane,
}));

interface ListPane {
  readonly id: ListPaneId;
  readonly title: string;
  readonly Content: ComponentType;
}

function useListPanes(): readonly ListPane[] {
  const { shell, dialogs, watches, workbench } = useText();
  const isLesson = useAppState((state) => state.scenario.lesson !== undefined);
  return [
    { id: 'events', title: shell.events, Content: EventsView },
    { id: 'breakpoints', title: dialogs.breakpoints.title, Content: BreakpointsPane },
    ...(isLesson ? [] : [{ id: 'watches', title: watches.title, Content: WatchesPane } as const]),
    { id: 'whatIfs', title: workbench.whatIfs, Content: WhatIfsPane },
  ];
}

/** Events, breakpoints, watches and what-ifs, as the tabs of one pane. */
export default function ListsPane() {
  const panes = useListPanes();
  const latest = useAppState((state) => state.tabs);
  const [active] = [...latest.flatMap((name) => panes.filter(({ id }) => name === `list-${id}`)), ...panes];
  const { areas } = useText().workbench;
  if (active === undefined) return null;
  const { id, title, Content } = active;
  return (
    <section className={`region lists-pane region-${id.toLowerCase()}`} aria-label={title}>
      <TabList
        label={areas.lists}
        tabs={panes}
        active={id}
        controls="list-pane"
        onSelect={(pane) => bringTabToFront(`list-${pane}`)}
      />
      <div className="region-content" id="list-pane" role="tabpanel">
        <ErrorBoundary key={id}>
          <Content />
        </ErrorBoundary>
      </div>
    </section>
  );
}
