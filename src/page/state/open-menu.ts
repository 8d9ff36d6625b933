import { createStore } from 'zustand/vanilla';
import type { MessageRef } from '../../engine/simulation/types.ts';
import type { Selection } from './types.ts';

/** What a menu can be about: a thing, the empty ground of the cluster, the page, its speed, or messages that share one mark. */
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
  /** Where the menu's corner should be, px from the window's corner; it moves to stay inside. */
  readonly at: { readonly x: number; readonly y: number };
  /** Only what people mostly do with the thing. */
  readonly isSmall: boolean;
  /** The drawn thing that the menu stands beside, instead of at a point. */
  readonly beside: Element | null;
  /** The click has paused the run. */
  readonly hasPaused: boolean;
  /** What gets the focus back. */
  readonly opener: Element | null;
}

export const openMenuStore = createStore<MenuRequest | null>()(() => null);

/** The menu that the latest press of a pointer has closed. */
let dismissed: MenuTarget | null = null;

/** Opens the menu of a thing. One menu at a time. */
export function openMenu(
  target: MenuTarget,
  at: MenuRequest['at'],
  isSmall = false,
  overrides: Partial<MenuRequest> = {},
): void {
  // A click on the empty ground, or on the button of the open menu, only closes it.
  const isButton = target.kind === 'page' || target.kind === 'speed';
  if (dismissed !== null && (isButton ? dismissed.kind === target.kind : isSmall && target.kind === 'cluster')) return;
  openMenuStore.setState(
    { target, at, isSmall, beside: null, hasPaused: false, opener: document.activeElement, ...overrides },
    true,
  );
}

/** Closes the menu because somebody has pressed beside it. */
export function dismissMenu(): void {
  dismissed = openMenuStore.getState()?.target ?? null;
  closeMenu();
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, forgetDismissed, { capture: true, once: true });
}

function forgetDismissed(): void {
  dismissed = null;
}

/** Closes the menu; the focus goes back to where it was. */
export function closeMenu(): void {
  const opener = openMenuStore.getState()?.opener ?? null;
  openMenuStore.setState(null, true);
  restoreFocusTo(opener);
}

/** Gives the focus back to what had it before something opened. */
export function restoreFocusTo(opener: Element | null): void {
  const canFocus = opener instanceof HTMLElement || opener instanceof SVGElement;
  if (canFocus && opener.isConnected) opener.focus();
}
