import { describe, expect, it } from 'vitest';
import type { ChordNode } from '#engine/protocols/chord-ring.ts';
import type { Scenario } from '#scenario/types.ts';
import { simulateRandomChordRing } from './random-rings.ts';
import { SimulatedProtocol, simulateProtocol } from './support.ts';

/** Nodes 0, 1, 4 and 6 on a ring of 8, with changes. */
async function ring(changes: Partial<Scenario>, untilMs = 1500): Promise<SimulatedProtocol> {
  const { scenario } = await simulateProtocol('chord', null, 0);
  const { beats: _, ...plain } = scenario;
  const start = { S1: 1, S2: 1, S5: 1, S7: 1 };
  const numbers = { fingers: 0, everyMs: 200, 'key 2': 5 };
  return new SimulatedProtocol({ ...plain, lesson: { protocol: 'chord', numbers, start }, ...changes }, untilMs);
}

const nodeOf = (run: SimulatedProtocol, position: number, ms: number): Partial<ChordNode> => ({
  successors: run.values('successors', ms)[position] as ChordNode['successors'],
  predecessor: run.values('predecessor', ms)[position] as ChordNode['predecessor'],
  keys: run.values('keys', ms)[position] as ChordNode['keys'],
});

describe('chord', () => {
  it('adds node 6 as on the slides, and transfers its keys to it', async () => {
    const run = await simulateProtocol('chord', null, 300);
    expect(run.sent('JOIN 6')).toEqual(['20 S7>S2', '35 S2>S5']);
    expect(nodeOf(run, 0, 300)).toEqual({ successors: [2, 5], predecessor: 7, keys: [[7, '70']] });
    expect(nodeOf(run, 6, 300)).toEqual({ successors: [1, 2], predecessor: 5, keys: [[5, '50']] });
    expect(nodeOf(run, 4, 190).successors).toEqual([1, 2]);
    expect(nodeOf(run, 4, 300).successors).toEqual([7, 1]);
  });

  it('stores FOO at node 4 along the route on the slides, and node 1 finds it there in one step', async () => {
    const run = await simulateProtocol('chord', null, 480);
    expect(run.sent('PUT 2')).toEqual(['320 S7>S1', '335 S1>S2', '350 S2>S5']);
    expect(run.sent('GET 2')).toEqual(['420 S2>S5']);
    expect(run.sent('2 = 5')).toEqual(['435 S5>S2']);
  });

  it('fills row i of a finger table with the first node that is at least 2^(i-1) positions away', async () => {
    const run = await simulateProtocol('finger-tables', 'new-node', 500);
    const nodes = [0, 1, 4, 6];
    const firstFrom = (position: number): number => nodes.find((node) => node >= position) ?? 0;
    const rowsOf = (node: number) =>
      [1, 2, 4].map((away) => (node + away) % 8).map((position) => [position, firstFrom(position) + 1]);
    expect(nodes.map((node) => run.values('fingers', 500)[node])).toEqual(nodes.map(rowsOf));
    expect(run.values('successors', 500)[6]).toEqual([1, 2]);
  });

  it('gives FOO the key of the slides, and Foo another one', async () => {
    const names = ['FOO', 'Foo'].map((name) => ({ at: 10, do: 'act' as const, server: 'S2', what: `get ${name}` }));
    const run = await ring({ actions: names }, 100);
    expect(run.sent('GET 2')).toEqual(['10 S2>S5']);
    const keys = run
      .events()
      .flatMap(({ fact }) =>
        fact.type === 'Did' && fact.deed === 'hashes' ? [[fact.values['name'], fact.values['key']]] : [],
      );
    expect(keys).toEqual([
      ['FOO', 2],
      ['Foo', 1],
    ]);
  });

  it('asks the next node when one has crashed, and closes the ring without it', async () => {
    const run = await ring({
      actions: [
        { at: 10, do: 'crash', server: 'S5' },
        { at: 20, do: 'act', server: 'S2', what: 'get 2' },
      ],
    });
    expect(run.sent('GET 2')).toEqual(['20 S2>S5', '80 S2>S7']);
    expect(run.processEvents('learnsOfNoValue')).toEqual(['110 S2 learnsOfNoValue']);
    expect(nodeOf(run, 1, 1500).successors).toEqual([7, 1]);
    expect(nodeOf(run, 6, 1500).predecessor).toBe(2);
  });

  it.each([
    ['four nodes', { S1: 1, S2: 1, S5: 1, S7: 1 }],
    ['one node', { S2: 1 }],
  ])('keeps a value that is put at any time while a node joins a ring of %s', async (_, start) => {
    const lesson = { protocol: 'chord', numbers: { everyMs: 200, 'key 2': 5 }, start } as const;
    for (let putMs = 10; putMs < 400; putMs += 10) {
      const actions: Scenario['actions'] = [
        { at: 10, do: 'act', server: 'S4', what: 'join', to: 'S2' },
        { at: putMs, do: 'act', server: 'S2', what: 'put 2 later' },
      ];
      const run = await ring({ lesson, actions, seed: putMs, network: { latencyMs: [1, 25] } });

      expect(run.values('keys', 1500).flat(), `put at ${putMs} ms`).toEqual([[2, 'later']]);
      expect(nodeOf(run, 3, 1500).keys).toHaveLength(1);
    }
  });

  it('keeps a new successor when the former one answers an earlier STABILIZE', async () => {
    const run = await ring({
      lesson: { protocol: 'chord', numbers: { everyMs: 5000 }, start: { S2: 1, S5: 1 } },
      network: { latencyMs: 10 },
      actions: [
        { at: 10, do: 'act', server: 'S4', what: 'join', to: 'S2' },
        { at: 50, do: 'act', server: 'S2', what: 'stabilise' },
        { at: 80, do: 'act', server: 'S2', what: 'stabilise' },
      ],
    });

    expect(run.sent('NEIGHBOURS')).toContain('90 S5>S2');
    expect(run.processEvents('findsSuccessor')).toEqual(['90 S2 findsSuccessor']);
  });

  it('stores a value at the next node if the responsible one has crashed', async () => {
    const run = await ring({
      actions: [
        { at: 10, do: 'crash', server: 'S5' },
        { at: 20, do: 'act', server: 'S2', what: 'put 2 later' },
      ],
    });
    expect(run.processEvents('hasStored')).toHaveLength(1);
    expect(nodeOf(run, 6, 1500).keys).toEqual([[2, 'later']]);
  });

  it('lets a node rejoin after a restart with empty state, and resends its keys if they were lost', async () => {
    const run = await ring(
      {
        actions: [
          { at: 10, do: 'crash', server: 'S7' },
          { at: 1000, do: 'act', server: 'S2', what: 'put 5 x' },
          { at: 1100, do: 'restart', server: 'S7' },
          { at: 1240, do: 'cut', from: 'S1', to: 'S7' },
          { at: 1400, do: 'healAll' },
        ],
      },
      4000,
    );
    expect(nodeOf(run, 6, 4000)).toEqual({ successors: [1, 2], predecessor: 5, keys: [[5, 'x']] });
    expect(run.values('keys', 4000)[0]).toEqual([]);
    expect(run.sent('KEYS')).toHaveLength(2);
  });
});

it('finds a key that has to move twice, because two nodes join at the same time', () => {
  expect(simulateRandomChordRing(8594).wrong).toEqual([]);
});
