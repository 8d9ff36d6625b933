import { weakMemoize } from '../../base/memoize.ts';
import { formatMs } from '../../base/time.ts';
import { formatCommandLabel } from '../../engine/cluster/command-text.ts';
import type { TraceEvent, World } from '../../engine/cluster/types.ts';
import type { Violation } from '../../engine/safety/invariants.ts';
import type { Log } from '../../raft/log.ts';
import type { Leader } from '../../raft/server.ts';
import { fitted, lettersOf } from '../layout/letters.ts';
import {
  cellBox,
  endOf,
  LETTER,
  type LogGrid,
  type LogNeeds,
  logGridFor,
  NOTE,
  NUMBER_WIDTH,
  numberedIndexes,
  TWO_LINES,
} from '../layout/log-grid.ts';
import { type Box, grown, type Size } from '../layout/point.ts';
import {
  type CommittedFact,
  comparisonIn,
  conflictWith,
  contentsOf,
  flowTo,
  isCommitted,
  leaderIn,
  type RowFacts,
  referenceLog,
  removedIn,
  rowsOf,
  storedBy,
} from './log-facts.ts';
import {
  cardMarks,
  type EntryLook,
  emptyMarks,
  entryMarks,
  MATCH,
  NEXT,
  progressMark,
  railMarks,
  tornMark,
} from './log-row.ts';
import { type Figure, groupAt, type Look, type Mark } from './mark.ts';
import { OCTAGON } from './notes.ts';
import { levelLine, type Subject, uprightLine, widthOf, wordsAt } from './subject.ts';

/** The moment whose logs are drawn, and what is shown besides the entries. */
export interface LogsWish extends Pick<Subject, 'timeline' | 'step' | 'name' | 'text' | 'recording'> {
  readonly world: World;
  /** Other moments that are drawn to the same measure. */
  readonly twins?: readonly World[];
  /** What the event on show did: it may have compared or removed entries. */
  readonly events?: readonly TraceEvent[];
  readonly broken?: readonly Violation[];
  /** Of two leaders, the selected one shows its `nextIndex` and `matchIndex`. */
  readonly selected?: number | null;
  readonly from?: number | null;
  readonly isWhole?: boolean;
  /** Leaves out everything that tells what is committed. */
  readonly isAsking?: boolean;
  /** What each server has committed and applied, and its state machine. */
  readonly hasState?: boolean;
  /** `nextIndex` and `matchIndex`. With these or the state, a torn edge shows where a log differs from the leader's. */
  readonly hasProgress?: boolean;
  readonly hasRoles?: boolean;
}

/** A place in a log. Its term is 0 where the log has no entry. */
export interface LogCell extends Box, EntryLook {
  readonly index: number;
}

/** The logs as marks. Names and entries stand apart, because the page makes buttons of them. */
export interface LogsPicture {
  readonly grid: LogGrid;
  readonly lastIndex: number;
  readonly rows: readonly (RowFacts & { readonly head: readonly Mark[]; readonly cells: readonly LogCell[] })[];
  readonly marks: readonly Mark[];
}

interface Table extends LogsWish, Size {
  readonly grid: LogGrid;
  readonly rows: readonly RowFacts[];
  readonly committed: CommittedFact | null;
  readonly leader: Leader | null;
}

/** The log of each server as a row, aligned by index. Only the indexes that fit the box are looked at. */
export function logsPicture(wish: LogsWish, size: Size): LogsPicture {
  const { timeline, world, isAsking, events = [] } = wish;
  const rows = rowsOf(world);
  const committed = isAsking ? null : timeline.commitments.getActualCommitPoint(timeline.spec, world);
  const needs = needsOf(wish, rows, committed, size);
  const grid = logGridFor(size, needs);
  const table = { ...wish, ...size, grid, rows, committed, leader: leaderIn(rows, wish.selected ?? null) };
  const indexes = Array.from({ length: grid.last - grid.first + 1 }, (_, nth) => grid.first + nth);
  const drawn = rows.map((facts, row) => {
    const { log } = facts.member.raft;
    const removed = removedIn(events).find(({ address }) => address === facts.address);
    const cellAt = (index: number): LogCell => {
      const entry = log.entryAt(index) ?? removed?.entries[index - removed.fromIndex];
      const [term, command] = entry === undefined ? [0, ''] : [entry.term, formatCommandLabel(entry.command)];
      const kept = isAsking ? 'plain' : isCommitted(committed, index, term) ? 'committed' : 'open';
      const state = index > log.lastIndex ? 'removed' : kept;
      return { ...cellBox(grid, row, index), index, term, command, letters: needs.letters, state };
    };
    const cells = indexes.filter((index) => index > log.baseIndex).map(cellAt);
    return { ...facts, head: headMarks(table, facts, row), cells };
  });
  const hasOpen = drawn.some(({ cells }) => cells.some(({ state }) => state === 'open'));
  const parts = [
    numberMarks(table, indexes),
    committedMarks(table, hasOpen),
    ...rows.map((facts, row) => rowMarks(table, facts, row)),
    tailMarks(table),
    comparisonMarks(table) ?? legendMarks(table),
    brokenMarks(table),
  ];
  const marks = parts.map((part): Mark => ({ kind: 'group', x: 0, y: 0, marks: part }));
  return { grid, lastIndex: needs.lastIndex, rows: drawn, marks };
}

/** The lengths of the last commands of a log. */
const lettersIn = weakMemoize((log: Log): number[] =>
  Array.from({ length: 16 }, (_, back) => log.entryAt(log.lastIndex - back)).map((entry) =>
    entry === undefined ? 0 : lettersOf(formatCommandLabel(entry.command)),
  ),
);

function needsOf(wish: LogsWish, rows: readonly RowFacts[], committed: CommittedFact | null, size: Size): LogNeeds {
  const { name, text, twins = [], hasState, hasProgress, hasRoles } = wish;
  const members = [...rows, ...twins.flatMap(rowsOf)].map(({ member }) => member);
  const logs = members.map(({ raft }) => raft.log);
  const lengths = logs.map(({ lastIndex }) => lastIndex);
  // Runs that stand side by side show the same indexes: where their logs part.
  const isCompared = twins.length > 0 && wish.recording === undefined;
  const reference = referenceLog(rows, null);
  const equal = Math.min(...logs.map((log) => (conflictWith(log, reference) ?? log.lastIndex + 1) - 1));
  const digits = String(Math.max(1, ...logs.map(({ lastTerm }) => lastTerm))).length;
  const names = Math.max(...rows.map(({ address }) => widthOf(name(address), size.width < 300 ? 15 : 18)));
  // Whichever role a server has, its log stands in the same place.
  const role = roleText(wish.timeline.spec.raft.preVote ? 'pre-candidate' : 'candidate', 10, text);
  // Without pipelining, only the triangle of `nextIndex` can stand behind the last column.
  const flowWidth = !wish.timeline.spec.raft.pipelining ? 8 : size.width < NARROW ? 48 : 92;
  const contents = hasState ? Math.max(7, ...members.map(({ machine }) => lettersOf(contentsOf(machine)))) : 0;
  return {
    rows: rows.length,
    lastIndex: Math.max(0, ...lengths),
    endIndex: Math.max(0, ...(isCompared ? lengths : lengths.slice(0, rows.length))),
    anchor: anchorOf(wish, equal, isCompared ? null : committed),
    from: wish.from ?? null,
    isWhole: wish.isWhole === true,
    digits,
    letters: Math.min(11, Math.max(3, ...logs.flatMap(lettersIn))),
    headWidth: Math.max(names + 12, hasRoles ? widthOf(role, 11) : 0),
    between: (hasState ? 4 : 0) + (hasProgress ? 7 : 0),
    stateWidth: hasState ? Math.min(Math.ceil(contents / 4) * 4 * LETTER + 8, size.width / 4) : 0,
    flowWidth: hasProgress ? flowWidth : 0,
  };
}

/** The entry that the event broke or removed, else the end of what is committed or `equal` in all logs. */
function anchorOf({ broken = [], events = [] }: LogsWish, equal: number, committed: CommittedFact | null): number {
  return broken[0]?.index ?? removedIn(events)[0]?.fromIndex ?? Math.max(equal, committed?.index ?? 0);
}

const NARROW = 440;

function roleText(
  role: RowFacts['member']['raft']['role'] | 'down',
  term: number,
  { common, cluster }: Subject['text'],
): string {
  return [role === 'down' ? common.down : common.roles[role], cluster.term(term)].join(common.signs.part);
}

function headMarks({ grid, name, text, hasRoles, width }: Table, facts: RowFacts, row: number): Mark[] {
  const { address, isUp, member } = facts;
  const { y, height } = cellBox(grid, row, 1);
  const size = Math.max(12, Math.min(width < 300 ? 14 : 17, height * 0.6));
  const look = { size, isStrong: isUp, ink: isUp ? 'text' : 'text-3', className: 'row-name' } as const;
  if (!hasRoles || height < TWO_LINES) return [wordsAt(3, y + height / 2, name(address), look)];
  const role = roleText(isUp ? member.raft.role : 'down', member.raft.currentTerm, text);
  return [wordsAt(3, y + height / 2 - 8, name(address), look), wordsAt(3, y + height / 2 + 9, role)];
}

function numberMarks({ grid, committed }: Table, indexes: readonly number[]): Mark[] {
  const { columnWidth, top, last } = grid;
  const size = top > 20 && columnWidth > String(last).length * 9 + 30 ? 15 : 12;
  return numberedIndexes(indexes, columnWidth, committed?.index ?? 0).map((index) => {
    const look = { size, anchor: 'middle', className: 'column-head' } as const;
    const strong = index === committed?.index && ({ isStrong: true, ink: 'text' } as const);
    return wordsAt(endOf(grid, index) - columnWidth / 2, top / 2, String(index), { ...look, ...strong });
  });
}

/** The words at the line, where there is room for all of them. */
function committedText(committed: CommittedFact, { rows, text: { logs }, hasState }: Table): string {
  const { index, isUnknown } = committed;
  if (isUnknown === true) return logs.committedUnknown(index);
  return hasState ? logs.committedTo(index, storedBy(committed, rows), rows.length) : logs.committedShort(index);
}

/** The line behind the last committed entry. The words at each side of it say what holds there. */
function committedMarks(table: Table, hasOpen: boolean): Mark[] {
  const { grid, committed, text, width } = table;
  const index = committed?.index ?? 0;
  const size = width < NARROW ? 12 : 14;
  // These words are mostly narrow letters.
  const wide = (words: string): number => widthOf(words, size) * 0.9;
  const [x, y] = [endOf(grid, index), grid.bottom + NOTE / 2];
  const open = hasOpen ? text.logs.mayBeOverwritten : '';
  if (committed === null || index === 0) return hasOpen ? [wordsAt(x + 3, y, open, { size })] : [];
  const long = committedText(committed, table);
  const said = wide(long + open) + 14 < width ? long : text.logs.committedShort(index);
  const hasBoth = hasOpen && wide(said + open) + 14 < width;
  // Where there is room, they keep as far from the left edge as the widest font needs.
  const wanted = Math.max(x - 6, widthOf(said, size));
  const end = Math.max(wide(said), Math.min(wanted, hasBoth ? width - wide(open) - 12 : width));
  const isInSight = index >= grid.first - 1 && index <= grid.last;
  return [
    wordsAt(end, y, said, { size, anchor: 'end', ink: 'text', isStrong: true }),
    ...(isInSight ? [uprightLine(x, 4, grid.bottom + 1, { thickness: 1.6, className: 'committed-line' })] : []),
    ...(hasBoth ? [wordsAt(end + 12, y, open, { size })] : []),
  ];
}

function rowMarks(table: Table, { address, member: { raft } }: RowFacts, row: number): Mark[] {
  const { grid, rows, leader, text, isAsking } = table;
  const marks = cardMarks(grid, row, raft, text);
  if (table.hasState && !isAsking) marks.push(...railMarks(grid, row, raft));
  if (!table.hasProgress && !table.hasState) return marks;
  const conflict = isAsking ? null : conflictWith(raft.log, referenceLog(rows, leader));
  if (conflict !== null) marks.push(tornMark(cellBox(grid, row, conflict), text.logs.conflictsFrom(conflict)));
  if (!table.hasProgress || leader === null || address === leader.id) return marks;
  return [...marks, ...followerMarks(table, leader, address, row)];
}

/** What the leader knows of a follower, and how it sends to it. */
function followerMarks(table: Table, leader: Leader, address: number, row: number): Mark[] {
  const { grid, name, text, width } = table;
  const [match = 0, next = 0] = [leader.matchIndex[address], leader.nextIndex[address]];
  if (next === 0) return [];
  const marks: Mark[] = [];
  if (hasRoomForProgress(grid)) {
    marks.push(progressMark(grid, row, match, next, text.logs.progress(name(leader.id), match, next)));
  }
  const flow = flowTo(leader, address, table.timeline.spec.raft);
  if (flow === null) return marks;
  const { state, underWay, window } = flow;
  const long = text.common.flow(state, underWay, window);
  const attributes = { role: 'img', 'aria-label': text.logs.sendsTo(name(leader.id), name(address), long) };
  const look = { anchor: 'end', isStrong: state === 'replicate' && underWay >= window, attributes } as const;
  const said = width < NARROW ? text.common.flowShort(state, underWay, window) : long;
  return [...marks, wordsAt(width - 1, grid.top + (row + 0.5) * grid.rowHeight, said, look)];
}

function hasRoomForProgress({ rowHeight, cellHeight }: LogGrid): boolean {
  return rowHeight - cellHeight >= 6;
}

/** The columns at the right: what each server knows to be committed, has applied, and holds. */
function tailMarks({ grid, rows, text, isAsking }: Table): Mark[] {
  const { right, top, rowHeight, hasNumbers, stateWidth } = grid;
  if (stateWidth === 0 || isAsking) return [];
  const column = (x: number, head: string, anchor: 'start' | 'middle', of: (member: RowFacts['member']) => string) => [
    wordsAt(x, top / 2, head, { anchor }),
    ...rows.map(({ member }, row) =>
      wordsAt(x, top + (row + 0.5) * rowHeight, of(member), { anchor, ink: 'text', isCode: true }),
    ),
  ];
  const state = column(right + 8 + (hasNumbers ? 2 * NUMBER_WIDTH : 0), text.logs.state, 'start', ({ machine }) =>
    fitted(contentsOf(machine), (stateWidth - 7) / LETTER),
  );
  if (!hasNumbers) return state;
  return [
    ...column(right + NUMBER_WIDTH * 0.55, text.logs.commit, 'middle', ({ raft }) => String(raft.commitIndex)),
    ...column(right + NUMBER_WIDTH * 1.55, text.logs.applied, 'middle', ({ raft }) => String(raft.lastApplied)),
    ...state,
  ];
}

function framed({ grid, rows }: Table, address: number, index: number, look: Look): Mark[] {
  const row = rows.findIndex((facts) => facts.address === address);
  if (row < 0 || index < grid.first || index > grid.last) return [];
  return [{ kind: 'rect', ...grown(cellBox(grid, row, index), 1.5), radius: 5, thickness: 2.5, ...look }];
}

/** Frames around the two places that the event compared, and below the logs what came of it. */
function comparisonMarks(table: Table): Mark[] | null {
  const { grid, events = [], world, name, text } = table;
  const comparison = table.isAsking ? null : comparisonIn(events, world, text.logs.verdicts);
  if (comparison === null) return null;
  const { theirs, own, label } = comparison;
  const frames = [theirs, own].flatMap(({ address, index }) => framed(table, address, index, { stroke: 'accent' }));
  if (frames.length === 0) return null;
  const said = text.logs.compares(name(own.address), label);
  const words = wordsAt(3, grid.bottom + NOTE * 1.5, said, { ink: 'accent-text', isStrong: true });
  const attributes = { role: 'img', 'aria-label': said };
  return [{ kind: 'group', x: 0, y: 0, marks: grid.notes > 1 ? [...frames, words] : frames, attributes }];
}

/** Names the marks between the rows. */
function legendMarks({ grid, leader, committed, text, hasState, hasProgress }: Table): Mark[] {
  const signs: [Mark, string][] = [];
  if (hasState && (committed?.index ?? 0) > 0) signs.push([levelLine(-5, 5, 0, { thickness: 3 }), text.logs.applied]);
  if (hasProgress && leader !== null && hasRoomForProgress(grid))
    signs.push([MATCH, 'matchIndex'], [NEXT, 'nextIndex']);
  let next = 8;
  return (grid.notes > 1 ? signs : []).map(([sign, words]) => {
    const x = next;
    next += widthOf(words, 12) + 22;
    return { kind: 'group', x, y: grid.bottom + NOTE * 1.5, marks: [sign, wordsAt(9, 0, words)] };
  });
}

/** The entries at fault, where the event broke a safety rule. The sign tells it to those who cannot see red. */
function brokenMarks(table: Table): Mark[] {
  return (table.broken ?? []).flatMap(({ servers, index = 0 }) =>
    table.rows.flatMap(({ address, member }, row): Mark[] => {
      if (!servers.includes(address) || member.raft.log.entryAt(index) === undefined) return [];
      const { x, y, width } = cellBox(table.grid, row, index);
      const frame = framed(table, address, index, { stroke: 'violation', className: 'broken-cell' });
      return [...frame, groupAt({ x: x + width - 3, y }, OCTAGON.marks, { scale: 0.86 })];
    }),
  );
}

export function cellMarks(cell: EntryLook): Mark[] {
  return cell.term === 0 ? emptyMarks(cell) : entryMarks(cell);
}

export function placedCell(cell: LogCell): Mark {
  return groupAt(cell, cellMarks(cell));
}

/** All marks of the logs, where nothing can be clicked. */
export function stillMarks({ rows, marks }: LogsPicture): Mark[] {
  return [...rows.flatMap(({ head, cells }) => [...head, ...cells.map(placedCell)]), ...marks];
}

const EDGE = 14;
/** Names, roles and state take about so much beside the entries. */
const BESIDE = 310;

/** The logs as a picture of their own. No cluster stands beside it, so it names the roles. */
export function logsFigure(subject: Subject): Figure {
  const { timeline, step, atUs, text, room = 660 } = subject;
  const twins = Object.values(subject.recording ?? {}).map((moment) => timeline.worldAt(moment.step));
  const world = timeline.worldAt(step);
  const longest = Math.max(3, ...[world, ...twins].flatMap(rowsOf).map(({ member }) => member.raft.log.lastIndex));
  const size = { width: BESIDE + Math.min(room, longest * 66), height: Infinity };
  const picture = logsPicture({ ...subject, world, twins, isWhole: true, hasState: true, hasRoles: true }, size);
  return {
    title: `${text.logs.grid}${text.common.signs.part}${text.spacetime.now(formatMs(atUs))}`,
    width: size.width + 2 * EDGE,
    height: picture.grid.bottom + 2 * NOTE + EDGE,
    marks: [{ kind: 'group', x: EDGE, y: EDGE / 2, marks: stillMarks(picture) }],
  };
}
