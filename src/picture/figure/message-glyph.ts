import { boxAround, ORIGIN, type Size } from '../layout/point.ts';
import { countDisplayColumns } from '../layout/text-metrics.ts';
import { circleMark, type FigureMark, groupAt, labelAt, type ShapeStyle, strokedPathMark } from './mark.ts';
import type { MessageAppearance } from './message-appearance.ts';

const CELL_WIDTH = 17;
const LETTER_WIDTH = 7.3;

/** Returns half the width and height of a glyph, excluding its arrow. */
export function getGlyphHalfSize({ kind, reply, label, entries, entryCount }: MessageAppearance): Size {
  if (kind === 'heartbeat') return { width: 6, height: 6 };
  if (kind === 'client') {
    if (label === '') return reply ? { width: 12, height: 10 } : { width: 7, height: 7 };
    return { width: (countDisplayColumns(label) * LETTER_WIDTH) / 2 + (reply ? 15 : 6), height: 10 };
  }
  if (kind !== 'append' || reply) return { width: 12, height: 12 };
  const hidden = entryCount - entries.length;
  return { width: (entries.length * CELL_WIDTH + 3 + (hidden > 0 ? 8 * `+${hidden}`.length + 4 : 0)) / 2, height: 11 };
}

/** Returns the distance from a glyph's centre to its edge, in the direction `angle` (radians). */
export function getGlyphEdgeDistance(appearance: MessageAppearance, angle: number): number {
  const { width, height } = getGlyphHalfSize(appearance);
  if (width === height) return width;
  // A diagonal arrow needs extra clearance, or one of its barbs would overlap the glyph.
  const across = Math.abs(Math.cos(angle));
  const down = Math.abs(Math.sin(angle));
  return Math.min((width + 4 * down) / across, (height + 4 * across) / down);
}

const ANSWER_SYMBOLS = {
  yes: strokedPathMark('M-4 0.3l2.8 3l5 -6'),
  no: strokedPathMark('M-3 -3l6 6m0 -6l-6 6'),
  elsewhere: strokedPathMark('M-5 0h9m-3.5 -3.5l3.5 3.5l-3.5 3.5'),
  unknown: labelAt(ORIGIN, '?', 12),
};

export const OUTLINE_STYLE = { fill: 'paper', stroke: 'text', thickness: 1.6 } as const;

/** Draws the shape that identifies the kind of a message. */
export function drawGlyphShape(appearance: MessageAppearance, style: ShapeStyle): FigureMark {
  const { kind, reply } = appearance;
  if (kind === 'heartbeat') return circleMark(reply ? 4.5 : 5.5, style);
  if (kind === 'vote' || kind === 'prevote') return { kind: 'path', d: 'M0 -11L11 0L0 11L-11 0Z', ...style };
  if (kind === 'timeoutNow') return { kind: 'path', d: 'M-8 -10.5H8L1.8 0L8 10.5H-8L-1.8 0Z', ...style };
  const half = reply && kind !== 'client' ? { width: 9.5, height: 9.5 } : getGlyphHalfSize(appearance);
  return { kind: 'rect', ...boxAround(ORIGIN, half), radius: kind === 'client' ? half.height : 3, ...style };
}

/** Draws a message centred on (0, 0). A request is filled; a response is outlined, with its answer inside. */
export function drawMessageGlyph(appearance: MessageAppearance): FigureMark[] {
  const { kind, reply, term, label } = appearance;
  const hue = `term-${term}` as const;
  const answer = appearance.answer === null ? [] : [ANSWER_SYMBOLS[appearance.answer]];
  if (kind === 'client') {
    const shape = drawGlyphShape(appearance, term === 0 ? OUTLINE_STYLE : { ...OUTLINE_STYLE, fill: `tint-${term}` });
    if (label === '') return [shape, ...answer];
    const labelMark = labelAt({ x: reply ? 8 : 0, y: 0 }, label, 12, { isCode: true, isStrong: false });
    return [
      shape,
      labelMark,
      ...answer.map((sign) => groupAt({ x: 11 - getGlyphHalfSize(appearance).width, y: 0 }, [sign])),
    ];
  }
  if (reply || kind === 'prevote') {
    const dots = kind === 'prevote' && { dash: [0, 4.4], isRound: true };
    return [
      drawGlyphShape(appearance, { stroke: 'casing', thickness: 4.4 }),
      drawGlyphShape(appearance, { fill: 'paper', stroke: hue, thickness: 2.6, ...dots }),
      ...(reply ? answer : [circleMark(3.5, { fill: hue })]),
    ];
  }
  if (kind === 'append') return [drawGlyphShape(appearance, OUTLINE_STYLE), ...drawEntryCells(appearance)];
  if (kind !== 'snapshot') return [drawGlyphShape(appearance, { fill: hue, stroke: 'casing', thickness: 1.6 })];
  // The bar shows how much of the snapshot has arrived with this chunk.
  const bar = { kind: 'rect', x: -11, y: 6, height: 5 } as const;
  return [
    drawGlyphShape(appearance, { fill: 'paper', pattern: 'hatch' }),
    { ...bar, width: 22, fill: 'paper' },
    { ...bar, width: 22 * appearance.progress, fill: hue },
    drawGlyphShape(appearance, { stroke: hue, thickness: 2.4 }),
  ];
}

function drawEntryCells(appearance: MessageAppearance): FigureMark[] {
  const { width } = getGlyphHalfSize(appearance);
  const hidden = appearance.entryCount - appearance.entries.length;
  const cells = appearance.entries.flatMap((term, nth): FigureMark[] => {
    const x = 2 - width + nth * CELL_WIDTH;
    return [
      { kind: 'rect', x, y: -9, width: 16, height: 18, radius: 1.5, fill: `term-${term}` },
      labelAt({ x: x + 8, y: 0 }, String(term), 12, { ink: `on-term-${term}` }),
    ];
  });
  return hidden === 0 ? cells : [...cells, labelAt({ x: width - 3, y: 0 }, `+${hidden}`, 12, { anchor: 'end' })];
}

/**
 * The symbol in front of a message: an arrow, two bars while it is held, or an arrow at a bar if a cut will stop it.
 */
const POINTERS = { moves: 'l5 4.5l-5 4.5', held: 'v9m5 -9v9', stopped: 'l4 4.5l-4 4.5m6.5 -10v11' };
export type MessagePointerKind = keyof typeof POINTERS;

export function drawMessagePointer(
  appearance: MessageAppearance,
  angle: number,
  pointer: MessagePointerKind,
): FigureMark {
  const sign = strokedPathMark(`M${Math.round(getGlyphEdgeDistance(appearance, angle)) + 3} -4.5${POINTERS[pointer]}`, {
    thickness: 2,
  });
  return groupAt(ORIGIN, [sign], { turn: (angle * 180) / Math.PI, className: 'message-pointer' });
}
