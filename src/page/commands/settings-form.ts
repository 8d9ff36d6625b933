import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { pickSwitches, SWITCHES } from '#raft/switches.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { SCENARIO_DEFAULTS } from '#scenario/schema/published.ts';
import { clientCount, hasSlowWrites, type Scenario, type ScheduledActionJson, serverCount } from '#scenario/types.ts';
import type { FormSchema, FormValues } from '../controls/form.ts';

const MS = { unit: 'ms', most: 100_000 } as const;
const PERCENT = { kind: 'number', unit: 'percent', least: 0, most: 100 } as const;

/** Form fields for the behaviour of a network link. */
export const NETWORK_LINK_FIELDS = {
  latency: { ...MS, kind: 'range', least: 0 },
  loss: PERCENT,
  duplicates: PERCENT,
} as const satisfies FormSchema;

/** Form fields for all cluster settings, with their allowed values. */
export const CLUSTER_SETTINGS_FIELDS = {
  servers: { kind: 'whole', least: 1, most: 9 },
  clients: { kind: 'whole', least: 0, most: 9 },
  seed: { kind: 'whole', least: 0, most: 2_147_483_647 },
  election: { ...MS, kind: 'range', least: 0.001 },
  heartbeat: { ...MS, kind: 'number', least: 0.001 },
  clientTimeout: { ...MS, kind: 'number', least: 0.001 },
  load: { kind: 'number', least: 0, most: 1000 },
  frozen: { kind: 'flag' },
  hold: { kind: 'flag' },
  ...NETWORK_LINK_FIELDS,
  write: { ...MS, kind: 'range', least: 0 },
  ...SWITCHES,
} as const satisfies FormSchema;

type Settings = FormValues<typeof CLUSTER_SETTINGS_FIELDS>;

/** The action that generates steady load: C1 writes repeatedly. It is an ordinary action, recognized by its members. */
const LOAD_ACTION = { at: 0, do: 'submit', client: 'C1', command: 'add load 1', until: 600_000 } as const;

function isLoad(action: ScheduledActionJson): boolean {
  return action.do === 'submit' && action.command === LOAD_ACTION.command && action.every !== undefined;
}

/** Returns the steady load in commands per second. */
function getLoadRate({ actions }: Scenario): number {
  const everyMs = actions?.find(isLoad)?.every;
  return everyMs === undefined ? 0 : 1000 / everyMs;
}

/** Returns a scenario's settings, with defaults for those that it omits. */
export function getScenarioSettings(scenario: Scenario): Settings {
  const { raft = {}, network = {}, disks = {}, timers = {} } = scenario;
  const { writeMs = SCENARIO_DEFAULTS.writeMs } = disks;

  return {
    servers: serverCount(scenario),
    clients: clientCount(scenario),
    seed: scenario.seed ?? SCENARIO_DEFAULTS.seed,
    election: raft.electionTimeoutMs ?? SCENARIO_DEFAULTS.electionTimeoutMs,
    heartbeat: raft.heartbeatMs ?? SCENARIO_DEFAULTS.heartbeatMs,
    clientTimeout: raft.clientTimeoutMs ?? SCENARIO_DEFAULTS.clientTimeoutMs,
    load: getLoadRate(scenario),
    frozen: timers.frozen ?? false,
    hold: scenario.holdMessages ?? false,
    latency: network.latencyMs ?? SCENARIO_DEFAULTS.latencyMs,
    loss: network.lossPercent ?? 0,
    duplicates: network.duplicatePercent ?? 0,
    write: hasSlowWrites(writeMs) ? writeMs.range : writeMs,
    ...pickSwitches(raft),
  };
}

export function listChangedSettings(before: Scenario, after: Scenario): (keyof Settings)[] {
  const old = getScenarioSettings(before);
  const settings = getScenarioSettings(after);
  const names = Object.keys(CLUSTER_SETTINGS_FIELDS) as (keyof Settings)[];
  return names.filter((name) => String(old[name]) !== String(settings[name]));
}

/** Returns a copy of the scenario with the given settings and broken rules. */
export function withSettings(scenario: Scenario, settings: Settings, broken: readonly BrokenRuleName[]): Scenario {
  const { broken: _, holdMessages: __, ...rest } = withServers(scenario, settings.servers);
  const { seed, clients, election, heartbeat, clientTimeout, frozen, latency, loss, duplicates, write } = settings;

  const actions = listActionsWithLoad(scenario, settings.load);

  const { writeMs } = scenario.disks ?? {};
  return {
    ...rest,
    seed,
    clients: settings.load === 0 ? clients : Math.max(1, clients),
    ...(scenario.actions === undefined && actions.length === 0 ? {} : { actions }),
    raft: {
      ...scenario.raft,
      ...pickSwitches(settings),
      electionTimeoutMs: election,
      heartbeatMs: heartbeat,
      clientTimeoutMs: clientTimeout,
    },
    network: { ...scenario.network, latencyMs: latency, lossPercent: loss, duplicatePercent: duplicates },
    // The form edits only the normal range of write times; the slow-write options are preserved.
    disks: { ...scenario.disks, writeMs: hasSlowWrites(writeMs) ? { ...writeMs, range: write } : write },
    timers: { ...scenario.timers, frozen },
    ...(settings.hold && { holdMessages: true }),
    ...(broken.length > 0 && { broken }),
  };
}

/**
 * Resizes the cluster. Existing servers keep their labels and state, and new ones have no log. Drops the default title,
 * which states the number of servers.
 */
export function withServers(scenario: Scenario, count: number): Scenario {
  const { title, ...rest } = scenario;
  const isTitleOutdated = title === defaultScenario.title && count !== serverCount(scenario);
  const { servers: own } = scenario;
  const servers = typeof own === 'number' ? count : resizeServerList(own, count);
  return { ...rest, ...(title !== undefined && !isTitleOutdated && { title }), servers };
}

type ServerList = Exclude<Scenario['servers'], number>;

/**
 * A starting leader loses the votes of the servers that are gone, and has those of the new ones. With starting logs it
 * does not, and may be refused: what it has committed could be left without a majority.
 */
function resizeServerList(own: ServerList, count: number): ServerList {
  const servers = Array.from({ length: count }, (_, index) => own[index] ?? { id: `S${index + 1}` });
  const hasLogs = own.some(({ state }) => state?.snapshot !== undefined || (state?.log?.length ?? 0) > 0);
  const leaders = servers.filter(({ state }) => state?.role === 'leader');
  const newest = leaders.toSorted((a, b) => (a.state?.currentTerm ?? 0) - (b.state?.currentTerm ?? 0)).at(-1);
  if (hasLogs || newest === undefined) return servers;

  const ids = servers.map(({ id }) => id);
  const newIds = ids.slice(own.length);
  const newState = { currentTerm: newest.state?.currentTerm ?? 0, votedFor: newest.id };
  return servers.map((server) => {
    if (newIds.includes(server.id)) return { ...server, state: newState };
    if (!leaders.includes(server)) return server;

    const remainingVotes = server.state?.votes?.filter((id) => ids.includes(id)) ?? [];
    return { ...server, state: { ...server.state, votes: [...remainingVotes, ...newIds] } };
  });
}

/** Returns the scenario's actions, with its steady client load changed to this many commands per second. */
function listActionsWithLoad(scenario: Scenario, perSecond: number): NonNullable<Scenario['actions']> {
  const { actions = [] } = scenario;
  if (perSecond === getLoadRate(scenario)) return actions;

  const others = actions.filter((action) => !isLoad(action));
  if (perSecond === 0) return others;
  return [{ ...LOAD_ACTION, every: 1000 / perSecond }, ...others];
}
