import { createStore } from 'zustand/vanilla';
import type { MessageRef } from '../../engine/simulation/types.ts';
import type { Selection } from './types.ts';

/** What a menu can be about: a thing, the empty ground of the cluster, the page, or messages that share one mark. */
export type MenuTarget =
  | Selection
  | { readonly kind: 'cluster' }
  | { readonly kind: 'page' }
  | { readonly kind: 'messages'; readonly refs: readonly MessageRef[] };

export function isSelection(target: MenuTarget): target is Selection {
  return target.kind !== 'cluster' && target.kind !== 'page' && target.kind !== 'messages';
}

export interface MenuRequest {
  readonly target: MenuTarget;
  /** Where the menu's corner should be, px from the window's corner; it moves to stay inside. */
  readonly at: { readonly x: number; readonly y: number };
  /** Only what people mostly do with the thing. */
  readonly isSmall: boolean;
  /** The drawn thing that the menu stands beside, instead of at a point. */
  readonly beside: Element | null;
  /** What gets the focus back. */
  readonly opener: Element | null;
}

export const openedMenu = createStore<MenuRequest | null>()(() => null);

/** Opens the menu of a thing. One menu at a time. */
export function openMenu(
  target: MenuTarget,
  at: MenuRequest['at'],
  isSmall = false,
  beside: Element | null = null,
): void {
  openedMenu.setState({ target, at, isSmall, beside, opener: document.activeElement }, true);
}

/** Closes the menu; the focus goes back to where it was. */
export function closeMenu(): void {
  const opener = openedMenu.getState()?.opener ?? null;
  openedMenu.setState(null, true);
  focusAgain(opener);
}

/** Gives the focus back to what had it before something opened. */
export function focusAgain(opener: Element | null): void {
  const canFocus = opener instanceof HTMLElement || opener instanceof SVGElement;
  if (canFocus && opener.isConnected) opener.focus();
}
