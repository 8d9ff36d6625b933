import { type RefObject, useEffect } from 'react';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { cancelMenu, closeMenu, dismissMenu } from '../store/view/open-menu.ts';
import type { MenuRequest } from '../store/view/view-types.ts';

/**
 * Runs a command. If opening the menu paused playback and the command changes the run or opens a dialog, resumes it.
 */
export function runCommand(run: () => void, { hasPaused }: MenuRequest): void {
  const before = currentTimeline(appStore.getState());
  closeMenu();
  run();
  const isChange = currentTimeline(appStore.getState()) !== before || appStore.getState().dialog !== null;
  if (hasPaused && isChange) appStore.getState().play();
}

/** Closes a menu or card on a press outside it, or when the window loses the focus. */
export function useDismissal(menu: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const onPointerDown = ({ target }: Event): void => {
      if (!(target instanceof Element) || menu.current?.contains(target) !== false) return;
      // The playback controls show a paused run, so a press on them must find it paused.
      dismissMenu(target.closest('.transport') === null);
    };
    document.addEventListener('pointerdown', onPointerDown, true);
    window.addEventListener('blur', cancelMenu);
    return () => {
      document.removeEventListener('pointerdown', onPointerDown, true);
      window.removeEventListener('blur', cancelMenu);
    };
  }, [menu]);
}
