import { roundToTenth, type SvgAttributes } from '#picture/marks/mark.ts';
import { createSvgElement } from '#picture/svg/drawing.tsx';
import { CODE_FONTS } from '#picture/svg/svg.ts';
import { inlineComputedStyles } from '#picture/svg/svg-file.ts';
import { type Box, unite } from './box.ts';

/** A piece of the page. Rendering may change the page's layout, so all shapes are measured first. */
export interface Shape {
  readonly box: Box;
  /** Set for a background in the paper's colour, which only covers other shapes. */
  readonly isBlank?: boolean;
  readonly render: () => SVGElement;
}

/** The distance from the middle of a line of text to its baseline, in em. */
const BASELINE_OFFSET = 0.36;

function toGeometry({ left, top, right, bottom }: Box, inset = 0): SvgAttributes {
  return {
    x: roundToTenth(left + inset),
    y: roundToTenth(top + inset),
    width: roundToTenth(Math.max(0, right - left - 2 * inset)),
    height: roundToTenth(Math.max(0, bottom - top - 2 * inset)),
  };
}

/** Returns a computed colour as `#rrggbb`, or as `rgba()` if it is translucent. Few programs can read `color()`. */
function toPortableColour(colour: string): string {
  if (!/^(rgba?\(|color\(srgb )/.test(colour)) return colour;
  const [red = 0, green = 0, blue = 0, alpha = 1] = colour.match(/[\d.]+(?:e-\d+)?/g)?.map(Number) ?? [];
  if (alpha === 0) return 'none';

  const channels = [red, green, blue].map((value) => Math.round(colour.startsWith('color') ? 255 * value : value));
  if (alpha < 1) return `rgba(${channels.join(',')},${alpha})`;
  return `#${channels.map((value) => value.toString(16).padStart(2, '0')).join('')}`;
}

/** Moves the alpha of an element's colours into `fill-opacity` and `stroke-opacity`, because SVG 1.1 has no `rgba()`. */
function separateOpacity<Drawn extends Element>(element: Drawn): Drawn {
  for (const paint of ['fill', 'stroke']) {
    const [, channels, alpha] = /^rgba\((.+),(.+)\)$/.exec(element.getAttribute(paint) ?? '') ?? [];
    if (channels === undefined) continue;

    const opacity = Number(alpha) * Number(element.getAttribute(`${paint}-opacity`) ?? 1);
    element.setAttribute(paint, toPortableColour(`rgb(${channels})`));
    element.setAttribute(`${paint}-opacity`, String(Number(opacity.toFixed(3))));
  }
  return element;
}

/** Returns undefined for ordinary text, which inherits the file's font. */
function toPortableFont(family: string): string | undefined {
  return family.includes('monospace') ? CODE_FONTS : undefined;
}

/**
 * Pins a text to its measured width. A viewer that lacks the page's font would otherwise let neighbouring texts
 * overlap.
 */
function fixTextWidth(text: Element, width: number): void {
  text.setAttribute('textLength', String(roundToTenth(width)));
  text.setAttribute('lengthAdjust', 'spacingAndGlyphs');
}

/** Draws the background and the borders of an element. */
export function drawBox(style: CSSStyleDeclaration, box: DOMRect, scale: number, paper: string): Shape[] {
  const toPx = (length: string): number => scale * Number.parseFloat(length);
  const radius = Math.min(toPx(style.borderTopLeftRadius), box.width / 2, box.height / 2);
  const drawRect = (area: Box, paint: SvgAttributes, inset = 0): Shape => ({
    box: area,
    isBlank: paint['fill'] === paper,
    render: () => separateOpacity(createSvgElement('rect', { ...toGeometry(area, inset), ...paint })),
  });
  const rx = roundToTenth(radius) || undefined;
  const drawOutline = (stroke: string, width: number, strokeDasharray?: string): Shape =>
    drawRect(box, { rx, fill: 'none', stroke, strokeWidth: roundToTenth(width), strokeDasharray }, width / 2);

  const fill = toPortableColour(style.backgroundColor);
  const shapes = fill === 'none' ? [] : [drawRect(box, { rx, fill })];

  const borders = (['top', 'right', 'bottom', 'left'] as const)
    .map((side) => ({
      side,
      width: toPx(style.getPropertyValue(`border-${side}-width`)),
      colour: toPortableColour(style.getPropertyValue(`border-${side}-color`)),
    }))
    .filter(({ width, colour }) => width > 0 && colour !== 'none');
  const [first] = borders;
  const { left, top, right, bottom } = box;
  if (first !== undefined && borders.length === 4) {
    shapes.push(drawOutline(first.colour, first.width, style.borderTopStyle === 'solid' ? undefined : '3 2'));
  } else {
    for (const { side, width, colour } of borders) {
      const edges = {
        top: { bottom: top + width },
        right: { left: right - width },
        bottom: { top: bottom - width },
        left: { right: left + width },
      };
      shapes.push(drawRect({ left, top, right, bottom, ...edges[side] }, { fill: colour }));
    }
  }

  // An outline that takes no space is an inset shadow.
  const [, ringColour, ringWidth = ''] = /^(\w+\([^)]*\)) 0px 0px 0px (\S+) inset$/.exec(style.boxShadow) ?? [];
  if (ringColour !== undefined) shapes.push(drawOutline(toPortableColour(ringColour), toPx(ringWidth)));
  return shapes;
}

/** Draws each line of a text. */
export function drawText(node: Text, style: CSSStyleDeclaration, scale: number): Shape[] {
  const size = scale * Number.parseFloat(style.fontSize);
  const { fontFamily, fontWeight, fontStyle, textDecorationLine, color } = style;
  const font = {
    fontFamily: toPortableFont(fontFamily),
    fontSize: roundToTenth(size),
    fontWeight,
    fontStyle: fontStyle === 'normal' ? undefined : fontStyle,
    textDecoration: isStruckOut(node) ? 'line-through' : textDecorationLine.match(/underline/)?.[0],
    fill: toPortableColour(color),
  };

  return splitIntoLines(node).map(({ text, box }) => ({
    box,
    render: () => {
      const element = createSvgElement('text', {
        x: roundToTenth(box.left),
        y: roundToTenth((box.top + box.bottom) / 2 + BASELINE_OFFSET * size),
        ...font,
      });
      fixTextWidth(element, box.right - box.left);
      element.textContent = text;
      return separateOpacity(element);
    },
  }));
}

/** Whether a text node is struck out. A decoration is not inherited, but also applies to the text of descendants. */
function isStruckOut({ parentElement: parent }: Node): boolean {
  if (parent === null) return false;
  const { textDecorationLine, display } = getComputedStyle(parent);
  return textDecorationLine.includes('line-through') || (display === 'inline' && isStruckOut(parent));
}

function splitIntoLines(node: Text): readonly { readonly text: string; readonly box: Box }[] {
  const range = document.createRange();
  const lines: { start: number; end: number; box: Box }[] = [];
  range.selectNodeContents(node);
  // Measuring each character is slow, and only a text that wraps needs it.
  const pieces = range.getClientRects().length > 1 ? /\S/gu : /\S(?:.*\S)?/gsu;

  for (const { index: start, 0: piece } of node.data.matchAll(pieces)) {
    const end = start + piece.length;
    range.setStart(node, start);
    range.setEnd(node, end);
    const box = [...range.getClientRects()].at(-1);
    if (box === undefined) continue;

    const line = lines.at(-1);
    if (line === undefined || box.top > line.box.top + box.height / 2) lines.push({ start, end, box });
    else Object.assign(line, { end, box: unite(line.box, box) });
  }
  // XML cannot represent most control characters.
  return lines.map(({ start, end, box }) => ({ text: node.data.slice(start, end).replace(/[\s\p{Cc}]+/gu, ' '), box }));
}

/** Takes a drawing out of the page. */
export function drawSvg(svg: SVGSVGElement, box: DOMRect, scale: number): Shape {
  const { overflowY } = getComputedStyle(svg);
  const viewBox = svg.getAttribute('viewBox') ?? `0 0 ${box.width / scale} ${box.height / scale}`;
  const texts = [...svg.querySelectorAll('text')].map((text) => ({ text, width: text.getComputedTextLength() }));

  const render = (): SVGElement => {
    inlineComputedStyles(svg);
    for (const { text, width } of texts) if (text.childElementCount === 0) fixTextWidth(text, width);
    for (const element of svg.querySelectorAll('*')) tidyAttributes(element);

    const overflow = overflowY === 'visible' ? overflowY : undefined;
    const drawing = createSvgElement('svg', { ...toGeometry(box), overflow });
    drawing.setAttribute('viewBox', viewBox);
    // The drawings that are rendered later may have styles that depend on this one.
    drawing.append(...svg.cloneNode(true).childNodes);
    return drawing;
  };
  return { box, render };
}

/** Matches the attributes that only the page uses, and that an export removes. */
const INTERACTIVE_ATTRIBUTE = /^(data-|aria-|role$|tabindex$)/;
const TEXT_ATTRIBUTE = /^(font-|text-anchor$|dominant-baseline$)/;

function tidyAttributes(element: Element): void {
  const isText = element instanceof SVGTextContentElement;
  for (const { name, value } of Array.from(element.attributes)) {
    if (INTERACTIVE_ATTRIBUTE.test(name) || (!isText && TEXT_ATTRIBUTE.test(name))) element.removeAttribute(name);
    else if (name === 'fill' || name === 'stroke') element.setAttribute(name, toPortableColour(value));
  }
  separateOpacity(element);

  const font = toPortableFont(element.getAttribute('font-family') ?? '');
  if (font === undefined) element.removeAttribute('font-family');
  else element.setAttribute('font-family', font);
}
