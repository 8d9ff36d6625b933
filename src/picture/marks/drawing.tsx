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

/** Draws marks into an element without React, for what moves in every frame. */
export function drawInto(parent: Element, marks: readonly Mark[]): void {
  patch(
    parent,
    marks.flatMap((mark) => nodesOf(mark, PAGE)),
  );
}

const written = new WeakMap<Element, Attributes>();

/** Elements are used again, and only what differs is written: the browser works hard on each colour that it is told. */
function patch(parent: Element, nodes: readonly SvgNode[]): void {
  for (const [nth, { tag, looks, onPage, inside = [] }] of nodes.entries()) {
    const old = parent.children.item(nth);
    const element = old?.localName === tag ? old : parent.insertBefore(svgElement(tag, {}), old);
    const before = written.get(element) ?? {};
    const now: Attributes = { class: onPage.className, ...looks };
    written.set(element, now);
    for (const name of Object.keys({ ...before, ...now })) {
      if (now[name] === before[name]) continue;
      if (now[name] === undefined) element.removeAttribute(attributeName(name));
      else element.setAttribute(attributeName(name), String(now[name]));
    }
    if (typeof inside !== 'string') patch(element, inside);
    else if (element.textContent !== inside) element.textContent = inside;
  }
  while (parent.children.length > nodes.length) parent.lastElementChild?.remove();
}

export function svgElement(tag: string, attributes: Attributes): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined) element.setAttribute(attributeName(name), String(value));
  }
  return element;
}
