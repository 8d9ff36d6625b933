import { appStore } from '../../page/state/hooks.ts';
import { isPresentationMode } from '../../page/state/store.ts';
import type { FigureTheme } from '../../picture/figure/mark.ts';
import { inlineComputedStyles, serializeSvg, setAttributes } from '../../picture/marks/svg-file.ts';

/**
 * What a room shows, as one SVG. Nothing is drawn a second time: the browser lays out the real picture of the room, and each
 * box, line of text and drawing is copied from where it stands. Sliders, which the browser draws by itself, are left out.
 */

const SVG = 'http://www.w3.org/2000/svg';
/** The parts of the room may have to be loaded first. After so many real milliseconds they count as missing. */
const PATIENCE_MS = 20_000;
/** The layout is final when it has stayed the same for so many frames. */
const STILL_FRAMES = 4;

let last: Promise<unknown> = Promise.resolve();

/** The moment on show at 1920 by 1080. The page goes into the room for that, unseen, and comes back. */
export function roomSvg(theme: FigureTheme): Promise<string> {
  const made = last.then(() => takePicture(theme));
  last = made.catch(() => undefined);
  return made;
}

async function takePicture(theme: FigureTheme): Promise<string> {
  const state = appStore.getState();
  const { view } = state;
  document.body.classList.add('is-pictured');
  appStore.setState({ view: { ...view, theme, ...(!isPresentationMode(state) && { mode: 'stage' }) } });
  try {
    const [room, fonts] = await Promise.all([settledRoom(), fontFaces()]);
    return serializeSvg(drawingOfRoom(room, fonts));
  } finally {
    appStore.setState({ view });
    document.body.classList.remove('is-pictured');
  }
}

async function settledRoom(): Promise<HTMLElement> {
  const endMs = performance.now() + PATIENCE_MS;
  let before = '';
  for (let still = 0; performance.now() < endMs; ) {
    await new Promise(requestAnimationFrame);
    const room = document.querySelector<HTMLElement>('.stage-box:has(.headline):not(:has([data-coming]))');
    if (room === null) continue;
    for (const motion of room.getAnimations({ subtree: true }))
      if (motion.effect?.getComputedTiming().endTime !== Infinity) motion.finish();
    still = room.innerHTML === before && document.fonts.status === 'loaded' ? still + 1 : 0;
    before = room.innerHTML;
    if (still === STILL_FRAMES) return room;
  }
  throw new Error('the picture of the room did not come');
}

function made(tag: string, attributes: Parameters<typeof setAttributes>[1] = {}): SVGElement {
  const element = document.createElementNS(SVG, tag);
  setAttributes(element, attributes);
  return element;
}

function drawingOfRoom(room: HTMLElement, faces: string): SVGSVGElement {
  const { x, y, width, height } = room.getBoundingClientRect();
  const svg = made('svg', { width, height, viewBox: `${x} ${y} ${width} ${height}`, role: 'img' }) as SVGSVGElement;
  const [title, fonts] = [made('title'), made('style')];
  title.textContent = room.querySelector('.headline-main')?.textContent ?? '';
  fonts.textContent = faces;
  const patterns = document.querySelector<SVGSVGElement>('#mark-patterns');
  svg.append(title, fonts, ...(patterns === null ? [] : copyOfDrawing(patterns).children), ...marksOf(room, 1));
  return svg;
}

/** `zoom` is by how much the parent is enlarged: lengths of a style sheet do not know that, but measured boxes do. */
function marksOf(element: Element, zoom: number): SVGElement[] {
  const style = getComputedStyle(element);
  const box = element.getBoundingClientRect();
  if (style.display === 'none' || style.visibility === 'hidden' || element.matches('.visually-hidden, input'))
    return [];
  const place = { x: box.x, y: box.y, width: box.width, height: box.height };
  if (element instanceof SVGSVGElement) {
    const copy = copyOfDrawing(element);
    const viewBox = copy.getAttribute('viewBox') ?? `0 0 ${box.width / zoom} ${box.height / zoom}`;
    setAttributes(copy, { ...place, viewBox, overflow: style.overflowX === 'visible' ? 'visible' : 'hidden' });
    return [copy];
  }
  const own = style.transform === 'none' ? zoom : zoom * new DOMMatrix(style.transform).a;
  const inside = [...element.childNodes].flatMap((child) => {
    if (child instanceof Text) return linesOf(child, style, own);
    return child instanceof Element ? marksOf(child, own) : [];
  });
  const boxes = [...element.getClientRects()].flatMap((one) => boxMarks(one, style, own));
  if (style.overflowY === 'visible' || style.display === 'inline') return [...boxes, ...inside];
  // A drawing within a drawing cuts off what does not fit.
  const window = made('svg', { ...place, viewBox: Object.values(place).join(' ') });
  window.append(...inside);
  return [...boxes, window];
}

function copyOfDrawing(drawing: SVGSVGElement): SVGSVGElement {
  const copy = drawing.cloneNode(true) as SVGSVGElement;
  inlineComputedStyles(copy, drawing);
  for (const name of copy.getAttributeNames()) if (!/viewBox|preserve/.test(name)) copy.removeAttribute(name);
  copy.setAttribute('color', getComputedStyle(drawing).color);
  return copy;
}

const CLEAR = 'rgba(0, 0, 0, 0)';
const SIDES = ['top', 'right', 'bottom', 'left'] as const;

/** The ground and the border of a box. */
function boxMarks({ x, y, width, height }: DOMRect, style: CSSStyleDeclaration, zoom: number): SVGElement[] {
  const radius = style.borderTopLeftRadius;
  const rx = Math.min(height / 2, radius.endsWith('%') ? width / 2 : Number.parseFloat(radius) * zoom);
  const fill = style.backgroundColor;
  const ground = fill === CLEAR ? [] : [made('rect', { x, y, width, height, rx, fill })];
  const borders = SIDES.map((side) => ({
    stroke: style.getPropertyValue(`border-${side}-color`),
    'stroke-width': Number.parseFloat(style.getPropertyValue(`border-${side}-width`)) * zoom,
  }));
  const [top] = borders;
  if (top !== undefined && borders.every((border) => border['stroke-width'] > 0)) {
    const inset = top['stroke-width'] / 2;
    const frame = { x: x + inset, y: y + inset, width: width - 2 * inset, height: height - 2 * inset };
    return [...ground, made('rect', { ...frame, rx: Math.max(0, rx - inset), fill: 'none', ...top })];
  }
  const [right, bottom] = [x + width, y + height];
  const edges = [`M${x} ${y}H${right}`, `M${right} ${y}V${bottom}`, `M${x} ${bottom}H${right}`, `M${x} ${y}V${bottom}`];
  const lines = borders.flatMap((look, side) =>
    look['stroke-width'] > 0 ? made('path', { d: edges[side] ?? '', ...look }) : [],
  );
  return [...ground, ...lines];
}

/** Each line as the browser has broken it. Its length is given, so that it keeps its place in a program without the font. */
function linesOf(text: Text, style: CSSStyleDeclaration, zoom: number): SVGElement[] {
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
    const line = made('text', {
      x: first.left,
      y: first.top + first.height * ascentOf(style),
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

/** Which share of the height of a letter's box is above the line that it stands on. */
function ascentOf({ fontFamily }: CSSStyleDeclaration): number {
  const pen = document.createElement('canvas').getContext('2d');
  if (pen === null) return 0.8;
  pen.font = `100px ${fontFamily}`;
  const { fontBoundingBoxAscent: above, fontBoundingBoxDescent: below } = pen.measureText('x');
  return above / (above + below);
}

/** The fonts of the page, with their files written into the rules. One that cannot be fetched is left to the reader's program. */
async function fontFaces(): Promise<string> {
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
