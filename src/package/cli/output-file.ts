import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import type { OutputSink } from './io.ts';
import { describeWriteError } from './output.ts';

/** The file system's side of `output.ts`. */

/** Output is buffered up to this length before it is written to disk. */
const WRITE_BUFFER_SIZE = 65_536;

/** Such a path may lead to a regular file, but whoever holds the descriptor would not see a replacement. */
const DESCRIPTOR_PATH = /^\/(?:dev\/(?:stdout|stderr|fd\/\d+)|proc\/\w+\/fd\/\d+)$/;

/** Implements `CliIo.open`. A regular file is written beside its target, and renamed when it is complete. */
export function openOutputFile(path: string): OutputSink {
  const existing = fs.statSync(path, { throwIfNoEntry: false });
  if (isStream(path, existing)) return createBufferedSink(fs.openSync(path, 'w'));
  checkWritable(path);

  const target = resolveLinks(path);
  const temporary = join(dirname(target), `raftlight-${randomUUID()}.tmp`);
  const descriptor = fs.openSync(temporary, 'wx');
  const keep = removeOnExit(temporary);
  if (existing !== undefined) fs.fchmodSync(descriptor, existing.mode);

  const sink = createBufferedSink(descriptor);
  const close = (): void => {
    sink.close();
    keep();
    try {
      renameWithRetry(temporary, target);
    } catch (error) {
      throw new Error(`${describeWriteError(error)}; the result is in ${temporary}`, { cause: error });
    }
  };
  return { ...sink, close };
}

function isStream(path: string, existing: fs.Stats | undefined): boolean {
  return existing === undefined ? path.endsWith('/') : !existing.isFile() || DESCRIPTOR_PATH.test(path);
}

/** Implements `CliIo.checkWritable`. */
export function checkWritable(path: string): void {
  const existing = fs.statSync(path, { throwIfNoEntry: false });
  if (existing?.isDirectory() ?? path.endsWith('/')) throw Object.assign(new Error(path), { code: 'EISDIR' });
  if (isStream(path, existing)) return;

  // Renaming needs only the folder's permission, so it would replace a read-only file.
  if (existing !== undefined) fs.accessSync(path, fs.constants.W_OK);
  fs.accessSync(dirname(resolveLinks(path)), fs.constants.W_OK);
}

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** Removes a file when the process ends, also by a signal. Returns a function that cancels this. */
function removeOnExit(path: string): () => void {
  const remove = (): void => fs.rmSync(path, { force: true });
  const cancel = (): void => {
    process.off('exit', remove);
    for (const signal of SIGNALS) process.off(signal, onSignal);
  };
  const onSignal = (signal: NodeJS.Signals): void => {
    remove();
    cancel();
    // The last listener sends the signal again, so that the shell sees how the process ended.
    if (process.listenerCount(signal) === 0) process.kill(process.pid, signal);
  };

  process.once('exit', remove);
  for (const signal of SIGNALS) process.on(signal, onSignal);
  return cancel;
}

/** On Windows, a virus scanner or an indexer can hold a new file for a moment. */
const TRANSIENT_ERRORS = ['EPERM', 'EACCES', 'EBUSY'];
const RETRY_DELAYS_MS = [10, 20, 50, 100, 200, 500, 1000, 2000];

function renameWithRetry(from: string, to: string): void {
  for (const delayMs of RETRY_DELAYS_MS) {
    try {
      return fs.renameSync(from, to);
    } catch (error) {
      if (!TRANSIENT_ERRORS.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)), 0, 0, delayMs);
    }
  }
  fs.renameSync(from, to);
}

function createBufferedSink(descriptor: number): OutputSink {
  let buffer = '';
  const flush = (): void => {
    // Unlike `writeSync`, this continues after a partial write, and so meets the error that caused it.
    fs.writeFileSync(descriptor, buffer);
    buffer = '';
  };

  return {
    write: (text) => {
      buffer += text;
      if (buffer.length >= WRITE_BUFFER_SIZE) flush();
    },
    close: () => {
      flush();
      fs.closeSync(descriptor);
    },
  };
}

/** Like `realpath`, except that the file need not exist. Call `stat` first, which rejects a cycle of links. */
function resolveLinks(path: string): string {
  const folder = fs.realpathSync.native(dirname(path));
  const isLink = fs.lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  if (!isLink) return join(folder, basename(path));

  const destination = fs.readlinkSync(path);
  return resolveLinks(isAbsolute(destination) ? destination : `${folder}/${destination}`);
}

/** Implements `CliIo.identify`. Some network file systems have no inode numbers, so the path stands in. */
export function identifyFile(path: string): string | null {
  try {
    const stats = fs.statSync(path, { bigint: true, throwIfNoEntry: false });
    if (stats?.isFile() === false) return null;
    return stats === undefined || stats.ino === 0n ? resolveLinks(path) : `${stats.dev}:${stats.ino}`;
  } catch {
    return null;
  }
}
