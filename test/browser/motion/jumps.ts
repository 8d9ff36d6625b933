import { distance, type Point } from '#picture/layout/point.ts';

/** Finds the flaws in a sequence of frames. The frames can come from a browser or from the layout alone. */

export const FRAME_MS = 1000 / 60;

/** A move of fewer px than this is never a jump. */
const MIN_JUMP_PX = { message: 16, name: 24, cell: 4, server: 8 };
/** A jump is this many times as long as the moves in the frames before and after it. */
const JUMP_RATIO = 3;
const MIN_READING_MS = 500;
/** Positions are rounded when they are drawn. */
const TOLERANCE_PX = 0.3;

export type MarkKind = keyof typeof MIN_JUMP_PX;

export interface FilmedMark extends Point {
  readonly kind: MarkKind;
  /** For a message: the position of its receiver. */
  readonly target?: Point | undefined;
}

/** The visible marks of one frame, by an ID such as `name RequestVote`. */
export type Frame = Readonly<Record<string, FilmedMark>>;

function measureMove(frames: readonly Frame[], index: number, id: string): number | null {
  const before = frames[index - 1]?.[id];
  const after = frames[index]?.[id];
  return before === undefined || after === undefined ? null : distance(before, after);
}

/** Cells or servers that jump in the same frame count as one jump. */
export function listJumps(frames: readonly Frame[]): string[] {
  const jumps = new Map<string, string>();

  for (const [index, frame] of frames.entries()) {
    for (const [id, { kind }] of Object.entries(frame)) {
      const length = measureMove(frames, index, id) ?? 0;
      const around = [index - 1, index + 1].flatMap((other) => measureMove(frames, other, id) ?? []);
      // A mark that lasts for two frames has no other move to compare with.
      if (around.length === 0 || length <= MIN_JUMP_PX[kind] || length <= JUMP_RATIO * Math.max(...around)) continue;

      const subject = kind === 'cell' || kind === 'server' ? kind : id;
      jumps.set(`${index} ${subject}`, `frame ${index}: ${id} jumps by ${Math.round(length)} px`);
    }
  }
  return [...jumps.values()];
}

/** Lists the names that appear and disappear within the film, with the time for which they stand. */
export function listNames(frames: readonly Frame[]): { id: string; frame: number; ms: number }[] {
  const names = [];
  for (const [position, frame] of frames.entries()) {
    for (const [id, { kind }] of Object.entries(frame)) {
      if (kind !== 'name' || position === 0 || frames[position - 1]?.[id] !== undefined) continue;
      const end = frames.findIndex((later, index) => index > position && later[id] === undefined);
      if (end >= 0) names.push({ id, frame: position, ms: Math.round((end - position) * FRAME_MS) });
    }
  }
  return names;
}

export function listFleetingNames(frames: readonly Frame[]): string[] {
  return listNames(frames)
    .filter(({ ms }) => ms < MIN_READING_MS)
    .map(({ id, frame, ms }) => `frame ${frame}: ${id} lasts ${ms} ms`);
}

/** Lists the messages that move away from a receiver that stands still. */
export function listBackwardMoves(frames: readonly Frame[]): string[] {
  const moves = new Map<string, string>();

  for (const [index, frame] of frames.entries()) {
    for (const [id, mark] of Object.entries(frame)) {
      const before = frames[index - 1]?.[id];
      if (before?.target === undefined || mark.target === undefined) continue;
      if (distance(before.target, mark.target) > TOLERANCE_PX) continue;

      const lostPx = distance(mark, mark.target) - distance(before, before.target);
      if (lostPx > TOLERANCE_PX) moves.set(id, `frame ${index}: ${id} moves back by ${lostPx.toFixed(1)} px`);
    }
  }
  return [...moves.values()];
}
