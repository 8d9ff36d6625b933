import { findClosestName } from '../../../base/closest-name.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import { formatAddress } from '../../../engine/cluster/names.ts';
import { SWITCH_NAMES, SWITCHES } from '../../../raft/switches.ts';
import { SCENARIO_DEFAULTS } from '../../../run/scenario/published.ts';
import {
  hasSlowWrites,
  type LinkJson,
  type RangeJson,
  type Scenario,
  type ServerJson,
  serverCount,
  type WriteLatencyJson,
} from '../../../run/scenario/types.ts';

/** A value as a scenario file has it: a number, a range, a flag or a name. */
export type SettingValue = number | readonly [low: number, high: number] | boolean | string;

/** A setting with the values that it takes in turn. */
export interface VariedSetting {
  readonly setting: string;
  readonly values: readonly SettingValue[];
}

/** What the clients and the network do, for the measures that need it. */
export interface ExperimentWorkload {
  /** How many commands are always under way. */
  readonly commandsAtOnce: number;
  /** How many are sent while the cluster has no leader. */
  readonly commandsPerSecond: number;
  /** For how many of the shortest election timeouts a follower is cut off. */
  readonly cutTimeouts: number;
}

/** A cluster, and what is asked of it. */
export interface ExperimentSetup {
  readonly scenario: Scenario;
  readonly load: ExperimentWorkload;
}

export const DEFAULT_EXPERIMENT_WORKLOAD: ExperimentWorkload = {
  commandsAtOnce: 1,
  commandsPerSecond: 100,
  cutTimeouts: 5,
};

/** Where the settings stand in a scenario file. */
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

/** Settings that a scenario file does not have, because they change several things together or belong to the experiment. */
const DERIVED_SETTINGS = {
  /** The shortest election timeout. The longest one and the heartbeats change in proportion. */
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
  /** Messages and disk writes take so many times as long. */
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
  /** Each message takes up to so much longer than the shortest latency. */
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
  /** So many servers, the last ones, have crashed before anything else happens. */
  crashed: onScenario((scenario, count) => {
    const first = serverCount(scenario) - count;
    const servers = listServers(scenario).map((server, index) =>
      index < first ? server : { ...server, state: { ...server.state, down: true } },
    );
    return { ...scenario, servers };
  }),
  /** So many servers vote, the first ones. The others wait to be added. */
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

/** What each of them can be. */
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

/** Whether this setting changes others, such as all latencies. */
export function isDerivedSetting(name: string): boolean {
  return DERIVED_SETTING_NAMES.some((derived) => derived === name);
}

/** The latency between two servers, in both directions. */
const LINK_SETTING_NAME = /^(S[1-9])-(S[1-9])$/;

export function listLinkSettingNames(servers: number): readonly string[] {
  const ids = Array.from({ length: servers }, (_, index) => formatAddress(index + 1));
  return ids.flatMap((from, index) => ids.slice(index + 1).map((to) => `${from}-${to}`));
}

/** The setup with this setting. Whether a scenario file may have the value is checked when the scenario is read. */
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

/** A switch with several ways calls one of them `off`. */
function isChoiceSwitch(name: string): boolean {
  return SWITCH_NAMES.some((other) => other === name && SWITCHES[other].kind === 'choice');
}

function onScenario(change: (scenario: Scenario, value: number) => Scenario): ApplySetting {
  return (setup, value) => ({ ...setup, scenario: change(setup.scenario, value) });
}

function withLatency(scenario: Scenario, ends: readonly [string, string], latencyMs: RangeJson): Scenario {
  const { network = {} } = scenario;
  const { links = [] } = network;
  const [one, other] = ends;
  const changed = [
    [one, other],
    [other, one],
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

/** Scenario files have microseconds. */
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
 * Values as somebody types them: numbers, ranges such as `150..300`, `on` and `off`, or names, with commas between them. With
 * semicolons in between, a comma is a decimal point.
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

/** The same text that `readValues` reads. */
export function formatSettingValue(value: SettingValue): string {
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  return typeof value === 'object' ? `${value[0]}..${value[1]}` : String(value);
}

/** Why an experiment cannot be played. src/tools/experiment/say.ts puts it into words. */
export type ExperimentError =
  | { readonly kind: 'unknownSetting'; readonly name: string; readonly meant: string | null }
  | { readonly kind: 'badNumber'; readonly name: string; readonly least: number; readonly most: number }
  /** What a scenario file must not have, in the words of its reader. */
  | { readonly kind: 'scenario'; readonly message: string }
  | { readonly kind: 'noRaft' }
  | { readonly kind: 'noMajority'; readonly running: number; readonly servers: number; readonly needed: number }
  | { readonly kind: 'noValues'; readonly name: string }
  | { readonly kind: 'tooMany'; readonly runs: number; readonly most: number };

/** Round trips between AWS regions in ms, as CloudPing measured them (90th percentile). */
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

/** The defaults of etcd, and a disk that is fast enough for it. */
const SERVER_DEFAULTS = {
  raft: { electionTimeoutMs: [1000, 2000], heartbeatMs: 100 },
  disks: { writeMs: [1, 10] },
} as const;

const DATA_CENTRE_LATENCY_MS: RangeJson = [0.1, 0.25];

/** Clusters as people run them. docs/experiments.md says where the latencies come from. */
export const NETWORK_PRESETS = {
  oneDataCentre: { raftlight: 1, servers: 3, ...SERVER_DEFAULTS, network: { latencyMs: DATA_CENTRE_LATENCY_MS } },
  threeZones: { raftlight: 1, servers: 3, ...SERVER_DEFAULTS, network: { latencyMs: [0.5, 1.7] } },
  threeRegions: createMultiRegionScenario('Virginia', 'Oregon', 'Ireland'),
  fiveRegions: createMultiRegionScenario('Virginia', 'Oregon', 'Ireland', 'Tokyo', 'São Paulo'),
} as const satisfies { readonly [name: string]: Scenario };

export type NetworkPresetName = keyof typeof NETWORK_PRESETS;
export const NETWORK_PRESET_NAMES = Object.keys(NETWORK_PRESETS) as NetworkPresetName[];

/** A server in each region. A message takes half of a round trip, or up to a tenth longer. */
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
