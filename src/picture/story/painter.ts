import type { Story } from '#story/story.ts';
import type { StoryDrawing, StoryPaintOptions } from './drawing.ts';
import { paintGraph } from './graph-painter.ts';
import type { StoryLayout } from './layout.ts';
import { WideStoryPainter } from './wide-painter.ts';

/** Paints a story with the painter that its layout is for. */
export function paintStory(story: Story, layout: StoryLayout, options: StoryPaintOptions): StoryDrawing {
  return layout.isGraph === true
    ? paintGraph(story, layout, options)
    : new WideStoryPainter(story, layout, options).paint();
}
