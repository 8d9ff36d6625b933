import type { TaggedUnion } from '#base/variants.ts';
import { getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { listServerHosts } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import type { ClusterSpec, World } from '#engine/cluster/types.ts';
import { areConnected, isLinkOpen } from '#engine/simulation/links.ts';
import type { Address } from '#engine/simulation/types.ts';
import {
  type Configuration,
  countVotersAmong,
  isQuorum,
  majorityOf,
  membersOf,
  type ServerId,
  votersOf,
} from '#raft/configuration.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import { isReplicationTarget, type Server } from '#raft/server.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { isDriven } from '#timeline/scaffolding.ts';
import { isWithinScript } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { decideMayStartElection, wouldVoteFor } from '../logs/winners.ts';
import type { WhyNotQuestion } from './question.ts';

/** A cluster counts as stalled after this many election timeouts without a leader or without a response. */
const STALL_TIMEOUTS = 5;

/** A leader or a client response that has been missing for several election timeouts. */
export interface ClusterStall {
  readonly question: Extract<WhyNotQuestion, { readonly kind: 'anyLeader' | 'answer' }>;
  readonly sinceUs: number;
  /** Null if there is no visible lasting cause, so that the stall may resolve itself. */
  readonly cause: StallCause | null;
}

/** The causes that also keep an existing leader from working. */
const CAUSES_AFFECTING_LEADERS: readonly StallCause['key'][] = ['tooFewRun', 'split', 'heldBack', 'leaderHangs'];

/** Returns the lasting cause of a stall. If there is a leader, only causes that affect it count. */
function findRelevantCause(spec: ClusterSpec, world: World, hasLeader: boolean): StallCause | null {
  const cause = findStallCause(spec, world);
  return cause !== null && (!hasLeader || CAUSES_AFFECTING_LEADERS.includes(cause.key)) ? cause : null;
}

/**
 * Returns the stall at a step, if the cluster has had no leader or a client has been waiting for too long. Otherwise
 * null.
 */
export function detectStallAt(timeline: Timeline, step: number): ClusterStall | null {
  const { spec } = timeline;
  if (isSmallProtocol(spec) || spec.freezeTimers || spec.holdMessages || isWithinScript(spec, step)) return null;
  const world = timeline.worldAt(step);
  const lateUs = world.nowUs - STALL_TIMEOUTS * spec.electionTimeout.highUs;
  const hasLeader = findCurrentLeader(world) !== null;
  const since = hasLeader ? findOldestPendingRequest(world) : findLeaderlessSince(timeline, step);
  if (since === null || since.atUs > lateUs) return null;
  const { question, atUs } = since;
  return { question, sinceUs: atUs, cause: findRelevantCause(spec, world, hasLeader) };
}

/** The current leaders and candidates, and any lasting cause that keeps the cluster from having a working leader. */
export interface LeadershipStatus {
  /** Every running server in the leader role, the newest term first. */
  readonly leaders: readonly LeaderStatus[];
  readonly candidates: readonly ServerId[];
  readonly cause: StallCause | null;
}

interface LeaderStatus {
  readonly server: ServerId;
  readonly term: number;
  /** The other running servers that receive its messages and whose responses reach it. */
  readonly answers: readonly ServerId[];
  /** A leader is `followed` if it exchanges messages with a majority that knows no newer term. It is `outnumbered` if it lacks that majority, but may commit without one. */
  readonly state: 'followed' | 'replaced' | 'outnumbered' | 'minority' | 'alone' | 'frozen' | 'hanging';
}

export function getLeadershipStatus(spec: ClusterSpec, world: World): LeadershipStatus {
  const view = new ClusterView(spec, world);
  const works = (id: ServerId) => view.isRunning(id) && view.host(id)?.diskSpeed !== 'hangs';
  const listResponders = (server: ServerId) =>
    view.serverIds.filter((id) => works(id) && id !== server && areConnected(view.world, server, id));
  const servers = listServerHosts(world)
    .filter(({ up }) => up)
    .map(({ state }) => state.raft);
  const leading = servers.filter((server) => server.role === 'leader').sort((a, b) => b.currentTerm - a.currentTerm);

  const classifyLeader = (leader: Server, answers: readonly ServerId[]): LeaderStatus['state'] => {
    const { id, currentTerm } = leader;
    const configuration = view.configurationOf(leader);
    if (!works(id)) return view.isRunning(id) ? 'hanging' : 'frozen';
    if (!isQuorum(configuration, [id, ...answers]) && redefinesQuorum(spec)) return 'outnumbered';
    if (!isQuorum(configuration, [id, ...answers])) return answers.length === 0 ? 'alone' : 'minority';
    // Edited code may have heard of a newer term, and carry on.
    if (!hasKnownHandlers(spec)) return 'followed';
    const willing = answers.filter((other) => (view.server(other)?.currentTerm ?? 0) <= currentTerm);
    return isQuorum(configuration, [id, ...willing]) ? 'followed' : 'replaced';
  };
  const leaders = leading.map((leader) => {
    const answers = listResponders(leader.id).filter((id) => isReplicationTarget(leader, id));
    return { server: leader.id, term: leader.currentTerm, answers, state: classifyLeader(leader, answers) };
  });

  const cause = leaders.some(({ state }) => state === 'followed')
    ? null
    : findRelevantCause(spec, world, leaders.length > 0);

  // A stall cause disregards servers that cannot win anyway, and the headline has no space for that caveat. So drop a
  // cause that disagrees with which servers actually reach a majority.
  const central = servers.filter(
    (server) => works(server.id) && isQuorum(view.configurationOf(server), [server.id, ...listResponders(server.id)]),
  );
  const claimed =
    cause?.key === 'outdated' ? cause.able : cause?.key === 'tooFewRun' || cause?.key === 'split' ? [] : null;
  const isRefuted = claimed !== null && claimed.join() !== central.map(({ id }) => id).join();

  return {
    leaders,
    candidates: servers.filter(({ id, role }) => role === 'candidate' && view.isRunning(id)).map(({ id }) => id),
    cause: isRefuted ? null : cause,
  };
}

type WaitingSince = { readonly question: ClusterStall['question']; readonly atUs: number };

/** Returns the request that has been pending longest among all clients. */
function findOldestPendingRequest({ hosts }: World): WaitingSince | null {
  let longest: WaitingSince | null = null;
  for (const { address: client, state } of hosts) {
    if (state.kind !== 'client') continue;
    for (const { request, startedAtUs: atUs } of [...state.pending, ...state.queued]) {
      if (longest === null || atUs < longest.atUs) longest = { question: { kind: 'answer', client, request }, atUs };
    }
  }
  return longest;
}

/** Returns when the last leader lost its role, or the start of the run if there was none. */
function findLeaderlessSince({ laneChanges }: Timeline, step: number): WaitingSince {
  const ends = new Map<Address, number>();
  const sought = new Set(laneChanges.map(({ address }) => address));
  let lastUs = 0;
  for (let index = laneChanges.length - 1; index >= 0 && sought.size > 0; index--) {
    const change = laneChanges[index];
    if (change === undefined || change.step > step || !sought.has(change.address)) continue;
    if (change.role === 'leader' && change.state !== 'down') {
      lastUs = Math.max(lastUs, ends.get(change.address) ?? 0);
      sought.delete(change.address);
    } else ends.set(change.address, change.atUs);
  }
  return { question: { kind: 'anyLeader' }, atUs: lastUs };
}

/** Why no server can become a working leader, however long the cluster runs. */
export type StallCause = TaggedUnion<'key', StallCauses>;

interface StallCauses {
  /** A majority of voters has crashed, is paused, or has a hanging disk. `half` is set in a joint configuration. */
  tooFewRun: AvailableVoters & { readonly half: 'old' | 'new' | null };
  /** No server exchanges messages with a majority. `reach` lists each server's connections. */
  split: AvailableVoters & JointHalves & { readonly reach: readonly ServerReach[] };
  /** Some servers reach a majority, but too many in it have a newer log. */
  outdated: { readonly able: readonly ServerId[]; readonly newer: readonly ServerId[] };
  /** A leader without a majority keeps others from starting an election or from voting. */
  heldBack: JointHalves & {
    readonly leader: ServerId;
    readonly hears: readonly ServerId[];
    readonly answers: readonly ServerId[];
  };
  /** The election timers of all possible winners are stopped. */
  timersStopped: { readonly servers: readonly ServerId[] };
  /** The leader cannot write to disk, but its heartbeats keep the others from electing a new one. */
  leaderHangs: { readonly leader: ServerId };
}

interface JointHalves {
  /** Set in a joint configuration, where a majority of all servers is not enough. */
  readonly joint?: { readonly old: readonly ServerId[]; readonly voters: readonly ServerId[] };
}

function getJointHalves({ old, voters }: Configuration): JointHalves {
  return old === null ? {} : { joint: { old, voters } };
}

/** Why a server cannot vote. */
export type VoterUnavailableReason = 'neverStarted' | 'crashed' | 'frozen' | 'hanging' | 'emptied';

export type UnavailableVoters = { readonly [state in VoterUnavailableReason]: readonly ServerId[] };

interface AvailableVoters extends UnavailableVoters {
  readonly running: readonly ServerId[];
  readonly voters: readonly ServerId[];
}

interface ServerReach {
  readonly server: ServerId;
  readonly others: readonly ServerId[];
  /** The servers that it reaches but does not hear from. */
  readonly unheard: readonly ServerId[];
}

/**
 * Returns what keeps every server from leading until something is repaired, or null if one could lead. Each server uses
 * the majority of its own configuration, which for a removed server differs from the others'.
 */
export function findStallCause(spec: ClusterSpec, world: World): StallCause | null {
  if (redefinesQuorum(spec)) return null;
  const view = new ClusterView(spec, world);
  const able = view.serverIds.filter((id) => getUnavailableReason(view, id) === null);
  const contenders = able.flatMap((id) => view.server(id) ?? []).filter((server) => mayLead(view, server));

  const listReachable = ({ id: server }: Server) =>
    able.filter((id) => id !== server && areConnected(view.world, server, id));
  const hasQuorumWith = (server: Server, by: readonly ServerId[]) =>
    isQuorum(view.configurationOf(server), [server.id, ...by]);
  const refusing = (server: Server) => listReachable(server).filter((id) => !wouldVoteFor(view, server, id));
  const willing = (server: Server) => listReachable(server).filter((id) => wouldVoteFor(view, server, id));

  const central = contenders.filter((server) => hasQuorumWith(server, listReachable(server)));
  const winners = central.filter((server) => hasQuorumWith(server, willing(server))).map(({ id }) => id);
  if (winners.length > 0) {
    // Within a script or a steering command, the timers wait for the driver.
    const areStopped =
      !isDriven(spec, world) &&
      winners.every((id) => view.electionDueUs(id) === null && view.server(id)?.role !== 'leader');
    return findBlockingLeader(view, able) ?? (areStopped ? { key: 'timersStopped', servers: winners } : null);
  }

  const configuration = findLatestConfiguration(view);
  if (configuration === null) return null;
  const halves = [configuration.voters, configuration.old ?? configuration.voters];
  const short = halves.find((half) => countVotersAmong(half, able) < majorityOf(half.length));
  if (short !== undefined) {
    const half = configuration.old === null ? null : short === configuration.voters ? 'new' : 'old';
    const running = short.filter((id) => able.includes(id));
    return { key: 'tooFewRun', half, running, voters: short, ...listUnavailable(view, short) };
  }

  if (central.length > 0) {
    const newer = [...new Set(central.flatMap(refusing))].sort((a, b) => a - b);
    const isByLogs = central.every((server) =>
      refusing(server).every((id) => !isAtLeastAsUpToDate(server.log, (view.server(id) ?? server).log)),
    );
    return !isByLogs ? null : { key: 'outdated', able: central.map(({ id }) => id), newer };
  }

  const voters = votersOf(configuration);
  const among = able.filter((id) => voters.includes(id));
  const reach = among.map((server) => ({
    server,
    others: able.filter((id) => id !== server && areConnected(view.world, server, id)),
    unheard: able.filter(
      (id) => id !== server && isLinkOpen(view.world, server, id) && !isLinkOpen(view.world, id, server),
    ),
  }));
  return (
    findBlockingLeader(view, able) ?? {
      key: 'split',
      running: among,
      voters,
      reach,
      ...listUnavailable(view, voters),
      ...getJointHalves(configuration),
    }
  );
}

/** Whether the run's rules or code may elect or commit with other servers than a majority of the voters. */
function redefinesQuorum({ rules, broken, code }: ClusterSpec): boolean {
  if (code !== undefined) return true;
  return (rules?.win ?? rules?.commit) !== undefined || broken.some((name) => getBrokenRule(name).counts !== undefined);
}

function mayLead(view: ClusterView, server: Server): boolean {
  return server.role === 'leader' || decideMayStartElection(view, server).outcome;
}

/** Returns why a server cannot vote, or null if it can. */
function getUnavailableReason(view: ClusterView, id: ServerId): VoterUnavailableReason | null {
  const host = view.host(id);
  if (host?.up !== true) return view.wasStarted(id) ? 'crashed' : 'neverStarted';
  if (host.paused) return 'frozen';
  if (host.diskSpeed === 'hangs') return 'hanging';
  return view.server(id)?.mayVote === 'onceCaughtUp' ? 'emptied' : null;
}

export function listUnavailable(view: ClusterView, voters: readonly ServerId[]): UnavailableVoters {
  const those = (state: VoterUnavailableReason) => voters.filter((id) => getUnavailableReason(view, id) === state);
  return {
    neverStarted: those('neverStarted'),
    crashed: those('crashed'),
    frozen: those('frozen'),
    hanging: those('hanging'),
    emptied: those('emptied'),
  };
}

/** Returns the configuration in the newest log, preferring running servers. One that was never added knows none. */
export function findLatestConfiguration(view: ClusterView): Configuration | null {
  const server = view.findBestInformed();
  return server === null ? null : view.configurationOf(server);
}

/** Finds a leader that cannot make progress but whose heartbeats still reach other servers. */
function findBlockingLeader(view: ClusterView, able: readonly ServerId[]): StallCause | null {
  for (const leader of view.serverIds.filter((id) => view.isRunning(id))) {
    const server = view.server(leader);
    if (server?.role !== 'leader') continue;
    const members = membersOf(view.configurationOf(server));
    const hears = able.filter((id) => id !== leader && members.includes(id) && isLinkOpen(view.world, leader, id));
    const answers = hears.filter((id) => isLinkOpen(view.world, id, leader));
    if (hears.length > 0 && getUnavailableReason(view, leader) === 'hanging') return { key: 'leaderHangs', leader };
    if (hears.length > 0 && !isQuorum(view.configurationOf(server), [leader, ...answers])) {
      return { key: 'heldBack', leader, hears, answers, ...getJointHalves(view.configurationOf(server)) };
    }
  }
  return null;
}
