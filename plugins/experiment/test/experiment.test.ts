import { expect, it } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { atLevel } from '../../../test/level.ts';
import { advanceUntilNewLeader } from '../src/model/elections.ts';
import {
  type Experiment,
  getExperimentRunScenario,
  listSettingCombinations,
  measureRuns,
  type SettingCombination,
} from '../src/model/experiment.ts';
import { DISSERTATION_FIGURES } from '../src/model/figures.ts';
import { EXPERIMENT_MEASURE_NAMES } from '../src/model/measures.ts';
import { computeMeasurementStatistics, formatResultsAsCsv, quantile } from '../src/model/results.ts';
import { NETWORK_PRESETS, parseSettingValues } from '../src/model/settings.ts';
import {
  createElectionTimeoutExperiment,
  type ElectionTimeoutAdvice,
  recommendElectionTimeout,
} from '../src/model/timeout-advice.ts';
import { createSpecWithTimeouts, simulateLeaderCrashes } from './long-run.ts';

const base: Experiment = { scenario: defaultScenario, measure: 'newLeader', vary: [], runs: 20 };

function ready(experiment: Experiment): readonly SettingCombination[] {
  const combinations = listSettingCombinations(experiment);
  if (!combinations.ok) throw new Error(JSON.stringify(combinations.error));
  return combinations.value;
}

function only(experiment: Experiment): SettingCombination {
  const [combination] = ready(experiment);
  if (combination === undefined) throw new Error('an experiment has at least one combination');
  return combination;
}

it.each(EXPERIMENT_MEASURE_NAMES)('gives the same numbers for %s however the runs are distributed', (measure) => {
  const combination = only(base);
  const together = measureRuns(combination, measure, 0, 6);
  expect([...measureRuns(combination, measure, 0, 4), ...measureRuns(combination, measure, 4, 2)]).toEqual([
    ...together,
  ]);
  expect(together.every((number) => number >= 0 && number < Infinity)).toBe(true);
});

it('shows a run as it was measured', () => {
  const combination = only(base);
  const [measured] = measureRuns(combination, 'newLeader', 7, 1);
  const { scenario, atUs } = getExperimentRunScenario(combination, 'newLeader', 7);
  const spec = scenarioToSpec(scenario);
  const run = openClusterRun(spec);
  const first = advanceUntilNewLeader(run, 0, spec);
  while (run.advance(atUs));
  advanceUntilNewLeader(run, first?.term ?? 0, spec);
  expect((run.nowUs - atUs) / 1000).toBe(measured);
});

it.each([0, 1, 2])(
  'elects leaders across a continent as fast as the dissertation reports, %i of 5 crashed',
  (crashed) => {
    const { experiment, published } = DISSERTATION_FIGURES['9.9'];
    const combination = ready(experiment)[crashed] as SettingCombination;
    const times = measureRuns(combination, experiment.measure, 0, 1000).sort();
    for (const { x, y } of published[crashed] ?? []) {
      // The tail of a curve is based on too few runs to compare.
      if (y <= 0.6) expect(Math.abs(quantile(times, y) - x) / x).toBeLessThan(0.03);
    }
  },
);

it.runIf(atLevel('release')).each(['9.8a', '9.8b'] as const)(
  'elects leaders as fast as the servers of figure %s did',
  (name) => {
    const { experiment, published } = DISSERTATION_FIGURES[name];
    for (const [place, combination] of ready(experiment).entries()) {
      // With equal timeouts, the result depends on small delays inside a server.
      if (combination.values[0] === 150 && name === '9.8a') continue;
      const times = measureRuns(combination, experiment.measure, 0, 500).sort();
      const curve = (published[place] ?? []).filter(({ y }) => y <= 0.9);
      const apart = curve.map(({ x, y }) => Math.abs(quantile(times, y) / x - 1));
      expect(computeMeasurementStatistics(Float64Array.from(apart)).mean).toBeLessThan(0.15);
    }
  },
);

it('measures a longer time until all servers hear from a leader than until it is elected', () => {
  const combination = only({ ...base, scenario: { ...defaultScenario, network: { latencyMs: 20 } } });
  const [leads, heard] = (['newLeader', 'newLeaderHeard'] as const).map((measure) =>
    measureRuns(combination, measure, 0, 5),
  );
  expect(heard).toEqual(leads?.map((ms) => ms + 20));
});

function adviceFor(scenario: Scenario): ElectionTimeoutAdvice {
  const experiment = { ...createElectionTimeoutExperiment(scenario), runs: 10 };
  const summaries = ready(experiment).map((combination) =>
    computeMeasurementStatistics(measureRuns(combination, experiment.measure, 0, experiment.runs)),
  );
  const advice = recommendElectionTimeout(experiment, summaries);
  if (advice === null) throw new Error('expected a recommendation');
  return advice;
}

it('recommends a timeout one step above the failure threshold, for data centres that are 40 ms apart', () => {
  const scenario = { raftlight: 1, servers: 3, network: { latencyMs: [20, 22] }, disks: { writeMs: 10 } } as const;
  const { recommended, cliffs } = adviceFor(scenario);
  expect(recommended).toMatchObject({ timeoutMs: 500, longestMs: 1000 });
  expect(recommended?.secondsIfSlowest).toBeLessThan(100);
  expect(cliffs.at(-1)).toEqual({ slowdown: 10, tooShortMs: 300, worksMs: 400 });
  const vary = [
    { setting: 'slowdown', values: [6] },
    { setting: 'timeoutMs', values: [200, 500] },
  ];
  const [atCliff, away] = ready({ ...base, scenario, vary }).map(
    (combination) => computeMeasurementStatistics(measureRuns(combination, 'withoutLeader', 0, 40)).mean,
  );
  expect(atCliff).toBeGreaterThan(100_000);
  expect(away).toBeLessThan(40);
});

it.runIf(atLevel('release'))('recommends a timeout with which a cluster keeps its leader', () => {
  const scenario = NETWORK_PRESETS.threeRegions;
  const advice = adviceFor(scenario).recommended;
  if (advice === null) throw new Error('expected a recommendation');
  const { crashes, needless, outages } = simulateLeaderCrashes(createSpecWithTimeouts(scenario, advice), 5, 1800, 120);
  expect(needless).toBe(0);
  expect(outages).toHaveLength(crashes);
  const expectedMs = (advice.seconds / 12) * 1000;
  expect(computeMeasurementStatistics(Float64Array.from(outages)).mean).toBeLessThan(1.5 * expectedMs);
});

it('recommends no timeout for a network that loses every message', () => {
  expect(adviceFor({ raftlight: 1, servers: 3, network: { lossPercent: 100 } }).recommended).toBeNull();
});

it('varies the latency between two regions', () => {
  const vary = [{ setting: 'S1-S2', values: [5, [80, 90]] }] as const;
  const [near, far] = ready({ ...base, scenario: NETWORK_PRESETS.threeRegions, vary }).map(
    ({ cluster }) => cluster.spec.links,
  );
  expect([near?.[1], near?.[4]]).toMatchObject([{ highUs: 5000 }, { highUs: 5000 }]);
  expect([far?.[1], far?.[4]]).toMatchObject([{ lowUs: 80_000, highUs: 90_000 }, { highUs: 90_000 }]);
  expect(far?.[2]).toEqual(near?.[2]);
});

it.each([
  ['jitterMs', 'latencyMs'],
  ['latencyMs', 'jitterMs'],
])('varies %s and %s in either order', (first, second) => {
  const values = { latencyMs: 20, jitterMs: 5 } as const;
  const vary = [first, second].map((setting) => ({ setting, values: [values[setting as keyof typeof values]] }));
  expect(only({ ...base, vary }).cluster.spec.links[1]).toMatchObject({ lowUs: 20_000, highUs: 25_000 });
});

it.runIf(atLevel('release')).each(['9.6', '9.6b'] as const)(
  'splits votes as often as figure %s shows, for each latency and jitter',
  (name) => {
    const { experiment, published } = DISSERTATION_FIGURES[name];
    const expected = published.flat().map(({ y }) => y);
    const shares = ready(experiment).map(
      (combination) => computeMeasurementStatistics(measureRuns(combination, experiment.measure, 0, 1000)).mean,
    );
    expect(Math.max(...shares.map((share, place) => Math.abs(share - (expected[place] ?? 0))))).toBeLessThan(0.05);
  },
);

it('answers as many commands as the dissertation measured, and fewer with each further server', () => {
  const { experiment, published } = DISSERTATION_FIGURES['10.3a'];
  const perSecond = ready(experiment).map(
    (combination) => computeMeasurementStatistics(measureRuns(combination, 'throughput', 0, 1)).mean,
  );
  const ratios = published.flat().map(({ y }, place) => (perSecond[place] ?? 0) / y);
  expect(Math.min(...ratios)).toBeGreaterThan(0.85);
  expect(Math.max(...ratios)).toBeLessThan(1.3);
  const hundredClients = perSecond.slice(10);
  expect(hundredClients).toEqual(hundredClients.toSorted((a, b) => b - a));
});

it('finds that a slow network needs longer timeouts', () => {
  const vary = [{ setting: 'slowdown', values: [1, 5] }];
  const [planned, slower] = ready({ ...base, measure: 'splitVotes', vary }).map(
    (combination) => computeMeasurementStatistics(measureRuns(combination, 'splitVotes', 0, 200)).mean,
  );
  expect(slower).toBeGreaterThan(2 * (planned ?? 1));
});

it.each([
  ['50, 100', [50, 100]],
  [
    '150..300 150–600',
    [
      [150, 300],
      [150, 600],
    ],
  ],
  ['0,5; 1,5', [0.5, 1.5]],
  ['５０，１００', [50, 100]],
  ['on, OFF, readIndex', [true, false, 'readIndex']],
])('parses the values "%s"', (written, values) => {
  expect(parseSettingValues(written)).toEqual(values);
});

it.each([
  [{ vary: [{ setting: 'timeout', values: [1] }] }, { kind: 'unknownSetting', name: 'timeout', meant: 'timeoutMs' }],
  [{ vary: [{ setting: 'crashed', values: [2] }] }, { kind: 'noMajority', running: 2, servers: 5, needed: 3 }],
  [{ vary: [{ setting: 'servers', values: [2] }] }, { kind: 'tooFewServers' }],
  [{ vary: [{ setting: 'slowdown', values: [-1] }] }, { kind: 'badNumber', name: 'slowdown', least: 0, most: 1000 }],
  [{ vary: [{ setting: 'servers', values: [] }] }, { kind: 'noValues', name: 'servers' }],
  [{ runs: 10_000_000 }, { kind: 'tooMany', runs: 10_000_000, most: 5_000_000 }],
])('reports why it cannot run %j', (change, error) => {
  expect(listSettingCombinations({ ...base, ...change })).toEqual({ ok: false, error });
});

it('names the field of a scenario that a value does not fit', () => {
  const combinations = listSettingCombinations({ ...base, vary: [{ setting: 'lossPercent', values: [200] }] });
  expect(JSON.stringify(combinations)).toContain('network.lossPercent: expected a percentage');
});

it('writes a row for each completed run', () => {
  const experiment: Experiment = { ...base, vary: [{ setting: 'timeoutMs', values: [50, 100] }], runs: 2 };
  const numbers = [Float64Array.of(80.5, Infinity), Float64Array.of(120, Number.NaN)];
  expect(formatResultsAsCsv(experiment, ready(experiment), numbers).split('\r\n')).toEqual([
    'timeoutMs,run,newLeader',
    '50,1,80.5',
    '50,2,',
    '100,1,120',
    '',
  ]);
  expect(formatResultsAsCsv(experiment, ready(experiment), numbers, ';')).toContain(
    'timeoutMs;run;newLeader\r\n50;1;80,5\r\n',
  );
});
