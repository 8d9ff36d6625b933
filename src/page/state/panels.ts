import { createStore } from 'zustand/vanilla';
import type { RuleName } from '../../raft/rules/catalog.ts';
import { appStore } from './hooks.ts';
import { keptValue } from './kept.ts';
import { isEmbedded } from './store.ts';

/** The panels that open with one press. Together they are the debugger. */
export const DEBUGGER = ['logs', 'spaceTime', 'events', 'details'] as const;
export const PANELS = [...DEBUGGER, 'rules'] as const;

/** What can stand beside the cluster. `picture` is the picture that some scenes bring. */
export type Panel = (typeof PANELS)[number] | 'picture';

/** What a browser may have kept. Pages that began with all panels open kept the `closed` ones, and the `first` of a first visit. */
interface KeptPanels {
  readonly open?: readonly unknown[];
  readonly closed?: readonly unknown[];
  readonly first?: unknown;
}

function readPanels(text: string | null): readonly Panel[] {
  const { open, closed = [], first } = JSON.parse(text ?? '{}') as KeptPanels;
  if (open !== undefined || closed.length === 0) return PANELS.filter((panel) => (open ?? [first]).includes(panel));
  return DEBUGGER.filter((panel) => !closed.includes(panel === 'events' ? 'spaceTime' : panel));
}

/** The panels that a person has left open. They are open in every scene, and at the next visit. */
export const keptPanels = keptValue('panels', readPanels, (open) => JSON.stringify({ open }));

interface ChosenPanels {
  /** What a person has opened or closed in the scene on show. It overrules what the scene would show. */
  readonly chosen: { readonly [P in Panel]?: boolean };
  /** What was asked for last comes first: it is in front where several panels share a place. */
  readonly latest: readonly (Panel | 'cluster')[];
}

export const chosenPanels = createStore<ChosenPanels>()(() => ({ chosen: {}, latest: [] }));

appStore.subscribe(({ source }, before) => {
  if (source !== before.source) chosenPanels.setState({ chosen: {}, latest: [] });
});

export function setPanels(panels: readonly Panel[], isOpen: boolean): void {
  const changed = Object.fromEntries(panels.map((panel) => [panel, isOpen]));
  chosenPanels.setState(({ chosen, latest }) => ({
    chosen: { ...chosen, ...changed },
    latest: [...(isOpen ? panels : []), ...latest.filter((panel) => !(panel in changed))],
  }));
  if (isEmbedded(appStore.getState())) return;
  keptPanels.change((open) => PANELS.filter((panel) => changed[panel] ?? open.includes(panel)));
}

/** Shows a panel, also where another one is in front of it. Whoever asks for one has left the first steps. */
export function openPanel(panel: Panel): void {
  appStore.setState({ firstVisit: false });
  setPanels([panel], true);
}

export function bringToFront(view: Panel | 'cluster'): void {
  chosenPanels.setState(({ latest }) => ({ latest: [view, ...latest.filter((other) => other !== view)] }));
}

/** The rule to which somebody has followed a link. Each time it is another object, so that it is shown again. */
export const askedRule = createStore<{ readonly rule: RuleName } | null>()(() => null);

/** Opens the page of all rules at a rule. */
export function showRule(rule: RuleName): void {
  openPanel('rules');
  askedRule.setState({ rule }, true);
}

/** Whether somebody has asked for the field that searches events, until it has been given to them. */
export const wantsSearch = createStore<boolean>()(() => false);

/** Shows the events, with the search field ready to be written in. */
export function searchEvents(): void {
  openPanel('events');
  wantsSearch.setState(true, true);
}
