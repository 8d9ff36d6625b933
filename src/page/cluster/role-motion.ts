import { animate } from 'framer-motion/dom/mini';
import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { ServerDiscStyle } from '#picture/cluster/hosts.ts';
import { DURATIONS, shouldEase } from '../hooks/motion.ts';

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
    const shape = node.current?.querySelector('.server-disc');
    if (!shape || !shouldEase()) return;
    // Each role has a disc element of its own, so an unfinished animation ends with its element.
    animate(
      shape,
      { transform: [...(KEYFRAMES[disc] ?? DEFAULT_KEYFRAMES)] },
      { duration: DURATIONS.change, ease: 'easeOut' },
    );
  }, [disc]);
  return node;
}
