import { memoizeRecent } from '#base/memoize.ts';
import { loadPicture } from '../store/picture-store.ts';

/** The open slide, its neighbours, and those of the slide before. */
const MAX_DECODED_PICTURES = 5;

/** Resolves to the image, since a browser keeps a picture decoded only while something refers to it. */
const decode = memoizeRecent(MAX_DECODED_PICTURES, async (url: string): Promise<HTMLImageElement> => {
  const image = new Image();
  image.src = url;
  // The slide reports a picture that cannot be decoded.
  await image.decode().catch(() => undefined);
  return image;
});

/** Resolves once a slide's picture can be painted in the frame that first shows it. */
export async function decodePicture(hash: string): Promise<void> {
  const url = await loadPicture(hash);
  // A hidden tab paints nothing, and may never finish decoding.
  if (url !== null && !document.hidden) await decode(url);
}
