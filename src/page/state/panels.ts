import { createStore } from 'zustand/vanilla';
import type { RuleName } from '../../raft/rules/catalog.ts';
import { appStore } from './hooks.ts';
import { persistedValue } from './persisted.ts';
import { isEmbedded } from './store.ts';

/** The panels that open with one press. Together they are the debugger. */
export const DEBUGGER_PANELS = ['logs', 'spaceTime', 'events', 'details'] as const;
export const PANELS = [...DEBUGGER_PANELS, 'rules'] as const;

/** What can stand beside the cluster. `picture` is the picture that some scenes bring. */
export type PanelId = (typeof PANELS)[number] | 'picture';

/** What a browser may have kept. Pages that began with all panels open kept the `closed` ones, and the `first` of a first visit. */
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

/** The panels that a person has left open. They are open in every scene, and at the next visit. */
export const persistedOpenPanels = persistedValue('panels', readPanels, (open) => JSON.stringify({ open }));

interface PanelOverrides {
  /** What a person has opened or closed in the scene on show. It overrules what the scene would show. */
  readonly chosen: { readonly [P in PanelId]?: boolean };
  /** What was asked for last comes first: it is in front where several panels share a place. */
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

/** Shows a panel, also where another one is in front of it. Whoever asks for one has left the first steps. */
export function openPanel(panel: PanelId): void {
  appStore.setState({ firstVisit: false });
  setPanelsOpen([panel], true);
}

export function bringPanelToFront(view: PanelId | 'cluster'): void {
  panelOverridesStore.setState(({ latest }) => ({ latest: [view, ...latest.filter((other) => other !== view)] }));
}

/** The rule to which somebody has followed a link. Each time it is another object, so that it is shown again. */
export const requestedRuleStore = createStore<{ readonly rule: RuleName } | null>()(() => null);

/** Opens the page of all rules at a rule. */
export function showRuleInSummary(rule: RuleName): void {
  openPanel('rules');
  requestedRuleStore.setState({ rule }, true);
}

/** Whether somebody has asked for the field that searches events, until it has been given to them. */
export const searchFocusRequestStore = createStore<boolean>()(() => false);

/** Shows the events, with the search field ready to be written in. */
export function openEventSearch(): void {
  openPanel('events');
  searchFocusRequestStore.setState(true, true);
}
