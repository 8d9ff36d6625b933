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
export interface Varied {
  readonly setting: string;
  readonly values: readonly SettingValue[];
}

/** What the clients and the network do, for the measures that need it. */
export interface Load {
  /** How many commands are always under way. */
  readonly commandsAtOnce: number;
  /** How many are sent while the cluster has no leader. */
  readonly commandsPerSecond: number;
  /** For how many of the shortest election timeouts a follower is cut off. */
  readonly cutTimeouts: number;
}

/** A cluster, and what is asked of it. */
export interface Setup {
  readonly scenario: Scenario;
  readonly load: Load;
}

export const STANDARD_LOAD: Load = { commandsAtOnce: 1, commandsPerSecond: 100, cutTimeouts: 5 };

/** Where the settings stand in a scenario file. */
const PLACES: { readonly [section in 'raft' | 'network' | 'disks' | 'top']: readonly string[] } = {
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

type Change = (setup: Setup, value: number) => Setup;

/** Settings that a scenario file does not have, because they change several things together or belong to the experiment. */
const OWN_SETTINGS = {
  /** The shortest election timeout. The longest one and the heartbeats change in proportion. */
  timeoutMs: inScenario((scenario, value) => {
    const { electionTimeoutMs = SCENARIO_DEFAULTS.electionTimeoutMs, heartbeatMs = SCENARIO_DEFAULTS.heartbeatMs } =
      scenario.raft ?? {};
    const [low, high] = endsOf(electionTimeoutMs);
    const raft = {
      ...scenario.raft,
      electionTimeoutMs: [value, exact((value * high) / low)] as const,
      heartbeatMs: exact((value * heartbeatMs) / low),
    };
    return { ...scenario, raft };
  }),
  /** Messages and disk writes take so many times as long. */
  slowdown: inScenario((scenario, factor) => {
    const { network = {}, disks = {} } = scenario;
    const { latencyMs = SCENARIO_DEFAULTS.latencyMs, links = [] } = network;
    const { writeMs = SCENARIO_DEFAULTS.writeMs, servers = {} } = disks;
    const slower = links.map((link) =>
      link.latencyMs === undefined ? link : { ...link, latencyMs: times(link.latencyMs, factor) },
    );
    const writes = Object.entries(servers).map(([name, write]) => [name, timesWrite(write, factor)] as const);
    return {
      ...scenario,
      network: { ...network, latencyMs: times(latencyMs, factor), links: slower },
      disks: { ...disks, writeMs: timesWrite(writeMs, factor), servers: Object.fromEntries(writes) },
    };
  }),
  /** Each message takes up to so much longer than the shortest latency. */
  jitterMs: inScenario((scenario, value) => {
    const { network = {} } = scenario;
    const { latencyMs = SCENARIO_DEFAULTS.latencyMs, links = [] } = network;
    const varying = (range: RangeJson): RangeJson => [endsOf(range)[0], exact(endsOf(range)[0] + value)];
    const others = links.map((link) =>
      link.latencyMs === undefined ? link : { ...link, latencyMs: varying(link.latencyMs) },
    );
    return { ...scenario, network: { ...network, latencyMs: varying(latencyMs), links: others } };
  }),
  /** So many servers, the last ones, have crashed before anything else happens. */
  crashed: inScenario((scenario, count) => {
    const first = serverCount(scenario) - count;
    const servers = serversOf(scenario).map((server, place) =>
      place < first ? server : { ...server, state: { ...server.state, down: true } },
    );
    return { ...scenario, servers };
  }),
  /** So many servers vote, the first ones. The others wait to be added. */
  voters: inScenario((scenario, count) => ({
    ...scenario,
    configuration: Array.from({ length: count }, (_, place) => formatAddress(place + 1)),
  })),
  commandsAtOnce: (setup, value) => ({ ...setup, load: { ...setup.load, commandsAtOnce: value } }),
  commandsPerSecond: (setup, value) => ({ ...setup, load: { ...setup.load, commandsPerSecond: value } }),
  cutTimeouts: (setup, value) => ({ ...setup, load: { ...setup.load, cutTimeouts: value } }),
} satisfies { readonly [name: string]: Change };

type OwnSetting = keyof typeof OWN_SETTINGS;
const OWN_NAMES = Object.keys(OWN_SETTINGS) as OwnSetting[];

/** What each of them can be. */
const LIMITS: { readonly [name in OwnSetting]: readonly [least: number, most: number, isWhole: boolean] } = {
  timeoutMs: [0.001, 100_000, false],
  slowdown: [0, 1000, false],
  jitterMs: [0, 100_000, false],
  crashed: [0, 8, true],
  voters: [1, 9, true],
  commandsAtOnce: [1, 10_000, true],
  commandsPerSecond: [0.001, 10_000, false],
  cutTimeouts: [0, 1000, false],
};

export const SETTING_NAMES: readonly string[] = [...OWN_NAMES, ...Object.values(PLACES).flat()];

/** Whether this setting changes others, such as all latencies. */
export function changesOthers(name: string): boolean {
  return OWN_NAMES.some((own) => own === name);
}

/** The latency between two servers, in both directions. */
const CONNECTION = /^(S[1-9])-(S[1-9])$/;

export function connectionNames(servers: number): readonly string[] {
  const ids = Array.from({ length: servers }, (_, place) => formatAddress(place + 1));
  return ids.flatMap((from, place) => ids.slice(place + 1).map((to) => `${from}-${to}`));
}

/** The setup with this setting. Whether a scenario file may have the value is checked when the scenario is read. */
export function withSetting(setup: Setup, name: string, value: SettingValue): Result<Setup, ExperimentProblem> {
  const own = OWN_NAMES.find((other) => other === name);
  if (own !== undefined) {
    const [least, most, isWhole] = LIMITS[own];
    const fits = typeof value === 'number' && value >= least && value <= most && (!isWhole || Number.isInteger(value));
    return fits ? ok(OWN_SETTINGS[own](setup, value)) : fail({ kind: 'badNumber', name, least, most });
  }
  const { scenario } = setup;
  const section = (['raft', 'network', 'disks'] as const).find((other) => PLACES[other].includes(name));
  if (section !== undefined) {
    const named = value === false && isChoice(name) ? 'off' : value;
    return ok({ ...setup, scenario: { ...scenario, [section]: { ...scenario[section], [name]: named } } });
  }
  const [, from, to] = CONNECTION.exec(name) ?? [];
  if (from !== undefined && to !== undefined) {
    return ok({ ...setup, scenario: withLatency(scenario, [from, to], value as RangeJson) });
  }
  if (PLACES.top.includes(name)) return ok({ ...setup, scenario: { ...scenario, [name]: value } });
  return fail({ kind: 'unknownSetting', name, meant: findClosestName(name, SETTING_NAMES) });
}

/** A switch with several ways calls one of them `off`. */
function isChoice(name: string): boolean {
  return SWITCH_NAMES.some((other) => other === name && SWITCHES[other].kind === 'choice');
}

function inScenario(change: (scenario: Scenario, value: number) => Scenario): Change {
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

function serversOf({ servers }: Scenario): readonly ServerJson[] {
  return typeof servers === 'number'
    ? Array.from({ length: servers }, (_, place) => ({ id: formatAddress(place + 1) }))
    : servers;
}

function endsOf(range: RangeJson): readonly [number, number] {
  return typeof range === 'number' ? [range, range] : range;
}

/** Scenario files have microseconds. */
function exact(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

function times(range: RangeJson, factor: number): RangeJson {
  const [low, high] = endsOf(range);
  return [exact(low * factor), exact(high * factor)];
}

function timesWrite(write: WriteLatencyJson, factor: number): WriteLatencyJson {
  if (!hasSlowWrites(write)) return times(write, factor);
  return { ...write, range: times(write.range, factor), slowMs: times(write.slowMs, factor) };
}

const NUMBER = /^-?(?:\d+\.?\d*|\.\d+)$/;
const RANGE = /^(\d+\.?\d*|\.\d+)(?:\.\.|-|–|~)(\d+\.?\d*|\.\d+)$/;

/**
 * Values as somebody types them: numbers, ranges such as `150..300`, `on` and `off`, or names, with commas between them. With
 * semicolons in between, a comma is a decimal point.
 */
export function readValues(text: string): readonly SettingValue[] {
  const plain = text.normalize('NFKC').replaceAll('、', ',');
  const parts = plain.includes(';') ? plain.replaceAll(',', '.').split(';') : plain.split(/[,\s]+/);
  return parts.map((part) => part.replace(/\s+/g, '')).flatMap((part) => (part === '' ? [] : [readValue(part)]));
}

function readValue(text: string): SettingValue {
  if (NUMBER.test(text)) return Number(text);
  const [, low, high] = RANGE.exec(text) ?? [];
  if (low !== undefined && high !== undefined) return [Number(low), Number(high)];
  const lower = text.toLowerCase();
  if (['on', 'true', 'yes'].includes(lower)) return true;
  return ['off', 'false', 'no'].includes(lower) ? false : text;
}

/** The same text that `readValues` reads. */
export function valueText(value: SettingValue): string {
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  return typeof value === 'object' ? `${value[0]}..${value[1]}` : String(value);
}

/** Why an experiment cannot be played. src/tools/experiment/say.ts puts it into words. */
export type ExperimentProblem =
  | { readonly kind: 'unknownSetting'; readonly name: string; readonly meant: string | null }
  | { readonly kind: 'badNumber'; readonly name: string; readonly least: number; readonly most: number }
  /** What a scenario file must not have, in the words of its reader. */
  | { readonly kind: 'scenario'; readonly message: string }
  | { readonly kind: 'noRaft' }
  | { readonly kind: 'noMajority'; readonly running: number; readonly servers: number; readonly needed: number }
  | { readonly kind: 'noValues'; readonly name: string }
  | { readonly kind: 'tooMany'; readonly runs: number; readonly most: number };

/** Round trips between AWS regions in ms, as CloudPing measured them (90th percentile). */
const ROUND_TRIPS: readonly (readonly [from: string, to: string, ms: number])[] = [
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
const SERVER = {
  raft: { electionTimeoutMs: [1000, 2000], heartbeatMs: 100 },
  disks: { writeMs: [1, 10] },
} as const;

const NEAR: RangeJson = [0.1, 0.25];

/** Clusters as people run them. docs/experiments.md says where the latencies come from. */
export const NETWORKS = {
  oneDataCentre: { raftlight: 1, servers: 3, ...SERVER, network: { latencyMs: NEAR } },
  threeZones: { raftlight: 1, servers: 3, ...SERVER, network: { latencyMs: [0.5, 1.7] } },
  threeRegions: inRegions('Virginia', 'Oregon', 'Ireland'),
  fiveRegions: inRegions('Virginia', 'Oregon', 'Ireland', 'Tokyo', 'São Paulo'),
} as const satisfies { readonly [name: string]: Scenario };

export type NetworkName = keyof typeof NETWORKS;
export const NETWORK_NAMES = Object.keys(NETWORKS) as NetworkName[];

/** A server in each region. A message takes half of a round trip, or up to a tenth longer. */
function inRegions(...regions: readonly string[]): Scenario {
  const servers = regions.map((label, place) => ({ id: `S${place + 1}`, label }));
  const links = servers.flatMap((from) =>
    servers.flatMap((to): LinkJson[] => {
      const ms = ROUND_TRIPS.find(
        ([a, b]) => [a, b].includes(from.label) && [a, b].includes(to.label) && from !== to,
      )?.[2];
      return ms === undefined ? [] : [{ from: from.id, to: to.id, latencyMs: [ms / 2, Math.round(ms * 5.5) / 10] }];
    }),
  );
  return { raftlight: 1, servers, ...SERVER, network: { latencyMs: NEAR, links } };
}
