import { animate } from 'framer-motion/dom/mini';
import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { drawMessageName, type PlacedName } from '#picture/messages/message-names.ts';
import { createSvgElement, patchMarksIntoElement } from '#picture/svg/drawing.tsx';
import { DURATIONS } from '../hooks/motion.ts';

interface ShownName {
  readonly placed: PlacedName;
  readonly element: SVGElement;
}

/** A name in another place is another element, so that it fades there and does not jump. */
function getKey({ name, envelope, centre }: PlacedName): string {
  return [name, envelope.from, envelope.to, Math.round(centre.x), Math.round(centre.y)].join(' ');
}

/** The names of the messages in flight. Each fades in and out in its place. */
export class NameLayer {
  readonly ref: { current: SVGGElement | null } = { current: null };
  private readonly shown = new Map<string, ShownName>();

  isNamed(envelope: ClusterEnvelope): boolean {
    return [...this.shown.values()].some(({ placed }) => isSameMessage(placed.envelope, envelope));
  }

  show(names: readonly PlacedName[], fades: boolean): void {
    const keys = names.map(getKey);
    for (const [key, { element }] of this.shown) {
      if (keys.includes(key)) continue;
      this.shown.delete(key);
      if (fades) void animate(element, { opacity: 0 }, { duration: DURATIONS.fade }).then(() => element.remove());
      else element.remove();
    }

    for (const placed of names) {
      const before = this.shown.get(getKey(placed));
      const element = before?.element ?? createSvgElement('g', {});
      this.shown.set(getKey(placed), { placed, element });

      if (before === undefined) patchMarksIntoElement(element, [drawMessageName(placed)]);
      if (element.parentNode !== this.ref.current) this.ref.current?.append(element);
      if (before === undefined && fades) this.fadeIn(element);
    }
  }

  /** Waits while the same word fades out elsewhere, because it would seem to hop from there. */
  private fadeIn(element: SVGElement): void {
    const others = [...(this.ref.current?.children ?? [])].filter((other) => other !== element);
    const delay = others.some(({ textContent }) => textContent === element.textContent) ? DURATIONS.fade : 0;
    animate(element, { opacity: [0, 1] }, { duration: DURATIONS.fade, delay });
  }
}
