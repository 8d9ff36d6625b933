import { at } from '#base/assert.ts';
import { omit } from '#base/omit.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { usToMs } from '#base/time.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { parseScenario } from '#scenario/parse.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { crashLeaderAtRandomTime, deriveExperimentRunSeed, openExperimentRun } from './elections.ts';
import { EXPERIMENT_MEASURES, type ExperimentMeasureName, type PreparedExperimentCluster } from './measures.ts';
import {
  applyExperimentSetting,
  DEFAULT_EXPERIMENT_WORKLOAD,
  type ExperimentError,
  type ExperimentSetup,
  isDerivedSetting,
  type SettingValue,
  type VariedSetting,
} from './settings.ts';

/**
 * A measurement over thousands of runs of a cluster. It is plain data, so it can be sent to a worker or stored in a
 * file or link.
 */
export interface Experiment {
  /** The cluster and its settings. The scenario's actions and stops are ignored. */
  readonly scenario: Scenario;
  readonly measure: ExperimentMeasureName;
  /** The settings to vary. Every combination of their values is simulated. */
  readonly vary: readonly VariedSetting[];
  /** The number of runs per combination. */
  readonly runs: number;
}

/** One combination of the varied settings' values. */
export interface SettingCombination {
  /** The values, in the order of `vary`. */
  readonly values: readonly SettingValue[];
  readonly cluster: PreparedExperimentCluster;
}

const MAX_COMBINATIONS = 500;
/** The most runs in one experiment. Their results fit easily into a phone's memory. */
export const MAX_EXPERIMENT_RUNS = 5_000_000;

/** Returns all combinations of values, with the last setting varying fastest. */
export function listSettingCombinations({
  scenario,
  measure,
  vary,
  runs,
}: Experiment): Result<readonly SettingCombination[], ExperimentError> {
  if (isSmallProtocol(scenario)) return fail({ kind: 'noRaft' });
  if (scenario.code !== undefined) return fail({ kind: 'editedCode' });
  const empty = vary.find(({ values }) => values.length === 0);
  if (empty !== undefined) return fail({ kind: 'noValues', name: empty.setting });
  const count = vary.reduce((product, { values }) => product * values.length, 1);
  if (count > MAX_COMBINATIONS || count * runs > MAX_EXPERIMENT_RUNS) {
    return fail({ kind: 'tooMany', runs: count * runs, most: Math.min(MAX_EXPERIMENT_RUNS, MAX_COMBINATIONS * runs) });
  }

  const combinations: SettingCombination[] = [];
  const settings = withoutScript(scenario);
  for (const values of cartesianProduct(vary)) {
    const prepared = prepareCluster({ scenario: settings, load: DEFAULT_EXPERIMENT_WORKLOAD }, vary, values);
    if (!prepared.ok) return prepared;
    const problem = checkMajority(prepared.value.spec, EXPERIMENT_MEASURES[measure].crashes);
    if (problem !== null) return fail(problem);
    combinations.push({ values, cluster: prepared.value });
  }
  return ok(combinations);
}

/** Drops everything scripted, so that the runs differ from each other. */
export function withoutScript(scenario: Scenario): Scenario {
  return omit(scenario, 'actions', 'messages', 'beats', 'timers', 'holdMessages', 'view');
}

function cartesianProduct(vary: readonly VariedSetting[]): readonly (readonly SettingValue[])[] {
  return vary.reduce<readonly (readonly SettingValue[])[]>(
    (all, { values }) => all.flatMap((some) => values.map((value) => [...some, value])),
    [[]],
  );
}

function prepareCluster(
  setup: ExperimentSetup,
  vary: readonly VariedSetting[],
  values: readonly SettingValue[],
): Result<PreparedExperimentCluster, ExperimentError> {
  let changed = setup;
  const chosen = vary.map(({ setting }, index) => ({ setting, value: at(values, index) }));
  // Apply the settings that modify other settings last, whatever order they were given in.
  chosen.sort((a, b) => Number(isDerivedSetting(a.setting)) - Number(isDerivedSetting(b.setting)));
  for (const { setting, value } of chosen) {
    const next = applyExperimentSetting(changed, setting, value);
    if (!next.ok) return next;
    changed = next.value;
  }

  // Measurements of commands need at least one client.
  const { clients = 1 } = changed.scenario;
  const parsed = parseScenario({ ...changed.scenario, clients: Math.max(1, clients) });
  if (!parsed.ok) return fail({ kind: 'scenario', message: parsed.error.map(formatScenarioProblem).join('; ') });
  return ok({ scenario: parsed.value, spec: scenarioToSpec(parsed.value), load: changed.load });
}

/** Rejects a cluster without a running majority: it never elects a leader, so every run would take the maximum time. */
function checkMajority(spec: ClusterSpec, crashes: boolean): ExperimentError | null {
  const { configuration, initial } = spec;
  const running = configuration.filter((id) => initial[id - 1]?.up !== false).length - (crashes ? 1 : 0);
  const needed = Math.floor(configuration.length / 2) + 1;
  if (running >= needed) return null;

  const isTooSmall = crashes && configuration.length - 1 < needed;
  return isTooSmall
    ? { kind: 'tooFewServers' }
    : { kind: 'noMajority', running, servers: configuration.length, needed };
}

/** Simulates `count` runs of a combination, starting with run `first`, and returns their measurements. */
export function measureRuns(
  { cluster }: SettingCombination,
  measure: ExperimentMeasureName,
  first: number,
  count: number,
): Float64Array {
  return Float64Array.from({ length: count }, (_, index) =>
    EXPERIMENT_MEASURES[measure].simulate(cluster, first + index),
  );
}

/** Returns one run as a scenario for viewing, with the time at which its measurement starts. */
export function getExperimentRunScenario(
  { cluster }: SettingCombination,
  measure: ExperimentMeasureName,
  runIndex: number,
): { scenario: Scenario; atUs: number } {
  const scenario: Scenario = { ...cluster.scenario, seed: deriveExperimentRunSeed(cluster.spec, runIndex) };
  const crash = EXPERIMENT_MEASURES[measure].crashes
    ? crashLeaderAtRandomTime(openExperimentRun(cluster.spec, runIndex), cluster.spec)
    : null;
  if (crash === null) return { scenario, atUs: 0 };
  const actions = [{ at: usToMs(crash.atUs), do: 'crash', server: formatAddress(crash.server) }] as const;
  return { scenario: { ...scenario, actions }, atUs: crash.atUs };
}

/** Parses a whole number, which may have separators between its thousands. Returns NaN for anything else. */
export function parseRunCount(written: string): number {
  const text = written.normalize('NFKC').trim();
  return /^(?:\d+|[1-9]\d{0,2}(?:[\s.,]\d{3})+)$/.test(text) ? Number(text.replace(/\D/g, '')) : Number.NaN;
}
