import { posix } from 'node:path';
import { FEATURE_CLI_COMMANDS, FEATURE_TASK_LOADERS } from '#features/commands.ts';
import { runCommandLine } from '#package/cli/command.ts';
import type { CliIo } from '#package/cli/io.ts';
import { createTerminal } from '#package/cli/terminal.ts';

/** An in-memory terminal and file system. */
class MemoryIo implements CliIo {
  output = '';
  errors = '';
  readonly files = new Map<string, string>();
  readonly binaryFiles = new Map<string, Uint8Array>();

  private readonly terminal = createTerminal(
    { write: (text) => (this.output += text) },
    { write: (text) => (this.errors += text) },
    () => 0,
  );
  readonly out = this.terminal.out;
  readonly err = this.terminal.err;
  readonly progressLines: string[] = [];
  progress?: (text: string) => void;
  spawnWorker?: NonNullable<CliIo['spawnWorker']>;

  read(path: string): Uint8Array {
    const bytes = this.binaryFiles.get(path);
    if (bytes !== undefined) return bytes;

    const text = this.files.get(path);
    if (text === undefined) throw Object.assign(new Error(path), { code: 'ENOENT' });
    return new TextEncoder().encode(text);
  }

  inspect(path: string) {
    const inside = [...this.files.keys(), ...this.binaryFiles.keys()].filter((other) => other.startsWith(`${path}/`));
    const names = inside.map((other) => other.slice(path.length + 1).replace(/\/.*/, ''));
    return names.length > 0
      ? { size: 0, names: [...new Set(names)].sort() }
      : { size: this.read(path).length, names: null };
  }

  async *readChunks(path: string): AsyncIterable<Uint8Array> {
    yield await Promise.resolve(this.read(path));
  }

  identify(path: string) {
    return posix.normalize(path);
  }

  checkWritable(path: string) {
    if (path.startsWith('nowhere/')) throw Object.assign(new Error(path), { code: 'ENOENT' });
  }

  open(path: string) {
    this.checkWritable(path);
    this.files.set(path, '');
    return {
      write: (text: string) => void this.files.set(path, `${this.files.get(path) ?? ''}${text}`),
      close: () => undefined,
    };
  }
}

/** Runs a command line, given as a space-separated string or a list of arguments. */
export async function runCliInMemory(
  line: string | readonly string[],
  files: Record<string, unknown> = {},
  { isTerminal = false, spawnWorker }: { readonly isTerminal?: boolean } & Pick<CliIo, 'spawnWorker'> = {},
) {
  const io = new MemoryIo();
  if (isTerminal) io.progress = (text) => void io.progressLines.push(text);
  if (spawnWorker !== undefined) io.spawnWorker = spawnWorker;
  for (const [path, value] of Object.entries(files)) {
    if (ArrayBuffer.isView(value)) {
      io.binaryFiles.set(path, value as Uint8Array);
      continue;
    }
    io.files.set(
      path,
      typeof value === 'string' ? value : JSON.stringify({ raftlight: 1, servers: 3, ...(value as object) }),
    );
  }
  const exit = await runCommandLine(
    typeof line === 'string' ? line.split(' ').filter((word) => word !== '') : line,
    io,
    FEATURE_CLI_COMMANDS,
    FEATURE_TASK_LOADERS,
  );
  return { exit, io, output: io.output, errors: io.errors };
}
