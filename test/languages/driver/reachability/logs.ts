import type { ClusterRun } from '#engine/cluster/types.ts';

/** Each digit is the term of an entry. */
export const termsOf = (text: string): number[] => text.split('').map(Number);

export function logsOf({ hosts }: Pick<ClusterRun, 'hosts'>): string[] {
  return hosts.flatMap(({ state }) =>
    state.kind === 'server'
      ? [
          state.raft.log
            .toArray()
            .map(({ term }) => term)
            .join(''),
        ]
      : [],
  );
}
