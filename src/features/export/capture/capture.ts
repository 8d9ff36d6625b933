import { type FigureTheme, roundToTenth } from '#picture/marks/mark.ts';
import { createSvgElement } from '#picture/svg/drawing.tsx';
import { resolveColour } from '#picture/svg/svg.ts';
import { type Box, contains, intersect, UNBOUNDED, unite } from './box.ts';
import { withCopy } from './copy.ts';
import { drawBox, drawSvg, drawText, type Shape } from './shapes.ts';

/**
 * Turns a part of the page into an SVG, as the browser has laid it out. HTML becomes SVG text and rectangles, because
 * only browsers can draw a `foreignObject`.
 */

export interface CaptureOptions {
  readonly theme: FigureTheme;
  /** Selects the elements that are left out. */
  readonly omitted: string;
}

export interface Capture {
  /** The area that has content, in the coordinates of `content`. */
  readonly bounds: Box;
  readonly content: SVGElement;
}

/** What an element inherits from its ancestors. */
interface Layer {
  readonly clip: Box;
  readonly opacity: number;
}

/** Returns null if nothing of the element is in sight. */
export function captureElement(element: HTMLElement, { theme, omitted }: CaptureOptions): Capture | null {
  return withCopy(element, theme, omitted, (copy) => {
    // A presentation scales the page.
    const scale = copy.getBoundingClientRect().width / copy.offsetWidth || 1;
    const paper = resolveColour(theme, 'paper');
    const shapes: (Shape & Layer)[] = [];

    const add = (drawn: readonly Shape[], layer: Layer): void => {
      for (const shape of drawn) if (intersect(shape.box, layer.clip) !== null) shapes.push({ ...shape, ...layer });
    };

    const visit = (node: Element, outer: Layer): void => {
      const style = getComputedStyle(node);
      const isVisuallyHidden = style.clipPath === 'inset(50%)';
      if (style.display === 'none' || style.opacity === '0' || isVisuallyHidden || node.matches(omitted)) return;

      const isVisible = style.visibility === 'visible';
      const box = node.getBoundingClientRect();
      const layer = { clip: outer.clip, opacity: outer.opacity * Number(style.opacity) };
      if (isVisible) add(drawBox(style, box, scale, paper), layer);
      if (node instanceof SVGSVGElement) return add(isVisible ? [drawSvg(node, box, scale)] : [], layer);

      const clip = style.overflowY === 'visible' ? outer.clip : intersect(outer.clip, box);
      if (clip === null) return;
      for (const child of listInPaintOrder(node)) {
        if (child instanceof Element) visit(child, { ...layer, clip });
        else if (child instanceof Text && isVisible) add(drawText(child, style, scale), { ...layer, clip });
      }
    };
    visit(copy, { clip: UNBOUNDED, opacity: 1 });

    const boxes = shapes.flatMap(({ box, clip, isBlank }) => (isBlank === true ? [] : (intersect(box, clip) ?? [])));
    if (boxes.length === 0) return null;

    const content = createSvgElement('g', {});
    content.append(...shapes.map(placeShape));
    return { bounds: boxes.reduce(unite), content };
  });
}

function listInPaintOrder(parent: Element): readonly Node[] {
  const isClosed = parent instanceof HTMLDetailsElement && !parent.open;
  const children = [...(isClosed ? parent.querySelectorAll(':scope > summary') : parent.childNodes)];
  const getLevel = (node: Node): number => (node instanceof Element && Number(getComputedStyle(node).zIndex)) || 0;
  return children.toSorted((a, b) => getLevel(a) - getLevel(b));
}

/** A nested SVG cuts off what a scrolling ancestor hides. */
function placeShape({ box, clip, opacity, render }: Shape & Layer): SVGElement {
  const element = render();
  if (opacity < 1) element.setAttribute('opacity', String(opacity));
  if (contains(clip, box)) return element;

  const { left, top, right, bottom } = clip;
  const [x, y, width, height] = [left, top, right - left, bottom - top].map(roundToTenth);
  const viewport = createSvgElement('svg', { x, y, width, height, viewBox: `${x} ${y} ${width} ${height}` });
  viewport.append(element);
  return viewport;
}
