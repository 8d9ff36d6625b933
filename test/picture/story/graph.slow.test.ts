import { expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import { measurePageFontWidth } from '#picture/layout/page-font.ts';
import { computeGraphLayout } from '#picture/story/layout.ts';
import { paintStory } from '#picture/story/painter.ts';
import { listStoryRows } from '#story/rows.ts';
import { buildStory } from '#story/story.ts';
import { describeItemBriefly } from '#texts/describe/story/brief.ts';
import { describeStoryItem } from '#texts/describe/story/story.ts';
import { en } from '#texts/en/index.ts';
import { texts as zhHans } from '#texts/zh-Hans/index.ts';
import { sampleSeeds } from '../../level.ts';
import { playRandomRun } from '../../story/random-runs.ts';
import { findOverlaps } from './marks.ts';

/** The story's width on a phone, and in a window of 1280x720. */
const WIDTHS = [358, 602];

it.each(sampleSeeds([4, 7, 65], 48))(
  'the graph of random run %i is not crowded, and names what is violated',
  (seed) => {
    const timeline = playRandomRun(seed);
    const story = buildStory(timeline, { lastStep: timeline.steps });

    for (const texts of [en, zhHans]) {
      const context = { timeline, name: formatAddress, texts };
      for (const width of WIDTHS) {
        const layout = computeGraphLayout([story], width);
        const { items, bottom } = paintStory(story, layout, context);
        const figure = { title: '', width: layout.width, height: bottom, marks: items.flatMap(({ marks }) => marks) };
        expect(findOverlaps(figure, measurePageFontWidth)).toEqual([]);
      }

      for (const row of listStoryRows(timeline, 1, timeline.steps)) {
        const brief = describeItemBriefly(row, context);
        const whole = describeStoryItem(row, context);
        const titles = Object.values(texts.invariants).map(({ title }) => `“${title}”`);
        const listNamed = ({ notes }: typeof brief) => titles.filter((title) => notes.join().includes(title));
        expect(listNamed(brief)).toEqual(listNamed(whole));
        expect(brief.sentence).toMatch(/[.。]$/);
      }
    }
  },
);
