import { escapeControls } from '#base/escape-controls.ts';
import type { CliIo } from './io.ts';

export interface OutputStream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

/** Commands that end sooner than this show no progress. */
const PROGRESS_DELAY_MS = 1000;
const PROGRESS_INTERVAL_MS = 100;
const CLEAR_LINE = '\r\x1b[K';

/** Escapes all but the line ends. Output to a pipe is escaped too, because `| head` and CI logs end in a terminal. */
function escapeOutput(text: string): string {
  return text
    .split(/(\r?\n)/)
    .map((part, index) => (index % 2 === 0 ? escapeControls(part) : part))
    .join('');
}

/** Standard output and error, and a throttled progress line if the latter is a terminal. `now` is milliseconds since the start. */
export function createTerminal(
  stdout: OutputStream,
  stderr: OutputStream,
  now: () => number,
): Pick<CliIo, 'out' | 'err' | 'progress'> & { readonly clearProgress: () => void } {
  let isProgressShown = false;
  let nextProgressMs = PROGRESS_DELAY_MS;

  const clearProgress = (): void => {
    if (isProgressShown) stderr.write(CLEAR_LINE);
    isProgressShown = false;
  };

  const printer = (stream: OutputStream) => (text: string) => {
    if (stream.isTTY === true) clearProgress();
    stream.write(escapeOutput(text));
  };

  const progress = (text: string): void => {
    if (now() < nextProgressMs) return;
    nextProgressMs = now() + PROGRESS_INTERVAL_MS;
    isProgressShown = true;
    // A line that wraps could not be overwritten. Some pseudo-terminals report 0 columns.
    stderr.write(CLEAR_LINE + escapeControls(text).slice(0, (stderr.columns || 80) - 1));
  };

  return { out: printer(stdout), err: printer(stderr), clearProgress, ...(stderr.isTTY === true && { progress }) };
}
