import type { KeyboardEvent } from 'react';
import { focusInSight } from '#page/input/scrolling.ts';

/** The row of a path that must be in sight, from the most to the least important. */
const KEY_ROW_SELECTORS = [
  '[data-key]',
  '[data-mark][data-breakpoint]',
  '.code-overridden',
  '[data-mark][data-change="wrong"]',
  '[data-change="removed"]',
  '[data-mark][data-outcome]',
];

/** Leaves room below a key row for the lines that it leads to. */
const SPACE_BELOW_PX = 70;

/** Once the path has to scroll, its key row stands within this share of the view. */
const MAX_KEY_ROW_SHARE = 0.6;

/** The handler's name stays at the top while its path scrolls. */
const HANDLER_NAME_PX = 22;

/** These functions scroll the listing alone. `scrollIntoView` would also scroll the page that embeds it. */
function getOffset(view: HTMLElement, element: Element): number {
  const { top, width } = view.getBoundingClientRect();
  // A presentation scales the page.
  const scale = width / view.offsetWidth || 1;
  return (element.getBoundingClientRect().top - top) / scale + view.scrollTop;
}

/** Scrolls to the start of the event's path or, if its key row would be out of sight, to the lines around that row. */
export function scrollToEvent(view: HTMLElement): void {
  const path = view.querySelector('.code-path');
  if (path === null) {
    // Search results and an event's checks stand above the listing. Any other event leaves it where it is.
    if (view.querySelector('.code-results, .code-checks') !== null) view.scrollTop = 0;
    return;
  }

  const [keyRow] = KEY_ROW_SELECTORS.flatMap(
    (selector) => path.querySelector(selector)?.closest<HTMLElement>('.code-line') ?? [],
  );
  // The view's scale is rounded, so only offsets near the scroll position are exact.
  view.scrollTop = getOffset(view, path);
  const pathTop = getOffset(view, path);
  const spaceBelow = Math.min(SPACE_BELOW_PX, view.clientHeight / 2);
  const keyBottom = keyRow === undefined ? pathTop : getOffset(view, keyRow) + keyRow.clientHeight;
  const fitsFromStart = keyRow === undefined || keyBottom + spaceBelow <= pathTop + view.clientHeight;
  const nameHeight = path.querySelector('.code-path-name')?.clientHeight || HANDLER_NAME_PX;
  view.scrollTop = fitsFromStart ? pathTop : getOffset(view, findOpeningRow(view, path, keyRow)) - nameHeight;
  pinHandlerName(view);

  if (document.activeElement === view) {
    const row = path.querySelector('[data-key]') ?? path;
    row.querySelector<HTMLElement>('.code-text')?.focus({ preventScroll: true });
  }
}

/**
 * Returns the first row to show: an edited line, or the outermost condition, loop or call around the key row. The key
 * row stays in the view's upper part.
 */
function findOpeningRow(view: HTMLElement, path: Element, keyRow: HTMLElement): HTMLElement {
  const rows = [...path.querySelectorAll<HTMLElement>('.code-line[data-row]:not([hidden])')];
  const getDepth = (row: HTMLElement): number => Number(row.style.getPropertyValue('--depth'));
  const minTop = getOffset(view, keyRow) - MAX_KEY_ROW_SHARE * view.clientHeight + HANDLER_NAME_PX;

  let opening = keyRow;
  for (const row of rows.slice(0, rows.indexOf(keyRow)).toReversed()) {
    if (getOffset(view, row) < minTop) break;
    const isEdited = row.matches('[data-change="removed"], [data-change="wrong"]');
    if (isEdited || getDepth(row) < getDepth(opening)) opening = row;
  }
  return opening;
}

/** Shows the handler's name as soon as its first line begins to scroll away, however many rows that line has. */
export function pinHandlerName(view: HTMLElement): void {
  const path = view.querySelector('.code-path');
  path?.querySelector('.code-path-name')?.toggleAttribute('data-pinned', getOffset(view, path) < view.scrollTop - 1);
}

/** Scrolls a row and its card into sight, unless they are there already. */
export function scrollToRow(view: HTMLElement, name: string): void {
  const row = view.querySelector(`[data-row="${name}"]`);
  if (row === null) return;

  const top = getOffset(view, row);
  const bottom = top + row.clientHeight + (view.querySelector('.code-card')?.clientHeight ?? 0);
  const isInSight = top >= view.scrollTop && bottom <= view.scrollTop + view.clientHeight;
  if (!isInSight) view.scrollTop = Math.min(top - HANDLER_NAME_PX, (top + bottom - view.clientHeight) / 2);
}

/** Returns the ID of the event's key line if that is in sight, or else of the line in the middle of the view. */
export function findLineInSight(view: HTMLElement): string {
  const { scrollTop, clientHeight } = view;
  const rows = [...view.querySelectorAll<HTMLElement>('.code-line[data-row]:not([hidden])')];
  const isInSight = (row: HTMLElement): boolean => {
    const top = getOffset(view, row);
    return top >= scrollTop && top < scrollTop + clientHeight;
  };

  const keyRow = rows.find((each) => each.hasAttribute('data-key') && isInSight(each));
  const row = keyRow ?? rows.find((each) => getOffset(view, each) >= scrollTop + clientHeight / 2) ?? rows.at(-1);
  return /[\w.]*$/.exec(row?.dataset['row'] ?? '')?.[0] ?? '';
}

/** ↑ and ↓ move the focus between the rows, starting at the first one in sight. */
export function moveFocusByArrowKey(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  event.preventDefault();
  event.stopPropagation();

  const view = event.currentTarget;
  const rows = [...view.querySelectorAll<HTMLElement>(':not([hidden]) > .code-text')];
  const position = rows.findIndex((row) => row.parentElement?.contains(event.target as Node));
  const direction = event.key === 'ArrowDown' ? 1 : -1;
  const next =
    position < 0 ? rows.find((row) => getOffset(view, row) >= view.scrollTop - 1) : rows[position + direction];
  focusInSight(next);
}
