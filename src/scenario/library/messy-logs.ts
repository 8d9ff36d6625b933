import { emptyClusterScenario } from '../defaults.ts';
import type { Scenario } from '../types.ts';

/**
 * The terms of each server's entries, in a state that Raft can reach with the first three or more of them. S5, or else
 * S1, led term 2, S3 led term 3 and S1 term 4, each elected by servers whose logs were short at that time.
 */
const LOGS = [
  [1, 1, 2, 2, 4, 4],
  [1, 1],
  [1, 1, 2, 3, 3, 3],
  [1, 1, 2, 2, 4],
  [1, 1, 2, 2, 2, 2],
  [1],
  [1, 1, 2],
  [1, 1],
  [1, 1, 2, 2],
];
const MIN_SERVERS = 3;

/** Returns a cluster whose logs lack entries and have wrong ones. S1 times out first, wins, and repairs them. */
export function createMessyLogsScenario(servers: number): Scenario {
  return {
    ...emptyClusterScenario(servers),
    servers: LOGS.slice(0, Math.max(MIN_SERVERS, servers)).map((terms, index) => ({
      id: `S${index + 1}`,
      state: {
        currentTerm: 4,
        log: terms.map((term, position) => ({ term, command: `set ${'xyzw'.charAt(term - 1)} ${position + 1}` })),
      },
    })),
    timers: { scriptMs: { S1: [120] } },
  };
}
