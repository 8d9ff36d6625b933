import { getHostLabel, type Scenario } from '../run/scenario/types.ts';
import type { HostNamer } from './types.ts';

/** Names the hosts of a scenario by their labels, or else by their ids. */
export function createHostNamer(scenario: Scenario): HostNamer {
  return Object.assign((address: number) => getHostLabel(scenario, address), {
    isLesson: scenario.lesson !== undefined,
  });
}
