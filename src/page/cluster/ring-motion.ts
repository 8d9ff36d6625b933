import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { ClusterLayout } from '#picture/cluster/cluster-layout.ts';
import { distance } from '#picture/layout/point.ts';
import { shouldEase, useEaser } from '../hooks/motion.ts';
import { appStore } from '../store/store.ts';

/**
 * Returns a ref for the ring, whose hosts glide to their seats after a regrouping, a change of members or a drag. Layers
 * with `data-at-seats` are drawn for the new seats, and fade in as the hosts arrive.
 */
export function useRegroupingMotion(layout: ClusterLayout, isDragging: boolean): RefObject<SVGGElement | null> {
  const ref = useRef<SVGGElement>(null);
  const rendered = useRef({ layout, source: appStore.getState().source });
  const easer = useEaser();

  useLayoutEffect(() => {
    const root = ref.current;
    const before = rendered.current;
    const { source } = appStore.getState();
    rendered.current = { layout, source };

    const isResized =
      layout.ring.width !== before.layout.ring.width || layout.ring.height !== before.layout.ring.height;
    if (root === null || isDragging || isResized || source !== before.source || !shouldEase()) return easer.finish();

    let hasMoved = false;
    for (const [address, seat] of layout.places) {
      const selector = `[data-host="${address}"]`;
      const old = before.layout.places.get(address);
      if (old === undefined) {
        easer.fadeIn([...root.querySelectorAll(selector)], 'move');
      } else if (distance(old, seat) > 0) {
        easer.glide(root, selector, { x: old.x - seat.x, y: old.y - seat.y });
        hasMoved = true;
      }
    }
    if (hasMoved) easer.fadeIn([...root.querySelectorAll('[data-at-seats]')], 'move');
  }, [layout, isDragging, easer]);
  return ref;
}
