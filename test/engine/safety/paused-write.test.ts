import { expect, test } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { actionAtMs, createTestSpec } from './spec.ts';

// Found by swarm seed 299: a write that completed while its server was paused was not taken off the list of writes
// under way, so later replies were tied to it, and it overwrote newer writes.
test('a write that completes during a pause is handled once, when the server resumes', () => {
  const spec = createTestSpec({
    servers: 1,
    clients: 0,
    writeLatency: [{ lowUs: 20_000, highUs: 20_000 }],
    scriptedTimeouts: [[100_000]],
    actions: [actionAtMs(110, { do: 'pause', server: 1 }), actionAtMs(150, { do: 'resume', server: 1 })],
  });
  const run = openClusterRun(spec);
  const monitor = createInvariantMonitor(spec, run.world());
  while (run.advance(200_000)) expect(monitor.observe(run)).toEqual([]);
  const host = run.host(1);
  expect(host.writes).toEqual([]);
  expect(host.disk?.currentTerm).toBe(1);
  expect(host.state.kind === 'server' && host.state.raft.role).toBe('leader');
});
