import { groupBy } from '#base/arrays.ts';
import { clamp } from '#base/clamp.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterHost } from '#engine/cluster/types.ts';
import { tellInFull } from '#story/facts/telling.ts';
import type { StoryRow } from '#story/rows.ts';
import { listRowsOf, type Story, type StoryItem } from '#story/story.ts';
import { type StoryStep, winsElection } from '#story/story-step.ts';
import { describeStoryItem, toPlainText } from '#texts/describe/story/story.ts';
import { FontSize } from '../layout/font-size.ts';
import type { Box, Point } from '../layout/point.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { type FigureMark, groupAt, labelAt, withMeaning } from '../marks/mark.ts';
import { drawArrow, drawSigns, getHeadroom } from './arrows.ts';
import { StoryCanvas } from './canvas.ts';
import type { DrawnItem, StoryDrawing, StoryPaintOptions } from './drawing.ts';
import { getLaneX, type Handled, type StoryHandle, type StoryLayout } from './layout.ts';
import { type Block, drawLaneLogs, listShownLogs, type ShownLog, showsLog } from './logs.ts';
import { drawProcessStates } from './process-states.ts';
import { listRowMarks, type RowMarks } from './row-marks.ts';
import { drawTags, listTags, TAG_HEIGHT } from './tags.ts';
import type { Typography } from './words.ts';

export const PILL_PADDING = 10;
const ROW_GAP = 8;
/**
 * The gap after a quiet stretch in a compact story. It leaves the stretch 24 px high, the least for something to click.
 */
const COMPACT_QUIET_GAP = 3;
export const PILL_HEIGHT = 17;
const TYPOGRAPHY: Typography = {
  size: FontSize.body,
  measure: estimateTextWidth,
  joinsRemarks: false,
  hasBoldNotes: true,
};

interface DrawnRow extends Block, Handled {
  /** The area of each new leader's pill, and the step at which it wins. */
  readonly wins: readonly (Box & { readonly step: number })[];
}

/** Paints a story with full sentences, and wide lanes that show the logs. */
export class WideStoryPainter {
  private readonly canvas: StoryCanvas;
  private readonly options: StoryPaintOptions;

  constructor(story: Story, layout: StoryLayout, options: StoryPaintOptions) {
    this.canvas = new StoryCanvas(story, layout, options, TYPOGRAPHY);
    this.options = options;
    this.paintInitialState();
    this.recordEnd(null);
  }

  paint(): StoryDrawing {
    return this.canvas.paint((item) => this.paintItem(item));
  }

  get bottom(): number {
    return this.canvas.y;
  }

  /** Continues the lanes down to `y`. */
  skipTo(y: number): void {
    this.canvas.y = Math.max(this.canvas.y, y);
  }

  /** Paints the next item, for a page that sets the words itself. */
  paintWithoutWords(item: StoryItem): readonly FigureMark[] {
    const isRow = item.kind !== 'fold' && item.kind !== 'quiet';
    const { marks, height } = isRow ? this.drawRow(item, this.canvas.y) : this.drawFold(item, this.canvas.y);
    this.canvas.y += height;
    this.recordEnd(item);
    return marks;
  }

  finish(): Pick<StoryDrawing, 'lanes' | 'header'> {
    return this.canvas.finish();
  }

  private recordEnd(item: StoryItem | null): void {
    this.canvas.recordEnd(item, this.canvas.y - ROW_GAP / 2);
  }

  private listMarks(row: StoryRow): RowMarks {
    const { timeline } = this.canvas.story;
    return listRowMarks(row, tellInFull(row, timeline), timeline);
  }

  private applyWrongMarks(steps: readonly StoryStep[]): readonly StoryStep[] {
    const { isMarkedWrong } = this.options;
    return isMarkedWrong === undefined
      ? steps
      : steps.map((step) => ({ ...step, differsFromEngine: isMarkedWrong(step) }));
  }

  private paintInitialState(): void {
    const { hosts } = this.canvas.story.start;
    const { isCompact = false } = this.options;
    const leaders = this.drawLeaderPills(
      isCompact ? [] : hosts.filter((host) => host.up && getRaftState(host)?.role === 'leader'),
      this.canvas.y + 4,
    );
    const servers = hosts.flatMap((host) => getRaftState(host) ?? []).map((server) => ({ server }));
    const states = hosts.map((after) => ({ before: null, after }));
    const logs =
      this.canvas.context.name.isSmallProtocol === true
        ? drawProcessStates(states, this.canvas.y + 4, this.canvas.layout, this.canvas.context)
        : drawLaneLogs(servers, this.canvas.y + 4 + leaders.height, this.canvas.layout);
    this.canvas.header.push(
      groupAt({ x: 0, y: 0 }, [...leaders.marks, ...logs.marks], { attributes: { 'aria-hidden': true } }),
    );
    this.canvas.y += leaders.height + logs.height + ROW_GAP + 2;
  }

  private paintItem(item: StoryItem): DrawnItem {
    const { layout, context } = this.canvas;
    const top = this.canvas.y;
    const text = this.options.describe?.(item) ?? describeStoryItem(item, context);
    const isRow = item.kind !== 'fold' && item.kind !== 'quiet';
    const wordsTop = top + (isRow && !layout.isStacked ? 4 : 0);
    const words = this.canvas.drawWords(item, text, wordsTop);
    const lanesTop = layout.isStacked ? top + words.height + 3 : top;
    const lanes = isRow ? this.drawRow(item, lanesTop) : { ...this.drawFold(item, lanesTop), handles: [], wins: [] };
    const gap = item.kind === 'quiet' && this.options.isCompact === true ? COMPACT_QUIET_GAP : ROW_GAP;
    this.canvas.y = Math.max(top + words.height + 4, lanesTop + lanes.height) + gap;
    this.recordEnd(item);
    const marks = [...words.marks, ...lanes.marks];

    const maxHeight = layout.isStacked ? words.height : this.canvas.y - wordsTop;
    const drawUntil = (step: number): readonly FigureMark[] => {
      if (!isRow) return marks;
      // A sender's sign leads to a later step, but stands for the request, which has left.
      const senders = this.listMarks(item).arrows.map(({ from }) => getLaneX(layout, from));
      const isSender = ({ kind, x, width }: StoryHandle): boolean =>
        kind === 'sign' && senders.some((lane) => lane >= x && lane <= x + width);
      const areas = [...lanes.handles.filter((handle) => !isSender(handle)), ...lanes.wins];
      const masks = areas.filter((area) => area.step > step).map(drawMask);
      const begun = this.canvas.findBegunRow(item, step);
      const told = begun === null ? words : this.canvas.drawWords(begun, describeStoryItem(begun, context), wordsTop);
      if (told.height <= maxHeight) return [...told.marks, ...lanes.marks, ...masks];
      return [
        ...marks,
        ...masks,
        drawMask({ x: layout.textLeft, y: wordsTop, width: layout.textWidth, height: words.height }),
      ];
    };
    return {
      item,
      label: toPlainText(text, context),
      top,
      bottom: this.canvas.y,
      marks,
      handles: lanes.handles,
      drawUntil,
    };
  }

  /** Draws a row, from the top: tags, arrows and their signs, new leaders, and logs. */
  private drawRow(row: StoryRow, top: number): DrawnRow {
    const { layout, context } = this.canvas;
    const tags = listTags(row, context);
    const rowMarks = this.listMarks(row);
    const { arrows } = rowMarks;
    const tagY = top + TAG_HEIGHT / 2 + 3;
    const belowTags = tags.length > 0 ? tagY + TAG_HEIGHT / 2 + 2 : top;
    const lineY = belowTags + getHeadroom(arrows, layout);
    const steps = this.applyWrongMarks(row.steps);
    const signs = drawSigns(steps, rowMarks, lineY, layout);
    const hasLine = signs.marks.length + arrows.length > 0;
    const changeY = hasLine && row.kind !== 'fault' ? lineY : tagY;

    const networkX = this.canvas.continueNetwork([row], changeY);
    this.canvas.addLateArrows(arrows, lineY);
    const fan = arrows.flatMap((arrow) => (arrow.lateSince === null ? drawArrow(arrow, lineY, layout) : []));
    const bottom = hasLine ? lineY + 14 : Math.max(belowTags, top + 4);
    const leaders = this.drawLeaderPills(
      row.steps.filter(winsElection).flatMap(({ after }) => after ?? []),
      bottom,
    );
    const wins = row.steps.filter(winsElection).map(({ step, host }) => {
      const box = getPillBox(context.texts.story.leader, { x: getLaneX(layout, host ?? 0), y: bottom }, layout);
      return { ...box, step };
    });
    const shown = this.listLogs(steps);
    const logsTop = bottom + leaders.height;
    const logs = this.drawStates(row.steps, logsTop, shown);
    const logHandles = shown.flatMap(({ server: { id } }): StoryHandle[] => {
      const box = {
        x: getLaneX(layout, id) - layout.laneWidth / 2,
        y: logsTop,
        width: layout.laneWidth,
        height: logs.height,
      };
      const change = row.steps.findLast((step) => step.host === id && showsLog(step));
      return change === undefined ? [] : [{ kind: 'log', step: change.step, ...box }];
    });
    const drawnTags = drawTags(tags, tagY, networkX, layout);
    return {
      marks: [...fan, ...signs.marks, ...drawnTags.marks, ...leaders.marks, ...logs.marks],
      handles: [...logHandles, ...drawnTags.handles, ...signs.handles],
      wins,
      height: Math.max(logsTop + logs.height, tagY) - top,
    };
  }

  /** A fold shows only the logs as it leaves them. */
  private drawFold(item: StoryItem, top: number): Block {
    const rows = listRowsOf(item);
    this.canvas.continueLanes(rows, top + 1);
    const steps = this.applyWrongMarks(rows.flatMap((row) => row.steps));
    return this.drawStates(steps, top + 2, steps.length === 0 ? [] : this.listLogs(steps));
  }

  private listLogs(steps: readonly StoryStep[]): ShownLog[] {
    return listShownLogs(this.canvas.story.timeline, steps, this.options.omitsUnknownCommits);
  }

  /** Draws the logs or, in a small protocol, what the steps have changed in each process. */
  private drawStates(steps: readonly StoryStep[], top: number, logs: readonly ShownLog[]): Block {
    if (this.canvas.context.name.isSmallProtocol !== true) return drawLaneLogs(logs, top, this.canvas.layout);
    const changes = groupBy(steps, ({ host }) => host).flatMap((own) => {
      const after = own.at(-1)?.after ?? null;
      return after === null ? [] : { before: own[0].before, after };
    });
    return drawProcessStates(changes, top, this.canvas.layout, this.canvas.context);
  }

  private drawLeaderPills(leaders: readonly ClusterHost[], top: number): Block {
    const { layout } = this.canvas;
    const label = this.canvas.context.texts.story.leader;
    const width = estimateTextWidth(label, FontSize.caption) + PILL_PADDING;
    // The thick lane says the same, where the pills of neighbours would collide.
    const shown = leaders.length > 1 && width > layout.laneWidth - 2 ? [] : leaders;

    const marks = shown.flatMap((host) => {
      const term = getRaftState(host)?.currentTerm ?? 0;
      const pill = drawLeaderPill(label, term, { x: getLaneX(layout, host.address), y: top }, layout);
      return withMeaning({ kind: 'leader', server: host.address, term }, pill);
    });
    return { marks, height: shown.length === 0 ? 0 : PILL_HEIGHT + 3 };
  }
}

function drawMask({ x, y, width, height }: Box): FigureMark {
  return { kind: 'rect', x, y, width, height, fill: 'paper', className: 'story-ahead', meaning: 'decoration' };
}

/** Returns the box of a pill, kept within the drawing. `at` is the middle of the pill's top edge. */
function getPillBox(label: string, at: Point, layout: StoryLayout): Box {
  const width = estimateTextWidth(label, FontSize.caption) + PILL_PADDING;
  const x = clamp(at.x, width / 2, layout.width - width / 2);
  return { x: x - width / 2, y: at.y, width, height: PILL_HEIGHT };
}

function drawLeaderPill(label: string, term: number, at: Point, layout: StoryLayout): FigureMark[] {
  const box = getPillBox(label, at, layout);
  const x = box.x + box.width / 2;
  return [
    { kind: 'rect', ...box, radius: PILL_HEIGHT / 2, fill: `term-${term}` },
    labelAt({ x, y: at.y + PILL_HEIGHT / 2 }, label, FontSize.caption, { ink: `on-term-${term}` }),
  ];
}
