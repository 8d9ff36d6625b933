import { type PointerEvent, useCallback, useRef, useState } from 'react';
import { moveScriptLine } from '#page/commands/edit-commands.ts';
import { findMovableLine } from '#page/store/script/script.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { getDebuggerTexts } from '../texts/index.ts';
import { toSheetPoint } from './story-canvas.tsx';
import { findDropLine, type StorySheet } from './story-sheet.ts';
import { DRAG_THRESHOLD, type StoryDragging } from './use-story-drag.ts';

/** Moves a line of a script with the pointer. The text changes on release. */
export function useLineDrag(sheet: StorySheet): StoryDragging {
  const { moveToLine } = useFeatureTexts(getDebuggerTexts).workbench;
  const press = useRef<{ readonly line: number; readonly clientY: number } | null>(null);
  const [drop, setDrop] = useState<{ readonly y: number; readonly from: number; readonly to: number } | null>(null);

  const locate = ({ currentTarget, clientY }: PointerEvent<HTMLElement>, from: number) => {
    const canvas = currentTarget.querySelector<HTMLElement>('.story-canvas') ?? currentTarget;
    const { y } = toSheetPoint(canvas, { clientX: 0, clientY });
    return { y, from, to: findDropLine(sheet, from, y) };
  };
  const onPointerMove = (event: PointerEvent<HTMLElement>): void => {
    if (press.current === null || event.buttons === 0) return;
    if (drop === null && Math.abs(event.clientY - press.current.clientY) < DRAG_THRESHOLD) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    event.currentTarget.focus({ preventScroll: true });
    setDrop(locate(event, press.current.line));
  };
  const cancel = (): void => {
    press.current = null;
    setDrop(null);
  };
  const onPointerUp = (event: PointerEvent<HTMLElement>): void => {
    cancel();
    if (drop === null) return;
    const { from, to } = locate(event, drop.from);
    if (to !== from) moveScriptLine(from, to);
  };
  const onPress = useCallback<StoryDragging['onPress']>((step, { button, clientY }) => {
    const line = button === 0 ? findMovableLine(appStore.getState(), step) : null;
    press.current = line === null ? null : { line, clientY };
  }, []);

  return {
    pointer: drop && { y: drop.y, label: drop.to === drop.from ? null : moveToLine(drop.to), scrollHeight: 0 },
    onPress,
    handlers: {
      onPointerMove,
      onPointerUp,
      onPointerCancel: cancel,
      onKeyDownCapture: ({ key }) => key === 'Escape' && cancel(),
    },
  };
}
