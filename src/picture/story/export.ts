import { getRaftState } from '#engine/cluster/hosts.ts';
import { getFirstStep } from '#story/rows.ts';
import { buildStory, listRowsOf, type Story, sliceStory } from '#story/story.ts';
import { formatRoughDuration } from '#texts/describe/story/story.ts';
import { fillTemplate } from '#texts/template.ts';
import type { FigureInput } from '../figure-input.ts';
import type { Figure } from '../marks/mark.ts';
import { formatNotRaftWarning } from '../not-raft.ts';
import type { StoryHeading } from './drawing.ts';
import { drawStory } from './story-figure.ts';

/** A picture is built at once, so it tells at most this many steps, and shows at most this many items. */
const MAX_STEPS = 20_000;
const MAX_ITEMS = 200;

/** Returns the first step at or after the start of the input's time range. */
export function getFirstStepFrom({ timeline, fromUs }: Pick<FigureInput, 'timeline' | 'fromUs'>): number {
  return timeline.index.stepAt(fromUs - 1) + 1;
}

/**
 * Builds the story of a figure's time range, or only of its end if it is too long. The headings say where it begins.
 */
function tellTimeRange(input: FigureInput): Story {
  const { timeline, step: lastStep } = input;
  const story = buildStory(timeline, {
    firstStep: Math.max(getFirstStepFrom(input), lastStep - MAX_STEPS + 1),
    lastStep,
  });
  return sliceStory(story, Math.max(0, story.items.length - MAX_ITEMS));
}

function draw(input: FigureInput, story: Story): Figure {
  const { name, texts, atUs, room } = input;
  const title = fillTemplate(texts.story.title, { time: formatRoughDuration(atUs) });
  const hasKey = input.timeline.worldAt(input.step).hosts.some((host) => (getRaftState(host)?.log.lastIndex ?? 0) > 0);
  return drawStory(story, { name, texts, title, hasKey, width: room, headings: listStoryHeadings(input, story) });
}

/** Draws the story of the input's time range. */
export function buildStoryFigure(input: FigureInput): Figure {
  return draw(input, tellTimeRange(input));
}

/** So many items fit on a sheet of paper, even if most of them show logs. */
const ITEMS_PER_PAGE = 10;

/** Draws the story in parts, each with its own lanes, so that no page break cuts through a row. */
export function buildStoryPages(input: FigureInput): Figure[] {
  const story = tellTimeRange(input);
  return Array.from({ length: Math.ceil(story.items.length / ITEMS_PER_PAGE) }, (_, page) =>
    draw(input, sliceStory(story, page * ITEMS_PER_PAGE, (page + 1) * ITEMS_PER_PAGE)),
  );
}

/** Returns the lines above a story: the rules in which it is not Raft, and where it begins if that is not the start. */
export function listStoryHeadings({ notRaftInFull, texts, timeline }: FigureInput, story: Story): StoryHeading[] {
  const warning = formatNotRaftWarning({ notRaft: notRaftInFull, texts });
  const [firstRow] = story.items.flatMap(listRowsOf);
  const beginUs = timeline.index.atUs(
    Math.min(story.firstStep, firstRow ? getFirstStep(firstRow).step : timeline.steps),
  );

  const headings: StoryHeading[] = [];
  if (warning !== '') headings.push({ text: warning, isWarning: true });
  if (story.firstStep > 1)
    headings.push({ text: fillTemplate(texts.story.since, { time: formatRoughDuration(beginUs) }) });
  if (story.items.length === 0) headings.push({ text: texts.story.nothing });
  return headings;
}
