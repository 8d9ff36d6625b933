import { clamp } from '#base/clamp.ts';
import { distance, type Point } from '#picture/layout/point.ts';

/** Something with a few positions, of which a handle shows the current one. */
interface Draggable {
  readonly count: number;
  readonly getPosition: () => number;
  readonly moveTo: (position: number) => void;
  /** Returns where the handle is in each position, in client coordinates. */
  readonly locate: () => Point[];
}

/** Up and down move the handle the way they point, and time goes down. */
const KEY_STEPS: Readonly<Record<string, number>> = {
  ArrowUp: -1,
  ArrowLeft: -1,
  ArrowDown: 1,
  ArrowRight: 1,
  Home: -Infinity,
  End: Infinity,
};

/** Lets the pointer and the keyboard move a handle. A drag takes the position whose handle is nearest to the pointer. */
export function makeDraggable(handle: HTMLElement, target: Draggable): void {
  let drag: { readonly places: readonly Point[]; readonly grip: Point } | null = null;
  const moveTo = (position: number): void => {
    if (position !== target.getPosition()) target.moveTo(position);
  };

  handle.tabIndex = 0;
  handle.removeAttribute('aria-disabled');

  handle.addEventListener('keydown', (event) => {
    const step = KEY_STEPS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    moveTo(clamp(target.getPosition() + step, 0, target.count - 1));
  });

  handle.addEventListener('pointerdown', ({ button, pointerId, pageX, pageY }) => {
    if (button !== 0) return;
    const places = spreadOut(target.locate()).map(({ x, y }) => ({ x: x + scrollX, y: y + scrollY }));
    const start = places[target.getPosition()] ?? { x: pageX, y: pageY };
    drag = { places, grip: { x: pageX - start.x, y: pageY - start.y } };
    handle.setPointerCapture(pointerId);
  });

  handle.addEventListener('pointermove', ({ pageX, pageY, clientY }) => {
    if (drag === null) return;
    const { places, grip } = drag;
    const distances = places.map((place) => distance(place, { x: pageX - grip.x, y: pageY - grip.y }));
    moveTo(distances.indexOf(Math.min(...distances)));
    // On a lane, the handle follows the pointer between the positions too, so that every movement has an effect.
    if (!places.every(({ x }) => x === places[0]?.x)) return;
    handle.style.translate = '';
    const { top, height } = handle.getBoundingClientRect();
    const offset = clientY - grip.y - top - height / 2;
    handle.style.translate = `0 ${clamp(offset, -MAX_STRETCH, MAX_STRETCH)}px`;
  });

  handle.addEventListener('lostpointercapture', () => {
    drag = null;
    handle.style.translate = '';
  });
}

/** In px. */
const MAX_STRETCH = 80;
const MIN_GAP = 10;

/** Two positions on a lane can have their handle in the same row. The later one is then reached a little further down. */
function spreadOut(places: readonly Point[]): Point[] {
  const spread: Point[] = [];
  for (const { x, y } of places) {
    const previous = spread.at(-1);
    spread.push({ x, y: previous?.x === x && y < previous.y + MIN_GAP ? previous.y + 3 * MIN_GAP : y });
  }
  return spread;
}
