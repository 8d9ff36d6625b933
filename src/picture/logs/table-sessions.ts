import { at } from '#base/assert.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { type ClientSession, sortResponsesByLogIndex } from '#engine/cluster/sessions.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Entry } from '#raft/log.ts';
import { formatCommandResult } from '#texts/describe/events/message.ts';
import type { SessionHistory, SkippedEntry } from '#timeline/history/session-history.ts';
import { captionAt, type FigureInput, horizontalLine } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { type Box, boxAround, boxesOverlap, ORIGIN, type Size } from '../layout/point.ts';
import { estimateTextWidth, truncateWithEllipsis } from '../layout/text-metrics.ts';
import { type FigureMark, groupAt, labelAt, withMeaning } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { drawCellSign, placeCellSigns } from './cell-sign.ts';
import { listCellTextBoxes, type RowWithCells } from './log-cell.ts';
import type { LogRowData } from './log-facts.ts';
import { getLogCellBox, getRowMiddleY, type LogGrid, NARROW_TABLE_WIDTH } from './log-grid.ts';
import { describeMarks, isIndexShown, outlineCells, type TableNote } from './table-note.ts';

/** Draws what sessions add to the server table: their column, the numbers of commands, and the skipped entries. */

export interface SessionView extends Pick<FigureInput, 'name' | 'texts' | 'hidden'> {
  readonly spec: ClusterSpec;
  readonly history: SessionHistory;
  /** The server whose sessions are the subject. */
  readonly sessionUser: Address | null;
}

const COLUMN_WIDTHS = { narrow: 80, wide: 122, withLastUse: 180 };
const INSET = 6;
const LINE_HEIGHT = 14;
const LINE_GAP = 2;
const LARGE_FONT_SIZES = [FontSize.body, FontSize.label];
/** Keeps the column clear of the commit bars, and of the signs on the last entries. */
const MARGIN = 7;
const MAX_ANSWER_LETTERS = 8;
/** A command of this length fits into a cell together with its number. */
const SHORT_COMMAND_LETTERS = 3;
/** Abbreviates `register`, because the sessions column leaves little width for log cells on a small phone. */
const SHORT_REGISTER_LABEL = 'reg';

export function measureSessionColumn({ raft }: ClusterSpec, tableWidth: number): number {
  if (tableWidth < NARROW_TABLE_WIDTH) return COLUMN_WIDTHS.narrow;
  return raft.sessionLimit > 0 ? COLUMN_WIDTHS.withLastUse : COLUMN_WIDTHS.wide;
}

/** Returns an entry's client and number, such as `C1 #2`, or null if it has none. A sole client needs no name. */
export function formatCommandNumber({ command }: Entry, { spec, history, name }: SessionView): string | null {
  if (command.kind === 'register') return SHORT_REGISTER_LABEL;
  if (command.kind !== 'client') return null;

  const { stamp, tag } = command;
  const number = stamp?.sequence ?? tag?.request;
  if (number === undefined) return null;

  const label = formatCommandLabel(command);
  if (spec.clients === 1 && label.length <= SHORT_COMMAND_LETTERS) return `${label} #${number}`;
  const client = stamp === undefined ? tag?.client : history.clients.get(stamp.session);
  return client === undefined ? `#${number}` : `${name(client)} #${number}`;
}

interface SessionItem {
  /** Ever shorter. */
  readonly forms: readonly string[];
  /** The shortest form that leaves nothing out. */
  readonly essential: string;
  readonly isExpired: boolean;
}

function nameSession(id: number, { history, name, texts }: SessionView): string {
  const client = history.clients.get(id);
  return client === undefined ? texts.memory.session(id) : name(client);
}

function describeSession(
  id: number,
  session: ClientSession | undefined,
  view: SessionView,
): Omit<SessionItem, 'isExpired'> {
  const { spec, texts } = view;
  const owner = nameSession(id, view);
  if (session === undefined) return { forms: [owner], essential: owner };

  const forms = [owner];
  let essential = owner;
  const last = sortResponsesByLogIndex(session.responses).at(-1);
  if (last !== undefined) {
    const command = `${owner} #${last.sequence}`;
    const answer = truncateWithEllipsis(formatCommandResult(last.result, texts), MAX_ANSWER_LETTERS);
    essential = `${command}: ${answer}`;
    forms.unshift(texts.memory.gave(command, answer), essential, command);
  }
  if (spec.raft.sessionLimit === 0) return { forms, essential };

  const withLastUse = (form: string): string => texts.memory.lastUsed(form, session.usedIndex);
  return { forms: [...forms.slice(0, 3).map(withLastUse), ...forms], essential: withLastUse(essential) };
}

/** Lists the session that expired last, and then the open ones, the least recently used first. */
function listSessionItems({ address, member: { machine } }: LogRowData, view: SessionView): SessionItem[] {
  const open = [...machine.sessions.values()].sort((a, b) => a.usedIndex - b.usedIndex);
  const items = open.map((session) => ({ ...describeSession(session.id, session, view), isExpired: false }));

  const expired = view.history.expired.findLast((each) => each.address === address && !machine.sessions.has(each.id));
  if (expired !== undefined) items.unshift({ ...describeSession(expired.id, expired.session, view), isExpired: true });
  return items;
}

function measure(label: string, size: number = FontSize.caption): number {
  return estimateTextWidth(label, size);
}

function drawSessionLabel(x: number, y: number, label: string, size: number, isExpired: boolean): FigureMark[] {
  if (!isExpired) return [captionAt(x, y, label, { ink: 'text', size })];
  const strike = horizontalLine(x - 1, x + measure(label, size), y, { stroke: 'accent', className: 'session-expired' });
  return [strike, captionAt(x, y, label, { ink: 'accent-text', size })];
}

/** Returns the largest font in which each session of every server has a line, and keeps its stored answer. */
function chooseSessionFont(lists: readonly (readonly SessionItem[])[], { width, height }: Size): number {
  const fits = (size: number): boolean =>
    lists.every(
      (items) =>
        items.length * (size + LINE_GAP) <= height &&
        items.every(({ essential }) => measure(essential, size) <= width - 2),
    );
  return LARGE_FONT_SIZES.find(fits) ?? FontSize.caption;
}

/** Gives each session a line if the row is high enough. Otherwise they share lines, and the rest are counted. */
function drawSessionItems(items: readonly SessionItem[], { x, y, width, height }: Box, size: number): FigureMark[] {
  const lineHeight = size + LINE_GAP;
  const maxLines = Math.max(1, Math.floor(height / lineHeight));
  const nameWidth = Math.max(...items.map(({ forms }) => measure(forms.at(-1) ?? '', size))) + INSET;
  const perLine = Math.min(Math.ceil(items.length / maxLines), Math.max(1, Math.floor(width / nameWidth)));
  const places = perLine * maxLines;

  const shown: Pick<SessionItem, 'forms' | 'isExpired'>[] = items.slice(-places);
  if (items.length > places) shown[0] = { forms: [`+${items.length - places + 1}`], isExpired: false };

  const top = y + (height - (Math.ceil(shown.length / perLine) - 1) * lineHeight) / 2;
  const placeWidth = width / perLine;
  return shown.flatMap(({ forms, isExpired }, index) => {
    const label = forms.find((form) => measure(form, size) <= placeWidth - 2) ?? '…';
    const labelX = x + (index % perLine) * placeWidth;
    return drawSessionLabel(labelX, top + Math.floor(index / perLine) * lineHeight, label, size, isExpired);
  });
}

/** Where sessions are the subject, the server that has used them has an accented outline. */
export function drawSessionColumn(grid: LogGrid, rows: readonly LogRowData[], view: SessionView): TableNote {
  const { name, texts, hidden, sessionUser } = view;
  const column = grid.sideColumns.find(({ id }) => id === 'sessions');
  if (column === undefined) return { marks: [] };

  const outlineSize = { width: column.width - MARGIN, height: grid.rowHeight - 3 };
  const textSize = { ...outlineSize, width: outlineSize.width - INSET };
  const lists = rows.map((rowData) => listSessionItems(rowData, view));
  const size = chooseSessionFont(lists, textSize);

  const marks = rows.flatMap(({ address }, row): FigureMark[] => {
    const middle = getRowMiddleY(grid, row);
    if (hidden.commitment) return [captionAt(column.x + INSET, middle, '?', { meaning: { kind: 'hidden' } })];
    const items = at(lists, row);
    if (items.length === 0) return [];

    const corner = { x: column.x + MARGIN - 1, y: middle - outlineSize.height / 2 };
    const isSubject = address === sessionUser;
    const style = { fill: 'lit', stroke: 'accent', thickness: 2 } as const;
    const outline: FigureMark = { kind: 'rect', ...corner, ...outlineSize, radius: 4, ...(isSubject && style) };
    const words = drawSessionItems(items, { x: corner.x + INSET - 1, y: corner.y, ...textSize }, size);

    const spoken = items.map(({ forms: [form = ''], isExpired }) => (isExpired ? texts.memory.expired(form) : form));
    const label = texts.memory.sessionsOf(name(address), spoken.join('; '));
    const meaning: Meaning = { kind: 'sessions', also: isSubject ? 'usedSessions' : undefined, server: address };
    return withMeaning(meaning, [describeMarks([outline, ...words], 'column-sessions', label)]);
  });
  return { marks };
}

/** Points at the last use of the session that the newest entry has displaced. With a timeout, the reason may be another. */
export function drawEviction(grid: LogGrid, rows: readonly LogRowData[], view: SessionView): TableNote {
  const { spec, history, texts, hidden } = view;
  const expired = history.expired.at(-1);
  const row = rows.findIndex(({ address }) => address === expired?.address);
  const member = rows[row]?.member;
  const hasJustOpened = member?.machine.sessions.has(member.raft.lastApplied) === true;
  if (expired === undefined || !hasJustOpened || hidden.commitment || spec.raft.sessionTimeoutMs > 0)
    return { marks: [] };

  const owner = nameSession(expired.id, view);
  const caption = texts.memory.evicted(spec.raft.sessionLimit, owner);
  const index = expired.session?.usedIndex ?? 0;
  if (!isIndexShown(grid, index) || index <= member.raft.log.baseIndex) return { marks: [], caption };

  const { x, width } = getLogCellBox(grid, row, index);
  const style = { anchor: 'middle', ink: 'accent-text', isStrong: true } as const;
  const drawFoot = (y: number): FigureMark[] => [captionAt(x + width / 2, y, texts.memory.lastUse(owner), style)];
  return { marks: [outlineCells(grid, row, index)], caption, drawFoot };
}

/** Writes a word on the lower edge of a cell. A cell without the room for that gets a round sign. */
function drawSkipSign(
  grid: LogGrid,
  rows: readonly RowWithCells[],
  row: number,
  index: number,
  word: string,
): FigureMark {
  const cell = getLogCellBox(grid, row, index);
  const middle = { x: cell.x + cell.width / 2, y: cell.y + cell.height - 1 };
  const tag = boxAround(middle, { width: measure(word) / 2 + 4, height: LINE_HEIGHT / 2 });
  const texts = rows.flatMap(({ cells }) => cells).flatMap(listCellTextBoxes);

  if (tag.width > cell.width || texts.some((text) => boxesOverlap(text, tag))) {
    const { scale, ...corner } = at(placeCellSigns(grid, rows, row, [index]), 0);
    return { ...drawCellSign('skipped', corner), scale };
  }

  const outline: FigureMark = { kind: 'rect', ...tag, radius: tag.height / 2, fill: 'accent-text' };
  const label = labelAt(middle, word, FontSize.caption, { ink: 'paper', isStrong: false });
  return groupAt(ORIGIN, [outline, label], { className: 'sign-skipped' });
}

/** Signs each entry that its server has skipped. Until a later entry is applied, it is connected to its original. */
export function drawSkippedEntries(grid: LogGrid, rows: readonly RowWithCells[], view: SessionView): TableNote {
  const { history, name, texts } = view;
  const describe = ({ address, index, originalIndex }: SkippedEntry): string =>
    originalIndex === null
      ? texts.memory.refused(name(address), index)
      : texts.memory.repeats(name(address), index, originalIndex);

  const marks: FigureMark[] = [];
  const lastApplied = Math.max(...rows.map(({ member }) => member.raft.lastApplied));
  let latest: SkippedEntry | undefined;
  for (const skipped of view.hidden.commitment ? [] : history.skipped) {
    const row = rows.findIndex(({ address }) => address === skipped.address);
    if (!isIndexShown(grid, skipped.index) || rows[row]?.member.raft.log.entryAt(skipped.index) === undefined) continue;

    const sign = drawSkipSign(grid, rows, row, skipped.index, texts.table.skipped);
    const meaning: Meaning = { kind: 'skipped', server: skipped.address, index: skipped.index };
    marks.push(describeMarks([{ ...sign, meaning }], 'skipped-entry', describe(skipped)));
    if (skipped.index === lastApplied) latest ??= skipped;
  }

  if (latest === undefined) return { marks };
  const { address, index, originalIndex } = latest;
  const caption = describe(latest);
  if (originalIndex === null || !isIndexShown(grid, originalIndex)) return { marks, caption };

  // The connector hangs below the last row, whose server may have run neither entry.
  const row = rows.findIndex((each) => each.address === address);
  const indexes = [originalIndex, index] as const;
  const outlines = indexes.map((each) => outlineCells(grid, row, each));
  return {
    marks: [...outlines, ...marks],
    caption,
    drawFoot: (y) => drawConnector(grid, indexes, y, name(address), view),
  };
}

function drawConnector(
  grid: LogGrid,
  indexes: readonly [number, number],
  y: number,
  server: string,
  { texts }: SessionView,
): FigureMark[] {
  const [from = 0, to = 0] = indexes.map((index) => getLogCellBox(grid, 0, index)).map(({ x, width }) => x + width / 2);
  const top = y - LINE_HEIGHT + 2;
  const points = [
    { x: from, y: top },
    { x: from, y },
    { x: to, y },
    { x: to, y: top },
  ];
  const style = { ink: 'accent-text', isStrong: true } as const;
  const connector: FigureMark = {
    kind: 'line',
    points,
    stroke: 'accent',
    thickness: 2.2,
    isRound: true,
    className: 'repeat-connector',
  };

  const sameCommand = texts.memory.sameCommand(server);
  const label = measure(sameCommand) + 2 * INSET < from ? sameCommand : texts.memory.ranOnce(server);
  return [connector, captionAt(from - INSET, y - 2, label, { ...style, anchor: 'end' })];
}
