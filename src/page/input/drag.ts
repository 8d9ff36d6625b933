import { pageState } from '#scheduler/page-lifetime.ts';

const DRAG_THRESHOLD_PX = 6;
/** How far outside a drawing a drag may begin. A line across a drawing often begins a little outside it. */
const OUTER_MARGIN_PX = 80;
/** Matches the elements around a drawing on which no drag begins, because a press has a meaning of its own there. */
const CONTROLS =
  'a, button, input, select, textarea, label, svg, dialog, [popover], [contenteditable], [role=separator], [role=slider]';

/** Whether a press is on the drawing, or with the mouse on the text or empty space just around it. */
function isPressAt(svg: SVGSVGElement, { target, pointerType, clientX: x, clientY: y }: PointerEvent): boolean {
  if (!(target instanceof Element)) return false;
  if (svg.contains(target)) return true;
  if (pointerType !== 'mouse' || target.closest(CONTROLS) !== null) return false;

  const { left, top, right, bottom } = svg.getBoundingClientRect();
  const isWithin = left <= x && x <= right && top <= y && y <= bottom;
  const distance = Math.max(left - x, x - right, top - y, y - bottom);
  // What covers the drawing, such as a card, is not around it.
  return distance <= OUTER_MARGIN_PX && (!isWithin || target.contains(svg));
}

/**
 * Whether to swallow the click that ends a drag. This is page state, because a drop changes the layout, which replaces
 * the watcher before that click arrives.
 */
const nextClick = pageState(() => ({ isSwallowed: false }));

/** What a press does if it becomes a drag. */
export interface DragGesture {
  move(event: PointerEvent): void;
  /** Removes the preview. It is called before `drop`, and also if the drag is cancelled. */
  end(): void;
  drop(event: PointerEvent): void;
}

/**
 * Turns presses on a drawing into drags. `onPress` chooses the gesture, or null for none. A drag starts after a few
 * pixels, so that clicks still work, and only once the pointer is on the drawing. Escape cancels it.
 */
export function watchDrags(svg: SVGSVGElement, onPress: (event: PointerEvent) => DragGesture | null): () => void {
  let gesture: DragGesture | null = null;
  let start = { x: 0, y: 0 };
  let isDragging = false;

  const end = (): void => {
    if (isDragging) gesture?.end();
    gesture = null;
    isDragging = false;
  };

  const down = (event: PointerEvent): void => {
    nextClick().isSwallowed = false;
    if (event.button !== 0 || !event.isPrimary) return;
    gesture = isPressAt(svg, event) ? onPress(event) : null;
    start = { x: event.clientX, y: event.clientY };
  };

  const move = (event: PointerEvent): void => {
    if (gesture === null || !event.isPrimary) return;
    // The button was released outside the drawing, before the pointer was captured.
    if (!isDragging && event.pointerType === 'mouse' && event.buttons === 0) return end();
    if (!isDragging && Math.hypot(event.clientX - start.x, event.clientY - start.y) < DRAG_THRESHOLD_PX) return;

    if (!isDragging) svg.setPointerCapture(event.pointerId);
    isDragging = true;
    // A press outside the drawing has begun to select text.
    getSelection()?.removeAllRanges();
    gesture.move(event);
  };

  const up = (event: PointerEvent): void => {
    const dropped = isDragging ? gesture : null;
    end();
    if (dropped === null) return;
    nextClick().isSwallowed = true;
    getSelection()?.removeAllRanges();
    dropped.drop(event);
  };

  const key = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !isDragging) return;
    nextClick().isSwallowed = true;
    event.stopPropagation();
    end();
  };
  const click = (event: MouseEvent): void => {
    if (nextClick().isSwallowed) event.stopPropagation();
    nextClick().isSwallowed = false;
  };
  // `touch-action` has no effect on the shapes inside an SVG.
  // And the browser would drag a selection that includes the drawing, which cancels the pointer.
  const preventBrowserGesture = (event: Event): void => {
    if (gesture !== null && event.cancelable) event.preventDefault();
  };

  const controller = new AbortController();
  const { signal } = controller;
  document.addEventListener('pointerdown', down, { signal });
  svg.addEventListener('pointermove', move, { signal });
  svg.addEventListener('pointerup', up, { signal });
  svg.addEventListener('pointercancel', end, { signal });
  svg.addEventListener('touchmove', preventBrowserGesture, { signal, passive: false });
  document.addEventListener('dragstart', preventBrowserGesture, { signal });
  svg.addEventListener('click', click, { signal, capture: true });
  window.addEventListener('keydown', key, { signal, capture: true });

  return () => {
    controller.abort();
    end();
  };
}
