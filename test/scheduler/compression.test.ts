import { expect, it, onTestFinished, vi } from 'vitest';
import { deflateCompression } from '#scheduler/compression.ts';

it('stops feeding the decompressor once its output exceeds the limit', async () => {
  let inflatedBytes = 0;
  // Unlike Node, a browser inflates a whole chunk before any of it can be read.
  class EagerStream extends TransformStream<Uint8Array, Uint8Array> {
    constructor() {
      super({
        transform: (chunk, controller) => {
          const inflated = new Uint8Array(chunk.length * 100);
          inflatedBytes += inflated.length;
          controller.enqueue(inflated);
        },
      });
    }
  }
  vi.stubGlobal('DecompressionStream', EagerStream);
  onTestFinished(() => void vi.unstubAllGlobals());

  expect(await deflateCompression.inflate(new Uint8Array(200_000), 1000)).toEqual({ ok: false, error: 'tooLarge' });
  expect(inflatedBytes).toBeLessThan(1_000_000);
});

it('inflates data of many chunks, and rejects it if it is cut off', async () => {
  const text = Array.from({ length: 10_000 }, (_, index) => index ** 2).join();
  const packed = await deflateCompression.deflate(new TextEncoder().encode(text));

  const inflated = await deflateCompression.inflate(packed, text.length);
  expect(inflated.ok && new TextDecoder().decode(inflated.value)).toBe(text);
  expect(await deflateCompression.inflate(packed.slice(0, -100), text.length)).toEqual({ ok: false, error: 'damaged' });
});
