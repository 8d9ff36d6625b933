import './copy.css';
import type { FigureTheme } from '#picture/marks/mark.ts';
import { SVG_PATTERN_DEFS } from '#picture/svg/page-paint.ts';
import { resolveColour } from '#picture/svg/svg.ts';

/**
 * Calls `read` with a copy of the element in the given theme, which `read` may change. The copy stands next to the
 * element, so that the same styles apply, and is removed before it is painted.
 */
export function withCopy<T>(
  element: HTMLElement,
  theme: FigureTheme,
  omitted: string,
  read: (copy: HTMLElement) => T,
): T {
  const copy = element.cloneNode(true) as HTMLElement;
  const { width, height } = getComputedStyle(element);
  copy.dataset['theme'] = theme;
  Object.assign(copy.style, { position: 'fixed', inset: '0 auto auto 0', width, height, color: 'var(--text)' });
  for (const token of ['--surface-page', '--surface-pane'])
    copy.style.setProperty(token, resolveColour(theme, 'paper'));
  // A copied radio button would uncheck its original.
  for (const input of copy.querySelectorAll('input')) input.removeAttribute('name');

  const copies = listWithDescendants(copy);
  const scrolled = listWithDescendants(element).flatMap(({ scrollLeft, scrollTop }, index) =>
    scrollLeft === 0 && scrollTop === 0 ? [] : [{ scroller: copies[index], left: scrollLeft, top: scrollTop }],
  );

  element.after(copy);
  try {
    for (const animation of copy.getAnimations({ subtree: true })) animation.cancel();
    replacePseudoElements(copies.filter((node) => node instanceof HTMLElement && node.closest(omitted) === null));
    for (const { scroller, left, top } of scrolled) scroller?.scrollTo({ left, top, behavior: 'instant' });
    // The page defines its patterns once, outside its drawings.
    for (const svg of copy.querySelectorAll('svg:has([fill^="url("])'))
      svg.insertAdjacentHTML('beforeend', SVG_PATTERN_DEFS);
    return read(copy);
  } finally {
    copy.remove();
  }
}

function listWithDescendants(element: Element): readonly Element[] {
  return [element, ...element.querySelectorAll('*')];
}

/** A pseudo-element cannot be measured, such as the minus sign before a removed line of code. */
function replacePseudoElements(elements: readonly Element[]): void {
  const replacements = elements.flatMap((element) =>
    (['before', 'after'] as const).flatMap((side) => {
      const style = getComputedStyle(element, `::${side}`);
      if (!style.content.startsWith('"')) return [];

      const span = document.createElement('span');
      for (const property of style) span.style.setProperty(property, style.getPropertyValue(property));
      span.textContent = style.content.slice(1, -1).replace(/\\(["\\])/g, '$1');
      return [{ element, side, span }];
    }),
  );

  for (const { element, side, span } of replacements) {
    element.toggleAttribute('data-has-real-pseudos', true);
    element.insertAdjacentElement(side === 'before' ? 'afterbegin' : 'beforeend', span);
  }
}
