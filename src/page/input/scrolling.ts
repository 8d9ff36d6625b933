/**
 * The browser's `scrollIntoView` and `focus` also scroll the page that embeds this one. These functions stay within
 * this document.
 */

type Alignment = 'start' | 'nearest';
type Span = readonly [start: number, end: number];

/** Scrolls the element's ancestors until it is in sight. Respects its `scroll-margin` and their `scroll-padding`. */
export function scrollIntoSight(element: Element | null | undefined, block: Alignment = 'nearest'): void {
  if (!element) return;
  const margin = readSides(element, 'scroll-margin');

  for (let inner = element; inner.parentElement !== null; inner = inner.parentElement) {
    if (getComputedStyle(inner).position === 'fixed') return;
    const scroller = inner.parentElement;
    if (scroller.scrollHeight <= scroller.clientHeight && scroller.scrollWidth <= scroller.clientWidth) continue;

    const outer = scroller === document.scrollingElement ? new DOMRect() : scroller.getBoundingClientRect();
    // A presentation scales the page.
    const scale = outer.width / scroller.offsetWidth || 1;
    const box = element.getBoundingClientRect();
    const top = (box.top - outer.top) / scale - scroller.clientTop;
    const left = (box.left - outer.left) / scale - scroller.clientLeft;
    const padding = readSides(scroller, 'scroll-padding');

    scroller.scrollTop += getScrollDistance(
      [top - margin('top'), top + box.height / scale + margin('bottom')],
      [padding('top'), scroller.clientHeight - padding('bottom')],
      block,
    );
    scroller.scrollLeft += getScrollDistance(
      [left - margin('left'), left + box.width / scale + margin('right')],
      [padding('left'), scroller.clientWidth - padding('right')],
      'nearest',
    );
  }
}

export function focusInSight(element: HTMLElement | SVGElement | null | undefined): void {
  element?.focus({ preventScroll: true });
  scrollIntoSight(element);
}

function readSides(element: Element, property: string): (side: string) => number {
  const style = getComputedStyle(element);
  return (side) => Number.parseFloat(style.getPropertyValue(`${property}-${side}`)) || 0;
}

/** With `nearest`, an element that already covers the whole view needs no scrolling, as in `scrollIntoView`. */
function getScrollDistance([start, end]: Span, [viewStart, viewEnd]: Span, alignment: Alignment): number {
  const toStart = start - viewStart;
  const toEnd = end - viewEnd;
  if (alignment === 'start') return toStart;
  if (toStart * toEnd <= 0) return 0;
  return Math.abs(toStart) < Math.abs(toEnd) ? toStart : toEnd;
}
