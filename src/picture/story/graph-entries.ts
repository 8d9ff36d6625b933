import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { Address } from '#engine/simulation/types.ts';
import { findLoneCommitFault } from '#story/facts/notes.ts';
import { changesLog, compareLogs, type EntrySpan, type StoryStep } from '#story/story-step.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { FontSize } from '../layout/font-size.ts';
import { countDisplayColumns } from '../layout/text-metrics.ts';
import { MONO_LETTER_WIDTH } from '../logs/log-grid.ts';
import { type FigureMark, groupAt, labelAt } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { getLaneX, type StepMarks, type StoryLayout } from './layout.ts';
import { CELL_HEIGHT, listShownLogs } from './logs.ts';

/** The entries that a row of a graph shows in its lanes: only those that the row adds or removes. */

export const ENTRY_LINE_HEIGHT = CELL_HEIGHT + 3;
/** Of a longer span, an ellipsis stands for all but the last entry. */
const MAX_ENTRIES_PER_SPAN = 2;
const LABEL_PADDING = 9;
/** A cell that lacks the room for its padding may give up this much of it. */
const SPARE_PADDING = 5;
const BLANK_WIDTH = 15;
const GAP = 2;
const CELL_RADIUS = 4;

interface ChangedEntry {
  readonly index: number;
  readonly term: number;
  readonly label: string;
  /** A `lost` entry was committed before it was removed. */
  readonly fate: 'committed' | 'uncommitted' | 'removed' | 'lost';
}

export interface LaneEntries {
  readonly server: Address;
  /** The step that has changed the log last. */
  readonly step: number;
  readonly isWrong: boolean;
  /** From the top: the added entries, at which the arrow points, and then the removed ones. */
  readonly entries: readonly ChangedEntry[];
}

/** Returns the entries that `own`, the steps of one server, add and remove. Null if there are none. */
export function findLaneEntries(timeline: Timeline, own: readonly StoryStep[]): LaneEntries | null {
  const change = own.findLast(changesLog);
  const was = getRaftState(own[0]?.before);
  const [shown] = change === undefined ? [] : listShownLogs(timeline, own, true);
  if (change === undefined || was === null || shown === undefined) return null;

  const { server, lostUpTo = 0 } = shown;
  const { removed, added } = compareLogs(was.log, server.log);
  // An entry looks as it did when it was stored, although a later heartbeat of the row may commit it.
  const commitIndex = getRaftState(change.after)?.commitIndex ?? 0;
  const entries = [
    ...listEntries(added, (index) => (index <= commitIndex ? 'committed' : 'uncommitted')),
    ...listEntries(removed, (index) => (index <= lostUpTo ? 'lost' : 'removed')),
  ];
  // A red cell would blame a correct append for the commit that fails to come with it.
  const isWrong = own.some((step) => step.differsFromEngine && findLoneCommitFault(step, timeline) !== 'behind');
  return entries.length === 0 ? null : { server: server.id, step: change.step, isWrong, entries };
}

function listEntries(span: EntrySpan | null, getFate: (index: number) => ChangedEntry['fate']): ChangedEntry[] {
  if (span === null) return [];

  const { log, first, last } = span;
  const isAbridged = last - first >= MAX_ENTRIES_PER_SPAN;
  return [...new Set([first, last])].map((index) => {
    const command = log.entryAt(index)?.command;
    const label = command === undefined || (isAbridged && index === first) ? '…' : formatCommandLabel(command);
    return { index, term: log.termAt(index) ?? 0, label, fate: getFate(index) };
  });
}

function measureLabels({ entries }: LaneEntries): number {
  return Math.max(...entries.map(({ label }) => countDisplayColumns(label))) * MONO_LETTER_WIDTH + LABEL_PADDING;
}

/** Where lanes are narrower than a command, neighbours with the same entries share one cell across their lanes. */
function groupNeighbours(lanes: readonly LaneEntries[], { servers, laneWidth }: StoryLayout): LaneEntries[][] {
  const getKey = ({ entries, isWrong }: LaneEntries): string => JSON.stringify([entries, isWrong]);
  const groups: LaneEntries[][] = [];

  for (const lane of lanes) {
    const previous = groups.at(-1)?.at(-1);
    const isNeighbour = previous !== undefined && servers.indexOf(lane.server) === servers.indexOf(previous.server) + 1;
    const isTooWide = measureLabels(lane) > laneWidth - GAP;
    if (isNeighbour && isTooWide && getKey(previous) === getKey(lane)) groups.at(-1)?.push(lane);
    else groups.push([lane]);
  }
  return groups;
}

/** The entry cells of one server, or of adjacent servers that share them. */
interface DrawnEntries extends StepMarks {
  readonly servers: readonly Address[];
  readonly halfWidth: number;
}

/**
 * Draws the changed entries on their lanes. `y` is the middle of the first entry. `takenHalfWidths` has the reach of
 * each lane's mark, or 0 if it has none.
 */
export function drawLaneEntries(
  lanes: readonly LaneEntries[],
  takenHalfWidths: readonly number[],
  y: number,
  layout: StoryLayout,
): DrawnEntries[] {
  return groupNeighbours(lanes, layout).flatMap((group) => {
    const [first, last] = [group[0], group.at(-1)];
    if (first === undefined || last === undefined) return [];

    const left = getLaneX(layout, first.server);
    const right = getLaneX(layout, last.server);
    const minX = left - getReach(first.server, -1, takenHalfWidths, layout);
    const maxX = right + getReach(last.server, 1, takenHalfWidths, layout);
    const hasLabels = measureLabels(first) - SPARE_PADDING <= maxX - minX;
    const labelWidth = hasLabels ? Math.min(measureLabels(first), maxX - minX) : 0;
    const width = Math.max(right - left + BLANK_WIDTH, labelWidth);
    const x = Math.max(minX, Math.min((left + right - width) / 2, maxX - width));

    const marks = first.entries.map((entry, line) => {
      const top = y - CELL_HEIGHT / 2 + line * ENTRY_LINE_HEIGHT;
      const cell = drawChangedEntry(hasLabels ? entry : { ...entry, label: '' }, width, first.isWrong);
      return groupAt({ x, y: top }, cell, {
        meaning: getMeaning(entry, first),
        attributes: { 'data-look': entry.fate },
      });
    });
    // A shared cell claims that all of its servers have the entry, which is true only after the last of their steps.
    const step = Math.max(...group.map((lane) => lane.step));
    return { step, marks, servers: group.map(({ server }) => server), halfWidth: width / 2 };
  });
}

/** Returns how far a cell may reach from its lane to one side: up to the neighbour's mark, or else up to its line. */
function getReach(server: Address, side: 1 | -1, takenHalfWidths: readonly number[], layout: StoryLayout): number {
  const { servers, laneWidth, lanesLeft, timeRight } = layout;
  const neighbour = takenHalfWidths[servers.indexOf(server) + side];
  if (neighbour === undefined) return laneWidth / 2 + Math.min(2 * GAP, lanesLeft - timeRight - GAP);
  return laneWidth - Math.max(neighbour, GAP) - GAP / 2;
}

/**
 * Draws the cell of an added or removed entry. It is too small for the table's tab, so its edge has the colour of its
 * term.
 */
function drawChangedEntry({ term, label, fate }: ChangedEntry, width: number, isWrong: boolean): FigureMark[] {
  const isErased = fate === 'removed' || fate === 'lost';
  const isCommitted = fate === 'committed' || fate === 'lost';
  const box = { kind: 'rect', x: 0, y: 0, width, height: CELL_HEIGHT, radius: CELL_RADIUS } as const;
  const edge =
    isWrong && !isErased
      ? ({ stroke: 'violation', thickness: 2 } as const)
      : ({ stroke: `edge-${term}`, thickness: 1.3 } as const);
  const middle = { x: width / 2, y: CELL_HEIGHT / 2 };

  const marks: FigureMark[] = [{ ...box, fill: 'paper' }];
  if (isCommitted) marks.push({ ...box, ...edge, fill: `wash-${term}` });
  else marks.push({ ...box, ...edge, dash: [4, 1.5] });

  if (label !== '') {
    const ink = isErased ? 'text-2' : 'text';
    marks.push(
      labelAt(middle, label, FontSize.caption, { ink, isCode: true, isStrong: !isErased, className: 'entry-command' }),
    );
  }
  if (isErased) {
    const points = [0, width].map((x) => ({ x, y: middle.y }));
    marks.push({ kind: 'line', points, stroke: fate === 'lost' ? 'violation' : 'text', thickness: 1.2 });
  }
  return marks;
}

function getMeaning({ index, term, fate }: ChangedEntry, { server, isWrong }: LaneEntries): Meaning {
  if (fate === 'removed') return { kind: 'removedEntry', server, index, term };
  if (fate === 'lost') return { kind: 'removedEntry', also: 'againstRaft', server, index, term };
  return { kind: `${fate}Entry`, also: isWrong ? 'againstRaft' : undefined, server, index, term };
}
