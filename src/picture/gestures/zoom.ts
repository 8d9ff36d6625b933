import { select, zoom, zoomIdentity } from 'd3';
import { openMenu } from '../../page/state/open-menu.ts';
import { selectionAt } from './pointing.ts';

const MOST = 6;

export interface Zooming {
  reset(): void;
  destroy(): void;
}

/**
 * Pinch and wheel zoom the drawing, dragging the ground moves it. `onChange` gets the transform of the drawing and
 * whether it is away from rest. Servers keep their own drag; one finger on the ground does nothing at rest.
 */
export function watchZoom(svg: SVGSVGElement, onChange: (transform: string, isAway: boolean) => void): Zooming {
  let scale = 1;
  const behaviour = zoom<SVGSVGElement, unknown>()
    .scaleExtent([1, MOST])
    // The drawing cannot be moved beyond its own edges, whatever size it has by then.
    .constrain((transform, extent) => zoom().constrain()(transform, extent, extent))
    .filter((event: Event) => {
      if (event instanceof WheelEvent) return true;
      if (typeof TouchEvent !== 'undefined' && event instanceof TouchEvent)
        return event.touches.length > 1 || scale > 1;
      const onThing = (event.target as Element).closest('[data-server],[data-message]') !== null;
      return event instanceof MouseEvent && event.button === 0 && !onThing && scale > 1 && event.type !== 'dblclick';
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

const HOLD_MS = 500;
const SLACK = 10;
/** How long after the finger leaves a click still belongs to the press. */
const ECHO_MS = 350;

/**
 * A finger or pen that rests on a thing in `element` for half a second opens its menu. Returns how to stop watching.
 * Lifting the finger may make a click wherever it is, even on the menu that has just opened there: that click is swallowed.
 */
export function watchLongPress(element: Element): () => void {
  const watch = new AbortController();
  const { signal } = watch;
  let timer = 0;
  let start = { x: 0, y: 0 };
  let wasAnswered = false;
  const cancel = (): void => {
    window.clearTimeout(timer);
    timer = 0;
  };
  const swallow = (event: Event): void => {
    event.stopPropagation();
    event.preventDefault();
  };
  const listenAgain = (): void => window.removeEventListener('click', swallow, true);
  const lift = (): void => {
    cancel();
    if (!wasAnswered) return;
    wasAnswered = false;
    window.setTimeout(listenAgain, ECHO_MS);
  };
  const down = (event: Event): void => {
    cancel();
    if (!(event instanceof PointerEvent) || event.pointerType === 'mouse' || !event.isPrimary) return;
    const thing = selectionAt(event.target);
    start = { x: event.clientX, y: event.clientY };
    timer = window.setTimeout(() => {
      timer = 0;
      wasAnswered = true;
      window.addEventListener('click', swallow, true);
      if (thing !== null) openMenu(thing, start);
    }, HOLD_MS);
  };
  const move = (event: Event): void => {
    if (timer === 0 || !(event instanceof PointerEvent)) return;
    if (Math.hypot(event.clientX - start.x, event.clientY - start.y) > SLACK) cancel();
  };
  element.addEventListener('pointerdown', down, { signal });
  element.addEventListener('pointermove', move, { signal });
  window.addEventListener('pointerup', lift, { signal });
  window.addEventListener('pointercancel', lift, { signal });
  // Whoever puts a finger down again means the click that comes of it.
  window.addEventListener('pointerdown', listenAgain, { signal, capture: true });
  return () => {
    cancel();
    listenAgain();
    watch.abort();
  };
}
