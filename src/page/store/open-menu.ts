import { createStore } from 'zustand/vanilla';
import type { MessageRef } from '../../engine/simulation/types.ts';
import { appStore } from './store.ts';
import type { Selection } from './types.ts';

export type ActionMenuName = 'send' | 'crash' | 'partition';

/**
 * The subject of a menu: a selectable item, the cluster's background, the page, the speed, a control of the action bar,
 * or a group of messages.
 */
export type MenuTarget =
  | Selection
  | { readonly kind: 'cluster' }
  | { readonly kind: 'page' }
  | { readonly kind: 'speed' }
  | { readonly kind: 'actions'; readonly menu: ActionMenuName }
  | { readonly kind: 'messages'; readonly refs: readonly MessageRef[] };

export function isSelection(target: MenuTarget): target is Selection {
  return !['cluster', 'page', 'speed', 'actions', 'messages'].includes(target.kind);
}

export interface MenuRequest {
  readonly target: MenuTarget;
  /** Preferred position of the menu's corner in viewport px. The menu is shifted to stay inside the viewport. */
  readonly at: { readonly x: number; readonly y: number };
  /** True for the compact menu, which has only the most common commands. */
  readonly isSmall: boolean;
  /** If set, the menu is positioned beside this element instead of at `at`. */
  readonly beside: Element | null;
  /** True if opening the menu paused playback. */
  readonly hasPaused: boolean;
  /** True for a message's card that the pointer or the focus has opened. It takes no focus and closes by itself. */
  readonly isPreview?: boolean;
  /** The element that gets the focus back when the menu closes. */
  readonly opener: Element | null;
}

export const openMenuStore = createStore<MenuRequest | null>()(() => null);

/** Target of the menu that the most recent pointer press dismissed. */
let dismissed: MenuTarget | null = null;

/** Opens the menu for a target, replacing any open menu. A menu that acts on the run pauses it while it is open. */
export function openMenu(
  target: MenuTarget,
  at: MenuRequest['at'],
  isSmall = false,
  overrides: Partial<MenuRequest> = {},
): void {
  const isAboutRun = target.kind !== 'page' && target.kind !== 'speed';
  // A click on the open menu's own button only closes the menu.
  if ((!isAboutRun || target.kind === 'actions') && JSON.stringify(dismissed) === JSON.stringify(target)) return;
  const { playing, pause } = appStore.getState();
  const hasPaused = isAboutRun && (playing || openMenuStore.getState()?.hasPaused === true);
  if (hasPaused) pause();
  openMenuStore.setState(
    { target, at, isSmall, beside: null, hasPaused, opener: document.activeElement, ...overrides },
    true,
  );
}

/** Closes the menu in response to a pointer press outside it. */
export function dismissMenu(shouldResume = true): void {
  dismissed = openMenuStore.getState()?.target ?? null;
  if (shouldResume) cancelMenu();
  else closeMenu();
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, forgetDismissed, { capture: true, once: true });
}

function forgetDismissed(): void {
  dismissed = null;
}

/** Closes the menu without a choice, and resumes playback if the menu had paused it. */
export function cancelMenu(): void {
  const { hasPaused = false } = openMenuStore.getState() ?? {};
  closeMenu();
  // Unlike `play`, this keeps the position at which a running question is answered.
  if (hasPaused) appStore.setState({ playing: true });
}

/** Closes the menu and restores the focus. Playback stays paused. */
export function closeMenu(): void {
  const opener = openMenuStore.getState()?.opener ?? null;
  openMenuStore.setState(null, true);
  restoreFocusTo(opener);
}

/** Focuses the element if it is still in the document. */
export function restoreFocusTo(opener: Element | null): void {
  const canFocus = opener instanceof HTMLElement || opener instanceof SVGElement;
  if (canFocus && opener.isConnected) opener.focus();
}
