import type { TaggedUnion } from '../../base/variants.ts';
import { findCurrentLeader } from '../../engine/cluster/leader.ts';
import type { ClusterSpec, World } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { countVotersAmong, isQuorum, majorityOf, type ServerId, votersOf } from '../../raft/configuration.ts';
import { logIsUpToDate } from '../../raft/rules/basic.ts';
import type { Server } from '../../raft/server.ts';
import type { Timeline } from '../timeline/timeline.ts';
import { decisionToStart } from './election.ts';
import { Sight } from './sight.ts';
import type { WhyNotQuestion } from './why-not.ts';

/** After so many election timeouts without a leader, or without an answer, a cluster stands still. */
const SEVERAL_TIMEOUTS = 5;

/** Something that has not come about for several election timeouts, though a cluster is there for it. */
export interface Standstill {
  readonly question: Extract<WhyNotQuestion, { readonly kind: 'anyLeader' | 'answer' }>;
  readonly sinceUs: number;
  /** Null if no lasting cause is to be seen, so that it may come by itself. */
  readonly cause: StandstillCause | null;
}

const ALL_PPM = 1_000_000;

/** These keep a leader from working, too. */
const LEADER_FAILS: readonly StandstillCause['key'][] = ['tooFewRun', 'split', 'heldBack', 'leaderHangs'];

/** What lasts, as far as it matters with or without a leader. */
function lastingIn(spec: ClusterSpec, world: World, hasLeader: boolean): StandstillCause | null {
  const cause = causeIn(spec, world);
  return cause !== null && (!hasLeader || LEADER_FAILS.includes(cause.key)) ? cause : null;
}

/** What stands still at a moment: nobody leads, or a client waits. Null if nothing does. */
export function standstillAt(timeline: Timeline, step: number): Standstill | null {
  const { spec } = timeline;
  if (spec.lesson !== undefined || spec.freezeTimers || spec.holdMessages) return null;
  const world = timeline.worldAt(step);
  const lateUs = world.nowUs - SEVERAL_TIMEOUTS * spec.electionTimeout.highUs;
  const hasLeader = findCurrentLeader(world) !== null;
  const since = hasLeader ? waitingSince(world) : leaderlessSince(timeline, step);
  if (since === null || since.atUs > lateUs) return null;
  const { question, atUs } = since;
  return { question, sinceUs: atUs, cause: lastingIn(spec, world, hasLeader) };
}

/** Who leads at a moment, and what keeps that from being of use however long everybody waits. */
export interface LeadershipNow {
  /** Every server with the role of leader, the newest term first. */
  readonly leaders: readonly LeaderNow[];
  readonly candidates: readonly ServerId[];
  readonly cause: StandstillCause | null;
}

interface LeaderNow {
  readonly server: ServerId;
  readonly term: number;
  /** The other servers that run, get its messages, and whose answers reach it. */
  readonly answers: readonly ServerId[];
  /** A leader that is `followed` exchanges messages with a majority that knows no newer term. */
  readonly state: 'followed' | 'replaced' | 'minority' | 'alone' | 'frozen' | 'hanging';
}

export function leadershipIn(spec: ClusterSpec, world: World): LeadershipNow {
  const sight = new Sight(spec, world);
  const works = (id: ServerId) => sight.runs(id) && sight.host(id)?.diskSpeed !== 'hangs';
  const answersOf = (server: ServerId) => sight.serverIds.filter((id) => works(id) && connects(sight, server, id));
  const servers = world.hosts.flatMap(({ state, up }) => (up && state.kind === 'server' ? [state.raft] : []));
  const leading = servers.filter(({ role }) => role === 'leader').sort((a, b) => b.currentTerm - a.currentTerm);
  const standingOf = ({ id, configuration, currentTerm }: Server, answers: readonly ServerId[]): LeaderNow['state'] => {
    if (!works(id)) return sight.runs(id) ? 'hanging' : 'frozen';
    if (!isQuorum(configuration, [id, ...answers])) return answers.length === 0 ? 'alone' : 'minority';
    const willing = answers.filter((other) => (sight.server(other)?.currentTerm ?? 0) <= currentTerm);
    return isQuorum(configuration, [id, ...willing]) ? 'followed' : 'replaced';
  };
  const leaders = leading.map((leader) => {
    const answers = answersOf(leader.id);
    return { server: leader.id, term: leader.currentTerm, answers, state: standingOf(leader, answers) };
  });
  const cause = leaders.some(({ state }) => state === 'followed') ? null : lastingIn(spec, world, leaders.length > 0);
  // A cause leaves out servers that cannot win anyway. A headline has no room to say so, and rather says nothing.
  const central = servers.filter(
    ({ id, configuration }) => works(id) && isQuorum(configuration, [id, ...answersOf(id)]),
  );
  const claimed =
    cause?.key === 'outdated' ? cause.able : cause?.key === 'tooFewRun' || cause?.key === 'split' ? [] : null;
  const isRefuted = claimed !== null && claimed.join() !== central.map(({ id }) => id).join();
  return {
    leaders,
    candidates: servers.filter(({ id, role }) => role === 'candidate' && sight.runs(id)).map(({ id }) => id),
    cause: isRefuted ? null : cause,
  };
}

type WaitingSince = { readonly question: Standstill['question']; readonly atUs: number };

/** The request that a client has waited for longest. */
function waitingSince({ hosts }: World): WaitingSince | null {
  let longest: WaitingSince | null = null;
  for (const { address: client, state } of hosts) {
    if (state.kind !== 'client') continue;
    for (const { request, startedAtUs: atUs } of [...state.pending, ...state.queued]) {
      if (longest === null || atUs < longest.atUs) longest = { question: { kind: 'answer', client, request }, atUs };
    }
  }
  return longest;
}

/** When the last leader stopped to be one. The start of the run, if there was none. */
function leaderlessSince({ laneChanges }: Timeline, step: number): WaitingSince {
  const ends = new Map<Address, number>();
  const sought = new Set(laneChanges.map(({ address }) => address));
  let lastUs = 0;
  for (let place = laneChanges.length - 1; place >= 0 && sought.size > 0; place--) {
    const change = laneChanges[place];
    if (change === undefined || change.step > step || !sought.has(change.address)) continue;
    if (change.role === 'leader' && change.state !== 'down') {
      lastUs = Math.max(lastUs, ends.get(change.address) ?? 0);
      sought.delete(change.address);
    } else ends.set(change.address, change.atUs);
  }
  return { question: { kind: 'anyLeader' }, atUs: lastUs };
}

/** Why no server comes to lead, however long everybody waits. */
export type StandstillCause = TaggedUnion<'key', Causes>;

interface Causes {
  /** Most voters have crashed, are frozen, or have a disk that hangs. */
  tooFewRun: VotersAtHand & { readonly [state in Stopped]: readonly ServerId[] };
  /** No server exchanges messages with a majority. By server: whom it reaches and hears. */
  split: VotersAtHand & { readonly reach: readonly ServerReach[] };
  /** Some reach a majority, but too many of those have a newer log. */
  outdated: { readonly able: readonly ServerId[]; readonly newer: readonly ServerId[] };
  /** A leader without a majority keeps others from starting an election, or from voting. */
  heldBack: { readonly leader: ServerId; readonly hears: readonly ServerId[]; readonly answers: readonly ServerId[] };
  /** The election timers of those that could win stand still. */
  timersStopped: { readonly servers: readonly ServerId[] };
  /** The leader can store nothing, but its heartbeats keep the others from electing another one. */
  leaderHangs: { readonly leader: ServerId };
}

/** Why a server cannot vote. */
export type Stopped = 'neverStarted' | 'crashed' | 'frozen' | 'hanging' | 'emptied';

interface VotersAtHand {
  readonly running: readonly ServerId[];
  readonly voters: readonly ServerId[];
}

interface ServerReach {
  readonly server: ServerId;
  readonly others: readonly ServerId[];
  /** Those that it reaches, but does not hear. */
  readonly unheard: readonly ServerId[];
}

/**
 * What keeps every server from leading as long as nothing is repaired. Null if one could. Each server counts the majority of
 * its own configuration, which a removed one does not share with the others.
 */
export function causeIn(spec: ClusterSpec, world: World): StandstillCause | null {
  const sight = new Sight(spec, world);
  const running = sight.serverIds.filter((id) => sight.runs(id));
  const able = running.filter((id) => stateOf(sight, id) === null);
  const contenders = able.flatMap((id) => sight.server(id) ?? []).filter((one) => mayLead(one));
  const othersOf = ({ id: server }: Server) => able.filter((id) => connects(sight, server, id));
  const isCarried = (server: Server, by: readonly ServerId[]) => isQuorum(server.configuration, [server.id, ...by]);
  const refusing = (server: Server) => othersOf(server).filter((id) => !isAtLeastAsNew(sight, server.id, id));
  const willing = (server: Server) => othersOf(server).filter((id) => isAtLeastAsNew(sight, server.id, id));
  const central = contenders.filter((server) => isCarried(server, othersOf(server)));
  const winners = central.filter((server) => isCarried(server, willing(server))).map(({ id }) => id);
  if (winners.length > 0) {
    const areStopped = winners.every((id) => sight.electionDueUs(id) === null && sight.server(id)?.role !== 'leader');
    return heldBack(sight, able) ?? (areStopped ? { key: 'timersStopped', servers: winners } : null);
  }
  const { configuration } = newestOf(running.length === 0 ? sight.serverIds : running, sight);
  const halves = [configuration.voters, configuration.old ?? configuration.voters];
  const short = halves.find((half) => countVotersAmong(half, able) < majorityOf(half.length));
  if (short !== undefined) return tooFewOf(sight, short);
  if (central.length > 0) {
    const newer = [...new Set(central.flatMap(refusing))].sort((a, b) => a - b);
    return { key: 'outdated', able: central.map(({ id }) => id), newer };
  }
  const voters = votersOf(configuration);
  const among = able.filter((id) => voters.includes(id));
  const reach = among.map((server) => ({
    server,
    others: able.filter((id) => connects(sight, server, id)),
    unheard: able.filter((id) => id !== server && reaches(sight, server, id) && !reaches(sight, id, server)),
  }));
  return heldBack(sight, able) ?? { key: 'split', running: among, voters, reach };
}

function mayLead(server: Server): boolean {
  return server.role === 'leader' || decisionToStart(server).outcome;
}

/** Why a server cannot vote. Null if it can. */
function stateOf(sight: Sight, id: ServerId): Stopped | null {
  const host = sight.host(id);
  if (host?.up !== true) return (host?.life ?? 0) > 0 ? 'crashed' : 'neverStarted';
  if (host.paused) return 'frozen';
  if (host.diskSpeed === 'hangs') return 'hanging';
  return sight.server(id)?.mayVote === 'onceCaughtUp' ? 'emptied' : null;
}

function tooFewOf(sight: Sight, voters: readonly ServerId[]): StandstillCause {
  const those = (state: Stopped | null) => voters.filter((id) => stateOf(sight, id) === state);
  return {
    key: 'tooFewRun',
    running: those(null),
    voters,
    neverStarted: those('neverStarted'),
    crashed: those('crashed'),
    frozen: those('frozen'),
    hanging: those('hanging'),
    emptied: those('emptied'),
  };
}

function newestOf(ids: readonly ServerId[], sight: Sight): Server {
  const servers = ids.flatMap((id) => sight.server(id) ?? []);
  return servers.reduce((best, other) => (isNewer(best, other) ? other : best));
}

function isNewer({ log }: Server, { log: other }: Server): boolean {
  return other.lastTerm > log.lastTerm || (other.lastTerm === log.lastTerm && other.lastIndex > log.lastIndex);
}

/** A connection that loses every message is as good as cut. */
function reaches(sight: Sight, from: ServerId, to: ServerId): boolean {
  const { cut, lossPpm } = sight.link(from, to);
  return !cut && lossPpm < ALL_PPM;
}

/** Messages get there and back. */
function connects(sight: Sight, one: ServerId, other: ServerId): boolean {
  return one !== other && reaches(sight, one, other) && reaches(sight, other, one);
}

function isAtLeastAsNew(sight: Sight, candidate: ServerId, voter: ServerId): boolean {
  const [theirs, own] = [sight.server(candidate)?.log, sight.server(voter)?.log];
  if (theirs === undefined || own === undefined) return false;
  return logIsUpToDate({
    candidateLastLogTerm: theirs.lastTerm,
    candidateLastLogIndex: theirs.lastIndex,
    lastLogTerm: own.lastTerm,
    lastLogIndex: own.lastIndex,
  });
}

/** A leader that no majority answers, and whom its heartbeats reach. */
function heldBack(sight: Sight, able: readonly ServerId[]): StandstillCause | null {
  for (const leader of sight.serverIds.filter((id) => sight.runs(id))) {
    const server = sight.server(leader);
    if (server?.role !== 'leader') continue;
    const hears = able.filter((id) => id !== leader && reaches(sight, leader, id));
    const answers = hears.filter((id) => reaches(sight, id, leader));
    if (hears.length > 0 && stateOf(sight, leader) === 'hanging') return { key: 'leaderHangs', leader };
    if (hears.length > 0 && !isQuorum(server.configuration, [leader, ...answers])) {
      return { key: 'heldBack', leader, hears, answers };
    }
  }
  return null;
}
