import { closeSync, createReadStream, existsSync, openSync, readSync, statSync, writeSync } from 'node:fs';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { createGunzip } from 'node:zlib';
import { COMMANDS } from '../../tools/commands.ts';
import { command } from './command.ts';
import { type Io, MAX_FILE_BYTES, type Sink } from './io.ts';
import { showPage } from './page.ts';
import { createTerminal } from './terminal.ts';

/** Lines are collected before they go to the disk. */
const CHUNK = 65_536;

function openFile(path: string): Sink {
  const file = openSync(path, 'w');
  let waiting = '';
  const flush = (): void => {
    if (waiting !== '') writeSync(file, waiting);
    waiting = '';
  };
  return {
    write: (text) => {
      waiting += text;
      if (waiting.length >= CHUNK) flush();
    },
    close: () => {
      flush();
      closeSync(file);
    },
  };
}

/** Pipes and devices report no size, so the limit is also enforced while reading. */
function readSmallFile(path: string): Uint8Array {
  const tooLarge = Object.assign(new Error(path), { code: 'EFBIG' });
  if (statSync(path).size > MAX_FILE_BYTES) throw tooLarge;
  const buffer = Buffer.allocUnsafe(MAX_FILE_BYTES + 1);
  const file = openSync(path, 'r');
  try {
    for (let length = 0; length < buffer.length; ) {
      const count = readSync(file, buffer, length, buffer.length - length, null);
      if (count === 0) return buffer.subarray(0, length);
      length += count;
    }
    throw tooLarge;
  } finally {
    closeSync(file);
  }
}

/** Large enough that the number of parts does not matter, and small beside the memory. */
const PART = 1 << 20;

/** The bytes of a file or of the standard input. The first two bytes tell whether they are compressed with gzip. */
async function* readParts(path: string): AsyncIterable<Uint8Array> {
  const source: AsyncIterable<Uint8Array> =
    path === '-' ? process.stdin : createReadStream(path, { highWaterMark: PART });
  const parts = source[Symbol.asyncIterator]();
  const begin: IteratorResult<Uint8Array, unknown> = await parts.next();
  if (begin.done === true) return;
  const first = begin.value;
  const all = chained(first, parts);
  if (first[0] !== 0x1f || first[1] !== 0x8b) {
    yield* all;
    return;
  }
  const unpacked = createGunzip({ chunkSize: PART });
  // An error of the source or of the data also ends `unpacked`, so the loop of the caller meets it.
  pipeline(Readable.from(all), unpacked).catch(() => undefined);
  yield* unpacked as AsyncIterable<Uint8Array>;
}

async function* readPartsWithProgress(path: string): AsyncIterable<Uint8Array> {
  let bytes = 0;
  for await (const part of readParts(path)) {
    bytes += part.length;
    terminal.progress?.(`Reading ${path === '-' ? 'standard input' : path}: ${Math.floor(bytes / 1e6)} MB`);
    yield part;
  }
}

async function* chained(first: Uint8Array, rest: AsyncIterator<Uint8Array>): AsyncIterable<Uint8Array> {
  yield first;
  for (let next = await rest.next(); next.done !== true; next = await rest.next()) yield next.value;
}

/** In the package the page stands beside the program. A copy of the project has `npm start` for it. */
const pageFolder = fileURLToPath(new URL(/* @vite-ignore */ '../dist', import.meta.url));

/** The thread runs this same program, which is one file. An error in it ends the whole program, as nobody listens for one. */
const beside: NonNullable<Io['beside']> = (verb, task, hear) => {
  const worker = new Worker(fileURLToPath(import.meta.url), { workerData: { verb, task } }).on('message', hear);
  return { stop: () => void worker.off('message', hear).terminate() };
};

const terminal = createTerminal(process.stdout, process.stderr, () => performance.now());

const io: Io = {
  ...terminal,
  read: readSmallFile,
  parts: readPartsWithProgress,
  open: openFile,
  beside,
  ...(existsSync(`${pageFolder}/index.html`) && {
    pageFolder,
    showPage: (args, scenario) => showPage(pageFolder, args, scenario, io),
  }),
};

// `sim -- run FILE --trace - | head` closes the pipe early; that is no error of ours.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
  process.exit();
});

if (parentPort === null) {
  process.exitCode = await command(process.argv.slice(2), io, COMMANDS);
  terminal.clearProgress();
} else {
  const { verb, task } = workerData as { readonly verb: string; readonly task: unknown };
  COMMANDS.find(({ name }) => name === verb)?.work?.(task, (news) => parentPort?.postMessage(news));
}
