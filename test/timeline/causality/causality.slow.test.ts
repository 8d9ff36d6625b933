import { describe, expect, test } from 'vitest';
import { randomBits } from '#base/random.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { LogicalClocks } from '#timeline/causality/causality.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { sampleSize } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';

const STEPS = 1200;

const swarmTimeline = (seed: number) => runTimeline(runSwarm(seed).spec, { steps: STEPS });

/** Returns the causal past of every step, using only the causes in the trace and the order of steps on each host. */
function computeCausalPasts(timeline: Timeline): (ReadonlySet<number> | null)[] {
  const past: (Set<number> | null)[] = [];
  const latest = new Map<number, number>();
  timeline.visitEvents(1, timeline.steps, (step, events) => {
    const address = timeline.index.server(step);
    if (address === null) {
      past[step] = null;
      return;
    }
    const before = new Set<number>();
    const causeSteps = events.flatMap((event) => event.causes.map((cause) => cause.step));
    for (const cause of [...causeSteps, latest.get(address) ?? 0]) {
      if (cause === step || !past[cause]) continue;
      before.add(cause);
      for (const earlier of past[cause]) before.add(earlier);
    }
    latest.set(address, step);
    past[step] = before;
  });
  return past;
}

describe('happens-before', () => {
  test('vector clocks agree with the event graph', () => {
    let pairs = 0;
    const seen = { before: 0, after: 0, concurrent: 0, same: 0 };
    for (let seed = 1; pairs < sampleSize(2_000, 10_000); seed++) {
      const timeline = swarmTimeline(seed);
      const past = computeCausalPasts(timeline);
      const clocks = new LogicalClocks(timeline.index, 9);
      for (let position = 0; position < 2500; position++) {
        const a = 1 + (randomBits(seed, 8, 1, 0, position) % timeline.steps);
        const b = position === 0 ? a : 1 + (randomBits(seed, 8, 2, 0, position) % timeline.steps);
        const pastOfA = past[a];
        const pastOfB = past[b];
        const verdict = clocks.compare(a, b);
        if (!pastOfA || !pastOfB) {
          expect(verdict).toBeNull();
          continue;
        }
        const graph = a === b ? 'same' : pastOfB.has(a) ? 'before' : pastOfA.has(b) ? 'after' : 'concurrent';
        expect(verdict, `seed ${seed}, steps ${a} and ${b}`).toBe(graph);
        seen[graph]++;
        pairs++;
        const lamportA = clocks.getTimestamp(a)?.lamport ?? 0;
        const lamportB = clocks.getTimestamp(b)?.lamport ?? 0;
        if (graph === 'before') expect(lamportA).toBeLessThan(lamportB);
      }
    }
    for (const count of Object.values(seen)) expect(count).toBeGreaterThan(0);
  });

  test('a message orders events, and events without communication stay concurrent', () => {
    const timeline = runTimeline(
      { raftlight: 1, seed: 1, servers: 3, network: { latencyMs: [10, 10] } },
      { steps: 40 },
    );
    const { index } = timeline;
    const clocks = new LogicalClocks(index, 9);
    // A candidate's request reaches both other servers, which have not heard from each other yet.
    const [first = 0, second = 0] = Array.from({ length: 40 }, (_, step) => step).filter(
      (step) => index.sendStep(step) !== null,
    );
    const sent = index.sendStep(first) ?? 0;
    expect(index.sendStep(second)).toBe(sent);
    expect(clocks.compare(sent, first)).toBe('before');
    expect(clocks.compare(second, sent)).toBe('after');
    expect(clocks.compare(first, second)).toBe('concurrent');
    const candidate = index.server(sent) ?? 0;
    const other = index.server(second) ?? 0;
    expect(clocks.getTimestamp(first)?.vector.get(candidate)).toBe(clocks.getTimestamp(sent)?.vector.get(candidate));
    expect(clocks.getTimestamp(first)?.vector.get(other)).toBe(0);
  });
});
