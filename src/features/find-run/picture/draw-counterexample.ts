import { clamp } from '#base/clamp.ts';
import { FontSize } from '#picture/layout/font-size.ts';
import { estimateTextWidth } from '#picture/layout/text-metrics.ts';
import { type FigureMark, labelAt, withMeaning } from '#picture/marks/mark.ts';
import { computeStoryLayout, getLaneX, type StoryLayout } from '#picture/story/layout.ts';
import type { Block } from '#picture/story/logs.ts';
import { PILL_HEIGHT, PILL_PADDING, WideStoryPainter } from '#picture/story/wide-painter.ts';
import { listStepNumbers, type StoryItem, sliceStory } from '#story/story.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { fillTemplate } from '#texts/template.ts';
import type { Texts } from '#texts/texts.ts';
import type { ComparedRuns, ComparedSide } from '../describe/compared-runs.ts';
import type { LaneLabel } from '../describe/lane-labels.ts';

/** Draws the lanes of a counterexample and of Raft's run, level with each other and with the page's lines of text. */

export interface ComparisonLayout {
  readonly lanes: StoryLayout;
  /** Each line stands above its lanes. */
  readonly isStacked: boolean;
  readonly showsBoth: boolean;
}

const MIN_TEXT_WIDTH = 200;
const TEXT_SHARE = 0.3;
const MIN_LANE_WIDTH = 64;
const MAX_LANE_WIDTH = 210;
/** The minimum width of one run's diagram, so that the longest label fits even with only two servers. */
const MIN_SIDE_WIDTH = 220;

export function layOutComparison({ own, raft }: ComparedRuns, width: number, mustShowBoth: boolean): ComparisonLayout {
  const stories = raft === null ? [own.story] : [own.story, raft.story];
  const laneCount = computeStoryLayout(stories).servers.length;
  const minSideWidth = Math.max(MIN_SIDE_WIDTH, laneCount * MIN_LANE_WIDTH);
  const available = width - Math.max(MIN_TEXT_WIDTH, width * TEXT_SHARE);

  const showsBoth = raft !== null && (mustShowBoth || available >= 2 * minSideWidth);
  const sideCount = showsBoth ? 2 : 1;
  const isStacked = available < minSideWidth;
  const besideWidth = Math.min(available / sideCount, Math.max(MIN_SIDE_WIDTH, laneCount * MAX_LANE_WIDTH));
  const sideWidth = Math.floor(isStacked ? width / sideCount : besideWidth);
  return { lanes: computeStoryLayout(stories, sideWidth, true), isStacked, showsBoth };
}

export interface ComparisonOptions extends ComparisonLayout {
  readonly texts: Texts;
  /** The position of the first line to draw. */
  readonly first: number;
  /** The height of the text of each line from that one on. */
  readonly textHeights: readonly number[];
}

export interface ComparisonDrawing {
  /** Where the first line begins, below the starting logs. */
  readonly top: number;
  readonly lineHeights: readonly number[];
  readonly own: Block;
  readonly raft: Block | null;
}

const LINE_GAP = 6;

/**
 * Draws a counterexample for comparison with Raft's run. If only one side is shown, Raft's decision is repeated below
 * the wrong one.
 */
export function drawComparison(runs: ComparedRuns, options: ComparisonOptions): ComparisonDrawing {
  const { first, textHeights, isStacked, showsBoth, texts } = options;
  const instead = showsBoth ? [] : (runs.raft?.labels ?? []).filter(({ kind }) => kind === 'instead');
  const asides = instead.map((label) => ({ ...label, text: fillTemplate(texts.story.laneLabels.underRaft, label) }));
  const ownLabels = runs.own.labels.flatMap((label) =>
    label.kind === 'mistake' ? [label, ...asides.filter(({ server }) => server === label.server)] : label,
  );

  const own = new SidePainter(runs, { ...runs.own, labels: ownLabels }, options);
  const raft = runs.raft && new SidePainter(runs, runs.raft, options);
  const top = Math.max(own.bottom, raft?.bottom ?? 0);

  let y = top;
  const lineHeights = runs.lines.slice(first).map((_, position) => {
    const lineTop = y;
    const textBottom = lineTop + (textHeights[position] ?? 0);
    const lanesTop = (isStacked ? textBottom : lineTop) + LINE_GAP;
    own.paintLine(first + position, lanesTop);
    raft?.paintLine(first + position, lanesTop);
    y = Math.max(textBottom, own.bottom, raft?.bottom ?? 0);
    own.endLine(first + position, y);
    raft?.endLine(first + position, y);
    return y - lineTop;
  });
  return { top, lineHeights, own: own.finish(), raft: raft?.finish() ?? null };
}

class SidePainter {
  private readonly painter: WideStoryPainter;
  private readonly side: ComparedSide;
  private readonly layout: StoryLayout;
  private readonly marks: FigureMark[] = [];
  /** The labels below each item. Those of a step that has no row are under the position of its line. */
  private readonly labels = new Map<StoryItem | number, LaneLabel[]>();

  constructor({ scenario, own, raft, wrongStep }: ComparedRuns, side: ComparedSide, options: ComparisonOptions) {
    const { lanes, first, texts } = options;
    const story = sliceStory(side.story, side.lines.slice(0, first).flat().length);
    this.side = side;
    this.layout = lanes;
    this.painter = new WideStoryPainter({ ...story, initialViolations: [] }, lanes, {
      name: getHostNamer(scenario),
      texts,
      omitsNames: true,
      // Only Raft's side would have them, although both runs have the same copies.
      omitsUnknownCommits: raft !== null,
      isMarkedWrong: ({ step, differsFromEngine }) => differsFromEngine && step === wrongStep,
    });

    for (const label of side.labels) {
      const hasStep = (item: StoryItem): boolean => listStepNumbers(item).includes(label.step);
      const anchor = side.story.items.find(hasStep) ?? own.lines.findIndex((items) => items.some(hasStep));
      this.labels.set(anchor, [
        ...(this.labels.get(anchor) ?? []),
        nameIfDisplaced(label, getHostNamer(scenario)(label.server), lanes),
      ]);
    }
  }

  get bottom(): number {
    return this.painter.bottom;
  }

  paintLine(position: number, top: number): void {
    const items = this.side.lines[position];
    if (items === undefined) return;

    this.painter.skipTo(top);
    for (const item of items) {
      this.marks.push(...this.painter.paintWithoutWords(item));
      this.paintLabels(item);
    }
    this.paintLabels(position);
  }

  endLine(position: number, bottom: number): void {
    if (position < this.side.lines.length) this.painter.skipTo(bottom);
  }

  finish(): Block {
    const { lanes, header } = this.painter.finish();
    return { marks: [...lanes, ...header, ...this.marks], height: this.bottom };
  }

  private paintLabels(anchor: StoryItem | number): void {
    const { marks, height } = drawLabels(this.labels.get(anchor) ?? [], this.bottom, this.layout);
    this.marks.push(...marks);
    this.painter.skipTo(this.bottom + height);
  }
}

const LABEL_STYLES = {
  plain: { stroke: 'line-strong', ink: 'text', thickness: 1 },
  instead: { stroke: 'text', ink: 'text', thickness: 1.2, dash: [3, 2] },
  mistake: { stroke: 'violation', ink: 'violation', thickness: 1.6 },
  harm: { stroke: 'violation', ink: 'violation', thickness: 1.6 },
} as const;
const LABEL_HEIGHT = PILL_HEIGHT + 2;
const LABEL_PITCH = LABEL_HEIGHT + 3;

function measureLabel(text: string): number {
  return estimateTextWidth(text, FontSize.caption) + 1.5 * PILL_PADDING;
}

/** Puts the server's name before a long label that the edge has pushed towards the next lane. */
function nameIfDisplaced(label: LaneLabel, name: string, layout: StoryLayout): LaneLabel {
  const x = getLaneX(layout, label.server);
  const displacement = measureLabel(label.text) / 2 - Math.min(x, layout.width - x);
  const isAmbiguous = label.kind !== 'instead' && displacement > layout.laneWidth / 3;
  return isAmbiguous ? { ...label, text: `${name} · ${label.text}` } : label;
}

/** Draws each label centred on its lane, below the earlier ones that it would overlap. */
function drawLabels(labels: readonly LaneLabel[], top: number, layout: StoryLayout): Block {
  const boxes: { readonly x: number; readonly y: number; readonly width: number }[] = [];

  const marks = labels.flatMap(({ server, text, kind }): FigureMark[] => {
    const width = measureLabel(text);
    const x = clamp(getLaneX(layout, server) - width / 2, 1, layout.width - width - 1);
    const overlapped = boxes.filter((box) => box.x < x + width && x < box.x + box.width);
    const y = Math.max(top, ...overlapped.map((box) => box.y + LABEL_PITCH));
    boxes.push({ x, y, width });

    const { ink, ...outline } = LABEL_STYLES[kind];
    const middle = { x: x + width / 2, y: y + LABEL_HEIGHT / 2 };
    return withMeaning({ kind: 'laneLabel', server, value: text }, [
      { kind: 'rect', x, y, width, height: LABEL_HEIGHT, radius: LABEL_HEIGHT / 2, fill: 'paper', ...outline },
      labelAt(middle, text, FontSize.caption, { ink, isStrong: kind !== 'plain' }),
    ]);
  });
  return { marks, height: Math.max(0, ...boxes.map(({ y }) => y + LABEL_PITCH + 2 - top)) };
}
