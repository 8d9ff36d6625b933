import { assert, describe, expect, it } from 'vitest';
import { createEngine, openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterSpec, TraceEvent, World } from '#engine/cluster/types.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { StepMark } from '#timeline/step-index.ts';
import { CHECKPOINT_INTERVAL_STEPS, Timeline } from '#timeline/timeline.ts';
import { haveSameInternalState } from '../engine/cluster/internal-hash.ts';
import { sampleSize } from '../level.ts';
import { runTimeline } from '../run-timeline.ts';

const SPECS: readonly ClusterSpec[] = [5, 4, 11, 27].map((seed) => runSwarm(seed).spec);
const STEPS = sampleSize(500, 1500);

/** Returns the world after every step, simulated without a timeline. */
function simulateDirectly(spec: ClusterSpec, steps: number): World[] {
  const run = openClusterRun(spec);
  const worlds = [run.world()];
  while (worlds.length <= steps && run.advance()) worlds.push(run.world());
  return worlds;
}

function expectSame(world: World, other: World | undefined): void {
  assert(other !== undefined);
  expect(haveSameInternalState(world, other), `the worlds at step ${world.step} are the same`).toBe(true);
}

const run = (spec: ClusterSpec, steps = STEPS) => runTimeline(spec, { steps });

describe('a run with too much in flight', () => {
  const scenario: Scenario = { raftlight: 1, servers: 9, raft: { heartbeatMs: 0.001 }, network: { latencyMs: 5000 } };
  const crowded = Timeline.of(scenarioToSpec(scenario));
  crowded.extendTo({ steps: 50_000 });

  it('stops growing, and every step of it can still be viewed', () => {
    expect(crowded.isFull).toBe(true);
    const { queue } = crowded.worldAt(crowded.steps);
    expect(queue.length).toBeGreaterThan(10_000);
    expect(queue.length).toBeLessThan(12_000);
    const expected = simulateDirectly(scenarioToSpec(scenario), crowded.steps);
    for (const step of [0, 175, 176, 177, 600, crowded.steps]) expectSame(crowded.worldAt(step), expected[step]);
  });

  it('continues when less is in flight', () => {
    const fewer = crowded.branch(crowded.steps, [
      {
        place: { afterStep: crowded.steps },
        action: { do: 'partition', groups: [[1], [2], [3], [4], [5, 6, 7, 8, 9]] },
      },
    ]);
    fewer.extendTo({ steps: crowded.steps + 500 });
    expect(fewer.steps).toBe(crowded.steps + 500);
    expect(fewer.isFull).toBe(false);
  });
});

describe('seeking', () => {
  it.each(SPECS)('returns the same world at every step as an uninterrupted run', (spec) => {
    const expected = simulateDirectly(spec, STEPS);
    const timeline = run(spec);
    expect(timeline.steps).toBe(expected.length - 1);
    let step = 0;
    for (let index = 0; index < sampleSize(40, 300); index++) {
      step = (step * 31 + index * 17 + 7) % expected.length;
      expectSame(timeline.worldAt(step), expected[step]);
    }
    for (let near = 0; near < expected.length; near += CHECKPOINT_INTERVAL_STEPS) {
      for (const around of [near - 1, near, near + 1].filter((other) => other >= 0 && other < expected.length)) {
        expectSame(timeline.worldAt(around), expected[around]);
      }
    }
  });

  it('returns the same world object for the same step', () => {
    const timeline = run(SPECS[0] as ClusterSpec, 300);
    const world = timeline.worldAt(250);
    timeline.eventsOf(200);
    expect(timeline.worldAt(250)).toBe(world);
  });

  it('produces the same run whether it grows in one call, in time slices or step by step', () => {
    const spec = SPECS[1] as ClusterSpec;
    const whole = run(spec, 600);
    const slices = Timeline.of(spec);
    for (let atUs = 0; slices.steps < 600; atUs += 7_003) slices.extendTo({ atUs, steps: 600 });
    const single = Timeline.of(spec);
    while (single.steps < 600) single.extendTo({ maxSteps: 1 });
    for (const other of [slices, single]) {
      expectSame(other.worldAt(600), whole.worldAt(600));
    }
  });
});

describe('growing', () => {
  it('needs a limit, as a run has no end of its own', () => {
    const timeline = Timeline.of(SPECS[0] as ClusterSpec);
    // @ts-expect-error: at least one limit is named
    expect(() => timeline.extendTo({})).toThrow('a run grows to a limit');
    expect(() => timeline.extendTo({ atUs: Infinity })).toThrow('a run grows to a limit');
    expect(() => timeline.extendTo({ steps: Number.NaN })).toThrow('a run grows to a limit');
    expect(timeline.extendTo({ atUs: Infinity, maxSteps: 3 })).toBe(3);
    expect(timeline.steps).toBe(3);
  });
});

describe('the index', () => {
  it('knows when every step happened and finds the step at a time', () => {
    const timeline = run(SPECS[0] as ClusterSpec);
    for (let step = 1; step <= timeline.steps; step += 13) {
      const atUs = timeline.index.atUs(step);
      expect(timeline.worldAt(step).nowUs).toBe(atUs);
      const found = timeline.index.stepAt(atUs);
      expect(found).toBeGreaterThanOrEqual(step);
      expect(timeline.index.atUs(found)).toBe(atUs);
      expect(timeline.index.stepAt(atUs - 1)).toBeLessThan(step);
    }
  });

  it('jumps to the steps that match the explained events, in both directions', () => {
    // A candidate that starts another election makes a new decision, but its role does not change.
    const timeline = run(SPECS[2] as ClusterSpec, 800);
    const steps: number[] = [];
    for (let step = 1; step <= timeline.steps; step++) {
      if (timeline.eventsOf(step).some(({ fact }) => fact.type === 'RoleChanged' && fact.from !== fact.to))
        steps.push(step);
    }
    const found: number[] = [];
    for (let at = timeline.nearest(0, ['roleChanged'], 1); at !== null; at = timeline.nearest(at, ['roleChanged'], 1)) {
      found.push(at);
    }
    // A crash also ends a role, without a decision of its own.
    const crashes = found.filter((step) => (timeline.index.marks(step) & StepMark.upOrDown) !== 0);
    expect(found.filter((step) => !crashes.includes(step))).toEqual(steps.filter((step) => !crashes.includes(step)));
    expect(timeline.nearest(timeline.steps + 1, ['roleChanged'], -1)).toBe(found[found.length - 1]);
  });
});

describe('explained events', () => {
  const eventsByTrace = (spec: ClusterSpec, steps: number): TraceEvent[][] => {
    const run = createEngine(spec).open(null, true);
    const all = [[...run.events]];
    while (all.length <= steps && run.advance()) all.push([...run.events]);
    return all;
  };

  it.each(SPECS)('equal those of a run with explanations enabled from the start, causes included', (spec) => {
    const expected = eventsByTrace(spec, 500);
    const timeline = run(spec, 500);
    for (let step = timeline.steps; step >= 1; step -= 7) {
      const events = timeline.eventsOf(step);
      const wanted = expected[step] ?? [];
      expect(events.map((event) => event.fact.type)).toEqual(wanted.map((event) => event.fact.type));
      const causes = (list: readonly TraceEvent[]) =>
        list.map(({ causes }) => causes.map(({ step: at, i }) => [at, i]));
      expect(causes(events)).toEqual(causes(wanted));
    }
  });

  it('are the same when visited in one pass, also across a branch', () => {
    const timeline = run(SPECS[2] as ClusterSpec, 300).branch(250, [
      { place: { afterStep: 250 }, action: { do: 'crash', server: 1 } },
    ]);
    timeline.extendTo({ steps: 400 });
    const visited: string[][] = [];
    timeline.visitEvents(0, 400, (step, events) => {
      visited[step] = events.map((event) => event.fact.type);
    });
    for (let step = 0; step <= timeline.steps; step++) {
      expect(visited[step]).toEqual(timeline.eventsOf(step).map((event) => event.fact.type));
    }
  });

  it('have causes that exist and came before', () => {
    const timeline = run(SPECS[3] as ClusterSpec, 500);
    for (let step = 1; step <= timeline.steps; step++) {
      for (const event of timeline.eventsOf(step)) {
        for (const cause of event.causes) {
          const earlier = cause.step < event.step || (cause.step === event.step && cause.i < event.i);
          expect(earlier).toBe(true);
          expect(timeline.eventsOf(cause.step)[cause.i]).toBeDefined();
        }
      }
    }
  });
});

describe('branches', () => {
  const base = { ...(SPECS[0] as ClusterSpec), actions: [] };

  it('share the past and leave the parent unchanged', () => {
    const parent = run(base, 600);
    const worlds = simulateDirectly(base, 600);
    const branch = parent.branch(300, [{ place: { afterStep: 300 }, action: { do: 'crash', server: 1 } }]);
    branch.extendTo({ steps: 600 });
    expect(branch.eventsOf(301)[0]?.fact.type).toBe('Crashed');
    for (const step of [0, 1, 150, 191, 192, 193, 299, 300]) {
      expectSame(branch.worldAt(step), parent.worldAt(step));
    }
    for (const step of [301, 450, 600]) expectSame(parent.worldAt(step), worlds[step]);
  });

  it('equal a run of their own action list from the start', () => {
    let timeline = run(base, 400);
    const moves = [
      [120, { do: 'crash', server: 2 }],
      [260, { do: 'restart', server: 2 }],
    ] as const;
    for (const [step, action] of moves) {
      timeline = timeline.branch(step, [{ place: { afterStep: step }, action }]);
      timeline.extendTo({ steps: 400 });
    }
    const fresh = run(timeline.spec, 400);
    for (const step of [119, 120, 121, 122, 192, 260, 261, 262, 400]) {
      expectSame(timeline.worldAt(step), fresh.worldAt(step));
    }
  });

  it('drop actions that were scheduled for later', () => {
    const later = { place: { atUs: 10_000_000 }, action: { do: 'crash', server: 1 } } as const;
    const timeline = Timeline.of({ ...base, actions: [later] });
    timeline.extendTo({ steps: 50 });
    const branch = timeline.branch(50, [{ place: { afterStep: 50 }, action: { do: 'crash', server: 2 } }]);
    expect(branch.spec.actions.map(({ action }) => action)).toEqual([{ do: 'crash', server: 2 }]);
  });
});

describe('violations', () => {
  it('are stored with their step, and an earlier branch does not have them', () => {
    // In this seed a server votes twice within 1,000 steps.
    const broken = run(runSwarm(21, (plain) => ({ ...plain, broken: ['voteTwice'] })).spec, 1024);
    const first = broken.violations[0];
    // A second vote in a term is noticed at once, before it can lead to two leaders.
    expect(first?.invariant).toBe('termsAndVotes');
    const step = first?.step ?? 0;
    expect(broken.index.marks(step) & StepMark.violation).toBe(StepMark.violation);
    expect(broken.branch(step - 1, []).violations).toEqual([]);
    const same = broken.branch(step, []);
    expect(same.violations).toEqual(broken.violations.filter((violation) => violation.step <= step));
  });

  it('are found again by a branch that takes the same steps', () => {
    const { spec } = runSwarm(5, (plain) => ({ ...plain, broken: ['voteTwice'] }));
    const timeline = run(spec, 3000);
    const without = { ...timeline.spec, actions: [] };
    const plain = run(without, 3000);
    const again = plain.branch(1000, []);
    again.extendTo({ steps: 3000 });
    expect(again.violations).toEqual(plain.violations);
  });
});

describe('an entry that is actually committed', () => {
  it('stays committed when every server has forgotten that in a crash', () => {
    const spec = scenarioToSpec({
      raftlight: 1,
      seed: 10,
      servers: 3,
      actions: [
        { at: 600, do: 'submit', client: 'C1', command: 'set x 3' },
        ...[1, 2, 3].map((id) => ({ at: 900, do: 'crash', server: `S${id}` }) as const),
        ...[1, 2, 3].map((id) => ({ at: 901, do: 'restart', server: `S${id}` }) as const),
      ],
    });
    const timeline = Timeline.of(spec);
    timeline.extendTo({ atUs: 901_000 });
    const forgotten = timeline
      .worldAt(timeline.steps)
      .hosts.every(({ state }) => state.kind !== 'server' || state.raft.commitIndex === 0);
    expect(forgotten).toBe(true);
    expect(timeline.commitments.at(timeline.steps)?.index).toBe(1);
    expect(timeline.commitments.at(0)).toBeNull();
    const first = timeline.nearest(0, ['committed'], 1) ?? 0;
    expect(timeline.commitments.at(first - 1)).toBeNull();
    expect(timeline.commitments.at(first)?.step).toBe(first);
    expect(timeline.branch(first - 1, []).commitments.at(first - 1)).toBeNull();
  });
});
