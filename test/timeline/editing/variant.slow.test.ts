import { expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { bitsToRange, RandomPurpose, randomBits } from '#base/random.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { DifferenceFinder, findMatchingStep } from '#timeline/editing/comparison.ts';
import { getFirstStepByAction } from '#timeline/editing/edit.ts';
import { findLapsedActions } from '#timeline/editing/lapsed-actions.ts';
import { createVariant, type Variant } from '#timeline/editing/variant.ts';
import { Timeline } from '#timeline/timeline.ts';
import { parseOrThrow } from '../../run-timeline.ts';

const END_US = 700_000;
type Run = Pick<Variant, 'scenario' | 'timeline'>;

function play(json: object): Run {
  const scenario = parseOrThrow({ raftlight: 1, servers: 5, ...json });
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ atUs: END_US });
  return { scenario, timeline };
}

function vary({ scenario, timeline }: Run, changes: Partial<Scenario>): Variant {
  const variant = createVariant(scenario, timeline, (old) => ({ ...old, ...changes }));
  if (!variant.ok) throw new Error(JSON.stringify(variant.error));
  variant.value.timeline.extendTo({ atUs: END_US });
  return variant.value;
}

const hashAtEnd = ({ timeline }: Run): string => stateHash(timeline.worldAt(timeline.index.stepAt(END_US)));
const isIgnored = (timeline: Timeline, step: number): boolean =>
  timeline.eventsOf(step).some(({ fact }) => fact.type === 'ActionIgnored');

function randomActions(seed: number): object[] {
  let nth = 0;
  const pick = (low: number, high: number): number =>
    bitsToRange(randomBits(seed, Object.values(RandomPurpose)[0] as RandomPurpose, 0, 0, nth++), low, high);
  return Array.from({ length: pick(2, 7) }, () => {
    const from = pick(1, 5);
    const server = `S${from}`;
    const to = `S${((from + pick(0, 3)) % 5) + 1}`;
    const actions = [
      { do: 'crash', server },
      { do: 'restart', server },
      { do: 'fireTimer', server, timer: 'election' },
      { do: 'cut', from: server, to },
      { do: 'drop', message: `${server}>${to}#${pick(1, 2)}` },
      { do: 'submit', client: 'C1', command: `set x ${nth}` },
      {
        do: 'partition',
        groups: [
          ['S1', 'S2'],
          ['S3', 'S4', 'S5'],
        ],
      },
    ];
    return { ...(pick(0, 1) === 0 ? { at: pick(0, 600) } : { afterStep: pick(0, 40) }), ...actions[pick(0, 6)] };
  });
}

const UNCHANGED: Partial<Scenario> = { servers: 5, clients: 1, raft: {}, network: {}, broken: [], rules: {} };
const CHANGES: readonly Partial<Scenario>[] = [
  { servers: 3 },
  { servers: 7 },
  { clients: 0 },
  { raft: { preVote: true } },
  { raft: { heartbeatMs: 30 } },
  { network: { latencyMs: [1, 30] } },
  { broken: ['voteTwice'] },
  { rules: { vote: 'true' } },
];

it('keeps or lists every action of 200 random runs, and changing the setting back gives the same state', () => {
  const seen = { leftOut: 0, lapsed: 0, anchored: 0 };
  for (let seed = 0; seed < 200; seed++) {
    const original = play({ seed, actions: randomActions(seed) });
    const variant = vary(original, CHANGES[seed % CHANGES.length] ?? {});
    expect(parseScenario(variant.scenario).ok).toBe(true);
    const lapsed = runToCompletion(findLapsedActions(original.timeline, variant.timeline)).map(({ action }) => action);
    const steps = getFirstStepByAction(variant.timeline);
    // With another number of servers, a partition is replaced by one of that size.
    const isReplaced = (action: ClusterAction): boolean => action.do === 'partition' && variant.scenario.servers !== 5;
    for (const { action } of original.timeline.spec.actions) {
      const isKept = variant.timeline.spec.actions.some((placed) => placed.action === action);
      expect(variant.leftOut.includes(action), `seed ${seed}`).toBe(!isKept && !isReplaced(action));
    }
    for (const { action, step } of original.timeline.appliedActions) {
      const atUs = original.timeline.index.atUs(step);
      if (variant.leftOut.includes(action) || isReplaced(action) || atUs >= END_US) continue;
      const own = steps.get(action) ?? Number.NaN;
      const shiftUs = variant.timeline.index.atUs(own) - atUs;
      expect([0, 1], `seed ${seed}`).toContain(shiftUs);
      seen.anchored += shiftUs;
      if (isIgnored(variant.timeline, own) && !isIgnored(original.timeline, step)) expect(lapsed).toContain(action);
    }
    seen.leftOut += variant.leftOut.length;
    seen.lapsed += lapsed.length;
    expect(hashAtEnd(vary(variant, UNCHANGED)), `seed ${seed}`).toBe(hashAtEnd(original));
  }
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(0);
});

it.each([{ at: 300 }, { afterStep: 30 }])('applies a partition to the servers that remain: %o', (place) => {
  const original = play({ actions: [{ ...place, do: 'partition', groups: [['S1', 'S2'], ['S3', 'S4'], ['S5']] }] });
  const smaller = vary(original, { servers: 3 });
  expect(smaller.leftOut).toEqual([]);
  expect(smaller.timeline.appliedActions).toMatchObject([{ action: { groups: [[1, 2], [3]] } }]);

  const [before = 0, after = 0] = [original, smaller].map(({ timeline }) =>
    timeline.index.atUs(timeline.appliedActions[0]?.step ?? 0),
  );
  expect([0, 1]).toContain(after - before);
  expect(hashAtEnd(vary(smaller, { servers: 5 }))).toBe(hashAtEnd(original));
  expect(vary(original, { servers: 2 }).leftOut).toMatchObject([{ do: 'partition' }]);
});

it('puts new servers on the largest side of a partition', () => {
  const original = play({
    actions: [
      {
        at: 300,
        do: 'partition',
        groups: [
          ['S3', 'S4', 'S5'],
          ['S1', 'S2'],
        ],
      },
    ],
  });
  const larger = vary(original, { servers: 7 });

  expect(larger).toMatchObject({ leftOut: [], hasWidenedPartition: true });
  expect(larger.timeline.appliedActions).toMatchObject([
    {
      action: {
        groups: [
          [3, 4, 5, 6, 7],
          [1, 2],
        ],
      },
    },
  ]);
  expect(hashAtEnd(vary(larger, { servers: 5 }))).toBe(hashAtEnd(original));
});

it('lists an action whose event does not come', () => {
  const original = play({ actions: [{ when: { type: 'VoteDecided' }, do: 'crash', server: 'S1' }] });
  const { timeline } = vary(original, { network: { lossPercent: 100 } });
  expect(runToCompletion(findLapsedActions(original.timeline, timeline))).toMatchObject([
    { action: { do: 'crash' }, instead: { lacks: 'event' } },
  ]);
});

it('refuses settings that are invalid in themselves', () => {
  const { scenario, timeline } = play({ configuration: ['S1', 'S5'] });
  expect(createVariant(scenario, timeline, (old) => ({ ...old, servers: 3 }))).toMatchObject({
    error: [{ path: 'configuration[1]' }],
  });
});

function findDifference(a: Run, b: Run) {
  const finder = new DifferenceFinder(a.timeline, b.timeline);
  while (finder.advance(7));
  return finder.found;
}

it('finds no difference where a changed rule never matters, although an action is placed by step', () => {
  const original = play({ actions: [{ afterStep: 30, do: 'crash', server: 'S2' }] });
  expect(findDifference(original, vary(original, { broken: ['commitOldTerm'] }))).toBeNull();
});

it('finds the step in which one run acts, and pairs the steps before it', () => {
  const quiet = play({});
  const crashing = play({ actions: [{ afterStep: 30, do: 'crash', server: 'S2' }] });
  const atUs = quiet.timeline.index.atUs(30);
  expect(findDifference(quiet, crashing)).toMatchObject({ step: 31, atUs });
  expect(findMatchingStep(crashing.timeline, 30, atUs, quiet.timeline)).toBe(30);
  expect(findMatchingStep(crashing.timeline, 31, atUs, quiet.timeline)).toBe(30);
});
