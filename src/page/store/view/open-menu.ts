import { isDeepEqual } from '#base/deep-equal.ts';
import type { PointedMark } from '#picture/marks/drawn-marks.ts';
import { getPageSignal, pageState } from '#scheduler/page-lifetime.ts';
import type { CommandSubject } from '#story/commands/history.ts';
import { appStore } from '../store.ts';
import type { MenuRequest, MenuTarget, Selection } from './view-types.ts';

export function isSelection(target: MenuTarget): target is Selection {
  return !['cluster', 'page', 'speed', 'actions', 'messages', 'mark', 'command'].includes(target.kind);
}

/** Target of the menu that the most recent pointer press dismissed. */
const dismissed = pageState<{ target: MenuTarget | null }>(() => ({ target: null }));

/** Opens the menu for a target, replacing any open menu. A menu that acts on the run pauses it while it is open. */
export function openMenu(
  target: MenuTarget,
  at: MenuRequest['at'],
  isSmall = false,
  overrides: Partial<MenuRequest> = {},
): void {
  const isAboutRun = target.kind !== 'page' && target.kind !== 'speed';
  // A click on the open menu's own button only closes the menu.
  if ((!isAboutRun || target.kind === 'actions') && isDeepEqual(dismissed().target, target)) return;
  const { playing, pause } = appStore.getState();
  const isTip = target.kind === 'mark' && overrides.isPreview === true;
  const hasPaused = isAboutRun && !isTip && (playing || appStore.getState().menu?.hasPaused === true);
  if (hasPaused) pause();
  appStore.setState({
    menu: { target, at, isSmall, beside: null, mark: null, hasPaused, opener: document.activeElement, ...overrides },
  });
}

export function openMarkCard(mark: PointedMark, overrides: Partial<MenuRequest> = {}): void {
  openMenu({ kind: 'mark', mark }, mark.box, true, { mark, opener: null, ...overrides });
}

/** Opens the history of a command beside an element, or at a point. */
export function openCommandHistory(subject: CommandSubject, anchor: Element | MenuRequest['at']): void {
  const beside = anchor instanceof Element ? anchor : null;
  openMenu({ kind: 'command', subject }, anchor instanceof Element ? { x: 0, y: 0 } : anchor, true, { beside });
}

/** Closes the menu in response to a pointer press outside it. */
export function dismissMenu(shouldResume = true): void {
  dismissed().target = appStore.getState().menu?.target ?? null;
  if (shouldResume) cancelMenu();
  else closeMenu();
  for (const type of ['pointerdown', 'keydown'])
    addEventListener(type, forgetDismissed, { capture: true, once: true, signal: getPageSignal() });
}

function forgetDismissed(): void {
  dismissed().target = null;
}

/** Closes the menu without a choice, and resumes playback if the menu had paused it. */
export function cancelMenu(): void {
  const { hasPaused = false } = appStore.getState().menu ?? {};
  closeMenu();
  // Unlike `play`, this keeps the position at which a running question is answered.
  if (hasPaused) appStore.setState({ playing: true });
}

/** Closes the menu and restores the focus. Playback stays paused. */
export function closeMenu(): void {
  const opener = appStore.getState().menu?.opener ?? null;
  appStore.setState({ menu: null });
  restoreFocusTo(opener);
}

/** Focuses the element if it is still in the document. */
export function restoreFocusTo(opener: Element | null): void {
  const canFocus = opener instanceof HTMLElement || opener instanceof SVGElement;
  if (canFocus && opener.isConnected) opener.focus({ preventScroll: true });
}

/** Keeps a previewed message card open when the pointer leaves it. */
export function pinPreview(): void {
  const open = appStore.getState().menu;
  if (open?.isPreview === true) appStore.setState({ menu: { ...open, isPreview: false } });
}
