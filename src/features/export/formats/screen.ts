import type { FigureInput } from '#picture/figure-input.ts';
import { wrapText } from '#picture/layout/text-metrics.ts';
import { type Figure, type FigureMark, groupAt, type TextMark } from '#picture/marks/mark.ts';
import { FIGURE_BUILDERS, type FigureName, withNotRaftWarning } from './picture.ts';

/** The screen as marks: its headline, a question's choices, and the figures beside each other. */
export interface Screen {
  readonly above: string;
  readonly main: string;
  readonly below: string;
  readonly choices: readonly string[];
  readonly figures: readonly FigureName[];
}

const MARGIN = 16;
const MIN_WIDTH = 560;
const LINE_HEIGHT = 1.3;
const SMALL_TEXT = { size: 15, ink: 'text-2' } as const;
const LARGE_TEXT = { size: 22, isStrong: true } as const;
/** Bold text and a viewer's own font are wider than the estimate. */
const USABLE_WIDTH_SHARE = 0.88;

export function buildScreenFigure(subject: FigureInput, screen: Screen): Figure {
  // The whole picture gets the warning once.
  const parts = screen.figures.map((name) => FIGURE_BUILDERS[name]({ ...subject, notRaft: [], notRaftInFull: [] }));
  return withNotRaftWarning(() => arrange(parts, screen))(subject);
}

function arrange(parts: readonly Figure[], { above, main, below, choices }: Screen): Figure {
  const partsWidth = parts.reduce((sum, part) => sum + part.width, 0);
  const partsHeight = Math.max(0, ...parts.map((part) => part.height));
  const width = Math.max(MIN_WIDTH, partsWidth);
  const marks: FigureMark[] = [];

  let y = MARGIN;
  const write = (text: string, style: Pick<TextMark, 'size' | 'ink' | 'isStrong'>): void => {
    for (const line of wrapText(text, style.size, USABLE_WIDTH_SHARE * (width - 2 * MARGIN))) {
      marks.push({ kind: 'text', x: MARGIN, y: y + style.size, text: line, ...style });
      y += Math.round(LINE_HEIGHT * style.size);
    }
  };
  write(above, SMALL_TEXT);
  write(main, LARGE_TEXT);
  write(below, SMALL_TEXT);
  for (const choice of choices) write(choice, { size: SMALL_TEXT.size });

  let x = (width - partsWidth) / 2;
  for (const part of parts) {
    marks.push(groupAt({ x, y: y + MARGIN + (partsHeight - part.height) / 2 }, part.marks));
    x += part.width;
  }

  const description = parts.map((part) => part.description ?? part.title).join('; ');
  return { title: main, description, width, height: y + MARGIN + partsHeight, marks };
}
