import { Component, type RefObject } from 'react';
import { flushSync } from 'react-dom';
import { Easer, shouldEase } from '../hooks/motion.ts';
import { remeasureElements } from '../hooks/use-size.ts';
import type { SceneSurvey } from '../scene/survey-scene.ts';

/** The parts that glide, in groups from the outside in. Cells make up for what their table's move leaves over. */
const GLIDING_PARTS = ['.log-box, [data-host]', '[data-entry]'];
/** Matches the parts that do not move. They are drawn for the new arrangement, and fade in as the others arrive. */
const FADING_PARTS = '[data-at-seats], .region-content:not(:has(.log-box, [data-host])), .log-answer';

type Part = HTMLElement | SVGGElement;
type Boxes = ReadonlyMap<string, DOMRect>;

function identify({ dataset }: Part): string {
  return dataset['host'] ?? dataset['cell'] ?? 'table';
}

/**
 * Returns the box of a part's highlight, or else its own. A highlight has the same shape in every state, unlike the
 * marks in it.
 */
function measure(part: Part): DOMRect {
  return (part.querySelector('.halo, :scope > .log-light') ?? part).getBoundingClientRect();
}

/** Returns the screen position of a part's origin, and the length of its unit there. */
function getCoordinates(part: Part): Pick<DOMMatrix, 'a' | 'd' | 'e' | 'f'> {
  if (part instanceof SVGElement) return part.getScreenCTM() ?? new DOMMatrix();

  const { x, y, width } = part.getBoundingClientRect();
  const scale = width / part.offsetWidth;
  return { a: scale, d: scale, e: x, f: y };
}

/** Returns the CSS transform that puts a part into a box on the screen. */
function getTransformInto(part: Part, target: DOMRect): string {
  const box = measure(part);
  const { a, d, e, f } = getCoordinates(part);
  const scaleX = target.width / box.width;
  const scaleY = target.height / box.height;
  const x = (target.x - e - scaleX * (box.x - e)) / a;
  const y = (target.y - f - scaleY * (box.y - f)) / d;
  return `matrix(${scaleX}, 0, 0, ${scaleY}, ${x}, ${y})`;
}

function listParts(root: Element, selector: string): Part[] {
  return [...root.querySelectorAll<Part>(selector)].filter((part) => measure(part).width > 0);
}

interface Props {
  readonly root: RefObject<HTMLElement | null>;
  readonly scene: SceneSurvey | null;
  /** A key for what decides the picture's place: the words around it or, if those keep their column, its panes. */
  readonly arrangement: string | number;
}

/**
 * Eases the picture into its new place when its arrangement changes, as at a question. The style sheets decide on both
 * places, so they are measured. Only a class component can do that right before React changes the DOM.
 */
export class ArrangementMotion extends Component<Props> {
  private readonly easer = new Easer();

  override getSnapshotBeforeUpdate(before: Props): Boxes | null {
    const { root, scene, arrangement } = this.props;
    const isRearranged = scene !== null && scene === before.scene && arrangement !== before.arrangement;
    if (root.current === null || !isRearranged || !shouldEase()) return null;
    return new Map(listParts(root.current, GLIDING_PARTS.join()).map((part) => [identify(part), measure(part)]));
  }

  override componentDidUpdate(_props: Props, _state: unknown, boxes: Boxes | null): void {
    // React cannot flush during a commit, and a microtask still comes before the paint.
    if (boxes !== null) queueMicrotask(() => this.glideFrom(boxes));
  }

  private glideFrom(boxes: Boxes): void {
    const root = this.props.root.current;
    if (root === null) return;

    this.easer.finish();
    // The first pass may divide the room anew between the drawings, which the second then measures.
    flushSync(remeasureElements);
    flushSync(remeasureElements);

    for (const selector of GLIDING_PARTS) {
      // Measuring all parts before moving any takes one layout.
      const moves = listParts(root, selector).flatMap((part) => {
        const old = boxes.get(identify(part));
        return old === undefined ? [] : { part, transform: [getTransformInto(part, old), 'none'] };
      });
      for (const { part, transform } of moves) this.easer.play([part], { transform }, 'move', { ease: 'easeInOut' });
    }
    this.easer.fadeIn([...root.querySelectorAll(FADING_PARTS)], 'move');
  }

  override render(): null {
    return null;
  }
}
