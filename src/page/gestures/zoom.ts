import { select, zoom, zoomIdentity } from 'd3';
import { openMenu } from '../state/open-menu.ts';
import { findSelectionForElement } from './pointing.ts';

const MAX_ZOOM = 6;

export interface ZoomController {
  reset(): void;
  destroy(): void;
}

/**
 * Adds zoom (pinch or wheel) and pan (dragging the background) to a drawing. `onChange` receives the transform and
 * whether it is zoomed in. Servers keep their own drag, and one finger pans only when zoomed in.
 */
export function watchZoom(
  svg: SVGSVGElement,
  onChange: (transform: string, isZoomed: boolean) => void,
): ZoomController {
  let scale = 1;
  const behaviour = zoom<SVGSVGElement, unknown>()
    .scaleExtent([1, MAX_ZOOM])
    // Keep the drawing within its own bounds, at whatever size it currently has.
    .constrain((transform, extent) => zoom().constrain()(transform, extent, extent))
    .filter((event: Event) => {
      if (event instanceof WheelEvent) return true;
      if (typeof TouchEvent !== 'undefined' && event instanceof TouchEvent)
        return event.touches.length > 1 || scale > 1;
      const isOnItem = (event.target as Element).closest('[data-server],[data-message]') !== null;
      return event instanceof MouseEvent && event.button === 0 && !isOnItem && scale > 1 && event.type !== 'dblclick';
    })
    .on('zoom', ({ transform }: { transform: { k: number; toString(): string } }) => {
      scale = transform.k;
      onChange(transform.toString(), transform.k > 1.001);
    });
  const root = select(svg);
  root.call(behaviour).on('dblclick.zoom', null);
  return {
    reset: () => root.call(behaviour.transform.bind(behaviour), zoomIdentity),
    destroy: () => root.on('.zoom', null),
  };
}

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
    window.setTimeout(stopSwallowing, CLICK_SUPPRESSION_MS);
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
