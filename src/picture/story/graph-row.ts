import { type Address, isClient } from '#engine/simulation/types.ts';
import type { StoryRow } from '#story/rows.ts';
import { getLeaderCommit, getReceived, type StoryStep, startsElection, startsPreVote } from '#story/story-step.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { drawLock } from '../logs/log-counts.ts';
import { circleMark, type FigureMark, groupAt, withMeaning } from '../marks/mark.ts';
import { type Arrow, chooseSign, drawArc, getArcHeight, listArrows } from './arrows.ts';
import { drawLaneEntries, ENTRY_LINE_HEIGHT, findLaneEntries, type LaneEntries } from './graph-entries.ts';
import { getLaneX, type StepMarks, type StoryHandle, type StoryLayout } from './layout.ts';
import { drawTags, listTags, TAG_HEIGHT, type Tag } from './tags.ts';

/** The lanes of a row in a graph. Each has at most one mark: an election, a commit, new entries, or else an answer. */

const MARK_RADIUS = 9;
const SENDER_RADIUS = 5;
const HANDLE_SIZE = 26;
/** The space above and below a row's marks. */
const PADDING = 5;
/** In narrower lanes the signs shrink, so that they do not touch. */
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
  const arrows = listArrows(row);
  const signs: LaneSign[] = [];
  const entries: LaneEntries[] = [];

  for (const server of layout.servers) {
    const own = row.steps.filter(({ host }) => host === server);
    const campaigns = own.some((step) => startsElection(step) || startsPreVote(step));
    const commit = campaigns ? undefined : own.findLast((step) => getLeaderCommit(step) !== null);
    const changed = campaigns || commit !== undefined ? null : findLaneEntries(context.timeline, own);

    if (commit !== undefined) signs.push(createCommitSign(server, commit));
    else if (changed !== null) entries.push(changed);
    else signs.push(...listAnswerSign(server, own, arrows));
  }

  const marked = [...signs, ...entries];
  const tags = listTags(row, context).filter((tag) => !isToldByMark(tag, row, marked));
  const arcs = arrows.filter(({ lateSince }) => lateSince === null);
  const getArcsHeight = (isReturn: boolean): number =>
    Math.max(0, ...arcs.filter((arc) => (arc.isReturn === true) === isReturn).map((arc) => getArcHeight(arc, layout)));

  const marksTop = Math.max(MARK_RADIUS, getArcsHeight(false));
  const lines = Math.max(1, ...entries.map((lane) => lane.entries.length));
  const marksBottom = Math.max(MARK_RADIUS + (lines - 1) * ENTRY_LINE_HEIGHT, getArcsHeight(true));
  const hasTagLine = tags.length > 0 && marked.length + arcs.length > 0;
  const tagRise = hasTagLine ? marksTop + PADDING + TAG_HEIGHT / 2 : 0;
  const above = Math.max(marksTop, tagRise + TAG_HEIGHT / 2) + PADDING;
  return { signs, entries, arrows, tags, tagRise, above, below: marksBottom + PADDING + 1 };
}

/** A tag is left out if its step has a mark, or if it is a client's request that its lane shows as an entry. */
function isToldByMark(tag: Tag, row: StoryRow, marked: readonly (LaneSign | LaneEntries)[]): boolean {
  const mark = marked.find(({ server }) => server === tag.server);
  if (mark === undefined || row.kind === 'fault') return false;

  const sender = row.steps.filter(({ step }) => step === tag.step).map(getReceived)[0]?.from;
  const isRequest = sender !== undefined && isClient(sender);
  return isRequest ? 'entries' in mark : mark.step === tag.step;
}

function listAnswerSign(server: Address, own: readonly StoryStep[], arrows: readonly Arrow[]): LaneSign[] {
  const { marks, step, isSender } = chooseSign(server, own, arrows, true);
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
  const scale = Math.min(1, (laneWidth + 2) / (FULL_SIZE_LANE_WIDTH + 2));
  const getHalfWidth = (lane: Address): number => {
    if (entries.some(({ server }) => server === lane)) return laneWidth / 2;
    return (signs.find(({ server }) => server === lane)?.radius ?? 0) * scale;
  };

  const arcs = arrows
    .filter(({ lateSince }) => lateSince === null)
    .map((arrow) => ({ step: arrow.step, marks: drawArc(arrow, y, getHalfWidth(arrow.to) > 0, layout) }));
  const drawnSigns = signs.map(({ server, marks, since }) => ({
    step: since,
    marks: [groupAt({ x: getLaneX(layout, server), y }, marks, { scale })],
  }));
  const drawnTags = drawTags(tags, y - tagRise, networkX, layout);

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
      ...arcs,
      ...drawLaneEntries(entries, servers.map(getHalfWidth), y, layout),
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
