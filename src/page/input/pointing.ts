import type { AriaAttributes, AriaRole, MouseEvent, PointerEvent } from 'react';
import { findMarkAt, listMarks, locateMark, type PointedMark } from '#picture/marks/drawn-marks.ts';
import type { HostNamer } from '#texts/types.ts';
import { useAppState } from '../store/hooks.ts';
import { isSameSelection } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { isSelection, openMarkCard, openMenu } from '../store/view/open-menu.ts';
import type { MenuTarget, Selection } from '../store/view/view-types.ts';

function parseNumbers(text: string): number[] {
  return text.split(' ').map(Number);
}

/**
 * Returns the item that an element or its nearest ancestor represents, from its `data-` attribute. Null for the
 * background.
 */
export function findSelectionForElement(target: EventTarget | null): Selection | null {
  const element =
    target instanceof Element ? target.closest<SVGElement | HTMLElement>(SELECTABLE_ELEMENT_SELECTOR) : null;
  if (element === null) return null;
  const { server, client, link, message, entry } = element.dataset;
  if (server !== undefined) return { kind: 'server', id: Number(server) };
  if (client !== undefined) return { kind: 'client', id: Number(client) };
  if (link !== undefined) {
    const [from = 0, to = 0] = parseNumbers(link);
    return { kind: 'link', from, to };
  }
  if (entry !== undefined) {
    const [index = 0, term = 0] = parseNumbers(entry);
    return { kind: 'entry', index, term };
  }
  const [from = 0, to = 0, ordinal = 0, copy = 0] = parseNumbers(message ?? '');
  return { kind: 'message', ref: { from, to, ordinal, copy } };
}

const SELECTABLE_ELEMENT_SELECTOR = '[data-server],[data-client],[data-link],[data-message],[data-entry]';

/** Returns the centre of an element in viewport coordinates, where a menu opened by keyboard appears. */
export function getElementCentre(element: Element): { x: number; y: number } {
  const { left, top, width, height } = element.getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2 };
}

/** An item of the picture, or a mark that cannot be selected, such as a value in the table. */
export type ClickTarget = Selection | Extract<MenuTarget, { readonly kind: 'mark' }>;

/** Returns true if it handled the click. */
type ClickInterceptor = (target: ClickTarget) => boolean;

const interceptors = new Set<ClickInterceptor>();

/** Lets an open question or a note that is being written handle clicks before a menu opens. Returns a cleanup function. */
export function interceptSelectionClicks(interceptor: ClickInterceptor): () => void {
  interceptors.add(interceptor);
  return () => void interceptors.delete(interceptor);
}

function isIntercepted(target: ClickTarget): boolean {
  return [...interceptors].some((intercept) => intercept(target));
}

/** Handles a click on a value in the table. The selection stays, because some columns depend on it. */
export function openValueCard(mark: PointedMark): void {
  if (!isIntercepted({ kind: 'mark', mark })) openMarkCard(mark);
}

/**
 * Returns the main mark inside a button, for keyboard activation, which has no pointer position. A server's halo and
 * timer come before its disc in the DOM, so they are skipped.
 */
export function findMarkOfButton(element: Element): PointedMark | null {
  const mark = listMarks(element).find(({ meaning }) => !['timer', 'selected', 'faded'].includes(meaning.kind));
  return mark === undefined ? null : locateMark(mark);
}

export function openClickedMark(click: MouseEvent): void {
  const mark = findMarkAt(click);
  if (mark !== null) openMarkCard(mark);
}

interface OtherRunPictureProps {
  readonly 'data-picture': string;
  readonly 'data-names': string;
  readonly onClick: (click: MouseEvent) => void;
}

/** Returns the props of a picture that shows another run than the current one. Its cards have no history. */
export function otherRunPictureProps(name: HostNamer, servers: number): OtherRunPictureProps {
  const names = Array.from({ length: servers }, (_, position) => name(position + 1));
  return { 'data-picture': 'other', 'data-names': JSON.stringify(names), onClick: openClickedMark };
}

/** Handles a click or Enter: selects the item and opens its card. Without an item, it clears the selection. */
export function selectAndOpenMenu(
  item: MenuTarget | null,
  element: Element,
  point = getElementCentre(element),
  mark: PointedMark | null = null,
): void {
  const selection = item !== null && isSelection(item) ? item : null;
  if (selection !== null && isIntercepted(selection)) return;
  appStore.getState().select(selection);
  if (item === null) {
    if (mark !== null) openMarkCard(mark);
    return;
  }

  const button = element.closest(SELECTABLE_ELEMENT_SELECTOR) ?? element;
  openMenu(item, point, true, {
    beside: item.kind === 'link' || item.kind === 'cluster' ? null : button,
    mark: mark ?? findMarkOfButton(button),
    // After a mouse click, do not return the focus to the item, where the arrow keys would not step through events.
    opener: element.closest(':focus-visible'),
  });
}

/** Opens the context menu for a right-clicked target. With no target, the browser's own menu appears. */
export function openMenuAtPointer(event: MouseEvent, target: MenuTarget | null): void {
  if (target === null) return;
  event.preventDefault();
  openMenu(target, { x: event.clientX, y: event.clientY });
}

export function isContextMenuKey(event: { readonly key: string; readonly shiftKey: boolean }): boolean {
  return event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey);
}

type RoleProps = AriaAttributes & { readonly role: AriaRole };

/**
 * Returns the ARIA role and label for an SVG element, since SVG has no semantic elements for images, tables or buttons.
 */
export function ariaRoleProps(role: AriaRole, label: string, extra: AriaAttributes = {}): RoleProps {
  return { role, 'aria-label': label, ...extra };
}

type Handler = (event: PointerEvent) => void;

/** Returns handlers that highlight an item in all views once a mouse or pen moves over it. A parked one does not. */
export function hoverHighlightProps(item: Selection): {
  readonly onPointerMove: Handler;
  readonly onPointerLeave: Handler;
} {
  return {
    onPointerMove: (event) => {
      if (event.pointerType !== 'touch') appStore.getState().setHover(item);
    },
    onPointerLeave: () => appStore.getState().setHover(null),
  };
}

/** Returns whether an item is selected, and the props that highlight it while it is selected or hovered over. */
export function useSelectionHighlight(item: Selection, ...classes: readonly (string | false | null)[]) {
  const isSelected = useAppState(({ selection }) => isSameSelection(selection, item));
  const isHovered = useAppState(({ hover }) => isSameSelection(hover, item));
  const className = [...classes, isSelected && 'selected', isHovered && 'hovered'].filter(Boolean).join(' ');
  return { isSelected, lights: { className, ...hoverHighlightProps(item) } };
}

interface SelectableOptions {
  readonly item: Selection;
  readonly label: string;
  readonly classes: readonly (string | false | null)[];
  readonly isTabStop?: boolean;
}

/** Returns the props that make an SVG element a button that is highlighted in all views. */
export function useSelectableProps({ item, label, classes, isTabStop = false }: SelectableOptions) {
  const { isSelected, lights } = useSelectionHighlight(item, ...classes);
  return { ...lights, ...ariaRoleProps('button', label, { 'aria-pressed': isSelected }), tabIndex: isTabStop ? 0 : -1 };
}
