import { groupBy } from '#base/arrays.ts';
import { clamp } from '#base/clamp.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterHost } from '#engine/cluster/types.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import { getMainStep } from '#story/facts/row-facts.ts';
import type { StoryRow } from '#story/rows.ts';
import { listRowsOf, type Story, type StoryItem } from '#story/story.ts';
import { changesTermOrRole, type StoryStep, winsElection } from '#story/story-step.ts';
import { describeItemBriefly } from '#texts/describe/story/brief.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { getScriptLineLabel } from '#texts/describe/story/context.ts';
import { describeInitialNotes } from '#texts/describe/story/notes.ts';
import { describeStoryItem, type StoryItemText, toPlainText } from '#texts/describe/story/story.ts';
import { isWithinScript } from '#timeline/source-map.ts';
import { captionAt } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import type { Box, Point } from '../layout/point.ts';
import { estimateTextWidth, truncateDistinctly } from '../layout/text-metrics.ts';
import { type FigureMark, groupAt, labelAt, withMeaning } from '../marks/mark.ts';
import { type Arrow, drawArrow, drawLateArrow, drawSigns, getHeadroom, listArrows } from './arrows.ts';
import { drawGraphRow, planGraphRow } from './graph-row.ts';
import { LanePainter } from './lanes.ts';
import { getLaneX, type Handled, MARGIN, type StepMarks, type StoryHandle, type StoryLayout } from './layout.ts';
import { type Block, drawLaneLogs, listShownLogs, type ShownLog, showsLog } from './logs.ts';
import { drawProcessStates } from './process-states.ts';
import { drawTags, listTags, TAG_HEIGHT } from './tags.ts';
import { drawItemText, drawParagraph } from './words.ts';

const TERMS_HEIGHT = 16;
export const PILL_PADDING = 10;

export interface StoryPaintOptions extends Pick<StoryTextContext, 'name' | 'texts' | 'rules'> {
  readonly headings?: readonly StoryHeading[];
  /** Leaves out the terms and leaders at the start, for a page that shows them elsewhere. */
  readonly isCompact?: boolean;
  /** Leaves out the names of the lanes, for a page that keeps them in view. */
  readonly omitsNames?: boolean;
  /** Leaves out the locks of commits that no server knows of. They cannot be derived under most broken rules. */
  readonly omitsUnknownCommits?: boolean;
  /** Chooses the steps whose sign and lock are red. By default, all that go against Raft are. */
  readonly isMarkedWrong?: (step: StoryStep) => boolean;
  /** Returns the height to leave free below the item at a position, or above the first one for -1. */
  readonly getGap?: (position: number) => number;
  /** Gives an item other words than `describeStoryItem` does. */
  readonly describe?: ((item: StoryItem) => StoryItemText) | undefined;
}

/** A line above the lanes. A warning is red. */
export interface StoryHeading {
  readonly text: string;
  readonly isWarning?: boolean;
}

export interface DrawnItem extends Handled {
  readonly item: StoryItem;
  /** Its sentence and notes. */
  readonly label: string;
  readonly top: number;
  readonly bottom: number;
  /** Returns its marks as of a step within it: the words say what has happened, and the rest is masked. */
  readonly drawUntil: (step: number) => readonly FigureMark[];
}

/** A story in layers, bottom-most first, so that a page can render and highlight single items. */
export interface StoryDrawing {
  readonly lanes: readonly FigureMark[];
  readonly header: readonly FigureMark[];
  readonly items: readonly DrawnItem[];
  /** Where the header ends. */
  readonly top: number;
  /** Where the lanes end. */
  readonly bottom: number;
}

interface DrawnRow extends Block, Handled {
  /** The area of each new leader's pill, and the step at which it wins. */
  readonly wins: readonly (Box & { readonly step: number })[];
}

const ROW_GAP = 8;
/** Leaves a quiet stretch 24 px high, the least for something to click. */
const COMPACT_QUIET_GAP = 3;
export const PILL_HEIGHT = 17;
/** The space below the words of a row in a graph. */
const GRAPH_TEXT_PADDING = 5.5;
/** Half the height of a text line, which centres a row's first line on its marks. */
const HALF_LINE = 9.5;
/** A fold or a quiet stretch has no marks, so it needs less room above its line. */
const QUIET_ABOVE = 15;

export function paintStory(story: Story, layout: StoryLayout, options: StoryPaintOptions): StoryDrawing {
  return new StoryPainter(story, layout, options).paint();
}

/** Returns the given headings, and those for what is wrong with the run from the start. */
export function listHeadings(story: Story, options: StoryPaintOptions): StoryHeading[] {
  const notes = describeInitialNotes(story, { ...options, timeline: story.timeline });
  return [...(options.headings ?? []), ...notes.map((text) => ({ text, isWarning: true }))];
}

const NAMES_HEIGHT = 21;
const NAME_LETTER_WIDTH = 9.5;
/** The names of narrower lanes are set smaller, so that they stay apart. */
const MIN_LABEL_LANE_WIDTH = 24;

function drawNames(layout: StoryLayout, name: StoryTextContext['name'], top: number): FigureMark[] {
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

function hasLineNumbers({ timeline, firstStep }: Story): boolean {
  return isWithinScript(timeline.spec, firstStep);
}

function drawTimeHeading(story: Story, { timeRight }: StoryLayout, context: StoryTextContext, y: number): FigureMark {
  const unit = hasLineNumbers(story) ? getScriptLineLabel(context) : 'ms';
  return captionAt(timeRight, y, unit, { anchor: 'end', meaning: 'decoration' });
}

/** Draws only the names of the lanes, at the height at which a story has them. */
export function drawLaneNames(layout: StoryLayout, name: StoryTextContext['name']): Block {
  return { marks: drawNames(layout, name, MARGIN), height: MARGIN + NAMES_HEIGHT };
}

/** Paints one story from the top down. */
export class StoryPainter {
  private readonly story: Story;
  private readonly layout: StoryLayout;
  private readonly options: StoryPaintOptions;
  private readonly context: StoryTextContext;
  private readonly header: FigureMark[] = [];
  private readonly lanes: LanePainter;
  /** Late messages cross other rows, so they lie beneath all of them. */
  private readonly curves: FigureMark[] = [];
  /** Where each item ends, to find the height at which a late message was sent. */
  private readonly ends: { readonly steps: readonly StoryStep[]; readonly y: number }[] = [];
  private y = MARGIN;

  constructor(story: Story, layout: StoryLayout, options: StoryPaintOptions) {
    const { name, texts, rules } = options;
    this.story = story;
    this.layout = layout;
    this.options = options;
    this.context = { timeline: story.timeline, name, texts, rules };
    this.paintHeadings();
    if (options.omitsNames === true) this.y = 0;
    else this.paintNames();
    this.lanes = new LanePainter(layout, story.start, this.y);
    if (layout.isGraph !== true) this.paintInitialState();
    this.ends.push({ steps: [], y: this.y - ROW_GAP / 2 });
  }

  paint(): StoryDrawing {
    const { getGap = () => 0 } = this.options;
    const top = this.y;
    this.y += getGap(-1);
    const items = this.story.items.map((item, position) => {
      const drawn = this.layout.isGraph === true ? this.paintGraphItem(item) : this.paintItem(item);
      this.y += getGap(position);
      return drawn;
    });
    return { ...this.finish(), items, top, bottom: this.y };
  }

  get bottom(): number {
    return this.y;
  }

  /** Continues the lanes down to `y`. */
  skipTo(y: number): void {
    this.y = Math.max(this.y, y);
  }

  /** Paints the next item, for a page that sets the words itself. */
  paintWithoutWords(item: StoryItem): readonly FigureMark[] {
    const isRow = item.kind !== 'fold' && item.kind !== 'quiet';
    const { marks, height } = isRow ? this.drawRow(item, this.y) : this.drawFold(item, this.y);
    this.y += height;
    this.recordEnd(item);
    return marks;
  }

  finish(): Pick<StoryDrawing, 'lanes' | 'header'> {
    return { lanes: [...this.lanes.finish(this.y), ...this.curves], header: this.header };
  }

  private recordEnd(item: StoryItem): void {
    const steps = listRowsOf(item).flatMap((row) => row.steps);
    const gap = this.layout.isGraph === true ? 0 : ROW_GAP;
    if (steps.length > 0) this.ends.push({ steps, y: this.y - gap / 2 });
  }

  private applyWrongMarks(steps: readonly StoryStep[]): readonly StoryStep[] {
    const { isMarkedWrong } = this.options;
    return isMarkedWrong === undefined
      ? steps
      : steps.map((step) => ({ ...step, differsFromEngine: isMarkedWrong(step) }));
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

  private paintInitialState(): void {
    const { hosts } = this.story.start;
    const { isCompact = false } = this.options;
    const leaders = this.drawLeaderPills(
      isCompact ? [] : hosts.filter((host) => host.up && getRaftState(host)?.role === 'leader'),
      this.y + 4,
    );
    const servers = hosts.flatMap((host) => getRaftState(host) ?? []).map((server) => ({ server }));
    const states = hosts.map((after) => ({ before: null, after }));
    const logs =
      this.context.name.isSmallProtocol === true
        ? drawProcessStates(states, this.y + 4, this.layout, this.context)
        : drawLaneLogs(servers, this.y + 4 + leaders.height, this.layout);
    this.header.push(
      groupAt({ x: 0, y: 0 }, [...leaders.marks, ...logs.marks], { attributes: { 'aria-hidden': true } }),
    );
    this.y += leaders.height + logs.height + ROW_GAP + 2;
  }

  private paintItem(item: StoryItem): DrawnItem {
    const { layout, context } = this;
    const top = this.y;
    const text = this.options.describe?.(item) ?? describeStoryItem(item, context);
    const isRow = item.kind !== 'fold' && item.kind !== 'quiet';
    const wordsTop = top + (isRow && !layout.isStacked ? 4 : 0);
    const words = this.drawWords(item, text, wordsTop);
    const lanesTop = layout.isStacked ? top + words.height + 3 : top;
    const lanes = isRow ? this.drawRow(item, lanesTop) : { ...this.drawFold(item, lanesTop), handles: [], wins: [] };
    const gap = item.kind === 'quiet' && this.options.isCompact === true ? COMPACT_QUIET_GAP : ROW_GAP;
    this.y = Math.max(top + words.height + 4, lanesTop + lanes.height) + gap;
    this.recordEnd(item);
    const marks = [...words.marks, ...lanes.marks];

    const maxHeight = layout.isStacked ? words.height : this.y - wordsTop;
    const drawUntil = (step: number): readonly FigureMark[] => {
      if (!isRow) return marks;
      // A sender's sign leads to a later step, but stands for the request, which has left.
      const senders = listArrows(item).map(({ from }) => getLaneX(layout, from));
      const isSender = ({ kind, x, width }: StoryHandle): boolean =>
        kind === 'sign' && senders.some((lane) => lane >= x && lane <= x + width);
      const areas = [...lanes.handles.filter((handle) => !isSender(handle)), ...lanes.wins];
      const masks = areas.filter((area) => area.step > step).map(drawMask);
      const told = this.drawWordsUntil(item, step, wordsTop) ?? words;
      if (told.height <= maxHeight) return [...told.marks, ...lanes.marks, ...masks];
      return [
        ...marks,
        ...masks,
        drawMask({ x: layout.textLeft, y: wordsTop, width: layout.textWidth, height: words.height }),
      ];
    };
    return { item, label: toPlainText(text, context), top, bottom: this.y, marks, handles: lanes.handles, drawUntil };
  }

  /** An item's height depends on nothing but the item, so no row moves when the cursor does. */
  private paintGraphItem(item: StoryItem): DrawnItem {
    const { layout, context } = this;
    const top = this.y;
    const isRow = item.kind !== 'fold' && item.kind !== 'quiet';
    const plan = isRow ? planGraphRow({ ...item, steps: this.applyWrongMarks(item.steps) }, layout, context) : null;
    const lineY = top + (plan?.above ?? QUIET_ABOVE);

    const words = this.drawWords(item, describeItemBriefly(item, context), 0);
    const wordsTop = lineY - HALF_LINE;
    const networkX = this.continueNetwork(listRowsOf(item), lineY);
    this.addLateArrows(plan?.arrows ?? [], lineY);
    const { parts = [], handles = [] } = plan === null ? {} : drawGraphRow(plan, lineY, networkX, layout);
    this.y = Math.max(wordsTop + words.height + GRAPH_TEXT_PADDING, lineY + (plan?.below ?? 0));
    this.recordEnd(item);

    const maxHeight = this.y - wordsTop;
    const drawUntil = (step: number): readonly FigureMark[] => {
      const begun = isRow ? this.drawWordsUntil(item, step, 0) : null;
      const told = begun !== null && begun.height <= maxHeight ? begun : words;
      // Words that tell more than has happened are pale, like the rows below.
      const toldFrom = begun !== null && told === words ? Infinity : 0;
      const text = { step: toldFrom, marks: [groupAt({ x: 0, y: wordsTop }, told.marks)] };
      return [text, ...parts].flatMap((part) => fadeIfAhead(part, step));
    };
    const marks = [groupAt({ x: 0, y: wordsTop }, words.marks), ...parts.flatMap((part) => part.marks)];
    const label = toPlainText(describeStoryItem(item, context), context);
    return { item, label, top, bottom: this.y, marks, handles, drawUntil };
  }

  /** Null once the row's main fact has happened. */
  private drawWordsUntil(row: StoryRow, step: number, top: number): Block | null {
    const hasHappened = (each: StoryStep): boolean => each.step <= step;
    if (hasHappened(getMainStep(row, this.story.timeline)) || !row.steps.some(hasHappened)) return null;

    const begun = { ...row, steps: row.steps.filter(hasHappened), losses: row.losses.filter(hasHappened) };
    const describe = this.layout.isGraph === true ? describeItemBriefly : describeStoryItem;
    return this.drawWords(begun, describe(begun, this.context), top);
  }

  private drawWords(item: StoryItem, text: StoryItemText, top: number): Block {
    const { timeRight, isStacked, width } = this.layout;
    const isRow = item.kind !== 'fold' && item.kind !== 'quiet';
    const { marks: words, height } = drawItemText(text, isRow, top, this.layout);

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

  /** Returns a row's time in ms, or its line in a script. A column of line numbers is empty after the last line. */
  private formatMargin(row: StoryRow): string {
    const { atUs, scriptLine } = getMainStep(row, this.story.timeline);
    if (hasLineNumbers(this.story)) return String(scriptLine ?? '');
    return `${Math.round(atUs / 1000)}${this.layout.hasTimeUnits === true ? ' ms' : ''}`;
  }

  /** From the top: tags, arrows and their signs, new leaders, and logs. */
  private drawRow(row: StoryRow, top: number): DrawnRow {
    const { layout, context } = this;
    const tags = listTags(row, context);
    const arrows = listArrows(row);
    const tagY = top + TAG_HEIGHT / 2 + 3;
    const belowTags = tags.length > 0 ? tagY + TAG_HEIGHT / 2 + 2 : top;
    const lineY = belowTags + getHeadroom(arrows, layout);
    const steps = this.applyWrongMarks(row.steps);
    const signs = drawSigns({ ...row, steps }, arrows, lineY, layout);
    const hasLine = signs.marks.length + arrows.length > 0;
    const changeY = hasLine && row.kind !== 'fault' ? lineY : tagY;

    const networkX = this.continueNetwork([row], changeY);
    this.addLateArrows(arrows, lineY);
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
    this.continueLanes(rows, top + 1);
    const steps = this.applyWrongMarks(rows.flatMap((row) => row.steps));
    return this.drawStates(steps, top + 2, steps.length === 0 ? [] : this.listLogs(steps));
  }

  private listLogs(steps: readonly StoryStep[]): ShownLog[] {
    return listShownLogs(this.story.timeline, steps, this.options.omitsUnknownCommits);
  }

  /** Draws the logs or, in a small protocol, what the steps have changed in each process. */
  private drawStates(steps: readonly StoryStep[], top: number, logs: readonly ShownLog[]): Block {
    if (this.context.name.isSmallProtocol !== true) return drawLaneLogs(logs, top, this.layout);
    const changes = groupBy(steps, ({ host }) => host).flatMap((own) => {
      const after = own.at(-1)?.after ?? null;
      return after === null ? [] : { before: own[0].before, after };
    });
    return drawProcessStates(changes, top, this.layout, this.context);
  }

  /** Continues the lanes, and returns the x for a tag about the network: at a partition's wall, or else in the middle. */
  private continueNetwork(rows: readonly StoryRow[], y: number): number {
    const { lanesLeft, laneWidth, servers } = this.layout;
    const oldWall = this.lanes.findWall();
    this.continueLanes(rows, y);
    return this.lanes.findWall() ?? oldWall ?? lanesLeft + (servers.length * laneWidth) / 2;
  }

  private addLateArrows(arrows: readonly Arrow[], y: number): void {
    for (const arrow of arrows)
      if (arrow.lateSince !== null)
        this.curves.push(...drawLateArrow(arrow, this.findSendY(arrow.from, arrow.lateSince), y, this.layout));
  }

  private continueLanes(rows: readonly StoryRow[], y: number): void {
    for (const { kind, steps } of rows) {
      for (const step of steps) {
        if (step.after !== null && !isClient(step.after.address)) this.lanes.setHost(step.after, y);
        if (kind === 'fault') this.lanes.setNetwork(step, y);
      }
    }
  }

  /** Returns the end of the last item that began before a message was sent, and leaves its sender as it was then. */
  private findSendY(sender: Address, sentStep: number): number {
    const changesSender = (step: StoryStep): boolean =>
      step.step > sentStep && step.host === sender && changesTermOrRole(step);
    return (
      this.ends.findLast(({ steps }) => (steps[0]?.step ?? 0) <= sentStep && !steps.some(changesSender))?.y ?? this.y
    );
  }

  private drawLeaderPills(leaders: readonly ClusterHost[], top: number): Block {
    const { layout } = this;
    const label = this.context.texts.story.leader;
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

function fadeIfAhead({ step, marks }: StepMarks, cursorStep: number): readonly FigureMark[] {
  const isAhead = step > cursorStep && marks.length > 0;
  return isAhead ? [groupAt({ x: 0, y: 0 }, marks, { className: 'story-future' })] : marks;
}

function drawMask({ x, y, width, height }: Box): FigureMark {
  return { kind: 'rect', x, y, width, height, fill: 'paper', className: 'story-ahead', meaning: 'decoration' };
}

/** `at` is the middle of the pill's top edge. */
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
