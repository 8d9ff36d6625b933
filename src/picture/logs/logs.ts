import type { World } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { Entry } from '#raft/log.ts';
import type { Leader, Server } from '#raft/server.ts';
import type { FocusJson, TableColumn } from '#scenario/types.ts';
import type { ErasedEntries } from '#story/trail.ts';
import { captionAt, type FigureInput } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import type { Box, Size } from '../layout/point.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { type Figure, type FigureMark, type GroupMark, groupAt, type TextMark, withMeaning } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { NOTE_TEXT } from '../marks/tags.ts';
import { isCommitGuaranteed } from '../not-raft.ts';
import { formatFigureTitle } from '../svg/title.ts';
import { drawCellFrame, drawRanges, drawViolations, isInRanges, type OutlinedRange } from './cell-frames.ts';
import { measureCommands } from './command-lengths.ts';
import { chooseLettering, drawEntryCell, type EntryLook, type Lettering } from './entry-cell.ts';
import { formatConfigurationChange, formatEntryLabel } from './entry-label.ts';
import type { HistoryLayer } from './history-types.ts';
import { drawLogCell, type LogCell, MIN_COMMAND_LETTERS } from './log-cell.ts';
import { type ColumnContext, drawSideCells, drawSideHeadings, measureSideColumns } from './log-columns.ts';
import { countStoredEntries, drawLock, drawStoredCounts, needsSecondLine, type StoredCount } from './log-counts.ts';
import {
  type CommittedPrefix,
  findFirstConflictIndex,
  formatStateMachine,
  getReplicationFlow,
  type LogRowData,
  listLogRows,
  pickDisplayedLeader,
  pickReferenceLog,
} from './log-facts.ts';
import {
  COUNT_LINE_HEIGHT,
  getColumnEndX,
  getColumnWidth,
  getLogCellBox,
  getRowMiddleY,
  type LogGrid,
  type LogGridRequirements,
  layOutLogGrid,
  listIndexes,
  MAX_UNFOLDED_ENTRIES,
  MIN_VISIBLE_ENTRIES,
  MONO_LETTER_WIDTH,
  NARROW_TABLE_WIDTH,
  pickLabelledIndexes,
  type SideColumn,
} from './log-grid.ts';
import type { ComparisonLayer } from './log-relation.ts';
import { drawCommitBar, drawHiddenLog, drawLogSummaryCards } from './log-row.ts';
import { type FooterLayout, layOutFooter } from './table-footer.ts';
import { CAPTION_INSET, isIndexShown, type TableNote } from './table-note.ts';
import { alignWith } from './table-part.ts';
import { addTallyArea, measureExtraTallyWidth, type TallyNeeds } from './tally-area.ts';

const KEY_SYMBOL_X = 13;
const KEY_LABEL_OFFSET = 14;
const KEY_ITEM_GAP = 12;
const KEY_SYMBOL_WIDTH = 27;
const EXPORTED_COLUMN_WIDTH = 66;
/** Columns for a scene's later entries are reserved only while every command still fits on one line. */
const MIN_SIDE_COLUMNS_WIDTH = 135;
const RESERVED_CELL_PADDING = 32;

/** Columns that are asked for (true) or switched off (false). The others appear if they are standard and fit. */
export type ColumnChoices = { readonly [C in TableColumn | 'commitIndex']?: boolean };

export interface TallyDrawing {
  readonly marks: readonly FigureMark[];
  /** The entry whose copies are counted. */
  readonly index: number | undefined;
  /** Whose place the line below a pair takes: that of the key, or also that of the counts below the logs. */
  readonly pairLine: 'caption' | 'counts' | null;
}

/** The tallies of a moment. They are passed in, so that the first screen does not load their code. */
export interface TallyLayer extends TallyNeeds {
  readonly draw: (grid: LogGrid) => TallyDrawing | null;
}

/** What a moment adds to the table's state. */
export interface TableLayers {
  readonly tallies?: TallyLayer | undefined;
  readonly history?: HistoryLayer | undefined;
  readonly comparison?: ComparisonLayer | undefined;
  /** The entries that a scene has asked to outline. */
  readonly ranges?: readonly OutlinedRange[] | undefined;
  /** Draws the note on those entries, in the line below the logs whose middle is at `y`. */
  readonly drawRangeNote?: ((grid: LogGrid, y: number) => FigureMark[]) | undefined;
  /** Set at an answer that rests on certain entries. All others recede. */
  readonly isEvidence?: ((server: Server, index: number) => boolean) | undefined;
  /** The entry that the headline is about. */
  readonly subjectIndex?: number | undefined;
  /** The entry that the headline's violation is about. A tally may count another one. */
  readonly violatedIndex?: number | undefined;
  readonly broken?: readonly Violation[];
}

/** The moment that the server table shows, and what to show besides the entries. */
export interface LogViewOptions
  extends TableLayers,
    Pick<FigureInput, 'timeline' | 'step' | 'name' | 'texts' | 'recording' | 'hidden'> {
  readonly world: World;
  /** Other worlds that must be drawn at the same scale. */
  readonly twins?: readonly World[];
  /** The moment of a scene at which its logs are longest. The table has room for that throughout, and for no more. */
  readonly fullestWorld?: World | undefined;
  /** All moments of a scene. Each column is as wide as its commands need at any of them. */
  readonly sceneWorlds?: readonly World[] | undefined;
  /** The selected server. If there are two leaders, the selected one's `nextIndex` and `matchIndex` are shown. */
  readonly selected?: number | null;
  readonly from?: number | null;
  readonly isWhole?: boolean;
  /** Draws neutral cells and no counts, for scenes that only compare terms. */
  readonly isNeutral?: boolean;
  /** Lets the key say that a committed entry is never lost. Only for runs of correct Raft. */
  readonly isCommitFinal?: boolean;
  /** Leaves out the key for tinted cells and locks, where a speaker explains them. */
  readonly omitsKey?: boolean;
  readonly columns?: ColumnChoices;
  /** Asks for the role column, unless a command longer than `x=1` needs its width. */
  readonly prefersRoles?: boolean;
  /** The servers and entries that a stop is about. */
  readonly focus?: { readonly servers: readonly number[]; readonly entries: NonNullable<FocusJson['entries']> };
}

/** The drawn table, in layers from the bottom up. Rows are separate, because the page makes their parts buttons. */
export interface LogsDrawing {
  readonly grid: LogGrid;
  readonly lastIndex: number;
  readonly counts: readonly StoredCount[];
  readonly tallies: TallyDrawing | null;
  readonly backdrop: readonly FigureMark[];
  readonly rows: readonly (LogRowData & { readonly head: readonly TextMark[]; readonly cells: readonly LogCell[] })[];
  readonly marks: readonly FigureMark[];
  /** The commit bars. Each has a stable key, so that the page can slide it. */
  readonly pointers: readonly GroupMark[];
}

interface Table extends LogViewOptions {
  readonly grid: LogGrid;
  readonly rows: readonly LogRowData[];
  readonly counts: readonly StoredCount[];
  /** The leader whose progress is shown. Null if there is none or it is not asked for. */
  readonly leader: Leader | null;
  readonly tallyDrawing: TallyDrawing | null;
  readonly width: number;
}

const ORIGIN = { x: 0, y: 0 };
const NO_TALLIES: TallyNeeds = { shown: 0, reserved: 0, minimum: 1 };

/** Draws the server table: a row for each server, with the logs aligned by index. Reads only the indexes that fit. */
export function drawLogs(options: LogViewOptions, size: Size): LogsDrawing {
  const { timeline, world, texts, hidden } = options;
  const rows = listLogRows(world);
  const committed = hidden.commitment ? null : timeline.commitments.getActualCommitPoint(timeline.spec, world);
  const context = createColumnContext(options, rows, size.width);
  const needs = computeGridRequirements(options, rows, committed, context);
  const grid = layOutLogGrid(size, needs);
  const indexes = listIndexes(grid.first, grid.last);
  const lettering = chooseLettering(
    grid.cellHeight,
    indexes.map((index) => ({
      width: getLogCellBox(grid, 0, index).width,
      length: needs.digits + needs.getLetters(index),
    })),
  );
  const tallies = options.tallies?.draw(grid) ?? null;
  const counts = hidden.commitment || options.isNeutral ? [] : countStoredEntries(options, committed, indexes);
  const table = { ...options, grid, rows, counts, leader: context.leader, tallyDrawing: tallies, width: size.width };
  const drawn = rows.map((rowData, row) => ({
    ...rowData,
    head: drawSideCells(grid, rowData, row, isRowDimmed(options, rowData), context),
    cells: hidden.log.includes(rowData.address) ? [] : listCells(table, rowData, row, needs, lettering),
  }));

  const history = options.history?.draw(grid, rows, hasTwoTallies(options)) ?? { marks: [] };
  const footer = drawFooter(table, drawn, history);
  const cards = rows.flatMap(({ address, member }, row) =>
    hidden.log.includes(address)
      ? drawHiddenLog(grid, row)
      : drawLogSummaryCards(options.history?.getCardGrid(grid, address) ?? grid, row, member.raft, texts),
  );
  const layers = [
    groupAt(ORIGIN, drawHeadings(table, indexes, context), { key: 'headings', meaning: { kind: 'log' } }),
    groupAt(ORIGIN, footer.counts, { key: 'counts' }),
    alignWith('tallies', tallies?.marks ?? []),
    alignWith('logStart', cards),
    alignWith('flow', drawFlowStates(table)),
    groupAt(ORIGIN, footer.explanation, { key: 'explanation' }),
    groupAt(ORIGIN, [...history.marks, ...footer.notes], { key: 'history', meaning: { kind: 'remark' } }),
    alignWith('entries', [
      ...withMeaning({ kind: 'subject' }, drawRanges(table)),
      ...withMeaning({ kind: 'violation' }, drawViolations(table)),
    ]),
  ];
  const hasCommitBars = !hidden.commitment && options.columns?.commitIndex !== false && indexes.length > 0;
  return {
    grid,
    lastIndex: needs.lastIndex,
    counts,
    tallies,
    backdrop: [...drawSelectionBand(table), alignWith('entries', drawFocusBands(table))],
    rows: drawn,
    marks: layers,
    pointers: hasCommitBars ? rows.flatMap(({ member }, row) => drawCommitBar(grid, row, member.raft)) : [],
  };
}

function createColumnContext(options: LogViewOptions, rows: readonly LogRowData[], width: number): ColumnContext {
  const { timeline, name, texts, hidden, selected = null } = options;
  // Configurations need wide cells, and a scene's headings must not change as its logs grow.
  const hasLongLogs =
    options.fullestWorld !== undefined ||
    rows.some(({ member: { raft } }) => raft.log.lastIndex > 6 || raft.configurationIndex > 0);
  const hasPreVote = timeline.spec.raft.preVote;
  const showsDiskVote = options.columns?.votedFor === true;
  const leader = options.columns?.progress === true ? pickDisplayedLeader(rows, selected) : null;
  const sessionsWidth = options.history?.measureSessions(width) ?? 0;
  return { name, texts, width, sessionsWidth, hidden, showsDiskVote, hasPreVote, hasLongLogs, leader };
}

function hasTwoTallies({ tallies }: TableLayers): boolean {
  return (tallies?.shown ?? 0) > 1;
}

/** Draws the lines below the logs. The first free one goes to the trail, or else to the comparison, or else to the key. */
function drawFooter(
  table: Table,
  drawn: LogsDrawing['rows'],
  { caption, drawFoot }: TableNote,
): Record<'counts' | 'notes' | 'explanation', FigureMark[]> {
  const { grid, counts, texts, tallyDrawing, drawRangeNote } = table;
  const footer = layOutFooter(grid, {
    tallies: tallyDrawing && (tallyDrawing.pairLine ?? 'beside'),
    hasFootnote: (drawRangeNote ?? drawFoot) !== undefined,
    countLines: counts.some(needsSecondLine) ? 2 : Math.min(1, counts.length),
  });

  const { firstLine, firstLineY } = footer;
  const notes = caption === undefined ? [] : drawCaption(caption, footer.freeLines, grid);
  if (firstLine === 'footnote') {
    const footnote = drawRangeNote?.(grid, firstLineY) ?? drawFoot?.(firstLineY) ?? [];
    return { counts: [], notes: [...footnote, ...notes], explanation: [] };
  }

  const freeLines = notes.length > 0 ? [] : footer.freeLines;
  const comparison = drawComparison(table, drawn, { ...footer, freeLines });
  const countOptions = {
    focusIndex: pickCountFocus(table),
    occupied: comparison?.boxInFirstLine ?? null,
    // The count of a pair may be a past one, and that of a joint configuration is too long to repeat.
    talliedIndex: hasTwoTallies(table) ? tallyDrawing?.index : undefined,
    hasSecondLine: footer.hasSecondCountLine,
  };
  return {
    counts: firstLine === 'counts' ? drawStoredCounts(grid, counts, countOptions, texts) : [],
    notes,
    explanation: comparison === null ? drawKey(table, drawn, freeLines) : [comparison.mark],
  };
}

function drawCaption(caption: string, [y]: readonly number[], { width }: LogGrid): FigureMark[] {
  const size = estimateTextWidth(caption, FontSize.label) + CAPTION_INSET <= width ? FontSize.label : FontSize.caption;
  if (y === undefined) return [];
  return [captionAt(CAPTION_INSET, y, caption, { ...NOTE_TEXT, size })];
}

function listErased({ history }: LogViewOptions): readonly ErasedEntries[] {
  return history?.erased ?? [];
}

function isRowDimmed({ focus }: LogViewOptions, { address }: LogRowData): boolean {
  return focus !== undefined && focus.servers.length > 0 && !focus.servers.includes(address);
}

/** Beside tallies, a configuration says what it changes, because the seats show who the members are. */
function labelEntry(
  { timeline, tallies, history, columns, name, texts }: LogViewOptions,
  server: Server,
  index: number,
  entry: Entry,
): string {
  const { spec } = timeline;
  const change =
    tallies && spec.recorded === undefined
      ? formatConfigurationChange(server, spec.configuration, index, entry, name, texts)
      : null;
  const number = columns?.sessions === true ? history?.formatCommandNumber(entry) : null;
  return change ?? number ?? formatEntryLabel(spec, index, entry, name);
}

function listCells(
  table: Table,
  rowData: LogRowData,
  row: number,
  { getLetters }: LogGridRequirements,
  lettering: Lettering,
): LogCell[] {
  const { grid, hidden, isNeutral } = table;
  const { disk } = rowData;
  const { raft } = rowData.member;
  const { log, commitIndex } = raft;
  const removed = listErased(table).filter(({ address }) => address === rowData.address);

  // A stop that names only entries dims all other cells. One that names servers dims the other rows.
  const entries = table.focus?.servers.length === 0 ? table.focus.entries : [];
  const isDimmed = (index: number, term: number): boolean => {
    if (table.isEvidence !== undefined) return !table.isEvidence(raft, index);
    const isNamed = entries.some((entry) => entry.index === index && (entry.term ?? term) === term);
    return isRowDimmed(table, rowData) || (entries.length > 0 && !isNamed);
  };

  const getLook = (index: number): EntryLook => {
    if (index > log.lastIndex) return 'removed';
    if (hidden.commitment || isNeutral) return 'neutral';
    return index <= commitIndex ? 'committed' : 'uncommitted';
  };

  return listIndexes(grid.first, grid.last)
    .filter((index) => index > log.baseIndex)
    .map((index) => {
      const erased = removed.flatMap(({ fromIndex, entries }) => entries[index - fromIndex] ?? [])[0];
      const entry = log.entryAt(index) ?? erased;
      const term = entry?.term ?? 0;
      const command = entry === undefined ? '' : labelEntry(table, raft, index, entry);
      const isConfiguration = entry?.command.kind === 'configuration';
      const box = getLogCellBox(grid, row, index);
      const cell = {
        ...box,
        server: rowData.address,
        index,
        term,
        command,
        isConfiguration,
        ...lettering,
        letters: getLetters(index),
        look: getLook(index),
        isUnwritten: index <= log.lastIndex && index > disk.baseIndex && disk.termAt(index) !== term,
        isDimmed: isDimmed(index, term),
      };

      if (erased === undefined || erased.term === term) return cell;
      return {
        ...cell,
        replacedTerm: erased.term,
        replacedCommand: labelEntry(table, raft, index, erased),
      };
    });
}

/** Returns the columns that are asked for or switched off. `letters` is the typical length of a command. */
function chooseSideColumns(
  options: LogViewOptions,
  letters: number,
  context: ColumnContext,
): { [C in SideColumn]?: boolean } {
  const { columns = {} } = options;
  const hasProgress = columns.progress === true;
  const hasFlow = hasProgress && options.timeline.spec.raft.pipelining;
  // A narrow table has no space to show the vote twice.
  const hasDiskVoteOnly = context.showsDiskVote && columns.disk === true && context.width < NARROW_TABLE_WIDTH;
  const chosen: { [C in SideColumn]?: boolean } = {
    ...columns,
    name: true,
    nextIndex: hasProgress,
    matchIndex: hasProgress,
    flow: hasFlow,
  };
  if (context.sessionsWidth === 0) chosen.sessions = false;
  if (options.prefersRoles === true && letters <= MIN_COMMAND_LETTERS) chosen.role ??= true;
  // The commit bars show commitIndex too, and a narrow table has no space for three numbers.
  if (hasProgress && context.width < NARROW_TABLE_WIDTH) chosen.commitIndex ??= false;
  if (hasDiskVoteOnly) {
    chosen.term = false;
    chosen.votedFor = false;
  }
  return chosen;
}

function computeGridRequirements(
  options: LogViewOptions,
  rows: readonly LogRowData[],
  committed: CommittedPrefix | null,
  context: ColumnContext,
): LogGridRequirements {
  const { twins = [], columns = {}, fullestWorld, tallies = NO_TALLIES } = options;
  const allRows = [...rows, ...twins.flatMap(listLogRows)];
  const logs = allRows.map(({ member }) => member.raft.log);
  const erasedEnds = listErased(options).map(({ fromIndex, entries }) => fromIndex + entries.length - 1);
  const lengths = logs.map(({ lastIndex }) => lastIndex);

  // Runs shown side by side display the same index range, around where their logs diverge.
  const isCompared = twins.length > 0 && options.recording === undefined;
  const reference = pickReferenceLog(rows, null);
  const conflicts = logs.flatMap((log) => findFirstConflictIndex(log, reference) ?? []);
  const equal = Math.min(...lengths, ...conflicts.map((index) => index - 1));

  const reservedRows = fullestWorld === undefined ? [] : listLogRows(fullestWorld);
  const reservedLogs = reservedRows.map(({ member }) => member.raft.log);
  const isFixed = fullestWorld !== undefined;

  const sceneRows = options.sceneWorlds?.flatMap(listLogRows) ?? reservedRows;
  const commands = measureCommands(
    [...allRows, ...sceneRows],
    (server, index, entry) => labelEntry(options, server, index, entry),
    options.isWhole === true,
  );
  const chosen = chooseSideColumns(options, commands.letters, context);
  const talliesWidth = measureExtraTallyWidth(tallies);
  const affordable =
    (context.width - MIN_SIDE_COLUMNS_WIDTH - talliesWidth) /
    (commands.letters * MONO_LETTER_WIDTH + RESERVED_CELL_PADDING);
  const reserved = reservedLogs.map((log) => Math.min(log.lastIndex, Math.max(1, Math.floor(affordable))));
  const lastIndex = Math.max(0, ...lengths, ...erasedEnds, ...reserved);
  if (isFixed) {
    if (lastIndex === 0) chosen.commitIndex ??= false;
    if ([...rows, ...reservedRows].every(({ member }) => formatStateMachine(member.machine) === ''))
      chosen.state ??= false;
  }

  return {
    rows: rows.length,
    lastIndex,
    isFixed,
    endIndex: Math.max(0, ...(isCompared ? lengths : lengths.slice(0, rows.length)), ...erasedEnds),
    anchor: getAnchorIndex(options, equal, isCompared ? null : committed),
    // The frames of a recording must share one layout, which a passing conflict would change.
    conflictIndex: conflicts.length === 0 || options.recording !== undefined ? null : Math.min(...conflicts),
    from: options.from ?? null,
    isWhole: options.isWhole === true,
    digits: String(Math.max(1, ...logs.map(({ lastTerm }) => lastTerm))).length,
    ...commands,
    hasProgress: columns.progress === true,
    hasTallies: tallies.reserved > 0,
    needsCountLine: tallies.shown + tallies.reserved > 0 || (isFixed ? lastIndex > 0 : !context.hidden.commitment),
    maxCaptionLines: options.omitsKey ? 2 : 3,
    measureColumns: (fontSize) => measureSideColumns([...allRows, ...reservedRows], chosen, fontSize, context),
    addTallies: (measured) => {
      const unfolded = options.isWhole === true && lastIndex <= MAX_UNFOLDED_ENTRIES ? lastIndex : MIN_VISIBLE_ENTRIES;
      const entries = isFixed ? unfolded : Math.max(unfolded, MIN_VISIBLE_ENTRIES);
      return addTallyArea(measured, tallies, { entries, letters: commands.minLetters }, context.width);
    },
  };
}

/**
 * Returns the index to keep in view: a violating, truncated or focused entry, the headline's, or else the end of the committed or
 * common prefix.
 */
function getAnchorIndex(options: LogViewOptions, equal: number, committed: CommittedPrefix | null): number {
  const { broken = [], focus, subjectIndex } = options;
  const subject = broken[0]?.index ?? listErased(options)[0]?.fromIndex ?? focus?.entries[0]?.index ?? subjectIndex;
  return subject ?? Math.max(equal, committed?.index ?? 0);
}

/** Returns the index whose count matters most: the stop's, or else where the committed entries end. */
function pickCountFocus({ focus, counts }: Table): number {
  const count =
    counts.find(({ index }) => index === focus?.entries[0]?.index) ??
    counts.findLast(({ isOlderTerm }) => isOlderTerm) ??
    counts.find(({ isLocked }) => !isLocked) ??
    counts.at(-1);
  return count?.index ?? 0;
}

function drawHeadings(
  { grid, focus, texts, fullestWorld }: Table,
  indexes: readonly number[],
  context: ColumnContext,
): FigureMark[] {
  const { minColumnWidth, top, left } = grid;
  const y = top - 10;
  const focused = focus?.entries.map(({ index }) => index) ?? [];
  const numbers = pickLabelledIndexes(indexes, minColumnWidth, focused[0] ?? 0).map((index) => {
    const style = {
      anchor: 'middle',
      className: 'column-head',
      key: String(index),
      attributes: { 'data-index': index },
    } as const;
    const strong = focused.includes(index) && ({ isStrong: true, ink: 'accent-text' } as const);
    return captionAt(getColumnEndX(grid, index) - getColumnWidth(grid, index) / 2, y, String(index), {
      ...style,
      ...strong,
    });
  });
  const title =
    top > 30 && indexes.length > 0 && fullestWorld === undefined ? [captionAt(left + 3, 9, texts.table.log)] : [];
  return [alignWith('logStart', title), alignWith('entries', numbers), ...drawSideHeadings(grid, y, context)];
}

function drawSelectionBand({ grid, rows, selected }: Table): FigureMark[] {
  const row = rows.findIndex(({ address }) => address === selected);
  if (row < 0) return [];
  const { top, rowHeight: height, width } = grid;
  return [
    { kind: 'rect', x: 0, y: top + row * height, width, height, radius: 5, fill: 'lit', meaning: { kind: 'selected' } },
  ];
}

/** Draws the leader's flow-control state for each follower. */
function drawFlowStates({ grid, rows, leader, timeline, name, texts, width }: Table): FigureMark[] {
  const column = grid.sideColumns.find(({ id }) => id === 'flow');
  if (column === undefined || leader === null) return [];
  return rows.flatMap(({ address }, row) => {
    const flow = getReplicationFlow(leader, address, timeline.spec.raft);
    if (flow === null) return [];
    const { state, underWay, window } = flow;
    const long = texts.common.flow(state, underWay, window);
    const attributes = { role: 'img', 'aria-label': texts.logs.sendsTo(name(leader.id), name(address), long) };
    const meaning: Meaning = { kind: 'flow', from: leader.id, to: address, value: long };
    const style = {
      meaning,
      anchor: 'end',
      isStrong: state === 'replicate' && underWay >= window,
      attributes,
    } as const;
    const caption = width < NARROW_TABLE_WIDTH ? texts.common.flowShort(state, underWay, window) : long;
    return captionAt(column.x + column.width, getRowMiddleY(grid, row), caption, style);
  });
}

/** Draws a band behind each index that the stop, or else a violation, a tally or the headline, is about, unless an outline singles it out. */
function drawFocusBands({ grid, focus, tallyDrawing, subjectIndex, violatedIndex, ranges = [] }: Table): FigureMark[] {
  const { first, last, top, bottom } = grid;
  const y = Math.max(0, top - 19);
  const focused = focus?.entries.map(({ index }) => index) ?? [];
  return (focused.length > 0 ? focused : [violatedIndex ?? tallyDrawing?.index ?? subjectIndex ?? 0])
    .filter((index) => index >= first && index <= last)
    .filter((index) => !ranges.some((range) => range.first === index && range.last === index))
    .map((index) => {
      const width = getColumnWidth(grid, index);
      const box = { x: getColumnEndX(grid, index) - width, y, width, height: bottom - y };
      return {
        kind: 'rect',
        ...box,
        radius: 5,
        fill: 'lit',
        className: 'focused-index',
        meaning: { kind: 'subject', index },
      };
    });
}

/** Outlines the two cells that the event compared, with their relation, and says below the logs what follows from it. */
function drawComparison(
  table: Table,
  drawn: LogsDrawing['rows'],
  { firstLine, freeLines }: FooterLayout,
): { readonly mark: FigureMark; readonly boxInFirstLine: Box | null } | null {
  const { grid, comparison, ranges = [], name, texts } = table;
  if (comparison === undefined) return null;
  const { theirs, own, label } = comparison;
  const shown = [theirs, own].filter(({ index }) => isIndexShown(grid, index));
  if (shown.length === 0) return null;

  const frames = shown
    .filter(({ address, index }) => !isInRanges(ranges, address, index))
    .flatMap(({ address, index }) => drawCellFrame(table, address, index, { className: 'compared-cell' }));
  const placed = comparison.placeRelation(comparison, grid, drawn, table.focus?.entries ?? [], table);
  const relation = placed?.isBelowLogs === true && firstLine !== 'counts' ? null : placed;
  const boxInFirstLine = relation?.isBelowLogs === true ? relation.box : null;

  const caption =
    comparison.isHypothetical === true
      ? texts.logs.versus(name(theirs.address), name(own.address), label)
      : texts.logs.compares(name(own.address), label);
  const lines = freeLines.filter((y) => boxInFirstLine === null || y > grid.bottom + COUNT_LINE_HEIGHT);
  const marks = [alignWith('entries', [...frames, ...(relation?.marks ?? [])]), ...drawCaption(caption, lines, grid)];
  const mark = groupAt(ORIGIN, marks, {
    meaning: { kind: 'compared', value: caption },
    attributes: { role: 'img', 'aria-label': caption },
  });
  return { mark, boxInFirstLine };
}

/** Draws a blank committed cell, in the colour of the last one in view. */
function drawCommittedSymbol({ counts, rows }: Table): FigureMark {
  const commitIndex = Math.max(0, ...rows.filter(({ isUp }) => isUp).map(({ member }) => member.raft.commitIndex));
  const term = (counts.findLast(({ index }) => index <= commitIndex) ?? counts[0])?.term ?? 0;
  const cell = drawEntryCell({ width: 16, height: 12, term, command: '', look: 'committed' });
  return groupAt(
    { x: -8, y: -6 },
    cell.filter(({ kind }) => kind !== 'text'),
  );
}

/** Draws the key below the table. It has only the marks that are in view, and all of those or none. */
function drawKey(table: Table, drawn: LogsDrawing['rows'], lines: readonly number[]): FigureMark[] {
  const { counts, texts, width } = table;
  // Whoever has got to a folded log or to a joint configuration has read the key long ago.
  const isAdvanced = table.grid.first > 1 || counts.some(({ tally }) => tally.halves.length > 1);
  if (counts.length === 0 || table.omitsKey || isAdvanced) return [];

  const shown: { symbol: FigureMark; label: string }[] = [];
  if (drawn.some(({ cells }) => cells.some(({ look }) => look === 'committed')))
    shown.push({ symbol: drawCommittedSymbol(table), label: texts.table.key.tinted });
  if (counts.some(({ isLocked }) => isLocked))
    shown.push({ symbol: drawLock(0, 0, 'text-2'), label: describeLock(table) });

  let x = 0;
  let line = 0;
  const items = shown.flatMap(({ symbol, label }) => {
    const itemWidth = estimateTextWidth(label, FontSize.caption) + KEY_SYMBOL_WIDTH;
    if (x + itemWidth > width) {
      x = 0;
      line += itemWidth > width ? lines.length : 1;
    }
    const position = { x: x + KEY_SYMBOL_X, y: lines[line] ?? 0 };
    x += itemWidth + KEY_ITEM_GAP;
    return line < lines.length
      ? groupAt(position, [symbol, captionAt(KEY_LABEL_OFFSET, 0, label)], {
          className: 'table-key',
          meaning: 'decoration',
        })
      : [];
  });
  return items.length === shown.length ? items : [];
}

/** A lock beyond a server's commitIndex looks like a contradiction, so the key then says why it is none. */
function describeLock({ counts, rows, isCommitFinal, texts: { table } }: Table): string {
  const lastLocked = counts.findLast(({ isLocked }) => isLocked)?.index ?? 0;
  if (rows.some(({ member }) => member.raft.commitIndex < lastLocked)) return table.key.lockNotKnown;
  return isCommitFinal ? table.key.lock : table.key.lockWithoutGuarantee;
}

function drawPositionedLogCell(cell: LogCell): FigureMark {
  return groupAt(cell, drawLogCell(cell));
}

/** Returns all marks of the table as one flat list, for non-interactive rendering. */
export function flattenLogsDrawing({ backdrop, rows, marks, pointers }: LogsDrawing): FigureMark[] {
  const rowMarks = rows.flatMap(({ head, cells }) => [...head, ...cells.map(drawPositionedLogCell)]);
  // A key is unique only within its own row or layer.
  return [...backdrop, ...rowMarks, ...marks, ...pointers].map(({ key: _, ...mark }) => mark);
}

const MARGIN = 14;
/** Approximate width of the columns beside the logs. */
const SIDE_COLUMNS_WIDTH = 310;

/** Builds a standalone figure of the server table. Keeps role and term, since no cluster is shown beside it. */
export function buildLogsFigure(subject: FigureInput & TableLayers): Figure {
  const { timeline, step, texts, room = 660, table = {}, tallies = NO_TALLIES } = subject;
  const twins = Object.values(subject.recording ?? {}).map((moment) => timeline.worldAt(moment.step));
  const world = timeline.worldAt(step);
  const longest = Math.max(4, ...[world, ...twins].flatMap(listLogRows).map(({ member }) => member.raft.log.lastIndex));
  const talliesWidth = measureExtraTallyWidth(tallies);
  const size = {
    width:
      SIDE_COLUMNS_WIDTH +
      talliesWidth +
      (subject.history?.measureSessions(Infinity) ?? 0) +
      Math.min(room, longest * EXPORTED_COLUMN_WIDTH),
    height: Infinity,
  };
  const columns = { role: true, term: true, votedFor: false, ...requestColumns(table.columns) };
  const isNeutral = table.cells === 'neutral';
  const isCommitFinal = isCommitGuaranteed(subject.timeline, subject.notRaft);
  const picture = drawLogs({ ...subject, world, twins, isWhole: true, columns, isNeutral, isCommitFinal }, size);
  return {
    title: formatFigureTitle(texts.logs.grid, subject),
    width: size.width + 2 * MARGIN,
    height: picture.grid.height + MARGIN,
    marks: [{ kind: 'group', x: MARGIN, y: MARGIN / 2, marks: flattenLogsDrawing(picture) }],
  };
}

export function requestColumns(columns: readonly TableColumn[] = []): ColumnChoices {
  return Object.fromEntries(columns.map((column) => [column, true]));
}

export function omitColumns(columns: readonly (keyof ColumnChoices)[] = []): ColumnChoices {
  return Object.fromEntries(columns.map((column) => [column, false]));
}
