import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { messageProgressAt } from '#engine/simulation/world.ts';
import { findReceivedAt } from '../editing/move.ts';
import { isWithinScript } from '../source-map.ts';
import type { Timeline } from '../timeline.ts';

/**
 * How far along its path a message is drawn. That follows from its latency, unless the message waits to be delivered: a
 * script can deliver it many lines after it was due, and a held message can be chosen as the next event. Such a message
 * rests short of its receiver, and travels the rest between the previous step and its delivery.
 */

/** The share of its path that a script's message travels by itself. */
const RESTING_PROGRESS = 0.6;

/** A moment that is drawn, at or between steps. */
export interface DrawnMoment {
  readonly step: number;
  readonly atUs: number;
  /** If the next step takes no virtual time: how much of the way to it has been played, from 0 to 1. */
  readonly towardsNext?: number | undefined;
}

function waitsForScript({ spec, index }: Timeline, step: number, envelope: ClusterEnvelope): boolean {
  if (envelope.doomed || !isWithinScript(spec, envelope.sentStep)) return false;
  return isWithinScript(spec, step + 1) || envelope.arriveAtUs <= index.atUs(step);
}

/** Whether a step delivers a script's message that is overdue, so that the rest of its way takes no virtual time. */
export function isInstantDelivery({ spec, index }: Timeline, step: number): boolean {
  const sendStep = index.sendStep(step);
  return sendStep !== null && isWithinScript(spec, sendStep) && index.atUs(step) === index.atUs(step - 1);
}

/** Returns a value from 0 at the sender to 1 at the receiver. */
export function getDrawnProgress(timeline: Timeline, moment: DrawnMoment, envelope: ClusterEnvelope): number {
  const { step, atUs, towardsNext = 0 } = moment;
  const isScripted = waitsForScript(timeline, step, envelope);
  if (!isScripted && !envelope.held) return messageProgressAt(envelope, atUs);

  const reach = isScripted ? RESTING_PROGRESS : 1;
  const delivered = step < timeline.steps ? findReceivedAt(timeline, step + 1) : undefined;
  if (delivered === undefined || !isSameMessage(delivered, envelope)) return reach * messageProgressAt(envelope, atUs);

  const stepUs = timeline.index.atUs(step);
  const durationUs = timeline.index.atUs(step + 1) - stepUs;
  const share = durationUs > 0 ? (atUs - stepUs) / durationUs : towardsNext;
  const rest = reach * messageProgressAt(envelope, stepUs);
  return rest + share * (1 - rest);
}
