import type { EntryId } from '#analysis/logs/entry-copies.ts';
import { listCounted } from '#analysis/tallies/tally.ts';
import { clamp } from '#base/clamp.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { LogTable, LogTableRow } from '#languages/driver/model/fate-types.ts';
import { captionAt, type FigureInput } from '#picture/figure-input.ts';
import { FontSize } from '#picture/layout/font-size.ts';
import { expandBox, type Size } from '#picture/layout/point.ts';
import { countDisplayColumns, estimateMaxTextWidth } from '#picture/layout/text-metrics.ts';
import { drawEntryCell, MAX_COMMAND_LETTERS } from '#picture/logs/entry-cell.ts';
import { formatEntryLabel } from '#picture/logs/entry-label.ts';
import { MONO_LETTER_WIDTH } from '#picture/logs/log-grid.ts';
import { drawSnapshotCard } from '#picture/logs/log-row.ts';
import { type Figure, type FigureMark, groupAt, strokedPathMark } from '#picture/marks/mark.ts';
import type { Meaning } from '#picture/marks/meaning.ts';
import { fillTemplate } from '#texts/template.ts';
import { describeOutlook, getOutlookHeading } from '../describe/log-table.ts';
import type { VerdictPart } from '../model/verdict-questions.ts';
import type { ScriptTextContext, ScriptTexts } from '../texts/types.ts';

/** Draws whole logs with who can win and the verdict on each entry. No verdict relies on colour. */

export interface VerdictTableOptions extends Pick<FigureInput, 'timeline' | 'step'>, ScriptTextContext {
  /** The figure is larger than this only if its cells would become too small. */
  readonly room: Size;
  /** The answers to leave out. The logs keep their places. */
  readonly hides: Readonly<Record<VerdictPart, boolean>>;
  readonly selected?: EntryId | null;
  /** How much the figure may be enlarged to fill the room. */
  readonly maxScale?: number;
}

type Cell = LogTableRow['cells'][number] & { readonly command: string };

interface Row extends LogTableRow {
  readonly baseTerm: number;
  /** "crashed" or "frozen". Empty for a running server. */
  readonly condition: string;
  readonly cells: readonly Cell[];
}

const MIN_CELL = 18;
const MIN_ROW_HEIGHT = 24;
const MAX_CELL = 46;
const CELL_GAP = 3;
const COLUMN_GAP = 16;
const HEADER_HEIGHT = 22;
const BRACKET_HEIGHT = 32;
/** Below this cell size, the voters give up their column. */
const MIN_CELL_WITH_VOTERS = 32;

const UNKNOWN_MARK_RADIUS = 6.5;
/** Enough for a snapshot's last index and term. */
const SNAPSHOT_WIDTH = 84;

interface Grid {
  readonly firstIndex: number;
  readonly columns: number;
  readonly left: number;
  readonly cellWidth: number;
  /** The length of the longest command. */
  readonly letters: number;
  readonly rowHeight: number;
  readonly outlookX: number;
  /** Null if there is no room for them. */
  readonly votersX: number | null;
  readonly width: number;
  readonly height: number;
}

/** Labels the entries as the server table does. */
function labelRows({ rows }: LogTable, { timeline, step, name, texts }: VerdictTableOptions): Row[] {
  const world = timeline.worldAt(step);
  const servers = listRaftStates(world);
  return rows.map((row) => {
    const log = servers.find(({ id }) => id === row.server)?.log;
    const cells = row.cells.map((cell) => {
      const entry = log?.entryAt(cell.index);
      return { ...cell, command: entry === undefined ? '' : formatEntryLabel(timeline.spec, cell.index, entry, name) };
    });

    const isUp = world.hosts.some(({ address, up }) => address === row.server && up);
    const fault = isUp ? texts.common.paused : texts.scriptTexts.logs.crashed;
    return { ...row, baseTerm: log?.baseTerm ?? 0, condition: row.isRunning ? '' : fault, cells };
  });
}

function layOut(table: LogTable, rows: readonly Row[], { name, texts, room }: VerdictTableOptions): Grid {
  const { logs } = texts.scriptTexts;
  const measure = (texts: readonly string[]): number =>
    Math.max(...texts.map((each) => estimateMaxTextWidth(each, FontSize.body)));
  const firstIndex = Math.max(1, Math.min(...rows.map(({ baseIndex }) => baseIndex)));
  const columns = Math.max(1, ...rows.map(({ baseIndex, cells }) => baseIndex + cells.length - firstIndex + 1));

  const conditionWidth = rows.some(({ isRunning }) => !isRunning)
    ? Math.max(...rows.map(({ condition }) => estimateMaxTextWidth(condition, FontSize.caption))) + 4
    : 0;
  const left = measure(rows.map(({ server }) => name(server))) + conditionWidth + 8;
  const outlookWidth = Math.max(
    estimateMaxTextWidth(getOutlookHeading(table, { texts }), FontSize.caption),
    measure([logs.canWin, ...rows.map((row) => describeOutlook(row, { texts }))]),
  );
  const votersWidth = measure([
    logs.votesFrom,
    ...rows.map(({ tally }) => listCounted(tally).map(name).join(texts.betweenNames)),
  ]);

  const free = room.width - left - COLUMN_GAP / 2 - outlookWidth;
  const cells = rows.flatMap((row) => row.cells);
  const letters = Math.min(
    MAX_COMMAND_LETTERS,
    Math.max(0, ...cells.map(({ command }) => countDisplayColumns(command))),
  );
  const snapshotWidth = rows.some(({ baseIndex }) => baseIndex === firstIndex) ? SNAPSHOT_WIDTH : 0;
  const labelWidth = Math.max(snapshotWidth, letters === 0 ? 0 : 10 * letters + 28);
  const neededWidth = Math.max(MIN_CELL_WITH_VOTERS, (letters + 2) * MONO_LETTER_WIDTH);
  const hasVoters = (free - COLUMN_GAP - votersWidth) / columns >= neededWidth;
  const cellWidth = clamp(
    (hasVoters ? free - COLUMN_GAP - votersWidth : free) / columns,
    cells.some(({ verdict }) => verdict === 'unknown') ? MIN_CELL + 2 * UNKNOWN_MARK_RADIUS : MIN_CELL,
    clamp(labelWidth, MAX_CELL, 2 * MAX_CELL),
  );
  const rowHeight = clamp(
    (room.height - HEADER_HEIGHT - BRACKET_HEIGHT) / rows.length,
    MIN_ROW_HEIGHT,
    Math.min(MAX_CELL, 1.5 * cellWidth),
  );

  const outlookX = left + columns * cellWidth + COLUMN_GAP / 2;
  const votersX = hasVoters ? outlookX + outlookWidth + COLUMN_GAP : null;
  const width = votersX === null ? outlookX + outlookWidth : votersX + votersWidth;
  const height = HEADER_HEIGHT + rows.length * rowHeight + BRACKET_HEIGHT;
  return { firstIndex, columns, left, cellWidth, letters, rowHeight, outlookX, votersX, width, height };
}

function getCellX({ left, firstIndex, cellWidth }: Grid, index: number): number {
  return left + (index - firstIndex) * cellWidth;
}

export function buildVerdictTable(table: LogTable, options: VerdictTableOptions): Figure {
  const { texts, room, hides, maxScale = 1 } = options;
  const { logs } = texts.scriptTexts;
  const rows = labelRows(table, options);
  const grid = layOut(table, rows, options);

  const marks: FigureMark[] = [];
  for (let column = 0; column < grid.columns; column++) {
    const index = grid.firstIndex + column;
    const x = getCellX(grid, index) + (grid.cellWidth - CELL_GAP) / 2;
    marks.push(captionAt(x, HEADER_HEIGHT / 2, String(index), { anchor: 'middle', meaning: { kind: 'log' } }));
  }

  const shown = new Set<string>();
  for (const [position, row] of rows.entries())
    marks.push(groupAt({ x: 0, y: HEADER_HEIGHT + position * grid.rowHeight }, drawRow(row, grid, options, shown)));

  if (!hides.entries) marks.push(...drawBrackets(table, grid, texts));
  if (!hides.winners) {
    marks.push(captionAt(grid.outlookX, HEADER_HEIGHT / 2, getOutlookHeading(table, { texts })));
    if (grid.votersX !== null) marks.push(captionAt(grid.votersX, HEADER_HEIGHT / 2, logs.votesFrom));
  }

  const scale = clamp(Math.min(room.width / grid.width, room.height / grid.height), 1, maxScale);
  return {
    title: logs.title,
    width: Math.floor(grid.width * scale),
    height: Math.floor(grid.height * scale),
    marks: [groupAt({ x: 0, y: 0 }, marks, { scale, meaning: { kind: 'outlook' } })],
  };
}

const VERDICT_MARKS = {
  safe: 'safeEntry',
  open: 'openEntry',
  doomed: 'doomedEntry',
  lost: 'doomedEntry',
  unknown: 'undecidedEntry',
} as const;

/** `shown` collects the open entries, so that only the first copy of each is a button. */
function drawRow(row: Row, grid: Grid, options: VerdictTableOptions, shown: Set<string>): FigureMark[] {
  const { name, texts, hides } = options;
  const { logs } = texts.scriptTexts;
  const size = { width: grid.cellWidth - CELL_GAP, height: grid.rowHeight - CELL_GAP };
  const middle = size.height / 2;
  const strong = { size: FontSize.body, ink: 'text', isStrong: true } as const;

  const marks: FigureMark[] = [captionAt(0, middle, name(row.server), { ...strong, meaning: 'decoration' })];
  if (!row.isRunning)
    marks.push(captionAt(grid.left - 8, middle, row.condition, { anchor: 'end', meaning: 'decoration' }));
  if (row.baseIndex >= grid.firstIndex) {
    const width = getCellX(grid, row.baseIndex + 1) - grid.left - CELL_GAP;
    marks.push(drawSnapshotCard({ x: grid.left, y: 0, width, height: size.height }, row, '', texts));
  }

  for (const cell of row.cells) {
    const position = { x: getCellX(grid, cell.index), y: 0 };
    const kind = hides.entries ? 'neutralEntry' : VERDICT_MARKS[cell.verdict];
    const meaning: Meaning = { kind, server: row.server, index: cell.index, term: cell.term };
    if (hides.entries || cell.verdict !== 'open') {
      marks.push(groupAt(position, drawCell(cell, size, grid, options), { meaning }));
      continue;
    }

    const id = `${cell.index} ${cell.term}`;
    const button = {
      role: 'button',
      tabIndex: 0,
      'aria-label': fillTemplate(logs.cell, { index: cell.index, term: cell.term }),
    };
    const attributes = shown.has(id) ? { 'data-open-entry': id } : { 'data-open-entry': id, ...button };
    shown.add(id);
    marks.push(groupAt(position, drawCell(cell, size, grid, options), { attributes, meaning }));
  }
  if (hides.winners) return marks;

  marks.push(
    captionAt(grid.outlookX, middle, describeOutlook(row, { texts }), row.canWin ? strong : { size: FontSize.body }),
  );
  if (grid.votersX !== null)
    marks.push(
      captionAt(grid.votersX, middle, listCounted(row.tally).map(name).join(texts.betweenNames), {
        size: FontSize.body,
        ink: row.canWin ? 'text' : 'text-2',
      }),
    );
  return marks;
}

function drawCell(
  { index, term, command, verdict }: Cell,
  size: Size,
  { letters }: Grid,
  { hides, selected }: VerdictTableOptions,
): FigureMark[] {
  const cell = { ...size, term, command, letters };
  if (hides.entries || verdict === 'safe') return drawEntryCell({ ...cell, look: 'neutral' });
  if (verdict === 'doomed' || verdict === 'lost') return drawEntryCell({ ...cell, look: 'removed' });
  if (verdict === 'unknown') return [...drawEntryCell({ ...cell, look: 'neutral' }), drawUnknownMark(size)];

  const marks = drawEntryCell({ ...cell, look: 'uncommitted' });
  if (selected?.index === index && selected.term === term)
    marks.push({
      kind: 'rect',
      ...expandBox({ x: 0, y: 0, ...size }, -0.5),
      radius: 4,
      stroke: 'accent',
      thickness: 3,
    });
  return marks;
}

/** It sits on the cell's corner, because behind a command it would look like a read, such as `x?`. */
function drawUnknownMark({ width }: Size): FigureMark {
  const radius = UNKNOWN_MARK_RADIUS;
  return groupAt({ x: width - radius + CELL_GAP, y: radius - CELL_GAP }, [
    { kind: 'circle', x: 0, y: 0, radius, fill: 'text' },
    captionAt(0, 0, '?', { anchor: 'middle', ink: 'paper', isStrong: true }),
  ]);
}

function drawBrackets({ rows, safeIndex }: LogTable, grid: Grid, texts: ScriptTexts): FigureMark[] {
  const openIndexes = rows.flatMap(({ cells }) =>
    cells.filter(({ verdict }) => verdict === 'open').map(({ index }) => index),
  );
  const y = HEADER_HEIGHT + rows.length * grid.rowHeight + 2;
  const { brackets } = texts.scriptTexts.logs;
  const marks: FigureMark[] = [];
  let labelEnd = 0;

  const draw = (
    first: number,
    last: number,
    verdict: 'safe' | 'open',
    style: { readonly dash?: readonly number[] } = {},
  ): void => {
    const [long, short] = brackets[verdict];
    const meaning = { kind: VERDICT_MARKS[verdict] };
    const from = getCellX(grid, first);
    const to = getCellX(grid, last + 1) - CELL_GAP;
    const path = `M${Math.round(from)} ${Math.round(y)}v5H${Math.round(to)}v-5`;
    marks.push(strokedPathMark(path, { thickness: 1.5, meaning, ...style }));

    // A label that is wider than its bracket moves to the right, where there is room.
    const label = estimateMaxTextWidth(long, FontSize.label) <= to - from ? long : short;
    const width = estimateMaxTextWidth(label, FontSize.label);
    const x = Math.max((from + to) / 2, labelEnd + width / 2);
    marks.push(
      captionAt(x, y + 18, label, { size: FontSize.label, ink: 'text', isStrong: true, anchor: 'middle', meaning }),
    );
    labelEnd = x + width / 2 + 6;
  };

  if (safeIndex >= grid.firstIndex) draw(grid.firstIndex, safeIndex, 'safe');
  if (openIndexes.length > 0) draw(Math.min(...openIndexes), Math.max(...openIndexes), 'open', { dash: [3, 4] });
  return marks;
}
