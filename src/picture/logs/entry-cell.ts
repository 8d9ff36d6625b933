import { clamp } from '#base/clamp.ts';
import { captionAt } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { expandBox, type Size } from '../layout/point.ts';
import { countDisplayColumns, truncateWithEllipsis } from '../layout/text-metrics.ts';
import { type FigureMark, roundToTenth, type TextMark } from '../marks/mark.ts';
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
const SMALL_CELL_HEIGHT = 20;
const STRIKE_THICKNESS = 1.2;
/** A cell recedes by thinner lines in the same colour. */
const WEIGHTS = {
  normal: { band: 2.2, dashes: 1.5, border: 1.4 },
  small: { band: 1.8, dashes: 1.2, border: 1.2 },
  dimmed: { band: 1, dashes: 0.9, border: 0.6 },
};
/** A shorter stump, with its ellipsis, would say nothing. */
const MIN_CUT_LETTERS = 3;
/** The width of a letter as a share of its font size. */
const LETTER_ASPECT = 0.6;

/**
 * `committed` (tinted, on a band) and `uncommitted` (hollow and dashed) show what one server knows. `neutral` is neither
 * tinted nor dashed, and makes no claim about commitment.
 * `removed` is an entry that has just been erased.
 */
export type EntryLook = 'committed' | 'uncommitted' | 'neutral' | 'removed';

/** How a term and its command are set. The cells of a table share this, although their widths differ. */
export interface Lettering {
  readonly fontSize: number;
  /** Whether the command stands below the term. */
  readonly isStacked: boolean;
}

export interface EntryCell extends Size, Partial<Lettering> {
  readonly term: number;
  /** The command's label. If it is empty or does not fit, the cell shows only the term. */
  readonly command: string;
  /** Need not be set if the label lists the members, as `C 123` does. */
  readonly isConfiguration?: boolean;
  readonly look: EntryLook;
  /** The entry is only in its server's memory so far. Its edge is dotted. */
  readonly isUnwritten?: boolean;
  /** The moment is about other entries. */
  readonly isDimmed?: boolean;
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
      thickness: STRIKE_THICKNESS,
      className: 'entry-strike',
    };
    return [ghost, strike, ...drawEntryLabels(cell, { ink: 'text' })];
  }

  if (cell.isUnwritten === true) {
    const dots = {
      ...outline,
      fill: 'paper',
      stroke: `edge-${term}`,
      thickness: 2.2,
      dash: [0.1, 5],
      isRound: true,
    } as const;
    return [{ ...dots, className: 'entry-unwritten' }, ...drawEntryLabels(cell, { ink: 'text-2' })];
  }

  const { isDimmed = false } = cell;
  const tint = isDimmed ? (`wash-${term}` as const) : (`tint-${term}` as const);
  const fill = look === 'committed' ? tint : 'paper';
  // A term's pattern is left out: along the edge it would look like dashes, and the number tells the terms apart.
  const body: FigureMark[] = [{ ...box, fill, className: 'entry-fill' }];

  const isCramped = height < SMALL_CELL_HEIGHT || cell.isStacked === true;
  const weight = isDimmed ? WEIGHTS.dimmed : WEIGHTS[isCramped ? 'small' : 'normal'];
  const hue = `edge-${term}` as const;
  if (look === 'committed') body.push({ kind: 'path', d: buildBandPath(cell, radius, weight.band), fill: hue });
  else if (look === 'uncommitted') body.push({ ...outline, stroke: hue, thickness: weight.dashes, dash: [4, 3] });
  else body.push({ ...outline, stroke: hue, thickness: weight.border });
  return [...body, ...drawEntryLabels(cell, { ink: isDimmed ? 'text-2' : 'text' })];
}

/** Returns the strip along a cell's bottom edge, which follows its round corners. */
function buildBandPath({ width, height }: Size, radius: number, thickness: number): string {
  const inset = radius - Math.sqrt(radius ** 2 - Math.max(0, radius - thickness) ** 2);
  const bend = (inset + radius) / 2 - thickness / 3;
  const top = height - thickness;
  const format = (...numbers: number[]): string => numbers.map(roundToTenth).join(' ');

  const left = format(inset, top, bend, height, radius, height);
  const right = format(width - bend, height, width - inset, top, width - inset, top);
  return `M${format(inset, top)}C${left}H${format(width - radius)}C${right}Z`;
}

/** Returns the largest lettering that fits all of these cells, each with the length of its term and command. */
export function chooseLettering(height: number, cells: readonly { width: number; length: number }[]): Lettering {
  const fits = (size: number): boolean =>
    size <= height * 0.55 && cells.every(({ width, length }) => size * (length * LETTER_ASPECT + 1.6) <= width);
  const isTight = cells.some(({ width, length }) => length * MONO_LETTER_WIDTH + ONE_LINE_CELL_PADDING > width);
  return {
    fontSize: [FontSize.name, FontSize.label].find(fits) ?? FontSize.caption,
    isStacked: isTight && height >= MIN_TWO_LINE_CELL_HEIGHT,
  };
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
  const own = chooseLettering(height, [{ width, length: digits + letters }]);
  const isBelow = own.isStacked || (isTall && cell.isStacked === true);
  const textWidth = isConfiguration ? width - CONFIGURATION_PADDING : width;
  const maxLetters = (isBelow ? textWidth - 2 : textWidth - 8 - digits * MONO_LETTER_WIDTH) / MONO_LETTER_WIDTH;
  const shown = abbreviateCommand(command, maxLetters, isConfiguration);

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

  const termSize = (maxSize: number): number =>
    [FontSize.name, FontSize.label].find((size) => size <= maxSize) ?? FontSize.caption;
  if (shown === '') {
    const size = termSize(Math.min(height * 0.7, width / ((digits + 1) * LETTER_ASPECT)));
    return [captionAt(width / 2, height / 2, String(term), { ...number, size, anchor: 'middle' })];
  }
  if (isBelow) {
    return [
      captionAt(width / 2, height * 0.28, String(term), { ...number, size: termSize(height * 0.42), anchor: 'middle' }),
      captionAt(width / 2, height * 0.69, shown, { ...code, anchor: 'middle' }),
    ];
  }

  // The terms of a column line up, and its longest command is centred.
  const size = Math.min(own.fontSize, cell.fontSize ?? Infinity);
  const longest = Math.max(Math.min(letters, Math.floor(maxLetters)), countDisplayColumns(shown));
  const spare = width - (digits + longest) * size * LETTER_ASPECT;
  const gap = clamp(spare / 3, 3, size * 0.6);
  const x = (spare - gap) / 2;
  return [
    captionAt(x, height / 2, String(term), { ...number, size }),
    captionAt(x + gap + digits * size * LETTER_ASPECT, height / 2, shown, { ...code, size }),
  ];
}

function listsMembers(command: string): boolean {
  return command.startsWith('C ');
}

/**
 * A command that does not fit ends in an ellipsis. A truncated configuration would name
 * the wrong servers, so configurations have their own abbreviations.
 */
function abbreviateCommand(command: string, maxLetters: number, isConfiguration: boolean): string {
  if (countDisplayColumns(command) <= maxLetters) return command;
  // "no…" would read as a refusal.
  if (command === 'no-op') return 'noop'.length <= maxLetters ? 'noop' : '';
  // Shorten a numbered command such as `C1 #2` to `C1#2`, or to `C1` if that is still too long.
  const [, owner = '', number] = /^(.+) (#\d+)$/.exec(command) ?? [];
  if (number !== undefined)
    return [owner + number, owner].find((label) => countDisplayColumns(label) <= maxLetters) ?? '';
  if (!listsMembers(command))
    return !isConfiguration && maxLetters >= MIN_CUT_LETTERS ? cutToColumns(command, maxLetters) : '';
  return (
    [command.slice(2), command.includes('|') ? 'joint' : 'config', 'C'].find(
      (label) => countDisplayColumns(label) <= maxLetters,
    ) ?? ''
  );
}

/** A Chinese character takes two columns. */
function cutToColumns(command: string, maxColumns: number): string {
  let length = Math.floor(maxColumns);
  while (countDisplayColumns(truncateWithEllipsis(command, length)) > maxColumns) length--;
  return truncateWithEllipsis(command, length);
}
