import type { Address } from '#engine/simulation/types.ts';
import type { StepIndex } from '../step-index.ts';

/** The causal past of an event and its causal future so far (happens-before; see causality.ts). */
export interface CausalCones {
  readonly step: number;
  /** For each host, its last event in the causal past. For the event's own host, the event itself. */
  readonly past: ReadonlyMap<Address, number>;
  /** For each host, its first event in the causal future. For the event's own host, the event itself. */
  readonly future: ReadonlyMap<Address, number>;
}

/**
 * Computes an event's cones within the simulated steps, or null for a step without a host. `hosts` is the host count.
 */
export function computeCausalCones(index: StepIndex, step: number, hosts: number): CausalCones | null {
  const own = index.server(step);
  if (own === null) return null;
  return { step, past: computePast(index, step, own, hosts), future: computeFuture(index, step, own, hosts) };
}

/** Returns whether a step is in the event's causal past or future. Null if it is concurrent or the event itself. */
export function getCausalSide(cones: CausalCones, index: StepIndex, step: number): 'past' | 'future' | null {
  const host = index.server(step);
  if (host === null || step === cones.step) return null;
  if (step <= (cones.past.get(host) ?? -1)) return 'past';
  return step >= (cones.future.get(host) ?? Infinity) ? 'future' : null;
}

/** One backward pass finds every causal path. It stops as soon as earlier steps cannot extend the past. */
function computePast(index: StepIndex, step: number, own: Address, hosts: number): Map<Address, number> {
  const past = new Map<Address, number>([[own, step]]);
  for (let other = step; other > earliest(past, hosts); other--) {
    const sendStep = index.sendStep(other);
    const host = index.server(other);
    if (sendStep === null || host === null || other > (past.get(host) ?? -1)) continue;
    const sender = index.server(sendStep);
    if (sender !== null && sendStep > (past.get(sender) ?? -1)) past.set(sender, sendStep);
  }
  return past;
}

/** Returns the step at which the backward pass can stop, because no earlier step can add to the causal past. */
function earliest(past: ReadonlyMap<Address, number>, hosts: number): number {
  return past.size < hosts ? 0 : Math.min(...past.values());
}

function computeFuture(index: StepIndex, step: number, own: Address, hosts: number): Map<Address, number> {
  const future = new Map<Address, number>([[own, step]]);
  for (let other = step + 1; other <= index.steps && future.size < hosts; other++) {
    const sendStep = index.sendStep(other);
    const host = index.server(other);
    if (sendStep === null || sendStep < step || host === null || future.has(host)) continue;
    const sender = index.server(sendStep);
    if (sender !== null && sendStep >= (future.get(sender) ?? Infinity)) future.set(host, other);
  }
  return future;
}

/**
 * Returns the first later event at which the host receives a message from another host that this event has causally
 * influenced. Null if there is none in the simulated steps.
 */
export function findFirstCausalReply(index: StepIndex, step: number): number | null {
  const own = index.server(step);
  if (own === null) return null;
  const heard = new Map<Address, number>();
  for (let other = step + 1; other <= index.steps; other++) {
    const sendStep = index.sendStep(other);
    const host = index.server(other);
    const sender = sendStep === null ? null : index.server(sendStep);
    if (sendStep === null || host === null || sender === null) continue;
    const knows = sender === own ? sendStep >= step : sendStep >= (heard.get(sender) ?? Infinity);
    if (!knows) continue;
    if (host === own && sender !== own) return other;
    if (!heard.has(host)) heard.set(host, other);
  }
  return null;
}
