import { estimateTextWidth } from '#picture/layout/text-metrics.ts';
import { type Figure, type FigureMark, groupAt } from '#picture/marks/mark.ts';
import { figureToSvg } from '#picture/svg/svg.ts';

/** The size that Open Graph consumers show without cropping. */
const WIDTH = 1200;
const HEIGHT = 630;
const MARGIN = 50;
const TITLE_HEIGHT = 115;

/** Draws a link preview: the title above the panels of a figure. */
export function drawPreview(title: string, panels: readonly Figure[]): string {
  const cell = { width: (WIDTH - 2 * MARGIN) / panels.length, height: HEIGHT - TITLE_HEIGHT - MARGIN / 2 };
  const size = Math.min(54, (WIDTH - 3 * MARGIN) / estimateTextWidth(title, 1));
  const marks = panels.map(({ width, height, marks: inside }, index): FigureMark => {
    const scale = Math.min((cell.width - 20) / width, cell.height / height);
    const x = MARGIN + index * cell.width + (cell.width - scale * width) / 2;
    return groupAt({ x, y: TITLE_HEIGHT + (cell.height - scale * height) / 2 }, inside, { scale });
  });
  const heading: FigureMark = { kind: 'text', x: MARGIN, y: 84, text: title, size, isStrong: true };
  return figureToSvg({ title, width: WIDTH, height: HEIGHT, marks: [heading, ...marks] }, 'light');
}
