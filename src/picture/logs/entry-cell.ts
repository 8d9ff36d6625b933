import { clamp } from '#base/clamp.ts';
import { captionAt } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { expandBox, type Size } from '../layout/point.ts';
import { countDisplayColumns, truncateWithEllipsis } from '../layout/text-metrics.ts';
import type { FigureMark, TextMark } from '../marks/mark.ts';
import { getTermPatternStyle, TERM_HUE_COUNT } from '../marks/term-pattern.ts';
import { MIN_TWO_LINE_CELL_HEIGHT, MONO_LETTER_WIDTH, ONE_LINE_CELL_PADDING } from './log-grid.ts';

/** No cell is made wider for a command that is longer than this. */
export const MAX_COMMAND_LETTERS = 12;

const CORNER_RADIUS = 4;
/** A configuration is rounded like the badge beside a server, by this share of its shorter side. */
const CONFIGURATION_ROUNDING = 0.45;
const MAX_CONFIGURATION_RADIUS = 10;
/** The width that a configuration's round ends take from its text. */
const CONFIGURATION_PADDING = 6;
const OUTLINE_INSET = 0.8;
const PATTERN_EDGE_WIDTH = 4;
const SMALL_CELL_HEIGHT = 20;
const THIN_BORDER = 1.2;
const THICK_BORDER = 1.7;
const MAX_TERM_FONT_SIZE = 18;
const MAX_COMMAND_FONT_SIZE = 17;
const TERM_FONT_SCALE = 1.2;
/** The width of a letter as a share of its font size. */
const LETTER_ASPECT = 0.6;

/** The one hue whose outline is too pale to see, so that it is drawn in ink. */
const YELLOW_HUE = 3;

/**
 * `committed` (solid) and `uncommitted` (dashed) show what one server knows. `neutral` makes no claim about commitment.
 * `removed` is an entry that has just been erased.
 */
export type EntryLook = 'committed' | 'uncommitted' | 'neutral' | 'removed';

export interface EntryCell extends Size {
  readonly term: number;
  /** The command's label. If it is empty or does not fit, the cell shows only the term. */
  readonly command: string;
  /** Need not be set if the label lists the members, as `C 123` does. */
  readonly isConfiguration?: boolean;
  readonly look: EntryLook;
  /** The entry is only in its server's memory so far. Its cell is hollow. */
  readonly isUnwritten?: boolean;
  /** The length of the longest command among neighbouring cells, so that all of them use the same layout. */
  readonly letters?: number;
  /** Omits the term's number and centres the command, as on a message. The colour still shows the term. */
  readonly isCommandOnly?: boolean;
}

/** Draws a log entry with its top left corner at (0, 0). Logs, messages and the legend all use this. */
export function drawEntryCell(cell: EntryCell): FigureMark[] {
  const { width, height, term, look, isConfiguration = listsMembers(cell.command) } = cell;
  const radius = isConfiguration
    ? Math.min(MAX_CONFIGURATION_RADIUS, CONFIGURATION_ROUNDING * Math.min(width, height))
    : Math.min(CORNER_RADIUS, height / 5);
  const box = { kind: 'rect', x: 0, y: 0, width, height, radius } as const;
  const outline = { ...box, ...expandBox(box, -OUTLINE_INSET) };
  if (look === 'removed') {
    const ghost = { ...outline, stroke: 'line-strong', thickness: 1.5, dash: [2, 4] } as const;
    // The stroke has less contrast than the text, so the text stays legible. A halo around the text would hide the
    // stroke in a narrow cell.
    const points = [
      { x: 2, y: height - 2 },
      { x: width - 2, y: 2 },
    ];
    const strike: FigureMark = {
      kind: 'line',
      points,
      stroke: 'line-strong',
      thickness: THIN_BORDER,
      className: 'entry-strike',
    };
    return [ghost, strike, ...drawEntryLabels(cell, { ink: 'text' })];
  }

  if (cell.isUnwritten === true) {
    const dots = {
      ...outline,
      fill: 'paper',
      stroke: `term-${term}`,
      thickness: 2.5,
      dash: [0.1, 5],
      isRound: true,
    } as const;
    return [{ ...dots, className: 'entry-unwritten' }, ...drawEntryLabels(cell, { ink: 'text-2' })];
  }

  const fill = look === 'committed' ? (`term-${term}` as const) : (`tint-${term}` as const);
  const pattern = getTermPatternStyle(term);
  const body: FigureMark[] = [{ ...box, fill, ...pattern, className: 'entry-fill' }];
  // Text needs a plain background, so the pattern shows only at the edge.
  if ('pattern' in pattern) body.push({ ...box, ...expandBox(box, -PATTERN_EDGE_WIDTH, -height / 9), fill });
  if (look === 'committed') return [...body, ...drawEntryLabels(cell, { ink: `on-term-${term}` })];

  const thickness = height < SMALL_CELL_HEIGHT ? THIN_BORDER : THICK_BORDER;
  const border = look === 'uncommitted' ? { ...outline, dash: [5, 3] } : outline;
  if (term % TERM_HUE_COUNT === YELLOW_HUE) {
    const lining = { ...outline, ...expandBox(outline, -thickness), radius: radius - 1 };
    body.push({ ...lining, stroke: `term-${term}`, thickness: 2 * thickness });
    body.push({ ...border, stroke: 'text-2', thickness });
  } else body.push({ ...border, stroke: `term-${term}`, thickness });
  return [...body, ...drawEntryLabels(cell, { ink: 'text' })];
}

export function isCommandBelowTerm({ width, height, term, command, letters }: EntryCell): boolean {
  const length = String(term).length + (letters ?? countDisplayColumns(command));
  return height >= MIN_TWO_LINE_CELL_HEIGHT && length * MONO_LETTER_WIDTH + ONE_LINE_CELL_PADDING > width;
}

/** Puts the command beside the term or below it, or omits it if a truncated version would be misleading. */
function drawEntryLabels(cell: EntryCell, style: Partial<TextMark>): FigureMark[] {
  const { width, height, term, command, isCommandOnly } = cell;
  const { letters = countDisplayColumns(command), isConfiguration = listsMembers(command) } = cell;
  const number = { ...style, isStrong: true, className: 'entry-term' };
  const code = { ...style, isCode: true, className: 'entry-command' };
  if (isCommandOnly === true) {
    const size = Math.max(FontSize.caption, height * 0.54);
    return [captionAt(width / 2, height / 2, command, { ...code, size, isStrong: true, anchor: 'middle' })];
  }

  const digits = String(term).length;
  const isTall = height >= MIN_TWO_LINE_CELL_HEIGHT;
  const isBelow = isCommandBelowTerm(cell);
  const textWidth = isConfiguration ? width - CONFIGURATION_PADDING : width;
  const maxLetters = (isBelow ? textWidth - 2 : textWidth - 8 - digits * MONO_LETTER_WIDTH) / MONO_LETTER_WIDTH;
  const shown = abbreviateCommand(command, maxLetters);

  // If the full label does not fit, show only the members. The colour still gives the term, and "1 1234" would read as
  // one number.
  const members = listsMembers(command) ? command.slice(2) : command;
  const membersWidth = listsMembers(command) ? textWidth : width - 1;
  if (isConfiguration && shown !== command && countDisplayColumns(members) * MONO_LETTER_WIDTH <= membersWidth)
    return [captionAt(width / 2, height / 2, members, { ...code, anchor: 'middle' })];

  // A change such as "old+new" can take two lines instead.
  const parts = isConfiguration && isTall && shown === '' ? command.split(/ |(?=[+−])/) : [];
  if (parts.length === 2 && parts.every((part) => countDisplayColumns(part) * MONO_LETTER_WIDTH <= width))
    return parts.map((part, index) =>
      captionAt(width / 2, height * (index === 0 ? 0.27 : 0.71), part, { ...code, anchor: 'middle' }),
    );

  if (shown === '') {
    const size = clamp(
      Math.min(height * 0.6, width / (digits * LETTER_ASPECT + LETTER_ASPECT)),
      FontSize.caption,
      MAX_TERM_FONT_SIZE,
    );
    return [captionAt(width / 2, height / 2, String(term), { ...number, size, anchor: 'middle' })];
  }
  if (isBelow) {
    return [
      captionAt(width / 2, height * 0.29, String(term), {
        ...number,
        size: Math.max(FontSize.caption, height * 0.44),
        anchor: 'middle',
      }),
      captionAt(width / 2, height * 0.73, shown, { ...code, anchor: 'middle' }),
    ];
  }

  const longest = Math.max(letters, countDisplayColumns(shown));
  const size = clamp(
    Math.min(height * 0.5, width / (digits * 0.72 + longest * LETTER_ASPECT + 1.9)),
    FontSize.caption,
    MAX_COMMAND_FONT_SIZE,
  );
  const termSize = size > FontSize.caption ? size * TERM_FONT_SCALE : size;
  const gap = clamp((width - (digits * termSize + longest * size) * LETTER_ASPECT) / 3, 3, size * 0.65);
  const left = captionAt(gap, height / 2, String(term), { ...number, size: termSize });
  return [left, captionAt(2 * gap + digits * termSize * LETTER_ASPECT, 0, shown, { ...code, size, y: left.y })];
}

function listsMembers(command: string): boolean {
  return command.startsWith('C ');
}

/**
 * A command is shown whole or not at all, unless it is longer than the widest cell. A truncated configuration would name
 * the wrong servers, so configurations have their own abbreviations.
 */
function abbreviateCommand(command: string, maxLetters: number): string {
  if (countDisplayColumns(command) <= maxLetters) return command;
  // Shorten a numbered command such as `C1 #2` to `C1#2`, or to `C1` if that is still too long.
  const [, owner = '', number] = /^(.+) (#\d+)$/.exec(command) ?? [];
  if (number !== undefined)
    return [owner + number, owner].find((label) => countDisplayColumns(label) <= maxLetters) ?? '';
  if (!listsMembers(command)) return maxLetters >= MAX_COMMAND_LETTERS ? truncateWithEllipsis(command, maxLetters) : '';
  return (
    [command.slice(2), command.includes('|') ? 'joint' : 'config', 'C'].find(
      (label) => countDisplayColumns(label) <= maxLetters,
    ) ?? ''
  );
}
