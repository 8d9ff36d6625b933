import { describe, expect, it } from 'vitest';
import { readClockAt } from '#engine/simulation/clock.ts';
import { loadProtocol } from '#scenario/protocols.ts';
import type { Scenario } from '#scenario/types.ts';
import { getLogicalClocks } from '#timeline/causality/causality.ts';
import { SimulatedProtocol, simulateProtocol, simulateScenario } from './support.ts';

/** How far the clocks of p1 and p2 are apart at a time. */
function gapMs(run: SimulatedProtocol, ms: number): number {
  const { hosts } = run.timeline.worldAt(run.timeline.index.stepAt(ms * 1000));
  const read = hosts.flatMap(({ clock, state }) =>
    state.kind === 'process' && state.address > 1
      ? [readClockAt(clock, ms * 1000) + Number(state.values['offsetUs'])]
      : [],
  );
  return (Math.max(...read) - Math.min(...read)) / 1000;
}

describe('clocks', () => {
  it('drift apart by 2 % until they are set', async () => {
    const run = await simulateProtocol('clocks-drift', null, 2500);
    expect([gapMs(run, 1000), gapMs(run, 1900), gapMs(run, 2016)]).toEqual([20, 38, 0.02]);
    const often = await simulateProtocol('clocks-drift', 'often', 2500);
    expect([gapMs(often, 1000), gapMs(often, 1900)]).toEqual([20, 17.7]);
  });

  it('can show an earlier time for an effect than for its cause', async () => {
    const run = await simulateProtocol('clocks-drift', null, 2000);
    const read = run.events().flatMap(({ fact }) => (fact.type === 'Did' && fact.deed === 'readsClock' ? [fact] : []));
    expect(read.map(({ event, values }) => `${event} ${String(values['us'])}`)).toEqual(['x 1898800', 'y 1876050']);
    expect(getLogicalClocks(run.timeline).compare(run.stepOf('x'), run.stepOf('y'))).toBe('before');
  });

  it('are not set by an event whose message is called TIME', async () => {
    const events = [{ name: 'x', to: 'S3', message: 'TIME', arrival: 'y' }];
    const actions = [{ at: 0, do: 'act', server: 'S2', what: 'x' }] as const;
    const run = await simulateScenario({ servers: 3, lesson: { protocol: 'drifting-clocks', events }, actions }, 50);

    expect(run.values('offsetUs', 50)).toEqual([0, 0, 0]);
    expect(run.processEvents('readsClock')).toEqual(['0 S2 readsClock', '10 S3 readsClock']);
  });

  it('are set only by S1, even if the timer of another process is fired', async () => {
    const lesson = { protocol: 'drifting-clocks', numbers: { everyMs: 100 } } as const;
    const actions = [{ at: 5, do: 'fireTimer', server: 'S2', timer: 'election' }] as const;
    const run = await simulateScenario({ servers: 3, lesson, actions }, 150);

    expect(run.sent('TIME')).toEqual(['100 S1>S2', '100 S1>S3']);
  });

  it('converge on their average, which one faulty clock skews', async () => {
    const run = await simulateProtocol('averaging-clocks', null, 300);
    expect(run.values('offsetUs', 110)).toEqual([5000, 5000, 5000, 5000]);
    expect(run.values('offsetUs', 300)).toEqual([20_005_000, 20_005_000, 20_005_000, 20_005_000]);
  });
});

describe('a coordinator with a queue', () => {
  it('admits one process at a time, and loses the queue when it crashes', async () => {
    const run = await simulateProtocol('coordinator', null, 400);
    const standings = (ms: number) => run.values('standing', ms).slice(1);
    expect(standings(45)).toEqual(['inside', 'outside', 'outside']);
    expect(standings(70)).toEqual(['inside', 'waiting', 'outside']);
    expect(standings(175)).toEqual(['outside', 'inside', 'waiting']);
    expect(run.values('queue', 175)[0]).toEqual([4]);
    expect(standings(400)).toEqual(['outside', 'outside', 'waiting']);
    expect(run.values('queue', 400)[0]).toEqual([]);
  });

  it('ignores a duplicated RELEASE once the next process holds the lock', async () => {
    const scenario: Scenario = {
      raftlight: 1,
      servers: 4,
      clients: 0,
      network: { latencyMs: 10 },
      lesson: { protocol: 'lock-server' },
      actions: [
        { at: 0, do: 'act', server: 'S4', what: 'enter' },
        { at: 30, do: 'act', server: 'S3', what: 'enter' },
        { at: 40, do: 'act', server: 'S2', what: 'enter' },
        { at: 100, do: 'act', server: 'S4', what: 'leave' },
        { at: 105, do: 'duplicate', message: 'S4>S1#2' },
      ],
    };
    await loadProtocol(scenario);

    const run = new SimulatedProtocol(scenario, 300);
    expect(run.values('standing', 300).slice(1)).toEqual(['waiting', 'inside', 'outside']);
  });
});

describe('a global state', () => {
  it('misses messages in flight unless they are recorded too', async () => {
    const run = await simulateProtocol('global-state', null, 100);
    expect(run.values('recorded', 100)).toEqual([70, 50]);
    expect(run.values('balance', 100)).toEqual([70, 80]);
    const marked = await simulateProtocol('global-state', 'markers', 200);
    expect([marked.values('recorded', 200), marked.values('onTheWay', 200)]).toEqual([
      [70, 50],
      [0, 30],
    ]);
  });
});

describe('replicas', () => {
  it('diverge when a random command is replicated, and agree when the state is', async () => {
    const shipped = await simulateProtocol('state-transfer', null, 60);
    expect(shipped.values('x', 60)).toEqual([9, 9, 9]);
    const drawn = await simulateProtocol('state-transfer', null, 200);
    expect(new Set(drawn.values('x', 200)).size).toBe(3);
    const states = await simulateProtocol('state-transfer', 'state', 200);
    expect(new Set(states.values('x', 200)).size).toBe(1);
  });
});
