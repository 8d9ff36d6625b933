import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import type { Log } from '#raft/log.ts';
import { listRowsOf, type Story } from '#story/story.ts';
import type { Box } from '../layout/point.ts';
import { countDisplayColumns } from '../layout/text-metrics.ts';
import { MONO_LETTER_WIDTH } from '../logs/log-grid.ts';
import type { FigureMark } from '../marks/mark.ts';

const MIN_TIME_DIGITS = 3;
const TIME_DIGIT_WIDTH = 7.4;
const TIME_UNIT_WIDTH = 18;
const TIME_GAP = 8;
const NARROW_CELL_PADDING = 10;
const WIDE_CELL_PADDING = 11;

/** The horizontal layout of a story. */
export interface StoryLayout {
  readonly width: number;
  /** If true, each sentence stands above its row instead of beside it. */
  readonly isStacked: boolean;
  /** The times are right-aligned here. 0 leaves them out. */
  readonly timeRight: number;
  /** Whether each time has its unit, because the column's heading scrolls away. */
  readonly hasTimeUnits?: boolean;
  readonly textLeft: number;
  readonly textWidth: number;
  readonly servers: readonly Address[];
  readonly lanesLeft: number;
  readonly laneWidth: number;
  readonly cellWidth: number;
  /** How many cells of a log fit into a lane. */
  readonly cells: number;
  /** If false, cells show only their term. */
  readonly showsCommands: boolean;
}

/** The place of a mark that stands for one step, for a page that lets the user point at it. */
export interface StoryHandle extends Box {
  readonly kind: 'sign' | 'tag' | 'log';
  readonly step: number;
}

export interface Handled {
  readonly marks: readonly FigureMark[];
  readonly handles: readonly StoryHandle[];
}

export const MARGIN = 8;
const TEXT_WIDTH = 340;
const MIN_TEXT_WIDTH = 240;
const MAX_TEXT_WIDTH = 480;
const MIN_LANE_WIDTH = 72;
/** Sentences and lanes get this narrow before the sentences have to cut across the lanes. */
const TIGHT_TEXT_WIDTH = 160;
const TIGHT_LANE_WIDTH = 44;
/** On a phone, even two lanes leave no room for a column of sentences. */
const MIN_UNSTACKED_WIDTH = 440;
const ROOMY_LANE_WIDTH = 104;
/** Even a single lane has room for the longest tag. */
const MIN_LANES_WIDTH = 140;
/** The space between the logs of neighbouring lanes. */
const LOG_GAP = 6;
const MAX_CELLS = 4;
/** Commands are shown only if this many cells fit with them, and one more where logs are long. */
const MIN_CELLS = 2;
/** Longer commands are not worth the width of their cells. */
const MAX_COMMAND_LETTERS = 6;
/** The width of a story that is given none, unless it has too many lanes for that. */
const DEFAULT_WIDTH = 1100;

/**
 * Lays out stories with the same lanes. Without `maxWidth`, they take what their logs need. `prefersText` narrows the
 * lanes to their cells, so that more rows fit into a pane.
 */
export function computeStoryLayout(
  stories: readonly Story[],
  maxWidth?: number,
  mustStack = false,
  prefersText = false,
): StoryLayout {
  const steps = stories.flatMap(({ items }) => items.flatMap(listRowsOf)).flatMap((row) => row.steps);
  const hosts = [...stories.flatMap(({ start }) => start.hosts), ...steps.flatMap(({ after }) => after ?? [])];
  const servers = [...new Set(hosts.map(({ address }) => address))].filter((id) => !isClient(id)).sort((a, b) => a - b);
  const { length, narrowCell, wideCell } = measureLogs([
    ...new Set(hosts.flatMap((host) => getRaftState(host)?.log ?? [])),
  ]);
  const lastMs = steps.reduce((latest, { atUs }) => Math.max(latest, Math.round(atUs / 1000)), 0);
  const unitWidth = prefersText ? TIME_UNIT_WIDTH : 0;
  const timeRight = MARGIN + Math.max(MIN_TIME_DIGITS, String(lastMs).length) * TIME_DIGIT_WIDTH + unitWidth;
  const textLeft = timeRight + TIME_GAP;

  const wantedLane = Math.max(ROOMY_LANE_WIDTH, Math.min(length, MAX_CELLS) * wideCell + 2 * LOG_GAP);
  const getWidth = (text: number, lane: number): number =>
    textLeft + text + LOG_GAP + Math.max(MIN_LANES_WIDTH, servers.length * lane) + MARGIN;
  const width =
    maxWidth ??
    Math.min(getWidth(TEXT_WIDTH, wantedLane), Math.max(DEFAULT_WIDTH, getWidth(TEXT_WIDTH, MIN_LANE_WIDTH)));
  const isStacked = mustStack || width < Math.max(MIN_UNSTACKED_WIDTH, getWidth(TIGHT_TEXT_WIDTH, TIGHT_LANE_WIDTH));
  // The sentences give way to the commands in the cells, if that is enough to show them.
  const neededCells = length > MAX_CELLS ? MIN_CELLS + 1 : Math.min(length, MIN_CELLS);
  const minLane = prefersText ? TIGHT_LANE_WIDTH : MIN_LANE_WIDTH;
  const commandLane = Math.max(minLane, neededCells * wideCell + LOG_GAP);
  // The text column shrinks by the unit's width, so that adding the unit does not hide the commands in the cells.
  const fitsCommands = wideCell > narrowCell && width >= getWidth(TIGHT_TEXT_WIDTH - unitWidth, commandLane);
  const neededLane = fitsCommands ? commandLane : MIN_LANE_WIDTH;
  const besideWidth = Math.max(
    fitsCommands ? 0 : Math.min(MIN_TEXT_WIDTH, width - getWidth(0, TIGHT_LANE_WIDTH)),
    Math.min(prefersText ? MAX_TEXT_WIDTH : TEXT_WIDTH, width - getWidth(0, neededLane)),
    Math.min(MAX_TEXT_WIDTH, width - getWidth(0, wantedLane)),
  );
  const lanesLeft = isStacked ? MARGIN : textLeft + besideWidth + LOG_GAP;
  const laneWidth = (width - MARGIN - lanesLeft) / servers.length;

  // The tolerance is for rounding errors, where the lanes have exactly the width that their cells need.
  const room = laneWidth - LOG_GAP + 0.01;
  const showsCommands = wideCell > narrowCell && room >= neededCells * wideCell;
  const cellWidth = showsCommands ? wideCell : narrowCell;
  return {
    width,
    isStacked,
    timeRight,
    hasTimeUnits: prefersText,
    textLeft,
    textWidth: isStacked ? width - textLeft - MARGIN : besideWidth,
    servers,
    lanesLeft,
    laneWidth,
    cellWidth,
    // Beyond the cells that are needed, a wider gap keeps neighbouring logs apart.
    cells: Math.max(1, Math.min(neededCells, Math.floor(room / cellWidth)), Math.floor((room - LOG_GAP) / cellWidth)),
    showsCommands,
  };
}

/** Returns the most cells that a log has, and the width of a cell without its command and with it. */
function measureLogs(logs: readonly Log[]): {
  readonly length: number;
  readonly narrowCell: number;
  readonly wideCell: number;
} {
  let length = 0;
  let digits = 1;
  let letters = 0;

  for (const log of logs) {
    length = Math.max(length, log.lastIndex - log.baseIndex + Math.sign(log.baseIndex));
    digits = Math.max(digits, String(log.lastTerm).length);
    for (let index = log.lastIndex; index > Math.max(log.baseIndex, log.lastIndex - MAX_CELLS); index--) {
      const command = log.entryAt(index)?.command;
      if (command !== undefined && command.kind !== 'noop')
        letters = Math.max(letters, countDisplayColumns(formatCommandLabel(command)));
    }
  }

  const narrowCell = Math.ceil(digits * MONO_LETTER_WIDTH) + NARROW_CELL_PADDING;
  const wideCell = Math.ceil((digits + Math.min(letters, MAX_COMMAND_LETTERS)) * MONO_LETTER_WIDTH) + WIDE_CELL_PADDING;
  return { length, narrowCell, wideCell: letters === 0 ? narrowCell : wideCell };
}

export function getLaneX({ lanesLeft, laneWidth, servers }: StoryLayout, server: Address): number {
  return lanesLeft + (servers.indexOf(server) + 0.5) * laneWidth;
}
