import { createStore } from 'zustand/vanilla';
import type { RuleName } from '../../raft/rules/catalog.ts';
import { focusAgain } from '../state/open-menu.ts';
import { openPanel } from '../state/panels.ts';

/** What of the page of all rules is on show. */
export interface ShownSummary {
  /** The rule to which the user followed a link; null if the page was opened without one. */
  readonly rule: RuleName | null;
  /** What gets the focus back. */
  readonly opener: Element | null;
}

export const shownSummary = createStore<ShownSummary | null>()(() => null);

/** Opens the page of all rules, at a rule if one is named. */
export function openSummary(rule: RuleName | null = null): void {
  openPanel('rules');
  shownSummary.setState({ rule, opener: shownSummary.getState()?.opener ?? document.activeElement }, true);
}

/** The focus goes back to where it was, unless something else gets it. */
export function closeSummary(givesFocusBack = true): void {
  const shown = shownSummary.getState();
  if (shown === null) return;
  shownSummary.setState(null, true);
  if (givesFocusBack) focusAgain(shown.opener);
}

export function toggleSummary(): void {
  if (shownSummary.getState() === null) openSummary();
  else closeSummary();
}
