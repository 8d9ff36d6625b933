import { weakMemoize } from '../../base/memoize.ts';
import { formatMs } from '../../base/time.ts';
import { formatCommandLabel } from '../../engine/cluster/command-text.ts';
import type { TraceEvent, World } from '../../engine/cluster/types.ts';
import type { Violation } from '../../engine/safety/invariants.ts';
import type { Log } from '../../raft/log.ts';
import type { Leader } from '../../raft/server.ts';
import {
  CAPTION_LINE_HEIGHT,
  getColumnEndX,
  getLogCellBox,
  type LogGrid,
  type LogGridRequirements,
  layOutLogGrid,
  MIN_TWO_LINE_CELL_HEIGHT,
  MONO_LETTER_WIDTH,
  NUMBER_COLUMN_WIDTH,
  pickLabelledIndexes,
} from '../layout/log-grid.ts';
import { type Box, expandBox, type Size } from '../layout/point.ts';
import { countDisplayColumns, estimateMaxTextWidth, truncateWithEllipsis } from '../layout/text-metrics.ts';
import { VIOLATION_OCTAGON } from './annotations.ts';
import {
  type CommittedPrefix,
  countDisksWithLastCommit,
  findFirstConflictIndex,
  findLogComparison,
  formatStateMachine,
  getReplicationFlow,
  isEntryCommitted,
  type LogRowData,
  listLogRows,
  listTruncatedEntries,
  pickDisplayedLeader,
  pickReferenceLog,
} from './log-facts.ts';
import {
  drawCommitRail,
  drawConflictEdge,
  drawEmptyLogCell,
  drawFollowerProgress,
  drawLogEntry,
  drawLogSummaryCards,
  type LogEntryAppearance,
  MATCH_INDEX_SYMBOL,
  NEXT_INDEX_SYMBOL,
} from './log-row.ts';
import { type Figure, type FigureMark, groupAt, type ShapeStyle } from './mark.ts';
import { captionAt, type FigureInput, horizontalLine, verticalLine } from './subject.ts';

/** The moment whose logs to draw, and what to show besides the entries. */
export interface LogViewOptions extends Pick<FigureInput, 'timeline' | 'step' | 'name' | 'text' | 'recording'> {
  readonly world: World;
  /** Other worlds that must be drawn at the same scale. */
  readonly twins?: readonly World[];
  /** The events of the current step, which may have compared or truncated entries. */
  readonly events?: readonly TraceEvent[];
  readonly broken?: readonly Violation[];
  /** The selected server. If there are two leaders, the selected one's `nextIndex` and `matchIndex` are shown. */
  readonly selected?: number | null;
  readonly from?: number | null;
  readonly isWhole?: boolean;
  /** Hides everything that reveals which entries are committed. */
  readonly isAsking?: boolean;
  /** Shows each server's commit index, last applied index and state machine. */
  readonly hasState?: boolean;
  /**
   * Shows `nextIndex` and `matchIndex`. With this or `hasState`, a jagged edge marks where a log differs from the
   * leader's.
   */
  readonly hasProgress?: boolean;
  readonly hasRoles?: boolean;
}

/** A cell of the log grid. Its term is 0 if the log has no entry there. */
export interface LogCell extends Box, LogEntryAppearance {
  readonly index: number;
}

/** The drawn logs. Row headers and cells are separate from the other marks, because the page makes them buttons. */
export interface LogsDrawing {
  readonly grid: LogGrid;
  readonly lastIndex: number;
  readonly rows: readonly (LogRowData & { readonly head: readonly FigureMark[]; readonly cells: readonly LogCell[] })[];
  readonly marks: readonly FigureMark[];
}

interface Table extends LogViewOptions, Size {
  readonly grid: LogGrid;
  readonly rows: readonly LogRowData[];
  readonly committed: CommittedPrefix | null;
  readonly leader: Leader | null;
}

/** Draws each server's log as a row, aligned by index. Reads only the indexes that fit into the given size. */
export function drawLogs(options: LogViewOptions, size: Size): LogsDrawing {
  const { timeline, world, isAsking, events = [] } = options;
  const rows = listLogRows(world);
  const committed = isAsking ? null : timeline.commitments.getActualCommitPoint(timeline.spec, world);
  const needs = computeGridRequirements(options, rows, committed, size);
  const grid = layOutLogGrid(size, needs);
  const table = {
    ...options,
    ...size,
    grid,
    rows,
    committed,
    leader: pickDisplayedLeader(rows, options.selected ?? null),
  };
  const indexes = Array.from({ length: grid.last - grid.first + 1 }, (_, nth) => grid.first + nth);
  const drawn = rows.map((rowData, row) => {
    const { log } = rowData.member.raft;
    const removed = listTruncatedEntries(events).find(({ address }) => address === rowData.address);
    const cellAt = (index: number): LogCell => {
      const entry = log.entryAt(index) ?? removed?.entries[index - removed.fromIndex];
      const [term, command] = entry === undefined ? [0, ''] : [entry.term, formatCommandLabel(entry.command)];
      const commitState = isAsking ? 'plain' : isEntryCommitted(committed, index, term) ? 'committed' : 'open';
      const state = index > log.lastIndex ? 'removed' : commitState;
      return { ...getLogCellBox(grid, row, index), index, term, command, letters: needs.letters, state };
    };
    const cells = indexes.filter((index) => index > log.baseIndex).map(cellAt);
    return { ...rowData, head: headMarks(table, rowData, row), cells };
  });
  const hasOpen = drawn.some(({ cells }) => cells.some(({ state }) => state === 'open'));
  const layers = [
    numberMarks(table, indexes),
    committedMarks(table, hasOpen),
    ...rows.map((rowData, row) => rowMarks(table, rowData, row)),
    tailMarks(table),
    comparisonMarks(table) ?? legendMarks(table),
    drawViolations(table),
  ];
  const marks = layers.map((layer): FigureMark => ({ kind: 'group', x: 0, y: 0, marks: layer }));
  return { grid, lastIndex: needs.lastIndex, rows: drawn, marks };
}

/** Returns the label lengths of a log's most recent commands. */
const getRecentCommandLengths = weakMemoize((log: Log): number[] =>
  Array.from({ length: 16 }, (_, back) => log.entryAt(log.lastIndex - back)).map((entry) =>
    entry === undefined ? 0 : countDisplayColumns(formatCommandLabel(entry.command)),
  ),
);

function computeGridRequirements(
  options: LogViewOptions,
  rows: readonly LogRowData[],
  committed: CommittedPrefix | null,
  size: Size,
): LogGridRequirements {
  const { name, text, twins = [], hasState, hasProgress, hasRoles } = options;
  const members = [...rows, ...twins.flatMap(listLogRows)].map(({ member }) => member);
  const logs = members.map(({ raft }) => raft.log);
  const lengths = logs.map(({ lastIndex }) => lastIndex);
  // Runs shown side by side display the same index range, around where their logs diverge.
  const isCompared = twins.length > 0 && options.recording === undefined;
  const reference = pickReferenceLog(rows, null);
  const equal = Math.min(...logs.map((log) => (findFirstConflictIndex(log, reference) ?? log.lastIndex + 1) - 1));
  const digits = String(Math.max(1, ...logs.map(({ lastTerm }) => lastTerm))).length;
  const names = Math.max(...rows.map(({ address }) => estimateMaxTextWidth(name(address), size.width < 300 ? 15 : 18)));
  // Reserve space for the longest role label, so that the logs do not shift when a role changes.
  const role = roleText(options.timeline.spec.raft.preVote ? 'pre-candidate' : 'candidate', 10, text);
  // The width reserved after the last column: for the flow-control state or, without pipelining, only for the
  // `nextIndex` triangle.
  const flowWidth = !options.timeline.spec.raft.pipelining ? 8 : size.width < NARROW_WIDTH ? 48 : 92;
  const contents = hasState
    ? Math.max(7, ...members.map(({ machine }) => countDisplayColumns(formatStateMachine(machine))))
    : 0;
  return {
    rows: rows.length,
    lastIndex: Math.max(0, ...lengths),
    endIndex: Math.max(0, ...(isCompared ? lengths : lengths.slice(0, rows.length))),
    anchor: getAnchorIndex(options, equal, isCompared ? null : committed),
    from: options.from ?? null,
    isWhole: options.isWhole === true,
    digits,
    letters: Math.min(11, Math.max(3, ...logs.flatMap(getRecentCommandLengths))),
    headWidth: Math.max(names + 12, hasRoles ? estimateMaxTextWidth(role, 11) : 0),
    between: (hasState ? 4 : 0) + (hasProgress ? 7 : 0),
    stateWidth: hasState ? Math.min(Math.ceil(contents / 4) * 4 * MONO_LETTER_WIDTH + 8, size.width / 4) : 0,
    flowWidth: hasProgress ? flowWidth : 0,
  };
}

/**
 * Returns the index to keep in view: a violating or truncated entry, or else the end of the committed or common prefix.
 */
function getAnchorIndex(
  { broken = [], events = [] }: LogViewOptions,
  equal: number,
  committed: CommittedPrefix | null,
): number {
  return broken[0]?.index ?? listTruncatedEntries(events)[0]?.fromIndex ?? Math.max(equal, committed?.index ?? 0);
}

const NARROW_WIDTH = 440;

function roleText(
  role: LogRowData['member']['raft']['role'] | 'down',
  term: number,
  { common, cluster }: FigureInput['text'],
): string {
  return [role === 'down' ? common.down : common.roles[role], cluster.term(term)].join(common.signs.part);
}

function headMarks({ grid, name, text, hasRoles, width }: Table, rowData: LogRowData, row: number): FigureMark[] {
  const { address, isUp, member } = rowData;
  const { y, height } = getLogCellBox(grid, row, 1);
  const size = Math.max(12, Math.min(width < 300 ? 14 : 17, height * 0.6));
  const look = { size, isStrong: isUp, ink: isUp ? 'text' : 'text-3', className: 'row-name' } as const;
  if (!hasRoles || height < MIN_TWO_LINE_CELL_HEIGHT) return [captionAt(3, y + height / 2, name(address), look)];
  const role = roleText(isUp ? member.raft.role : 'down', member.raft.currentTerm, text);
  return [captionAt(3, y + height / 2 - 8, name(address), look), captionAt(3, y + height / 2 + 9, role)];
}

function numberMarks({ grid, committed }: Table, indexes: readonly number[]): FigureMark[] {
  const { columnWidth, top, last } = grid;
  const size = top > 20 && columnWidth > String(last).length * 9 + 30 ? 15 : 12;
  return pickLabelledIndexes(indexes, columnWidth, committed?.index ?? 0).map((index) => {
    const look = { size, anchor: 'middle', className: 'column-head' } as const;
    const strong = index === committed?.index && ({ isStrong: true, ink: 'text' } as const);
    return captionAt(getColumnEndX(grid, index) - columnWidth / 2, top / 2, String(index), { ...look, ...strong });
  });
}

/** Returns the long form of the label for the commit line. */
function committedText(committed: CommittedPrefix, { rows, text: { logs }, hasState }: Table): string {
  const { index, isUnknown } = committed;
  if (isUnknown === true) return logs.committedUnknown(index);
  return hasState
    ? logs.committedTo(index, countDisksWithLastCommit(committed, rows), rows.length)
    : logs.committedShort(index);
}

/** Draws the line after the last committed entry, with a label for each side. */
function committedMarks(table: Table, hasOpen: boolean): FigureMark[] {
  const { grid, committed, text, width } = table;
  const index = committed?.index ?? 0;
  const size = width < NARROW_WIDTH ? 12 : 14;
  // Scale the width estimate down, because these labels consist mostly of narrow letters.
  const measure = (value: string): number => estimateMaxTextWidth(value, size) * 0.9;
  const x = getColumnEndX(grid, index);
  const y = grid.bottom + CAPTION_LINE_HEIGHT / 2;
  const open = hasOpen ? text.logs.mayBeOverwritten : '';
  if (committed === null || index === 0) return hasOpen ? [captionAt(x + 3, y, open, { size })] : [];
  const long = committedText(committed, table);
  const caption = measure(long + open) + 14 < width ? long : text.logs.committedShort(index);
  const hasBoth = hasOpen && measure(caption + open) + 14 < width;
  // The caption ends just left of the commit line, but far enough right that even the widest font is not clipped.
  const wanted = Math.max(x - 6, estimateMaxTextWidth(caption, size));
  const end = Math.max(measure(caption), Math.min(wanted, hasBoth ? width - measure(open) - 12 : width));
  const isVisible = index >= grid.first - 1 && index <= grid.last;
  return [
    captionAt(end, y, caption, { size, anchor: 'end', ink: 'text', isStrong: true }),
    ...(isVisible ? [verticalLine(x, 4, grid.bottom + 1, { thickness: 1.6, className: 'committed-line' })] : []),
    ...(hasBoth ? [captionAt(end + 12, y, open, { size })] : []),
  ];
}

function rowMarks(table: Table, { address, member: { raft } }: LogRowData, row: number): FigureMark[] {
  const { grid, rows, leader, text, isAsking } = table;
  const marks = drawLogSummaryCards(grid, row, raft, text);
  if (table.hasState && !isAsking) marks.push(...drawCommitRail(grid, row, raft));
  if (!table.hasProgress && !table.hasState) return marks;
  const conflict = isAsking ? null : findFirstConflictIndex(raft.log, pickReferenceLog(rows, leader));
  if (conflict !== null)
    marks.push(drawConflictEdge(getLogCellBox(grid, row, conflict), text.logs.conflictsFrom(conflict)));
  if (!table.hasProgress || leader === null || address === leader.id) return marks;
  return [...marks, ...followerMarks(table, leader, address, row)];
}

/** Draws the leader's view of a follower's progress and its flow-control state. */
function followerMarks(table: Table, leader: Leader, address: number, row: number): FigureMark[] {
  const { grid, name, text, width } = table;
  const match = leader.matchIndex[address] ?? 0;
  const next = leader.nextIndex[address] ?? 0;
  if (next === 0) return [];
  const marks: FigureMark[] = [];
  if (hasRoomForProgress(grid)) {
    marks.push(drawFollowerProgress(grid, row, match, next, text.logs.progress(name(leader.id), match, next)));
  }
  const flow = getReplicationFlow(leader, address, table.timeline.spec.raft);
  if (flow === null) return marks;
  const { state, underWay, window } = flow;
  const long = text.common.flow(state, underWay, window);
  const attributes = { role: 'img', 'aria-label': text.logs.sendsTo(name(leader.id), name(address), long) };
  const look = { anchor: 'end', isStrong: state === 'replicate' && underWay >= window, attributes } as const;
  const caption = width < NARROW_WIDTH ? text.common.flowShort(state, underWay, window) : long;
  return [...marks, captionAt(width - 1, grid.top + (row + 0.5) * grid.rowHeight, caption, look)];
}

function hasRoomForProgress({ rowHeight, cellHeight }: LogGrid): boolean {
  return rowHeight - cellHeight >= 6;
}

/** Draws the right-hand columns: each server's commit index, last applied index and state machine. */
function tailMarks({ grid, rows, text, isAsking }: Table): FigureMark[] {
  const { right, top, rowHeight, hasNumbers, stateWidth } = grid;
  if (stateWidth === 0 || isAsking) return [];
  const column = (
    x: number,
    head: string,
    anchor: 'start' | 'middle',
    of: (member: LogRowData['member']) => string,
  ) => [
    captionAt(x, top / 2, head, { anchor }),
    ...rows.map(({ member }, row) =>
      captionAt(x, top + (row + 0.5) * rowHeight, of(member), { anchor, ink: 'text', isCode: true }),
    ),
  ];
  const state = column(
    right + 8 + (hasNumbers ? 2 * NUMBER_COLUMN_WIDTH : 0),
    text.logs.state,
    'start',
    ({ machine }) => truncateWithEllipsis(formatStateMachine(machine), (stateWidth - 7) / MONO_LETTER_WIDTH),
  );
  if (!hasNumbers) return state;
  return [
    ...column(right + NUMBER_COLUMN_WIDTH * 0.55, text.logs.commit, 'middle', ({ raft }) => String(raft.commitIndex)),
    ...column(right + NUMBER_COLUMN_WIDTH * 1.55, text.logs.applied, 'middle', ({ raft }) => String(raft.lastApplied)),
    ...state,
  ];
}

function drawCellFrame({ grid, rows }: Table, address: number, index: number, look: ShapeStyle): FigureMark[] {
  const row = rows.findIndex((rowData) => rowData.address === address);
  if (row < 0 || index < grid.first || index > grid.last) return [];
  return [{ kind: 'rect', ...expandBox(getLogCellBox(grid, row, index), 1.5), radius: 5, thickness: 2.5, ...look }];
}

/** Outlines the two cells that the event compared, and shows the outcome below the logs. */
function comparisonMarks(table: Table): FigureMark[] | null {
  const { grid, events = [], world, name, text } = table;
  const comparison = table.isAsking ? null : findLogComparison(events, world, text.logs.verdicts);
  if (comparison === null) return null;
  const { theirs, own, label } = comparison;
  const frames = [theirs, own].flatMap(({ address, index }) =>
    drawCellFrame(table, address, index, { stroke: 'accent' }),
  );
  if (frames.length === 0) return null;
  const caption = text.logs.compares(name(own.address), label);
  const captionMark = captionAt(3, grid.bottom + CAPTION_LINE_HEIGHT * 1.5, caption, {
    ink: 'accent-text',
    isStrong: true,
  });
  const attributes = { role: 'img', 'aria-label': caption };
  return [{ kind: 'group', x: 0, y: 0, marks: grid.notes > 1 ? [...frames, captionMark] : frames, attributes }];
}

/** Draws the legend for the symbols between the rows. */
function legendMarks({ grid, leader, committed, text, hasState, hasProgress }: Table): FigureMark[] {
  const signs: [FigureMark, string][] = [];
  if (hasState && (committed?.index ?? 0) > 0)
    signs.push([horizontalLine(-5, 5, 0, { thickness: 3 }), text.logs.applied]);
  if (hasProgress && leader !== null && hasRoomForProgress(grid))
    signs.push([MATCH_INDEX_SYMBOL, 'matchIndex'], [NEXT_INDEX_SYMBOL, 'nextIndex']);
  let next = 8;
  return (grid.notes > 1 ? signs : []).map(([sign, label]) => {
    const x = next;
    next += estimateMaxTextWidth(label, 12) + 22;
    return { kind: 'group', x, y: grid.bottom + CAPTION_LINE_HEIGHT * 1.5, marks: [sign, captionAt(9, 0, label)] };
  });
}

/** Marks the entries involved in an invariant violation. The octagon conveys this without relying on colour. */
function drawViolations(table: Table): FigureMark[] {
  return (table.broken ?? []).flatMap(({ servers, index = 0 }) =>
    table.rows.flatMap(({ address, member }, row): FigureMark[] => {
      if (!servers.includes(address) || member.raft.log.entryAt(index) === undefined) return [];
      const { x, y, width } = getLogCellBox(table.grid, row, index);
      const frame = drawCellFrame(table, address, index, { stroke: 'violation', className: 'broken-cell' });
      return [...frame, groupAt({ x: x + width - 3, y }, VIOLATION_OCTAGON.marks, { scale: 0.86 })];
    }),
  );
}

export function drawLogCell(cell: LogEntryAppearance): FigureMark[] {
  return cell.term === 0 ? drawEmptyLogCell(cell) : drawLogEntry(cell);
}

export function drawPositionedLogCell(cell: LogCell): FigureMark {
  return groupAt(cell, drawLogCell(cell));
}

/** Returns all marks of the logs as one flat list, for non-interactive rendering. */
export function flattenLogsDrawing({ rows, marks }: LogsDrawing): FigureMark[] {
  return [...rows.flatMap(({ head, cells }) => [...head, ...cells.map(drawPositionedLogCell)]), ...marks];
}

const MARGIN = 14;
/** Approximate width of the names, roles and state columns. */
const SIDE_COLUMNS_WIDTH = 310;

/** Builds a standalone figure of the logs. Includes the roles, since no cluster is shown beside it. */
export function buildLogsFigure(subject: FigureInput): Figure {
  const { timeline, step, atUs, text, room = 660 } = subject;
  const twins = Object.values(subject.recording ?? {}).map((moment) => timeline.worldAt(moment.step));
  const world = timeline.worldAt(step);
  const longest = Math.max(3, ...[world, ...twins].flatMap(listLogRows).map(({ member }) => member.raft.log.lastIndex));
  const size = { width: SIDE_COLUMNS_WIDTH + Math.min(room, longest * 66), height: Infinity };
  const picture = drawLogs({ ...subject, world, twins, isWhole: true, hasState: true, hasRoles: true }, size);
  return {
    title: `${text.logs.grid}${text.common.signs.part}${text.spacetime.now(formatMs(atUs))}`,
    width: size.width + 2 * MARGIN,
    height: picture.grid.bottom + 2 * CAPTION_LINE_HEIGHT + MARGIN,
    marks: [{ kind: 'group', x: MARGIN, y: MARGIN / 2, marks: flattenLogsDrawing(picture) }],
  };
}
