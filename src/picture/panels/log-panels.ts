import { listDiskHolders } from '#analysis/tallies/commit-tally.ts';
import { tallyCopies } from '#analysis/tallies/tally.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { parseAddressOrThrow } from '#engine/cluster/names.ts';
import type { World } from '#engine/cluster/types.ts';
import type { Server } from '#raft/server.ts';
import type { FigureJson } from '#scenario/types.ts';
import { NO_TRAIL } from '#story/trail.ts';
import { formatTally } from '#texts/describe/tally.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { captionAt } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { minBy, type Size } from '../layout/point.ts';
import { countDisplayColumns, estimateTextWidth } from '../layout/text-metrics.ts';
import { describeHistory } from '../logs/describe-history.ts';
import { drawEntryCell } from '../logs/entry-cell.ts';
import { formatEntryLabel } from '../logs/entry-label.ts';
import { formatRole } from '../logs/log-columns.ts';
import { drawLock } from '../logs/log-counts.ts';
import { findCommittedTerm, findNewestLeaderRow, listLogRows } from '../logs/log-facts.ts';
import { COUNT_LINE_HEIGHT, MONO_LETTER_WIDTH } from '../logs/log-grid.ts';
import { drawLogs, flattenLogsDrawing, omitColumns, requestColumns } from '../logs/logs.ts';
import type { LogsDrawing } from '../logs/table-types.ts';
import { type Figure, type FigureMark, groupAt } from '../marks/mark.ts';
import { createTableLayers } from '../moment-layers.ts';
import { formatFigureTitle } from '../svg/title.ts';
import type { PanelRenderer, ReachedPanel } from './types.ts';

/** The panels of a figure of logs. They share one grid and one highlight, and count the same entries. */

const UNBOUNDED: Size = { width: 4000, height: Infinity };
const HEADER_HEIGHT = 20;
const ROW_HEIGHTS = { min: 14, low: 32, tall: 40 };
const MIN_COLUMN_WIDTH = 19;
/** Longer logs show only their terms, in columns of this width. */
const MAX_ENTRIES_WITH_COMMANDS = 6;
const TERM_COLUMN_WIDTH = 26;
/** What a cell needs besides the letters of its command, if they stand beside the term or below it. */
const CELL_PADDINGS = { beside: 34, below: 18, min: 8 };
const COUNT_HEIGHT = 23;
const COUNT_CELL_HEIGHT = 20;
const COUNT_GAP = 7;

export function createLogPanels(figure: FigureJson, panels: readonly ReachedPanel[]): PanelRenderer {
  const { columns, cells, entries = [] } = figure;
  const worlds = panels.map(({ world }) => world);
  const getLength = (world: World): number => Math.max(...listRaftStates(world).map(({ log }) => log.lastIndex));
  const fullestWorld = minBy(worlds, (world) => -getLength(world));
  const counted = entries.flatMap(({ index, term }) => findCountedEntry(panels, index, term) ?? []);

  const drawTable = ({ json, input, view, world }: ReachedPanel, size: Size): LogsDrawing => {
    const { history, comparison, ranges } = createTableLayers({ ...view, trail: NO_TRAIL }, input);
    const options = {
      ...input,
      world,
      history,
      comparison,
      ranges,
      fullestWorld,
      twins: worlds,
      sceneWorlds: worlds,
      isWhole: true,
      isBare: true,
      isNeutral: cells === 'neutral',
      columns: { ...omitColumns(['term', 'votedFor', 'state', 'commitIndex']), ...requestColumns(columns) },
      prefersRoles: true,
      // By index alone, so that an entry that replaces the counted one stands out too.
      focus: {
        servers: (json.focus?.servers ?? []).map(parseAddressOrThrow),
        entries: entries.map(({ index }) => ({ index })),
      },
    };
    return drawLogs(options, size);
  };

  // A comparison and the connector of a repeated command stand below the logs.
  const getNotesHeight = ({ json }: ReachedPanel): number =>
    json.focus?.compare !== undefined || columns?.includes('sessions') === true ? COUNT_LINE_HEIGHT + 2 : COUNT_GAP;
  const notesHeights = panels.map(getNotesHeight);
  const notesHeight = Math.max(COUNT_GAP, ...notesHeights);
  const meanNotesHeight = notesHeights.reduce((total, each) => total + each, 0) / panels.length;
  const countsHeight = counted.length * COUNT_HEIGHT;

  const draw = (panel: ReachedPanel, { width, height }: Size, isStacked = false): Figure => {
    const { input } = panel;
    // Stacked panels need not line up, so the height of the notes that some of them lack goes to the rows of all.
    const reserved = isStacked ? meanNotesHeight : notesHeight;
    // The table always keeps a line below its rows.
    const table = drawTable(panel, { width, height: height - countsHeight - reserved + COUNT_LINE_HEIGHT });
    const top = table.grid.bottom + (isStacked ? getNotesHeight(panel) : notesHeight);
    const counts = counted.map((entry, line) => drawCount(entry, panel, top + line * COUNT_HEIGHT));

    return describeHistory({
      title: formatFigureTitle(input.texts.logs.grid, input),
      description: [...describeRows(table, panel), ...counts.map(({ label }) => label)].join('; '),
      width: Math.min(width, Math.max(table.grid.width, ...counts.map((count) => count.width))),
      height: top + countsHeight,
      marks: [...flattenLogsDrawing(table), ...counts.map(({ mark }) => mark)],
    });
  };

  const tables = panels.map((panel) => drawTable(panel, UNBOUNDED));
  const rows = Math.max(0, ...tables.map((table) => table.rows.length));
  const getHeight = (rowHeight: number): number => HEADER_HEIGHT + rows * rowHeight + notesHeight + countsHeight;
  const getWidth = (form: keyof typeof CELL_PADDINGS): number => measureWidth(tables, form);
  return {
    minSize: { width: getWidth('min'), height: getHeight(ROW_HEIGHTS.min) },
    preferredSizes: [
      { width: getWidth('beside'), height: getHeight(ROW_HEIGHTS.low) },
      { width: getWidth('below'), height: getHeight(ROW_HEIGHTS.tall) },
    ],
    draw,
  };
}

function measureWidth(tables: readonly LogsDrawing[], form: keyof typeof CELL_PADDINGS): number {
  const sideWidth = Math.max(0, ...tables.map(({ grid }) => grid.width - (grid.right - grid.left)));
  const count = Math.max(0, ...tables.map(({ lastIndex }) => lastIndex));
  if (count > MAX_ENTRIES_WITH_COMMANDS)
    return sideWidth + count * (form === 'min' ? MIN_COLUMN_WIDTH : TERM_COLUMN_WIDTH);

  const letters = new Map<number, number>();
  for (const { index, command } of tables.flatMap(({ rows }) => rows.flatMap(({ cells }) => cells)))
    letters.set(index, Math.max(letters.get(index) ?? 0, countDisplayColumns(command)));

  const textWidth = [...letters.values()].reduce((sum, length) => sum + length * MONO_LETTER_WIDTH, 0);
  return sideWidth + textWidth + count * CELL_PADDINGS[form];
}

interface CountedEntry {
  readonly index: number;
  readonly term: number;
  readonly command: string;
  readonly isConfiguration: boolean;
  /** The server whose voters are counted in every panel, as it is in the first panel that has the entry. */
  readonly counter: Server;
}

/**
 * Finds the entry whose copies are counted. Looks in all panels, since one of them may have lost it. Undefined without
 * a term, or if none has it.
 */
function findCountedEntry(panels: readonly ReachedPanel[], index: number, term?: number): CountedEntry | undefined {
  for (const { world, input } of panels) {
    const copies = listRaftStates(world).map(({ log }) => log.entryAt(index));
    const entry = copies.find((copy) => copy !== undefined && copy.term === term);
    const counter = findNewestLeaderRow(listLogRows(world))?.member.raft;
    if (entry === undefined || counter === undefined) continue;

    const command = formatEntryLabel(input.timeline.spec, index, entry, input.name);
    return { index, term: entry.term, command, isConfiguration: entry.command.kind === 'configuration', counter };
  }
  return undefined;
}

/** Draws a line with the entry's cell, the number of its copies, and a lock if it is committed. */
function drawCount(entry: CountedEntry, { input: { timeline, texts }, world }: ReachedPanel, y: number) {
  const { index, term, command, counter } = entry;
  const isCommitted =
    findCommittedTerm(timeline.commitments.getActualCommitPoint(timeline.spec, world), index) === term;
  const holders = listDiskHolders(world, index, term, isCommitted);
  const count = formatTally(tallyCopies(new ClusterView(timeline.spec, world), counter, index, holders), texts);

  const cellWidth = countDisplayColumns(command) * MONO_LETTER_WIDTH + CELL_PADDINGS.beside;
  const cell = drawEntryCell({ ...entry, width: cellWidth, height: COUNT_CELL_HEIGHT, look: 'neutral' });
  const middle = COUNT_CELL_HEIGHT / 2;
  const text = `${texts.table.storedBy} ${count}`;
  const textX = cellWidth + COUNT_GAP + (isCommitted ? 2 * COUNT_GAP : 0);
  const marks: FigureMark[] = [
    ...cell,
    ...(isCommitted ? [drawLock(cellWidth + 1.5 * COUNT_GAP, middle)] : []),
    captionAt(textX, middle, text, { size: FontSize.label, ink: 'text' }),
  ];
  return {
    mark: groupAt({ x: 1, y }, marks, {
      className: 'panel-count',
      meaning: { kind: 'storedCount', index, term, value: count },
    }),
    width: textX + estimateTextWidth(text, FontSize.label),
    label: texts.table.stored(index, term, count, isCommitted),
  };
}

function describeRows({ rows }: LogsDrawing, { input: { name, texts } }: ReachedPanel): string[] {
  return rows.map((row) => {
    const { currentTerm, log } = row.member.raft;
    const head = texts.logs.row(name(row.address), formatRole(row, texts), currentTerm, log.lastIndex);
    const commands = row.cells.flatMap(({ term, command }) => (term === 0 ? [] : command));
    return [head, ...commands].filter((part) => part !== '').join(texts.common.signs.part);
  });
}
