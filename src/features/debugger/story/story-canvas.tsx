import './story.css';
import type { MouseEvent, PointerEvent, ReactNode } from 'react';
import { Button } from '#page/controls/button.tsx';
import { openMarkCard } from '#page/store/view/open-menu.ts';
import type { Point } from '#picture/layout/point.ts';
import { findMarkAt } from '#picture/marks/drawn-marks.ts';
import type { DrawnItem } from '#picture/story/drawing.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { listStepNumbers, type StoryItem } from '#story/story.ts';
import { getRowOverhang, type StorySheet } from './story-sheet.ts';

/** A vertical range of a sheet, in px. */
export interface VisibleRange {
  readonly top: number;
  readonly bottom: number;
}

interface Props {
  readonly sheet: StorySheet;
  /** The position of the current item, or -1. */
  readonly current: number;
  /** The cursor's step, up to which the current item has happened. */
  readonly step?: number;
  /** Items outside it are not rendered. */
  readonly visible?: VisibleRange;
  /** A step of each item that a search has found. */
  readonly foundSteps?: ReadonlySet<number>;
  /** One of two stories side by side need not be the current run, so its cards have no history. */
  readonly isCompared?: boolean;
  readonly onGo: (step: number) => void;
  /** Called for a click on a fold or a quiet stretch. */
  readonly onOpen: (item: StoryItem) => void;
  /** Called when a row is pressed, if rows can be dragged. */
  readonly onPress?: ((step: number, event: PointerEvent) => void) | undefined;
  /** Controls that lie over the drawing. */
  readonly children?: ReactNode;
}

const EVERYTHING: VisibleRange = { top: 0, bottom: Infinity };

export function isVisible(box: VisibleRange, visible: VisibleRange): boolean {
  return box.bottom >= visible.top && box.top <= visible.bottom;
}

/** Returns the pointer's position in the sheet. The presentation scales the page, so its pixels may be larger than the sheet's. */
export function toSheetPoint(
  canvas: HTMLElement,
  { clientX, clientY }: Pick<MouseEvent, 'clientX' | 'clientY'>,
): Point {
  const { left, top, width } = canvas.getBoundingClientRect();
  const scale = width / canvas.offsetWidth || 1;
  return { x: (clientX - left) / scale, y: (clientY - top) / scale };
}

/** Returns the step that changed the log which a click is on, if any. */
export function findClickedLogStep({ drawing }: StorySheet, click: MouseEvent<HTMLElement>): number | undefined {
  const canvas = click.currentTarget.closest<HTMLElement>('.story-canvas');
  if (canvas === null || click.detail === 0) return undefined;
  const { x, y } = toSheetPoint(canvas, click);
  return drawing.items
    .flatMap(({ handles }) => handles)
    .find((box) => box.kind === 'log' && x >= box.x && x < box.x + box.width && y >= box.y && y < box.y + box.height)
    ?.step;
}

/** Keys items by kind, so that React updates a row from a similar one even after another row is inserted above it. */
function listItemKeys(items: readonly DrawnItem[]): string[] {
  const counts = new Map<string, number>();
  return items.map(({ item: { kind } }) => {
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    return `${kind} ${count}`;
  });
}

/** Draws a story, with a button over each item. For a screen reader, it is the list of these buttons. */
export function StoryCanvas({
  sheet,
  current,
  step = Infinity,
  visible = EVERYTHING,
  foundSteps,
  isCompared = false,
  onGo,
  onOpen,
  onPress,
  children,
}: Props) {
  const { drawing, layout, targets } = sheet;
  const keys = listItemKeys(drawing.items);
  const shown = [...drawing.items.entries()].filter(
    ([position, item]) => position === current || isVisible(item, visible),
  );
  const futureTop = step < Infinity ? drawing.items[current + 1]?.top : undefined;

  const choose = ({ item }: DrawnItem, position: number, click: MouseEvent<HTMLElement>): void => {
    const step = findClickedLogStep(sheet, click) ?? targets[position] ?? null;
    if (item.kind === 'fold' || step === null) return onOpen(item);

    const mark = findMarkAt(click);
    onGo(step);
    if (mark !== null) openMarkCard(mark);
  };

  return (
    <div
      className="story-canvas"
      data-picture={isCompared ? 'other' : 'current'}
      style={{ width: layout.width, height: drawing.bottom }}
    >
      <SvgCanvas width={layout.width} height={drawing.bottom} aria-hidden="true">
        <SvgMarks marks={drawing.lanes} />
        {futureTop !== undefined && (
          <rect className="story-future-lanes" y={futureTop} width={layout.width} height={drawing.bottom - futureTop} />
        )}
        <SvgMarks marks={drawing.header} />
        {shown.map(([position, { marks, drawUntil }]) => (
          <g key={keys[position]} className={step < Infinity && position > current ? 'story-future' : undefined}>
            <SvgMarks marks={position === current ? drawUntil(step) : marks} />
          </g>
        ))}
      </SvgCanvas>
      <ol className="story-rows">
        {shown.map(([position, drawn]) => (
          <li key={position} style={{ top: drawn.top - getRowOverhang(sheet), height: drawn.bottom - drawn.top }}>
            <Button
              className="story-row"
              tabIndex={-1}
              aria-label={drawn.label}
              aria-current={position === current ? 'step' : undefined}
              data-found={listStepNumbers(drawn.item).some((number) => foundSteps?.has(number)) || undefined}
              onPointerDown={(event) => onPress?.(listStepNumbers(drawn.item)[0] ?? 0, event)}
              onMouseDown={(event) => event.preventDefault()}
              onClick={(click) => choose(drawn, position, click)}
            />
          </li>
        ))}
      </ol>
      {children}
    </div>
  );
}
