import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterSpec, World } from '#engine/cluster/types.ts';

/** Returns the world right after a step. Throws if the run ends before that step. */
export function simulateToStep(spec: ClusterSpec, step: number): World {
  const run = openClusterRun(spec);
  while (run.step < step) if (!run.advance()) throw new Error(`the run ends at step ${run.step}`);
  return run.world();
}
