import { describe, expect, it } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterRun } from '#engine/cluster/types.ts';
import { bitTorrentProtocol } from '#engine/protocols/file-parts.ts';
import { fileSearchProtocol } from '#engine/protocols/file-search.ts';
import type { ProtocolSetting, SmallProtocol } from '#engine/protocols/process.ts';
import { measureFileSharingCosts } from '#engine/safety/file-costs.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import type { Address } from '#engine/simulation/types.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { loadScene } from '../../scenes/support.ts';
import { createTestSpec } from '../safety/spec.ts';

const MS = 1000;

function open(
  protocol: (setting: ProtocolSetting) => SmallProtocol,
  setting: Partial<ProtocolSetting>,
  seed = 1,
): ClusterRun {
  const processes = setting.processes ?? 9;
  const link = { lowUs: 15 * MS, highUs: 15 * MS, lossPpm: 0, duplicatePpm: 0, cut: false, scriptedUs: [] };
  const smallProtocol = protocol({ processes, numbers: {}, start: () => 0, events: [], draw: () => 1, ...setting });
  const links = new Array(processes * processes).fill(link);
  return openClusterRun(createTestSpec({ seed, servers: processes, clients: 0, links, smallProtocol }));
}

function runUntil(run: ClusterRun, us: number): void {
  while (run.nextAtUs() <= us && run.advance());
}

function search(run: ClusterRun, address: Address): void {
  runActionNow(run, { do: 'tell', address, order: { type: 'Act', what: 'search', to: null } });
}

const processValue = (run: ClusterRun, address: Address, field: string): unknown => {
  const { state } = run.host(address);
  return state.kind === 'process' ? state.values[field] : undefined;
};

/** A random network, some of whose machines have crashed. */
class Network {
  readonly size: number;
  readonly hubs: readonly Address[];
  readonly owner: Address;
  readonly asker: Address;
  readonly crashed: readonly Address[];
  readonly hops: number;
  readonly numbers: Record<string, number>;

  constructor(seed: number) {
    const dice = new RandomStream(seed);
    this.size = dice.between(4, 12);
    const all = Array.from({ length: this.size }, (_, place) => place + 1);
    const chosen = all.filter(() => dice.chance(dice.pick([20, 50, 100])));
    this.hubs = chosen.length > 0 ? chosen : all;
    this.hops = dice.between(1, 5);
    this.numbers = { hops: this.hops };
    for (const hub of this.hubs) {
      this.numbers[`hub S${hub}`] = 1;
      for (const other of this.hubs) if (other < hub && dice.chance(35)) this.numbers[`S${other} S${hub}`] = 1;
    }
    this.owner = dice.pick(all);
    this.asker = dice.pick(all.filter((address) => address !== this.owner));
    this.crashed = all.filter((address) => address !== this.owner && address !== this.asker && dice.chance(25));
  }

  /** Returns the first running hub that a machine reaches when it tries them in turn. */
  private hubOf(address: Address): Address | undefined {
    if (this.hubs.includes(address)) return address;
    return this.hubs.find((hub) => !this.crashed.includes(hub));
  }

  /** Returns whether the hubs are connected by a path within the hop limit. */
  isReachable(): boolean {
    const goal = this.hubOf(this.owner);
    const first = this.hubOf(this.asker);
    let reached = new Set(first === undefined ? [] : [first]);
    for (let hop = 0; hop < this.hops; hop++) {
      const isLinked = (a: Address, b: Address): boolean => this.numbers[`S${Math.min(a, b)} S${Math.max(a, b)}`] === 1;
      const next = this.hubs.filter(
        (hub) => !this.crashed.includes(hub) && [...reached].some((peer) => isLinked(peer, hub)),
      );
      reached = new Set([...reached, ...next]);
    }
    return goal !== undefined && reached.has(goal);
  }
}

describe('file search', () => {
  it('finds the file exactly when it is reachable within the rules, with one list, several or none', () => {
    const found = Array.from({ length: 300 }, (_, seed) => {
      const network = new Network(seed + 1);
      const { size: processes, numbers, owner, asker } = network;
      const run = open(fileSearchProtocol, { processes, numbers, start: (address) => (address === owner ? 15 : 0) });
      for (const server of network.crashed) runActionNow(run, { do: 'crash', server });
      runUntil(run, 10_000 * MS);
      search(run, asker);
      runUntil(run, 14_000 * MS);
      return [processValue(run, asker, 'hasFile'), network.isReachable()];
    });
    expect(found.filter(([has, can]) => has !== can)).toEqual([]);
    expect(new Set(found.map(([has]) => has)).size).toBe(2);
  });

  it.each([
    [8, true],
    [9, false],
  ])('forwards a query for up to seven hops: in a chain of machines, S1 gets the file of S%i: %s', (owner, isFound) => {
    const numbers = Object.fromEntries([1, 2, 3, 4, 5, 6, 7, 8].map((id) => [`S${id} S${id + 1}`, 1]));
    const run = open(fileSearchProtocol, { numbers, start: (address) => (address === owner ? 15 : 0) });
    search(run, 1);
    runUntil(run, 900 * MS);
    expect(processValue(run, 1, 'hasFile')).toBe(isFound);
  });

  it('does not multiply its retries while no hub answers', () => {
    const numbers = { 'hub S1': 1, 'hub S2': 1 };
    const run = open(fileSearchProtocol, { processes: 3, numbers, start: (address) => (address === 3 ? 15 : 0) });
    for (const server of [1, 2]) runActionNow(run, { do: 'crash', server });

    runUntil(run, 20_500 * MS);
    expect(processValue(run, 3, 'pending')).toHaveLength(1);
  });

  it('measures the cost of each system from its own run', async () => {
    const costs = await Promise.all(
      [null, 'flooding', 'super-peers', 'tracker'].map(async (variant) =>
        measureFileSharingCosts(scenarioToSpec(await loadScene('who-has-the-file', variant))),
      ),
    );
    expect(costs.map(({ messages }) => messages)).toEqual([2, 17, 7, 2]);
    expect(costs.map(({ tookUs }) => tookUs / MS)).toEqual([30, 90, 60, 30]);
    expect(costs.map(({ survives }) => survives)).toEqual([false, true, true, false]);
    expect(costs.slice(0, 3).map(({ parts }) => parts)).toEqual([28, 28, 28]);
    expect(costs[3]?.parts).toBeLessThan(14);
  });
});

describe('a file in parts', () => {
  it('serves a machine again that restarts half way through its download', () => {
    const start = (address: Address): number => (address === 2 ? 15 : 0);
    const run = open(bitTorrentProtocol, { processes: 3, numbers: { tracker: 3 }, start });
    search(run, 1);
    runUntil(run, 130 * MS);
    expect(processValue(run, 1, 'parts')).toHaveLength(2);

    runActionNow(run, { do: 'crash', server: 1 });
    runUntil(run, 300 * MS);
    runActionNow(run, { do: 'restart', server: 1 });
    search(run, 1);
    runUntil(run, 2000 * MS);
    expect(processValue(run, 1, 'parts')).toEqual([1, 2, 3, 4]);
  });

  it('times out overdue requests once its frozen timer runs again', () => {
    const run = open(bitTorrentProtocol, { processes: 3, numbers: { tracker: 3 } });
    runActionNow(run, { do: 'crash', server: 3 });
    search(run, 1);
    runActionNow(run, { do: 'freezeTimer', server: 1, timer: 1 });
    // Time passes only with events, here S2's timeouts.
    for (const untilMs of [150, 300]) {
      search(run, 2);
      runUntil(run, untilMs * MS);
    }
    search(run, 1);
    expect(processValue(run, 1, 'pending')).toHaveLength(2);

    runActionNow(run, { do: 'unfreezeTimer', server: 1, timer: 1 });
    runUntil(run, 1000 * MS);
    expect(processValue(run, 1, 'pending')).toEqual([]);
  });

  it('delivers every part to every machine, even if one that serves parts crashes', () => {
    for (let seed = 1; seed <= 40; seed++) {
      const dice = new RandomStream(seed);
      const run = open(bitTorrentProtocol, { start: (address) => (address > 6 && address < 9 ? 15 : 0) }, seed);
      for (let address = 1; address <= 6; address++) {
        runUntil(run, run.nowUs + dice.between(0, 200) * MS);
        search(run, address);
      }
      runActionNow(run, { do: 'crash', server: 8 });
      runUntil(run, 6000 * MS);
      const parts = [1, 2, 3, 4, 5, 6].map((address) => String(processValue(run, address, 'parts')));
      expect(parts, `seed ${seed}`).toEqual(parts.map(() => '1,2,3,4'));
    }
  });
});
