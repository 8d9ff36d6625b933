import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import type { Address, MessageRef } from '#engine/simulation/types.ts';
import { getAreasOccupiedByHosts, type OccupiedAreas } from '#picture/cluster/cluster-layout.ts';
import { type ClusterDrawContext, getGaugeDashArray, type TimeGauge } from '#picture/cluster/hosts.ts';
import { boxesOverlap } from '#picture/layout/point.ts';
import {
  getGlyphBox,
  isFlood,
  layOutMessages,
  listDrawnMessages,
  type MessageEmphasis,
  type MessageMoment,
  type PlacedMessage,
} from '#picture/messages/message-layout.ts';
import {
  MIN_NAME_MS,
  type NameInput,
  nameMovingMessages,
  nameRestingMessages,
} from '#picture/messages/message-names.ts';
import { requestPageFrame, setPageTimeout } from '#scheduler/page-lifetime.ts';
import { shouldEase } from '../hooks/motion.ts';
import type { StopFocus } from '../scene/focus.ts';
import { narrator } from '../scene/narration.ts';
import { subscribeFrame } from '../store/playback/frame.ts';
import { appStore } from '../store/store.ts';
import type { AnimationFrameState } from '../store/types.ts';
import type { Selection } from '../store/view/view-types.ts';
import { getHitBox, getMessageId, MessageNode } from './message-node.ts';
import { NameLayer } from './name-layer.ts';

/** A stop is about the messages that it names or, if it names only servers, about those from and to them. */
function isMessageInFocus(message: MessageRef, focus: StopFocus | null): boolean {
  if (focus === null) return true;
  if (focus.messages.length > 0) return focus.messages.some((focused) => isSameMessage(focused, message));
  return focus.servers.length === 0 || focus.servers.includes(message.from) || focus.servers.includes(message.to);
}

/** A step difference above this is a seek; playback hardly ever advances that far in one frame. */
const FAR_JUMP_STEPS = 5000;

/** Animates the cluster's messages, timers and disk gauges on every frame, bypassing React. */
export class ClusterAnimator {
  /** The server whose messages the Tab key cycles through. */
  focusedServer: Address = 0;
  readonly roads: { current: SVGGElement | null } = { current: null };
  readonly messages: { current: SVGGElement | null } = { current: null };
  readonly names = new NameLayer();
  private readonly nodes = new Map<string, MessageNode>();
  private readonly gauges = new Map<SVGElement, TimeGauge>();
  private context: ClusterDrawContext | null = null;
  private taken: OccupiedAreas | null = null;
  private emphasis: MessageEmphasis = {};
  private moment: AnimationFrameState | null = null;
  private focus: StopFocus | null = null;
  /** Names fade while the picture moves and when it comes to rest, but not after a cut. */
  private wasMoving = false;
  /** After a far seek all messages change, so they are drawn in a separate task. */
  private isRenderDeferred = false;
  /** Whether the latest frame's messages are still to be drawn. */
  private isStale = false;

  /** Subscribes to frames and to the selection. Returns a cleanup function. */
  start(): () => void {
    const stopFrames = subscribeFrame((moment) => this.show(moment));
    const stopHighlights = appStore.subscribe((state, before) => {
      if (state.selection !== before.selection || state.hover !== before.hover) this.updateHighlights();
    });
    return () => {
      stopFrames();
      stopHighlights();
    };
  }

  /** Sets the layout, the occupied areas that hide a name, and the messages to stress. A stop's `focus` dims the others. */
  setLayout(
    context: ClusterDrawContext,
    taken?: OccupiedAreas,
    emphasis: MessageEmphasis = {},
    focus: StopFocus | null = null,
  ): void {
    const isSameContext = context === this.context;
    if (taken === undefined && isSameContext) return;

    // In motion, the next frame is early enough for the names.
    const canWait = isSameContext && focus === this.focus && this.moment?.motion !== null;
    this.context = context;
    this.emphasis = emphasis;
    this.focus = focus;
    this.taken = taken ?? getAreasOccupiedByHosts(context.layout);
    if (!canWait) this.showMessages();
  }

  /** Renders a frame. */
  show(moment: AnimationFrameState): void {
    const { world, motion } = moment;
    const before = this.moment ?? moment;
    if (Math.abs(world.step - before.world.step) > FAR_JUMP_STEPS) this.showMessagesLater();
    const isBetweenEvents = motion !== null && world === this.moment?.world;
    this.moment = moment;
    this.wasMoving = before.motion !== null;

    for (const [element, gauge] of this.gauges) this.updateGauge(element, gauge);
    const standsStill = isBetweenEvents && this.context !== null && isFlood(listDrawnMessages(world, this.context));
    if (motion === null) this.showMessagesBeforePaint();
    else if (!standsStill) this.showMessages();
  }

  /** Updates a gauge's element on every frame. Returns a cleanup function. */
  trackGauge(element: SVGElement, gauge: TimeGauge): () => void {
    this.gauges.set(element, gauge);
    // Update it now, because no further frame comes while playback is paused.
    this.updateGauge(element, gauge);
    return () => this.gauges.delete(element);
  }

  private updateGauge(element: SVGElement, gauge: TimeGauge): void {
    const dash =
      this.moment === null ? '0 1' : getGaugeDashArray(gauge, this.moment.world, this.moment.displayUs).join(' ');
    if (dash !== element.getAttribute('stroke-dasharray')) element.setAttribute('stroke-dasharray', dash);
  }

  /** A resting frame arrives before React has rendered its emphasis. `setLayout` usually draws both at once. */
  private showMessagesBeforePaint(): void {
    this.isStale = true;
    requestPageFrame(() => {
      if (this.isStale) this.showMessages();
    });
  }

  private showMessagesLater(): void {
    this.isRenderDeferred = true;
    setPageTimeout(() => {
      this.isRenderDeferred = false;
      this.showMessages();
    });
  }

  private showMessages(): void {
    const { moment: frame, context, taken, focus } = this;
    const layer = this.messages.current;
    if (frame === null || context === null || taken === null || layer === null || this.isRenderDeferred) return;
    this.isStale = false;

    const { timeline, world, displayUs, towardsNext, motion } = frame;
    const { step } = world;
    // A deciding event is more specific than a focus on servers, and less than one on messages.
    const hasFocus =
      focus !== null &&
      (focus.messages.length > 0 || (focus.servers.length > 0 && this.emphasis.namesOnlySubject !== true));
    const isSubject = (envelope: ClusterEnvelope): boolean =>
      hasFocus ? isMessageInFocus(envelope, focus) : this.emphasis.isSubject?.(envelope) === true;
    const isAside = (envelope: ClusterEnvelope): boolean =>
      this.emphasis.isAside?.(envelope) === true && !isSubject(envelope);
    const moment: MessageMoment = {
      ...this.emphasis,
      timeline,
      world,
      step,
      atUs: displayUs,
      towardsNext,
      usPerMs: motion?.usPerMs,
      isSubject,
      isAside,
    };

    const messages = layOutMessages(moment, context);
    this.showNodes(messages, context, layer);
    this.showNames({ messages, moment, context, taken }, motion);
    this.updateHighlights();
  }

  private showNames(input: NameInput, motion: AnimationFrameState['motion']): void {
    if (motion === null) return this.names.show(nameRestingMessages(input), this.wasMoving && shouldEase());

    // A name appears only if its message will still be in flight when it has been read.
    const laterUs = motion.forecastUs(MIN_NAME_MS);
    const isReadable = (bearer: ClusterEnvelope): boolean =>
      this.names.isNamed(bearer) || (bearer.sentAtUs <= laterUs && laterUs < bearer.dueAtUs);
    this.names.show(nameMovingMessages(input, isReadable), shouldEase());
  }

  private showNodes(messages: readonly PlacedMessage[], context: ClusterDrawContext, layer: SVGGElement): void {
    const stale = new Map(this.nodes);
    for (const { envelopes } of messages) stale.delete(getMessageId(envelopes[0]));

    const nodes = messages.map((message) => {
      const id = getMessageId(message.envelopes[0]);
      const node = this.nodes.get(id) ?? this.recycleNode(stale, message) ?? new MessageNode(message);
      node.show(message, context);
      this.nodes.set(id, node);
      return node;
    });
    this.removeNodes(stale);

    // The first message is on top. Moving an element costs time and takes its focus, so only a resting picture is sorted.
    let above: SVGElement | null = null;
    for (const { root, trail } of nodes) {
      const isNew = root.parentNode !== layer;
      const mayMove = this.moment?.motion === null && root !== document.activeElement;
      if (isNew || (mayMove && root.nextSibling !== above)) layer.insertBefore(root, above);
      if (isNew) this.roads.current?.append(trail);
      above = root;
    }
  }

  private removeNodes(stale: ReadonlyMap<string, MessageNode>): void {
    for (const [id, { root, trail, message }] of stale) {
      if (document.activeElement === root) this.hostElement(message.envelopes[0].to)?.focus({ preventScroll: true });
      root.remove();
      trail.remove();
      this.nodes.delete(id);
    }
  }

  /**
   * During playback, reuses the node of a delivered message of the same type, since a fast run has new ones every
   * frame.
   */
  private recycleNode(stale: Map<string, MessageNode>, { envelopes }: PlacedMessage): MessageNode | undefined {
    if (!appStore.getState().playing) return undefined;
    for (const [id, node] of stale) {
      if (node.message.envelopes[0].message.type !== envelopes[0].message.type || node.root === document.activeElement)
        continue;
      stale.delete(id);
      this.nodes.delete(id);
      return node;
    }
    return undefined;
  }

  private updateHighlights(): void {
    const { selection, hover } = appStore.getState();
    const mark = narrator.peek()?.findPointedMark(appStore.getState());
    const pointed = mark?.kind === 'message' ? mark : null;
    for (const { root, trail, message } of this.nodes.values()) {
      const { envelopes } = message;
      const isTargeted = (item: Selection | null): boolean =>
        item?.kind === 'message' && envelopes.some((envelope) => isSameMessage(envelope, item.ref));
      const isSelected = isTargeted(selection) || isTargeted(pointed);
      for (const element of [root, trail]) element.classList.toggle('selected', isSelected);
      const isDimmed = !envelopes.some((envelope) => isMessageInFocus(envelope, this.focus));
      for (const element of [root, trail]) element.classList.toggle('dimmed', isDimmed);
      root.classList.toggle('hovered', isTargeted(hover));
    }
  }

  hostElement(address: Address): SVGElement | null | undefined {
    const drawing = this.messages.current?.ownerSVGElement;
    return drawing?.querySelector<SVGElement>(`[data-server="${address}"],[data-client="${address}"]`);
  }

  /** Returns the elements of the messages from or to a server. */
  getMessageElements(server: Address): SVGElement[] {
    const isHere = ({ from, to }: ClusterEnvelope): boolean => from === server || to === server;
    return [...this.nodes.values()].filter(({ message }) => message.envelopes.some(isHere)).map(({ root }) => root);
  }

  /** Returns the messages of a stack, given its first. */
  getStack(ref: MessageRef): readonly ClusterEnvelope[] {
    return this.nodes.get(getMessageId(ref))?.message.envelopes ?? [];
  }

  /** Returns a message's stack, followed by the messages that are so close that a click may have been meant for them. */
  listOverlapping(ref: MessageRef): readonly ClusterEnvelope[] {
    const clicked = this.nodes.get(getMessageId(ref))?.message;
    if (clicked === undefined) return [];

    const box = getHitBox(clicked);
    const others = [...this.nodes.values()]
      .map(({ message }) => message)
      .filter((other) => other !== clicked && boxesOverlap(getGlyphBox(other), box));
    return [clicked, ...others].flatMap(({ envelopes }) => envelopes);
  }
}
