import { bitsToChance, bitsToRange, type KeyedRandom, RandomPurpose, randomBits } from '../../base/random.ts';
import type { SimulationCore } from './simulation-core.ts';
import type { Address, Envelope, NetworkLink } from './types.ts';

/** What the network does with a message. Each value is a random draw of its own. */
export function sampleLatencyUs(
  random: KeyedRandom,
  link: NetworkLink,
  from: Address,
  to: Address,
  ordinal: number,
): number {
  return link.scriptedUs[ordinal - 1] ?? bitsToRange(random.bits(from, to, ordinal), link.lowUs, link.highUs);
}

export function sampleIsLost(
  seed: number,
  { lossPpm }: NetworkLink,
  from: Address,
  to: Address,
  ordinal: number,
): boolean {
  return bitsToChance(randomBits(seed, RandomPurpose.loss, from, to, ordinal), lossPpm);
}

/** The latency of a duplicate. Null if there is none. */
export function sampleDuplicateLatencyUs(
  seed: number,
  { duplicatePpm, lowUs, highUs }: NetworkLink,
  from: Address,
  to: Address,
  ordinal: number,
): number | null {
  if (!bitsToChance(randomBits(seed, RandomPurpose.duplication, from, to, ordinal), duplicatePpm)) return null;
  return bitsToRange(randomBits(seed, RandomPurpose.duplicateLatency, from, to, ordinal), lowUs, highUs);
}

/**
 * When a message leaves: after its sender has worked for it, and for everything that it sends before it. So a host is busy until
 * the last of its messages has left, and nothing else has to be remembered.
 */
export function computeDepartureUs<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  from: Address,
  message: Message,
): number {
  const { nowUs, protocol, queue } = sim;
  if (protocol.workUs === undefined) return nowUs;
  return Math.max(nowUs, queue.lastLeavesUs(from)) + protocol.workUs(message);
}

/** Takes back what a host has not sent yet, because it still has to work for it. */
export function removeUnsentMessages<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  from: Address,
): readonly Envelope<Message>[] {
  const unsent = sim.queue.removeWhere(
    (item) => item.kind === 'envelope' && item.from === from && item.sentAtUs > sim.nowUs,
  );
  return unsent.flatMap((item) => (item.kind === 'envelope' ? [item] : []));
}

interface SendContext {
  readonly step: number;
  readonly settings: { readonly holdMessages: boolean };
  readonly explaining: boolean;
  readonly events: readonly unknown[];
}

/** A message that leaves its sender. If it is lost, that happens half-way, so that the page can show it. */
export function createEnvelope<Message>(
  sim: SendContext,
  leavesUs: number,
  from: Address,
  to: Address,
  ordinal: number,
  copy: number,
  message: Message,
  roadUs: number,
  doomed: boolean,
): Envelope<Message> {
  const held = sim.settings.holdMessages;
  const startUs = held ? 0 : leavesUs;
  return {
    kind: 'envelope',
    from,
    to,
    ordinal,
    copy,
    message,
    sentAtUs: leavesUs,
    dueAtUs: startUs + (doomed ? Math.floor(roadUs / 2) : roadUs),
    arriveAtUs: startUs + roadUs,
    roadUs,
    doomed,
    held,
    sentStep: sim.step,
    sentI: sim.explaining ? sim.events.length : -1,
  };
}

/** While a message is held, its times say how much time is left. */
export function holdEnvelope<Message>(envelope: Envelope<Message>, nowUs: number): Envelope<Message> {
  const { dueAtUs, arriveAtUs } = envelope;
  return { ...envelope, held: true, dueAtUs: dueAtUs - nowUs, arriveAtUs: arriveAtUs - nowUs };
}

export function releaseEnvelope<Message>(envelope: Envelope<Message>, nowUs: number): Envelope<Message> {
  const { dueAtUs, arriveAtUs } = envelope;
  return { ...envelope, held: false, dueAtUs: dueAtUs + nowUs, arriveAtUs: arriveAtUs + nowUs };
}
