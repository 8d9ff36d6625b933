import { type ClusterEnvelope, type ClusterSpec, isClientOrder } from '#engine/cluster/types.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import { type ClientCall, compareBySending, listEndedCalls, listWaitingCalls } from '#story/commands/calls.ts';
import { findRequestOutcomes } from '#story/commands/outcome.ts';
import { isMessageOf } from '#story/commands/tracker.ts';
import { formatRequestLabel } from '#texts/describe/story/requests.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { FontSize } from '../layout/font-size.ts';
import type { FigureMark } from '../marks/mark.ts';
import { type RequestInput, type RequestRow, toRequestRow } from '../requests/request-row.ts';
import { MAX_REQUEST_ROWS } from '../requests/row-count.ts';
import {
  type DrawnRequest,
  drawChip,
  drawInterval,
  drawMissedJoin,
  drawWords,
  measureChip,
  measureWords,
} from '../requests/row-marks.ts';
import { getLaneY, getTimeAtFraction, type SpaceTimeGeometry, TRACK_HEIGHT, timeToX } from './layout.ts';

/**
 * In a space-time diagram, a client's lane is a few tracks of requests. A request gets its track from the whole range that
 * is drawn, so that it stays there while the cursor moves. What its row shows depends on the cursor alone.
 */

export interface PlacedRequest extends Pick<ClientCall, 'client' | 'request' | 'sentStep'> {
  readonly y: number;
  /** From the left edge of its chip to the end of its interval. */
  readonly left: number;
  readonly right: number;
}

const MAX_PLACED_REQUESTS = 40;
const CHIP_GAP = 4;
const LABEL_GAP = 6;
/** The room that a request would like to have free for its words. */
const LABEL_ROOM = { ordinary: 45, troubled: 220 };

/** Returns how many tracks a lane can use. It depends on no moment, so that the lanes never move. */
export function countWantedTracks({ actions }: ClusterSpec, client: Address): number {
  let count = 0;
  for (const { action, place } of isClient(client) ? actions : []) {
    if (action.do === 'tell' && action.address === client && isClientOrder(action.order))
      count += 'repeat' in place ? MAX_REQUEST_ROWS : 1;
    if (count >= MAX_REQUEST_ROWS) return MAX_REQUEST_ROWS;
  }
  return count;
}

/** Gives a track to each request in the window that one has room for. Those that have gone wrong choose first. */
export function placeRequests(timeline: Timeline, lastStep: number, geometry: SpaceTimeGeometry): PlacedRequest[] {
  const { index, violations, staleReads } = timeline;
  const world = timeline.worldAt(lastStep);
  const [fromUs, untilUs] = [getTimeAtFraction(geometry, 0), getTimeAtFraction(geometry, 1)];
  const ended = listEndedCalls(world, (call) => call.finishedAtUs >= fromUs && call.startedAtUs <= untilUs);
  const calls = [...ended, ...listWaitingCalls(world).filter(({ sentStep }) => index.atUs(sentStep) <= untilUs)];

  const wrongSteps = new Set([...violations, ...staleReads].map(({ step }) => step));
  const getUrgency = ({ finished }: ClientCall): number => {
    if (finished === null) return 1;
    if (wrongSteps.has(finished.finishedStep)) return 3;
    return finished.outcome !== 'ok' || finished.retries > 0 ? 2 : 0;
  };
  calls.sort((a, b) => getUrgency(b) - getUrgency(a) || compareBySending(a, b));

  const placed: (PlacedRequest & { readonly labelEnd: number })[] = [];
  for (const call of calls) {
    const { client, request, sentStep, operation, finished } = call;
    const chipWidth = measureChip({ label: formatRequestLabel(operation) });
    const left = Math.max(geometry.left, timeToX(geometry, index.atUs(sentStep)) - CHIP_GAP - chipWidth);
    const right = Math.max(left + chipWidth, timeToX(geometry, index.atUs(finished?.finishedStep ?? lastStep)));
    const labelEnd = right + LABEL_ROOM[getUrgency(call) > 0 ? 'troubled' : 'ordinary'];

    const tracks = listTrackYs(geometry, client);
    const listNeighbours = (y: number) => placed.filter((other) => other.y === y);
    const y =
      tracks.find((track) => listNeighbours(track).every((other) => other.labelEnd < left || labelEnd < other.left)) ??
      tracks.find((track) =>
        listNeighbours(track).every((other) => other.right + CHIP_GAP < left || right + CHIP_GAP < other.left),
      );
    if (y !== undefined) placed.push({ client, request, sentStep, y, left, right, labelEnd });
    if (placed.length === MAX_PLACED_REQUESTS) break;
  }
  return placed.sort(compareBySending);
}

/** Returns the y of each of a client's tracks, from the lane's own upwards. */
function listTrackYs(geometry: SpaceTimeGeometry, client: Address): number[] {
  const lane = geometry.addresses.indexOf(client);
  const extra = geometry.extraTracks[lane] ?? 0;
  const length = lane < 0 ? 0 : extra + 1;
  return Array.from({ length }, (_, track) => getLaneY(geometry, client) - track * TRACK_HEIGHT);
}

/** Returns the y at which a message leaves or reaches the row of its request, or undefined if it belongs to none. */
export function findRequestY(placed: readonly PlacedRequest[], envelope: ClusterEnvelope): number | undefined {
  if (!isClient(envelope.from) && !isClient(envelope.to)) return undefined;
  return placed.find((request) => isMessageOf(request, envelope))?.y;
}

/** Draws the placed requests as they are at `input.step`. Those that are sent later are left out. */
export function drawRequestLanes(
  input: RequestInput,
  geometry: SpaceTimeGeometry,
  placed: readonly PlacedRequest[],
): DrawnRequest[] {
  const axis = { toX: (atUs: number) => timeToX(geometry, atUs), left: geometry.left, right: geometry.right };
  const outcomes = findRequestOutcomes(
    input.timeline,
    placed.map(({ sentStep }) => sentStep),
    input.step,
  );
  const rows = new Map(outcomes.map((outcome) => [outcome.sentStep, toRequestRow(outcome, input)]));
  /** For each track, where the words that were written last end. */
  const labelEnds = new Map<number, number>();

  return placed.flatMap(({ sentStep, y, left }): DrawnRequest[] => {
    const row = rows.get(sentStep);
    if (row === undefined) return [];

    const { interval } = row;
    const chipEnd = left + measureChip(row);
    const untilX = Math.min(geometry.right, axis.toX(interval.untilUs));
    const nextLeft = placed.find((other) => other.y === y && other.left > left)?.left ?? geometry.right;
    const erasedEnd = interval.erasedUs === null ? 0 : Math.max(untilX + 8, axis.toX(interval.erasedUs)) + 4;
    const endX = Math.min(nextLeft, Math.max(chipEnd, untilX, erasedEnd < nextLeft ? erasedEnd : 0));

    const marks = drawInterval(
      row,
      { ...axis, left: Math.min(chipEnd + CHIP_GAP, Math.max(left, axis.toX(interval.fromUs))), right: nextLeft },
      y,
    );
    const missed = placed.find((other) => other.sentStep === interval.missedStep);
    if (missed !== undefined)
      marks.unshift(drawMissedJoin({ x: missed.right, y: missed.y }, { x: axis.toX(interval.fromUs), y }));
    marks.push(...drawChip(row, { x: left, y }));

    const label = placeLabel(row, input, [
      { from: endX, until: nextLeft },
      { from: chipEnd + CHIP_GAP, until: untilX, isRightAligned: true },
      { from: labelEnds.get(y) ?? geometry.left, until: left, isRightAligned: true },
    ]);
    if (label !== null) marks.push(drawLabel(label, row, y));

    const from = Math.min(left, label?.from ?? left);
    const until = Math.max(endX, label?.until ?? 0);
    labelEnds.set(y, until);
    return [
      { row, marks, box: { x: from - 2, y: y - TRACK_HEIGHT / 2, width: until - from + 4, height: TRACK_HEIGHT } },
    ];
  });
}

/** A stretch of a track. */
interface Stretch {
  readonly from: number;
  readonly until: number;
  readonly isRightAligned?: boolean;
}

type Label = Stretch & { readonly text: string };

/** Returns the longest wording that fits into one of the free stretches. */
function placeLabel(row: RequestRow, { texts }: RequestInput, stretches: readonly Stretch[]): Label | null {
  const join = (belief: string, fact: string): string => belief + texts.common.signs.saying + fact;
  const isTroubled = row.factTone === 'strong' || row.factTone === 'harm';
  let wordings = [
    ...row.facts.map((fact) => join(row.shortBelief, fact)),
    ...(isTroubled ? row.facts : []),
    row.shortBelief,
  ];
  if (row.isAsTold) wordings = [row.answer];

  for (const text of wordings.filter((wording) => wording !== '')) {
    const width = measureWords(text, FontSize.caption) + 2 * LABEL_GAP;
    const stretch = stretches.find(({ from, until }) => until - from >= width);
    if (stretch === undefined) continue;
    const from = stretch.isRightAligned === true ? stretch.until - width : stretch.from;
    return { ...stretch, text, from, until: from + width };
  }
  return null;
}

function drawLabel({ text, from, until, isRightAligned = false }: Label, row: RequestRow, y: number): FigureMark {
  const x = isRightAligned ? until - LABEL_GAP : from + LABEL_GAP;
  const words = drawWords(text, row.factTone, { x, y }, FontSize.caption);
  const meaning = { kind: 'told', also: row.isAsTold ? undefined : 'inFact' } as const;
  return { ...words, anchor: isRightAligned ? 'end' : 'start', hasHalo: true, meaning };
}
