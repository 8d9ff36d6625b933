import { groupBy } from '#base/arrays.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { entriesOf } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import { findCommittedPart } from '#story/reasons.ts';
import {
  changesLog,
  compareLogs,
  type EntrySpan,
  getLeaderCommit,
  isWrongStep,
  type StoryStep,
} from '#story/story-step.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { captionAt } from '../figure-input.ts';
import type { Point } from '../layout/point.ts';
import { drawEntryCell } from '../logs/entry-cell.ts';
import { drawLock } from '../logs/log-counts.ts';
import { type FigureMark, type GroupMark, groupAt, withMeaning } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { getLaneX, type StoryLayout } from './layout.ts';

/** A server's log as a row shows it. */
export interface ShownLog {
  /** The server after its last step in the row. */
  readonly server: Server;
  readonly removed?: EntrySpan | null;
  /** The server's commitIndex before the row, which decides the look of the removed entries. */
  readonly formerCommitIndex?: number;
  /** The last removed index that had been committed, or 0. */
  readonly lostUpTo?: number;
  /** The entry that the row has committed. The lock is red if that was against Raft. */
  readonly lock?: { readonly index: number; readonly isWrong: boolean };
}

/** A follower's commit is routine, unless its step goes wrong. */
export function showsLog(step: StoryStep): boolean {
  const movesCommit = getRaftState(step.before)?.commitIndex !== getRaftState(step.after)?.commitIndex;
  return changesLog(step) || getLeaderCommit(step) !== null || (movesCommit && isWrongStep(step));
}

/** Returns the logs that these steps change or commit in. */
export function listShownLogs(
  timeline: Timeline,
  steps: readonly StoryStep[],
  omitsUnknownCommits = false,
): ShownLog[] {
  const logs = groupBy(steps, ({ host }) => host).flatMap((own): ShownLog[] => {
    const was = getRaftState(own[0].before);
    const server = getRaftState(own.at(-1)?.after);
    if (was === null || server === null || !own.some(showsLog)) return [];
    const { removed } = compareLogs(was.log, server.log);
    const change = own.find(changesLog);
    const lost =
      removed !== null && change?.after?.up === true ? findCommittedPart(timeline, change.step, removed) : null;
    return [{ server, removed, formerCommitIndex: was.commitIndex, lostUpTo: lost?.last ?? 0 }];
  });
  return addLocks(logs, timeline, steps, omitsUnknownCommits);
}

/** Each leader that commits gets a lock. If none does, one log shows an entry that is committed without its knowing. */
function addLocks(
  logs: readonly ShownLog[],
  { commitments, spec }: Timeline,
  steps: readonly StoryStep[],
  omitsUnknownCommits: boolean,
): ShownLog[] {
  const commits = steps.filter((step) => getLeaderCommit(step) !== null);
  if (commits.length > 0 || logs.length === 0 || omitsUnknownCommits)
    return logs.map((log) => {
      const own = commits.filter(({ host }) => host === log.server.id);
      const isWrong = own.some(({ differsFromEngine }) => differsFromEngine);
      return own.length === 0 ? log : { ...log, lock: { index: log.server.commitIndex, isWrong } };
    });
  const last = steps.filter(showsLog).reduce((latest, step) => (step.step > latest.step ? step : latest));
  const point = commitments.getActualCommitPoint(spec, last);
  if (point?.isUnknown !== true) return [...logs];
  const { index } = point;
  // Below a struck-out cell, the lock would seem to belong to that.
  const holder = logs.find(
    ({ server, removed }) =>
      server.log.termAt(index) === point.log.termAt(index) && index < (removed?.first ?? Infinity),
  );
  return logs.map((log) => (log === holder ? { ...log, lock: { index, isWrong: false } } : log));
}

export const CELL_HEIGHT = 18;
const LINE_HEIGHT = CELL_HEIGHT + 2;
const INDEX_HEIGHT = 13;
const LOCK_HEIGHT = 14;

/** A drawing and the height that it takes. */
export interface Block {
  readonly marks: readonly FigureMark[];
  readonly height: number;
}

/** Draws logs side by side, each centred on its lane. They have indexes where a sentence may name entries by them. */
export function drawLaneLogs(logs: readonly ShownLog[], top: number, layout: StoryLayout): Block {
  const windows = logs
    .map((log) => ({ log, ...chooseWindow(log, layout.cells) }))
    .filter(({ first, last }) => last >= first);
  const needsIndexes = ({ log, first, last }: (typeof windows)[number]): boolean =>
    first > 1 ||
    log.server.log.baseIndex > 0 ||
    !layout.showsCommands ||
    entriesOf(log.server.log.range(first, last)).some(({ command }) => command.kind !== 'client');
  const indexHeight = windows.some(needsIndexes) ? INDEX_HEIGHT : 0;
  const drawn = windows.map(({ log, first, last }) =>
    drawLog(log, first, last, top + indexHeight, indexHeight > 0, layout),
  );
  const height = drawn.reduce((highest, block) => Math.max(highest, block.height + indexHeight), 0);
  return { marks: drawn.flatMap(({ marks }) => marks), height };
}

/** Shows the end of a long log, and as many of the removed entries behind it as fit. A snapshot takes one cell. */
function chooseWindow(
  { server: { log }, removed }: ShownLog,
  cells: number,
): { readonly first: number; readonly last: number } {
  const start = Math.max(1, log.baseIndex);
  const lastRemoved = removed ? Math.min(removed.last, removed.first + cells - 1) : 0;
  const last = Math.max(log.lastIndex, lastRemoved);
  return { first: Math.max(start, last - cells + 1), last };
}

/** `at` is the middle of the log's top edge. */
function drawIndexes(first: number, last: number, at: Point, cellWidth: number): FigureMark[] {
  // The lane would run through the indexes.
  const marks: FigureMark[] = [
    { kind: 'rect', x: at.x - 5, y: at.y - INDEX_HEIGHT, width: 10, height: INDEX_HEIGHT, fill: 'paper' },
  ];
  for (let index = first; index <= last; index++) {
    const x = at.x + (index - (first + last) / 2) * cellWidth;
    const isLegible = String(index).length * 7 < cellWidth || index === last;
    if (isLegible) marks.push(captionAt(x, at.y - INDEX_HEIGHT / 2, String(index), { anchor: 'middle' }));
  }
  return withMeaning({ kind: 'log' }, marks);
}

function drawLog(
  shown: ShownLog,
  first: number,
  last: number,
  top: number,
  hasIndexes: boolean,
  layout: StoryLayout,
): Block {
  const { server, removed, formerCommitIndex = 0, lostUpTo = 0, lock } = shown;
  const { log, id } = server;
  const { cellWidth } = layout;
  const left = getLaneX(layout, id) - ((last - first + 1) * cellWidth) / 2;
  const getMiddle = (index: number): number => left + (index - first + 0.5) * cellWidth;

  const marks = hasIndexes ? drawIndexes(first, last, { x: getLaneX(layout, id), y: top }, cellWidth) : [];
  let height = LINE_HEIGHT;
  for (let index = first; index <= last; index++) {
    const x = getMiddle(index);
    if (index <= log.lastIndex) marks.push(drawCell(server, index, { x, y: top }, layout));
    if (!removed || index < removed.first || index > removed.last) continue;
    const y = index <= log.lastIndex ? top + LINE_HEIGHT : top;
    const cell = drawCell({ id, log: removed.log, commitIndex: formerCommitIndex }, index, { x, y }, layout);
    const also = index <= lostUpTo ? 'againstRaft' : undefined;
    const meaning: Meaning = { kind: 'removedEntry', also, server: id, index, term: removed.log.termAt(index) ?? 0 };
    marks.push(
      { ...cell, meaning, attributes: { ...cell.attributes, 'data-look': 'removed' } },
      { ...drawStrike(x, y, index <= lostUpTo, cellWidth), meaning },
    );
    height = Math.max(height, y - top + LINE_HEIGHT);
  }

  if (lock !== undefined && lock.index >= first && lock.index <= last) {
    const y = top + height + LOCK_HEIGHT / 2;
    const x = getMiddle(lock.index);
    const also = lock.isWrong ? 'againstRaft' : undefined;
    const meaning: Meaning = { kind: 'lock', also, index: lock.index, term: log.termAt(lock.index) ?? 0 };
    const backdrop: FigureMark = { kind: 'circle', x, y, radius: 7, fill: 'paper' };
    marks.push(...withMeaning(meaning, [backdrop, drawLock(x, y, lock.isWrong ? 'violation' : 'text')]));
    height += LOCK_HEIGHT;
  }
  return { marks: [groupAt({ x: 0, y: 0 }, marks, { attributes: { 'data-log': id } })], height };
}

/** `at` is the middle of the cell's top edge. */
function drawCell(
  { id, log, commitIndex }: Pick<Server, 'id' | 'log' | 'commitIndex'>,
  index: number,
  at: Point,
  layout: StoryLayout,
): GroupMark {
  const look = index <= commitIndex ? 'committed' : 'uncommitted';
  const size = { width: layout.cellWidth - 2, height: CELL_HEIGHT };
  const entry = log.entryAt(index);
  const box = { kind: 'rect', x: 0, y: 0, ...size, radius: 3 } as const;
  const position = { x: at.x - size.width / 2, y: at.y };
  const attributes = { 'data-index': index, 'data-look': look };
  // The snapshot that covers the log up to this index.
  if (entry === undefined)
    return groupAt(position, [{ ...box, fill: 'wash-0', stroke: 'line-strong' }], {
      attributes,
      meaning: { kind: 'snapshot', index },
    });
  const command = layout.showsCommands && entry.command.kind !== 'noop' ? formatCommandLabel(entry.command) : '';

  const cell = drawEntryCell({ ...size, term: entry.term, command, look });
  const meaning: Meaning = { kind: `${look}Entry`, server: id, index, term: entry.term };
  return groupAt(position, [{ ...box, fill: 'paper' }, ...cell], { attributes, meaning });
}

/** A removed entry is struck out, in red if it had been committed. */
function drawStrike(middle: number, top: number, isLost: boolean, cellWidth: number): FigureMark {
  const reach = cellWidth / 2 - 1;
  const points = [
    { x: middle - reach, y: top + CELL_HEIGHT - 2 },
    { x: middle + reach, y: top + 2 },
  ];
  return { kind: 'line', points, stroke: isLost ? 'violation' : 'text', thickness: isLost ? 2 : 1.2 };
}
