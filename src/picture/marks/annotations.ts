import { clamp } from '#base/clamp.ts';
import { formatCommandLabel, formatConfigurationLabel, formatOperation } from '#engine/cluster/command-text.ts';
import { type ClientMember, type ClusterHost, ELECTION_TIMER } from '#engine/cluster/types.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import type { Server } from '#raft/server.ts';
import { formatCommandResult } from '#texts/describe/events/message.ts';
import {
  type ClusterLayout,
  getHostPosition,
  isAreaFree,
  isOnArrow,
  isOnCut,
  type OccupiedAreas,
} from '../cluster/cluster-layout.ts';
import { getNoteFontSize } from '../cluster/detail-level.ts';
import { type ClusterDrawContext, describePendingOperations, type TimeGauge } from '../cluster/hosts.ts';
import { nameJointPhase } from '../cluster/joint-phase.ts';
import { clientBox, getOutwardAngle, OUTER_RADIUS, SERVER_RADIUS } from '../cluster/ring.ts';
import { FontSize } from '../layout/font-size.ts';
import {
  type Box,
  boxAround,
  boxesOverlap,
  clampInsideBounds,
  distanceBetweenBoxes,
  distanceToBox,
  expandBox,
  interpolatePoint,
  ORIGIN,
  type Point,
  polarToPoint,
  type Size,
} from '../layout/point.ts';
import { estimateTextWidth, truncateWithEllipsis } from '../layout/text-metrics.ts';
import { getMessageAppearance, withoutLabel } from '../messages/message-appearance.ts';
import { drawMessageGlyph, getGlyphHalfSize } from '../messages/message-glyph.ts';
import {
  type FigureMark,
  groupAt,
  labelAt,
  roundToTenth,
  type SvgAttributes,
  strokedPathMark,
  type TextMark,
} from './mark.ts';
import type { MarkRole, Meaning } from './meaning.ts';
import {
  type Annotation,
  listClientTagPositions,
  NOTE_TEXT,
  rankStatusSides,
  type TagOption,
  toStatusTag,
} from './tags.ts';

const POINT_OWNER_RADIUS = 4;
const RIVAL_MARGIN = 4;
/** Unless its owner is this much nearer than any rival, an annotation is connected to it. */
export const OWNER_LEAD = 4;
const CLIENT_MARGIN = 14;
const ROLE_WORD_GAP = 24;
/** A line of text is this much taller than its tag, at the top and at the bottom. */
const TEXT_OVERHANG = 2;
/** Turning an annotation by one radian around its owner is as bad as moving it this far away. */
const TURN_COST = 16;
const DISK_BADGE_WIDTH = 32;
const DISK_FILL_SIZE = 12;

/** Candidate positions around an owner, best first: close to it, and close to the outward direction. */
const CANDIDATE_OFFSETS = [3, 10]
  .flatMap((further) => Array.from({ length: 24 }, (_, index) => ({ further, turn: ((index - 12) * Math.PI) / 12 })))
  .sort((a, b) => a.further + TURN_COST * Math.abs(a.turn) - b.further - TURN_COST * Math.abs(b.turn));

/** Places a picture's annotations without overlap. Those added first get the best positions. */
export class AnnotationLayout {
  readonly marks: FigureMark[] = [];
  /** Shaded areas and connectors, which go below all other lines. */
  readonly backdrop: FigureMark[] = [];
  readonly gauges: TimeGauge[] = [];
  readonly taken: OccupiedAreas;
  /** The style of the notes that say what has decided the moment. They have one size in a picture. */
  readonly noteStyle: Partial<TextMark>;
  /** Whether an annotation has found no place at an owner. */
  isCrowded = false;
  /** The messages of a paused picture, which are drawn on top of the annotations. */
  readonly glyphs: readonly Box[];
  /** Whether the subject's label has found no place. */
  lacksSubject = false;
  private readonly layout: ClusterLayout;
  private readonly roleWords: Box[] = [];

  constructor(layout: ClusterLayout, taken: OccupiedAreas, isCompact = false, glyphs: readonly Box[] = []) {
    this.layout = layout;
    this.glyphs = glyphs;
    this.taken = taken;
    this.noteStyle = { ...NOTE_TEXT, size: isCompact ? FONT_SIZE : getNoteFontSize(layout.ring) };
  }

  /**
   * Adds the first variant of an annotation that fits beside a host or point. Returns its centre, or null if none fits.
   */
  add(owner: Address | Point, className: string, forms: readonly Annotation[], meaning: MarkRole): Point | null {
    // Overlap a cut line only as a last resort.
    const middle =
      this.addClearOf(this.taken.cuts, owner, className, forms, meaning) ??
      this.addClearOf([], owner, className, forms, meaning);
    if (middle === null && forms.length > 0) this.isCrowded = true;
    return middle;
  }

  /**
   * Adds a server's role. It never stands beside or right below another server's, since the two would read as a phrase, and
   * avoids the picture's last line, where a bold word reads as a heading of the table below. It is left out
   * rather than put on a shore between two islands, or in the way of lost messages. The disc shows the role too.
   */
  addRoleWord(owner: Address, forms: readonly Annotation[], meaning: MarkRole, lostPaths: readonly Box[]): void {
    const { width, height } = this.layout.ring;
    const lastLine = { x: 0, y: height - FONT_SIZE, width, height: FONT_SIZE };
    const obstacles = [...lostPaths, ...this.roleWords.map((box) => expandBox(box, ROLE_WORD_GAP, FONT_SIZE))];

    for (const avoided of [[lastLine, ...obstacles], obstacles]) {
      for (const form of forms) {
        const box = this.findFreeBox(owner, form, this.taken.cuts, avoided);
        if (box === null) continue;
        this.roleWords.push(box);
        this.placeAtOwner(owner, box, 'role-word', form, meaning);
        return;
      }
    }
    if (forms.length > 0) this.isCrowded = true;
  }

  /** Like `add`, but never below a message. */
  addUncovered(owner: Address, className: string, forms: readonly Annotation[], meaning: MarkRole): Point | null {
    for (const cuts of [this.taken.cuts, []]) {
      for (const form of forms) {
        const box = this.findFreeBox(owner, form, cuts, this.glyphs);
        if (box !== null) return this.placeAtOwner(owner, box, className, form, meaning);
      }
    }
    this.isCrowded = true;
    return null;
  }

  /** Like `add`, but the annotation never touches these points of cut lines. */
  addClearOf(
    cuts: readonly Point[],
    owner: Address | Point,
    className: string,
    forms: readonly Annotation[],
    meaning: MarkRole,
  ): Point | null {
    for (const form of forms) {
      const box = this.findFreeBox(owner, form, cuts);
      if (box === null) continue;
      return this.placeAtOwner(owner, box, className, form, meaning);
    }
    return null;
  }

  /** Adds an annotation at exactly this centre, with a line to `connectorEnd` if given. Returns false if it does not fit. */
  addAt(middle: Point, className: string, form: Annotation, meaning: MarkRole, connectorEnd?: Point): boolean {
    const box = boxAround(middle, { width: form.width / 2, height: form.height / 2 });
    const isOnMessage = isOnArrow(box, this.taken) || this.isOnGlyph(box);
    const fits = isAreaFree(box, this.taken) && !isOnMessage && !isOnCut(box, this.taken.cuts);
    if (fits) this.place(box, className, form, meaning, {}, connectorEnd);
    return fits;
  }

  /** Returns whether a tag at this centre covers nothing but its owner. */
  hasRoomForTag(owner: Address, middle: Point, { width, height }: Size): boolean {
    const position = getHostPosition(this.layout, owner);
    const circles = this.taken.circles.filter(({ x, y }) => x !== position.x || y !== position.y);
    const boxes = this.taken.boxes.filter((box) => distanceToBox(position, box) > 0);
    const paper = expandBox(this.taken.paper, 0, -TEXT_OVERHANG);
    const box = boxAround(middle, { width: width / 2, height: height / 2 });
    return isAreaFree(box, { ...this.taken, paper, circles, boxes });
  }

  addTag({ middle, tag }: TagOption, className: string, label: string, meaning: Meaning): void {
    const box = boxAround(middle, { width: tag.width / 2, height: tag.height / 2 });
    const attributes = { 'data-of': meaning.server, role: 'img', 'aria-label': label };
    const connectorEnd = meaning.server === undefined ? undefined : this.findConnectorEnd(meaning.server, box);
    this.place(box, className, tag, meaning, attributes, connectorEnd);
  }

  private isOnGlyph(box: Box): boolean {
    return this.glyphs.some((glyph) => boxesOverlap(glyph, box));
  }

  /** Returns the gap between a box and a client's outline, or a server's circle of this radius. */
  private measureGapToHost(address: Address, box: Box, radius: number): number {
    const { layout } = this;
    const centre = getHostPosition(layout, address);
    if (isClient(address)) return distanceBetweenBoxes(clientBox(centre, layout.ring), box);
    return distanceToBox(centre, box) - radius * layout.ring.scale;
  }

  /** Returns where a connector would reach the owner, or undefined if the annotation is clearly its owner's without one. */
  private findConnectorEnd(owner: Address | Point, box: Box): Point | undefined {
    const { layout } = this;
    // A rival's timer arc counts, since the owner may have none.
    const rivalGaps = [...layout.servers, ...layout.clients]
      .filter((address) => address !== owner)
      .map((address) => this.measureGapToHost(address, box, OUTER_RADIUS));

    if (typeof owner !== 'number') {
      const gaps = [...rivalGaps, ...this.glyphs.map((glyph) => distanceBetweenBoxes(glyph, box))];
      return Math.min(...gaps) < distanceToBox(owner, box) + OWNER_LEAD ? owner : undefined;
    }

    const ownGap = this.measureGapToHost(owner, box, SERVER_RADIUS);
    return Math.min(...rivalGaps) < ownGap + OWNER_LEAD ? getHostPosition(layout, owner) : undefined;
  }

  private placeAtOwner(
    owner: Address | Point,
    box: Box,
    className: string,
    form: Annotation,
    meaning: MarkRole,
  ): Point {
    const attributes = { 'data-of': typeof owner === 'number' ? owner : undefined };
    return this.place(box, className, form, meaning, attributes, this.findConnectorEnd(owner, box));
  }

  private place(
    box: Box,
    className: string,
    { marks }: Annotation,
    meaning: MarkRole,
    attributes: SvgAttributes,
    connectorEnd: Point | undefined,
  ): Point {
    const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    this.taken.boxes.push(expandBox(box, 2, 1));
    const allAttributes = { ...attributes, 'data-has-connector': connectorEnd && 'true' };
    this.marks.push(
      groupAt(middle, marks, { className: `ring-note ${className}`, attributes: allAttributes, meaning }),
    );
    if (connectorEnd !== undefined) this.backdrop.push(drawConnector(box, connectorEnd, meaning));
    return middle;
  }

  private findFreeBox(
    owner: Address | Point,
    { width, height }: Size,
    cuts: readonly Point[],
    avoided: readonly Box[] = [],
  ): Box | null {
    const { layout, taken } = this;
    const isHost = typeof owner === 'number';
    const position = isHost ? getHostPosition(layout, owner) : owner;
    const radius = taken.circles.find(({ x, y }) => x === position.x && y === position.y)?.radius ?? POINT_OWNER_RADIUS;
    const rivals = isHost ? layout.servers.map((address) => getHostPosition(layout, address)) : [];
    const clients = layout.clients
      .filter((client) => isHost && client !== owner)
      .map((client) => expandBox(clientBox(getHostPosition(layout, client), layout.ring), CLIENT_MARGIN, 0));
    const half = { width: width / 2, height: height / 2 };

    // Text looks best directly beside, above or below its owner.
    const outward = (Math.round(getOutwardAngle(layout.ring, position) / (Math.PI / 2)) * Math.PI) / 2;
    const side = (component: number): number => clamp(2 * component, -1, 1);

    let needingConnector: Box | null = null;
    let covered: Box | null = null;
    for (const { further, turn } of CANDIDATE_OFFSETS) {
      const { x, y } = polarToPoint(ORIGIN, 1, outward + turn);
      const preferred = {
        x: position.x + x * (radius + further) + side(x) * half.width,
        y: position.y + y * (radius + further) + side(y) * half.height,
      };
      const box = boxAround(
        clampInsideBounds(preferred, { width: half.width + 2, height: half.height + 2 }, layout.ring),
        half,
      );
      if (!isAreaFree(box, taken) || isOnCut(box, cuts)) continue;
      if (isOnArrow(box, taken) || avoided.some((other) => boxesOverlap(box, other))) continue;
      // Right beside a client, "leader" would read as that client's role.
      if (clients.some((client) => boxesOverlap(box, client))) continue;
      // It must be clearly closer to its owner than to any neighbour.
      const distance = distanceToBox(position, box);
      if (rivals.some((rival) => rival !== position && distanceToBox(rival, box) <= distance + RIVAL_MARGIN)) continue;

      if (this.isOnGlyph(box)) covered ??= box;
      else if (this.findConnectorEnd(owner, box) === undefined) return box;
      else needingConnector ??= box;
    }
    // A word about a host is better partly covered than missing.
    return needingConnector ?? (isHost ? covered : null);
  }
}

/** Draws a line from a box's edge to a point. A host is drawn on top of the part that reaches into it. */
function drawConnector(box: Box, end: Point, meaning: MarkRole): FigureMark {
  const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  const share = Math.min(1, box.width / 2 / Math.abs(end.x - middle.x), box.height / 2 / Math.abs(end.y - middle.y));
  const points = [interpolatePoint(middle, end, share), end];
  return { kind: 'line', points, stroke: 'text-2', thickness: 1.2, className: 'label-connector', meaning };
}

export const STRONG_TEXT = { ink: 'text', isStrong: true } as const;

const FONT_SIZE = FontSize.label;
const LINE_GAP = 2;
/** The position after a comma, except inside a list of names or commands, such as "P3, P4" or "x=1, x=2, +1". */
const PHRASE_BOUNDARY = /(?<=, |，)(?!(?:[A-Z+]\d+|\w+=\w+)(?:,|$))/;
const MAX_STATUS_WIDTH = 120;
const MAX_STATUS_HEIGHT = 2 * (FONT_SIZE + LINE_GAP);

/** Returns variants of a text annotation in order of preference: wrapped ever narrower. */
export function buildTextAnnotationVariants(content: string, style: Partial<TextMark> = {}): Annotation[] {
  if (content === '') return [];
  // A narrow form breaks at a comma if it can, so that "waits for x=1, retry 2" keeps its phrases whole.
  const phrases = content.split(PHRASE_BOUNDARY);
  return [170, 110, 70, 44]
    .map((maxWidth, index) =>
      index === 0 ? wrapWholeWords(content, maxWidth) : phrases.flatMap((phrase) => wrapWholeWords(phrase, maxWidth)),
    )
    .filter((lines) => lines.length <= 4)
    .map((lines) => buildTextLines(lines, style));
}

/** Adds truncated variants, for a name or value whose beginning is better than nothing. */
export function buildTruncatableVariants(content: string, style: Partial<TextMark> = {}): Annotation[] {
  if (content === '') return [];
  const truncated = [14, 7].map((length) => buildTextLines([truncateWithEllipsis(content, length)], style));
  return [...buildTextAnnotationVariants(content, style), ...truncated];
}

export function buildTextLines(lines: readonly string[], style: Partial<TextMark>): Annotation {
  const { size = FONT_SIZE } = style;
  const lineHeight = size + LINE_GAP;
  return {
    width: Math.max(...lines.map((line) => estimateTextWidth(line.trim(), size))),
    height: lines.length * lineHeight,
    marks: lines.map((line, index) => {
      const position = { x: 0, y: (index - (lines.length - 1) / 2) * lineHeight };
      return labelAt(position, line, size, { ink: 'text-2', isStrong: false, hasHalo: true, ...style });
    }),
  };
}

/** Breaks a label after spaces and Chinese punctuation. Unlike `wrapText`, it never splits a word, or a comparison such as "term 1 < 2". */
function wrapWholeWords(content: string, maxWidth: number): string[] {
  const lines: string[] = [];
  for (const word of content.split(/(?<=[ ，：、])(?<![<>] )(?![<>] |\d+ [<>])/)) {
    const longer = `${lines.at(-1)}${word}`;
    if (lines.length > 0 && estimateTextWidth(longer.trim(), FONT_SIZE) <= maxWidth) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/**
 * Attaches a client's status to its box. The side depends on the layout alone, so a status stays there when its words
 * change or messages pass. Where that side is short of space, it leaves out the command before it tries the next.
 */
export function addClientStatus(
  annotations: AnnotationLayout,
  client: ClientMember,
  context: ClusterDrawContext,
): void {
  const { address } = client;
  const { layout } = context;
  const { whole, short, isEssential } = describeClientStatus(client, context);
  const tags = [whole, short]
    .flatMap((status) => buildTextAnnotationVariants(status, { ink: 'text' }))
    .filter(({ width, height }) => width <= MAX_STATUS_WIDTH && height <= MAX_STATUS_HEIGHT)
    .map(toStatusTag);
  if (tags.length === 0) return;

  const hasRoom = ({ middle, tag }: TagOption): boolean => annotations.hasRoomForTag(address, middle, tag);
  const options = rankStatusSides(layout, address).flatMap((side) =>
    tags.flatMap((tag) => listClientTagPositions(layout, address, tag, side).map((middle) => ({ tag, middle }))),
  );
  const isBesideArrows = ({ middle, tag }: TagOption): boolean =>
    !isOnArrow(boxAround(middle, { width: tag.width / 2, height: tag.height / 2 }), annotations.taken);

  let chosen = options.find((option) => hasRoom(option) && isBesideArrows(option));
  if (isEssential === true) chosen ??= options.find(hasRoom);
  if (chosen !== undefined)
    annotations.addTag(chosen, 'client-words', whole, { kind: 'clientStatus', server: address, value: whole });
}

interface ClientStatus {
  readonly whole: string;
  /** Leaves out the command. */
  readonly short: string;
  /** Whether it is shown even if it has to cover an arrow, because nothing else in the picture says it. */
  readonly isEssential?: boolean;
}

/** Describes what a client is waiting for, or else its most recent result. */
function describeClientStatus(client: ClientMember, { texts, hidden }: ClusterDrawContext): ClientStatus {
  const waits = describePendingOperations(client, texts.cluster);
  if (waits !== '') return { whole: waits, short: texts.marks.waiting };

  const last = client.finished.get(client.finished.length - 1);
  if (last === undefined || hidden.commitment) return { whole: '', short: '' };

  const { operation, outcome, result } = last;
  const isSet = operation.kind === 'set';
  const command =
    isSet || operation.kind === 'add' ? formatCommandLabel({ kind: 'client', operation }) : formatOperation(operation);
  const hasResult = outcome === 'ok' && result !== null && !(isSet && result.ok);
  const isEmpty = operation.kind === 'get' && result?.ok === true && result.value === null;
  const answer =
    hasResult && !isEmpty ? formatCommandResult(result, texts) : texts.notes.outcomes[isEmpty ? 'empty' : outcome];
  return {
    whole: command + texts.common.signs.colon + answer,
    short: outcome === 'unknown' ? texts.marks.unknown : answer,
    isEssential: outcome !== 'ok',
  };
}

/** The symbol for an invariant violation. */
export const VIOLATION_OCTAGON: Annotation = {
  width: 22,
  height: 22,
  marks: [
    { kind: 'path', d: 'M-4.1 -10h8.2l5.9 5.9v8.2l-5.9 5.9h-8.2l-5.9 -5.9v-8.2z', fill: 'violation-surface' },
    labelAt(ORIGIN, '!', FontSize.body, { ink: 'on-violation' }),
  ],
};

/** Names a frozen server, or a frozen election timer. If space is short, only a pause symbol remains. */
export function addFrozenAnnotation(
  annotations: AnnotationLayout,
  { address, up, paused, frozen, state }: ClusterHost,
  { texts }: ClusterDrawContext,
): void {
  if (!up || !(paused || (state.kind === 'server' && frozen[ELECTION_TIMER]))) return;
  const words = buildTextAnnotationVariants(
    paused ? texts.common.paused : texts.marks.timerFrozen,
    paused ? STRONG_TEXT : {},
  );
  const symbol = { width: 10, height: 12, marks: [strokedPathMark('M-2.5 -4v8m5 -8v8')] };
  annotations.add(address, 'frozen-word', [...words, symbol], {
    kind: paused ? 'frozen' : 'frozenTimer',
    server: address,
  });
}

/**
 * Shows a server's configuration: `1,2,3`, joint `1,2,3|3,4,5`, or with learners `1,2,3+4`. Dashed until known to be committed.
 * During a joint change, the preferred variant has the entry's name above the members.
 */
export function buildConfigurationBadgeVariants(
  { configuration, configurationIndex, commitIndex, log }: Server,
  context: ClusterDrawContext,
  isCompact: boolean,
): Annotation[] {
  const { name, hidden } = context;
  const label = formatConfigurationLabel(configuration, name).replace('C ', '');
  // Without commas, the servers' digits would read as one number.
  const members = /^[\d|+]+$/.test(label) ? label.replace(/\d(?=\d)/g, '$&,') : label;
  const commitment = configurationIndex <= commitIndex ? 'committed' : 'uncommitted';
  const look = hidden.commitment ? 'neutral' : commitment;

  const phase = nameJointPhase(configuration, log, configurationIndex, context);
  const plain = drawConfigurationBadge([members], look);
  return phase === null || isCompact ? [plain] : [drawConfigurationBadge([phase, members], look), plain];
}

/** The three looks of an entry, without a term. */
const BADGE_STYLES = {
  committed: { fill: 'tint-0' },
  uncommitted: { fill: 'paper', stroke: 'text-2', dash: [3, 2.5] },
  neutral: { fill: 'paper', stroke: 'line-strong' },
} as const;

export function drawConfigurationBadge(lines: readonly string[], look: keyof typeof BADGE_STYLES): Annotation {
  const text = buildTextLines(lines, { ...STRONG_TEXT, size: FontSize.caption, hasHalo: false });
  const box = boxAround(ORIGIN, { width: text.width / 2 + 6, height: text.height / 2 + 2 });
  const outline = { kind: 'rect', ...box, radius: 9, ...BADGE_STYLES[look], className: 'configuration' } as const;
  return { ...box, marks: [outline, ...text.marks] };
}

/** Adds an hourglass with the target of a leadership transfer. */
export function addTransferBadge(annotations: AnnotationLayout, raft: Server, { name }: ClusterDrawContext): void {
  if (raft.role !== 'leader' || raft.transfer === null) return;
  const target = name(raft.transfer.to);
  const width = estimateTextWidth(target, FontSize.label) + 16;
  const hourglass = strokedPathMark(`M${roundToTenth(1 - width / 2)} -7h10l-10 14h10z`, { thickness: 1.5 });
  const marks = [hourglass, labelAt({ x: 8, y: 0 }, target, FontSize.label, { hasHalo: true })];
  annotations.add(raft.id, 'transfer-badge', [{ width, height: 18, marks }], {
    kind: 'transfer',
    server: raft.id,
    to: raft.transfer.to,
  });
}

/** Maximum number of queued writes that get their own bar. */
const MAX_QUEUE_BARS = 4;
export const DISK_ICON_PATH = 'M-7 -6c0 4 14 4 14 0c0 -4 -14 -4 -14 0v12c0 4 14 4 14 0v-12';

/** Shows pending writes: a disk that fills up, a bar for each queued write, and the messages waiting for durability. */
export function addDiskAnnotation(annotations: AnnotationLayout, { address, writes }: ClusterHost): void {
  const [write, ...queued] = writes;
  if (write === undefined) return;

  const bars = queued
    .slice(0, MAX_QUEUE_BARS)
    .map((_, index) => strokedPathMark(`M11 ${7 - 4 * index}h4`, { className: 'disk-queued' }));
  const disk = [strokedPathMark(DISK_ICON_PATH, { thickness: 1.5 }), ...bars];
  const forms: Annotation[] = [{ width: DISK_BADGE_WIDTH, height: 22, marks: disk }];

  const sends = writes.flatMap((pending) => pending.sends);
  if (sends[0] !== undefined) {
    const appearance = withoutLabel(getMessageAppearance(sends[0].message));
    const half = getGlyphHalfSize(appearance).width;
    const count =
      sends.length > 1
        ? [labelAt({ x: -half - 3, y: 0 }, `${sends.length}×`, FontSize.caption, { anchor: 'end' })]
        : [];
    const extraWidth = 2 * half + 24 * count.length;
    const waiting = groupAt({ x: -13 - half, y: 0 }, [...drawMessageGlyph(appearance), ...count]);
    forms.unshift({
      width: DISK_BADGE_WIDTH + extraWidth,
      height: 28,
      marks: [groupAt({ x: extraWidth / 2, y: 0 }, [...disk, waiting])],
    });
  }

  const meaning: Meaning = { kind: 'pendingWrite', server: address };
  for (const form of forms) {
    const middle = annotations.add(address, 'disk-badge', [form], meaning);
    if (middle === null) continue;
    const d = `M${roundToTenth(middle.x + form.width / 2 - DISK_BADGE_WIDTH / 2)} ${roundToTenth(middle.y + 8)}v-${DISK_FILL_SIZE}`;
    const mark = {
      kind: 'path',
      d,
      stroke: 'text-3',
      thickness: DISK_FILL_SIZE,
      className: 'disk-fill',
      meaning,
    } as const;
    annotations.gauges.push({ mark, length: DISK_FILL_SIZE, fractionAt: (_, atUs) => getWriteProgress(write, atUs) });
    return;
  }
}

interface Span {
  readonly startedAtUs: number;
  readonly dueAtUs: number;
}

/** Returns the progress of a disk write, from 0 to 1. */
export function getWriteProgress({ startedAtUs, dueAtUs }: Span, atUs: number): number {
  if (dueAtUs <= startedAtUs) return 1;
  return clamp((atUs - startedAtUs) / (dueAtUs - startedAtUs), 0, 1);
}
