/**
 * Exports drawings as standalone files. Text stays text, so that it can be searched, edited and printed at any size.
 */

/** The CSS properties that are copied onto an exported drawing. */
const INLINED_PROPERTIES = [
  ...['fill', 'fill-opacity', 'stroke', 'stroke-width', 'stroke-dasharray', 'stroke-linecap', 'stroke-linejoin'],
  ...['stroke-opacity', 'opacity', 'paint-order', 'font-family', 'font-size', 'font-weight', 'text-anchor'],
  ...['visibility', 'transform', 'dominant-baseline', 'stroke-dashoffset', 'vector-effect'],
];

/** A PNG is rendered at twice the page's resolution, so that it stays sharp. */
const PNG_SCALE = 2;

/**
 * Writes each element's computed style as attributes, since a file has no stylesheet. `svg` must be in the
 * document.
 */
export function inlineComputedStyles(svg: SVGSVGElement): void {
  const elements = [...svg.querySelectorAll('*')];
  const styles = elements.map((node) => {
    const style = getComputedStyle(node);
    if (style.display === 'none') return null;
    return INLINED_PROPERTIES.map((property) => [property, style.getPropertyValue(property)] as const);
  });
  for (const [index, node] of elements.entries()) {
    const own = styles[index] ?? null;
    if (own === null) node.remove();
    for (const [property, value] of own ?? []) {
      if (value !== '' && !(property === 'transform' && value === 'none')) node.setAttribute(property, value);
    }
    for (const name of ['class', 'style']) node.removeAttribute(name);
  }
}

export function serializeSvg(svg: SVGElement): string {
  return new XMLSerializer().serializeToString(svg);
}

export function svgElementToPng(svg: SVGSVGElement): Promise<Blob> {
  return svgTextToPng(serializeSvg(svg));
}

/** Rasterizes SVG source to a PNG of the given width, or by default at twice its natural size. */
export async function svgTextToPng(svg: string, width?: number): Promise<Blob> {
  const image = await loadSvgImage(svg);
  const canvas = document.createElement('canvas');
  canvas.width = width ?? image.width * PNG_SCALE;
  canvas.height = Math.round((image.height * canvas.width) / image.width);
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new Error('no picture was made')) : resolve(blob)), 'image/png');
  });
}

export async function loadSvgImage(svg: string): Promise<HTMLImageElement> {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  return image;
}
