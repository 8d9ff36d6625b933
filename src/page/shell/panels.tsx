import { type ComponentType, type KeyboardEvent, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { ClusterView } from '../../picture/cluster/cluster-view.tsx';
import { Button } from '../shared/button.tsx';
import { later, soon } from '../shared/later.ts';
import { useOwnTask } from '../shared/paced.ts';
import { Part } from '../shared/part.tsx';
import { passedBeat } from '../state/beats.ts';
import { planOf } from '../state/branching.ts';
import { appStore, useApp, useAppObject, worldOf } from '../state/hooks.ts';
import { bringToFront, chosenPanels, DEBUGGER, keptPanels, PANELS, type Panel, setPanels } from '../state/panels.ts';
import { pictureOf, usePicture } from '../state/picture.ts';
import { shownQuestion } from '../state/quiz.ts';
import { currentTimeline, isEmbedded, isInRoom } from '../state/store.ts';
import { useText } from '../state/text.ts';
import type { AppStore } from '../state/types.ts';
import { fromTheRight, useArrival } from './motion.ts';

/** How much room there is. A phone, also on its side, shows one view at a time. */
export type Layout = 'wide' | 'laptop' | 'tablet' | 'phone' | 'sideways' | 'room';

type View = Panel | 'cluster';

const LogsView = soon(later(async () => ({ default: (await import('../../picture/logs/logs-view.tsx')).LogsView })));
const ProcessesView = later(() => import('../../picture/protocols/processes-view.tsx'));

const isLesson = ({ scenario }: AppStore): boolean => scenario.lesson !== undefined;

/** What the processes of a small protocol remember takes the place of the logs. */
function LogsOrProcesses() {
  return useApp(isLesson) ? <ProcessesView /> : <LogsView />;
}

const VIEWS: { readonly [V in View]: ComponentType } = {
  cluster: ClusterView,
  picture: later(() => import('../../picture/protocols/picture-panel.tsx')),
  logs: LogsOrProcesses,
  spaceTime: soon(later(() => import('../../picture/space-time/space-time-view.tsx'))),
  events: soon(later(() => import('../events/events-view.tsx'))),
  details: soon(later(() => import('../details/inspector.tsx'))),
  rules: later(() => import('../rules/summary-view.tsx')),
};

/** What links and scenarios call the views. */
const WRITTEN = new Map<string | undefined, View>([
  ['cluster', 'cluster'],
  ['logs', 'logs'],
  ['spacetime', 'spaceTime'],
  ['events', 'events'],
  ['inspector', 'details'],
]);

/** The one or two views that the link of a frame asks for. */
function viewsOfFrame(state: AppStore): View[] {
  return isEmbedded(state) ? (state.view.panels ?? []).flatMap((name) => WRITTEN.get(name) ?? []).slice(0, 2) : [];
}

/** What the run is about, beside the cluster. Logs that are about to fill are there from the start, so that nothing jumps. */
function subjectOf(state: AppStore): View {
  const { scenario } = state;
  const focus = WRITTEN.get(passedBeat(state)?.focus?.view);
  if (focus !== undefined) return focus;
  if (pictureOf(scenario) !== 'none') return 'picture';
  if (isLesson(state)) return (scenario.view?.stamps ?? 'none') === 'none' ? 'logs' : 'spaceTime';
  const { actions } = (planOf(state)?.timeline ?? currentTimeline(state)).spec;
  const hasEntries = worldOf(state).hosts.some(({ state }) => state.kind === 'server' && state.raft.log.lastIndex > 0);
  return hasEntries || actions.some(({ action }) => action.do === 'tell') ? 'logs' : 'cluster';
}

function offeredPanels(state: AppStore): readonly Panel[] {
  if (isLesson(state)) return DEBUGGER;
  return pictureOf(state.scenario) === 'none' ? PANELS : ['picture', ...PANELS];
}

/** A room sees only what the run is about. Its speaker's panels return afterwards. */
function openPanels(state: AppStore, kept = keptPanels.get()): Panel[] {
  const { chosen } = chosenPanels.getState();
  const given = viewsOfFrame(state);
  const wanted = given.length > 0 ? given : [subjectOf(state)];
  return offeredPanels(state).filter((panel) => {
    if (isInRoom(state)) return wanted.includes(panel);
    return chosen[panel] ?? (wanted.includes(panel) || (!isEmbedded(state) && kept.includes(panel)));
  });
}

function useOpenPanels(): readonly Panel[] {
  const kept = useSyncExternalStore(keptPanels.subscribe, keptPanels.get);
  useStore(chosenPanels);
  usePicture();
  return useAppObject((state) => openPanels(state, kept));
}

/** Opens these panels, or closes them if all are open. What the run is about stays when the debugger closes. */
export function togglePanels(panels: readonly Panel[]): void {
  const state = appStore.getState();
  const open = state.firstVisit ? [] : openPanels(state);
  appStore.setState({ firstVisit: false });
  setPanels(panels, !panels.every((panel) => open.includes(panel)));
  if (panels === DEBUGGER && !isEmbedded(state)) chosenPanels.setState({ chosen: {} });
}

/** Which panels share a slot, as tabs, when more than two are open. */
const SHARING: { readonly [L in Layout]?: readonly (readonly Panel[])[] } = {
  wide: [['picture', 'logs'], ['details'], ['spaceTime', 'rules'], ['events']],
  laptop: [['picture', 'logs'], ['details'], ['spaceTime', 'events', 'rules']],
  tablet: [
    ['picture', 'logs', 'spaceTime'],
    ['details', 'events', 'rules'],
  ],
};

/** The views of each slot of the picture. The first slot is the large one. */
export function useSlots(layout: Layout): readonly (readonly View[])[] {
  const open = useOpenPanels();
  const offered = useAppObject(offeredPanels);
  const given = useAppObject(viewsOfFrame);
  const isPage = useApp((state) => !isEmbedded(state) && !isInRoom(state));
  const [main = 'cluster'] = given.includes('cluster') ? [] : given;
  const beside = open.filter((panel) => panel !== main);
  if (layout === 'phone' || layout === 'sideways') return [[main, ...(isPage ? offered : beside)]];
  // Raft on one page needs the whole height.
  if (beside.length === 2 && beside.includes('rules')) return [[main], beside];
  const sharing = (beside.length > 2 ? SHARING[layout] : undefined) ?? beside.map((panel) => [panel]);
  const slots = sharing.map((panels) => panels.filter((panel) => beside.includes(panel)));
  return [[main], ...slots.filter((panels) => panels.length > 0)];
}

/** The view that was asked for last. Until somebody asks, the one that a question or a scene's own picture needs. */
function useFront(views: readonly View[]): View {
  const latest = useStore(chosenPanels, (state) => state.latest);
  const needed = useApp((state) => {
    if (views.length < 2) return undefined;
    const subject = subjectOf(state);
    const isNeeded = subject !== 'logs' || shownQuestion(state)?.json.tap !== undefined;
    return viewsOfFrame(state)[0] ?? (isNeeded ? subject : undefined);
  });
  return [...latest, needed, ...views].find((view) => view !== undefined && views.includes(view)) ?? 'cluster';
}

function useTitles(areShort = false): { readonly [V in View]: string } {
  const { shell, lessons, pictures, summary } = useText();
  const picture = usePicture();
  return {
    ...shell,
    ...(useApp(isLesson) && { logs: lessons.processes }),
    ...(areShort && { spaceTime: shell.time }),
    rules: areShort ? summary.tab : summary.title,
    picture: picture === 'none' ? '' : (areShort ? pictures.tabs : pictures.names)[picture],
  };
}

interface SlotProps {
  readonly views: readonly View[];
  /** The large slot has no title, and its tabs stand at the foot. */
  readonly isMain?: boolean;
}

/** A part of the picture that shows one of its views at a time. It `waits` for a task of its own where many are drawn at once. */
export function Slot({ views, isMain = false, waits = false }: SlotProps & { readonly waits?: boolean }) {
  const isDue = useOwnTask(waits);
  const front = useFront(views);
  const title = useTitles()[front];
  const box = useArrival<HTMLElement>(isMain ? null : 'opened', fromTheRight);
  const Content = VIEWS[front];
  return (
    <section ref={box} className={`region region-${front.toLowerCase()}`} aria-label={title}>
      {!isMain && (views.length > 1 ? <ViewTabs views={views} /> : <h3 className="region-title">{title}</h3>)}
      <div className="region-content" id={`view-${views[0]}`} role={views.length > 1 ? 'tabpanel' : undefined}>
        <Part key={front}>{isDue && <Content />}</Part>
      </div>
    </section>
  );
}

/** The arrow keys go from tab to tab. A click leaves the focus where it is, so that they go on moving in time. */
export function ViewTabs({ views, isMain = false }: SlotProps) {
  const front = useFront(views);
  const titles = useTitles(isMain);
  const onKeyDown = (event: KeyboardEvent): void => {
    const direction = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (direction === 0 || event.shiftKey) return;
    event.preventDefault();
    const next = (views.indexOf(front) + direction + views.length) % views.length;
    bringToFront(views[next] ?? front);
    event.currentTarget.querySelectorAll('button')[next]?.focus();
  };
  return (
    <div className="tab-list" role="tablist" aria-label={useText().shell.views} onKeyDown={onKeyDown}>
      {views.map((view) => (
        <Button
          key={view}
          role="tab"
          aria-selected={view === front}
          aria-controls={`view-${views[0]}`}
          tabIndex={view === front ? 0 : -1}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => bringToFront(view)}
        >
          {titles[view]}
        </Button>
      ))}
    </div>
  );
}

/** A switch for each panel, and one for all panels of the debugger. */
export function PanelRow() {
  const { shell } = useText();
  const titles = { ...useTitles(), picture: useTitles(true).picture };
  const open = useOpenPanels();
  const offered = useAppObject(offeredPanels);
  const areAllOpen = DEBUGGER.every((panel) => open.includes(panel));
  return (
    <fieldset className="panel-row" aria-label={shell.panels}>
      <span aria-hidden="true">{shell.panels}</span>
      {offered.map((panel) => (
        <Button key={panel} aria-pressed={open.includes(panel)} onClick={() => togglePanels([panel])}>
          {titles[panel]}
        </Button>
      ))}
      <Button aria-pressed={areAllOpen} aria-keyshortcuts="P" onClick={() => togglePanels(DEBUGGER)}>
        {shell.all}{' '}
        <span aria-hidden="true">
          <kbd>P</kbd>
        </span>
      </Button>
    </fieldset>
  );
}
