import { lettersOf } from '../layout/letters.ts';
import { boxAround, ORIGIN, type Size } from '../layout/point.ts';
import { circleOf, groupAt, type Look, labelAt, type Mark, signOf } from './mark.ts';
import type { MessageLook } from './message-look.ts';

const CELL = 17;
const LETTER = 7.3;

/** Half the size of a glyph, without its arrow. */
export function glyphHalf({ kind, reply, label, entries, entryCount }: MessageLook): Size {
  if (kind === 'heartbeat') return { width: 6, height: 6 };
  if (kind === 'client') {
    if (label === '') return reply ? { width: 12, height: 10 } : { width: 7, height: 7 };
    return { width: (lettersOf(label) * LETTER) / 2 + (reply ? 15 : 6), height: 10 };
  }
  if (kind !== 'append' || reply) return { width: 12, height: 12 };
  const hidden = entryCount - entries.length;
  return { width: (entries.length * CELL + 3 + (hidden > 0 ? 8 * `+${hidden}`.length + 4 : 0)) / 2, height: 11 };
}

/** How far from the middle of a glyph its edge is, in a direction in radians. */
export function glyphEdge(look: MessageLook, angle: number): number {
  const { width, height } = glyphHalf(look);
  if (width === height) return width;
  // A slanting arrow needs some more, or one of its wings would lie on the glyph.
  const [across, down] = [Math.abs(Math.cos(angle)), Math.abs(Math.sin(angle))];
  return Math.min((width + 4 * down) / across, (height + 4 * across) / down);
}

const ANSWERS = {
  yes: signOf('M-4 0.3l2.8 3l5 -6'),
  no: signOf('M-3 -3l6 6m0 -6l-6 6'),
  elsewhere: signOf('M-5 0h9m-3.5 -3.5l3.5 3.5l-3.5 3.5'),
  unknown: labelAt(ORIGIN, '?', 12),
};

export const OUTLINE = { fill: 'paper', stroke: 'text', thickness: 1.6 } as const;

/** The shape that tells the kind of a message. */
export function glyphShape(look: MessageLook, paint: Look): Mark {
  const { kind, reply } = look;
  if (kind === 'heartbeat') return circleOf(reply ? 4.5 : 5.5, paint);
  if (kind === 'vote' || kind === 'prevote') return { kind: 'path', d: 'M0 -11L11 0L0 11L-11 0Z', ...paint };
  if (kind === 'timeoutNow') return { kind: 'path', d: 'M-8 -10.5H8L1.8 0L8 10.5H-8L-1.8 0Z', ...paint };
  const half = reply && kind !== 'client' ? { width: 9.5, height: 9.5 } : glyphHalf(look);
  return { kind: 'rect', ...boxAround(ORIGIN, half), radius: kind === 'client' ? half.height : 3, ...paint };
}

/** A message around (0, 0). A request is filled; a response is outlined, with its answer inside. */
export function glyphMarks(look: MessageLook): Mark[] {
  const { kind, reply, term, label } = look;
  const hue = `term-${term}` as const;
  const answer = look.answer === null ? [] : [ANSWERS[look.answer]];
  if (kind === 'client') {
    const shape = glyphShape(look, term === 0 ? OUTLINE : { ...OUTLINE, fill: `tint-${term}` });
    if (label === '') return [shape, ...answer];
    const words = labelAt({ x: reply ? 8 : 0, y: 0 }, label, 12, { isCode: true, isStrong: false });
    return [shape, words, ...answer.map((sign) => groupAt({ x: 11 - glyphHalf(look).width, y: 0 }, [sign]))];
  }
  if (reply || kind === 'prevote') {
    const dots = kind === 'prevote' && { dash: [0, 4.4], isRound: true };
    return [
      glyphShape(look, { stroke: 'casing', thickness: 4.4 }),
      glyphShape(look, { fill: 'paper', stroke: hue, thickness: 2.6, ...dots }),
      ...(reply ? answer : [circleOf(3.5, { fill: hue })]),
    ];
  }
  if (kind === 'append') return [glyphShape(look, OUTLINE), ...cellMarks(look)];
  if (kind !== 'snapshot') return [glyphShape(look, { fill: hue, stroke: 'casing', thickness: 1.6 })];
  // The bar shows how much of the snapshot has arrived with this chunk.
  const bar = { kind: 'rect', x: -11, y: 6, height: 5 } as const;
  return [
    glyphShape(look, { fill: 'paper', pattern: 'hatch' }),
    { ...bar, width: 22, fill: 'paper' },
    { ...bar, width: 22 * look.progress, fill: hue },
    glyphShape(look, { stroke: hue, thickness: 2.4 }),
  ];
}

function cellMarks(look: MessageLook): Mark[] {
  const { width } = glyphHalf(look);
  const hidden = look.entryCount - look.entries.length;
  const cells = look.entries.flatMap((term, nth): Mark[] => {
    const x = 2 - width + nth * CELL;
    return [
      { kind: 'rect', x, y: -9, width: 16, height: 18, radius: 1.5, fill: `term-${term}` },
      labelAt({ x: x + 8, y: 0 }, String(term), 12, { ink: `on-term-${term}` }),
    ];
  });
  return hidden === 0 ? cells : [...cells, labelAt({ x: width - 3, y: 0 }, `+${hidden}`, 12, { anchor: 'end' })];
}

/** What goes ahead of a message: an arrow, two bars while it is held, and an arrow at a bar if a cut will stop it. */
const POINTERS = { moves: 'l5 4.5l-5 4.5', held: 'v9m5 -9v9', stopped: 'l4 4.5l-4 4.5m6.5 -10v11' };
export type Pointer = keyof typeof POINTERS;

export function pointerMark(look: MessageLook, angle: number, pointer: Pointer): Mark {
  const sign = signOf(`M${Math.round(glyphEdge(look, angle)) + 3} -4.5${POINTERS[pointer]}`, { thickness: 2 });
  return groupAt(ORIGIN, [sign], { turn: (angle * 180) / Math.PI, className: 'message-pointer' });
}
