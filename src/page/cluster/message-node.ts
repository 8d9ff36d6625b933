import { shallow } from 'zustand/vanilla/shallow';
import type { WireMessage } from '#engine/cluster/types.ts';
import type { MessageRef } from '#engine/simulation/types.ts';
import type { ClusterDrawContext } from '#picture/cluster/hosts.ts';
import { type Box, boxAround, expandBox, ORIGIN } from '#picture/layout/point.ts';
import { roundToTenth } from '#picture/marks/mark.ts';
import { getGlyphHalfSize } from '#picture/messages/message-glyph.ts';
import type { PlacedMessage } from '#picture/messages/message-layout.ts';
import { drawMessageTrail, drawPlacedMessage } from '#picture/messages/message-marks.ts';
import { formatTravelledPath } from '#picture/messages/message-path.ts';
import { createSvgElement, patchMarksIntoElement } from '#picture/svg/drawing.tsx';
import { describeWireMessage } from '#texts/describe/events/message.ts';

export function getMessageId({ from, to, ordinal, copy }: MessageRef): string {
  return `${from} ${to} ${ordinal} ${copy}`;
}

/** Maximum number of messages named in the accessible label of a stack. Its card has them all. */
const MAX_ANNOUNCED_MESSAGES = 12;
const HIT_MARGIN = 7;

/** Returns the area in which a click reaches a message. */
export function getHitBox({ at, look }: Pick<PlacedMessage, 'at' | 'look'>): Box {
  return expandBox(boxAround(at, getGlyphHalfSize({ ...look, isSmall: false })), HIT_MARGIN);
}

function differOnlyInPosition(a: PlacedMessage, b: PlacedMessage): boolean {
  const isSameArrow = a.pointer === b.pointer && a.hasLineAhead === b.hasLineAhead;
  return isSameArrow && shallow(a.envelopes, b.envelopes) && shallow(a.look, b.look);
}

function updateAttribute(element: Element | null, name: string, value: string | number): void {
  if (element?.getAttribute(name) !== String(value)) element?.setAttribute(name, String(value));
}

/** The SVG elements of one message or stack. Its trail is in a separate layer, below all servers and messages. */
export class MessageNode {
  readonly root = createSvgElement('g', { class: 'message', role: 'button', tabindex: -1 });
  readonly trail = createSvgElement('g', { class: 'road' });
  message: PlacedMessage;
  /** Kept across redraws, so that a click in progress on it is not lost. */
  private readonly hit = this.root.appendChild(createSvgElement('rect', { class: 'halo message-hit', rx: 18 }));
  private readonly glyph = this.root.appendChild(createSvgElement('g', { class: 'glyph' }));
  private context: ClusterDrawContext | null = null;

  constructor(message: PlacedMessage) {
    this.message = message;
  }

  show(message: PlacedMessage, context: ClusterDrawContext): void {
    if (context !== this.context || !differOnlyInPosition(message, this.message)) this.redraw(message, context);
    this.message = message;
    this.context = context;

    const { at, lane, fraction, opacity } = message;
    updateAttribute(this.root, 'transform', `translate(${roundToTenth(at.x)} ${roundToTenth(at.y)})`);
    updateAttribute(this.trail.firstElementChild, 'd', formatTravelledPath(lane, fraction));
    updateAttribute(this.glyph, 'opacity', roundToTenth(opacity));
    // Unlike `opacity`, this needs no offscreen buffer of the lane's size.
    updateAttribute(this.trail, 'stroke-opacity', roundToTenth(opacity));
  }

  private redraw(placed: PlacedMessage, { name, texts, hidden }: ClusterDrawContext): void {
    const { envelopes, look } = placed;
    const describe = (message: WireMessage): string =>
      hidden.commitment && message.type === 'ClientResponse'
        ? texts.marks.names.reply
        : describeWireMessage(message, texts);
    const names = envelopes
      .slice(0, MAX_ANNOUNCED_MESSAGES)
      .map(({ from, to, message, held }) => texts.cluster.message(name(from), name(to), describe(message), held));
    this.root.setAttribute('aria-label', names.join(texts.common.signs.saying));
    Object.assign(this.root.dataset, { message: getMessageId(envelopes[0]), count: envelopes.length });

    const box = getHitBox({ at: ORIGIN, look });
    for (const side of ['x', 'y', 'width', 'height'] as const) updateAttribute(this.hit, side, box[side]);
    patchMarksIntoElement(this.glyph, drawPlacedMessage(placed));
    patchMarksIntoElement(this.trail, drawMessageTrail(placed));
  }
}
