import { expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import { measurePageFontWidth } from '#picture/layout/page-font.ts';
import { computeGraphLayout, getLaneX } from '#picture/story/layout.ts';
import { paintStory } from '#picture/story/painter.ts';
import { listStoryRows } from '#story/rows.ts';
import { buildStory, listRowsOf } from '#story/story.ts';
import { changesLog } from '#story/story-step.ts';
import { describeItemBriefly } from '#texts/describe/story/brief.ts';
import { describeStoryItem } from '#texts/describe/story/story.ts';
import { en } from '#texts/en/index.ts';
import { texts as zhHans } from '#texts/zh-Hans/index.ts';
import { sampleSeeds } from '../../level.ts';
import { playRandomRun } from '../../story/random-runs.ts';
import { findGroups, findOverlaps } from './marks.ts';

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

/** The width of each run in *Side by side*, in a window of 1280x720. */
const SIDE_WIDTH = 295;
/** Half the width of the widest line of a lane. */
const LANE_REACH = 3;

it.each(sampleSeeds([4, 7, 65], 48))('no entry of random run %i covers the lane of another server', (seed) => {
  const timeline = playRandomRun(seed);
  const story = buildStory(timeline, { lastStep: timeline.steps });
  const layout = computeGraphLayout([story], SIDE_WIDTH);
  const { items } = paintStory(story, layout, { name: formatAddress, texts: en });

  for (const { item, marks } of items) {
    const changed = listRowsOf(item).flatMap(({ steps }) => steps.filter(changesLog).map(({ host }) => host));
    for (const cell of findGroups(marks, 'data-look')) {
      const [box] = cell.marks;
      if (box?.kind !== 'rect' || typeof cell.meaning !== 'object' || !cell.meaning.kind.endsWith('Entry')) continue;

      const isCovered = (x: number) => x + LANE_REACH > cell.x + 0.01 && x - LANE_REACH < cell.x + box.width - 0.01;
      expect(changed).toEqual(expect.arrayContaining(layout.servers.filter((id) => isCovered(getLaneX(layout, id)))));
    }
  }
});
