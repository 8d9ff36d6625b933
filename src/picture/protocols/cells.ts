import type { RingLayout } from '../cluster/ring.ts';
import { captionAt } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { ORIGIN } from '../layout/point.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { type FigureMark, groupAt, labelAt, strokedPathMark } from '../marks/mark.ts';
import type { Annotation } from '../marks/tags.ts';

const MIN_CELL_WIDTH = 17;
const CELL_PADDING = 9;

/** One element of a list, a queue or a file. An empty cell is a place that nothing fills. */
export interface Cell {
  readonly label: string;
  readonly look: 'solid' | 'outlined' | 'empty' | 'accented' | 'lost';
  /** Small text below the cell. */
  readonly note?: string | undefined;
}

const FONT_SIZE = FontSize.label;
const CELL_HEIGHT = 20;
const CAPTION_HEIGHT = 19;
const NOTE_HEIGHT = 16;
const NOTE_PADDING = 4;
const NOTE_STYLE = { anchor: 'middle', ink: 'accent-text', isStrong: true, hasHalo: true } as const;

const LOOKS = {
  solid: { fill: 'text' },
  outlined: { fill: 'paper', stroke: 'text', thickness: 1.3 },
  empty: { fill: 'paper', stroke: 'line-strong', dash: [2, 2] },
  accented: { fill: 'accent' },
  lost: { fill: 'lit', stroke: 'accent', thickness: 1.3, dash: [3, 2] },
} as const;

const LOST_CROSS = strokedPathMark('M-3.5 -3.5l7 7m0 -7l-7 7');

const INKS = { solid: 'paper', outlined: 'text', empty: 'text', accented: 'paper', lost: 'accent-text' } as const;

/** Builds a row of cells, with a caption above it if one is given. */
export function buildCellRow(cells: readonly Cell[], caption = ''): Annotation {
  const cellWidth = Math.max(
    MIN_CELL_WIDTH,
    ...cells.map(({ label }) => estimateTextWidth(label, FONT_SIZE) + CELL_PADDING),
    ...cells.map(({ note = '' }) => estimateTextWidth(note, FontSize.caption) + NOTE_PADDING),
  );
  const rowWidth = cells.length * cellWidth;
  const noteHeight = cells.some(({ note }) => note !== undefined) ? NOTE_HEIGHT : 0;
  const height = CELL_HEIGHT + noteHeight + (caption === '' ? 0 : CAPTION_HEIGHT);
  const bottom = height / 2 - noteHeight;
  const top = bottom - CELL_HEIGHT;

  const marks = cells.flatMap(({ label, look, note }, index): FigureMark[] => {
    const x = index * cellWidth - rowWidth / 2;
    const middle = { x: x + cellWidth / 2, y: top + CELL_HEIGHT / 2 };
    const cell: FigureMark[] = [
      { kind: 'rect', x: x + 1, y: top, width: cellWidth - 2, height: CELL_HEIGHT, radius: 3, ...LOOKS[look] },
    ];
    if (look === 'lost') cell.push(groupAt({ x: x + cellWidth - 3, y: bottom - 2 }, [LOST_CROSS]));
    if (label !== '') cell.push(labelAt(middle, label, FONT_SIZE, { ink: INKS[look] }));
    if (note !== undefined) cell.push(captionAt(middle.x, bottom + NOTE_HEIGHT / 2 + 1, note, NOTE_STYLE));
    return cell;
  });
  if (caption !== '') marks.push(captionAt(0, top - 11, caption, { size: FONT_SIZE, anchor: 'middle', hasHalo: true }));
  return { width: Math.max(rowWidth, estimateTextWidth(caption, FONT_SIZE)), height, marks };
}

/** Puts annotations below each other. */
export function stackAnnotations(rows: readonly Annotation[], gap = 5): Annotation {
  const height = rows.reduce((sum, row) => sum + row.height + gap, -gap);
  let top = -height / 2;
  const marks = rows.map((row) => {
    top += row.height + gap;
    return groupAt({ x: 0, y: top - gap - row.height / 2 }, row.marks);
  });
  return { width: Math.max(...rows.map(({ width }) => width)), height, marks };
}

/** Returns an annotation enlarged for a large ring, and then as it is, in case that does not fit. */
export function listSizes(annotation: Annotation, { scale: ringScale }: Pick<RingLayout, 'scale'>): Annotation[] {
  const { width, height, marks } = annotation;
  const scale = 1.45 * ringScale;
  const enlarged = { width: width * scale, height: height * scale, marks: [groupAt(ORIGIN, marks, { scale })] };
  return scale > 1.1 ? [enlarged, annotation] : [annotation];
}
