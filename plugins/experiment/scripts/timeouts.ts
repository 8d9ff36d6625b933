import { listSettingCombinations, measureRuns } from '../src/model/experiment.ts';
import { computeMeasurementStatistics } from '../src/model/results.ts';
import { NETWORK_PRESET_NAMES, NETWORK_PRESETS } from '../src/model/settings.ts';
import { createElectionTimeoutExperiment, recommendElectionTimeout } from '../src/model/timeout-advice.ts';
import { createSpecWithTimeouts, simulateLeaderCrashes } from '../test/long-run.ts';

/**
 * `npm run more -- timeouts [NETWORK] [FIRST..LAST]`: recommends an election timeout for a network, then simulates the
 * cluster with it for the given days of a month, using different random delays. The leader crashes once an hour.
 */
const DAY = 24 * 3600;
const [wanted, days = '1..30'] = process.argv.slice(2);
const [firstDay = 1, lastDay = firstDay] = days.split('..').map(Number);

for (const name of NETWORK_PRESET_NAMES.filter((other) => wanted === undefined || other === wanted)) {
  const scenario = NETWORK_PRESETS[name];
  const experiment = createElectionTimeoutExperiment(scenario);
  const combinations = listSettingCombinations(experiment);
  if (!combinations.ok) throw new Error(JSON.stringify(combinations.error));
  const summaries = combinations.value.map((combination) =>
    computeMeasurementStatistics(measureRuns(combination, experiment.measure, 0, experiment.runs)),
  );
  const advice = recommendElectionTimeout(experiment, summaries)?.recommended ?? null;
  if (advice === null) throw new Error(`no timeout suits ${name}`);
  const outages: number[] = [];
  let needless = 0;
  for (let day = firstDay; day <= lastDay; day++) {
    const watched = simulateLeaderCrashes(createSpecWithTimeouts(scenario, advice), 1000 + day, DAY, 3600);
    outages.push(...watched.outages);
    needless += watched.needless;
  }
  const { mean, p99, most } = computeMeasurementStatistics(Float64Array.from(outages));
  const promised = (advice.seconds / 12) * 1000;
  const length = lastDay - firstDay + 1;
  console.log(
    `${name}: ${advice.timeoutMs} to ${advice.longestMs} ms, ${length} days, ${outages.length} crashes, ` +
      `${needless} needless elections. Without a leader after a crash: expected ${promised.toFixed(0)} ms, ` +
      `mean ${mean.toFixed(0)} ms, 99 % below ${p99.toFixed(0)} ms, longest ${most.toFixed(0)} ms`,
  );
}
