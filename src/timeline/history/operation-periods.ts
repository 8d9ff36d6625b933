import type { ClientMember, FinishedOperation } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Operation } from '#raft/command.ts';
import type { Timeline } from '../timeline.ts';

/** A client's operation, from its call to its answer. */
export interface OperationPeriod {
  readonly address: Address;
  readonly operation: Operation;
  readonly fromUs: number;
  /** Null while the client waits. */
  readonly finished: FinishedOperation | null;
  /** Set if the answer is not linearizable, also where the settings allow that. */
  readonly anomaly?: Violation | undefined;
}

function listFinished(
  { address, finished, pending }: ClientMember,
  sinceUs: number,
  anomalies: readonly Violation[],
): OperationPeriod[] {
  const periods: OperationPeriod[] = [];
  const listed = new Set<number>();
  for (let index = finished.length - 1; index >= 0; index--) {
    const call = finished.get(index);
    if (call === undefined || call.finishedAtUs < sinceUs) break;
    // A retry continues the period of a request that had ended as unknown.
    if (listed.has(call.request) || pending.get(call.request) !== undefined) continue;
    listed.add(call.request);

    const anomaly = anomalies.find(({ step }) => step === call.finishedStep);
    periods.push({ address, operation: call.operation, fromUs: call.startedAtUs, finished: call, anomaly });
  }
  return periods;
}

/** Lists the operations that have begun by `step` and had not finished before `sinceUs`, ordered by their start. */
export function listOperationPeriods(timeline: Timeline, sinceUs: number, step: number): OperationPeriod[] {
  const violations = timeline.violations.filter(({ invariant }) => invariant === 'linearizability');
  const anomalies = [...violations, ...timeline.staleReads];

  const periods = timeline.worldAt(step).hosts.flatMap(({ address, state }) => {
    if (state.kind !== 'client') return [];
    const queued = state.queued.map(({ order, startedAtUs }) => ({ operation: order.operation, startedAtUs }));
    const waiting = [...state.pending, ...queued].map(({ operation, startedAtUs }) => ({
      address,
      operation,
      fromUs: startedAtUs,
      finished: null,
    }));
    return [...listFinished(state, sinceUs, anomalies), ...waiting];
  });
  return periods.sort((a, b) => a.fromUs - b.fromUs);
}
