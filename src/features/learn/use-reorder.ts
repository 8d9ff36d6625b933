import { type ComponentProps, type CSSProperties, type PointerEvent, useState } from 'react';
import { clamp } from '#base/clamp.ts';

interface Drag {
  readonly from: number;
  readonly to: number;
  /** The pointer's position when it was pressed, measured from the top of the list, which may scroll. */
  readonly startY: number;
  readonly offsetY: number;
  readonly height: number;
  /** The vertical centres of all rows before the drag. */
  readonly centres: readonly number[];
}

interface Reorder {
  readonly getRowProps: (index: number) => Pick<ComponentProps<'li'>, 'className' | 'style'>;
  readonly getHandleProps: (index: number) => ComponentProps<'button'>;
}

const KEY_STEPS: { readonly [key: string]: number } = { ArrowUp: -1, ArrowDown: 1, Home: -Infinity, End: Infinity };

/**
 * Reorders the rows of an `ol` by dragging their handles with any pointer, or with the arrow keys, Home and End. Rows
 * are only translated during a drag, because moving the handle in the DOM would release its pointer capture.
 */
export function useReorder(count: number, onMove: (from: number, to: number) => void): Reorder {
  const [drag, setDrag] = useState<Drag | null>(null);
  const move = (from: number, to: number): void => {
    if (from !== to) onMove(from, to);
  };

  return {
    getRowProps: (index) => ({ className: index === drag?.from ? 'dragged' : undefined, style: getShift(drag, index) }),
    getHandleProps: (index) => ({
      onPointerDown: (event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        setDrag(startDrag(event, index));
      },
      onPointerMove: (event) => drag !== null && setDrag(continueDrag(drag, getPointerY(event))),
      onPointerUp: (event) => drag !== null && move(drag.from, continueDrag(drag, getPointerY(event)).to),
      onLostPointerCapture: () => setDrag(null),
      onKeyDown: (event) => {
        const step = KEY_STEPS[event.key];
        if (step === undefined) return;
        event.preventDefault();
        move(index, clamp(index + step, 0, count - 1));
      },
    }),
  };
}

function getPointerY({ clientY, currentTarget }: PointerEvent): number {
  return clientY - (currentTarget.closest('ol')?.getBoundingClientRect().top ?? 0);
}

function startDrag(event: PointerEvent, from: number): Drag {
  const rows = [...(event.currentTarget.closest('ol')?.children ?? [])].map((row) => row.getBoundingClientRect());
  const centres = rows.map(({ top, height }) => top + height / 2);
  return { from, to: from, startY: getPointerY(event), offsetY: 0, height: rows[from]?.height ?? 0, centres };
}

function continueDrag(drag: Drag, pointerY: number): Drag {
  const offsetY = pointerY - drag.startY;
  const distances = drag.centres.map((centre) => Math.abs((drag.centres[drag.from] ?? 0) + offsetY - centre));
  return { ...drag, offsetY, to: distances.indexOf(Math.min(...distances)) };
}

/** The dragged row follows the pointer, and the rows that it has passed fill the gap. */
function getShift(drag: Drag | null, index: number): CSSProperties | undefined {
  if (drag === null) return undefined;
  const { from, to, offsetY, height } = drag;
  if (index === from) return { translate: `0 ${offsetY}px` };
  const isPassed = index >= Math.min(from, to) && index <= Math.max(from, to);
  return { translate: `0 ${isPassed ? Math.sign(from - to) * height : 0}px`, transition: 'translate 120ms' };
}
