import type { ClusterSpec } from '#engine/cluster/types.ts';
import { sampleReachableState } from '../../features/why-not/model/brute-force.ts';

/** Returns a run with random settings, faults and commands as a list of actions, and its length in steps. */
export function sampleRun(seed: number): { spec: ClusterSpec; steps: number } {
  const { spec, world } = sampleReachableState(seed);
  return { spec, steps: world.step + 200 };
}
