import type { AriaAttributes, AriaRole, MouseEvent, PointerEvent } from 'react';
import { appStore, useApp } from '../../page/state/hooks.ts';
import { isSelection, type MenuTarget, openMenu } from '../../page/state/open-menu.ts';
import { sameSelection } from '../../page/state/store.ts';
import type { Selection } from '../../page/state/types.ts';

function numbers(text: string): number[] {
  return text.split(' ').map(Number);
}

/** What an element of a view stands for, by its `data-` attribute or the nearest one around it; null for the ground. */
export function selectionAt(target: EventTarget | null): Selection | null {
  const element = target instanceof Element ? target.closest<SVGElement | HTMLElement>(POINTABLE) : null;
  if (element === null) return null;
  const { server, client, link, message, entry } = element.dataset;
  if (server !== undefined) return { kind: 'server', id: Number(server) };
  if (client !== undefined) return { kind: 'client', id: Number(client) };
  if (link !== undefined) {
    const [from = 0, to = 0] = numbers(link);
    return { kind: 'link', from, to };
  }
  if (entry !== undefined) {
    const [index = 0, term = 0] = numbers(entry);
    return { kind: 'entry', index, term };
  }
  const [from = 0, to = 0, ordinal = 0, copy = 0] = numbers(message ?? '');
  return { kind: 'message', ref: { from, to, ordinal, copy } };
}

export const POINTABLE = '[data-server],[data-client],[data-link],[data-message],[data-entry]';

/** The middle of an element in page coordinates: where a menu opens that was asked for by a key. */
export function middleOf(element: Element): { x: number; y: number } {
  const { left, top, width, height } = element.getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2 };
}

/** Returns true if it has used the click. */
type ClickTaker = (thing: Selection) => boolean;

const takers = new Set<ClickTaker>();

/** Lets an open question take clicks on things before a menu opens. Returns the function that ends this. */
export function takeClicks(taker: ClickTaker): () => void {
  takers.add(taker);
  return () => void takers.delete(taker);
}

/** Answers a click or Enter: selects the thing, pauses the run and opens the small menu. Null is the empty ground. */
export function clickThing(thing: MenuTarget | null, element: Element, point = middleOf(element)): void {
  const selection = thing !== null && isSelection(thing) ? thing : null;
  if (selection !== null && [...takers].some((take) => take(selection))) return;
  const { playing, pause, select } = appStore.getState();
  pause();
  select(selection);
  const isWide = thing === null || thing.kind === 'link';
  openMenu(thing ?? { kind: 'cluster' }, point, true, {
    beside: isWide ? null : (element.closest(POINTABLE) ?? element),
    hasPaused: playing,
    // After a click the focus does not return to the thing, where the arrows would not step through the events.
    opener: element.closest(':focus-visible'),
  });
}

/** Opens the menu of what a person has clicked with the right button; on the ground the browser's own stays. */
export function openMenuHere(event: MouseEvent, target: MenuTarget | null): void {
  if (target === null) return;
  event.preventDefault();
  openMenu(target, { x: event.clientX, y: event.clientY });
}

/** Whether a key asks for the context menu. */
export function isMenuKey(event: { readonly key: string; readonly shiftKey: boolean }): boolean {
  return event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey);
}

type Named = AriaAttributes & { readonly role: AriaRole };

/** What a drawing, or a part of one, is to whoever cannot see it: SVG has no elements for pictures, tables and buttons. */
export function roleProps(role: AriaRole, label: string, more: AriaAttributes = {}): Named {
  return { role, 'aria-label': label, ...more };
}

type Handler = (event: PointerEvent) => void;

/** Lights a thing in all views while a mouse or pen is over it. A finger leaves no hover behind. */
export function hoverProps(thing: Selection): { readonly onPointerEnter: Handler; readonly onPointerLeave: Handler } {
  return {
    onPointerEnter: (event) => {
      if (event.pointerType !== 'touch') appStore.getState().setHover(thing);
    },
    onPointerLeave: () => appStore.getState().setHover(null),
  };
}

/** Whether a thing is selected, and what lights it in all views while it is, or while somebody points at it. */
export function useLights(thing: Selection, ...classes: readonly (string | false | null)[]) {
  const isSelected = useApp(({ selection }) => sameSelection(selection, thing));
  const isHovered = useApp(({ hover }) => sameSelection(hover, thing));
  const className = [...classes, isSelected && 'selected', isHovered && 'hovered'].filter(Boolean).join(' ');
  return { isSelected, lights: { className, ...hoverProps(thing) } };
}

interface ThingLook {
  readonly thing: Selection;
  readonly label: string;
  readonly classes: readonly (string | false | null)[];
  readonly isTabStop?: boolean;
}

/** What makes a drawn thing a button that is lit in all views. */
export function useThing({ thing, label, classes, isTabStop = false }: ThingLook) {
  const { isSelected, lights } = useLights(thing, ...classes);
  return { ...lights, ...roleProps('button', label, { 'aria-pressed': isSelected }), tabIndex: isTabStop ? 0 : -1 };
}
