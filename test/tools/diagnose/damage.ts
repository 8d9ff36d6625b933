import { bitsToRange, RandomPurpose, randomBits } from '../../../src/base/random.ts';
import type { Log } from './samples.ts';

/** Draws a number from the first to the second, both included. */
type Draw = (low: number, high: number) => number;

function eachLog(logs: readonly Log[], change: (lines: readonly string[], nth: number) => readonly string[]): Log[] {
  return logs.map(({ name, lines }, nth) => ({ name, lines: change(lines, nth) }));
}

function without(tenths: number) {
  return (logs: readonly Log[], draw: Draw) => eachLog(logs, (lines) => lines.filter(() => draw(0, 9) >= tenths));
}

/** What can happen to logs before somebody opens them. */
const DAMAGES = {
  'each log begins and ends at any line': (logs, draw) =>
    eachLog(logs, (lines) => {
      const [from, to] = [draw(0, lines.length), draw(0, lines.length)].sort((a, b) => a - b);
      return lines.slice(from, to);
    }),
  'one log ends in the middle of a line': (logs, draw) => {
    const cut = draw(0, logs.length - 1);
    return logs.map(({ name, lines }, nth) => {
      if (nth !== cut) return { name, lines };
      const last = draw(0, lines.length - 1);
      const text = lines[last] ?? '';
      return { name, lines: [...lines.slice(0, last), text.slice(0, draw(0, text.length))], isCut: true };
    });
  },
  'one log is cut at any line, the others are missing': (logs, draw) => {
    const log = logs[draw(0, logs.length - 1)];
    const at = draw(0, log?.lines.length ?? 0);
    const isEnd = draw(0, 1) === 0;
    return log === undefined ? [] : eachLog([log], (lines) => (isEnd ? lines.slice(0, at) : lines.slice(at)));
  },
  '1 of 10 lines is missing': without(1),
  '4 of 10 lines are missing': without(4),
  'lines are there twice': (logs, draw) =>
    eachLog(logs, (lines) => lines.flatMap((line) => (draw(0, 3) > 0 ? [line] : [line, line]))),
  'lines are out of order': (logs, draw) =>
    eachLog(logs, (lines) =>
      lines
        .map((line, nth) => ({ line, place: nth + draw(0, 8) }))
        .sort((a, b) => a.place - b.place)
        .map(({ line }) => line),
    ),
} as const satisfies Readonly<Record<string, (logs: readonly Log[], draw: Draw) => Log[]>>;

export type Damage = keyof typeof DAMAGES;
export const damages = Object.keys(DAMAGES) as Damage[];

/** The same seed does the same to the same logs. */
export function damaged(logs: readonly Log[], damage: Damage, seed: number): Log[] {
  let nth = 0;
  return DAMAGES[damage](logs, (low, high) =>
    bitsToRange(randomBits(seed, RandomPurpose.swarm, 2, 0, nth++), low, high),
  );
}
