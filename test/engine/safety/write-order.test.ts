import { expect, test } from 'vitest';
import { at } from '#base/assert.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { CLIENT, manualCluster, type TestCluster } from '../../raft/test-cluster.ts';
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

/** Returns the last index on S1's disk after each of its writes. */
function listDurableIndexes(stage: TestCluster): number[] {
  const run = openClusterRun(stage.spec);
  const indexes: number[] = [];
  while (run.advance(stage.run.nowUs)) {
    const { before, after } = run.record;
    if (after?.address === 1 && after.disk !== null && after.disk !== before?.disk)
      indexes.push(after.disk.log.lastIndex);
  }
  return indexes;
}

test('a write to an instant disk waits for the writes before it', () => {
  const stage = manualCluster({ servers: 1 }).timeOut(1);
  stage.act({ do: 'setDisk', server: 1, speed: 'hangs' }).command(1);
  stage.act({ do: 'setDisk', server: 1, speed: null }).command(1).until(1);

  expect(listDurableIndexes(stage)).toEqual([1, 2, 3]);
  expect(stage.broken).toEqual([]);
});

test('writes complete in order when a server resumes, even if a later one is overdue', () => {
  const stage = manualCluster({ servers: 1, write: [10, 10], latency: [50, 50] })
    .timeOut(1)
    .until(20);
  stage.command(1).command(1).act({ do: 'pause', server: 1 }).until(35);

  // Choosing a later step moves the time past the second write, which stays in the queue.
  stage.ask(1).act({ do: 'takeMessage', message: at(stage.between(CLIENT, 1), 0) });
  stage.act({ do: 'resume', server: 1 }).until(200);

  expect(listDurableIndexes(stage)).toEqual([0, 1, 2, 3, 4]);
  expect(stage.broken).toEqual([]);
});
