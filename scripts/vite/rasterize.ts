import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const FONTS = [
  '@fontsource-variable/ibm-plex-sans/files/ibm-plex-sans-latin-wght-normal.woff2',
  '@fontsource/ibm-plex-mono/files/ibm-plex-mono-latin-500-normal.woff2',
];

function readPackageFile(name: string): Buffer {
  return readFileSync(createRequire(import.meta.url).resolve(name));
}

/** Returns a function that turns SVG source into a PNG with the page's fonts, since link previews cannot be SVG. */
export async function createRasterizer(): Promise<(svg: string) => Uint8Array> {
  const { initWasm, Resvg } = await import('@resvg/resvg-wasm');
  await initWasm(readPackageFile('@resvg/resvg-wasm/index_bg.wasm'));
  const font = { fontBuffers: FONTS.map(readPackageFile) };
  return (svg) => {
    const renderer = new Resvg(svg, { font });
    const image = renderer.render();
    const png = image.asPng();
    image.free();
    renderer.free();
    return png;
  };
}
