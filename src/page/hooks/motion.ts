import { animate } from 'framer-motion/dom/mini';
import { type RefObject, useEffect, useRef, useState } from 'react';
import { appStore } from '../store/store.ts';
import { forgetClickedCard } from '../store/view/page-actions.ts';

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

type Keyframes = { readonly transform?: string[]; readonly opacity?: number[] };

interface EaseOptions {
  readonly ease?: 'easeIn' | 'easeOut' | 'easeInOut';
  readonly onEnd?: () => void;
}

/** The transform that takes an element from its new place back to its old one. */
interface Displacement {
  readonly x?: number;
  readonly y?: number;
  readonly scaleX?: number;
  readonly scaleY?: number;
}

/** A shorter move, in px, is a rounding error. */
const MIN_GLIDE = 0.01;

/** Eases elements into the state in which they are already rendered, so its animations can end at any time. */
export class Easer {
  /** For each property and element, the function that ends its animation. */
  private readonly running = { transform: new Map<Element, () => void>(), opacity: new Map<Element, () => void>() };

  play(
    elements: readonly Element[],
    keyframes: Keyframes,
    duration: keyof typeof DURATIONS,
    { ease = 'easeOut', onEnd }: EaseOptions = {},
  ): void {
    for (const property of Object.keys(keyframes) as (keyof Keyframes)[]) {
      const running = this.running[property];
      for (const element of elements) {
        running.get(element)?.();

        const end = (): void => {
          animation.cancel();
          // framer-motion leaves the last keyframe as an inline style, which would override the stylesheets.
          (element as SVGElement).style.removeProperty(property);
          running.delete(element);
          onEnd?.();
        };
        const options = { duration: DURATIONS[duration], ease, onComplete: end };
        const animation = animate(element, { [property]: keyframes[property] ?? [] }, options);
        running.set(element, end);
      }
    }
  }

  /** What appears during a move waits until its place is nearly free. */
  fadeIn(elements: readonly Element[], duration: 'fade' | 'move'): void {
    this.play(elements, { opacity: duration === 'move' ? [0, 0, 1] : [0, 1] }, duration, { ease: 'easeInOut' });
  }

  /** Moves the matching elements together. They must have no transform of their own. */
  glide(root: Element, selector: string, { x = 0, y = 0, scaleX = 1, scaleY = 1 }: Displacement): void {
    if (Math.hypot(x, y) < MIN_GLIDE && scaleX === 1 && scaleY === 1) return;

    // An unfinished glide continues from where it is, without slowing down first.
    const elements = [...root.querySelectorAll(selector)];
    const moving = elements.find((element) => this.running.transform.has(element));
    const remaining = moving === undefined ? '' : getComputedStyle(moving).transform.replace('none', '');
    const transform = [`${remaining} matrix(${scaleX}, 0, 0, ${scaleY}, ${x}, ${y})`, 'none'];
    this.play(elements, { transform }, 'move', { ease: moving === undefined ? 'easeInOut' : 'easeOut' });
  }

  finish(): void {
    for (const end of [...this.running.transform.values(), ...this.running.opacity.values()]) end();
  }
}

export function useEaser(): Easer {
  const [easer] = useState(() => new Easer());
  return easer;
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
