import { bitsToChance, bitsToRange, type KeyedRandom, RandomPurpose, randomBits } from '#base/random.ts';
import type { SimulationCore } from './simulation-core.ts';
import type { Address, Envelope, NetworkLink } from './types.ts';

/**
 * Returns a message's latency: the scripted value if there is one, otherwise a random one. Latency, loss and
 * duplication each use an independent random value.
 */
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

/** Returns the latency of a message's duplicate, or null if the message is not duplicated. */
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
 * Returns when a message leaves its sender: after the processing time for it and for all earlier messages. A host is
 * therefore busy until its last message has left, and no further state is needed.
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

/** Removes and returns the queued messages that a host has not finished processing, and so has not sent yet. */
export function removeUnsentMessages<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  from: Address,
): readonly Envelope<Message>[] {
  const unsent = sim.queue.removeWhere(
    (item) => item.kind === 'envelope' && item.from === from && item.sentAtUs > sim.nowUs,
  );
  return unsent.filter((item) => item.kind === 'envelope');
}

interface SendContext {
  readonly step: number;
  readonly settings: { readonly holdMessages: boolean };
  readonly explaining: boolean;
  readonly events: readonly unknown[];
}

/** Wraps an outgoing message in an envelope. A lost message disappears half-way, so that the page can show the loss. */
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

/** Marks a message as held. While it is held, its times are remaining durations instead of absolute times. */
export function holdEnvelope<Message>(envelope: Envelope<Message>, nowUs: number): Envelope<Message> {
  const { dueAtUs, arriveAtUs } = envelope;
  return { ...envelope, held: true, dueAtUs: dueAtUs - nowUs, arriveAtUs: arriveAtUs - nowUs };
}

export function releaseEnvelope<Message>(envelope: Envelope<Message>, nowUs: number): Envelope<Message> {
  const { dueAtUs, arriveAtUs } = envelope;
  return { ...envelope, held: false, dueAtUs: dueAtUs + nowUs, arriveAtUs: arriveAtUs + nowUs };
}
