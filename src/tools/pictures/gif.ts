import { applyPalette, GIFEncoder, quantize } from 'gifenc';
import type { AnimationEncoder, AnimationFrameFormat } from './recorder.ts';

/** GIF counts in hundredths of a second, and every program plays ten frames in one. */
export const GIF_FRAME_FORMAT: AnimationFrameFormat = { perSecond: 10, width: 800 };

/** A GIF has 256 colours for each frame, and one of them says that a point is as before. */
const MAX_COLOURS = 255;
const DISPOSE_KEEP = 1;
/** So many of a frame's most frequent colours are kept exactly. */
const EXACT_COLOURS = 32;
/** A point that differs from the paper in none of these bits is paper, and takes no place in the palette. */
const VISIBLE_BITS = 0xf8fcf8;

/**
 * A palette for these points, and the place of each in it. Grounds keep their exact colours: a rounded one would show
 * where a message was before.
 */
export function quantizePixels(pixels: Uint32Array): { readonly colours: number[][]; readonly indexes: Uint8Array } {
  const counts = new Map<number, number>();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const frequent = [...counts].sort(([, one], [, other]) => other - one).slice(0, EXACT_COLOURS);
  const exactIndexes = new Map(frequent.map(([pixel], index) => [pixel, index]));
  const exact = frequent.map(([pixel]) => [...new Uint8Array(Uint32Array.of(pixel).buffer, 0, 3)]);
  const others = new Uint8ClampedArray(pixels.filter((pixel) => !exactIndexes.has(pixel)).buffer);
  const colours = [...exact, ...(others.length === 0 ? [] : quantize(others, MAX_COLOURS - exact.length))];
  const rounded = others.length === 0 ? others : applyPalette(others, colours);
  let next = 0;
  return { colours, indexes: Uint8Array.from(pixels, (pixel) => exactIndexes.get(pixel) ?? rounded[next++] ?? 0) };
}

/** A GIF that begins again when it is over. Each frame has the colours that it needs, and holds only what has changed. */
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
    // A loop: half a million points of each frame go through it.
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
