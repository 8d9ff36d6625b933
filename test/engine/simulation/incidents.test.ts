import { describe, expect, test } from 'vitest';
import type { Fact, World } from '#engine/cluster/types.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import type { Server } from '#raft/server.ts';
import { parseScenario } from '#scenario/parse.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../../run-timeline.ts';

/** Actions with a lasting effect: disks, clocks, switches, the leader placeholder, and a steady load. */

function simulateUntil(ms: number, actions: readonly object[], members: object = {}): Timeline {
  const s1First = { scriptMs: { S1: [150] } };
  return runTimeline({ raftlight: 1, servers: 3, timers: s1First, ...members, actions }, { atUs: ms * 1000 });
}

const lastWorld = (timeline: Timeline): World => timeline.worldAt(timeline.steps);

function server(timeline: Timeline, id: number): Server {
  const { state } = lastWorld(timeline).hosts[id - 1] ?? {};
  if (state?.kind !== 'server') throw new Error(`there is no server ${id}`);
  return state.raft;
}

function factsOf<T extends Fact['type']>(timeline: Timeline, type: T): number[] {
  const times: number[] = [];
  timeline.visitEvents(0, timeline.steps, (_, events) => {
    for (const { fact, atUs } of events) if (fact.type === type) times.push(atUs);
  });
  return times;
}

const submit = { do: 'submit', client: 'C1', command: 'add x 1' };

describe('a disk that hangs', () => {
  const hangs = { at: 300, do: 'setDisk', server: 'S2', hangs: true };
  const alone = [hangs, { ...hangs, server: 'S3' }, { at: 400, ...submit }];

  test('blocks entries from being stored, and processes its backlog when it recovers', () => {
    const stuck = simulateUntil(1000, alone);
    expect([server(stuck, 1).commitIndex, lastWorld(stuck).hosts[1]?.writes.length]).toEqual([0, 1]);
    const mended = simulateUntil(1200, [...alone, { at: 1000, do: 'setDisk', server: 'S2' }]);
    expect([server(mended, 1).commitIndex, lastWorld(mended).hosts[1]?.writes.length]).toEqual([1, 0]);
  });

  test('is part of the run’s state only while it hangs', () => {
    const before = simulateUntil(299, alone);
    const during = simulateUntil(301, alone);
    expect([before, during].map((run) => lastWorld(run).hosts[1]?.diskSpeed)).toEqual([null, 'hangs']);
  });

  test('a slow disk uses the new write time, and a pending write finishes sooner once it is repaired', () => {
    const slow = { at: 300, do: 'setDisk', server: 'S2', writeMs: 5000 };
    const other = { at: 300, do: 'crash', server: 'S3' };
    expect(server(simulateUntil(3000, [slow, other, { at: 400, ...submit }]), 1).commitIndex).toBe(0);
    const mended = [slow, other, { at: 400, ...submit }, { at: 500, do: 'setDisk', server: 'S2', writeMs: 10 }];
    expect(server(simulateUntil(560, mended), 1).commitIndex).toBe(1);
  });
});

test('a clock jump changes the local time but not when timers fire', () => {
  const jump = { at: 300, do: 'setClock', server: 'S1', jumpMs: -5000 };
  const plain = simulateUntil(1000, []);
  const jumped = simulateUntil(1000, [jump]);
  const stops = (timeline: Timeline): number => factsOf(timeline, 'TimerFired').length;
  expect(stops(jumped)).toBe(stops(plain));
  expect(lastWorld(jumped).hosts[0]?.clock).toEqual({ ratePpm: 1_000_000, sinceUs: 300_000, localUs: -4_700_000 });
});

describe('the leader as the target of an action', () => {
  test('resolves to the leader at that moment', () => {
    const timeline = simulateUntil(1500, [
      { at: 500, do: 'crash', server: 'leader' },
      { at: 1500, do: 'crash', server: 'leader' },
    ]);
    const crashed = lastWorld(timeline).hosts.filter(({ up }) => !up);
    expect([factsOf(timeline, 'Crashed').length, crashed.length, crashed[0]?.address]).toEqual([2, 2, 1]);
  });

  test('can be cut off from all others, whoever it is', () => {
    const groups = [['leader'], ['S1', 'S2', 'S3']];
    const { links, hosts } = lastWorld(simulateUntil(500, [{ at: 400, do: 'partition', groups }]));
    const cut = links.flatMap((link, place) => (link.cut ? [place] : []));
    expect(cut.map((place) => [Math.floor(place / hosts.length) + 1, (place % hosts.length) + 1])).toEqual([
      [1, 2],
      [1, 3],
      [2, 1],
      [3, 1],
    ]);
  });

  test('does nothing while no server leads', () => {
    expect(factsOf(simulateUntil(120, [{ at: 100, do: 'crash', server: 'leader' }]), 'ActionIgnored')).toEqual([
      100_000,
    ]);
  });
});

test('a switch enabled mid-run makes the isolated leader step down', () => {
  const cut = { at: 400, do: 'partition', groups: [['S1'], ['S2', 'S3']] };
  const set = { at: 1000, do: 'setSwitches', server: 'S1', checkQuorum: true };
  expect(server(simulateUntil(3000, [cut]), 1).role).toBe('leader');
  expect(server(simulateUntil(3000, [cut, set]), 1).role).not.toBe('leader');
  // The switch is part of the server's settings, which survive a crash.
  const crash = [
    { at: 1100, do: 'crash', server: 'S1' },
    { at: 1200, do: 'restart', server: 'S1' },
  ];
  expect(lastWorld(simulateUntil(1300, [cut, set, ...crash])).hosts[0]?.switches).toEqual({ checkQuorum: true });
});

describe('a repeated action', () => {
  const load = { at: 1000, every: 20, until: 2000, ...submit };

  test('runs at each of its times, the last one included', () => {
    const timeline = simulateUntil(2500, [load]);
    expect(factsOf(timeline, 'OrderGiven')).toEqual(Array.from({ length: 51 }, (_, n) => 1_000_000 + n * 20_000));
    expect(server(timeline, 1).commitIndex).toBe(51);
  });

  test('continues after a user action in between, and is stored as one action', () => {
    const timeline = simulateUntil(1500, [load]);
    const step = timeline.index.stepAt(1_500_000);
    const branch = timeline.branch(step, [{ place: { afterStep: step }, action: { do: 'crash', server: 3 } }]);
    branch.extendTo({ atUs: 2_500_000 });
    expect(factsOf(branch, 'OrderGiven').length).toBe(51);
    const scenario = toScenarioWithActions({ raftlight: 1, servers: 3 }, branch);
    expect(scenario.actions?.map((action) => action.do)).toEqual(['submit', 'crash']);
  });

  test('reports what is missing', () => {
    const actions = [
      { at: 1, every: 5, ...submit },
      { at: 10, every: 5, until: 5, ...submit },
      { at: 0, every: 0.001, until: 5000, ...submit },
    ];
    const parsed = parseScenario({ raftlight: 1, servers: 1, actions });
    expect(parsed.ok ? [] : parsed.error.map(({ path }) => path)).toEqual([
      'actions[0]',
      'actions[1].until',
      'actions[2].every',
    ]);
  });
});
