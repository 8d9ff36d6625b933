import { ELECTION_TIMER } from '../../engine/cluster/types.ts';
import { isVoter, type ServerId } from '../../raft/configuration.ts';
import { nonVoterElectionValues } from '../../raft/extensions/latest-configuration.ts';
import type { Message } from '../../raft/messages.ts';
import { type Decision, decide } from '../../raft/rules.ts';
import { type Candidate, type Leader, peersOf, type Server } from '../../raft/server.ts';
import { type MajorityNeeds, ownVote, pollOf } from './ballot.ts';
import { type Condition, condition, effortOf, NEVER, type Next, running } from './condition.ts';
import { asRunning, isLeader, type Sight, tryStep, written } from './sight.ts';

/** What has to happen before a server leads. */
export interface Prospect {
  readonly id: ServerId;
  /** Conditions for starting an election. */
  readonly starting: readonly Condition[];
  /** Conditions for winning, once it is a candidate. */
  readonly winning: readonly Condition[];
  /** The server as the leader that it would be. Null if it cannot win at present. */
  readonly leader: Leader | null;
  readonly effort: number;
}

/** Whether the server may start an election when its timer runs out, and by which rule. */
export function decisionToStart(server: Server): Decision {
  const values = { isLeader: server.role === 'leader', isVoter: isVoter(server.configuration, server.id) };
  if (values.isLeader || values.isVoter) return decide('electionTimeoutRule', values);
  return decide('removedServerElectionRule', nonVoterElectionValues(server));
}

/** The election is tried out with the engine's own steps, from the server's present state. */
export function prospectOf(sight: Sight, id: ServerId): Prospect | null {
  const server = asRunning(sight, id);
  return server === null ? null : (electionGoingOn(sight, server) ?? electionFromStart(sight, server));
}

/** The same, but with a new election after the next timeout. */
export function prospectAnew(sight: Sight, id: ServerId): Prospect | null {
  const server = asRunning(sight, id);
  return server === null ? null : electionFromStart(sight, server);
}

function startOf(sight: Sight, server: Server): Condition[] {
  const { id, role } = server;
  const decision = decisionToStart(server);
  const may = condition({ key: 'mayStand', server: id, role }, decision.rule, decision.outcome, { decision });
  return [running(sight, id), may];
}

/** The election that the server has started. Null if it can no longer win it. */
function electionGoingOn(sight: Sight, server: Server): Prospect | null {
  const base = startOf(sight, server);
  if (server.role === 'pre-candidate') {
    const pre = pollOf(sight, server);
    if (pre.chosen === null) return null;
    const starting = [...base, timerOut(sight, server, true), pre.majority];
    return candidacy(sight, server, starting, asCandidate(sight, server));
  }
  if (server.role !== 'candidate') return null;
  const starting = [...base, timerOut(sight, server, true)];
  const going = candidacy(sight, server, starting, server);
  return going.leader === null ? null : going;
}

/** The next election, which starts when the timer runs out. */
function electionFromStart(sight: Sight, server: Server): Prospect {
  const base = startOf(sight, server);
  const { id } = server;
  if (base.some(({ claim, holds }) => claim.key === 'mayStand' && !holds)) return prospect(id, base, [], null);
  const fired = tryStep(sight, server, { type: 'ElectionTimerFired' }).server;
  const pre = fired.role === 'pre-candidate' ? [pollOf(sight, fired).majority] : [];
  const starting = [...base, timerOut(sight, server, false), ...pre];
  return candidacy(sight, server, starting, asCandidate(sight, server));
}

/** The server after it has started an election, without asking for pre-votes first. */
export function asCandidate(sight: Sight, server: Server): Server {
  return tryStep(sight, server, { type: 'ElectionTimerFired' }, { preVote: false }).server;
}

function candidacy(sight: Sight, server: Server, starting: readonly Condition[], contender: Server): Prospect {
  const { id } = server;
  const withOwnVote = written(sight, contender);
  if (isLeader(withOwnVote)) return prospect(id, starting, [], withOwnVote);
  if (withOwnVote.role !== 'candidate' || contender.role !== 'candidate') return prospect(id, starting, [], null);
  const poll = pollOf(sight, withOwnVote);
  const own = server.role === 'candidate' && server.currentTerm === contender.currentTerm ? ownVote(sight, server) : [];
  return prospect(id, starting, [...own, poll.majority], electedIn(sight, withOwnVote, poll));
}

/** A candidate that hears of a newer term has to win in a term after that. */
function electedIn(sight: Sight, candidate: Candidate, poll: MajorityNeeds): Leader | null {
  if (poll.chosen === null) return null;
  const newest = Math.max(0, ...poll.chosen.map((id) => sight.server(id)?.currentTerm ?? 0));
  if (newest <= candidate.currentTerm) return elected(sight, candidate, poll.chosen);
  const message = { type: 'RequestVoteResponse', term: newest, voteGranted: false } as const;
  const from = poll.chosen[0] ?? candidate.id;
  const taught = tryStep(sight, candidate, { type: 'MessageReceived', from, message }).server;
  const contender = written(sight, asCandidate(sight, taught));
  return contender.role === 'candidate' ? elected(sight, contender, poll.chosen) : null;
}

function prospect(
  id: ServerId,
  starting: readonly Condition[],
  winning: readonly Condition[],
  leader: Leader | null,
): Prospect {
  return { id, starting, winning, leader, effort: leader === null ? NEVER : distanceOf([...starting, ...winning]) };
}

/** How much it takes to make all of these true. Of a majority only the chosen voters count. */
function distanceOf(conditions: readonly Condition[]): number {
  let distance = 0;
  for (const one of conditions) {
    if (one.holds) continue;
    const { claim } = one;
    if (claim.key !== 'majority') distance += effortOf([one]);
    else if (claim.chosen === null) distance += NEVER;
    else {
      for (const { claim: ballot, parts } of one.parts) {
        if (ballot.key === 'ballot' && claim.chosen.includes(ballot.voter)) distance += effortOf(parts);
      }
    }
  }
  return distance;
}

/** The candidate after the chosen voters have voted for it, with everything on its disk. */
function elected(sight: Sight, candidate: Candidate, chosen: readonly ServerId[]): Leader | null {
  let server: Server = candidate;
  for (const voter of chosen) {
    const message = { type: 'RequestVoteResponse', term: candidate.currentTerm, voteGranted: true } as const;
    server = tryStep(sight, server, { type: 'MessageReceived', from: voter, message }).server;
  }
  const leader = written(sight, server);
  return isLeader(leader) ? leader : null;
}

/** The election timer has run out. For a candidate that has not won it has to run out again. */
function timerOut(sight: Sight, server: Server, isCandidate: boolean): Condition {
  const { id, role } = server;
  const dueAtUs = sight.electionDueUs(id);
  const again = role !== 'follower' && !isCandidate;
  const next: Next[] = [];
  if (!isCandidate && sight.runs(id)) {
    next.push({ kind: 'act', actions: [{ do: 'fireTimer', server: id, timer: ELECTION_TIMER }] });
    if (dueAtUs !== null) next.push({ kind: 'timer', server: id, timer: ELECTION_TIMER, dueAtUs });
  }
  const rule = again ? (role === 'pre-candidate' ? 'repeatPreVoteRequests' : 'splitVote') : 'electionTimeoutRule';
  return condition({ key: 'timerOut', server: id, dueAtUs, again }, rule, isCandidate, { next });
}

/** The servers that could lead next, those with the least effort first. `fits` selects them by their logs. */
export function prospectsOf(sight: Sight, fits: (server: Server) => boolean = () => true): readonly Prospect[] {
  return sight.serverIds
    .filter((id) => {
      const server = sight.server(id);
      return server !== null && server.role !== 'leader' && fits(server);
    })
    .map((id) => prospectOf(sight, id))
    .filter((found) => found !== null)
    .sort((a, b) => a.effort - b.effort);
}

/** A candidate that loses tries again in the next term. After so many elections it has heard of every newer term. */
const ROUNDS = 12;

/**
 * Whether a server could win an election from this moment on, if all servers ran (crashed ones restart from their
 * disks), every message arrived, and it tried again after each defeat. In the end only its log decides.
 */
export function couldWin(sight: Sight, id: ServerId): boolean {
  const server = asRunning(sight, id);
  if (server === null) return false;
  const newest = Math.max(...sight.serverIds.map((other) => sight.server(other)?.currentTerm ?? 0));
  if (server.role === 'leader' && server.currentTerm === newest) return true;
  let contender: Server = server.role === 'leader' ? deposed(sight, server, newest) : server;
  for (let round = 0; round < ROUNDS; round++) {
    contender = contest(sight, written(sight, asCandidate(sight, contender)));
    if (contender.role === 'leader') return true;
    // In a term that no server has voted in yet, only the logs decide.
    if (contender.currentTerm > newest) return false;
  }
  return false;
}

/** The leader of an older term after it has heard of the newest one. It has to be elected again. */
function deposed(sight: Sight, leader: Server, newest: number): Server {
  const from = peersOf(leader)[0] ?? leader.id;
  const message = { type: 'RequestVoteResponse', term: newest, voteGranted: false } as const;
  return tryStep(sight, leader, { type: 'MessageReceived', from, message }).server;
}

/** The candidate after it has asked every voter. It is a follower if one of them knew a newer term. */
function contest(sight: Sight, candidate: Server): Server {
  if (candidate.role !== 'candidate') return candidate;
  let asker: Server = candidate;
  const requests = tryStep(sight, candidate, { type: 'HeartbeatTimerFired' }).sends;
  for (const voter of peersOf(candidate)) {
    const request = requests.find(({ to }) => to === voter)?.message;
    const answer = request === undefined ? null : answerOf(sight, voter, candidate.id, request);
    if (answer === null || asker.role === 'leader') continue;
    asker = tryStep(sight, asker, { type: 'MessageReceived', from: voter, message: answer }).server;
    if (asker.role === 'follower') return asker;
  }
  return asker;
}

/** What the voter would answer. Null if it would not answer. */
function answerOf(sight: Sight, voter: ServerId, from: ServerId, message: Message): Message | null {
  const server = asRunning(sight, voter);
  if (server === null) return null;
  const { sends } = tryStep(sight, server, { type: 'MessageReceived', from, message });
  return sends.find((send) => send.to === from && send.message.type === 'RequestVoteResponse')?.message ?? null;
}

/**
 * The last index up to which no election could change this log: every server that could win has the same entries up to
 * there. If no server could win, this is the whole log.
 */
export function safeIndex(sight: Sight, id: ServerId): number {
  const log = sight.server(id)?.log;
  if (log === undefined) return 0;
  let safe = log.lastIndex;
  for (const other of sight.serverIds) {
    const theirs = sight.server(other)?.log;
    if (other === id || theirs === undefined || !couldWin(sight, other)) continue;
    let shared = Math.min(safe, theirs.lastIndex);
    while (shared > 0 && theirs.termAt(shared) !== log.termAt(shared)) shared--;
    safe = Math.min(safe, shared);
  }
  return safe;
}
