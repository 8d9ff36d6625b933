import type { Point } from '#picture/layout/point.ts';
import type { Figure, FigureMark } from '#picture/marks/mark.ts';
import type { StoryStep } from '#story/story-step.ts';
import type { DragControl } from '../model/figure-file.ts';

/** A phone shows a panel of this width at its natural size. */
export const PANEL_WIDTH = 366;

/** One SVG of a figure. */
export interface Panel extends Figure {
  /** Set if only wide or only narrow screens show it. */
  readonly screen?: 'wide' | 'narrow';
  /** Where the thing is that the reader can drag. */
  readonly handle?: Point | undefined;
  /** The height from which the figure's question covers it. */
  readonly coverTop?: number | undefined;
}

/** On lanes, a dragged value is the time of a step. */
export function isDragged({ host, atUs }: StoryStep, drag: DragControl | null): boolean {
  return drag !== null && host === (drag.server ?? null) && atUs === drag.value * 1000;
}

/** Turns a tag grey, because in the article the accent colour marks only what the reader can move. */
export function withoutAccent(mark: FigureMark): FigureMark {
  if (mark.kind === 'rect' && mark.stroke === 'accent') return { ...mark, stroke: 'text-2' };
  return mark.kind === 'text' && mark.ink === 'accent-text' ? { ...mark, ink: 'text' } : mark;
}
