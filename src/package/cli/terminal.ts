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

/** Titles, labels and file names come from other people's files, and must not drive the terminal. */
function replaceControlCharacters(text: string): string {
  return text.replace(/(?![\n\t]|\r\n)\p{Cc}/gu, '\ufffd');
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
    stream.write(stream.isTTY === true ? replaceControlCharacters(text) : text);
  };
  const progress = (text: string): void => {
    if (now() < nextProgressMs) return;
    nextProgressMs = now() + PROGRESS_INTERVAL_MS;
    isProgressShown = true;
    // A line that wraps could not be overwritten. Some pseudo-terminals report 0 columns.
    stderr.write(CLEAR_LINE + replaceControlCharacters(text).slice(0, (stderr.columns || 80) - 1));
  };
  return { out: printer(stdout), err: printer(stderr), clearProgress, ...(stderr.isTTY === true && { progress }) };
}
