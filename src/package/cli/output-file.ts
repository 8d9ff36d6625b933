import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import type { OutputSink } from './io.ts';

/** The file system's side of `output.ts`. */

/** Output is buffered up to this length before it is written to disk. */
const WRITE_BUFFER_SIZE = 65_536;

/** Such a path may lead to a regular file, but whoever holds the descriptor would not see a replacement. */
const DESCRIPTOR_PATH = /^\/(?:dev\/(?:stdout|stderr|fd\/\d+)|proc\/\w+\/fd\/\d+)$/;

/** Implements `CliIo.open`. A regular file is written beside its target, and renamed when it is complete. */
export function openOutputFile(path: string): OutputSink {
  const existing = fs.statSync(path, { throwIfNoEntry: false });
  const isStream = existing === undefined ? path.endsWith('/') : !existing.isFile() || DESCRIPTOR_PATH.test(path);
  if (isStream) return createBufferedSink(fs.openSync(path, 'w'));

  // Renaming needs only the folder's permission, so it would replace a read-only file.
  if (existing !== undefined) fs.accessSync(path, fs.constants.W_OK);

  const target = resolveLinks(path);
  const temporary = join(dirname(target), `raftlight-${randomUUID()}.tmp`);
  const descriptor = fs.openSync(temporary, 'wx');
  const discard = (): void => fs.rmSync(temporary, { force: true });
  process.once('exit', discard);
  if (existing !== undefined) fs.fchmodSync(descriptor, existing.mode);

  const sink = createBufferedSink(descriptor);
  const close = (): void => {
    sink.close();
    fs.renameSync(temporary, target);
    process.off('exit', discard);
  };
  return { ...sink, close };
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
