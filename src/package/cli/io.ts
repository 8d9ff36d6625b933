import { joinLines } from '#base/escape-controls.ts';
import { US_PER_SECOND } from '#base/time.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Options for serving the page. */
export interface ServePageOptions {
  /** Null means the default port or, if that is taken, any free one. */
  readonly port: number | null;
  readonly opens: boolean;
}

/** The side effects available to a subcommand: printing, and reading and writing files. */
export interface CliIo {
  /** Both escape control characters except line ends. Build text of several lines with `joinLines`. */
  out(text: string): void;
  err(text: string): void;
  /** Replaces the progress line. Calls are throttled, and any output clears the line. Absent without a terminal. */
  readonly progress?: (text: string) => void;
  /** Reads a whole file. Throws an error with a `code` if it is missing or larger than `maxBytes`, by default `MAX_FILE_BYTES`. */
  read(path: string, maxBytes?: number): Uint8Array;
  /** Returns the size of a file, or the sorted names in a folder. Throws like `read`. */
  inspect(path: string): { readonly size: number; readonly names: readonly string[] | null };
  /** Streams a file, or standard input for `-`, in chunks. Gzip data is decompressed. */
  readChunks(path: string): AsyncIterable<Uint8Array>;
  /** Returns a key that all names of a file share, even before it exists. Null for a folder, a pipe or a device. */
  identify(path: string): string | null;
  /** Throws like `open` if a file could not be written, without creating it. */
  checkWritable(path: string): void;
  /** Opens a file for `output.ts`. An existing regular file stays as it is until the sink is closed. */
  open(path: string): OutputSink;
  /**
   * Runs a subcommand's `runInWorker` in a worker thread. The task and updates are plain data. Absent without threads.
   */
  readonly spawnWorker?: (
    verb: string,
    task: object,
    onUpdate: (update: unknown) => void,
  ) => { readonly stop: () => void };
  /**
   * Serves the page and opens it in a browser, with a scenario or at a link's hash. Absent if the built page is not available.
   */
  readonly showPage?: (args: ServePageOptions, target: Scenario | string | null) => Promise<ExitCode>;
  /** The folder of the built page, if it is available. */
  readonly pageFolder?: string;
}

export type ProgressIo = Pick<CliIo, 'progress'>;

/** A scenario has at most 8 million characters, and no supported encoding takes more than three bytes for one. */
export const MAX_FILE_BYTES = 24_000_000;

/** Progress is offered to the terminal once per this many events. */
const EVENTS_PER_PROGRESS = 256;

/** Shows how far a simulation is. To be called after every event; `untilUs` may be infinite. */
export function showRunProgress({ progress }: ProgressIo, step: number, nowUs: number, untilUs: number): void {
  if (progress === undefined || step % EVENTS_PER_PROGRESS !== 0) return;
  const seconds = (us: number): string => Math.floor(us / US_PER_SECOND).toLocaleString('en');
  const end = untilUs < Infinity ? ` of ${seconds(untilUs)}` : '';
  progress(`Playing: ${seconds(nowUs)}${end} s, ${step.toLocaleString('en')} events. Ctrl+C stops it.`);
}

/** Extends a timeline to a limit, showing progress on the way. */
export function extendWithProgress(
  timeline: Timeline,
  limit: { readonly atUs: number; readonly steps?: number },
  io: ProgressIo,
): void {
  while (timeline.extendTo({ ...limit, maxSteps: EVENTS_PER_PROGRESS }) > 0)
    showRunProgress(io, timeline.steps, timeline.endUs, limit.atUs);
}

export interface OutputSink {
  write(text: string): void;
  close(): void;
}

export const ExitCode = { ok: 0, badInput: 2, unsafe: 3, stuck: 4, undone: 5, unsolved: 6, refused: 7 } as const;
export type ExitCode = (typeof ExitCode)[keyof typeof ExitCode];

/** Prints a command's result. Uses standard error if one of the `saved` outputs goes to standard output. */
export function printResult(text: string, saved: readonly (string | null)[], io: CliIo): void {
  if (saved.includes('-')) io.err(`${text}\n`);
  else io.out(`${text}\n`);
}

/** Prints lines to standard error. A warning is an error under `--strict`; a note never is. */
export function printDiagnostics(lines: readonly string[], io: CliIo, label?: 'warning' | 'note'): void {
  if (lines.length > 0)
    io.err(`${joinLines(label === undefined ? lines : lines.map((line) => `${label}: ${line}`))}\n`);
}
