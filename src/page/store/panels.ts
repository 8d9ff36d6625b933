import { useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { RuleName } from '../../raft/rules/catalog.ts';
import { openDialog } from './open-dialog.ts';
import { persistedValue } from './persisted.ts';
import { appStore, isEmbedded, isPresentationMode } from './store.ts';
import type { AppState } from './types.ts';

/** The panels that together form the debugger and open with one key. */
export const DEBUGGER_PANELS = ['logs', 'spaceTime', 'events', 'details'] as const;
export const PANELS = [...DEBUGGER_PANELS, 'rules'] as const;

/** A panel that can appear beside the cluster. `picture` is the scene-specific diagram that some scenes have. */
export type PanelId = (typeof PANELS)[number] | 'picture';

/** The panes that exist only in the workbench, as tabs beside the event list. */
export type ListPaneId = 'events' | 'breakpoints' | 'watches' | 'whatIfs' | `tool-${string}`;

/** The areas of the workbench. Each shows one pane at a time. */
export const WORKBENCH_AREAS = ['cluster', 'servers', 'time', 'event', 'lists'] as const;
export type WorkbenchArea = (typeof WORKBENCH_AREAS)[number];

/**
 * The stored format. `closed` and `first` (the panel opened on a first visit) are legacy members that are still read.
 */
interface StoredPanels {
  readonly open?: readonly unknown[];
  readonly closed?: readonly unknown[];
  readonly first?: unknown;
}

function readPanels(text: string | null): readonly PanelId[] {
  const { open, closed = [], first } = JSON.parse(text ?? '{}') as StoredPanels;
  if (open !== undefined || closed.length === 0) return PANELS.filter((panel) => (open ?? [first]).includes(panel));
  return DEBUGGER_PANELS.filter((panel) => !closed.includes(panel === 'events' ? 'spaceTime' : panel));
}

/** The panels that the user has left open. They stay open in every scene and on the next visit. */
export const persistedOpenPanels = persistedValue('panels', readPanels, (open) => JSON.stringify({ open }));

interface PanelOverrides {
  /** Panels that the user has opened or closed in the current scene. Overrides the scene's defaults. */
  readonly chosen: { readonly [P in PanelId]?: boolean };
  /** Most recently requested first. Determines the active tab when several panels share a slot. */
  readonly latest: readonly string[];
  readonly maximised: WorkbenchArea | null;
}

const NO_OVERRIDES: PanelOverrides = { chosen: {}, latest: [], maximised: null };

export const panelOverridesStore = createStore<PanelOverrides>()(() => NO_OVERRIDES);

appStore.subscribe(({ source }, before) => {
  if (source !== before.source) panelOverridesStore.setState(NO_OVERRIDES);
});

export function setPanelsOpen(panels: readonly PanelId[], isOpen: boolean): void {
  const changed = Object.fromEntries(panels.map((panel) => [panel, isOpen]));
  panelOverridesStore.setState(({ chosen, latest }) => ({
    chosen: { ...chosen, ...changed },
    latest: [...(isOpen ? panels : []), ...latest.filter((panel) => !(panel in changed))],
    maximised: null,
  }));
  if (isEmbedded(appStore.getState())) return;
  persistedOpenPanels.update((open) => PANELS.filter((panel) => changed[panel] ?? open.includes(panel)));
}

/** Opens a panel, makes it the active tab and ends the first-visit tutorial. */
export function openPanel(panel: PanelId): void {
  appStore.setState({ firstVisit: false });
  setPanelsOpen([panel], true);
}

export function bringPanelToFront(view: string): void {
  panelOverridesStore.setState(({ latest }) => ({ latest: [view, ...latest.filter((other) => other !== view)] }));
}

/** The event list stands for the workbench: a user who has it open, now or in stored choices, gets all panes. */
export function isWorkbenchOpen(state: AppState): boolean {
  if (isPresentationMode(state)) return false;
  const isPersisted = !isEmbedded(state) && !state.firstVisit && persistedOpenPanels.get().includes('events');
  return panelOverridesStore.getState().chosen.events ?? isPersisted;
}

export function useIsWorkbenchOpen(): boolean {
  useSyncExternalStore(persistedOpenPanels.subscribe, persistedOpenPanels.get);
  useStore(panelOverridesStore);
  return useStore(appStore, (state) => isWorkbenchOpen(state));
}

/** Opens the workbench at one of the tabs beside the event list. The workbench has no presentation mode. */
export function openListPane(pane: ListPaneId): void {
  openPanel('events');
  bringPanelToFront(`list-${pane}`);
}

/** Presentation mode has no workbench, so it shows the what-ifs in a dialog. */
export function openWhatIfs(): void {
  if (isPresentationMode(appStore.getState())) openDialog({ kind: 'branches' });
  else openListPane('whatIfs');
}

/** What the workbench shows, as JSON. Sizes are left out, because they suit only the user's own screen. */
export interface WorkbenchView {
  readonly isOpen: boolean;
  /** The tabs that were brought to the front, most recent first. Unknown names are ignored. */
  readonly tabs: readonly string[];
  readonly maximised: WorkbenchArea | null;
}

/** Changes are announced by `panelOverridesStore`. */
export function getWorkbenchView(): WorkbenchView {
  const { latest, maximised } = panelOverridesStore.getState();
  return { isOpen: isWorkbenchOpen(appStore.getState()), tabs: latest, maximised };
}

/** Applies a view to the current scenario without changing the user's stored choice. Call it after opening the run. */
export function setWorkbenchView({ isOpen, tabs, maximised }: WorkbenchView): void {
  const opened = PANELS.filter((panel) => tabs.includes(panel)).map((panel) => [panel, true] as const);
  panelOverridesStore.setState(({ chosen }) => ({
    chosen: { ...chosen, ...Object.fromEntries(opened), events: isOpen },
    latest: tabs,
    maximised: WORKBENCH_AREAS.find((area) => area === maximised) ?? null,
  }));
}

/** The rule whose link the user last followed. A new object each time, so that the same rule can be shown again. */
export const requestedRuleStore = createStore<{ readonly rule: RuleName } | null>()(() => null);

/** Opens the rules summary at the given rule. */
export function showRuleInSummary(rule: RuleName): void {
  openPanel('rules');
  requestedRuleStore.setState({ rule }, true);
}

/** True from when the user requests the event search until its input field has taken the focus. */
export const searchFocusRequestStore = createStore<boolean>()(() => false);

/** Opens the event list and focuses its search field. */
export function openEventSearch(): void {
  openListPane('events');
  searchFocusRequestStore.setState(true, true);
}

export type QueryKind = 'breakpoints' | 'watches' | 'properties';

/** The list of queries that the user has asked for, until its input field has taken the focus. */
export const queryFocusRequestStore = createStore<QueryKind | null>()(() => null);

/** Opens a list of queries and focuses its input field. */
export function openQueryList(kind: QueryKind): void {
  openListPane(kind === 'properties' ? 'watches' : kind);
  queryFocusRequestStore.setState(kind, true);
}

/** Folds or unfolds the server table for the current scene, without ending the first visit. */
export function setTableFolded(isFolded: boolean): void {
  panelOverridesStore.setState(({ chosen }) => ({ chosen: { ...chosen, logs: !isFolded } }));
}
