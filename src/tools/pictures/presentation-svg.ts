import { appStore, isPresentationMode } from '../../page/state/store.ts';
import type { FigureTheme } from '../../picture/figure/mark.ts';
import { inlineComputedStyles, serializeSvg, setAttributes } from '../../picture/marks/svg-file.ts';

/**
 * Exports presentation mode as one SVG. The browser lays out the real page, and each box, text line and drawing is
 * copied from its measured position. Sliders are omitted, because the browser draws them natively.
 */

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';
/** Presentation mode may have to load its components first. The capture fails after this time. */
const LAYOUT_TIMEOUT_MS = 20_000;
/** The layout counts as final once it is unchanged for this many frames. */
const STABLE_FRAMES = 4;

let pendingCapture: Promise<unknown> = Promise.resolve();

/**
 * Captures the current moment at 1920 × 1080. The page briefly and invisibly switches to presentation mode for this.
 */
export function capturePresentationSvg(theme: FigureTheme): Promise<string> {
  const captured = pendingCapture.then(() => capture(theme));
  pendingCapture = captured.catch(() => undefined);
  return captured;
}

async function capture(theme: FigureTheme): Promise<string> {
  const state = appStore.getState();
  const { view } = state;
  document.body.classList.add('is-pictured');
  appStore.setState({ view: { ...view, theme, ...(!isPresentationMode(state) && { mode: 'stage' }) } });
  try {
    const [stage, fonts] = await Promise.all([waitForStableLayout(), inlineFontFaces()]);
    return serializeSvg(convertStageToSvg(stage, fonts));
  } finally {
    appStore.setState({ view });
    document.body.classList.remove('is-pictured');
  }
}

async function waitForStableLayout(): Promise<HTMLElement> {
  const endMs = performance.now() + LAYOUT_TIMEOUT_MS;
  let before = '';
  for (let still = 0; performance.now() < endMs; ) {
    await new Promise(requestAnimationFrame);
    const stage = document.querySelector<HTMLElement>('.stage-box:has(.headline):not(:has([data-coming]))');
    if (stage === null) continue;
    for (const motion of stage.getAnimations({ subtree: true }))
      if (motion.effect?.getComputedTiming().endTime !== Infinity) motion.finish();
    still = stage.innerHTML === before && document.fonts.status === 'loaded' ? still + 1 : 0;
    before = stage.innerHTML;
    if (still === STABLE_FRAMES) return stage;
  }
  throw new Error('the picture of the room did not come');
}

function createSvgElement(tag: string, attributes: Parameters<typeof setAttributes>[1] = {}): SVGElement {
  const element = document.createElementNS(SVG_NAMESPACE, tag);
  setAttributes(element, attributes);
  return element;
}

function convertStageToSvg(stage: HTMLElement, faces: string): SVGSVGElement {
  const { x, y, width, height } = stage.getBoundingClientRect();
  const svg = createSvgElement('svg', {
    width,
    height,
    viewBox: `${x} ${y} ${width} ${height}`,
    role: 'img',
  }) as SVGSVGElement;
  const title = createSvgElement('title');
  const fonts = createSvgElement('style');
  title.textContent = stage.querySelector('.headline-main')?.textContent ?? '';
  fonts.textContent = faces;
  const patterns = document.querySelector<SVGSVGElement>('#mark-patterns');
  svg.append(title, fonts, ...(patterns === null ? [] : cloneSvg(patterns).children), ...convertElement(stage, 1));
  return svg;
}

/** Converts an element to SVG. `zoom` is the parent's scale, which measured boxes include but CSS lengths do not. */
function convertElement(element: Element, zoom: number): SVGElement[] {
  const style = getComputedStyle(element);
  const box = element.getBoundingClientRect();
  if (style.display === 'none' || style.visibility === 'hidden' || element.matches('.visually-hidden, input'))
    return [];
  const bounds = { x: box.x, y: box.y, width: box.width, height: box.height };
  if (element instanceof SVGSVGElement) {
    const copy = cloneSvg(element);
    const viewBox = copy.getAttribute('viewBox') ?? `0 0 ${box.width / zoom} ${box.height / zoom}`;
    setAttributes(copy, { ...bounds, viewBox, overflow: style.overflowX === 'visible' ? 'visible' : 'hidden' });
    return [copy];
  }
  const own = style.transform === 'none' ? zoom : zoom * new DOMMatrix(style.transform).a;
  const inside = [...element.childNodes].flatMap((child) => {
    if (child instanceof Text) return convertTextNode(child, style, own);
    return child instanceof Element ? convertElement(child, own) : [];
  });
  const boxes = [...element.getClientRects()].flatMap((one) => convertBox(one, style, own));
  if (style.overflowY === 'visible' || style.display === 'inline') return [...boxes, ...inside];
  // A nested SVG element clips its overflow.
  const clip = createSvgElement('svg', { ...bounds, viewBox: Object.values(bounds).join(' ') });
  clip.append(...inside);
  return [...boxes, clip];
}

function cloneSvg(drawing: SVGSVGElement): SVGSVGElement {
  const copy = drawing.cloneNode(true) as SVGSVGElement;
  inlineComputedStyles(copy, drawing);
  for (const name of copy.getAttributeNames()) if (!/viewBox|preserve/.test(name)) copy.removeAttribute(name);
  copy.setAttribute('color', getComputedStyle(drawing).color);
  return copy;
}

const TRANSPARENT = 'rgba(0, 0, 0, 0)';
const SIDES = ['top', 'right', 'bottom', 'left'] as const;

/** Converts a box's background and border to SVG. */
function convertBox({ x, y, width, height }: DOMRect, style: CSSStyleDeclaration, zoom: number): SVGElement[] {
  const radius = style.borderTopLeftRadius;
  const rx = Math.min(height / 2, radius.endsWith('%') ? width / 2 : Number.parseFloat(radius) * zoom);
  const fill = style.backgroundColor;
  const background = fill === TRANSPARENT ? [] : [createSvgElement('rect', { x, y, width, height, rx, fill })];
  const borders = SIDES.map((side) => ({
    stroke: style.getPropertyValue(`border-${side}-color`),
    'stroke-width': Number.parseFloat(style.getPropertyValue(`border-${side}-width`)) * zoom,
  }));
  const [top] = borders;
  if (top !== undefined && borders.every((border) => border['stroke-width'] > 0)) {
    const inset = top['stroke-width'] / 2;
    const frame = { x: x + inset, y: y + inset, width: width - 2 * inset, height: height - 2 * inset };
    return [...background, createSvgElement('rect', { ...frame, rx: Math.max(0, rx - inset), fill: 'none', ...top })];
  }
  const right = x + width;
  const bottom = y + height;
  const edges = [`M${x} ${y}H${right}`, `M${right} ${y}V${bottom}`, `M${x} ${bottom}H${right}`, `M${x} ${y}V${bottom}`];
  const lines = borders.flatMap((border, side) =>
    border['stroke-width'] > 0 ? createSvgElement('path', { d: edges[side] ?? '', ...border }) : [],
  );
  return [...background, ...lines];
}

/**
 * Converts text line by line, as the browser wrapped it. `textLength` preserves the layout in viewers that lack the
 * font.
 */
function convertTextNode(text: Text, style: CSSStyleDeclaration, zoom: number): SVGElement[] {
  const range = document.createRange();
  const lines: { from: number; to: number; first: DOMRect; right: number }[] = [];
  for (const { 0: letter, index } of text.data.matchAll(/\S/gu)) {
    const to = index + letter.length;
    range.setStart(text, index);
    range.setEnd(text, to);
    const box = range.getBoundingClientRect();
    const line = lines.at(-1);
    if (box.height === 0) continue;
    if (line !== undefined && box.top < line.first.top + box.height / 2) Object.assign(line, { to, right: box.right });
    else lines.push({ from: index, to, first: box, right: box.right });
  }
  const size = Number.parseFloat(style.fontSize) * zoom;
  return lines.map(({ from, to, first, right }) => {
    const line = createSvgElement('text', {
      x: first.left,
      y: first.top + first.height * measureAscent(style),
      textLength: right - first.left,
      fill: style.color,
      'font-family': style.fontFamily,
      'font-size': size,
      'font-weight': style.fontWeight,
    });
    line.textContent = text.data.slice(from, to);
    return line;
  });
}

/** Returns the fraction of a text box's height that lies above the baseline. */
function measureAscent({ fontFamily }: CSSStyleDeclaration): number {
  const context = document.createElement('canvas').getContext('2d');
  if (context === null) return 0.8;
  context.font = `100px ${fontFamily}`;
  const { fontBoundingBoxAscent: above, fontBoundingBoxDescent: below } = context.measureText('x');
  return above / (above + below);
}

/** Returns the page's @font-face rules with their files inlined. Fonts that cannot be fetched are omitted. */
async function inlineFontFaces(): Promise<string> {
  const faces = [...document.styleSheets].flatMap((sheet) =>
    [...sheet.cssRules].filter((rule) => rule instanceof CSSFontFaceRule).map(({ cssText }) => ({ cssText, sheet })),
  );
  const written = faces.map(async ({ cssText, sheet }) => {
    const [, url = ''] = /url\("([^"]+)"\)/.exec(cssText) ?? [];
    if (url === '' || url.startsWith('data:')) return cssText;
    const file = await fetch(new URL(url, sheet.href ?? location.href)).catch(() => null);
    if (file?.ok !== true) return '';
    const bytes = Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte));
    return cssText.replace(url, `data:font/woff2;base64,${btoa(bytes.join(''))}`);
  });
  return (await Promise.all(written)).join('\n');
}
