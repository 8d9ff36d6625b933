import { groupBy } from '../../base/arrays.ts';
import { formatCommandLabel } from '../../engine/cluster/command-text.ts';
import type { Log } from '../../raft/log.ts';
import type { Server } from '../../raft/server.ts';
import { findCommittedPart } from '../../run/story/reasons.ts';
import {
  changesLog,
  compareLogs,
  type EntrySpan,
  getLeaderCommit,
  getRaftState,
  type StoryStep,
} from '../../run/story/story-step.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { drawEntryCell, type EntryLook } from '../figure/entry-cell.ts';
import { drawLock } from '../figure/log-counts.ts';
import { type FigureMark, groupAt } from '../figure/mark.ts';
import { captionAt } from '../figure/subject.ts';
import { getLaneX, type StoryLayout } from './layout.ts';

/** A server's log as a row shows it. */
export interface ShownLog {
  /** The server after its last step in the row. */
  readonly server: Server;
  readonly removed?: EntrySpan | null;
  /** The last removed index that had been committed, or 0. */
  readonly lostUpTo?: number;
  /** The entry that the row has committed. The lock is red if that was against Raft. */
  readonly lock?: { readonly index: number; readonly isWrong: boolean };
}

/** Returns the logs that these steps change or commit in. */
export function listShownLogs(timeline: Timeline, steps: readonly StoryStep[]): ShownLog[] {
  const logs = groupBy(steps, ({ host }) => host).flatMap((own): ShownLog[] => {
    const was = getRaftState(own[0].before);
    const server = getRaftState(own.at(-1)?.after);
    if (was === null || server === null || !own.some((step) => changesLog(step) || getLeaderCommit(step) !== null))
      return [];
    const { removed } = compareLogs(was.log, server.log);
    const change = own.find(changesLog);
    const lost =
      removed !== null && change?.after?.up === true ? findCommittedPart(timeline, change.step, removed) : null;
    return [{ server, removed, lostUpTo: lost?.last ?? 0 }];
  });
  return addLock(logs, timeline, steps);
}

/** The lock marks the last committed entry, whether a server knows of the commit or not. One log shows it. */
function addLock(logs: readonly ShownLog[], { commitments, spec }: Timeline, steps: readonly StoryStep[]): ShownLog[] {
  const last = steps.reduce((latest, step) => (step.step > latest.step ? step : latest));
  const point = logs.length === 0 ? null : commitments.getActualCommitPoint(spec, last);
  const commit = steps.findLast((step) => getLeaderCommit(step) !== null);
  const isNew = (commitments.at((steps[0]?.step ?? 1) - 1)?.index ?? 0) < (point?.index ?? 0);
  const index = (commit && getLeaderCommit(commit)?.last) ?? (isNew ? point?.index : undefined);
  if (index === undefined) return [...logs];
  const hasEntry = ({ server }: ShownLog): boolean =>
    commit === undefined ? server.log.termAt(index) === point?.log.termAt(index) : server.id === commit.host;
  const holder = logs.find(hasEntry);
  const lock = { index, isWrong: commit?.isDeviation === true };
  return logs.map((log) => (log === holder ? { ...log, lock } : log));
}

const CELL_HEIGHT = 18;
const LINE_HEIGHT = CELL_HEIGHT + 2;
const INDEX_HEIGHT = 13;
const LOCK_HEIGHT = 14;

/** A drawing and the height that it takes. */
export interface Block {
  readonly marks: readonly FigureMark[];
  readonly height: number;
}

/** Draws logs side by side, each centred on its lane. A log that does not start at index 1 has indexes above it. */
export function drawLogs(logs: readonly ShownLog[], top: number, layout: StoryLayout): Block {
  const windows = logs
    .map((log) => ({ log, ...chooseWindow(log, layout.cells) }))
    .filter(({ first, last }) => last >= first);
  const indexHeight = windows.some(({ first }) => first > 1) ? INDEX_HEIGHT : 0;
  const drawn = windows.map(({ log, first, last }) =>
    drawLog(log, first, last, top + indexHeight, indexHeight > 0, layout),
  );
  const height = drawn.reduce((highest, block) => Math.max(highest, block.height + indexHeight), 0);
  return { marks: drawn.flatMap(({ marks }) => marks), height };
}

/** Shows the end of a long log, and at least the first removed entry behind it. A snapshot takes one cell. */
function chooseWindow(
  { server: { log }, removed }: ShownLog,
  cells: number,
): { readonly first: number; readonly last: number } {
  const start = Math.max(1, log.baseIndex);
  const lastRemoved = removed ? Math.min(removed.last, Math.max(removed.first, start + cells - 1)) : 0;
  const last = Math.max(log.lastIndex, lastRemoved);
  return { first: Math.max(start, last - cells + 1), last };
}

function drawLog(
  shown: ShownLog,
  first: number,
  last: number,
  top: number,
  hasIndexes: boolean,
  layout: StoryLayout,
): Block {
  const { server, removed, lostUpTo = 0, lock } = shown;
  const { log, commitIndex, id } = server;
  const { cellWidth } = layout;
  const left = getLaneX(layout, id) - ((last - first + 1) * cellWidth) / 2;
  const getMiddle = (index: number): number => left + (index - first + 0.5) * cellWidth;
  const marks: FigureMark[] = [];
  let height = LINE_HEIGHT;
  for (let index = first; index <= last; index++) {
    const x = getMiddle(index);
    const isLegible = String(index).length * 7 < cellWidth || index === last;
    if (hasIndexes && isLegible)
      marks.push(captionAt(x, top - INDEX_HEIGHT / 2, String(index), { anchor: 'middle', size: 11, hasHalo: true }));
    if (index <= log.lastIndex)
      marks.push(drawCell(log, index, index <= commitIndex ? 'committed' : 'uncommitted', x, top, layout));
    if (!removed || index < removed.first || index > removed.last) continue;
    const y = index <= log.lastIndex ? top + LINE_HEIGHT : top;
    marks.push(drawCell(removed.log, index, 'removed', x, y, layout), drawStrike(x, y, index <= lostUpTo, cellWidth));
    height = Math.max(height, y - top + LINE_HEIGHT);
  }
  if (lock !== undefined && lock.index >= first && lock.index <= last) {
    const y = top + height + LOCK_HEIGHT / 2;
    const x = getMiddle(lock.index);
    marks.push({ kind: 'circle', x, y, radius: 7, fill: 'paper' }, drawLock(x, y, lock.isWrong ? 'violation' : 'text'));
    height += LOCK_HEIGHT;
  }
  return { marks: [groupAt({ x: 0, y: 0 }, marks, { attributes: { 'data-log': id } })], height };
}

function drawCell(
  log: Log,
  index: number,
  look: EntryLook,
  middle: number,
  top: number,
  layout: StoryLayout,
): FigureMark {
  const size = { width: layout.cellWidth - 2, height: CELL_HEIGHT };
  const entry = log.entryAt(index);
  const box = { kind: 'rect', x: 0, y: 0, ...size, radius: 3 } as const;
  const position = { x: middle - size.width / 2, y: top };
  const attributes = { 'data-index': index, 'data-look': look };
  // The snapshot that covers the log up to this index.
  if (entry === undefined)
    return groupAt(position, [{ ...box, fill: 'paper', pattern: 'hatch', stroke: 'line-strong' }], { attributes });
  const command = layout.showsCommands && entry.command.kind !== 'noop' ? formatCommandLabel(entry.command) : '';
  // A removed entry keeps the colour of its term, and is struck out as a whole.
  const cell = drawEntryCell({ ...size, term: entry.term, command, look: look === 'removed' ? 'uncommitted' : look });
  return groupAt(position, [{ ...box, fill: 'paper' }, ...cell], { attributes });
}

/** A removed entry is struck out, in red if it had been committed. */
function drawStrike(middle: number, top: number, isLost: boolean, cellWidth: number): FigureMark {
  const reach = cellWidth / 2 - 1;
  const points = [
    { x: middle - reach, y: top + CELL_HEIGHT - 2 },
    { x: middle + reach, y: top + 2 },
  ];
  return { kind: 'line', points, stroke: isLost ? 'violation' : 'text', thickness: isLost ? 1.8 : 1.2 };
}
