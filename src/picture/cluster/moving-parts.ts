import { formatAddress } from '../../engine/cluster/names.ts';
import type { ClusterEnvelope } from '../../engine/cluster/types.ts';
import type { Address, MessageRef } from '../../engine/simulation/types.ts';
import { formatMessageName } from '../../engine/simulation/world.ts';
import { subscribeFrame } from '../../page/state/frame.ts';
import { appStore } from '../../page/state/hooks.ts';
import type { Moment, Selection } from '../../page/state/types.ts';
import { dashOf, type Gauge, type Setting } from '../figure/hosts.ts';
import { tenth } from '../figure/mark.ts';
import { glyphHalf } from '../figure/message-glyph.ts';
import { countPlace, type MessageMark, messageMarks, messageParts, roadMarks } from '../figure/traffic.ts';
import { type Taken, takenByHosts } from '../layout/cluster-scene.ts';
import { angleTo, boxAround, grown, ORIGIN } from '../layout/point.ts';
import { drawInto, svgElement } from '../marks/drawing.tsx';

function messageId({ from, to, ordinal, copy }: MessageRef): string {
  return `${from} ${to} ${ordinal} ${copy}`;
}

/** A screen reader names so many of the messages that share a mark; its menu lists all. */
const MOST_NAMED = 12;

/** The elements of one mark. Its road lies in a layer of its own, under all servers and messages. */
class MessageNode {
  readonly root = svgElement('g', { class: 'message', role: 'button', tabindex: -1 });
  readonly road = svgElement('g', { class: 'road' });
  envelopes: readonly ClusterEnvelope[] = [];
  /** Stays while the rest is drawn again, so that a click that has begun on it is not lost. */
  private readonly hit = this.root.appendChild(svgElement('rect', { class: 'halo message-hit', rx: 18 }));
  private readonly glyph = this.root.appendChild(svgElement('g', { class: 'glyph' }));
  private looks = '';

  show(mark: MessageMark, setting: Setting): void {
    const { at, target, look, pointer, envelopes } = mark;
    // An arrow turns in steps of some degrees, so that most frames only move it.
    const turn = Math.round(8 * angleTo(at, target));
    const count = countPlace(mark);
    const looks = [look.label, look.kind, pointer, turn, count.x, count.y, setting.text.cluster.ring].join();
    const isSame =
      envelopes.length === this.envelopes.length && envelopes.every((one, nth) => one === this.envelopes[nth]);
    if (looks !== this.looks || !isSame) this.dress(mark, setting);
    this.looks = looks;
    this.envelopes = envelopes;
    drawInto(this.road, roadMarks(mark));
    this.root.setAttribute('transform', `translate(${tenth(at.x)} ${tenth(at.y)})`);
  }

  private dress(mark: MessageMark, { name, text }: Setting): void {
    const { envelopes } = mark;
    const names = envelopes
      .slice(0, MOST_NAMED)
      .map(({ from, to, message, held }) => text.cluster.message(name(from), name(to), text.thingOf(message), held));
    const receivers = [...new Set(envelopes.map(({ to }) => to))].join(' ');
    this.root.setAttribute('aria-label', names.join(text.common.signs.saying));
    Object.assign(this.root.dataset, { message: messageId(envelopes[0]), count: envelopes.length, receivers });
    const box = grown(boxAround(ORIGIN, glyphHalf(mark.look)), 7);
    for (const [side, length] of Object.entries(box)) {
      if (this.hit.getAttribute(side) !== String(length)) this.hit.setAttribute(side, String(length));
    }
    drawInto(this.glyph, messageParts(mark));
  }
}

/** A frame hardly ever plays so many steps. */
const FAR_STEPS = 5000;

/** Everything in the cluster that moves in every frame, without React: messages, timers, leases, and disks that fill. */
export class MovingParts {
  /** The server whose messages Tab goes through. */
  focusedServer: Address = 0;
  readonly roads: { current: SVGGElement | null } = { current: null };
  readonly messages: { current: SVGGElement | null } = { current: null };
  private readonly nodes = new Map<string, MessageNode>();
  private readonly gauges = new Map<SVGElement, Gauge>();
  private setting: Setting | null = null;
  private taken: Taken | null = null;
  private moment: Moment | null = null;
  private marked: ReadonlySet<string> | undefined;
  /** Messages in a crowd stand still until the next event. */
  private isStill = false;
  /** After a far jump every message is another one, and they are drawn in a task of their own. */
  private isWaiting = false;

  /** Follows the frames of the page, and what is selected on it. Returns how to stop. */
  start(): () => void {
    const stopFrames = subscribeFrame((moment) => this.show(moment));
    const stopLights = appStore.subscribe((state, before) => {
      if (state.selection !== before.selection || state.hover !== before.hover) this.light();
    });
    return () => {
      stopFrames();
      stopLights();
    };
  }

  /** Says where things stand, and what messages must keep off. */
  arrange(setting: Setting, taken?: Taken): void {
    if (taken === undefined && setting === this.setting) return;
    this.setting = setting;
    this.taken = taken ?? takenByHosts(setting.scene);
    this.isStill = false;
    // While the run plays, the next frame places the messages anyway.
    if (!this.isWaiting && (taken === undefined || !appStore.getState().playing)) this.showMessages();
  }

  /** `marked`: the names of messages that get an outline. */
  show(moment: Moment, marked?: ReadonlySet<string>): void {
    const isSame = this.isStill && moment.world === this.moment?.world && marked === this.marked;
    if (Math.abs(moment.world.step - (this.moment ?? moment).world.step) > FAR_STEPS) this.showMessagesLater();
    this.moment = moment;
    this.marked = marked;
    for (const [element, gauge] of this.gauges) this.fill(element, gauge);
    if (!isSame && !this.isWaiting) this.showMessages();
  }

  /** Keeps the element of a gauge up to date. Returns how to stop. */
  follow(element: SVGElement, gauge: Gauge): () => void {
    this.gauges.set(element, gauge);
    // While the run is paused, no other frame follows.
    this.fill(element, gauge);
    return () => this.gauges.delete(element);
  }

  private fill(element: SVGElement, gauge: Gauge): void {
    const dash = this.moment === null ? '0 1' : dashOf(gauge, this.moment.world, this.moment.displayUs).join(' ');
    if (dash !== element.getAttribute('stroke-dasharray')) element.setAttribute('stroke-dasharray', dash);
  }

  private showMessagesLater(): void {
    this.isWaiting = true;
    setTimeout(() => {
      this.isWaiting = false;
      this.showMessages();
    });
  }

  private showMessages(): void {
    const { moment, setting, taken } = this;
    const layer = this.messages.current;
    if (moment === null || setting === null || taken === null || layer === null) return;
    const marks = messageMarks(moment.world, setting.scene, moment.displayUs, taken);
    this.isStill = marks.every(({ way }) => way === null);
    const gone = new Map(this.nodes);
    for (const { envelopes } of marks) gone.delete(messageId(envelopes[0]));
    for (const mark of marks) {
      const id = messageId(mark.envelopes[0]);
      const node = this.nodes.get(id) ?? this.spare(gone, mark) ?? new MessageNode();
      node.show(mark, setting);
      this.nodes.set(id, node);
      if (node.root.parentNode === layer) continue;
      layer.append(node.root);
      this.roads.current?.append(node.road);
    }
    for (const [id, { root, road, envelopes }] of gone) {
      if (document.activeElement === root) this.hostElement(envelopes[0]?.to ?? 0)?.focus();
      root.remove();
      road.remove();
      this.nodes.delete(id);
    }
    this.light();
  }

  /** In a fast run every frame has other messages. They take over the elements of those of their kind that have arrived. */
  private spare(gone: Map<string, MessageNode>, { envelopes }: MessageMark): MessageNode | undefined {
    if (!appStore.getState().playing) return undefined;
    for (const [id, node] of gone) {
      if (node.envelopes[0]?.message.type !== envelopes[0].message.type || node.root === document.activeElement)
        continue;
      gone.delete(id);
      this.nodes.delete(id);
      return node;
    }
    return undefined;
  }

  private light(): void {
    const { selection, hover } = appStore.getState();
    for (const { root, road, envelopes } of this.nodes.values()) {
      const isMeant = (thing: Selection | null): boolean =>
        thing?.kind === 'message' && envelopes.some((one) => messageId(one) === messageId(thing.ref));
      for (const element of [root, road]) element.classList.toggle('selected', isMeant(selection));
      root.classList.toggle('hovered', isMeant(hover));
      root.classList.toggle(
        'marked',
        envelopes.some((one) => this.marked?.has(formatMessageName(one, formatAddress))),
      );
    }
  }

  hostElement(address: Address): SVGElement | null | undefined {
    const drawing = this.messages.current?.ownerSVGElement;
    return drawing?.querySelector<SVGElement>(`[data-server="${address}"],[data-client="${address}"]`);
  }

  /** The elements of the messages from or to a server. */
  messagesAt(server: Address): SVGElement[] {
    const isHere = ({ from, to }: ClusterEnvelope): boolean => from === server || to === server;
    return [...this.nodes.values()].filter(({ envelopes }) => envelopes.some(isHere)).map(({ root }) => root);
  }

  /** All messages that share the mark of one. */
  messagesIn(ref: MessageRef): readonly ClusterEnvelope[] {
    return this.nodes.get(messageId(ref))?.envelopes ?? [];
  }
}
