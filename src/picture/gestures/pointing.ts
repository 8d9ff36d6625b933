import type { AriaAttributes, AriaRole, MouseEvent, PointerEvent } from 'react';
import { appStore, useAppState } from '../../page/state/hooks.ts';
import { isSelection, type MenuTarget, openMenu } from '../../page/state/open-menu.ts';
import { isSameSelection } from '../../page/state/store.ts';
import type { Selection } from '../../page/state/types.ts';

function parseNumbers(text: string): number[] {
  return text.split(' ').map(Number);
}

/** What an element of a view stands for, by its `data-` attribute or the nearest one around it; null for the ground. */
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

export const SELECTABLE_ELEMENT_SELECTOR = '[data-server],[data-client],[data-link],[data-message],[data-entry]';

/** The middle of an element in page coordinates: where a menu opens that was asked for by a key. */
export function getElementCentre(element: Element): { x: number; y: number } {
  const { left, top, width, height } = element.getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2 };
}

/** Returns true if it has used the click. */
type ClickInterceptor = (item: Selection) => boolean;

const interceptors = new Set<ClickInterceptor>();

/** Lets an open question take clicks on things before a menu opens. Returns the function that ends this. */
export function interceptSelectionClicks(interceptor: ClickInterceptor): () => void {
  interceptors.add(interceptor);
  return () => void interceptors.delete(interceptor);
}

/** Answers a click or Enter: selects the thing, pauses the run and opens the small menu. Null is the empty ground. */
export function selectAndOpenMenu(item: MenuTarget | null, element: Element, point = getElementCentre(element)): void {
  const selection = item !== null && isSelection(item) ? item : null;
  if (selection !== null && [...interceptors].some((intercept) => intercept(selection))) return;
  const { playing, pause, select } = appStore.getState();
  pause();
  select(selection);
  const isWide = item === null || item.kind === 'link';
  openMenu(item ?? { kind: 'cluster' }, point, true, {
    beside: isWide ? null : (element.closest(SELECTABLE_ELEMENT_SELECTOR) ?? element),
    hasPaused: playing,
    // After a click the focus does not return to the thing, where the arrows would not step through the events.
    opener: element.closest(':focus-visible'),
  });
}

/** Opens the menu of what a person has clicked with the right button; on the ground the browser's own stays. */
export function openMenuAtPointer(event: MouseEvent, target: MenuTarget | null): void {
  if (target === null) return;
  event.preventDefault();
  openMenu(target, { x: event.clientX, y: event.clientY });
}

/** Whether a key asks for the context menu. */
export function isContextMenuKey(event: { readonly key: string; readonly shiftKey: boolean }): boolean {
  return event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey);
}

type RoleProps = AriaAttributes & { readonly role: AriaRole };

/** What a drawing, or a part of one, is to whoever cannot see it: SVG has no elements for pictures, tables and buttons. */
export function ariaRoleProps(role: AriaRole, label: string, extra: AriaAttributes = {}): RoleProps {
  return { role, 'aria-label': label, ...extra };
}

type Handler = (event: PointerEvent) => void;

/** Lights a thing in all views while a mouse or pen is over it. A finger leaves no hover behind. */
export function hoverHighlightProps(item: Selection): {
  readonly onPointerEnter: Handler;
  readonly onPointerLeave: Handler;
} {
  return {
    onPointerEnter: (event) => {
      if (event.pointerType !== 'touch') appStore.getState().setHover(item);
    },
    onPointerLeave: () => appStore.getState().setHover(null),
  };
}

/** Whether a thing is selected, and what lights it in all views while it is, or while somebody points at it. */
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

/** What makes a drawn thing a button that is lit in all views. */
export function useSelectableProps({ item, label, classes, isTabStop = false }: SelectableOptions) {
  const { isSelected, lights } = useSelectionHighlight(item, ...classes);
  return { ...lights, ...ariaRoleProps('button', label, { 'aria-pressed': isSelected }), tabIndex: isTabStop ? 0 : -1 };
}
