import { listRowsOf, type Story, type StoryItem } from '#story/story.ts';
import { describeItemBriefly } from '#texts/describe/story/brief.ts';
import { describeStoryItem, toPlainText } from '#texts/describe/story/story.ts';
import { FontSize } from '../layout/font-size.ts';
import { measurePageFontWidth } from '../layout/page-font.ts';
import { type FigureMark, groupAt } from '../marks/mark.ts';
import { StoryCanvas } from './canvas.ts';
import type { DrawnItem, StoryDrawing, StoryPaintOptions } from './drawing.ts';
import { drawGraphRow, planGraphRow } from './graph-row.ts';
import type { StepMarks, StoryLayout } from './layout.ts';

/** The space below the words of a row in a graph. */
const GRAPH_TEXT_PADDING = 5.5;
/** Half the height of a text line, which centres a row's first line on its marks. */
const HALF_LINE = 9.5;
/** The space above the line of a fold or a quiet stretch, which has no marks and so needs less than a row. */
const QUIET_ABOVE = 15;
/** In a narrower column, the sentences are set smaller. */
const MIN_FULL_SIZE_TEXT_WIDTH = 260;
/** A late message from before the first row starts this far above it. */
const START_OFFSET = 4;

/** Paints a story like a commit graph: narrow lanes with one mark each, and a brief sentence beside them. */
export function paintGraph(story: Story, layout: StoryLayout, options: StoryPaintOptions): StoryDrawing {
  const canvas = new StoryCanvas(story, layout, options, {
    size: layout.textWidth < MIN_FULL_SIZE_TEXT_WIDTH ? FontSize.label : FontSize.body,
    // A graph is always shown in the page's font, so its lines can be measured closely.
    measure: measurePageFontWidth,
    joinsRemarks: true,
    hasBoldNotes: false,
  });
  canvas.recordEnd(null, canvas.y - START_OFFSET);
  return canvas.paint((item) => paintItem(item, canvas));
}

/** Paints one item. Its height depends on nothing but the item, so no row moves when the cursor does. */
function paintItem(item: StoryItem, canvas: StoryCanvas): DrawnItem {
  const { layout, context } = canvas;
  const top = canvas.y;
  const isRow = item.kind !== 'fold' && item.kind !== 'quiet';
  const plan = isRow ? planGraphRow(item, layout, context) : null;
  const lineY = top + (plan?.above ?? QUIET_ABOVE);

  const words = canvas.drawWords(item, describeItemBriefly(item, context), 0);
  const wordsTop = lineY - HALF_LINE;
  const networkX = canvas.continueNetwork(listRowsOf(item), lineY);
  canvas.addLateArrows(plan?.arrows ?? [], lineY);
  const { parts = [], handles = [] } = plan === null ? {} : drawGraphRow(plan, lineY, networkX, layout);
  canvas.y = Math.max(wordsTop + words.height + GRAPH_TEXT_PADDING, lineY + (plan?.below ?? 0));
  canvas.recordEnd(item, canvas.y);

  const maxHeight = canvas.y - wordsTop;
  const drawUntil = (step: number): readonly FigureMark[] => {
    const begunRow = isRow ? canvas.findBegunRow(item, step) : null;
    const begun = begunRow === null ? null : canvas.drawWords(begunRow, describeItemBriefly(begunRow, context), 0);
    const told = begun !== null && begun.height <= maxHeight ? begun : words;
    // Words that tell more than has happened are pale, like the rows below.
    const toldFrom = begun !== null && told === words ? Infinity : 0;
    const text = { step: toldFrom, marks: [groupAt({ x: 0, y: wordsTop }, told.marks)] };
    return [text, ...parts].flatMap((part) => fadeIfAhead(part, step));
  };
  const marks = [groupAt({ x: 0, y: wordsTop }, words.marks), ...parts.flatMap((part) => part.marks)];
  const label = toPlainText(describeStoryItem(item, context), context);
  return { item, label, top, bottom: canvas.y, marks, handles, drawUntil };
}

function fadeIfAhead({ step, marks }: StepMarks, cursorStep: number): readonly FigureMark[] {
  const isAhead = step > cursorStep && marks.length > 0;
  return isAhead ? [groupAt({ x: 0, y: 0 }, marks, { className: 'story-future' })] : marks;
}
