import { type ComponentProps, createElement, type ReactNode } from 'react';
import { type Ink, type Mark, nodesOf, type Paint, type Shape, type SvgNode } from '../figure/mark.ts';

/** An SVG whose parts have names of their own. A title would pop up as a tooltip over all of it. */
export function Drawing(props: ComponentProps<'svg'>) {
  return <svg {...props} />;
}

function tokenOf(ink: Ink): string {
  if (ink === 'paper') return 'var(--surface-page)';
  if (ink === 'region') return 'var(--surface-region)';
  const [, kind, term] = /^(term|on-term|tint)-(\d+)$/.exec(ink) ?? [];
  if (kind === undefined) return `var(--${ink})`;
  const hue = Number(term) % 8;
  if (kind !== 'tint') return `var(--${kind}-${hue})`;
  return `color-mix(in srgb, var(--term-${hue}) var(--uncommitted-tint), var(--surface-page))`;
}

const PAGE: Paint = { colour: tokenOf, patternPrefix: 'mark-', codeFont: 'var(--font-mono)' };

/** The marks of a figure inside an SVG of the page. Their looks are attributes, so any rule of a style sheet wins over them. */
export function Marks({ marks }: { readonly marks: readonly Mark[] }) {
  return marks.flatMap((mark) => nodesOf(mark, PAGE)).map(rendered);
}

function rendered({ tag, looks, onPage, inside }: SvgNode, nth: number): ReactNode {
  const { key, className, attributes } = onPage;
  const props = { key: key ?? `#${nth}`, className, ...looks, ...attributes };
  return createElement(tag, props, typeof inside === 'string' ? inside : inside?.map(rendered));
}

const SVG = 'http://www.w3.org/2000/svg';

export function shapeNode(shape: Shape): SVGElement {
  const node = document.createElementNS(SVG, shape.tag);
  node.setAttribute('class', shape.className);
  for (const [name, value] of Object.entries(shape.attributes)) node.setAttribute(name, String(value));
  for (const [property, value] of Object.entries(shape.style ?? {})) node.style.setProperty(property, value);
  if (shape.text !== undefined) node.textContent = shape.text;
  return node;
}

export function renderShapes(shapes: readonly Shape[]): ReactNode[] {
  return shapes.map((shape, index) =>
    createElement(
      shape.tag,
      { key: index, className: shape.className, style: shape.style, ...shape.attributes },
      shape.text,
    ),
  );
}
