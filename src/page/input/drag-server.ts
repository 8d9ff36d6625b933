import type { Point } from '#picture/layout/point.ts';
import { pageState } from '#scheduler/page-lifetime.ts';

const DRAG_THRESHOLD_PX = 6;

/** A drop changes the layout, which replaces the watcher before the click that ends the drag arrives. */
const nextClick = pageState(() => ({ isSwallowed: false }));

export interface ServerDrag {
  readonly server: number;
  /** The pointer position in drawing coordinates. */
  readonly point: Point;
}

/**
 * Makes servers draggable. A drag starts after a few pixels, so that clicks still work, and Escape cancels it.
 * `toDrawing` converts client to drawing coordinates, and `onDrag` receives null when the drag ends.
 */
export function watchServerDrag(
  svg: SVGSVGElement,
  toDrawing: (clientX: number, clientY: number) => Point,
  onDrag: (drag: ServerDrag | null) => void,
  onDrop: (drag: ServerDrag) => void,
): () => void {
  let server = 0;
  let start: Point = { x: 0, y: 0 };
  let isDragging = false;

  const end = (): void => {
    server = 0;
    isDragging = false;
  };
  const dragTo = ({ clientX, clientY }: PointerEvent): ServerDrag => ({ server, point: toDrawing(clientX, clientY) });

  const down = (event: PointerEvent): void => {
    nextClick().isSwallowed = false;
    const node = (event.target as Element).closest<SVGElement>('[data-server]');
    if (node === null || event.button !== 0 || !event.isPrimary) return;
    server = Number(node.dataset['server']);
    start = { x: event.clientX, y: event.clientY };
  };

  const move = (event: PointerEvent): void => {
    if (server === 0 || !event.isPrimary) return;
    if (!isDragging && Math.hypot(event.clientX - start.x, event.clientY - start.y) < DRAG_THRESHOLD_PX) return;
    if (!isDragging) svg.setPointerCapture(event.pointerId);
    isDragging = true;
    onDrag(dragTo(event));
  };

  const up = (event: PointerEvent): void => {
    if (isDragging) {
      nextClick().isSwallowed = true;
      onDrag(null);
      onDrop(dragTo(event));
    }
    end();
  };

  const cancel = (): void => {
    if (isDragging) onDrag(null);
    end();
  };
  const key = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !isDragging) return;
    nextClick().isSwallowed = true;
    event.stopPropagation();
    cancel();
  };
  const click = (event: MouseEvent): void => {
    if (nextClick().isSwallowed) event.stopPropagation();
    nextClick().isSwallowed = false;
  };
  // `touch-action` has no effect on the shapes inside an SVG.
  const preventScrolling = (event: TouchEvent): void => {
    if (server !== 0 && event.cancelable) event.preventDefault();
  };

  const controller = new AbortController();
  const { signal } = controller;
  svg.addEventListener('pointerdown', down, { signal });
  svg.addEventListener('pointermove', move, { signal });
  svg.addEventListener('pointerup', up, { signal });
  svg.addEventListener('pointercancel', cancel, { signal });
  svg.addEventListener('touchmove', preventScrolling, { signal, passive: false });
  svg.addEventListener('click', click, { signal, capture: true });
  window.addEventListener('keydown', key, { signal, capture: true });
  return () => controller.abort();
}
