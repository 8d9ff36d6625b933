import type { ClusterAction } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';

/** The swarm's repairs also set links that carry nothing, such as a host's link to itself. Scenario files reject those. */
export function isBetweenDistinctHosts(action: ClusterAction): boolean {
  if (action.do !== 'setLink') return true;
  return action.from !== action.to && !(isClient(action.from) && isClient(action.to));
}
