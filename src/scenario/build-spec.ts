import { createSnapshotData } from '#engine/cluster/machine.ts';
import { parseAddressOrThrow } from '#engine/cluster/names.ts';
import type { ClusterSpec, InitialMessage, InitialServer, InitialSnapshot } from '#engine/cluster/types.ts';
import { NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import { CLIENT_ADDRESS_BASE, type NetworkLink } from '#engine/simulation/types.ts';
import { configurationOfVoters, type ServerId } from '#raft/configuration.ts';
import { Log } from '#raft/log.ts';
import type { InstallSnapshotRequest, Message } from '#raft/messages.ts';
import { FLAG_NAMES, type Flags, pickSwitches } from '#raft/switches.ts';
import { toServerProgram } from './code.ts';
import { entryFromJson, linkChangeFromJson, scheduledActionsFromJson } from './json/action-json.ts';
import { msToUsOrThrow, rangeFromJson, writeLatencyFromJson } from './json/units.ts';
import { createSmallProtocol } from './protocols.ts';
import { BROKEN_RULES_IN_CANONICAL_ORDER, SCENARIO_DEFAULTS } from './schema/published.ts';
import {
  clientCount,
  getInitialVoters,
  getSnapshotLastIndex,
  type LinkJson,
  type MessageJson,
  type RaftJson,
  type Scenario,
  type ServerJson,
  type ServerStateJson,
  type SnapshotJson,
  serverCount,
} from './types.ts';

/**
 * Does the work of `scenarioToSpec`, given the scenario's compiled custom rules. The page's first script calls this
 * directly, because it does without their compiler.
 */
export function buildSpec(scenario: Scenario, compiled: Pick<ClusterSpec, 'rules'> = {}): ClusterSpec {
  const servers = serverCount(scenario);
  const clients = clientCount(scenario);
  const { raft = {}, disks, timers } = scenario;
  const ids = Array.from({ length: servers }, (_, index) => index + 1);

  return {
    seed: scenario.seed ?? SCENARIO_DEFAULTS.seed,
    servers,
    clients,
    configuration: getInitialVoters(scenario),
    raft: pickSwitches(scenario.raft ?? {}),
    broken: BROKEN_RULES_IN_CANONICAL_ORDER.filter((name) => scenario.broken?.includes(name)),
    ...(scenario.secret === true && { secret: true }),
    ...compiled,
    ...toServerFlags(scenario),
    electionTimeout: rangeFromJson(raft.electionTimeoutMs ?? SCENARIO_DEFAULTS.electionTimeoutMs),
    ...(raft.timeoutStepMs !== undefined && { timeoutStepUs: msToUsOrThrow(raft.timeoutStepMs) }),
    heartbeatUs: msToUsOrThrow(raft.heartbeatMs ?? SCENARIO_DEFAULTS.heartbeatMs),
    clientTimeoutUs: msToUsOrThrow(raft.clientTimeoutMs ?? SCENARIO_DEFAULTS.clientTimeoutMs),
    ...toServerWork(raft),
    newcomer: {
      link: defaultLink(scenario),
      writeLatency: writeLatencyFromJson(disks?.writeMs ?? SCENARIO_DEFAULTS.writeMs),
    },
    links: buildLinkMatrix(scenario, servers, clients),
    writeLatency: ids.map((id) =>
      writeLatencyFromJson(disks?.servers?.[`S${id}`] ?? disks?.writeMs ?? SCENARIO_DEFAULTS.writeMs),
    ),
    scriptedTimeouts: ids.map((id) => (timers?.scriptMs?.[`S${id}`] ?? []).map(msToUsOrThrow)),
    holdMessages: scenario.holdMessages ?? false,
    freezeTimers: timers?.frozen ?? false,
    ...toClockRates(scenario, ids),
    initial: ids.map((id) => toInitialServer(scenario, id)),
    messages: (scenario.messages ?? []).map((message) => toInitialMessage(message, ids)),
    actions: (scenario.actions ?? []).flatMap(scheduledActionsFromJson),
    ...createSmallProtocol(scenario),
    ...toServerProgram(scenario),
    ...toAttachedScript(scenario),
  };
}

function toAttachedScript({ script }: Scenario): Pick<ClusterSpec, 'script'> {
  return script === undefined ? {} : { script };
}

/** Omits `work` if both processing times are zero. */
function toServerWork({ commandWorkMs = 0, entryWorkMs = 0 }: RaftJson): Pick<ClusterSpec, 'work'> {
  if (commandWorkMs === 0 && entryWorkMs === 0) return {};
  return { work: { commandUs: msToUsOrThrow(commandWorkMs), entryUs: msToUsOrThrow(entryWorkMs) } };
}

/** Omits `clockRates` if all clocks are accurate. */
function toClockRates({ clocks = {} }: Scenario, ids: readonly ServerId[]): Pick<ClusterSpec, 'clockRates'> {
  const clockRates = ids.map((id) => clocks[`S${id}`]?.ratePpm ?? NOMINAL_CLOCK_RATE_PPM);
  return clockRates.every((rate) => rate === NOMINAL_CLOCK_RATE_PPM) ? {} : { clockRates };
}

/** Returns the flags in which a server differs from the cluster's settings, or undefined if there are none. */
export function getServerFlagOverrides(
  { raft: own = {} }: ServerJson,
  common: RaftJson = {},
): Partial<Flags> | undefined {
  const names = FLAG_NAMES.filter((name) => own[name] !== undefined && own[name] !== (common[name] ?? false));
  return names.length === 0 ? undefined : Object.fromEntries(names.map((name) => [name, own[name] === true]));
}

/** Omits `serverFlags` if no server has overrides. */
function toServerFlags({ servers, raft }: Scenario): Pick<ClusterSpec, 'serverFlags'> {
  if (typeof servers === 'number') return {};
  const serverFlags = servers.map((server) => getServerFlagOverrides(server, raft) ?? null);
  return serverFlags.every((flags) => flags === null) ? {} : { serverFlags };
}

/** Returns the links indexed by `from * hosts + to`, using host indexes (servers first, then clients). */
function buildLinkMatrix(scenario: Scenario, servers: number, clients: number): NetworkLink[] {
  const { network = {} } = scenario;
  const common = defaultLink(scenario);
  const hosts = servers + clients;
  const links = new Array<NetworkLink>(hosts * hosts).fill(common);
  const indexOf = (name: string): number => {
    const address = parseAddressOrThrow(name);
    return address > CLIENT_ADDRESS_BASE ? servers + address - CLIENT_ADDRESS_BASE - 1 : address - 1;
  };
  for (const link of network.links ?? [])
    links[indexOf(link.from) * hosts + indexOf(link.to)] = withLinkOverrides(common, link);
  return links;
}

/** Returns the settings of a link without overrides. */
function defaultLink({ network = {} }: Scenario): NetworkLink {
  const zeroLink: NetworkLink = { lowUs: 0, highUs: 0, lossPpm: 0, duplicatePpm: 0, cut: false, scriptedUs: [] };
  return withLinkOverrides(zeroLink, { latencyMs: SCENARIO_DEFAULTS.latencyMs, ...network });
}

function withLinkOverrides(common: NetworkLink, json: Omit<LinkJson, 'from' | 'to'>): NetworkLink {
  return { ...common, ...linkChangeFromJson(json), ...(json.cut !== undefined && { cut: json.cut }) };
}

function toInitialServer(scenario: Scenario, id: ServerId): InitialServer | null {
  const { servers } = scenario;
  const state = typeof servers === 'number' ? undefined : servers[id - 1]?.state;
  if (state === undefined) return null;

  const { role = 'follower' } = state;
  const own = role === 'candidate' || role === 'leader' ? id : null;
  const log = (state.log ?? []).map(entryFromJson);
  const size = serverCount(scenario) + 1;
  const base = getSnapshotLastIndex(state);

  return {
    currentTerm: state.currentTerm ?? 0,
    votedFor: state.votedFor === undefined ? own : parseAddressOrThrow(state.votedFor),
    log,
    snapshot: toInitialSnapshot(state.snapshot),
    commitIndex: Math.max(base, state.commitIndex ?? 0),
    role,
    leaderId: toLeaderId(state, role === 'leader' ? id : null),
    votesGranted: state.votes?.map(parseAddressOrThrow) ?? (role === 'follower' ? [] : [id]),
    nextIndex: toIndexArray(state.nextIndex, size, base + log.length + 1),
    matchIndex: toIndexArray(state.matchIndex, size, 0),
    up: state.down !== true,
  };
}

function toInitialSnapshot(json: SnapshotJson | undefined): InitialSnapshot | null {
  return json === undefined
    ? null
    : { lastIndex: json.lastIndex, lastTerm: json.lastTerm, contents: sortedContents(json) };
}

function sortedContents({ contents = {} }: SnapshotJson): InitialSnapshot['contents'] {
  return Object.entries(contents).sort(([a], [b]) => (a < b ? -1 : 1));
}

function toLeaderId(state: ServerStateJson, own: ServerId | null): ServerId | null {
  return state.leaderId === undefined ? own : parseAddressOrThrow(state.leaderId);
}

function toIndexArray(json: ServerStateJson['nextIndex'], size: number, absent: number): readonly number[] | null {
  if (json === undefined || Object.values(json).every((index) => index === absent)) return null;
  return Array.from({ length: size }, (_, id) => json[`S${id}`] ?? absent);
}

function toInitialMessage(json: MessageJson, voters: readonly ServerId[]): InitialMessage {
  return { from: parseAddressOrThrow(json.from), to: parseAddressOrThrow(json.to), message: toMessage(json, voters) };
}

function toMessage(json: MessageJson, voters: readonly ServerId[]): Message {
  const { term } = json;
  switch (json.type) {
    case 'RequestVoteRequest':
      return { type: json.type, term, ...toCandidateFields(json), byTransfer: json.byTransfer ?? false };
    case 'TimeoutNowRequest': {
      const { leaderId = json.from, lastLogIndex = 0 } = json;
      return { type: json.type, term, leaderId: parseAddressOrThrow(leaderId), lastLogIndex };
    }
    case 'PreVoteRequest':
      return { type: json.type, term, ...toCandidateFields(json) };
    case 'RequestVoteResponse':
    case 'PreVoteResponse':
      return { type: json.type, term, voteGranted: json.voteGranted };
    case 'AppendEntriesRequest':
      return toAppendEntries(json);
    case 'AppendEntriesResponse': {
      const { success, matchIndex = 0, prevLogIndex = 0, conflict } = json;
      const hint = conflict === undefined ? null : { term: conflict.term ?? null, index: conflict.index };
      return { type: json.type, term, success, matchIndex, prevLogIndex, conflict: hint };
    }
    case 'InstallSnapshotRequest':
      return toInstallSnapshot(json, voters);
    case 'InstallSnapshotResponse': {
      const { lastIndex, offset = 0, received = 0, matchIndex = 0 } = json;
      return { type: json.type, term, lastIndex, offset, received, matchIndex };
    }
  }
}

function toCandidateFields(json: Extract<MessageJson, { readonly type: 'RequestVoteRequest' | 'PreVoteRequest' }>) {
  const { candidateId = json.from, lastLogIndex = 0, lastLogTerm = 0 } = json;
  return { candidateId: parseAddressOrThrow(candidateId), lastLogIndex, lastLogTerm };
}

function toAppendEntries(json: Extract<MessageJson, { readonly type: 'AppendEntriesRequest' }>): Message {
  const { type, term, leaderId = json.from, prevLogIndex = 0, prevLogTerm = 0, leaderCommit = 0 } = json;
  const log = Log.of((json.entries ?? []).map(entryFromJson));
  const entries = log.range(1, log.lastIndex);
  return { type, term, leaderId: parseAddressOrThrow(leaderId), prevLogIndex, prevLogTerm, entries, leaderCommit };
}

type InstallJson = Extract<MessageJson, { readonly type: 'InstallSnapshotRequest' }>;

function toInstallSnapshot(json: InstallJson, voters: readonly ServerId[]): InstallSnapshotRequest {
  const { type, term, lastIndex, lastTerm } = json;
  const data = createSnapshotData(new Map(sortedContents(json)));
  return {
    type,
    term,
    leaderId: parseAddressOrThrow(json.leaderId ?? json.from),
    lastIndex,
    lastTerm,
    lastConfig: configurationOfVoters(voters),
    offset: 0,
    data: { data, offset: 0, count: data.size },
    done: true,
  };
}
