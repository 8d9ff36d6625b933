import { applyPalette, GIFEncoder, quantize } from 'gifenc';
import type { AnimationEncoder, AnimationFrameFormat } from './recorder.ts';

/** GIF delays are in hundredths of a second, and every viewer supports ten frames per second. */
export const GIF_FRAME_FORMAT: AnimationFrameFormat = { perSecond: 10, width: 800 };

/** A GIF frame has 256 colours, one of which is reserved as transparent for unchanged pixels. */
const MAX_COLOURS = 255;
const DISPOSE_KEEP = 1;
/** This many of a frame's most frequent colours are kept exactly. */
const EXACT_COLOURS = 32;
/** A pixel that matches the background in these bits is treated as background and needs no palette entry. */
const VISIBLE_BITS = 0xf8fcf8;

/**
 * Returns a palette for these pixels and each pixel's index in it. Frequent colours stay exact, because a rounded
 * background would leave trails behind moving messages.
 */
export function quantizePixels(pixels: Uint32Array): { readonly colours: number[][]; readonly indexes: Uint8Array } {
  const counts = new Map<number, number>();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const frequent = [...counts].sort(([, a], [, b]) => b - a).slice(0, EXACT_COLOURS);
  const exactIndexes = new Map(frequent.map(([pixel], index) => [pixel, index]));
  const exact = frequent.map(([pixel]) => [...new Uint8Array(Uint32Array.of(pixel).buffer, 0, 3)]);
  const others = new Uint8ClampedArray(pixels.filter((pixel) => !exactIndexes.has(pixel)).buffer);
  const colours = [...exact, ...(others.length === 0 ? [] : quantize(others, MAX_COLOURS - exact.length))];
  const rounded = others.length === 0 ? others : applyPalette(others, colours);
  let next = 0;
  return { colours, indexes: Uint8Array.from(pixels, (pixel) => exactIndexes.get(pixel) ?? rounded[next++] ?? 0) };
}

/** Creates an encoder for a looping GIF. Each frame has its own palette and contains only the changed pixels. */
export async function createGifEncoder(canvas: HTMLCanvasElement): Promise<AnimationEncoder> {
  const gif = GIFEncoder();
  const { width, height } = canvas;
  let before = new Uint32Array();

  const add = (): Promise<void> => {
    const bytes = canvas.getContext('2d')?.getImageData(0, 0, width, height).data ?? new Uint8ClampedArray();
    const drawn = new Uint32Array(bytes.buffer);
    const [background = 0] = drawn;
    const pixels = drawn.map((pixel) => (((pixel ^ background) & VISIBLE_BITS) === 0 ? background : pixel));
    const { colours, indexes } = quantizePixels(pixels.filter((pixel, index) => pixel !== before[index]));
    const transparentIndex = colours.length;
    const frame = new Uint8Array(pixels.length).fill(transparentIndex);
    let next = 0;
    // A plain loop for speed: each frame has half a million pixels.
    for (let index = 0; next < indexes.length; index++) {
      if (pixels[index] !== before[index]) frame[index] = indexes[next++] ?? transparentIndex;
    }
    gif.writeFrame(frame, width, height, {
      palette: [...colours, [0, 0, 0]],
      delay: 1000 / GIF_FRAME_FORMAT.perSecond,
      transparent: true,
      transparentIndex,
      dispose: DISPOSE_KEEP,
    });
    before = pixels;
    return Promise.resolve();
  };

  return Promise.resolve({
    add,
    finish: () => {
      gif.finish();
      return Promise.resolve(new Blob([gif.bytes()], { type: 'image/gif' }));
    },
    drop: () => Promise.resolve(),
  });
}
