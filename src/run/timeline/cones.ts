import type { Address } from '../../engine/simulation/types.ts';
import type { StepIndex } from './step-index.ts';

/** What could have led to an event, and what could have come of it so far (happens-before; see causality.ts). */
export interface CausalCones {
  readonly step: number;
  /** By host: its last event that could have led to this one; the event itself at its own host. */
  readonly past: ReadonlyMap<Address, number>;
  /** By host: its first event that could have come of this one; the event itself at its own host. */
  readonly future: ReadonlyMap<Address, number>;
}

/** The cones of an event in the run as far as it has been played; null for a step that happened to nobody. `hosts`: how many. */
export function computeCausalCones(index: StepIndex, step: number, hosts: number): CausalCones | null {
  const own = index.server(step);
  if (own === null) return null;
  return { step, past: computePast(index, step, own, hosts), future: computeFuture(index, step, own, hosts) };
}

/** Whether a step is in the past or the future of the event; the event itself is in neither. */
export function getCausalSide(cones: CausalCones, index: StepIndex, step: number): 'past' | 'future' | null {
  const host = index.server(step);
  if (host === null || step === cones.step) return null;
  if (step <= (cones.past.get(host) ?? -1)) return 'past';
  return step >= (cones.future.get(host) ?? Infinity) ? 'future' : null;
}

/** Word runs backwards: with the latest step first, one pass sees every way, and ends where no earlier step can tell more. */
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

/** No step up to this one can add anything. */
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
 * The first later event of the same host to which somebody tells something who had heard of this one: where word of it comes
 * back. Null when it has not in what has been played.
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
