import { formatAddress } from '#engine/cluster/names.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import type { Meaning } from '#picture/marks/meaning.ts';
import { computeGraphLayout, getLaneX } from '#picture/story/layout.ts';
import { paintStory } from '#picture/story/painter.ts';
import { getMainStep } from '#story/facts/row-facts.ts';
import { listStoryRows } from '#story/rows.ts';
import { buildStory } from '#story/story.ts';
import { describeItemBriefly } from '#texts/describe/story/brief.ts';
import type { Texts } from '#texts/texts.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../../../../english.ts';

/** A mark as a reader sees it: what the legend says that it means, and the lanes that it stands on. */
export interface SeenMark {
  readonly meaning: Meaning;
  /** Empty for an arrow. Neighbours may share the cell of an entry. */
  readonly lanes: readonly number[];
  /** The text in a cell or a tag. */
  readonly label: string;
}

/** A row of the debugger's story, as it is painted. */
export interface SeenRow {
  readonly sentence: string;
  readonly notes: readonly string[];
  readonly marks: readonly SeenMark[];
  /** The step whose time stands beside the row. */
  readonly mainStep: number;
  /** The steps of the row, and those that lose its messages, in ascending order. */
  readonly steps: readonly number[];
}

const WIDTH = 1400;

function listLabels(marks: readonly FigureMark[]): string[] {
  return marks.flatMap((mark) => {
    if (mark.kind === 'group') return listLabels(mark.marks);
    return mark.kind === 'text' ? mark.text : [];
  });
}

/** Returns the marks that have a meaning, each with the horizontal span that it covers. */
function locateMarks(marks: readonly FigureMark[], x = 0): { mark: FigureMark; left: number; right: number }[] {
  return marks.flatMap((mark) => {
    if (typeof mark.meaning !== 'object') return mark.kind === 'group' ? locateMarks(mark.marks, x + mark.x) : [];
    if (mark.kind !== 'group') return { mark, left: x, right: x };

    const [box] = mark.marks;
    return { mark, left: x + mark.x, right: x + mark.x + (box?.kind === 'rect' ? box.width : 0) };
  });
}

/** Paints every row of a run as the debugger does with all folds open, and reads the drawing. */
export function readRows(timeline: Timeline, texts: Texts = en): SeenRow[] {
  const rows = listStoryRows(timeline, 1, timeline.steps);
  const story = { ...buildStory(timeline, { lastStep: timeline.steps }), items: rows };
  const layout = computeGraphLayout([story], WIDTH);
  const context = { timeline, name: formatAddress, texts };
  const { items } = paintStory(story, layout, context);

  return rows.map((row, position) => {
    const marks = new Map<Meaning, SeenMark>();
    for (const { mark, left, right } of locateMarks(items[position]?.marks ?? [])) {
      const meaning = mark.meaning as Meaning;
      const isCovered = (lane: number): boolean =>
        left - 1 <= getLaneX(layout, lane) && getLaneX(layout, lane) <= right + 1;
      const isArrow = meaning.kind === 'arrow' || meaning.kind === 'lost';
      const label = (marks.get(meaning)?.label ?? '') + listLabels([mark]).join('');
      marks.set(meaning, { meaning, lanes: isArrow ? [] : layout.servers.filter(isCovered), label });
    }

    const { sentence, notes } = describeItemBriefly(row, context);
    const steps = [...row.steps, ...row.losses].map(({ step }) => step).sort((a, b) => a - b);
    return { sentence, notes, marks: [...marks.values()], mainStep: getMainStep(row, timeline).step, steps };
  });
}
