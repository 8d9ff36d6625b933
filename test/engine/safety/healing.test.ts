import { expect, test } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { healAndCheckRecovery } from '#engine/safety/healing.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { actionAtMs, createTestSpec, submitAtMs, withBrokenRules } from './spec.ts';

function healedAfter(spec: ClusterSpec, ms: number) {
  const run = openClusterRun(spec);
  const monitor = createInvariantMonitor(spec, run.world());
  while (run.advance(ms * 1000)) monitor.observe(run);
  return healAndCheckRecovery(spec, run.world(), monitor);
}

test('healing repairs every fault: servers, links, timers and held messages', () => {
  const base = createTestSpec();
  const spec = createTestSpec({
    links: base.links.map((link) => ({ ...link, lossPpm: 900_000 })),
    actions: [
      actionAtMs(10, { do: 'freezeTimer', server: 1, timer: 0 }),
      actionAtMs(10, { do: 'pause', server: 2 }),
      actionAtMs(10, { do: 'crash', server: 3 }),
      actionAtMs(10, { do: 'partition', groups: [[1], [2, 3], [4, 5]] }),
      submitAtMs(20, 101, 'set x 1'),
      // Never taken, because the run is healed first.
      actionAtMs(500, { do: 'crash', server: 4 }),
    ],
  });
  const healing = healedAfter(spec, 400);
  expect(healing.violations).toEqual([]);
  expect(healing).toMatchObject({ ok: true, committed: true, equalLogs: true });
  const { run } = healing;
  expect(run.held).toEqual([]);
  for (const host of run.hosts) expect(host).toMatchObject({ up: true, paused: false, frozen: [false, false] });
  expect(run.links.every((link) => !link.cut && link.lossPpm === 0)).toBe(true);
});

test('healing releases a cluster whose messages are all held', () => {
  expect(healedAfter(createTestSpec({ holdMessages: true, freezeTimers: true }), 400)).toMatchObject({ ok: true });
});

test('entries of an older term need the command to be committed (P50)', () => {
  // Without a no-op, the entry of the first leader stays uncommitted until a command of the next one arrives.
  const spec = createTestSpec({
    servers: 3,
    scriptedTimeouts: [[100_000], [400_000], [900_000]],
    actions: [submitAtMs(200, 101, 'set x 1', 1), actionAtMs(211, { do: 'crash', server: 1 })],
  });
  const healing = healedAfter(spec, 215);
  expect(healing).toMatchObject({ ok: true, committed: true });
});

test('a cluster that cannot make progress is not reported as healthy', () => {
  // Every election timeout is shorter than a round trip: nobody ever collects votes in time.
  const spec = createTestSpec({ electionTimeout: { lowUs: 5000, highUs: 6000 } });
  expect(healedAfter(spec, 100)).toMatchObject({ ok: false, leader: null, committed: false });
  // And a leader of term 2 that writes entries of term 1 never commits any of them.
  const again = actionAtMs(400, { do: 'fireTimer', server: 2, timer: 0 });
  const broken = withBrokenRules(createTestSpec({ scriptedTimeouts: [[100_000]], actions: [again] }), 'entryOfOldTerm');
  expect(healedAfter(broken, 600)).toMatchObject({ ok: false, committed: false });
});

test('without a client, only a leader and equal logs are required', () => {
  expect(healedAfter(createTestSpec({ clients: 0 }), 50)).toMatchObject({ ok: true, committed: true });
});

test.each([
  ['hang', 'hangs'],
  ['an action has slowed down', { lowUs: 5_000_000, highUs: 5_000_000 }],
] as const)('healing repairs disks that %s', (_, speed) => {
  const actions = [1, 2, 3].map((server) => actionAtMs(0, { do: 'setDisk', server, speed }));
  const spec = createTestSpec({ actions });
  expect(healedAfter(spec, 400)).toMatchObject({ ok: true });
});

test('healing repairs clocks that an action has slowed down', () => {
  const actions = [1, 2, 3, 4, 5].map((server) => actionAtMs(0, { do: 'setClock', server, ratePpm: 10_000 }));
  expect(healedAfter(createTestSpec({ actions }), 400)).toMatchObject({ ok: true });
});
