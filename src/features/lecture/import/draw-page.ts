import type { Size } from '#picture/layout/point.ts';
import type { Slide } from '#scenario/library/playlist.ts';

/** A slide that has been read from a file, with the data URL of its picture. */
export interface DrawnPage {
  readonly slide: Omit<Slide, 'picture'>;
  readonly url: string;
  /** The number of pages in its file. */
  readonly pageCount: number;
}

/** In px. The width is a projector's, and the height leaves that width to an upright page. */
const MAX_SIZE: Size = { width: 1920, height: 2720 };

const QUALITY = 0.85;

/** Returns the scale at which a page becomes as large as a picture may be. */
export function computeFittingScale({ width, height }: Size): number {
  return Math.min(MAX_SIZE.width / width, MAX_SIZE.height / height);
}

/** Lets `draw` paint on a canvas of this size, and resolves to its data URL. */
export async function drawPicture(size: Size, draw: (canvas: HTMLCanvasElement) => unknown): Promise<string> {
  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, Math.round(size.width));
  canvas.height = Math.max(1, Math.round(size.height));
  try {
    await draw(canvas);
    const webp = await encode(canvas, 'image/webp');
    // Safari cannot encode WebP, and returns a much larger PNG in its place.
    return await toDataUrl(webp.type === 'image/webp' ? webp : await encode(canvas, 'image/jpeg'));
  } finally {
    // This frees its pixels at once. Garbage collection would let hundreds of pages pile up.
    canvas.width = 0;
  }
}

function encode(canvas: HTMLCanvasElement, type: string): Promise<Blob> {
  return new Promise((resolve, reject) => {
    canvas.toBlob(
      (blob) => (blob === null ? reject(new Error('no picture was encoded')) : resolve(blob)),
      type,
      QUALITY,
    );
  });
}

function toDataUrl(blob: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result as string);
    reader.onerror = () => reject(new Error('the picture could not be read', { cause: reader.error }));
    reader.readAsDataURL(blob);
  });
}
