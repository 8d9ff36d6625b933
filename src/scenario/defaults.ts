import type { Scenario } from './types.ts';

/**
 * The scenario shown on a first visit: five servers with the "paper basics" preset. With this seed, S1 is elected
 * first, and early.
 */
export const defaultScenario: Scenario = {
  raftlight: 1,
  title: 'Five servers',
  seed: 10,
  servers: 5,
  clients: 1,
  raft: { electionTimeoutMs: [150, 300], heartbeatMs: 50, maxEntriesPerAppend: 100, clientTimeoutMs: 1000 },
  network: { latencyMs: [10, 15] },
};

/**
 * Returns the default scenario with this many servers and no title, as the starting point of a search with a broken
 * rule.
 */
export function emptyClusterScenario(servers: number): Scenario {
  const { title: _, ...ordinary } = defaultScenario;
  return { ...ordinary, servers };
}
