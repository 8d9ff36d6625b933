import { describe, expect, it } from 'vitest';
import { loadProtocol } from '#scenario/protocols.ts';
import type { Scenario } from '#scenario/types.ts';
import { SimulatedProtocol, simulateProtocol } from './support.ts';

describe('bully', () => {
  it('asks, answers and wins as in the lecture', async () => {
    const run = await simulateProtocol('bully', null, 290);
    expect(run.sent('ELECTION')).toEqual(['20 S5>S6', '20 S5>S7', '20 S5>S8', '35 S6>S7', '35 S6>S8', '35 S7>S8']);
    expect(run.sent('OK')).toEqual(['35 S6>S5', '35 S7>S5', '50 S7>S6']);
    expect(run.leaders(60)).toEqual([]);
    expect(run.processEvents('leads')).toEqual(['95 S7 leads']);
    expect(run.values('coordinator', 290).slice(0, 7)).toEqual([7, 7, 7, 7, 7, 7, 7]);
  });

  it('lets the highest process take over when it restarts, although another is coordinator', async () => {
    const run = await simulateProtocol('bully', null, 500);
    expect(run.processEvents('leads')).toEqual(['95 S7 leads', '300 S8 leads']);
    expect(run.values('coordinator', 500)).toEqual([8, 8, 8, 8, 8, 8, 8, 8]);
    expect(run.leaders(500)).toEqual([8]);
  });

  it('has two coordinators during a partition, and keeps both after it heals', async () => {
    const run = await simulateProtocol('split-brain', null, 800);
    expect(run.leaders(15)).toEqual([5]);
    expect(run.leaders(250)).toEqual([2, 5]);
    expect(run.values('coordinator', 250)).toEqual([2, 2, 5, 5, 5]);
    expect(run.leaders(800)).toEqual([2, 5]);
  });

  it('holds another election after a further crash', async () => {
    const run = await simulateProtocol('bully', null, 200);
    const { timeline } = run;
    const { steps } = timeline;
    const place = { afterStep: steps };
    const branch = timeline.branch(steps, [
      { place, action: { do: 'crash', server: 7 } },
      { place, action: { do: 'tell', address: 1, order: { type: 'Act', what: 'notice', to: null } } },
    ]);
    branch.extendTo({ atUs: 600_000 });
    const { hosts } = branch.worldAt(branch.steps);
    const leaders = hosts.filter(({ up, state }) => up && state.kind === 'process' && state.leads);
    // The scheduled restart of the highest process is not part of the branch.
    expect(leaders.map(({ address }) => address)).toEqual([6]);
  });
});

describe('ring', () => {
  it('passes both lists around the ring and elects one coordinator', async () => {
    const run = await simulateProtocol('ring', null, 1000);
    const lists = run.events().flatMap(({ fact, server }) => {
      if (fact.type !== 'Did' || (fact.deed !== 'startsList' && fact.deed !== 'passesOn')) return [];
      return [`S${server} ${String(fact.values['list'])}`];
    });
    const from = (head: number) => lists.filter((text) => text.split(' ')[1]?.startsWith(String(head)));
    expect(from(3).slice(0, 3)).toEqual(['S3 3', 'S4 3,4', 'S5 3,4,5']);
    expect(from(6).slice(0, 3)).toEqual(['S6 6', 'S7 6,7', 'S1 6,7,1']);
    expect(run.processEvents('namesWinner')).toEqual(['185 S3 namesWinner', '185 S6 namesWinner']);
    expect(run.values('coordinator', 1000)).toEqual([7, 7, 7, 7, 7, 7, 7, 8]);
    expect(run.leaders(1000)).toEqual([7]);
  });

  async function simulateRing(actions: NonNullable<Scenario['actions']>, patienceMs = 60): Promise<SimulatedProtocol> {
    const lesson = { protocol: 'ring', numbers: { patienceMs } } as const;
    await loadProtocol({ lesson });
    return new SimulatedProtocol(
      { raftlight: 1, servers: 4, clients: 0, network: { latencyMs: 10 }, lesson, actions },
      1000,
    );
  }

  it('elects the highest of the other processes if the starter crashes before its list is back', async () => {
    const run = await simulateRing([
      { at: 0, do: 'act', server: 'S4', what: 'notice' },
      { at: 15, do: 'crash', server: 'S4' },
    ]);
    expect(run.values('coordinator', 1000).slice(0, 3)).toEqual([3, 3, 3]);
    expect(run.timeline.nextAtUs).toBe(Infinity);
  });

  it('stops forwarding the result if the starter crashes after announcing it', async () => {
    const run = await simulateRing([
      { at: 0, do: 'act', server: 'S2', what: 'notice' },
      { at: 45, do: 'crash', server: 'S2' },
    ]);
    expect(run.sent('COORDINATOR')).toEqual(['40 S2>S3', '50 S3>S4', '60 S4>S1', '70 S1>S2']);
    expect(run.leaders(1000)).toEqual([4]);
  });

  it.each([0, 15])('comes to rest if every acknowledgement is later than a timeout of %i ms', async (patienceMs) => {
    const run = await simulateRing([{ at: 0, do: 'act', server: 'S1', what: 'notice' }], patienceMs);
    expect(run.timeline.nextAtUs).toBe(Infinity);
  });
});
