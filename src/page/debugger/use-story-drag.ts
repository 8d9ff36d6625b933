import { type HTMLAttributes, type PointerEvent, useEffect, useRef, useState } from 'react';
import { findMovable, type Movable, planMove } from '../../run/timeline/move.ts';
import { describeMove } from '../commands/edit-commands.ts';
import { ActionEdit } from '../store/action-edit.ts';
import { appStore, MAX_SYNC_SEEK_STEPS } from '../store/store.ts';
import { useTextContext } from '../store/text.ts';
import { toSheetPoint } from './story-canvas.tsx';
import { createTimeScale, type StorySheet } from './story-sheet.ts';

/** The pointer must travel this many px before a press becomes a drag. */
const DRAG_THRESHOLD = 5;

/** The run and the scale are those from the start of the drag, so that retelling the story does not move the target. */
interface Drag {
  readonly edit: ActionEdit;
  readonly movable: Movable;
  readonly step: number;
  readonly toTime: (y: number) => number | null;
  /** The scroll container's top edge, which moves when the line about the what-if appears above it. */
  readonly top: number;
  readonly scrollHeight: number;
  /** The time that the user has asked for, and that of the run on screen. Null is the original place. */
  wantedUs: number | null;
  shownUs: number | null;
  frame?: number | undefined;
}

interface StoryDragging {
  /**
   * While something is dragged: the pointer's height in the sheet, the time there, and the scroll height to reserve
   * so that a story that gets shorter does not scroll.
   */
  readonly pointer: { readonly y: number; readonly atUs: number | null; readonly scrollHeight: number } | null;
  readonly onPress: (step: number, event: PointerEvent) => void;
  /** For the scroll container. It captures the pointer, because the dragged mark is redrawn. */
  readonly handlers: HTMLAttributes<HTMLElement>;
}

/** Moves an action or an arrival with the pointer, and retells the story on the way. */
export function useStoryDrag(sheet: StorySheet): StoryDragging {
  const texts = useTextContext();
  const press = useRef<{ readonly step: number; readonly clientY: number } | null>(null);
  const drag = useRef<Drag | null>(null);
  const [pointer, setPointer] = useState<StoryDragging['pointer']>(null);
  useEffect(() => () => cancelAnimationFrame(drag.current?.frame ?? 0), []);

  const begin = (step: number, { currentTarget, pointerId }: PointerEvent<HTMLElement>): Drag | null => {
    const edit = new ActionEdit();
    edit.original.extendTo({ steps: step });
    const movable = findMovable(edit.original, step);
    if (movable === null) return null;
    currentTarget.setPointerCapture(pointerId);
    currentTarget.focus({ preventScroll: true });
    const { top } = currentTarget.getBoundingClientRect();
    const { scrollHeight } = currentTarget;
    const toTime = createTimeScale(sheet, step);
    return { edit, movable, step, toTime, top, scrollHeight, wantedUs: null, shownUs: null };
  };
  const replay = (current: Drag): void => {
    cancelAnimationFrame(current.frame ?? 0);
    current.frame = undefined;
    const { edit, movable, wantedUs } = current;
    if (wantedUs === current.shownUs || !edit.isCurrent) return;
    current.shownUs = wantedUs;
    if (wantedUs === null) return edit.cancel();
    const { replacements, added } = planMove(edit.original, movable, wantedUs);
    edit.apply(replacements, describeMove(movable, wantedUs, texts), added);
  };
  const onPointerMove = (event: PointerEvent<HTMLElement>): void => {
    if (
      press.current !== null &&
      event.buttons !== 0 &&
      Math.abs(event.clientY - press.current.clientY) >= DRAG_THRESHOLD
    ) {
      drag.current = begin(press.current.step, event);
      press.current = null;
    }
    const current = drag.current;
    const canvas = event.currentTarget.querySelector<HTMLElement>('.story-canvas');
    if (current === null || canvas === null) return;
    const { y } = toSheetPoint(canvas, event);
    const atUs = current.toTime(y + event.currentTarget.getBoundingClientRect().top - current.top);
    current.wantedUs = atUs;
    setPointer({ y, atUs, scrollHeight: current.scrollHeight });
    const { steps, index } = current.edit.original;
    // A long run is replayed only on release. Otherwise only the last position of each frame is.
    const isLive = steps - Math.min(current.step, index.stepAt(atUs ?? Infinity)) < MAX_SYNC_SEEK_STEPS;
    if (isLive) current.frame ??= requestAnimationFrame(() => replay(current));
  };
  const end = (isCancelled: boolean): void => {
    const current = drag.current;
    press.current = null;
    drag.current = null;
    setPointer(null);
    if (current === null) return;
    if (isCancelled) current.wantedUs = null;
    replay(current);
    if (current.shownUs === null) return;
    appStore.getState().seekTime(current.shownUs);
    void current.edit.reportLapses();
  };
  return {
    pointer,
    onPress: (step, { button, clientY }) => {
      press.current = button === 0 ? { step, clientY } : null;
    },
    handlers: {
      onPointerMove,
      onPointerUp: () => end(false),
      onPointerCancel: () => end(true),
      onKeyDownCapture: ({ key }) => key === 'Escape' && end(true),
    },
  };
}
