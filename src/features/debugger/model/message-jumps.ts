import { US_PER_SECOND } from '#base/time.ts';
import type { Address, MessageRef } from '#engine/simulation/types.ts';
import { findProducingStep } from '#story/origins.ts';
import { findReceivedAt } from '#timeline/editing/move.ts';
import { listMessageTransits } from '#timeline/history/message-transits.ts';
import { simulateAhead } from '#timeline/playback/look-ahead.ts';
import { isWithinScript } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Links the event that sends a message with the event that handles it. */

/** A message is followed for this long. */
const MAX_FLIGHT_US = 3 * US_PER_SECOND;

export interface Send {
  readonly step: number;
  readonly to: Address;
  /** How many messages the step has sent to that receiver before this one. */
  readonly earlierSends: number;
}

type Delivery =
  | { readonly fate: 'arrived' | 'lost'; readonly step: number }
  | { readonly fate: 'pending'; readonly seconds: number }
  | { readonly fate: 'unscripted' };

/** Of a duplicated message, the first copy that arrives counts. Leaves the run as it is. */
export function findDelivery(timeline: Timeline, { step, to, earlierSends }: Send): Delivery {
  const sender = timeline.index.server(step);
  const startUs = timeline.index.atUs(step);
  const { run } = simulateAhead(timeline, startUs + MAX_FLIGHT_US);
  const lastStep = run.index.stepAt(startUs + MAX_FLIGHT_US);

  // A message may wait for the disk, and leave in a later step.
  const transits = listMessageTransits(run, step - 1, lastStep)
    .filter(({ envelope }) => envelope.from === sender && envelope.to === to && envelope.sentStep >= step)
    .filter(({ envelope }) => findProducingStep(run, envelope)?.step === step);
  const ordinals = [...new Set(transits.map(({ envelope }) => envelope.ordinal))].sort((a, b) => a - b);
  const copies = transits.filter(({ envelope }) => envelope.ordinal === ordinals[earlierSends]);

  const arrivals = copies.flatMap(({ fate, endStep }) => (fate === 'arrived' ? (endStep ?? []) : []));
  if (arrivals.length > 0) return { fate: 'arrived', step: Math.min(...arrivals) };

  const lossStep = copies[0]?.endStep ?? null;
  if (lossStep !== null && copies.every(({ fate }) => fate === 'lost')) return { fate: 'lost', step: lossStep };
  if (isWithinScript(run.spec, step)) return { fate: 'unscripted' };

  const checkedUs = Math.min(MAX_FLIGHT_US, run.nextAtUs - startUs);
  return { fate: 'pending', seconds: Math.floor((10 * checkedUs) / US_PER_SECOND) / 10 };
}

/** Returns the event whose handler sent the message that a step receives. Null if the step receives none. */
export function findSender(
  timeline: Timeline,
  step: number,
): { readonly step: number; readonly from: Address; readonly to: Address } | null {
  const envelope = findReceivedAt(timeline, step);
  if (envelope === undefined) return null;

  const { from, to, sentStep } = envelope;
  return { step: findProducingStep(timeline, envelope)?.step ?? sentStep, from, to };
}

/** An arrival is looked for during a render, so no further back than this. */
const MAX_SEARCHED_STEPS = 2000;

/** Returns the latest step up to `lastStep` in which a message, or a duplicate of it, has arrived. */
export function findArrivalStep(
  timeline: Timeline,
  message: Omit<MessageRef, 'copy'>,
  lastStep: number,
): number | null {
  const arrivals = listMessageTransits(timeline, Math.max(0, lastStep - MAX_SEARCHED_STEPS), lastStep)
    .filter(
      ({ envelope: { from, to, ordinal } }) =>
        from === message.from && to === message.to && ordinal === message.ordinal,
    )
    .flatMap(({ fate, endStep }) => (fate === 'arrived' && endStep !== null ? [endStep] : []));
  return arrivals.length === 0 ? null : Math.max(...arrivals);
}
