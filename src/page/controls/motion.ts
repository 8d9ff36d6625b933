import { animate } from 'framer-motion/dom/mini';
import { type RefObject, useEffect, useRef } from 'react';
import { forgetClickedCard } from '../store/page-actions.ts';
import { appStore } from '../store/store.ts';

/** How long a change is eased, in seconds. What depends on virtual time is drawn by the frame loop instead. */
export const DURATIONS = {
  /** Something appears or disappears. */
  fade: 0.2,
  /** A role, a cell or a tally's seat changes in its place. */
  change: 0.35,
  /** Servers or parts of the table move to new places. */
  move: 0.5,
} as const;

/** Above this playback speed, in virtual seconds per real second, changes follow each other too fast to be eased. */
const MAX_EASED_SPEED = 0.1;

/** Returns whether a change in the picture is eased. If not, it is a cut. */
export function shouldEase(): boolean {
  const { playing, speed } = appStore.getState();
  return !appStore.playhead.reducedMotion() && !(playing && (speed ?? 0) > MAX_EASED_SPEED);
}

/** Returns the CSS transform at which an element's enter animation starts. */
type Origin = (element: HTMLElement) => string;

/** Animates an element into position whenever `contentKey` changes to a non-null value. */
export function useEnterAnimation<E extends HTMLElement>(contentKey: unknown, from: Origin): RefObject<E | null> {
  const ref = useRef<E>(null);
  useEffect(() => {
    const element = ref.current;
    if (contentKey === null || element === null || appStore.playhead.reducedMotion()) return;
    animate(element, { transform: [from(element), 'none'] }, { duration: DURATIONS.fade, ease: [0.2, 0.7, 0.2, 1] });
  }, [contentKey, from]);
  return ref;
}

export const slideInFromRight: Origin = () => 'translateX(16px)';

/** Grows the headline out of the card that the user clicked on a route page. Later headlines slide up slightly. */
export const growFromClickedCard: Origin = (element) => {
  const card = appStore.getState().clickedCard;
  if (card === null) return 'translateY(6px)';
  forgetClickedCard();
  const { x, y } = element.getBoundingClientRect();
  return `translate(${card.x - x}px, ${card.y - y}px) scale(0.4)`;
};
