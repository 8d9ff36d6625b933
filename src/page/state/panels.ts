import { createStore } from 'zustand/vanilla';
import type { RuleName } from '../../raft/rules/catalog.ts';
import { persistedValue } from './persisted.ts';
import { appStore, isEmbedded } from './store.ts';

/** The panels that together form the debugger and open with one key. */
export const DEBUGGER_PANELS = ['logs', 'spaceTime', 'events', 'details'] as const;
export const PANELS = [...DEBUGGER_PANELS, 'rules'] as const;

/** A panel that can appear beside the cluster. `picture` is the scene-specific diagram that some scenes have. */
export type PanelId = (typeof PANELS)[number] | 'picture';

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
  readonly latest: readonly (PanelId | 'cluster')[];
}

export const panelOverridesStore = createStore<PanelOverrides>()(() => ({ chosen: {}, latest: [] }));

appStore.subscribe(({ source }, before) => {
  if (source !== before.source) panelOverridesStore.setState({ chosen: {}, latest: [] });
});

export function setPanelsOpen(panels: readonly PanelId[], isOpen: boolean): void {
  const changed = Object.fromEntries(panels.map((panel) => [panel, isOpen]));
  panelOverridesStore.setState(({ chosen, latest }) => ({
    chosen: { ...chosen, ...changed },
    latest: [...(isOpen ? panels : []), ...latest.filter((panel) => !(panel in changed))],
  }));
  if (isEmbedded(appStore.getState())) return;
  persistedOpenPanels.update((open) => PANELS.filter((panel) => changed[panel] ?? open.includes(panel)));
}

/** Opens a panel, makes it the active tab and ends the first-visit tutorial. */
export function openPanel(panel: PanelId): void {
  appStore.setState({ firstVisit: false });
  setPanelsOpen([panel], true);
}

export function bringPanelToFront(view: PanelId | 'cluster'): void {
  panelOverridesStore.setState(({ latest }) => ({ latest: [view, ...latest.filter((other) => other !== view)] }));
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
  openPanel('events');
  searchFocusRequestStore.setState(true, true);
}

/** Folds or unfolds the server table for the current scene, without ending the first visit. */
export function setTableFolded(isFolded: boolean): void {
  panelOverridesStore.setState(({ chosen }) => ({ chosen: { ...chosen, logs: !isFolded } }));
}
