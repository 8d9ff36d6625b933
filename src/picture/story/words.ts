import type { StoryItemText } from '#texts/describe/story/story.ts';
import { captionAt } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { measurePageFontWidth } from '../layout/page-font.ts';
import { estimateTextWidth, wrapText } from '../layout/text-metrics.ts';
import { type FigureMark, type TextMark, withMeaning } from '../marks/mark.ts';
import type { StoryLayout } from './layout.ts';
import type { Block } from './logs.ts';

/** Sets the sentences of a story's items. A graph is always shown in the page's font, so its lines are measured closely. */

type TextStyle = Pick<TextMark, 'size' | 'ink' | 'isStrong'>;

const SMALL_FONT_SIZE = 12.5;
const PALE = { size: SMALL_FONT_SIZE, ink: 'text-2' } as const;
const STRONG_WIDTH_FACTOR = 1.04;
const LINE_GAP = 5;
const REMARK_GAP = 6;
/** In a narrower column, a graph's sentences are set smaller. */
const MIN_FULL_SIZE_TEXT_WIDTH = 260;

/** Draws an item's sentences, and below them its notes in red. The main fact of a row stands between paler ones. */
export function drawItemText(
  { sentence, notes, emphasis }: StoryItemText,
  isRow: boolean,
  top: number,
  { textLeft, textWidth, isGraph = false }: StoryLayout,
): Block {
  const marks: FigureMark[] = [];
  let y = top;
  const addParagraph = (text: string, style: TextStyle): string[] => {
    const lines = breakLines(text, textWidth, style, isGraph);
    const drawn = drawLines(lines, textLeft, y, style);
    marks.push(...drawn.marks);
    y += drawn.height;
    return lines;
  };

  const size = isGraph && textWidth < MIN_FULL_SIZE_TEXT_WIDTH ? FontSize.label : FontSize.body;
  if (emphasis === undefined) addParagraph(sentence, isRow ? { size, ink: 'text' } : PALE);
  else {
    const { before, main, after, isTurningPoint } = emphasis;
    addParagraph(before, PALE);
    const mainStyle = { size, ink: 'text', isStrong: isTurningPoint } as const;
    const lastLine = addParagraph(main, mainStyle).at(-1) ?? '';

    // In a graph, a short remark shares the main fact's line, which keeps the rows even.
    const remarkLeft = measurePageFontWidth(lastLine, getMeasuredSize(mainStyle)) + REMARK_GAP;
    const sharesLine = isGraph && after !== '' && remarkLeft + measurePageFontWidth(after, PALE.size) <= textWidth;
    if (sharesLine) {
      const remark = captionAt(textLeft + remarkLeft, y - (size + LINE_GAP) / 2, after, PALE);
      marks.push(...withMeaning('decoration', [remark]));
    } else addParagraph(after, PALE);
  }

  addParagraph(notes.join('\n'), { size: SMALL_FONT_SIZE, ink: 'violation', isStrong: !isGraph });
  return { marks, height: y - top };
}

export function drawParagraph(text: string, x: number, top: number, width: number, style: TextStyle): Block {
  return drawLines(breakLines(text, width, style, false), x, top, style);
}

/** Bold letters are as wide as regular ones of a slightly larger size. */
function getMeasuredSize({ size, isStrong }: TextStyle): number {
  return isStrong === true ? size * STRONG_WIDTH_FACTOR : size;
}

function breakLines(text: string, width: number, style: TextStyle, isInPageFont: boolean): string[] {
  const measure = isInPageFont ? measurePageFontWidth : estimateTextWidth;
  return text.split('\n').flatMap((paragraph) => wrapText(paragraph, getMeasuredSize(style), width, measure));
}

function drawLines(lines: readonly string[], x: number, top: number, style: TextStyle): Block {
  const lineHeight = style.size + LINE_GAP;
  const marks = lines.map((line, index) => captionAt(x, top + (index + 0.5) * lineHeight, line, style));
  return { marks: withMeaning('decoration', marks), height: lines.length * lineHeight };
}
