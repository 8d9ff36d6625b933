import type { Compression } from '#base/compression.ts';
import { fail, ok, type Result } from '#base/result.ts';

/** The platform's raw deflate, used for links. Output can differ between engines, so never compare encoded links. */
export const deflateCompression: Compression = { deflate, inflate };

async function deflate(bytes: Uint8Array): Promise<Uint8Array> {
  const packed = await pipeThrough(bytes, new CompressionStream('deflate-raw'), Infinity);
  if (packed === null) throw new Error('compression has no limit');
  return packed;
}

async function inflate(bytes: Uint8Array, limit: number): Promise<Result<Uint8Array, 'tooLarge' | 'damaged'>> {
  try {
    const inflated = await pipeThrough(bytes, new DecompressionStream('deflate-raw'), limit);
    return inflated === null ? fail('tooLarge') : ok(inflated);
  } catch {
    return fail('damaged'); // The stream throws on invalid deflate data.
  }
}

/** Returns null as soon as the output exceeds `limit` bytes, which guards against decompression bombs. */
async function pipeThrough(
  bytes: Uint8Array,
  stream: CompressionStream | DecompressionStream,
  limit: number,
): Promise<Uint8Array | null> {
  // A failed write also fails the reader, which handles the error.
  const ignore = (): void => undefined;
  writeInChunks(bytes, stream.writable.getWriter()).catch(ignore);

  const reader = (stream.readable as ReadableStream<Uint8Array>).getReader();
  const chunks: Uint8Array[] = [];
  let length = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return concatChunks(chunks, length);
    length += value.length;
    if (length > limit) {
      await reader.cancel().catch(ignore);
      return null;
    }
    chunks.push(value);
  }
}

/** A browser inflates each chunk in full before any of it can be read, and a chunk can grow a thousandfold. */
const CHUNK_BYTES = 4096;

async function writeInChunks(bytes: Uint8Array, writer: WritableStreamDefaultWriter<BufferSource>): Promise<void> {
  for (let start = 0; start < bytes.length; start += CHUNK_BYTES) {
    await writer.write(bytes.slice(start, start + CHUNK_BYTES));
  }
  await writer.close();
}

function concatChunks(chunks: readonly Uint8Array[], length: number): Uint8Array {
  const all = new Uint8Array(length);
  let offset = 0;
  for (const chunk of chunks) {
    all.set(chunk, offset);
    offset += chunk.length;
  }
  return all;
}
