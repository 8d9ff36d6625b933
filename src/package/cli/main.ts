import {
  closeSync,
  createReadStream,
  existsSync,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { createGunzip } from 'node:zlib';
import { FEATURE_CLI_COMMANDS, FEATURE_TASK_LOADERS } from '#features/commands.ts';
import { providePackagePorts } from '../ports.ts';
import { listSubcommands, runCommandLine } from './command.ts';
import { type CliIo, ExitCode, MAX_FILE_BYTES } from './io.ts';
import { describeWriteError } from './output.ts';
import { checkWritable, identifyFile, openOutputFile } from './output-file.ts';
import { servePage } from './page.ts';
import { createTerminal } from './terminal.ts';

/** Pipes and devices report no size, so the limit is also enforced while reading. */
function readSmallFile(path: string, maxBytes = MAX_FILE_BYTES): Uint8Array {
  const tooLarge = Object.assign(new Error(path), { code: 'EFBIG' });
  const stats = statSync(path);
  if (stats.size > maxBytes) throw tooLarge;
  if (stats.isFile()) return readFileSync(path);

  const buffer = Buffer.allocUnsafe(Math.min(maxBytes, MAX_FILE_BYTES) + 1);
  const file = openSync(path, 'r');
  try {
    for (let length = 0; length < buffer.length;) {
      const count = readSync(file, buffer, length, buffer.length - length, null);
      if (count === 0) return buffer.subarray(0, length);
      length += count;
    }
    throw tooLarge;
  } finally {
    closeSync(file);
  }
}

/** A link that leads nowhere counts as an empty file, so that reading it fails rather than listing its folder. */
function inspectPath(path: string): ReturnType<CliIo['inspect']> {
  const stats = statSync(path, { throwIfNoEntry: false }) ?? lstatSync(path);
  return stats.isDirectory() ? { size: 0, names: readdirSync(path).sort() } : { size: stats.size, names: null };
}

/** Large enough to make per-chunk overhead negligible, and small relative to memory. */
const READ_CHUNK_SIZE = 1 << 20;

/** Streams a file or standard input. Detects gzip by its first two bytes and decompresses it. */
async function* readChunks(path: string): AsyncIterable<Uint8Array> {
  const source: AsyncIterable<Uint8Array> =
    path === '-' ? process.stdin : createReadStream(path, { highWaterMark: READ_CHUNK_SIZE });
  const chunks = source[Symbol.asyncIterator]();
  const begin: IteratorResult<Uint8Array, unknown> = await chunks.next();
  if (begin.done === true) return;
  const first = begin.value;
  const all = prepend(first, chunks);
  if (first[0] !== 0x1f || first[1] !== 0x8b) {
    yield* all;
    return;
  }
  const unpacked = createGunzip({ chunkSize: READ_CHUNK_SIZE });
  // A source or data error also destroys `unpacked`, so the caller's loop receives it.
  pipeline(Readable.from(all), unpacked).catch(() => undefined);
  yield* unpacked as AsyncIterable<Uint8Array>;
}

async function* readPartsWithProgress(path: string): AsyncIterable<Uint8Array> {
  let bytes = 0;
  for await (const part of readChunks(path)) {
    bytes += part.length;
    terminal.progress?.(`Reading ${path === '-' ? 'standard input' : path}: ${Math.floor(bytes / 1e6)} MB`);
    yield part;
  }
}

async function* prepend(first: Uint8Array, rest: AsyncIterator<Uint8Array>): AsyncIterable<Uint8Array> {
  yield first;
  for (let next = await rest.next(); next.done !== true; next = await rest.next()) yield next.value;
}

/** In the published package, the built page is next to the program. A checkout uses `npm start` instead. */
const pageFolder = fileURLToPath(new URL(/* @vite-ignore */ '../dist', import.meta.url));

/** The worker runs this same single-file program. An error in it ends the process, since there is no error listener. */
const spawnWorker: NonNullable<CliIo['spawnWorker']> = (verb, task, onUpdate) => {
  const worker = new Worker(fileURLToPath(import.meta.url), { workerData: { verb, task } }).on('message', onUpdate);
  return { stop: () => void worker.off('message', onUpdate).terminate() };
};

/** `sim -- run FILE --trace - | head` closes the pipe early, which is not an error. */
function exitOnStdoutError(error: NodeJS.ErrnoException): never {
  if (error.code === 'EPIPE') process.exit();
  process.stderr.write(`standard output cannot be written: ${describeWriteError(error)}\n`);
  process.exit(ExitCode.badInput);
}

/** If standard output is redirected to a file, `process.stdout` ignores a partial write. */
function writeRedirectedStdout(text: string): void {
  try {
    writeFileSync(1, text);
  } catch (error) {
    exitOnStdoutError(error as NodeJS.ErrnoException);
  }
}

process.stdout.on('error', exitOnStdoutError);
const stdout = fstatSync(1).isFile() ? { write: writeRedirectedStdout } : process.stdout;
const terminal = createTerminal(stdout, process.stderr, () => performance.now());

const io: CliIo = {
  ...terminal,
  read: readSmallFile,
  inspect: inspectPath,
  readChunks: readPartsWithProgress,
  identify: identifyFile,
  checkWritable,
  open: openOutputFile,
  spawnWorker,
  ...(existsSync(`${pageFolder}/index.html`) && {
    pageFolder,
    showPage: (args, target) => servePage(pageFolder, args, target, io),
  }),
};

providePackagePorts();

if (parentPort === null) {
  process.exitCode = await runCommandLine(process.argv.slice(2), io, FEATURE_CLI_COMMANDS, FEATURE_TASK_LOADERS);
  terminal.clearProgress();
} else {
  const { verb, task } = workerData as { readonly verb: string; readonly task: unknown };
  const subcommand = listSubcommands(FEATURE_CLI_COMMANDS).find(({ name }) => name === verb);
  subcommand?.runInWorker?.(task, (update) => parentPort?.postMessage(update));
}
