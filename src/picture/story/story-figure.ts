import type { Story } from '#story/story.ts';
import { FontSize } from '../layout/font-size.ts';
import { type Figure, groupAt } from '../marks/mark.ts';
import type { StoryPaintOptions } from './drawing.ts';
import { listHeadings } from './header.ts';
import { computeStoryLayout, MARGIN } from './layout.ts';
import { paintStory } from './painter.ts';
import { drawParagraph } from './words.ts';

export interface StoryFigureOptions extends Omit<StoryPaintOptions, 'getGap'> {
  readonly title: string;
  /** The width in px. Without it, the story takes what it needs. */
  readonly width?: number | undefined;
  /** Adds a line that explains the cells, for a picture that is shown without the page's legend. */
  readonly hasKey?: boolean;
}

/** Draws a story: time goes down, each server has a lane, and each row has its sentence, which screen readers also get. */
export function drawStory(story: Story, options: StoryFigureOptions): Figure {
  const { title, hasKey = false, texts } = options;
  const layout = computeStoryLayout([story], options.width);
  const { lanes, header, items, bottom } = paintStory(story, layout, options);
  const key = drawParagraph(hasKey ? texts.story.key : '', MARGIN, bottom + 4, layout.width - 2 * MARGIN, {
    size: FontSize.caption,
    ink: 'text-2',
  });

  const hidden = { attributes: { 'aria-hidden': true } };
  const origin = { x: 0, y: 0 };
  const listItems = items.map(({ marks, label }) =>
    groupAt(origin, [groupAt(origin, marks, hidden)], { attributes: { role: 'listitem', 'aria-label': label } }),
  );

  const sentences = items.map(({ item: { kind }, label }) =>
    kind === 'fold' || kind === 'quiet' ? label + texts.fullStop : label,
  );
  return {
    title,
    description: [...listHeadings(story, options).map(({ text }) => text), ...sentences].join(' '),
    width: layout.width,
    height: bottom + key.height + MARGIN,
    marks: [
      groupAt(origin, [...lanes, ...key.marks], hidden),
      groupAt(origin, header),
      groupAt(origin, listItems, { attributes: { role: 'list' } }),
    ],
  };
}
