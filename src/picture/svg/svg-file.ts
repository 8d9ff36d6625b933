import { SVG_PATTERN_DEFS } from './patterns.ts';

/**
 * Exports drawings as standalone files. Text stays text, so that it can be searched, edited and printed at any size.
 */

/** The CSS properties that are copied onto an exported drawing. */
const INLINED_PROPERTIES = [
  ...['fill', 'fill-opacity', 'stroke', 'stroke-width', 'stroke-dasharray', 'stroke-linecap', 'stroke-linejoin'],
  ...['stroke-opacity', 'opacity', 'paint-order', 'font-family', 'font-size', 'font-weight', 'text-anchor'],
  ...['visibility', 'transform', 'dominant-baseline', 'stroke-dashoffset', 'vector-effect'],
];

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';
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

/**
 * Combines the SVGs inside an element into one drawing, always in the light theme. A clone is inserted next to the
 * element, so that the same styles apply, and is removed before it is painted.
 */
export function captureAsSvg(node: HTMLElement): SVGSVGElement {
  const copy = node.cloneNode(true) as HTMLElement;
  const { width, height } = node.getBoundingClientRect();
  copy.dataset['theme'] = 'light';
  Object.assign(copy.style, { position: 'fixed', top: '0', left: '0', width: `${width}px`, height: `${height}px` });
  node.after(copy);

  try {
    const drawings = [...copy.querySelectorAll('svg')].filter((svg) => svg.parentElement?.closest('svg') === null);
    const paper = getComputedStyle(copy).getPropertyValue('--surface-page');
    const boxes = drawings.map((svg) => svg.getBoundingClientRect());
    const left = Math.min(...boxes.map((box) => box.left));
    const top = Math.min(...boxes.map((box) => box.top));

    const combined = document.createElementNS(SVG_NAMESPACE, 'svg');
    const size = {
      width: Math.max(...boxes.map((box) => box.right)) - left,
      height: Math.max(...boxes.map((box) => box.bottom)) - top,
    };
    setAttributes(combined, { ...size, viewBox: `0 0 ${size.width} ${size.height}` });
    combined.innerHTML = `<rect width="100%" height="100%" fill="${paper}"/>`;

    drawings[0]?.insertAdjacentHTML('afterbegin', SVG_PATTERN_DEFS);
    drawings.forEach((svg, index) => {
      const box = boxes[index] as DOMRect;
      inlineComputedStyles(svg);
      for (const name of svg.getAttributeNames()) if (name !== 'viewBox') svg.removeAttribute(name);
      setAttributes(svg, {
        x: box.left - left,
        y: box.top - top,
        width: box.width,
        height: box.height,
        overflow: 'hidden',
      });
    });
    combined.append(...drawings);
    return combined;
  } finally {
    copy.remove();
  }
}

function setAttributes(element: Element, attributes: { readonly [name: string]: string | number }): void {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
}

export function serializeSvg(svg: SVGSVGElement): string {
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
