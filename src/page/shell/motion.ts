import { animate } from 'framer-motion/dom/mini';
import { type RefObject, useEffect, useRef } from 'react';
import { display } from '../state/display.ts';
import { appStore } from '../state/hooks.ts';

const PANEL_SECONDS = 0.22;

/** Where an element comes from, as a CSS transform. */
type Origin = (element: HTMLElement) => string;

/** Moves an element to its place whenever `what` it shows is another thing than before, and not null. */
export function useArrival<E extends HTMLElement>(what: unknown, from: Origin): RefObject<E | null> {
  const ref = useRef<E>(null);
  useEffect(() => {
    const element = ref.current;
    if (what === null || element === null || appStore.playhead.reducedMotion()) return;
    animate(element, { transform: [from(element), 'none'] }, { duration: PANEL_SECONDS, ease: [0.2, 0.7, 0.2, 1] });
  }, [what, from]);
  return ref;
}

export const fromTheRight: Origin = () => 'translateX(16px)';

/** The card that a person has chosen in a place becomes the headline. Later headlines rise a little. */
export const fromChosenCard: Origin = (element) => {
  const { card } = display.getState();
  if (card === null) return 'translateY(6px)';
  display.setState({ card: null });
  const { x, y } = element.getBoundingClientRect();
  return `translate(${card.x - x}px, ${card.y - y}px) scale(0.4)`;
};
