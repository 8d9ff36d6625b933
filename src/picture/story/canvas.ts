import { getRaftState } from '#engine/cluster/hosts.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import { getMainStep } from '#story/facts/row-facts.ts';
import type { StoryRow } from '#story/rows.ts';
import { listRowsOf, type Story, type StoryItem } from '#story/story.ts';
import { changesTermOrRole, type StoryStep } from '#story/story-step.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import type { StoryItemText } from '#texts/describe/story/story.ts';
import { captionAt } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { type FigureMark, groupAt, withMeaning } from '../marks/mark.ts';
import { drawLateArrow } from './arrows.ts';
import type { DrawnItem, StoryDrawing, StoryPaintOptions } from './drawing.ts';
import { drawNames, drawTimeHeading, hasLineNumbers, listHeadings, NAMES_HEIGHT } from './header.ts';
import { LanePainter } from './lanes.ts';
import { getLaneX, MARGIN, type StoryLayout } from './layout.ts';
import type { Block } from './logs.ts';
import type { Arrow } from './row-marks.ts';
import { drawItemText, drawParagraph, type Typography } from './words.ts';

const TERMS_HEIGHT = 16;

/** What both layouts of a story share: the header, the lanes, late messages and the words. It grows from the top down. */
export class StoryCanvas {
  readonly story: Story;
  readonly layout: StoryLayout;
  readonly context: StoryTextContext;
  readonly header: FigureMark[] = [];
  /** Where the next item begins. */
  y = MARGIN;
  private readonly options: StoryPaintOptions;
  private readonly typography: Typography;
  private readonly lanes: LanePainter;
  /** The curves of late messages. They cross other rows, so they lie beneath all of them. */
  private readonly curves: FigureMark[] = [];
  /** Where each item ends, to find the height at which a late message was sent. */
  private readonly ends: { readonly steps: readonly StoryStep[]; readonly y: number }[] = [];

  constructor(story: Story, layout: StoryLayout, options: StoryPaintOptions, typography: Typography) {
    const { name, texts, rules } = options;
    this.story = story;
    this.layout = layout;
    this.options = options;
    this.typography = typography;
    this.context = { timeline: story.timeline, name, texts, rules };
    this.paintHeadings();
    if (options.omitsNames === true) this.y = 0;
    else this.paintNames();
    this.lanes = new LanePainter(layout, story.start, this.y);
  }

  /** Paints all items. `paintItem` must move `y` below its item. */
  paint(paintItem: (item: StoryItem) => DrawnItem): StoryDrawing {
    const { getGap = () => 0 } = this.options;
    const top = this.y;
    this.y += getGap(-1);
    const items = this.story.items.map((item, position) => {
      const drawn = paintItem(item);
      this.y += getGap(position);
      return drawn;
    });
    return { ...this.finish(), items, top, bottom: this.y };
  }

  finish(): Pick<StoryDrawing, 'lanes' | 'header'> {
    return { lanes: [...this.lanes.finish(this.y), ...this.curves], header: this.header };
  }

  /** Records the height from which a late message starts if it was sent in this item, or before all items for null. */
  recordEnd(item: StoryItem | null, y: number): void {
    const steps = item === null ? [] : listRowsOf(item).flatMap((row) => row.steps);
    if (item === null || steps.length > 0) this.ends.push({ steps, y });
  }

  /** Returns a row as it stands after a step, or null once its main fact has happened. */
  findBegunRow(row: StoryRow, step: number): StoryRow | null {
    const hasHappened = (each: StoryStep): boolean => each.step <= step;
    if (hasHappened(getMainStep(row, this.story.timeline)) || !row.steps.some(hasHappened)) return null;
    return { ...row, steps: row.steps.filter(hasHappened), losses: row.losses.filter(hasHappened) };
  }

  drawWords(item: StoryItem, text: StoryItemText, top: number): Block {
    const { timeRight, isStacked, width } = this.layout;
    const isRow = item.kind !== 'fold' && item.kind !== 'quiet';
    const { marks: words, height } = drawItemText(text, isRow, top, this.layout, this.typography);

    const marks: FigureMark[] = isStacked
      ? [{ kind: 'rect', x: 0, y: top, width, height: height + 1, fill: 'paper' }]
      : [];
    if (isRow && timeRight > 0)
      marks.push(
        captionAt(timeRight, top + 10, this.formatMargin(item), {
          anchor: 'end',
        }),
      );
    if (item.kind === 'fold')
      marks.push(groupAt({ x: timeRight - 3, y: top + 9 }, [{ kind: 'path', d: 'M-3 -4L3 0L-3 4Z', fill: 'text-2' }]));
    return { marks: [...withMeaning('decoration', marks), ...words], height };
  }

  /** Continues the lanes, and returns the x for a tag about the network: at a partition's wall, or else in the middle. */
  continueNetwork(rows: readonly StoryRow[], y: number): number {
    const { lanesLeft, laneWidth, servers } = this.layout;
    const oldWall = this.lanes.findWall();
    this.continueLanes(rows, y);
    return this.lanes.findWall() ?? oldWall ?? lanesLeft + (servers.length * laneWidth) / 2;
  }

  addLateArrows(arrows: readonly Arrow[], y: number): void {
    for (const arrow of arrows)
      if (arrow.lateSince !== null)
        this.curves.push(...drawLateArrow(arrow, this.findSendY(arrow.from, arrow.lateSince), y, this.layout));
  }

  continueLanes(rows: readonly StoryRow[], y: number): void {
    for (const { kind, steps } of rows) {
      for (const step of steps) {
        if (step.after !== null && !isClient(step.after.address)) this.lanes.setHost(step.after, y);
        if (kind === 'fault') this.lanes.setNetwork(step, y);
      }
    }
  }

  private paintHeadings(): void {
    for (const { text, isWarning } of listHeadings(this.story, this.options)) {
      const style = { size: FontSize.body, ink: isWarning === true ? 'violation' : 'text', isStrong: true } as const;
      const { marks, height } = drawParagraph(text, MARGIN, this.y, this.layout.width - 2 * MARGIN, style);
      this.header.push(...marks);
      this.y += height + 4;
    }
  }

  private paintNames(): void {
    const { layout, context, story } = this;
    const terms = story.start.hosts.flatMap((host) => getRaftState(host) ?? []);
    const labels = terms.map(({ id, currentTerm }) => ({ id, text: context.texts.cluster.term(currentTerm) }));
    const hasTerms =
      this.options.isCompact !== true &&
      terms.some(({ currentTerm }) => currentTerm > 0) &&
      labels.every(({ text }) => estimateTextWidth(text, FontSize.caption) <= layout.laneWidth - 4);
    const marks = drawNames(layout, context.name, this.y);
    if (hasTerms)
      marks.push(
        ...labels.map(({ id, text }) => captionAt(getLaneX(layout, id), this.y + 27, text, { anchor: 'middle' })),
      );
    this.y += NAMES_HEIGHT + (hasTerms ? TERMS_HEIGHT : 0);
    if (!layout.isStacked && layout.timeRight > 0) marks.push(drawTimeHeading(story, layout, context, this.y - 10));
    this.header.push(groupAt({ x: 0, y: 0 }, marks, { attributes: { 'aria-hidden': true }, meaning: 'decoration' }));
  }

  /** Returns a row's time in ms, or its line in a script. A column of line numbers is empty after the last line. */
  private formatMargin(row: StoryRow): string {
    const { atUs, scriptLine } = getMainStep(row, this.story.timeline);
    if (hasLineNumbers(this.story)) return String(scriptLine ?? '');
    return `${Math.round(atUs / 1000)}${this.layout.hasTimeUnits === true ? ' ms' : ''}`;
  }

  /** Returns the end of the last item that began before a message was sent, and leaves its sender as it was then. */
  private findSendY(sender: Address, sentStep: number): number {
    const changesSender = (step: StoryStep): boolean =>
      step.step > sentStep && step.host === sender && changesTermOrRole(step);
    return (
      this.ends.findLast(({ steps }) => (steps[0]?.step ?? 0) <= sentStep && !steps.some(changesSender))?.y ?? this.y
    );
  }
}
