import type { Leader } from '#raft/server.ts';
import type { ClusterHost, ClusterRun, World } from './types.ts';

/** Returns the leader with the highest term among the servers that are up, or null if there is none. */
export function findCurrentLeader(
  world: Pick<World, 'hosts'>,
): { readonly host: ClusterHost; readonly raft: Leader } | null {
  let newest: { readonly host: ClusterHost; readonly raft: Leader } | null = null;
  for (const host of world.hosts) {
    if (!host.up || host.state.kind !== 'server') continue;
    const { raft } = host.state;
    if (raft.role === 'leader' && raft.currentTerm > (newest?.raft.currentTerm ?? -1)) newest = { host, raft };
  }
  return newest;
}

export function highestTerm(world: Pick<World, 'hosts'>): number {
  let highest = 0;
  for (const { state } of world.hosts) if (state.kind === 'server') highest = Math.max(highest, state.raft.currentTerm);
  return highest;
}

/** Advances the run until a server leads a term after `afterTerm`. Returns that server, or null at `limitUs`. */
export function advanceUntilLeader(run: ClusterRun, afterTerm: number, limitUs: number): Leader | null {
  const current = findCurrentLeader(run)?.raft;
  if (current !== undefined && current.currentTerm > afterTerm) return current;
  while (run.advance(limitUs)) {
    const state = run.record.after?.state;
    if (state?.kind === 'server' && state.raft.role === 'leader' && state.raft.currentTerm > afterTerm)
      return state.raft;
  }
  return null;
}
