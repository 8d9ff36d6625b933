import { findClosestName } from '#base/closest-name.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { SWITCH_NAMES, SWITCHES } from '#raft/switches.ts';
import { SCENARIO_DEFAULTS } from '#scenario/schema/published.ts';
import {
  hasSlowWrites,
  type LinkJson,
  type RangeJson,
  type Scenario,
  type ServerJson,
  serverCount,
  type WriteLatencyJson,
} from '#scenario/types.ts';

/** A setting's value as in a scenario file: a number, a range, a flag or a name. */
export type SettingValue = number | readonly [low: number, high: number] | boolean | string;

/** A setting and the values to try for it. */
export interface VariedSetting {
  readonly setting: string;
  readonly values: readonly SettingValue[];
}

/** The client load and partition length, for the measures that use them. */
export interface ExperimentWorkload {
  /** The number of commands kept in flight at all times. */
  readonly commandsAtOnce: number;
  /** The rate at which commands are sent while the cluster has no leader. */
  readonly commandsPerSecond: number;
  /** How long a follower is partitioned, in minimum election timeouts. */
  readonly cutTimeouts: number;
}

/** A cluster and its workload. */
export interface ExperimentSetup {
  readonly scenario: Scenario;
  readonly load: ExperimentWorkload;
}

export const DEFAULT_EXPERIMENT_WORKLOAD: ExperimentWorkload = {
  commandsAtOnce: 1,
  commandsPerSecond: 100,
  cutTimeouts: 5,
};

/** The section of a scenario file to which each setting belongs. */
const SETTINGS_BY_SECTION: { readonly [section in 'raft' | 'network' | 'disks' | 'top']: readonly string[] } = {
  top: ['servers', 'clients'],
  raft: [
    'electionTimeoutMs',
    'timeoutStepMs',
    'heartbeatMs',
    'clientTimeoutMs',
    'commandWorkMs',
    'entryWorkMs',
    ...SWITCH_NAMES,
  ],
  network: ['latencyMs', 'lossPercent', 'duplicatePercent'],
  disks: ['writeMs'],
};

type ApplySetting = (setup: ExperimentSetup, value: number) => ExperimentSetup;

/**
 * Settings that do not exist in scenario files, because they change several others at once or belong to the workload.
 */
const DERIVED_SETTINGS = {
  /** The minimum election timeout. The maximum and the heartbeat interval scale in proportion. */
  timeoutMs: onScenario((scenario, value) => {
    const { electionTimeoutMs = SCENARIO_DEFAULTS.electionTimeoutMs, heartbeatMs = SCENARIO_DEFAULTS.heartbeatMs } =
      scenario.raft ?? {};
    const [low, high] = toBounds(electionTimeoutMs);
    const raft = {
      ...scenario.raft,
      electionTimeoutMs: [value, roundToMicroseconds((value * high) / low)] as const,
      heartbeatMs: roundToMicroseconds((value * heartbeatMs) / low),
    };
    return { ...scenario, raft };
  }),
  /** The factor by which message latencies and disk writes are slowed down. */
  slowdown: onScenario((scenario, factor) => {
    const { network = {}, disks = {} } = scenario;
    const { latencyMs = SCENARIO_DEFAULTS.latencyMs, links = [] } = network;
    const { writeMs = SCENARIO_DEFAULTS.writeMs, servers = {} } = disks;
    const slower = links.map((link) =>
      link.latencyMs === undefined ? link : { ...link, latencyMs: scaleRange(link.latencyMs, factor) },
    );
    const writes = Object.entries(servers).map(([name, write]) => [name, scaleWriteTime(write, factor)] as const);
    return {
      ...scenario,
      network: { ...network, latencyMs: scaleRange(latencyMs, factor), links: slower },
      disks: { ...disks, writeMs: scaleWriteTime(writeMs, factor), servers: Object.fromEntries(writes) },
    };
  }),
  /** The maximum random delay added to the minimum latency of each message. */
  jitterMs: onScenario((scenario, value) => {
    const { network = {} } = scenario;
    const { latencyMs = SCENARIO_DEFAULTS.latencyMs, links = [] } = network;
    const varying = (range: RangeJson): RangeJson => [
      toBounds(range)[0],
      roundToMicroseconds(toBounds(range)[0] + value),
    ];
    const others = links.map((link) =>
      link.latencyMs === undefined ? link : { ...link, latencyMs: varying(link.latencyMs) },
    );
    return { ...scenario, network: { ...network, latencyMs: varying(latencyMs), links: others } };
  }),
  /** The number of servers, counted from the last, that are down from the start. */
  crashed: onScenario((scenario, count) => {
    const first = serverCount(scenario) - count;
    const servers = listServers(scenario).map((server, index) =>
      index < first ? server : { ...server, state: { ...server.state, down: true } },
    );
    return { ...scenario, servers };
  }),
  /** The number of voters, counted from the first server. The others are not yet members. */
  voters: onScenario((scenario, count) => ({
    ...scenario,
    configuration: Array.from({ length: count }, (_, index) => formatAddress(index + 1)),
  })),
  commandsAtOnce: (setup, value) => ({ ...setup, load: { ...setup.load, commandsAtOnce: value } }),
  commandsPerSecond: (setup, value) => ({ ...setup, load: { ...setup.load, commandsPerSecond: value } }),
  cutTimeouts: (setup, value) => ({ ...setup, load: { ...setup.load, cutTimeouts: value } }),
} satisfies { readonly [name: string]: ApplySetting };

type DerivedSetting = keyof typeof DERIVED_SETTINGS;
const DERIVED_SETTING_NAMES = Object.keys(DERIVED_SETTINGS) as DerivedSetting[];

/** The allowed range of each derived setting. */
const DERIVED_SETTING_LIMITS: {
  readonly [name in DerivedSetting]: readonly [least: number, most: number, isWhole: boolean];
} = {
  timeoutMs: [0.001, 100_000, false],
  slowdown: [0, 1000, false],
  jitterMs: [0, 100_000, false],
  crashed: [0, 8, true],
  voters: [1, 9, true],
  commandsAtOnce: [1, 10_000, true],
  commandsPerSecond: [0.001, 10_000, false],
  cutTimeouts: [0, 1000, false],
};

export const EXPERIMENT_SETTING_NAMES: readonly string[] = [
  ...DERIVED_SETTING_NAMES,
  ...Object.values(SETTINGS_BY_SECTION).flat(),
];

/** Whether the setting is not a scenario field itself but changes others, such as all latencies. */
export function isDerivedSetting(name: string): boolean {
  return DERIVED_SETTING_NAMES.some((derived) => derived === name);
}

/** Matches a setting such as `S1-S2`, the latency between two servers in both directions. */
const LINK_SETTING_NAME = /^(S[1-9])-(S[1-9])$/;

export function listLinkSettingNames(servers: number): readonly string[] {
  const ids = Array.from({ length: servers }, (_, index) => formatAddress(index + 1));
  return ids.flatMap((from, index) => ids.slice(index + 1).map((to) => `${from}-${to}`));
}

/**
 * Returns the setup with this setting applied. Values of scenario fields are validated later, when the scenario is
 * parsed.
 */
export function applyExperimentSetting(
  setup: ExperimentSetup,
  name: string,
  value: SettingValue,
): Result<ExperimentSetup, ExperimentError> {
  const derived = DERIVED_SETTING_NAMES.find((other) => other === name);
  if (derived !== undefined) {
    const [least, most, isWhole] = DERIVED_SETTING_LIMITS[derived];
    const fits = typeof value === 'number' && value >= least && value <= most && (!isWhole || Number.isInteger(value));
    return fits ? ok(DERIVED_SETTINGS[derived](setup, value)) : fail({ kind: 'badNumber', name, least, most });
  }

  const { scenario } = setup;
  const section = (['raft', 'network', 'disks'] as const).find((other) => SETTINGS_BY_SECTION[other].includes(name));
  if (section !== undefined) {
    const named = value === false && isChoiceSwitch(name) ? 'off' : value;
    return ok({ ...setup, scenario: { ...scenario, [section]: { ...scenario[section], [name]: named } } });
  }

  const [, from, to] = LINK_SETTING_NAME.exec(name) ?? [];
  if (from !== undefined && to !== undefined) {
    return ok({ ...setup, scenario: withLatency(scenario, [from, to], value as RangeJson) });
  }

  if (SETTINGS_BY_SECTION.top.includes(name)) return ok({ ...setup, scenario: { ...scenario, [name]: value } });
  return fail({ kind: 'unknownSetting', name, meant: findClosestName(name, EXPERIMENT_SETTING_NAMES) });
}

/** Whether the switch has several named values, one of which is `off`. */
function isChoiceSwitch(name: string): boolean {
  return SWITCH_NAMES.some((other) => other === name && SWITCHES[other].kind === 'choice');
}

function onScenario(change: (scenario: Scenario, value: number) => Scenario): ApplySetting {
  return (setup, value) => ({ ...setup, scenario: change(setup.scenario, value) });
}

function withLatency(scenario: Scenario, ends: readonly [string, string], latencyMs: RangeJson): Scenario {
  const { network = {} } = scenario;
  const { links = [] } = network;
  const [a, b] = ends;
  const changed = [
    [a, b],
    [b, a],
  ].map(([from = '', to = '']) => ({
    ...links.find((link) => link.from === from && link.to === to),
    ...{ from, to, latencyMs },
  }));
  const others = links.filter(({ from, to }) => !(ends.includes(from) && ends.includes(to)));
  return { ...scenario, network: { ...network, links: [...others, ...changed] } };
}

function listServers({ servers }: Scenario): readonly ServerJson[] {
  return typeof servers === 'number'
    ? Array.from({ length: servers }, (_, index) => ({ id: formatAddress(index + 1) }))
    : servers;
}

function toBounds(range: RangeJson): readonly [number, number] {
  return typeof range === 'number' ? [range, range] : range;
}

/** Rounds a time in ms to the microsecond, which is the precision of scenario files. */
function roundToMicroseconds(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

function scaleRange(range: RangeJson, factor: number): RangeJson {
  const [low, high] = toBounds(range);
  return [roundToMicroseconds(low * factor), roundToMicroseconds(high * factor)];
}

function scaleWriteTime(write: WriteLatencyJson, factor: number): WriteLatencyJson {
  if (!hasSlowWrites(write)) return scaleRange(write, factor);
  return { ...write, range: scaleRange(write.range, factor), slowMs: scaleRange(write.slowMs, factor) };
}

const NUMBER = /^-?(?:\d+\.?\d*|\.\d+)$/;
const RANGE = /^(\d+\.?\d*|\.\d+)(?:\.\.|-|–|~)(\d+\.?\d*|\.\d+)$/;

/**
 * Parses a comma-separated list of numbers, ranges such as `150..300`, `on`, `off` or names. If the list uses
 * semicolons, a comma is a decimal separator.
 */
export function parseSettingValues(text: string): readonly SettingValue[] {
  const plain = text.normalize('NFKC').replaceAll('、', ',');
  const parts = plain.includes(';') ? plain.replaceAll(',', '.').split(';') : plain.split(/[,\s]+/);
  return parts
    .map((part) => part.replace(/\s+/g, ''))
    .flatMap((part) => (part === '' ? [] : [parseSettingValue(part)]));
}

function parseSettingValue(text: string): SettingValue {
  if (NUMBER.test(text)) return Number(text);
  const [, low, high] = RANGE.exec(text) ?? [];
  if (low !== undefined && high !== undefined) return [Number(low), Number(high)];
  const lower = text.toLowerCase();
  if (['on', 'true', 'yes'].includes(lower)) return true;
  return ['off', 'false', 'no'].includes(lower) ? false : text;
}

/** Formats a value so that `parseSettingValues` can read it back. */
export function formatSettingValue(value: SettingValue): string {
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  return typeof value === 'object' ? `${value[0]}..${value[1]}` : String(value);
}

/** Why an experiment cannot be run. plugins/experiment/src/describe.ts formats it for the user. */
export type ExperimentError =
  | { readonly kind: 'unknownSetting'; readonly name: string; readonly meant: string | null }
  | { readonly kind: 'badNumber'; readonly name: string; readonly least: number; readonly most: number }
  /** The resulting scenario is invalid. `message` comes from the scenario parser. */
  | { readonly kind: 'scenario'; readonly message: string }
  | { readonly kind: 'noRaft' | 'editedCode' | 'tooFewServers' }
  | { readonly kind: 'noMajority'; readonly running: number; readonly servers: number; readonly needed: number }
  | { readonly kind: 'noValues'; readonly name: string }
  | { readonly kind: 'tooMany'; readonly runs: number; readonly most: number };

/** Round-trip times between AWS regions in ms, as measured by CloudPing (90th percentile). */
const ROUND_TRIP_MS: readonly (readonly [from: string, to: string, ms: number])[] = [
  ['Virginia', 'Oregon', 67],
  ['Virginia', 'Ireland', 73],
  ['Virginia', 'Tokyo', 156],
  ['Virginia', 'São Paulo', 118],
  ['Oregon', 'Ireland', 122],
  ['Oregon', 'Tokyo', 101],
  ['Oregon', 'São Paulo', 178],
  ['Ireland', 'Tokyo', 208],
  ['Ireland', 'São Paulo', 181],
  ['Tokyo', 'São Paulo', 264],
];

/** etcd's default timings, and a disk that is fast enough for them. */
const SERVER_DEFAULTS = {
  raft: { electionTimeoutMs: [1000, 2000], heartbeatMs: 100 },
  disks: { writeMs: [1, 10] },
} as const;

const DATA_CENTRE_LATENCY_MS: RangeJson = [0.1, 0.25];

/** Typical real-world deployments. plugins/experiment/docs/experiments.md gives the sources of the latencies. */
export const NETWORK_PRESETS = {
  oneDataCentre: { raftlight: 1, servers: 3, ...SERVER_DEFAULTS, network: { latencyMs: DATA_CENTRE_LATENCY_MS } },
  threeZones: { raftlight: 1, servers: 3, ...SERVER_DEFAULTS, network: { latencyMs: [0.5, 1.7] } },
  threeRegions: createMultiRegionScenario('Virginia', 'Oregon', 'Ireland'),
  fiveRegions: createMultiRegionScenario('Virginia', 'Oregon', 'Ireland', 'Tokyo', 'São Paulo'),
} as const satisfies { readonly [name: string]: Scenario };

export type NetworkPresetName = keyof typeof NETWORK_PRESETS;
export const NETWORK_PRESET_NAMES = Object.keys(NETWORK_PRESETS) as NetworkPresetName[];

/** Creates a scenario with one server per region. Each message takes half a round trip, plus up to 10 %. */
function createMultiRegionScenario(...regions: readonly string[]): Scenario {
  const servers = regions.map((label, index) => ({ id: `S${index + 1}`, label }));
  const links = servers.flatMap((from) =>
    servers.flatMap((to): LinkJson[] => {
      const ms = ROUND_TRIP_MS.find(
        ([a, b]) => [a, b].includes(from.label) && [a, b].includes(to.label) && from !== to,
      )?.[2];
      return ms === undefined ? [] : [{ from: from.id, to: to.id, latencyMs: [ms / 2, Math.round(ms * 5.5) / 10] }];
    }),
  );
  return { raftlight: 1, servers, ...SERVER_DEFAULTS, network: { latencyMs: DATA_CENTRE_LATENCY_MS, links } };
}
