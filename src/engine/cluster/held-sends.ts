import type { ClusterHost, ClusterStep } from './types.ts';

/** Lists the messages that a step has created and that wait for a write. */
export function listNewlyHeldSends({ before, after }: ClusterStep): ClusterHost['writes'][number]['sends'] {
  if (after === null || after.writes === before?.writes) return [];
  const known = new Set(before?.writes.flatMap(({ sends }) => sends));
  return after.writes.flatMap(({ sends }) => sends.filter((send) => !known.has(send)));
}
