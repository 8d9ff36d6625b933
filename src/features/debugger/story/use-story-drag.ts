import { type HTMLAttributes, type PointerEvent, useCallback, useEffect, useRef, useState } from 'react';
import { usToMs } from '#base/time.ts';
import { describeMove } from '#page/commands/edit-commands.ts';
import { ActionEdit } from '#page/store/branches/action-edit.ts';
import { MAX_SYNC_SEEK_STEPS } from '#page/store/playback/look-ahead.ts';
import { findMovableLine } from '#page/store/script/script.ts';
import { appStore } from '#page/store/store.ts';
import { useTextContext } from '#page/store/texts.ts';
import { findMovable, type Movable, planMove } from '#timeline/editing/move.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { toSheetPoint } from './story-canvas.tsx';
import { createTimeScale, type StorySheet } from './story-sheet.ts';

/** The pointer must travel this many px before a press becomes a drag. */
export const DRAG_THRESHOLD = 5;

/**
 * A drag in progress. The run and the scale are those from its start, so that retelling the story does not move the
 * target.
 */
interface Drag {
  readonly edit: ActionEdit;
  readonly movable: Movable;
  readonly step: number;
  readonly toTime: (y: number) => number | null;
  readonly scroller: HTMLElement;
  readonly canvas: HTMLElement;
  /** The scroll container's top edge, which moves when the line about the what-if appears above it. */
  readonly top: number;
  readonly scrollHeight: number;
  clientY: number;
  /** The time of the run on screen. Null is the original place. */
  shownUs: number | null;
  frame?: number | undefined;
}

export interface StoryDragging {
  /**
   * While something is dragged: the pointer's height in the sheet, what a drop there means, and the scroll height to reserve
   * so that a story that gets shorter does not scroll.
   */
  readonly pointer: { readonly y: number; readonly label: string | null; readonly scrollHeight: number } | null;
  readonly onPress: (step: number, event: PointerEvent) => void;
  /** For the scroll container. It captures the pointer, because the dragged mark is redrawn. */
  readonly handlers: HTMLAttributes<HTMLElement>;
}

export function canDragStep(timeline: Timeline, step: number): boolean {
  return findMovableLine(appStore.getState(), step) !== null || findMovable(timeline, step) !== null;
}

/** Returns the pointer's height in the sheet, and the time that a drop there means. */
function locatePointer({ scroller, canvas, top, clientY, toTime }: Drag): { y: number; atUs: number | null } {
  const { y } = toSheetPoint(canvas, { clientX: 0, clientY });
  return { y, atUs: toTime(y + scroller.getBoundingClientRect().top - top) };
}

/** Moves an action or an arrival with the pointer, and retells the story on the way. */
export function useStoryDrag(sheet: StorySheet): StoryDragging {
  const context = useTextContext();
  const press = useRef<{ readonly step: number; readonly clientY: number } | null>(null);
  const drag = useRef<Drag | null>(null);
  const [pointer, setPointer] = useState<StoryDragging['pointer']>(null);
  useEffect(() => () => cancelAnimationFrame(drag.current?.frame ?? 0), []);

  const begin = (
    step: number,
    { currentTarget: scroller, pointerId, clientY }: PointerEvent<HTMLElement>,
  ): Drag | null => {
    const edit = new ActionEdit();
    edit.original.extendTo({ steps: step });
    const movable = findMovable(edit.original, step);
    const canvas = scroller.querySelector<HTMLElement>('.story-canvas');
    if (movable === null || canvas === null) return null;
    scroller.setPointerCapture(pointerId);
    scroller.focus({ preventScroll: true });
    const { top } = scroller.getBoundingClientRect();
    const { scrollHeight } = scroller;
    const toTime = createTimeScale(sheet, step);
    return { edit, movable, step, toTime, scroller, canvas, top, scrollHeight, clientY, shownUs: null };
  };
  const replay = (current: Drag, wantedUs: number | null): void => {
    const { edit, movable } = current;
    if (wantedUs === current.shownUs || !edit.isCurrent) return;
    current.shownUs = wantedUs;
    if (wantedUs === null) return edit.cancel();
    const { replacements, added } = planMove(edit.original, movable, wantedUs);
    edit.apply(replacements, describeMove(movable, wantedUs, context), added);
  };
  // The pointer is measured, and the story retold, once a frame: both then share one render and one layout.
  const follow = (current: Drag): void => {
    current.frame = undefined;
    const { y, atUs } = locatePointer(current);
    const label = atUs === null ? null : `${Math.round(usToMs(atUs))} ms`;
    setPointer({ y, label, scrollHeight: current.scrollHeight });
    const { steps, index } = current.edit.original;
    const firstChangedStep = Math.min(current.step, index.stepAt(atUs ?? Infinity));
    // A long run is replayed only on release.
    if (steps - firstChangedStep < MAX_SYNC_SEEK_STEPS) replay(current, atUs);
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
    if (current === null) return;
    current.clientY = event.clientY;
    current.frame ??= requestAnimationFrame(() => follow(current));
  };
  const end = (isCancelled: boolean): void => {
    const current = drag.current;
    press.current = null;
    drag.current = null;
    setPointer(null);
    if (current === null) return;
    cancelAnimationFrame(current.frame ?? 0);
    replay(current, isCancelled ? null : locatePointer(current).atUs);
    if (current.shownUs === null) return;
    appStore.getState().seekTime(current.shownUs);
    void current.edit.reportLapses();
  };
  const onPress = useCallback<StoryDragging['onPress']>((step, { button, clientY }) => {
    press.current = button === 0 ? { step, clientY } : null;
  }, []);
  return {
    pointer,
    onPress,
    handlers: {
      onPointerMove,
      onPointerUp: () => end(false),
      onPointerCancel: () => end(true),
      onKeyDownCapture: ({ key }) => key === 'Escape' && end(true),
    },
  };
}
