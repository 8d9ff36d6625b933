import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { parseOperation } from '#engine/cluster/parse-command.ts';
import type { ClusterAction, ClusterPlacedAction, ClusterSpec } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import type { NetworkLink } from '#engine/simulation/types.ts';
import { DEFAULT_SWITCHES } from '#raft/switches.ts';

/** Creates a spec with RaftScope's constants: latency 10-15 ms, election timeout 100-200 ms, heartbeat 50 ms. */
export function createTestSpec(change: Partial<ClusterSpec> = {}): ClusterSpec {
  const servers = change.servers ?? 5;
  const clients = change.clients ?? 1;
  const link: NetworkLink = { lowUs: 10_000, highUs: 15_000, lossPpm: 0, duplicatePpm: 0, cut: false, scriptedUs: [] };
  return {
    seed: 1,
    servers,
    clients,
    configuration: Array.from({ length: servers }, (_, index) => index + 1),
    raft: DEFAULT_SWITCHES,
    broken: [],
    electionTimeout: { lowUs: 100_000, highUs: 200_000 },
    heartbeatUs: 50_000,
    clientTimeoutUs: 500_000,
    links: new Array<NetworkLink>((servers + clients) * (servers + clients)).fill(link),
    newcomer: { link, writeLatency: { lowUs: 0, highUs: 0 } },
    writeLatency: new Array(servers).fill({ lowUs: 0, highUs: 0 }),
    scriptedTimeouts: new Array(servers).fill([]),
    holdMessages: false,
    freezeTimers: false,
    initial: new Array(servers).fill(null),
    messages: [],
    actions: [],
    ...change,
  };
}

export function withBrokenRules(spec: ClusterSpec, ...broken: BrokenRuleName[]): ClusterSpec {
  return { ...spec, broken };
}

export function actionAtMs(ms: number, action: ClusterAction): ClusterPlacedAction {
  return { place: { atUs: Math.round(ms * 1000) }, action };
}

/**
 * Schedules a client command: `submitAtMs(300, 101, 'set x 3')`. If `server` is null, the client picks a random one.
 */
export function submitAtMs(
  ms: number,
  address: number,
  text: string,
  server: number | null = null,
): ClusterPlacedAction {
  const operation = parseOperation(text);
  if (!operation.ok) throw new Error(operation.error);
  return actionAtMs(ms, { do: 'tell', address, order: { operation: operation.value, server } });
}

/** All violations of a run from its start to `ms`. */
export function violationsUntil(spec: ClusterSpec, ms: number): Violation[] {
  const run = openClusterRun(spec);
  const monitor = createInvariantMonitor(spec, run.world());
  const found: Violation[] = [...monitor.atStart];
  while (run.advance(ms * 1000)) found.push(...monitor.observe(run));
  return found;
}
