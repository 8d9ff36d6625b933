import { createStore } from 'zustand/vanilla';
import type { MessageRef } from '../../engine/simulation/types.ts';
import type { Selection } from './types.ts';

/** The subject of a menu: a selectable item, the cluster's background, the page, the speed, or a group of messages. */
export type MenuTarget =
  | Selection
  | { readonly kind: 'cluster' }
  | { readonly kind: 'page' }
  | { readonly kind: 'speed' }
  | { readonly kind: 'messages'; readonly refs: readonly MessageRef[] };

export function isSelection(target: MenuTarget): target is Selection {
  return !['cluster', 'page', 'speed', 'messages'].includes(target.kind);
}

export interface MenuRequest {
  readonly target: MenuTarget;
  /** Preferred position of the menu's corner in viewport px. The menu is shifted to stay inside the viewport. */
  readonly at: { readonly x: number; readonly y: number };
  /** True for the compact menu, which has only the most common commands. */
  readonly isSmall: boolean;
  /** If set, the menu is positioned beside this element instead of at `at`. */
  readonly beside: Element | null;
  /** True if the click that opened the menu paused playback. */
  readonly hasPaused: boolean;
  /** The element that gets the focus back when the menu closes. */
  readonly opener: Element | null;
}

export const openMenuStore = createStore<MenuRequest | null>()(() => null);

/** Target of the menu that the most recent pointer press dismissed. */
let dismissed: MenuTarget | null = null;

/** Opens the menu for a target, replacing any open menu. */
export function openMenu(
  target: MenuTarget,
  at: MenuRequest['at'],
  isSmall = false,
  overrides: Partial<MenuRequest> = {},
): void {
  // A click on the background, or on the open menu's own button, only closes the menu.
  const isButton = target.kind === 'page' || target.kind === 'speed';
  if (dismissed !== null && (isButton ? dismissed.kind === target.kind : isSmall && target.kind === 'cluster')) return;
  openMenuStore.setState(
    { target, at, isSmall, beside: null, hasPaused: false, opener: document.activeElement, ...overrides },
    true,
  );
}

/** Closes the menu in response to a pointer press outside it. */
export function dismissMenu(): void {
  dismissed = openMenuStore.getState()?.target ?? null;
  closeMenu();
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, forgetDismissed, { capture: true, once: true });
}

function forgetDismissed(): void {
  dismissed = null;
}

/** Closes the menu and restores the focus. */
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
