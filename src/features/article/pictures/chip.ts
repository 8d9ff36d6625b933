import { boxAround, type Point } from '#picture/layout/point.ts';
import { estimateTextWidth } from '#picture/layout/text-metrics.ts';
import { type ColourToken, type FigureMark, labelAt } from '#picture/marks/mark.ts';

interface ChipStyle {
  readonly size?: number;
  readonly ink?: ColourToken;
  /** Fills the chip with this term's colour. */
  readonly term?: number;
}

/** Draws a few words on a background of their own, centred on a point. */
export function drawChip(at: Point, text: string, { size = 13, ink = 'text', term }: ChipStyle = {}): FigureMark[] {
  const half = { width: estimateTextWidth(text, size) / 2 + 6, height: size / 2 + 3.5 };
  const style =
    term === undefined
      ? ({ fill: 'paper', stroke: ink === 'text' ? 'line-strong' : ink } as const)
      : ({ fill: `term-${term}` } as const);
  return [
    { kind: 'rect', ...boxAround(at, half), radius: half.height, ...style },
    labelAt(at, text, size, { ink: term === undefined ? ink : `on-term-${term}` }),
  ];
}
