import type { ClusterHost } from '../../engine/cluster/types.ts';
import { isClient } from '../../engine/simulation/types.ts';
import { getFirstStep, type StoryRow } from '../../run/story/rows.ts';
import { listRowsOf, type Story, type StoryItem, splitAtFirstDifference } from '../../run/story/story.ts';
import { getRaftState, winsElection } from '../../run/story/story-step.ts';
import type { StoryTextContext } from '../../texts/describe/story/context.ts';
import { describeViolations } from '../../texts/describe/story/notes.ts';
import { describeStoryItem, type StoryItemText, toPlainText } from '../../texts/describe/story/story.ts';
import { type Figure, type FigureMark, groupAt, labelAt, type TextMark } from '../figure/mark.ts';
import { captionAt } from '../figure/subject.ts';
import { estimateTextWidth, truncateWithEllipsis, wrapText } from '../layout/text-metrics.ts';
import { drawArrow, drawLateArrow, drawSigns, getHeadroom, listArrows } from './arrows.ts';
import { LanePainter } from './lanes.ts';
import { computeStoryLayout, getLaneX, MARGIN, type StoryLayout } from './layout.ts';
import { type Block, drawLogs, listShownLogs } from './logs.ts';
import { drawTags, listTags, TAG_HEIGHT } from './tags.ts';

export interface StoryFigureOptions extends Pick<StoryTextContext, 'name' | 'texts'> {
  readonly title: string;
  /** The width in px. Without it, the story takes what it needs. */
  readonly width?: number | undefined;
  readonly headings?: readonly StoryHeading[];
  /** Adds a line that explains the cells, for a picture that is shown without the page's legend. */
  readonly hasKey?: boolean;
}

/** A line above the lanes. A warning is red. */
export interface StoryHeading {
  readonly text: string;
  readonly isWarning?: boolean;
}

const FONT_SIZE = 14;
const SMALL_FONT_SIZE = 12.5;
const ROW_GAP = 8;
const PILL_HEIGHT = 17;

/** Draws a story: time goes down, each server has a lane, and each row has its sentence. */
export function drawStory(story: Story, options: StoryFigureOptions): Figure {
  return new StoryPainter(story, computeStoryLayout([story], options.width), options).paint();
}

/** Two stories need this width to stand side by side. */
const MIN_SIDE_BY_SIDE_WIDTH = 760;
const DEFAULT_COMPARISON_WIDTH = 1200;

/** Draws the common beginning of two stories once, and below it the rest of each, under its own headings. */
export function drawStoryComparison(
  sides: readonly [ComparedStory, ComparedStory],
  options: Omit<StoryFigureOptions, 'headings'>,
): Figure {
  const { width = DEFAULT_COMPARISON_WIDTH, title } = options;
  const [shared, ...rests] = splitAtFirstDifference(sides[0].story, sides[1].story);
  const isBeside = width >= MIN_SIDE_BY_SIDE_WIDTH;
  const layout = computeStoryLayout(rests, isBeside ? width / 2 : width);
  const [first, second] = [0, 1].map((side) =>
    new StoryPainter(rests[side] as Story, layout, { ...options, headings: sides[side]?.headings ?? [] }).paint(),
  ) as [Figure, Figure];
  const beginning = shared.items.length === 0 ? [] : [drawStory(shared, { ...options, width })];
  const top = beginning[0]?.height ?? 0;
  const placed = [
    ...beginning.map((figure) => ({ figure, x: 0, y: 0 })),
    { figure: first, x: 0, y: top },
    { figure: second, x: isBeside ? width / 2 : 0, y: isBeside ? top : top + first.height },
  ];
  return {
    title,
    description: placed.map(({ figure }) => figure.description).join(' '),
    width,
    height: Math.max(...placed.map(({ figure, y }) => y + figure.height)),
    marks: placed.map(({ figure, x, y }) => groupAt({ x, y }, figure.marks)),
  };
}

export interface ComparedStory extends Pick<StoryFigureOptions, 'headings'> {
  readonly story: Story;
}

/** Paints one story from the top down. */
class StoryPainter {
  private readonly story: Story;
  private readonly layout: StoryLayout;
  private readonly options: StoryFigureOptions;
  private readonly context: StoryTextContext;
  private readonly header: FigureMark[] = [];
  private readonly lanes: LanePainter;
  /** Late messages cross other rows, so they lie beneath all of them. */
  private readonly curves: FigureMark[] = [];
  /** Where each item ends, to find the height at which a late message was sent. */
  private readonly ends: { readonly firstStep: number; readonly y: number }[] = [];
  private readonly sentences: string[] = [];
  private y = MARGIN;

  constructor(story: Story, layout: StoryLayout, options: StoryFigureOptions) {
    const { name, texts } = options;
    this.story = story;
    this.layout = layout;
    this.options = options;
    this.context = { timeline: story.timeline, name, texts, namesByIndex: !layout.showsCommands };
    this.paintHeadings();
    this.paintNames();
    this.lanes = new LanePainter(layout, story.start, this.y);
    this.paintInitialState();
  }

  paint(): Figure {
    const items = this.story.items.map((item) => this.paintItem(item));
    const bottom = this.y;
    const { hasKey = false, texts } = this.options;
    const key = drawParagraph(hasKey ? texts.story.key : '', MARGIN, bottom + 4, this.layout.width - 2 * MARGIN, {
      size: 12,
      ink: 'text-2',
    });
    const hidden = { attributes: { 'aria-hidden': true } };
    const origin = { x: 0, y: 0 };
    return {
      title: this.options.title,
      description: this.sentences.join(' '),
      width: this.layout.width,
      height: bottom + key.height + MARGIN,
      marks: [
        groupAt(origin, [...this.lanes.finish(bottom), ...this.curves, ...key.marks], hidden),
        groupAt(origin, this.header),
        groupAt(origin, items, { attributes: { role: 'list' } }),
      ],
    };
  }

  private paintHeadings(): void {
    const { story, context, layout } = this;
    const violations = describeViolations(story.initialViolations, context).map((text) => ({ text, isWarning: true }));
    for (const { text, isWarning } of [...(this.options.headings ?? []), ...violations]) {
      const style = { size: FONT_SIZE, ink: isWarning === true ? 'violation' : 'text', isStrong: true } as const;
      const { marks, height } = drawParagraph(text, MARGIN, this.y, layout.width - 2 * MARGIN, style);
      this.header.push(...marks);
      this.sentences.push(text);
      this.y += height + 4;
    }
  }

  private paintNames(): void {
    const { layout, context, story } = this;
    const terms = story.start.hosts.flatMap((host) => getRaftState(host) ?? []);
    const labels = terms.map(({ id, currentTerm }) => ({ id, text: context.texts.cluster.term(currentTerm) }));
    const hasTerms =
      terms.some(({ currentTerm }) => currentTerm > 0) &&
      labels.every(({ text }) => estimateTextWidth(text, 12) <= layout.laneWidth - 4);
    const marks = layout.servers.map((server) => {
      const label = truncateWithEllipsis(context.name(server), layout.laneWidth / 9.5);
      return labelAt({ x: getLaneX(layout, server), y: this.y + 9 }, label, 15);
    });
    if (hasTerms)
      marks.push(
        ...labels.map(({ id, text }) => captionAt(getLaneX(layout, id), this.y + 27, text, { anchor: 'middle' })),
      );
    this.y += hasTerms ? 37 : 21;
    if (!layout.isStacked) marks.push(captionAt(layout.timeRight, this.y - 10, 'ms', { anchor: 'end' }));
    this.header.push(groupAt({ x: 0, y: 0 }, marks, { attributes: { 'aria-hidden': true } }));
  }

  private paintInitialState(): void {
    const { hosts } = this.story.start;
    const leaders = this.drawLeaderPills(
      hosts.filter((host) => host.up && getRaftState(host)?.role === 'leader'),
      this.y + 4,
    );
    const servers = hosts.flatMap((host) => getRaftState(host) ?? []).map((server) => ({ server }));
    const logs = drawLogs(servers, this.y + 4 + leaders.height, this.layout);
    this.header.push(
      groupAt({ x: 0, y: 0 }, [...leaders.marks, ...logs.marks], { attributes: { 'aria-hidden': true } }),
    );
    this.y += leaders.height + logs.height + ROW_GAP + 2;
    this.ends.push({ firstStep: -Infinity, y: this.y - ROW_GAP / 2 });
  }

  /** A screen reader gets each item as its sentence. */
  private paintItem(item: StoryItem): FigureMark {
    const { layout, context } = this;
    const top = this.y;
    const text = describeStoryItem(item, context);
    const isRow = item.kind !== 'fold' && item.kind !== 'quiet';
    const words = this.drawWords(item, text, top + (isRow && !layout.isStacked ? 4 : 0));
    const lanesTop = layout.isStacked ? top + words.height + 3 : top;
    const lanes = isRow ? this.drawRow(item, lanesTop) : this.drawFold(item, lanesTop);
    this.y = Math.max(top + words.height + 4, lanesTop + lanes.height) + ROW_GAP;
    const [first] = listRowsOf(item);
    if (first !== undefined) this.ends.push({ firstStep: getFirstStep(first).step, y: this.y - ROW_GAP / 2 });
    const label = toPlainText(text, context);
    this.sentences.push(isRow ? label : label + context.texts.fullStop);
    const drawing = groupAt({ x: 0, y: 0 }, [...words.marks, ...lanes.marks], { attributes: { 'aria-hidden': true } });
    return groupAt({ x: 0, y: 0 }, [drawing], { attributes: { role: 'listitem', 'aria-label': label } });
  }

  private drawWords(item: StoryItem, { sentence, notes }: StoryItemText, top: number): Block {
    const { textLeft, textWidth, timeRight, isStacked, width } = this.layout;
    const isRow = item.kind !== 'fold' && item.kind !== 'quiet';
    const style = isRow
      ? ({ size: FONT_SIZE, ink: 'text' } as const)
      : ({ size: SMALL_FONT_SIZE, ink: 'text-2' } as const);
    const main = drawParagraph(sentence, textLeft, top, textWidth, style);
    const red = drawParagraph(notes.join('\n'), textLeft, top + main.height, textWidth, {
      size: SMALL_FONT_SIZE,
      ink: 'violation',
      isStrong: true,
    });
    const height = main.height + red.height;
    const marks: FigureMark[] = isStacked
      ? [{ kind: 'rect', x: 0, y: top, width, height: height + 1, fill: 'paper' }]
      : [];
    if (isRow)
      marks.push(captionAt(timeRight, top + 10, String(Math.round(getFirstStep(item).atUs / 1000)), { anchor: 'end' }));
    if (item.kind === 'fold')
      marks.push(groupAt({ x: timeRight - 3, y: top + 9 }, [{ kind: 'path', d: 'M-3 -4L3 0L-3 4Z', fill: 'text-2' }]));
    return { marks: [...marks, ...main.marks, ...red.marks], height };
  }

  /** From the top: tags, arrows and their signs, new leaders, and logs. */
  private drawRow(row: StoryRow, top: number): Block {
    const { layout, context, lanes, story } = this;
    const tags = listTags(row, context);
    const arrows = listArrows(row);
    const tagY = top + TAG_HEIGHT / 2 + 3;
    const belowTags = tags.length > 0 ? tagY + TAG_HEIGHT / 2 + 2 : top;
    const lineY = belowTags + getHeadroom(arrows, layout);
    const signs = drawSigns(row, arrows, lineY, layout);
    const hasLine = signs.length + arrows.length > 0;
    const changeY = hasLine && row.kind !== 'fault' ? lineY : tagY;

    const oldWall = lanes.findWall();
    this.continueLanes([row], changeY);
    const networkX = lanes.findWall() ?? oldWall ?? (layout.lanesLeft + layout.width - MARGIN) / 2;
    const fan = arrows.flatMap((arrow) => {
      if (arrow.lateSince === null) return drawArrow(arrow, lineY, layout);
      this.curves.push(...drawLateArrow(arrow, this.findSendY(arrow.lateSince), lineY, layout));
      return [];
    });
    const bottom = hasLine ? lineY + 14 : Math.max(belowTags, top + 4);
    const leaders = this.drawLeaderPills(
      row.steps.filter(winsElection).flatMap(({ after }) => after ?? []),
      bottom,
    );
    const logs = drawLogs(listShownLogs(story.timeline, row.steps), bottom + leaders.height, layout);
    return {
      marks: [...fan, ...signs, ...drawTags(tags, tagY, networkX, layout), ...leaders.marks, ...logs.marks],
      height: Math.max(bottom + leaders.height + logs.height, tagY) - top,
    };
  }

  /** A fold shows only the logs as it leaves them. */
  private drawFold(item: StoryItem, top: number): Block {
    const rows = listRowsOf(item);
    this.continueLanes(rows, top + 1);
    const steps = rows.flatMap((row) => row.steps);
    return drawLogs(steps.length === 0 ? [] : listShownLogs(this.story.timeline, steps), top + 2, this.layout);
  }

  private continueLanes(rows: readonly StoryRow[], y: number): void {
    for (const { kind, steps } of rows) {
      for (const step of steps) {
        if (step.after !== null && !isClient(step.after.address)) this.lanes.setHost(step.after, y);
        if (kind === 'fault') this.lanes.setNetwork(step, y);
      }
    }
  }

  private findSendY(sentStep: number): number {
    return this.ends.findLast(({ firstStep }) => firstStep <= sentStep)?.y ?? this.y;
  }

  private drawLeaderPills(leaders: readonly ClusterHost[], top: number): Block {
    const { layout } = this;
    const label = this.context.texts.story.leader;
    const width = estimateTextWidth(label, 12) + 10;
    // The thick lane says the same, where the pills of neighbours would collide.
    const shown = leaders.length > 1 && width > layout.laneWidth - 2 ? [] : leaders;
    const marks = shown.flatMap((host): FigureMark[] => {
      const term = getRaftState(host)?.currentTerm ?? 0;
      const x = Math.max(width / 2, Math.min(layout.width - width / 2, getLaneX(layout, host.address)));
      return [
        {
          kind: 'rect',
          x: x - width / 2,
          y: top,
          width,
          height: PILL_HEIGHT,
          radius: PILL_HEIGHT / 2,
          fill: `term-${term}`,
        },
        labelAt({ x, y: top + PILL_HEIGHT / 2 }, label, 12, { ink: `on-term-${term}` }),
      ];
    });
    return { marks, height: shown.length === 0 ? 0 : PILL_HEIGHT + 3 };
  }
}

function drawParagraph(
  text: string,
  x: number,
  top: number,
  width: number,
  style: Pick<TextMark, 'size' | 'ink' | 'isStrong'>,
): Block {
  const lineHeight = style.size + 5;
  const size = style.size * (style.isStrong === true ? 1.04 : 1);
  const lines = text.split('\n').flatMap((paragraph) => wrapText(paragraph, size, width));
  const marks = lines.map((line, nth) => captionAt(x, top + (nth + 0.5) * lineHeight, line, style));
  return { marks, height: lines.length * lineHeight };
}
