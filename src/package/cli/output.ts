import type { CliIo, OutputSink } from './io.ts';

/** Every output file of every subcommand is checked and written here. */

export interface OutputTarget {
  /** The option that names it, such as `--csv`. */
  readonly option: string;
  /** `-` means standard output, and null that the option was not given. */
  readonly path: string | null;
}

/** An output that is refused or cannot be written. It ends the command with its message and exit code 2. */
export class OutputError extends Error {}

/**
 * Throws if an output cannot be written, or is the same file as an input or as another output, under any name. Call it
 * before any work.
 */
export function checkOutputs(outputs: readonly OutputTarget[], inputs: readonly string[], io: CliIo): void {
  const claimed = new Map<string | null, string>();

  for (const { option, path } of outputs) {
    if (path === null || path === '-') continue;
    attemptOutput(option, path, () => io.checkWritable(path));

    const identity = io.identify(path);
    if (identity === null) continue;

    const input = inputs.find((other) => io.identify(other) === identity);
    const conflict = input === undefined ? claimed.get(identity) : `an input${input === path ? '' : ` (${input})`}`;
    if (conflict !== undefined) throw new OutputError(`${option}: "${path}" is ${conflict}; choose another name`);
    claimed.set(identity, `also the output of ${option}`);
  }
}

/** Opens an output, where `-` means standard output. This function and the sink throw an `OutputError` on failure. */
export function openOutput(option: string, path: string, io: CliIo): OutputSink {
  if (path === '-') return { write: (text) => io.out(text), close: () => undefined };

  const attempt = <Value>(operation: () => Value): Value => attemptOutput(option, path, operation);
  const sink = attempt(() => io.open(path));
  return { write: (text) => attempt(() => sink.write(text)), close: () => attempt(() => sink.close()) };
}

function attemptOutput<Value>(option: string, path: string, operation: () => Value): Value {
  try {
    return operation();
  } catch (error) {
    throw new OutputError(`${option}: the file ${path} cannot be written: ${describeWriteError(error)}`);
  }
}

export function writeOutput(option: string, path: string, text: string, io: CliIo): void {
  const sink = openOutput(option, path, io);
  sink.write(text);
  sink.close();
}

const WRITE_ERRORS: Readonly<Record<string, string>> = {
  ENOENT: 'its folder does not exist',
  EISDIR: 'it is a folder',
  EACCES: 'you do not have permission to write to it or to its folder',
  EFBIG: 'it exceeds the file size limit',
};

/** Node's own messages read "ENOSPC: no space left on device, write". */
export function describeWriteError(error: unknown): string {
  const { code = '', message } = error as NodeJS.ErrnoException;
  return WRITE_ERRORS[code] ?? message.replace(/^\w+: ([^,]+),.*/s, '$1');
}
