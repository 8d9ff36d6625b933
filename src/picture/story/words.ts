import type { StoryItemText } from '#texts/describe/story/story.ts';
import { captionAt } from '../figure-input.ts';
import { estimateTextWidth, wrapText } from '../layout/text-metrics.ts';
import { type FigureMark, type TextMark, withMeaning } from '../marks/mark.ts';
import type { StoryLayout } from './layout.ts';
import type { Block } from './logs.ts';

/** Sets the sentences of a story's items. */

type TextStyle = Pick<TextMark, 'size' | 'ink' | 'isStrong'>;

const SMALL_FONT_SIZE = 12.5;
const PALE = { size: SMALL_FONT_SIZE, ink: 'text-2' } as const;
const STRONG_WIDTH_FACTOR = 1.04;
const LINE_GAP = 5;
const REMARK_GAP = 6;

/** How a layout sets its sentences. */
export interface Typography {
  readonly size: number;
  readonly measure: typeof estimateTextWidth;
  /** Whether a short remark shares the main fact's line, which keeps the rows even. */
  readonly joinsRemarks: boolean;
  readonly hasBoldNotes: boolean;
}

/** Draws an item's sentences, and below them its notes in red. The main fact of a row stands between paler ones. */
export function drawItemText(
  { sentence, notes, emphasis }: StoryItemText,
  isRow: boolean,
  top: number,
  { textLeft, textWidth }: StoryLayout,
  { size, measure, joinsRemarks, hasBoldNotes }: Typography,
): Block {
  const marks: FigureMark[] = [];
  let y = top;
  const addParagraph = (text: string, style: TextStyle): string[] => {
    const lines = breakLines(text, textWidth, style, measure);
    const drawn = drawLines(lines, textLeft, y, style);
    marks.push(...drawn.marks);
    y += drawn.height;
    return lines;
  };

  if (emphasis === undefined) addParagraph(sentence, isRow ? { size, ink: 'text' } : PALE);
  else {
    const { before, main, after, isTurningPoint } = emphasis;
    addParagraph(before, PALE);
    const mainStyle = { size, ink: 'text', isStrong: isTurningPoint } as const;
    const lastLine = addParagraph(main, mainStyle).at(-1) ?? '';

    const remarkLeft = measure(lastLine, getMeasuredSize(mainStyle)) + REMARK_GAP;
    const sharesLine = joinsRemarks && after !== '' && remarkLeft + measure(after, PALE.size) <= textWidth;
    if (sharesLine) {
      const remark = captionAt(textLeft + remarkLeft, y - (size + LINE_GAP) / 2, after, PALE);
      marks.push(...withMeaning('decoration', [remark]));
    } else addParagraph(after, PALE);
  }

  addParagraph(notes.join('\n'), { size: SMALL_FONT_SIZE, ink: 'violation', isStrong: hasBoldNotes });
  return { marks, height: y - top };
}

export function drawParagraph(text: string, x: number, top: number, width: number, style: TextStyle): Block {
  return drawLines(breakLines(text, width, style, estimateTextWidth), x, top, style);
}

/**
 * Returns the font size at which to measure a text. Bold letters are as wide as regular ones of a slightly larger size.
 */
function getMeasuredSize({ size, isStrong }: TextStyle): number {
  return isStrong === true ? size * STRONG_WIDTH_FACTOR : size;
}

function breakLines(text: string, width: number, style: TextStyle, measure: Typography['measure']): string[] {
  return text.split('\n').flatMap((paragraph) => wrapText(paragraph, getMeasuredSize(style), width, measure));
}

function drawLines(lines: readonly string[], x: number, top: number, style: TextStyle): Block {
  const lineHeight = style.size + LINE_GAP;
  const marks = lines.map((line, index) => captionAt(x, top + (index + 0.5) * lineHeight, line, style));
  return { marks: withMeaning('decoration', marks), height: lines.length * lineHeight };
}
