import { getRaftState } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { Story } from '#story/story.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { getScriptLineLabel } from '#texts/describe/story/context.ts';
import { describeInitialNotes } from '#texts/describe/story/notes.ts';
import { isWithinScript } from '#timeline/source-map.ts';
import { captionAt } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { truncateDistinctly } from '../layout/text-metrics.ts';
import { type FigureMark, labelAt } from '../marks/mark.ts';
import type { StoryHeading, StoryPaintOptions } from './drawing.ts';
import { getLaneX, MARGIN, type StoryLayout } from './layout.ts';
import { type Block, drawLaneLogs } from './logs.ts';

/** What stands above the lanes of a story. */

/** Returns the given headings, and those for what is wrong with the run from the start. */
export function listHeadings(story: Story, options: StoryPaintOptions): StoryHeading[] {
  const notes = describeInitialNotes(story, { ...options, timeline: story.timeline });
  return [...(options.headings ?? []), ...notes.map((text) => ({ text, isWarning: true }))];
}

export const NAMES_HEIGHT = 21;
const NAME_LETTER_WIDTH = 9.5;
/** The names of narrower lanes are set smaller, so that they stay apart. */
const MIN_LABEL_LANE_WIDTH = 24;

export function drawNames(layout: StoryLayout, name: StoryTextContext['name'], top: number): FigureMark[] {
  const labels = truncateDistinctly(layout.servers.map(name), layout.laneWidth / NAME_LETTER_WIDTH);
  const graphSize = layout.laneWidth < MIN_LABEL_LANE_WIDTH ? FontSize.caption : FontSize.label;
  const size = layout.isGraph === true ? graphSize : FontSize.name;

  return layout.servers.map((server, lane) => {
    const label = labels?.[lane] ?? formatAddress(server);
    return labelAt({ x: getLaneX(layout, server), y: top + 9 }, label, size, {
      className: 'lane-name',
      meaning: { kind: 'lane', server },
    });
  });
}

/** Draws the names and logs with which a story begins, for a header that stays in view. A graph has only the names. */
export function drawStickyHeader(story: Story, layout: StoryLayout, context: StoryTextContext): Block {
  const names = drawNames(layout, context.name, 2);
  if (layout.isGraph === true)
    return { marks: [drawTimeHeading(story, layout, context, 11), ...names], height: NAMES_HEIGHT + 1 };

  const servers = story.start.hosts.flatMap((host) => getRaftState(host) ?? []).map((server) => ({ server }));
  const logs = drawLaneLogs(servers, NAMES_HEIGHT, layout);
  return { marks: [...names, ...logs.marks], height: NAMES_HEIGHT + logs.height + 2 };
}

export function hasLineNumbers({ timeline, firstStep }: Story): boolean {
  return isWithinScript(timeline.spec, firstStep);
}

export function drawTimeHeading(
  story: Story,
  { timeRight }: StoryLayout,
  context: StoryTextContext,
  y: number,
): FigureMark {
  const unit = hasLineNumbers(story) ? getScriptLineLabel(context) : 'ms';
  return captionAt(timeRight, y, unit, { anchor: 'end', meaning: 'decoration' });
}

/** Draws only the names of the lanes, at the height at which a story has them. */
export function drawLaneNames(layout: StoryLayout, name: StoryTextContext['name']): Block {
  return { marks: drawNames(layout, name, MARGIN), height: MARGIN + NAMES_HEIGHT };
}
