import { FontSize } from '../layout/font-size.ts';
import { boxAround, ORIGIN, type Size } from '../layout/point.ts';
import { countDisplayColumns } from '../layout/text-metrics.ts';
import { drawEntryCell } from '../logs/entry-cell.ts';
import { circleMark, type FigureMark, groupAt, labelAt, type ShapeStyle, strokedPathMark } from '../marks/mark.ts';
import type { MessageAppearance } from './message-appearance.ts';

const SNAPSHOT_BAR_WIDTH = 22;
const REPLY_LABEL_PADDING = 16;
const LABEL_PADDING = 8;
const PRE_VOTE_DOT_RADIUS = 3.5;

const LETTER_WIDTH = 7.3;
const SMALL_GLYPH_SCALE = 0.75;

/** Returns half the width and height of a glyph, excluding its arrow. */
export function getGlyphHalfSize({ kind, reply, answer, label, isSmall }: MessageAppearance): Size {
  const scale = isSmall === true ? SMALL_GLYPH_SCALE : 1;
  const square = (half: number): Size => ({ width: scale * half, height: scale * half });
  if (kind === 'heartbeat' && answer === null) return square(6);
  if (label !== '')
    return {
      width: (countDisplayColumns(label) * LETTER_WIDTH) / 2 + (reply ? REPLY_LABEL_PADDING : LABEL_PADDING),
      height: 11,
    };
  if (reply) return square(kind === 'heartbeat' ? 9 : 11);
  return square(kind === 'client' || kind === 'append' ? 7 : 11);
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
  unknown: labelAt(ORIGIN, '?', FontSize.caption, { className: 'answer-symbol' }),
};

export const OUTLINE_STYLE = { fill: 'paper', stroke: 'text-2', thickness: 1.2 } as const;

/** Draws the shape that identifies the kind of a message. */
export function drawGlyphShape(appearance: MessageAppearance, style: ShapeStyle): FigureMark {
  const { kind, reply, label } = appearance;
  const half = getGlyphHalfSize(appearance);
  if (kind === 'heartbeat' || (reply && label === '')) return circleMark(half.width - 1, style);
  if (kind === 'vote' || kind === 'prevote') return { kind: 'path', d: 'M0 -10L10 0L0 10L-10 0Z', ...style };
  if (kind === 'timeoutNow') return { kind: 'path', d: 'M-8 -10.5H8L1.8 0L8 10.5H-8L-1.8 0Z', ...style };
  return { kind: 'rect', ...boxAround(ORIGIN, half), radius: kind === 'client' ? half.height : 3, ...style };
}

/** Draws a message centred on (0, 0). A request shows its payload; a reply is a circle with its answer inside. */
export function drawMessageGlyph(appearance: MessageAppearance): FigureMark[] {
  if (appearance.isSmall === true)
    return [groupAt(ORIGIN, drawMessageGlyph({ ...appearance, isSmall: false }), { scale: SMALL_GLYPH_SCALE })];

  const { kind, reply, term, label } = appearance;
  const hue = `edge-${term}` as const;
  const answer = appearance.answer === null ? [] : [ANSWER_SYMBOLS[appearance.answer]];

  if (appearance.isCell === true) {
    const box = boxAround(ORIGIN, getGlyphHalfSize(appearance));
    return [
      { kind: 'rect', ...box, radius: 3, fill: 'text' },
      labelAt(ORIGIN, label, FontSize.label, { ink: 'paper' }),
    ];
  }

  if (kind === 'client') {
    const shape = drawGlyphShape(appearance, term === 0 ? OUTLINE_STYLE : { ...OUTLINE_STYLE, fill: `tint-${term}` });
    if (label === '') return [shape, ...answer];
    const labelMark = labelAt({ x: reply ? 8 : 0, y: 0 }, label, FontSize.caption, { isCode: true, isStrong: false });
    return [
      shape,
      labelMark,
      ...answer.map((sign) => groupAt({ x: 11 - getGlyphHalfSize(appearance).width, y: 0 }, [sign])),
    ];
  }

  if (reply || kind === 'prevote') return drawHollowGlyph(appearance, answer);

  if (kind === 'append' && label !== '') {
    // A message does not know whether its entry is committed, so the cell is always neutral.
    const box = boxAround(ORIGIN, getGlyphHalfSize(appearance));
    return [groupAt(box, drawEntryCell({ ...box, term, command: label, look: 'neutral', isCommandOnly: true }))];
  }

  // The outline keeps messages apart that pass over each other.
  if (kind !== 'snapshot') return [drawGlyphShape(appearance, { fill: hue, stroke: 'paper' })];
  // The bar shows how much of the snapshot has arrived with this chunk.
  const bar = { kind: 'rect', x: -SNAPSHOT_BAR_WIDTH / 2, y: 6, height: 5 } as const;
  return [
    drawGlyphShape(appearance, { fill: 'wash-0' }),
    { ...bar, width: SNAPSHOT_BAR_WIDTH, fill: 'paper' },
    { ...bar, width: SNAPSHOT_BAR_WIDTH * appearance.progress, fill: hue },
    drawGlyphShape(appearance, { stroke: hue, thickness: 2.4 }),
  ];
}

/** The symbol in front of a message: two bars while it is held, or a cross if a cut will stop it. */
const POINTERS = { held: 'M-3.5 -4.5v9m5 -9v9', stopped: 'M-3.5 -3.5l7 7m0 -7l-7 7' };
export type MessagePointerKind = keyof typeof POINTERS;

export function drawMessagePointer(
  appearance: MessageAppearance,
  angle: number,
  pointer: MessagePointerKind,
): FigureMark {
  const scale = appearance.isSmall === true ? SMALL_GLYPH_SCALE : 1;
  const centre = { x: Math.round(getGlyphEdgeDistance(appearance, angle)) + 6.5 * scale, y: 0 };
  const turn = (angle * 180) / Math.PI;
  const path = strokedPathMark(POINTERS[pointer], { thickness: 2 });

  // The cross stays upright, because a rotated one looks like a plus sign.
  const sign = groupAt(centre, [path], { turn: pointer === 'stopped' ? -turn : 0, scale });
  return groupAt(ORIGIN, [sign], { turn, className: 'message-pointer', meaning: { kind: pointer } });
}

/** Draws a reply around its answer, or a PreVote request with a dotted outline. */
function drawHollowGlyph(appearance: MessageAppearance, answer: readonly FigureMark[]): FigureMark[] {
  const { reply, term } = appearance;
  const hue = `edge-${term}` as const;
  const dots = reply ? {} : { dash: [0, 4], isRound: true };

  const marks = [drawGlyphShape(appearance, { fill: 'paper', stroke: hue, thickness: 2, ...dots })];
  if (reply) marks.push(...answer);
  else marks.push(circleMark(PRE_VOTE_DOT_RADIUS, { fill: hue }));
  return marks;
}
