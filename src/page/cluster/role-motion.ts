import { animate } from 'framer-motion/dom/mini';
import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { ServerDiscStyle } from '../../picture/figure/hosts.ts';
import { appStore } from '../store/store.ts';

/** Above this playback speed, roles change faster than an animation lasts. */
const MAX_ANIMATED_SPEED = 0.1;

/** The transforms through which a new disc settles. It never shrinks below its text, which stays still and readable. */
const KEYFRAMES: { readonly [disc in ServerDiscStyle]?: readonly string[] } = {
  leader: ['scale(0.9)', 'scale(1.14)', 'scale(1)'],
  candidate: ['rotate(-90deg) scale(1.12)', 'rotate(0deg) scale(1)'],
  'pre-candidate': ['rotate(-90deg) scale(1.12)', 'rotate(0deg) scale(1)'],
};
const DEFAULT_KEYFRAMES = ['scale(1.12)', 'scale(1)'];

/** Returns a ref for a server's node, and animates the disc in it when the role changes. */
export function useRoleChangeMotion(disc: ServerDiscStyle | null): RefObject<SVGGElement | null> {
  const node = useRef<SVGGElement>(null);
  const previous = useRef(disc);
  useLayoutEffect(() => {
    const hasChanged = previous.current !== disc;
    previous.current = disc;
    if (!hasChanged || disc === null) return;
    const { playing, speed } = appStore.getState();
    const shape = node.current?.querySelector('.server-disc');
    if (!shape || appStore.playhead.reducedMotion() || (playing && (speed ?? 0) > MAX_ANIMATED_SPEED)) return;
    // Each role has a disc element of its own, so an unfinished animation ends with its element.
    animate(shape, { transform: [...(KEYFRAMES[disc] ?? DEFAULT_KEYFRAMES)] }, { duration: 0.4, ease: 'easeOut' });
  }, [disc]);
  return node;
}
