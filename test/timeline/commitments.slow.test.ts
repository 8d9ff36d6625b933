import { expect, it } from 'vitest';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { sampleSize } from '../level.ts';
import { runCliInMemory } from '../package/cli/memory-io.ts';
import { runTimeline } from '../run-timeline.ts';
import { loadScene } from '../scenes/support.ts';

const inFact = (timeline: Timeline, step = timeline.steps) =>
  timeline.commitments.getActualCommitPoint(timeline.spec, timeline.worldAt(step));

/** The entry is on all disks at 220 ms, and S1 would have learnt that at 230 ms. */
const leaderCrashes = {
  servers: 3,
  network: { latencyMs: 10 },
  timers: { scriptMs: { S1: [100] } },
  actions: [
    { at: 200, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' },
    { at: 225, do: 'crash', server: 'S1' },
  ],
};
const until = (ms: number, more = {}) => runTimeline({ raftlight: 1, ...leaderCrashes, ...more }, { atUs: ms * 1000 });

it('an entry that a majority stores in its term is committed, although its leader crashes before it knows', () => {
  expect([215, 222, 228, 2000].map((ms) => inFact(until(ms))?.index ?? 0)).toEqual([0, 1, 1, 1]);
  const later = until(2000);
  expect([later.commitments.at(later.steps), later.termChanges.at(-1)?.term]).toEqual([null, 2]);
});

it('and `why` reports that', async () => {
  const { output } = await runCliInMemory('why a.json --at 2s --about 1', { 'a.json': leaderCrashes });
  expect(output).toMatchSnapshot();
});

it('but not where a broken rule could still lose it', () => {
  expect(inFact(until(228, { broken: ['longerLogWins'] }))).toBeNull();
});

it('copies that a later leader makes do not count: the entry of the old-term trap is never committed', async () => {
  const timeline = runTimeline(scenarioToSpec(await loadScene('old-term-trap', null)), { steps: 200 });
  const terms = Array.from({ length: timeline.steps }, (_, step) => inFact(timeline, step)).map((found) =>
    found !== null && found.index >= 2 ? found.log.termAt(2) : null,
  );
  expect(terms).not.toContain(2);
});

it('in random runs, every later leader has the entries reported as committed before any server knew it', () => {
  let early = 0;
  for (let seed = 1; seed <= sampleSize(6, 75); seed++) {
    const { spec, faultySteps } = runSwarm(seed);
    const timeline = runTimeline(spec, { steps: faultySteps });
    const promised = new Map<number, number>();
    timeline.visitRuns(1, faultySteps, (run): undefined => {
      const { before, after } = run.record;
      if (before?.disk === after?.disk || after?.state.kind !== 'server') return;
      const found = timeline.commitments.getActualCommitPoint(spec, run.world());
      if (found !== null && found !== timeline.commitments.at(run.step)) {
        promised.set(found.index, found.log.termAt(found.index) ?? 0);
      }
      const { role, currentTerm, log } = after.state.raft;
      const binding = [...promised].filter(
        ([index, term]) => role === 'leader' && currentTerm > term && index >= log.baseIndex,
      );
      expect(
        binding.filter(([index, term]) => log.termAt(index) !== term),
        `seed ${seed}`,
      ).toEqual([]);
    });
    early += promised.size;
  }
  expect(early).toBeGreaterThan(20);
});
