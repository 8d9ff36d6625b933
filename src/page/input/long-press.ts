import { setPageTimeout } from '#scheduler/page-lifetime.ts';
import { openMenu } from '../store/view/open-menu.ts';
import { findSelectionForElement } from './pointing.ts';

const LONG_PRESS_MS = 500;
const MOVE_TOLERANCE_PX = 10;
/** A click within this time after the finger lifts is treated as part of the long press. */
const CLICK_SUPPRESSION_MS = 350;

/**
 * Opens an item's menu when a finger or pen is held on it for half a second. Returns a cleanup function. Suppresses the
 * click that lifting the finger may fire, which could land on the newly opened menu.
 */
export function watchLongPress(element: Element): () => void {
  const controller = new AbortController();
  const { signal } = controller;
  let timer = 0;
  let start = { x: 0, y: 0 };
  let hasFired = false;

  const cancel = (): void => {
    window.clearTimeout(timer);
    timer = 0;
  };
  const swallow = (event: Event): void => {
    event.stopPropagation();
    event.preventDefault();
  };
  const stopSwallowing = (): void => window.removeEventListener('click', swallow, true);
  const lift = (): void => {
    cancel();
    if (!hasFired) return;
    hasFired = false;
    setPageTimeout(stopSwallowing, CLICK_SUPPRESSION_MS);
  };

  const down = (event: Event): void => {
    cancel();
    if (!(event instanceof PointerEvent) || event.pointerType === 'mouse' || !event.isPrimary) return;
    const item = findSelectionForElement(event.target);
    start = { x: event.clientX, y: event.clientY };
    timer = window.setTimeout(() => {
      timer = 0;
      hasFired = true;
      window.addEventListener('click', swallow, true);
      if (item !== null) openMenu(item, start);
    }, LONG_PRESS_MS);
  };
  const move = (event: Event): void => {
    if (timer === 0 || !(event instanceof PointerEvent)) return;
    if (Math.hypot(event.clientX - start.x, event.clientY - start.y) > MOVE_TOLERANCE_PX) cancel();
  };

  element.addEventListener('pointerdown', down, { signal });
  element.addEventListener('pointermove', move, { signal });
  window.addEventListener('pointerup', lift, { signal });
  window.addEventListener('pointercancel', lift, { signal });
  // A new press is intentional, so let its click through.
  window.addEventListener('pointerdown', stopSwallowing, { signal, capture: true });

  return () => {
    cancel();
    stopSwallowing();
    controller.abort();
  };
}
