import { type Address, isClient } from '#engine/simulation/types.ts';
import { tellBriefly } from '#story/facts/telling.ts';
import type { StoryRow } from '#story/rows.ts';
import { getLeaderCommit, getReceived, type StoryStep } from '#story/story-step.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { drawLock } from '../logs/log-counts.ts';
import { circleMark, type FigureMark, groupAt, withMeaning } from '../marks/mark.ts';
import { chooseSign, drawLostMessageStub, drawRailArrow, drawStraightArrow, RAIL_HEIGHT } from './arrows.ts';
import { drawLaneEntries, ENTRY_LINE_HEIGHT, findLaneEntries, type LaneEntries } from './graph-entries.ts';
import { getLaneX, type StepMarks, type StoryHandle, type StoryLayout } from './layout.ts';
import { type Arrow, listRowMarks, type RowMarks } from './row-marks.ts';
import { drawTags, getGraphTagStyle, listTags, TAG_HEIGHT, type Tag } from './tags.ts';

/** The lanes of a row in a graph. Each has at most one mark: an election, a commit, new entries, or else an answer. */

const MARK_RADIUS = 9;
const SENDER_RADIUS = 5;
const HANDLE_SIZE = 26;
/** How far a row reaches above and below the line of its marks. That includes the rail, so that rows are even. */
const ROW_EXTENT = { above: RAIL_HEIGHT + 2, below: 15 } as const;
const TAG_GAP = 3;
/** The space between a straight arrow's tip and its receiver's mark, and the least length of such an arrow. */
const TIP_GAP = 1;
const MIN_STRAIGHT_LENGTH = 9;
/** The graph layout scales its signs down, and further in narrow lanes so that they do not touch. */
const MAX_SIGN_SCALE = 0.9;
const FULL_SIZE_LANE_WIDTH = 26;

interface LaneSign {
  readonly server: Address;
  readonly marks: readonly FigureMark[];
  readonly radius: number;
  /** The step that a click on the sign leads to. */
  readonly step: number | undefined;
  /** The step from which the sign is true. */
  readonly since: number;
}

export interface GraphRow {
  readonly signs: readonly LaneSign[];
  readonly entries: readonly LaneEntries[];
  readonly arrows: readonly Arrow[];
  readonly tags: readonly Tag[];
  /** How far the tags stand above the line of the marks. */
  readonly tagRise: number;
  /** The height that the row needs above and below that line. */
  readonly above: number;
  readonly below: number;
}

/** Chooses the marks of a row, and measures them. */
export function planGraphRow(row: StoryRow, layout: StoryLayout, context: StoryTextContext): GraphRow {
  const {
    arrows: listed,
    campaigns,
    commitFaults,
  } = listRowMarks(row, tellBriefly(row, context.timeline), context.timeline);
  const arrows = listed.map(simplifyLateRefusal);
  const signs: LaneSign[] = [];
  const entries: LaneEntries[] = [];

  for (const server of layout.servers) {
    const own = row.steps.filter(({ host }) => host === server);
    const hasDiamond = campaigns.some(({ host }) => host === server);
    const commit = hasDiamond ? undefined : own.findLast((step) => getLeaderCommit(step) !== null);
    const changed = hasDiamond || commit !== undefined ? null : findLaneEntries(context.timeline, own);

    if (commit !== undefined) signs.push(createCommitSign(server, commit));
    else if (changed !== null) entries.push(changed);
    else signs.push(...listAnswerSign(server, own, { arrows, campaigns, commitFaults }));
  }

  const marked = [...signs, ...entries];
  const tags = listTags(row, context).filter((tag) => !isToldByMark(tag, row, marked));
  const hasLine = marked.length > 0 || arrows.some(({ lateSince }) => lateSince === null);
  const tagRise = tags.length > 0 && hasLine ? ROW_EXTENT.above + TAG_GAP + TAG_HEIGHT / 2 : 0;
  const above = tagRise === 0 ? ROW_EXTENT.above : tagRise + TAG_HEIGHT / 2 + TAG_GAP;

  const lines = Math.max(1, ...entries.map((lane) => lane.entries.length));
  const hasReturn = arrows.some(({ isReturn }) => isReturn === true);
  const below = (hasReturn ? ROW_EXTENT.above : ROW_EXTENT.below) + (lines - 1) * ENTRY_LINE_HEIGHT;
  return { signs, entries, arrows, tags, tagRise, above, below };
}

/** Turns a late message that is correctly refused into an ordinary arrow, since its curve would clutter earlier rows. */
function simplifyLateRefusal(arrow: Arrow): Arrow {
  return arrow.outcome === 'refused' && !arrow.isWrong ? { ...arrow, lateSince: null } : arrow;
}

/** Whether a tag can be left out: its step has a mark, or it is a client's request that its lane shows as an entry. */
function isToldByMark(tag: Tag, row: StoryRow, marked: readonly (LaneSign | LaneEntries)[]): boolean {
  const mark = marked.find(({ server }) => server === tag.server);
  if (mark === undefined || row.kind === 'fault') return false;

  const sender = row.steps.filter(({ step }) => step === tag.step).map(getReceived)[0]?.from;
  const isRequest = sender !== undefined && isClient(sender);
  return isRequest ? 'entries' in mark : mark.step === tag.step;
}

function listAnswerSign(server: Address, own: readonly StoryStep[], rowMarks: RowMarks): LaneSign[] {
  const { marks, step, isSender } = chooseSign(server, own, rowMarks, true);
  if (marks.length === 0) return [];
  // A sender's sign leads to a later step, but stands for the request, which has left.
  if (isSender === true) return [{ server, marks, radius: SENDER_RADIUS, step, since: 0 }];
  return [{ server, marks, radius: MARK_RADIUS, step, since: step ?? 0 }];
}

function createCommitSign(server: Address, commit: StoryStep): LaneSign {
  const { differsFromEngine: isWrong, step } = commit;
  const { last: index = 0, log } = getLeaderCommit(commit) ?? {};
  const meaning = {
    kind: 'lock',
    also: isWrong ? 'againstRaft' : undefined,
    index,
    term: log?.termAt(index) ?? 0,
  } as const;
  const disc = circleMark(MARK_RADIUS, { fill: isWrong ? 'violation-surface' : 'text' });
  const lock = drawLock(0, 0, isWrong ? 'on-violation' : 'paper');
  return { server, marks: withMeaning(meaning, [disc, lock]), radius: MARK_RADIUS, step, since: step };
}

/** Draws a planned row with its marks at the height `y`. `networkX` is for tags without a server. */
export function drawGraphRow(
  { signs, entries, arrows, tags, tagRise }: GraphRow,
  y: number,
  networkX: number,
  layout: StoryLayout,
): { readonly parts: readonly StepMarks[]; readonly handles: readonly StoryHandle[] } {
  const { servers, laneWidth } = layout;
  const scale = Math.min(MAX_SIGN_SCALE, (laneWidth + 2) / (FULL_SIZE_LANE_WIDTH + 2));
  const getHalfWidth = (lane: Address): number => {
    if (entries.some(({ server }) => server === lane)) return laneWidth / 2;
    return (signs.find(({ server }) => server === lane)?.radius ?? 0) * scale;
  };

  const drawnEntries = drawLaneEntries(entries, servers.map(getHalfWidth), y, layout);
  const getReach = (lane: Address): number =>
    drawnEntries.find((cell) => cell.servers.includes(lane))?.halfWidth ?? getHalfWidth(lane);
  const drawnSigns = signs.map(({ server, marks, since }) => ({
    step: since,
    marks: [groupAt({ x: getLaneX(layout, server), y }, marks, { scale })],
  }));
  const drawnTags = drawTags(tags, y - tagRise, networkX, layout, getGraphTagStyle(layout));

  const toHandle = (server: Address, step: number): StoryHandle => {
    const width = Math.min(HANDLE_SIZE, laneWidth);
    return {
      kind: 'sign',
      step,
      x: getLaneX(layout, server) - width / 2,
      y: y - HANDLE_SIZE / 2,
      width,
      height: HANDLE_SIZE,
    };
  };
  const losses = arrows.filter(({ outcome, to }) => outcome === 'lost' && getHalfWidth(to) === 0);
  return {
    parts: [
      ...drawArrows(arrows, y, getReach, layout),
      ...drawnEntries,
      ...drawnSigns,
      { step: Math.min(...tags.map(({ step }) => step)), marks: drawnTags.marks },
    ],
    handles: [
      ...drawnTags.handles,
      ...losses.map(({ to, step }) => toHandle(to, step)),
      ...[...signs, ...entries].flatMap(({ server, step }) => (step === undefined ? [] : toHandle(server, step))),
    ],
  };
}

/** Draws the arrows within a row. `getReach` returns half the width of a lane's mark, or 0 if it has none. */
function drawArrows(
  arrows: readonly Arrow[],
  y: number,
  getReach: (lane: Address) => number,
  layout: StoryLayout,
): StepMarks[] {
  const inRow = arrows.filter(({ lateSince }) => lateSince === null);
  const isStub = ({ outcome, to }: Arrow): boolean => outcome === 'lost' && getReach(to) > 0;
  const whole = inRow.filter((arrow) => !isStub(arrow));

  const isUnobstructed = ({ from, to }: Arrow): boolean => {
    const isBetween = (lane: Address): boolean => (lane - from) * (lane - to) < 0;
    const passesMark = layout.servers.some((lane) => isBetween(lane) && getReach(lane) > 0);
    const sharesLine = whole.some((other) => other.from !== from || isBetween(other.to));
    const length = Math.abs(getLaneX(layout, to) - getLaneX(layout, from)) - getReach(from) - getReach(to);
    return !passesMark && !sharesLine && length >= MIN_STRAIGHT_LENGTH;
  };
  const areStraight = whole.every(isUnobstructed);

  const draw = (arrow: Arrow): FigureMark[] => {
    if (isStub(arrow)) return drawLostMessageStub(arrow, y, layout);
    if (!areStraight) return drawRailArrow(arrow, y, layout);

    const { from, to } = arrow;
    const endX = getLaneX(layout, to) - Math.sign(to - from) * (getReach(to) + TIP_GAP);
    return drawStraightArrow(arrow, { x: getLaneX(layout, from), y }, endX);
  };
  return inRow.map((arrow) => ({ step: arrow.step, marks: draw(arrow) }));
}
