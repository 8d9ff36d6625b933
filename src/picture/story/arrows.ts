import { getRaftState } from '#engine/cluster/hosts.ts';
import type { Address } from '#engine/simulation/types.ts';
import { missesWin } from '#story/facts/notes.ts';
import { isSignificant } from '#story/significance.ts';
import { type StoryStep, startsElection } from '#story/story-step.ts';
import { FontSize } from '../layout/font-size.ts';
import type { Box, Point } from '../layout/point.ts';
import {
  type ColourToken,
  circleMark,
  type FigureMark,
  type GroupMark,
  groupAt,
  labelAt,
  roundToTenth,
  strokedPathMark,
  withMeaning,
} from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { getLaneX, type Handled, type StoryHandle, type StoryLayout } from './layout.ts';
import type { Arrow, RowMarks } from './row-marks.ts';

const RADIUS = 9;
const RETURN_DIP = 13;
const DIAMOND_RADIUS = 13;

function getRise({ from, to }: Arrow, { servers }: StoryLayout): number {
  return 8 + 4 * Math.min(6, Math.abs(servers.indexOf(from) - servers.indexOf(to)));
}

/** Returns how far the marks of a row reach above its line. */
export function getHeadroom(arrows: readonly Arrow[], layout: StoryLayout): number {
  return arrows.reduce((highest, arrow) => Math.max(highest, 0.75 * getRise(arrow, layout) + 3), DIAMOND_RADIUS);
}

function formatPoints(...points: readonly Point[]): string {
  return points.map(({ x, y }) => `${roundToTenth(x)} ${roundToTenth(y)}`).join(' ');
}

/** Returns the x at which an arrow ends. A lost message ends before its lane. */
function getEndX({ from, to, outcome }: Arrow, layout: StoryLayout): number {
  const x = getLaneX(layout, to);
  return x - Math.sign(x - getLaneX(layout, from)) * (RADIUS + (outcome === 'lost' ? 8 : 1));
}

/** Draws an arrow of a flat fan. A lost message ends in a cross. */
export function drawArrow(arrow: Arrow, y: number, layout: StoryLayout): FigureMark[] {
  const from = getLaneX(layout, arrow.from);
  const to = getLaneX(layout, arrow.to);
  const sign = Math.sign(to - from);
  const isLost = arrow.outcome === 'lost';
  const side = arrow.isReturn === true ? -1 : 1;
  const top = arrow.isReturn === true ? y + RETURN_DIP : y - getRise(arrow, layout);
  const end = { x: getEndX(arrow, layout), y: y - 3 * side };
  const bend = Math.min(24, Math.abs(end.x - from) / 3);
  const curve = formatPoints({ x: from + sign * bend, y: top }, { x: end.x - sign * 1.5 * bend, y: top }, end);
  const d = `M${formatPoints({ x: from, y })}C${curve}`;
  const marks = isLost ? drawLostMessagePath(d, end) : drawRequestPath(d, end, side * (sign > 0 ? 22 : 158));
  return withMeaning({ kind: isLost ? 'lost' : 'arrow', from: arrow.from, to: arrow.to }, marks);
}

/** The rail is the horizontal line above a row's marks that a sender's arrows share. This is its offset from them. */
export const RAIL_HEIGHT = 15;
/** The vertical offset from a mark's centre at which an arrow ends. */
const MARK_EDGE = 9;
/** The width of the curve between a mark and the rail. */
const RAIL_RAMP = 13;
const STUB_DROP = 12;
const MAX_STUB_LANE_WIDTH = 36;
const GRAPH_LINE = { kind: 'path', stroke: 'text-2', thickness: 1 } as const;
const GRAPH_HEAD_SCALE = 0.7;

/** Draws an arrow along a row's line, from `start` to `endX`. A lost message ends in a cross. */
export function drawStraightArrow(arrow: Arrow, start: Point, endX: number): FigureMark[] {
  const end = { x: endX, y: start.y };
  return drawGraphArrow(arrow, `M${formatPoints(start)}L${formatPoints(end)}`, end, endX > start.x ? 0 : 180);
}

/**
 * Draws an arrow that passes over the marks in between, so that a broadcast does not look like a relay. A sender's arrows
 * share one rail, and each leaves it at its receiver. A lost message ends in a cross on its receiver's lane.
 */
export function drawRailArrow(arrow: Arrow, y: number, layout: StoryLayout): FigureMark[] {
  const from = getLaneX(layout, arrow.from);
  const to = getLaneX(layout, arrow.to);
  const sign = Math.sign(to - from);
  const side = arrow.isReturn === true ? 1 : -1;
  const railY = y + side * RAIL_HEIGHT;
  const ramp = sign * Math.min(RAIL_RAMP, layout.laneWidth / 2);

  const start = { x: from, y };
  const onRail = `M${formatPoints(start)}Q${formatPoints({ x: from + ramp / 3, y: railY }, { x: from + ramp, y: railY })}`;
  const end = arrow.outcome === 'lost' ? { x: to, y } : { x: to - sign * 2, y: y + side * MARK_EDGE };
  const offRail = `L${formatPoints({ x: to - ramp, y: railY })}Q${formatPoints({ x: to - ramp / 2, y: railY }, end)}`;
  return drawGraphArrow(arrow, onRail + offRail, end, side * (sign > 0 ? -45 : -135));
}

/** Draws a lost message whose receiver's lane is taken, as a stub with a cross below its sender's mark. */
export function drawLostMessageStub({ from, to }: Arrow, y: number, layout: StoryLayout): FigureMark[] {
  const x = getLaneX(layout, from);
  const end = { x: x + (Math.sign(to - from) * Math.min(layout.laneWidth, MAX_STUB_LANE_WIDTH)) / 2, y: y + STUB_DROP };
  const marks = drawLostMessagePath(`M${formatPoints({ x, y })}L${formatPoints(end)}`, end, GRAPH_HEAD_SCALE);
  return withMeaning({ kind: 'lost', from, to }, marks);
}

function drawGraphArrow({ outcome, from, to }: Arrow, d: string, end: Point, turn: number): FigureMark[] {
  if (outcome === 'lost') return withMeaning({ kind: 'lost', from, to }, drawLostMessagePath(d, end));

  const head = { ...drawHead(end, turn, 'text-2'), scale: GRAPH_HEAD_SCALE };
  return withMeaning({ kind: 'arrow', from, to }, [{ ...GRAPH_LINE, d }, head]);
}

const ARROW_LINE = { kind: 'path', stroke: 'text-2', thickness: 1.2 } as const;

/** Draws a request's arrow along a path. `turn` is the direction of the arrowhead, in degrees. */
export function drawRequestPath(d: string, end: Point, turn: number): FigureMark[] {
  return [{ ...ARROW_LINE, d }, drawHead(end, turn, 'text-2')];
}

export function drawLostMessagePath(d: string, end: Point, scale?: number): FigureMark[] {
  return [
    { ...ARROW_LINE, d, dash: [3, 3] },
    groupAt(end, [strokedPathMark('M-4 -4L4 4M4 -4L-4 4', { thickness: 2 })], scale === undefined ? {} : { scale }),
  ];
}

/** Draws a late message as a curve from where it was sent. */
export function drawLateArrow(arrow: Arrow, sentY: number, y: number, layout: StoryLayout): FigureMark[] {
  const start = { x: getLaneX(layout, arrow.from), y: sentY };
  const to = getLaneX(layout, arrow.to);
  const sign = Math.sign(to - start.x);
  const end = { x: to - sign * (RADIUS + 1), y };
  const between = to - (sign * layout.laneWidth) / 2;
  const reach = sign * layout.laneWidth * 0.3;
  const d = `M${formatPoints(start)}C${formatPoints({ x: between + reach, y: sentY }, { x: between - reach, y }, end)}`;
  // A late message that is rightly refused changes nothing, so it must not draw the eye.
  const ink = arrow.outcome === 'refused' && !arrow.isWrong ? 'line-strong' : 'accent';
  return withMeaning({ kind: 'lateArrow', from: arrow.from, to: arrow.to }, drawLateMessagePath(d, start, end, ink));
}

export function drawLateMessagePath(d: string, start: Point, end: Point, ink: 'accent' | 'line-strong'): FigureMark[] {
  return [
    { kind: 'path', d, stroke: ink, thickness: ink === 'accent' ? 1.8 : 1 },
    { kind: 'circle', ...start, radius: 4, fill: ink },
    drawHead(end, end.x > start.x ? 0 : 180, ink),
  ];
}

function drawHead(tip: Point, turn: number, fill: ColourToken): GroupMark {
  return groupAt(tip, [{ kind: 'path', d: 'M0 0L-8 -3.2L-8 3.2Z', fill }], { turn });
}

const SIGNS = { accepted: 'M-4 0L-1 3.2L4.2 -3', refused: 'M-3.3 -3.3L3.3 3.3M3.3 -3.3L-3.3 3.3' } as const;
const EXCLAMATION = 'M0 -4.5V1M0 4.3V4.5';

/**
 * Draws one sign on each lane that takes part: a diamond where an election starts, the outcome at each receiver, and a
 * dot at the sender. A server that goes against Raft is red.
 */
export function drawSigns(steps: readonly StoryStep[], rowMarks: RowMarks, y: number, layout: StoryLayout): Handled {
  const signs = layout.servers.map((server) => ({
    x: getLaneX(layout, server),
    ...chooseSign(
      server,
      steps.filter(({ host }) => host === server),
      rowMarks,
    ),
  }));
  const toHandle = (x: number, step: number): StoryHandle => ({ kind: 'sign', step, ...getBoxAround({ x, y }) });
  const losses = rowMarks.arrows.filter(({ outcome }) => outcome === 'lost');
  return {
    marks: signs.flatMap(({ x, marks }) => (marks.length === 0 ? [] : groupAt({ x, y }, marks))),
    handles: [
      ...losses.map((arrow) => toHandle(getEndX(arrow, layout), arrow.step)),
      ...signs.flatMap(({ x, step }) => (step === undefined ? [] : toHandle(x, step))),
    ],
  };
}

function getBoxAround({ x, y }: Point): Box {
  return { x: x - DIAMOND_RADIUS, y: y - DIAMOND_RADIUS, width: 2 * DIAMOND_RADIUS, height: 2 * DIAMOND_RADIUS };
}

/** Returns the sign of a server with its own steps, and the step that the sign stands for. */
export function chooseSign(
  server: Address,
  own: readonly StoryStep[],
  { arrows, campaigns, commitFaults }: RowMarks,
  isSmall = false,
): { readonly marks: readonly FigureMark[]; readonly step?: number; readonly isSender?: boolean } {
  const wrong = own.find(({ differsFromEngine }) => differsFromEngine);
  const isWrong = wrong !== undefined;

  const start = campaigns.find(({ host }) => host === server);
  if (start !== undefined) {
    // For a missed win, a red diamond would blame the start of the election or a later win.
    const isBlamed = own.some((step) => step.differsFromEngine && !missesWin(step));
    return { marks: drawElectionStart(server, start, { isWrong: isBlamed, isSmall }), step: (wrong ?? start).step };
  }
  const arrival = arrows.findLast(({ to, outcome }) => to === server && outcome !== 'lost');
  // A red tick would blame the answer.
  const isOnlyCommitWrong = isWrong && own.every((step) => !step.differsFromEngine || commitFaults.includes(step.step));
  if (arrival !== undefined && !isOnlyCommitWrong)
    return { marks: drawArrival(arrival, isWrong), step: (wrong ?? arrival).step };
  if (isWrong)
    return {
      marks: withMeaning({ kind: 'againstRaft', server }, drawRequestOutcome('unanswered', true)),
      step: wrong.step,
    };

  const sends = arrows.some(
    ({ from, outcome, lateSince }) => from === server && (lateSince === null || outcome === 'lost'),
  );
  // The sender's own step in a row is the one in which it acts on the replies.
  const result = own.findLast(isSignificant) ?? own.at(-1);
  if (!sends) return { marks: [] };
  return {
    marks: withMeaning({ kind: 'sender', server }, [drawSenderDot()]),
    isSender: true,
    ...(result && { step: result.step }),
  };
}

export function drawSenderDot(): FigureMark {
  return circleMark(6, { fill: 'text', stroke: 'paper', thickness: 2 });
}

function drawArrival({ outcome, from, to }: Arrow, isWrong: boolean): FigureMark[] {
  const also = isWrong ? 'againstRaft' : undefined;
  return withMeaning({ kind: outcome, also, from, to }, drawRequestOutcome(outcome, isWrong));
}

function drawElectionStart(server: Address, start: StoryStep, look: Omit<DiamondLook, 'isReal'>): FigureMark[] {
  const isReal = startsElection(start);
  const term = (getRaftState(start.after)?.currentTerm ?? 0) + (isReal ? 0 : 1);
  const also = look.isWrong ? 'againstRaft' : undefined;
  const meaning: Meaning = { kind: isReal ? 'election' : 'preElection', also, server, term };
  return withMeaning(meaning, drawElectionDiamond(term, { ...look, isReal }));
}

interface DiamondLook {
  readonly isReal: boolean;
  readonly isWrong: boolean;
  /** A small diamond has no number, which between entries could be taken for an index. The sentence names the term. */
  readonly isSmall?: boolean;
}

/** Draws the diamond of an election. That of a pre-vote is pale, because nobody is in that term yet. */
export function drawElectionDiamond(term: number, { isReal, isWrong, isSmall = false }: DiamondLook): FigureMark[] {
  const radius = isSmall ? RADIUS + 1 : DIAMOND_RADIUS;
  const half = isSmall ? radius : radius + 3 * (String(term).length - 1);
  const d = `M0 ${-radius}L${half} 0L0 ${radius}L${-half} 0Z`;
  const outline = isWrong ? ({ stroke: 'violation', thickness: 2.5 } as const) : ({ stroke: 'text' } as const);
  const diamond: FigureMark = { kind: 'path', d, fill: isReal ? `term-${term}` : `tint-${term}`, ...outline };
  if (isSmall) return [diamond];
  return [
    diamond,
    labelAt({ x: 0, y: 0 }, String(term), FontSize.caption, { ink: isReal ? `on-term-${term}` : 'text' }),
  ];
}

export function drawRequestOutcome(outcome: Arrow['outcome'], isWrong: boolean): FigureMark[] {
  const sign = outcome === 'accepted' || outcome === 'refused' ? SIGNS[outcome] : isWrong ? EXCLAMATION : null;
  const disc = isWrong
    ? ({ fill: 'violation-surface' } as const)
    : ({ fill: 'paper', stroke: 'text', thickness: 1.3 } as const);
  if (sign === null) return [circleMark(RADIUS - 2, disc)];
  return [
    circleMark(RADIUS, disc),
    strokedPathMark(sign, { stroke: isWrong ? 'on-violation' : 'text', thickness: 1.8 }),
  ];
}
