import { describe, expect, test } from 'vitest';
import { advanceWorld, createEngine, openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterAction, ClusterPlacedAction, ClusterSpec, World } from '#engine/cluster/types.ts';
import { sampleSize } from '../../level.ts';
import { deepFreeze, logTerms, set } from '../../raft/support.ts';
import { buildSpec, CLIENT, type ClusterOptions } from '../../raft/test-cluster.ts';
import { hashInternalState } from './internal-hash.ts';

const LIMIT_US = 3_000_000;

/** Faults of all kinds, triggered by time, by step and by event. */
function mixedFaults(): ClusterPlacedAction[] {
  const at = (ms: number, action: ClusterAction): ClusterPlacedAction => ({ place: { atUs: ms * 1000 }, action });
  const ask = (ms: number, server: number | null): ClusterPlacedAction =>
    at(ms, { do: 'tell', address: CLIENT, order: { operation: set('x', ms), server } });
  return [
    ...Array.from({ length: 25 }, (_, n) => ask(300 + 100 * n, n % 3 === 0 ? null : 1 + (n % 5))),
    at(700, {
      do: 'partition',
      groups: [
        [1, 2],
        [3, 4, 5],
      ],
    }),
    at(1200, { do: 'healAll' }),
    at(1300, { do: 'crash', server: 2 }),
    at(1500, { do: 'restart', server: 2 }),
    at(1600, { do: 'pause', server: 3 }),
    at(2100, { do: 'resume', server: 3 }),
    at(2300, { do: 'cut', from: 4, to: 5 }),
    { place: { afterStep: 200 }, action: { do: 'fireTimer', server: 4, timer: 0 } },
  ];
}

const byEvent: ClusterPlacedAction = {
  place: { when: { type: 'RoleChanged', server: null, fields: { to: 'leader' }, nth: 2 } },
  action: { do: 'crash', server: 1 },
};

const setups: readonly ClusterOptions[] = [
  { seed: 1, latency: [10, 15] },
  { seed: 2, latency: [5, 90], lossPpm: 50_000, duplicatePpm: 100_000 },
  {
    seed: 3,
    latency: [1, 40],
    write: [0, 30],
    raft: { conflictHint: true, noOpOnElection: false, maxEntriesPerAppend: 2 },
  },
];
const specs: readonly ClusterSpec[] = [
  ...setups.map((cast) => buildSpec({ servers: 5, ...cast, actions: mixedFaults() })),
  { ...buildSpec({ servers: 5, seed: 5, actions: mixedFaults() }), work: { commandUs: 9000, entryUs: 2000 } },
];

function runUninterrupted(spec: ClusterSpec, explain: boolean): World[] {
  const run = openClusterRun(spec, null, explain);
  const worlds = [run.world()];
  while (run.advance(LIMIT_US)) worlds.push(run.world());
  return worlds;
}

/** Every tenth hash, and the last. */
function hashes(worlds: readonly World[]): string[] {
  return worlds.filter((world, place) => world.step % 10 === 0 || place === worlds.length - 1).map(hashInternalState);
}

/** Each spec simulated with trace events, once for all tests. */
const explained = specs.map((spec) => {
  const worlds = runUninterrupted(spec, true);
  return { spec, worlds, hashes: hashes(worlds) };
});

describe('a run is a function of its spec', () => {
  test('a second run, and one without explanations, produce the same worlds', () => {
    for (const { spec, worlds, hashes: expected } of explained) {
      expect(worlds.length).toBeGreaterThan(800);
      expect(hashes(runUninterrupted(spec, false))).toEqual(expected);
    }
  });

  test('other seeds produce a different run', () => {
    const ends = [1, 2, 3].map((seed) => hashes(runUninterrupted(buildSpec({ servers: 5, seed }), false)).at(-1));
    expect(new Set(ends).size).toBe(3);
  });

  test('resuming from the world at every step matches the uninterrupted run', () => {
    for (const plain of explained.slice(-sampleSize(1, 3))) {
      const spec = { ...plain.spec, actions: [...plain.spec.actions, byEvent] };
      for (const { spec: resumable, worlds } of [plain, { spec, worlds: runUninterrupted(spec, true) }]) {
        const resumed = worlds.slice(0, 1);
        const engine = createEngine(resumable);
        while (resumed.length < worlds.length) {
          const next = advanceWorld(engine, resumed.at(-1) as World);
          if (next === null) break;
          resumed.push(next.world);
        }
        expect(hashes(resumed)).toEqual(hashes(worlds));
      }
    }
  });

  test('a returned world is never mutated', () => {
    for (const spec of specs) {
      const run = openClusterRun(spec);
      const kept: { readonly world: World; readonly hash: string }[] = [];
      while (run.advance(LIMIT_US)) {
        if (run.step % 40 !== 0) continue;
        const world = run.world();
        for (const host of world.hosts) deepFreeze(host);
        kept.push({ world, hash: hashInternalState(world) });
      }
      expect(kept.length).toBeGreaterThan(10);
      for (const { world, hash } of kept) expect(hashInternalState(world)).toBe(hash);
    }
  });

  test('scripted timeouts and latencies decide who leads, whatever the seed', () => {
    for (const seed of [1, 2, 3, 4]) {
      const run = openClusterRun(buildSpec({ seed, timeouts: [[300], [150], [300]] }));
      while (run.advance(180_000));
      const servers = run.hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
      expect(servers.map(({ role }) => role)).toEqual(['follower', 'leader', 'follower']);
      expect(servers.map(({ log }) => logTerms(log))).toEqual([[1], [1], [1]]);
    }
  });
});
