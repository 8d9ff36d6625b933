import { type ComponentProps, createElement, memo, type ReactNode } from 'react';
import { isDeepEqual } from '#base/deep-equal.ts';
import { type FigureMark, type SvgAttributes, type SvgNode, toSvgAttributeName, toSvgNodes } from '../marks/mark.ts';
import type { MarkRole } from '../marks/meaning.ts';
import { PAGE_PAINT } from './page-paint.ts';

/**
 * An SVG without a title, because its children have their own labels and a title would show as a tooltip everywhere.
 */
export function SvgCanvas(props: ComponentProps<'svg'>) {
  return <svg {...props} />;
}

/** Puts a meaning on an element, where `drawn-marks.ts` finds it. Decoration has an empty one. */
export function meaningProps(meaning: MarkRole | undefined): { readonly 'data-meaning'?: string } {
  if (meaning === undefined) return {};
  return { 'data-meaning': meaning === 'decoration' ? '' : JSON.stringify(meaning) };
}

/**
 * Renders a figure's marks inside an SVG. Styles are set as attributes, so any stylesheet rule overrides them. Most
 * events leave most marks as they are, and comparing them is cheaper than rendering them.
 */
export const SvgMarks = memo(function SvgMarks({ marks }: { readonly marks: readonly FigureMark[] }) {
  return marks.flatMap((mark) => toSvgNodes(mark, PAGE_PAINT)).map(toReactNode);
}, isDeepEqual);

function toReactNode({ tag, attributes, domOptions, children }: SvgNode, nth: number): ReactNode {
  const { key, className, meaning } = domOptions;
  const props = { key: key ?? `#${nth}`, className, ...attributes, ...domOptions.attributes, ...meaningProps(meaning) };
  return createElement(tag, props, typeof children === 'string' ? children : children?.map(toReactNode));
}

/** Renders marks into an element without React, for content that changes on every frame. */
export function patchMarksIntoElement(parent: Element, marks: readonly FigureMark[]): void {
  patch(
    parent,
    marks.flatMap((mark) => toSvgNodes(mark, PAGE_PAINT)),
  );
}

const appliedAttributes = new WeakMap<Element, SvgAttributes>();

/** Reuses elements and writes only changed attributes, because setting a colour is expensive for the browser. */
function patch(parent: Element, nodes: readonly SvgNode[]): void {
  for (const [index, { tag, attributes, domOptions, children = [] }] of nodes.entries()) {
    const old = parent.children.item(index);
    const element = old?.localName === tag ? old : parent.insertBefore(createSvgElement(tag, {}), old);
    const before = appliedAttributes.get(element) ?? {};
    const next: SvgAttributes = { class: domOptions.className, ...attributes, ...meaningProps(domOptions.meaning) };
    appliedAttributes.set(element, next);
    for (const name of Object.keys({ ...before, ...next })) {
      if (next[name] === before[name]) continue;
      if (next[name] === undefined) element.removeAttribute(toSvgAttributeName(name));
      else element.setAttribute(toSvgAttributeName(name), String(next[name]));
    }
    if (typeof children !== 'string') patch(element, children);
    else if (element.textContent !== children) element.textContent = children;
  }
  while (parent.children.length > nodes.length) parent.lastElementChild?.remove();
}

export function createSvgElement(tag: string, attributes: SvgAttributes): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined) element.setAttribute(toSvgAttributeName(name), String(value));
  }
  return element;
}
