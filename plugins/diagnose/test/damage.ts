import { bitsToRange, RandomPurpose, randomBits } from '#base/random.ts';
import type { SampleLogFile } from './samples.ts';

/** Returns a random integer from `low` to `high`, inclusive. */
type RandomInt = (low: number, high: number) => number;

function mapLogs(
  logs: readonly SampleLogFile[],
  change: (lines: readonly string[], nth: number) => readonly string[],
): SampleLogFile[] {
  return logs.map(({ name, lines }, index) => ({ name, lines: change(lines, index) }));
}

function dropLines(tenths: number) {
  return (logs: readonly SampleLogFile[], randomInt: RandomInt) =>
    mapLogs(logs, (lines) => lines.filter(() => randomInt(0, 9) >= tenths));
}

/** Ways in which log files can be damaged before they are analyzed. */
const DAMAGES = {
  'each log begins and ends at any line': (logs, randomInt) =>
    mapLogs(logs, (lines) => {
      const [from, to] = [randomInt(0, lines.length), randomInt(0, lines.length)].sort((a, b) => a - b);
      return lines.slice(from, to);
    }),
  'one log ends in the middle of a line': (logs, randomInt) => {
    const cut = randomInt(0, logs.length - 1);
    return logs.map(({ name, lines }, index) => {
      if (index !== cut) return { name, lines };
      const last = randomInt(0, lines.length - 1);
      const text = lines[last] ?? '';
      return { name, lines: [...lines.slice(0, last), text.slice(0, randomInt(0, text.length))], isCut: true };
    });
  },
  'one log is cut at any line, the others are missing': (logs, randomInt) => {
    const log = logs[randomInt(0, logs.length - 1)];
    const at = randomInt(0, log?.lines.length ?? 0);
    const isEnd = randomInt(0, 1) === 0;
    return log === undefined ? [] : mapLogs([log], (lines) => (isEnd ? lines.slice(0, at) : lines.slice(at)));
  },
  '1 of 10 lines is missing': dropLines(1),
  '4 of 10 lines are missing': dropLines(4),
  'lines are there twice': (logs, randomInt) =>
    mapLogs(logs, (lines) => lines.flatMap((line) => (randomInt(0, 3) > 0 ? [line] : [line, line]))),
  'lines are out of order': (logs, randomInt) =>
    mapLogs(logs, (lines) =>
      lines
        .map((line, index) => ({ line, place: index + randomInt(0, 8) }))
        .sort((a, b) => a.place - b.place)
        .map(({ line }) => line),
    ),
} as const satisfies Readonly<
  Record<string, (logs: readonly SampleLogFile[], randomInt: RandomInt) => SampleLogFile[]>
>;

export type LogDamageKind = keyof typeof DAMAGES;
export const LOG_DAMAGE_KINDS = Object.keys(DAMAGES) as LogDamageKind[];

/** Applies the damage to the logs. The result is deterministic for a given seed. */
export function damageLogs(logs: readonly SampleLogFile[], damage: LogDamageKind, seed: number): SampleLogFile[] {
  let nth = 0;
  return DAMAGES[damage](logs, (low, high) =>
    bitsToRange(randomBits(seed, RandomPurpose.swarm, 2, 0, nth++), low, high),
  );
}
