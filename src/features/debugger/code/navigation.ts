import type { KeyboardEvent } from 'react';

/** The row of a path that must be in sight, from the most to the least important. */
const KEY_ROW_SELECTORS = [
  '[data-mark="failed"]',
  '[data-mark][data-breakpoint]',
  '.code-overridden',
  '[data-mark][data-change="wrong"]',
  '[data-change="removed"]',
  '[data-mark][data-outcome]',
];

/** Leaves room below a key row for the lines that it leads to. */
const SPACE_BELOW_PX = 70;

/** These functions scroll the listing alone. `scrollIntoView` would also scroll the page that embeds it. */
function getOffset(view: HTMLElement, element: Element): number {
  return element.getBoundingClientRect().top - view.getBoundingClientRect().top + view.scrollTop;
}

/** Scrolls to the start of the event's path, or further if its key row needs that. Without a path, scrolls to the top. */
export function scrollToEvent(view: HTMLElement): void {
  const path = view.querySelector('.code-path');
  if (path === null) {
    view.scrollTop = 0;
    return;
  }

  const [keyRow] = KEY_ROW_SELECTORS.flatMap((selector) => path.querySelector(selector) ?? []);
  const spaceBelow = Math.min(SPACE_BELOW_PX, view.clientHeight / 2);
  const neededBottom = keyRow === undefined ? 0 : getOffset(view, keyRow) + keyRow.clientHeight + spaceBelow;
  view.scrollTop = Math.max(getOffset(view, path), neededBottom - view.clientHeight);
}

/** Scrolls a row and its card into sight, unless they are there already. */
export function scrollToRow(view: HTMLElement, name: string): void {
  const row = view.querySelector(`[data-row="${name}"]`);
  if (row === null) return;

  const top = getOffset(view, row);
  const bottom = top + row.clientHeight + (view.querySelector('.code-card')?.clientHeight ?? 0);
  const isInSight = top >= view.scrollTop && bottom <= view.scrollTop + view.clientHeight;
  if (!isInSight) view.scrollTop = Math.min(top, (top + bottom - view.clientHeight) / 2);
}

/** Returns the ID of the line in the middle of the view, or of the first one below. */
export function findLineInSight(view: HTMLElement): string {
  const middle = view.scrollTop + view.clientHeight / 2;
  const rows = [...view.querySelectorAll<HTMLElement>('.code-line[data-row]')];
  const row = rows.find((each) => getOffset(view, each) >= middle) ?? rows.at(-1);
  return /[\w.]*$/.exec(row?.dataset['row'] ?? '')?.[0] ?? '';
}

/** The listing is one tab stop. ↑ and ↓ move the focus between its rows, starting at the first one in sight. */
export function moveFocusByArrowKey(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  event.preventDefault();
  event.stopPropagation();

  const view = event.currentTarget;
  const rows = [...view.querySelectorAll<HTMLElement>('.code-text')];
  const position = rows.findIndex((row) => row.parentElement?.contains(event.target as Node));
  const direction = event.key === 'ArrowDown' ? 1 : -1;
  const next =
    position < 0 ? rows.find((row) => getOffset(view, row) >= view.scrollTop - 1) : rows[position + direction];
  next?.focus();
}
