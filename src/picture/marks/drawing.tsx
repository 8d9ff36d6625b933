import { type ComponentProps, createElement, type ReactNode } from 'react';
import {
  type Attributes,
  attributeName,
  type Ink,
  type Mark,
  nodesOf,
  type Paint,
  type SvgNode,
} from '../figure/mark.ts';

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

/** The same marks as elements, for what moves in every frame without React. */
export function elementsOf(marks: readonly Mark[]): SVGElement[] {
  return marks.flatMap((mark) => nodesOf(mark, PAGE)).map(elementOf);
}

function elementOf({ tag, looks, onPage, inside = [] }: SvgNode): SVGElement {
  const element = svgElement(tag, { class: onPage.className, ...looks });
  element.append(...(typeof inside === 'string' ? [inside] : inside.map(elementOf)));
  return element;
}

export function svgElement(tag: string, attributes: Attributes): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined) element.setAttribute(attributeName(name), String(value));
  }
  return element;
}
