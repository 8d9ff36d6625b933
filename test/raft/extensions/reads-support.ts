import type { Server } from '#raft/server.ts';
import { baseSettings, set, stepWith } from '../support.ts';
import { CLIENT, manualCluster, TestCluster } from '../test-cluster.ts';

/** Helpers for the read tests. */

export const MS = 1000;
const QUIET = [900, 9000, 90_000];
export const leaseSettings = { ...baseSettings, reads: 'lease', stickiness: true } as const;

/**
 * Creates a cluster that S1 leads from 120 ms on, with x set to 3. The others start no election while they hear from
 * it.
 */
export function ledWithX(options: ConstructorParameters<typeof TestCluster>[0] = {}): TestCluster {
  const servers = options.servers ?? 3;
  const timeouts = [[100], ...new Array<number[]>(servers - 1).fill(QUIET)];
  return new TestCluster({ timeouts, ...options }).until(200).ask(1, set('x', 3)).until(400);
}

/**
 * Creates a manually stepped cluster in which S1 leads term 1 and has committed its no-op and `set x 3` (index 2) on
 * all servers.
 */
export function manualWithX(options: ConstructorParameters<typeof TestCluster>[0] = {}): TestCluster {
  const stage = manualCluster(options).elect(1, 2).settle(1, 2, 3).command(1, set('x', 3)).settle(1, 2, 3);
  return stage.deliver(1, CLIENT).heartbeat(1).settle(1, 2, 3);
}

/** Creates a cluster in which S1 is isolated, S2 leads term 2, and x has become 9. */
export function deposedS1(options: ConstructorParameters<typeof TestCluster>[0] = {}): TestCluster {
  return ledWithX({ servers: 5, ...options, timeouts: [[100], [300], QUIET, QUIET, QUIET] })
    .partition([1], [2, 3, 4, 5])
    .until(1200)
    .ask(2, set('x', 9))
    .until(1400);
}

export function readOutcomes(stage: TestCluster) {
  return stage.finished.map(({ outcome, result, read }) => [outcome, result?.ok === true ? result.value : null, read]);
}

export function receiveRead(
  server: Server,
  ms: number,
  mode: 'readIndex' | 'lease' | 'local',
  config = leaseSettings,
  minIndex = 0,
) {
  const command = { kind: 'client', operation: { kind: 'get', key: 'x' } } as const;
  const tag = { client: CLIENT, request: 7 };
  return stepWith(server, { type: 'ReadReceived', mode, command, tag, minIndex, localUs: ms * MS }, config);
}

export function servesRead(effects: readonly { readonly type: string }[]): boolean {
  return effects.some(({ type }) => type === 'ServeRead');
}
