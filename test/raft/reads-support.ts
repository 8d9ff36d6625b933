import type { Server } from '../../src/raft/server.ts';
import { baseSettings, set, stepWith } from './support.ts';
import { CLIENT, manualCluster, TestCluster } from './test-cluster.ts';

/** The words in which the tests of reads speak. */

export const MS = 1000;
const QUIET = [900, 9000, 90_000];
export const leaseSettings = { ...baseSettings, reads: 'lease', stickiness: true } as const;

/** S1 leads from 120 ms on; the others stay quiet as long as they hear from it. x is 3. */
export function ledWithX(options: ConstructorParameters<typeof TestCluster>[0] = {}): TestCluster {
  const servers = options.servers ?? 3;
  const timeouts = [[100], ...new Array<number[]>(servers - 1).fill(QUIET)];
  return new TestCluster({ timeouts, ...options }).until(200).ask(1, set('x', 3)).until(400);
}

/** By hand: S1 leads term 1 and has committed its no-op everywhere, and then that x is 3, at index 2. */
export function manualWithX(options: ConstructorParameters<typeof TestCluster>[0] = {}): TestCluster {
  const stage = manualCluster(options).elect(1, 2).settle(1, 2, 3).command(1, set('x', 3)).settle(1, 2, 3);
  return stage.deliver(1, CLIENT).heartbeat(1).settle(1, 2, 3);
}

/** S2 takes over in term 2 while S1 hears of nobody, and x becomes 9. */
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
