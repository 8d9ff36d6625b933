import { type ComponentProps, type PointerEvent, type SyntheticEvent, useState } from 'react';
import { clamp } from '#base/clamp.ts';
import { focusInSight } from '#page/input/scrolling.ts';
import { requestPageFrame } from '#scheduler/page-lifetime.ts';

interface Drag {
  readonly from: number;
  /** The pointer's position when it was pressed, measured from the start of the list, which may scroll. */
  readonly startX: number;
  /** Null until the pointer has moved far enough not to be a click. */
  readonly offsetX: number | null;
  /** The distance from one item to the next. */
  readonly pitch: number;
}

interface Reorder {
  readonly listProps: ComponentProps<'ol'>;
  /** Returns how far a drag displaces an item, in px. */
  readonly getShift: (index: number) => number | undefined;
}

const MIN_DRAG_PX = 6;
const KEY_STEPS: { readonly [key: string]: number } = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity };

function findItemIndex({ target, currentTarget }: SyntheticEvent): number {
  return [...currentTarget.children].findIndex((item) => target instanceof Node && item.contains(target));
}

function getPointerX({ clientX, currentTarget }: PointerEvent): number {
  return clientX - currentTarget.getBoundingClientRect().left;
}

/**
 * Reorders the equally wide items of a horizontal `ol`: by dragging, or with Shift and the arrow keys, Home or End. A
 * finger drags an item by its `data-grip`, and elsewhere scrolls. Items are only translated during a drag.
 */
export function useReorder(count: number, onMove: (from: number, to: number) => void): Reorder {
  const [drag, setDrag] = useState<Drag | null>(null);
  const findTarget = ({ from, offsetX, pitch }: Drag): number =>
    clamp(from + Math.round((offsetX ?? 0) / pitch), 0, count - 1);

  const listProps: Reorder['listProps'] = {
    onPointerDown: (event) => {
      const from = findItemIndex(event);
      const isOnGrip = event.target instanceof Element && event.target.closest('[data-grip]') !== null;
      if (event.button !== 0 || from < 0 || count < 2 || (event.pointerType === 'touch' && !isOnGrip)) return;

      const [first = 0, second = 0] = [...event.currentTarget.children].map(
        (item) => item.getBoundingClientRect().left,
      );
      setDrag({ from, startX: getPointerX(event), offsetX: null, pitch: Math.max(1, second - first) });
    },
    onPointerMove: (event) => {
      if (drag === null) return;
      if (event.buttons === 0) return setDrag(null);

      const offsetX = getPointerX(event) - drag.startX;
      if (drag.offsetX === null && Math.abs(offsetX) < MIN_DRAG_PX) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      setDrag({ ...drag, offsetX });
    },
    onPointerUp: () => {
      if (drag !== null && findTarget(drag) !== drag.from) onMove(drag.from, findTarget(drag));
      setDrag(null);
    },
    onPointerCancel: () => setDrag(null),
    onKeyDown: (event) => {
      const step = KEY_STEPS[event.key];
      const from = findItemIndex(event);
      if (step === undefined || !event.shiftKey || from < 0) return;

      event.preventDefault();
      const to = clamp(from + step, 0, count - 1);
      if (to !== from) onMove(from, to);
      // A node that is moved in the DOM loses the focus.
      const { children } = event.currentTarget;
      requestPageFrame(() => focusInSight(children[to]?.querySelector('button')));
    },
  };

  // The dragged item follows the pointer, and those that it has passed fill the gap.
  const getShift = (index: number): number | undefined => {
    if (drag === null || drag.offsetX === null) return undefined;
    if (index === drag.from) return drag.offsetX;

    const to = findTarget(drag);
    const isPassed = index >= Math.min(drag.from, to) && index <= Math.max(drag.from, to);
    return isPassed ? Math.sign(drag.from - to) * drag.pitch : undefined;
  };
  return { listProps, getShift };
}
