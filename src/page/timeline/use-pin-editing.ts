import { type HTMLAttributes, type KeyboardEvent, type PointerEvent, useEffect, useRef, useState } from 'react';
import { clamp } from '#base/clamp.ts';
import { formatWholeMs, US_PER_MS } from '#base/time.ts';
import { isClientOrder } from '#engine/cluster/types.ts';
import { describePlacedAction } from '#texts/describe/actions.ts';
import { moveActionTo } from '#timeline/editing/edit.ts';
import { ActionEdit, editActions } from '../store/branches/action-edit.ts';
import { MAX_SYNC_SEEK_STEPS } from '../store/playback/look-ahead.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { useHostNamer, useTexts } from '../store/texts.ts';
import { openCommandHistory } from '../store/view/open-menu.ts';
import type { Pin } from './pin-list.ts';

/** The pointer must travel this many px before a press becomes a drag. */
const DRAG_THRESHOLD = 3;
const KEY_STEP_US = 5 * US_PER_MS;
const SHIFT_KEY_STEP_US = 50 * US_PER_MS;

/** A pin that is being moved, as it was in the original run. */
interface Move {
  readonly edit: ActionEdit;
  readonly pin: Pin;
  /** Where the pointer went down. Absent for a move by keyboard. */
  readonly fromX?: number;
  /** The time that the user has asked for, and the time of the run on screen. */
  wantedUs: number;
  shownUs: number;
  frame?: number | undefined;
}

interface DraggedPin {
  readonly id: number;
  readonly atUs: number;
  /** False if the run is too long to be replayed under the pointer. */
  readonly isLive: boolean;
}

interface PinEditing {
  readonly dragged: DraggedPin | null;
  readonly getHandlers: (pin: Pin) => HTMLAttributes<HTMLElement>;
  readonly remove: (pin: Pin) => void;
}

/** Seeks to the moment right after a pin's actions. The pin of an earlier command opens its history, which leads there. */
export function goToPin({ atUs, actions }: Pin, element: Element): void {
  const state = appStore.getState();
  const [{ action, partOf }] = actions;
  const firstStep = currentTimeline(state).appliedActions.find((applied) => applied.action === action)?.step;
  // A steering command takes time, and a step for each of its actions.
  if (partOf !== undefined && firstStep !== undefined) return state.openAt(firstStep + actions.length - 1, 0);

  const sentStep = action.do === 'tell' && isClientOrder(action.order) ? firstStep : undefined;
  if (sentStep !== undefined && sentStep < state.cursor.step) openCommandHistory({ sentStep }, element);
  else state.seekTime(atUs);
}

/**
 * Whether a pin can be dragged to another time. A steering command's actions name the messages of their own moment, so
 * they would fail at any other.
 */
function isMovable({ actions }: Pin): boolean {
  return actions[0].partOf === undefined;
}

/** Moves and removes pins by pointer and keyboard. `span` is the duration that `width` px stand for. */
export function usePinEditing(span: number, width: number): PinEditing {
  const texts = useTexts();
  const name = useHostNamer();
  const move = useRef<Move | null>(null);
  const [dragged, setDragged] = useState<DraggedPin | null>(null);
  useEffect(() => () => cancelAnimationFrame(move.current?.frame ?? 0), []);

  const describe = (pin: Pin): string => describePlacedAction(pin.actions[0], name, texts);
  const snapToTimeline = (atUs: number): number => clamp(Math.round(atUs / US_PER_MS) * US_PER_MS, 0, span);
  const replay = (current: Move): void => {
    cancelAnimationFrame(current.frame ?? 0);
    current.frame = undefined;
    const { edit, pin, wantedUs } = current;
    if (wantedUs === current.shownUs || !edit.isCurrent) return;
    current.shownUs = wantedUs;
    if (wantedUs === pin.atUs) return edit.cancel();
    const replacements = new Map(pin.actions.map((placed) => [placed, [moveActionTo(placed, wantedUs)]]));
    edit.apply(replacements, texts.pins.at(describe(pin), formatWholeMs(wantedUs)));
  };
  const begin = (pin: Pin, from: Pick<Move, 'fromX'> = {}): Move => {
    move.current = { edit: new ActionEdit(), pin, wantedUs: pin.atUs, shownUs: pin.atUs, ...from };
    return move.current;
  };
  const end = (): void => {
    const current = move.current;
    move.current = null;
    setDragged(null);
    if (current?.fromX === undefined) return;
    replay(current);
    void current.edit.reportLapses();
  };
  const cancel = (): void => {
    if (move.current !== null) move.current.wantedUs = move.current.pin.atUs;
    end();
  };

  const onPointerMove = ({ clientX }: PointerEvent): void => {
    const current = move.current;
    if (current?.fromX === undefined || !isMovable(current.pin)) return;
    if (dragged === null && Math.abs(clientX - current.fromX) < DRAG_THRESHOLD) return;
    const { pin, edit } = current;
    current.wantedUs = snapToTimeline(pin.atUs + ((clientX - current.fromX) / width) * span);
    const { steps, index } = edit.original;
    const isLive = steps - index.stepAt(Math.min(pin.atUs, current.wantedUs)) < MAX_SYNC_SEEK_STEPS;
    setDragged({ id: pin.id, atUs: current.wantedUs, isLive });
    // Pointer events can come faster than frames, so only the last position of each frame is replayed.
    if (isLive) current.frame ??= requestAnimationFrame(() => replay(current));
  };

  const nudge = (pin: Pin, byUs: number): void => {
    if (!isMovable(pin)) return;
    const current = move.current?.edit.isCurrent === true ? move.current : begin(pin);
    current.wantedUs = snapToTimeline(current.wantedUs + byUs);
    replay(current);
    void current.edit.reportLapses();
  };

  const remove = (pin: Pin): void =>
    editActions(new Map(pin.actions.map((placed) => [placed, []])), texts.branches.without(describe(pin)));

  const onPointerUp = ({ currentTarget }: PointerEvent<HTMLElement>, pin: Pin): void => {
    const isClick = move.current?.fromX !== undefined && dragged === null;
    end();
    if (!isClick) return;
    // Without the focus, the arrow keys step through the run from here, and do not move the pin.
    currentTarget.blur();
    goToPin(pin, currentTarget);
  };

  const onKeyDown = (event: KeyboardEvent<HTMLElement>, pin: Pin): void => {
    const { key, currentTarget } = event;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (key === 'ArrowLeft' || key === 'ArrowRight') {
      nudge(pin, (key === 'ArrowLeft' ? -1 : 1) * (event.shiftKey ? SHIFT_KEY_STEP_US : KEY_STEP_US));
    } else if (key === 'Delete' || key === 'Backspace') {
      // The pin is about to unmount, so hand the focus to the timeline.
      currentTarget.closest('.transport')?.querySelector<HTMLElement>('.scrubber')?.focus({ preventScroll: true });
      remove(pin);
    } else if (key === 'Enter') goToPin(pin, currentTarget);
    else if (key === 'Escape') {
      if (dragged === null) currentTarget.blur();
      else cancel();
    } else return;
    event.preventDefault();
  };

  const getHandlers = (pin: Pin): HTMLAttributes<HTMLElement> => ({
    onPointerDown: (event) => {
      if (event.button !== 0) return;
      // Focus first: the blur of another pin ends that pin's move.
      event.currentTarget.focus({ preventScroll: true });
      event.currentTarget.setPointerCapture(event.pointerId);
      begin(pin, { fromX: event.clientX });
    },
    onPointerMove,
    onPointerUp: (event) => onPointerUp(event, pin),
    onPointerCancel: cancel,
    onBlur: end,
    onKeyDown: (event) => onKeyDown(event, pin),
  });
  return { dragged, getHandlers, remove };
}
