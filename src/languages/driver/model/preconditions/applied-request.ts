import type { ClusterStep, World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Timeline } from '#timeline/timeline.ts';

/**
 * A client's request that a leader has applied and answered. No state shows this afterwards, because a log entry does
 * not name its request, so it has to be read from the run's history.
 */
export interface AppliedRequest {
  readonly client: Address;
  readonly request: number;
  readonly server: ServerId;
  readonly index: number;
  readonly step: number;
  readonly atUs: number;
}

/** Lists the requests that a step has applied and answered. */
export function listAppliedRequests({ before, after, step, atUs }: ClusterStep): AppliedRequest[] {
  if (before?.state.kind !== 'server' || after?.state.kind !== 'server') return [];
  const { requests } = before.state;
  const { id: server, lastApplied, log } = after.state.raft;
  if (lastApplied <= before.state.raft.lastApplied) return [];
  return requests
    .filter(({ index, term }) => index <= lastApplied && (log.termAt(index) ?? term) === term)
    .map(({ index, tag: { client, request } }) => ({ client, request, server, index, step, atUs }));
}

/** Returns when the request that a client is waiting for at a step was first applied, or null if it has not been. */
export function findAppliedRequest(
  timeline: Timeline,
  { step, hosts }: World,
  { client, request }: Pick<AppliedRequest, 'client' | 'request'>,
): AppliedRequest | null {
  const state = hosts.find(({ address }) => address === client)?.state;
  const pending = state?.kind === 'client' ? state.pending.get(request) : undefined;
  let found: AppliedRequest | null = null;
  timeline.visitRuns(pending?.startedStep ?? Infinity, step, ({ record }) => {
    found =
      listAppliedRequests(record).find((applied) => applied.client === client && applied.request === request) ?? null;
    return found === null;
  });
  return found;
}
