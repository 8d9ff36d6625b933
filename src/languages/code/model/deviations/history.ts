import type { WireMessage } from '#engine/cluster/types.ts';
import type { Operation } from '#raft/command.ts';
import { quorumIndex, type ServerId } from '#raft/configuration.ts';
import type { Log } from '#raft/log.ts';
import { peersOf, type Server } from '#raft/server.ts';
import { countSavedEntries, logsAgreeAt, matchesPrevious } from './logs.ts';
import {
  getLastCoveredIndex,
  hearsLeader,
  isAccepted,
  isLeaderRequest,
  type ServerStep,
  startsElection,
  startsElectionTimer,
} from './server-step.ts';

/** What a server has done and been told in one term. The checks read this, and never a program's own bookkeeping. */
interface TermHistory {
  readonly number: number;
  /** The first vote that the server has cast, and the step in which it did. */
  vote: { readonly candidate: ServerId; readonly step: number } | null;
  /** The other servers whose votes have arrived. */
  readonly voters: Set<ServerId>;
  /** For a leader: the highest index that each follower has acknowledged. */
  readonly acknowledged: number[];
  /** For a leader: when it won, and when it last had a reply from each follower. */
  wonAtUs: number;
  readonly repliedAtUs: number[];
  /** For a follower: how far its log is known to match the leader's, and the highest `leaderCommit`. */
  matchedIndex: number;
  leaderCommit: number;
  hasLeader: boolean;
}

/** A step in which Figure 2 has a server reset its election timer. */
interface TimerReset {
  readonly step: number;
  readonly atUs: number;
  readonly peer: ServerId;
  readonly hasStartedTimer: boolean;
}

interface ServerHistory {
  term: TermHistory;
  /** The highest index that the server can know to be committed. It outlasts a crash, since a program may save it. */
  committable: number;
  /** The highest `commitIndex` so far, which may fall by the formula of Figure 2. */
  committed: number;
  /** The highest `lastApplied` since its latest start, before the current step. */
  applied: number;
  /** The latest request from a leader, and the latest vote that the server has granted. */
  leaderContact: TimerReset | null;
  grantedVote: TimerReset | null;
  /** When the server last had a reason to reset its election timer. */
  waitingSinceUs: number;
  /** The time of its latest start. */
  startedAtUs: number;
}

/** The circumstances of a reply, which are needed when it leaves and when it arrives. */
interface Exchange {
  readonly request: WireMessage;
  readonly step: number;
  /** The replying server's log after the step. */
  readonly log: Log;
}

/** What the messages of a run have told each server so far. */
export class RunHistory {
  readonly exchanges = new WeakMap<WireMessage, Exchange>();
  /** The operation of each client request that has reached a server, by `getRequestKey`. */
  readonly operations = new Map<string, Operation>();
  private readonly servers: (ServerHistory | undefined)[] = [];

  of(server: Server): ServerHistory {
    return this.servers[server.id] ?? this.trust(server, 0);
  }

  /** Takes a state that is given or set by hand as it is. */
  trust(server: Server, step: number): ServerHistory {
    const term = createTermHistory(server.currentTerm);
    if (server.votedFor !== null) term.vote = { candidate: server.votedFor, step };
    if (server.role === 'leader') term.acknowledged.push(...server.matchIndex);
    if (server.role === 'candidate') for (const id of server.votesGranted) term.voters.add(id);
    term.voters.delete(server.id);

    const { commitIndex } = server;
    const history = {
      term,
      committable: commitIndex,
      committed: commitIndex,
      applied: server.lastApplied,
      leaderContact: null,
      grantedVote: null,
      waitingSinceUs: 0,
      startedAtUs: 0,
    };
    this.servers[server.id] = history;
    return history;
  }

  /** Must be called before the step is checked. */
  record(step: ServerStep): void {
    const { run, was, is, received, reply, peer } = step;
    const history = this.of(was);
    const hasLostVote = step.isRestart && history.term.vote?.candidate !== is.votedFor;
    if (history.term.number !== is.currentTerm || hasLostVote) history.term = createTermHistory(is.currentTerm);

    if (received !== null && reply !== null)
      this.exchanges.set(reply, { request: received, step: run.step, log: is.log });
    if (received?.type === 'ClientRequest') this.operations.set(getRequestKey(peer, received), received.operation);

    if (step.isRestart) history.startedAtUs = run.nowUs;
    history.applied = step.isRestart ? 0 : Math.max(history.applied, was.lastApplied);

    const hasNewRole = step.isRestart || is.role !== was.role || startsElection(step);
    if (hasNewRole || hearsLeader(step) || isAccepted(step)) history.waitingSinceUs = run.nowUs;

    recordVotes(step, history.term);
    if (received?.type === 'RequestVoteRequest' && isAccepted(step)) history.grantedVote = readTimerReset(step);
    if (hearsLeader(step)) recordLeaderRequest(step, history);
    if (is.role === 'leader') {
      recordFollowerContact(step, history.term);

      const { acknowledged } = history.term;
      acknowledged[peer] = Math.max(acknowledged[peer] ?? 0, this.readAcknowledgement(step));

      // An entry of an older term is safe too, once every server stores it (§5.4.2).
      const onAllFollowers = Math.min(...peersOf(is).map((id) => acknowledged[id] ?? 0));
      const onAll = Math.min(onAllFollowers, countSavedEntries(step.after.disk, is.log));
      history.committable = Math.max(history.committable, this.findCommittableIndex(step), onAll);
    }
    history.committed = Math.max(history.committed, is.commitIndex);
  }

  /** Lists the servers whose votes a server has in its term, including its own. */
  listSupporters(server: Server): ServerId[] {
    const { voters, vote } = this.of(server).term;
    return vote?.candidate === server.id ? [server.id, ...voters] : [...voters];
  }

  /** Returns the time since which a majority has replied to a leader. Winning the election counts as such a contact. */
  findMajorityContactUs(leader: Server): number {
    const { wonAtUs, repliedAtUs } = this.of(leader).term;
    return quorumIndex(leader.configuration, (id) => (id === leader.id ? Infinity : (repliedAtUs[id] ?? wonAtUs)));
  }

  /** Returns the highest index on a majority, as far as the leader knows, if its own copy reaches to `ownIndex`. */
  findMajorityIndex(leader: Server, ownIndex: number): number {
    const { acknowledged } = this.of(leader).term;
    return quorumIndex(leader.configuration, (id) => (id === leader.id ? ownIndex : (acknowledged[id] ?? 0)));
  }

  /** Returns the N of Figure 2's commit rule, or 0 if there is none. */
  findCommittableIndex({ is, after }: ServerStep): number {
    const index = this.findMajorityIndex(is, countSavedEntries(after.disk, is.log));
    return is.log.termAt(index) === is.currentTerm ? index : 0;
  }

  /** Returns the last index that a received reply acknowledges, or 0. */
  readAcknowledgement({ received, is }: ServerStep): number {
    if (received?.type !== 'AppendEntriesResponse' && received?.type !== 'InstallSnapshotResponse') return 0;
    if (received.term !== is.currentTerm || ('success' in received && !received.success)) return 0;

    // A reply that the scenario has put in flight has no request.
    const exchange = this.exchanges.get(received);
    if (exchange === undefined) return received.matchIndex;

    const { request, log } = exchange;
    if (!isLeaderRequest(request) || request.term !== is.currentTerm) return 0;

    // A follower may acknowledge more than the request covers, as long as that is true.
    const covered = getLastCoveredIndex(request);
    return logsAgreeAt(log, is.log, received.matchIndex) ? Math.max(covered, received.matchIndex) : covered;
  }
}

export function getRequestKey(client: number, { request }: { readonly request: number }): string {
  return `${client}#${request}`;
}

function createTermHistory(number: number): TermHistory {
  return {
    number,
    vote: null,
    voters: new Set(),
    acknowledged: [],
    wonAtUs: 0,
    repliedAtUs: [],
    matchedIndex: 0,
    leaderCommit: 0,
    hasLeader: false,
  };
}

function recordVotes(step: ServerStep, term: TermHistory): void {
  const { run, id, received, peer } = step;
  if (startsElection(step)) term.vote ??= { candidate: id, step: run.step };
  if (received?.type === 'RequestVoteRequest' && isAccepted(step)) term.vote ??= { candidate: peer, step: run.step };
  if (received?.type === 'RequestVoteResponse' && received.voteGranted && received.term === term.number)
    term.voters.add(peer);
}

function recordFollowerContact({ run, was, received, peer }: ServerStep, term: TermHistory): void {
  if (was.role !== 'leader') term.wonAtUs = run.nowUs;

  const isReply = received?.type === 'AppendEntriesResponse' || received?.type === 'InstallSnapshotResponse';
  if (isReply && received.term === term.number) term.repliedAtUs[peer] = run.nowUs;
}

function readTimerReset(step: ServerStep): TimerReset {
  const { run, peer } = step;
  return { step: run.step, atUs: run.nowUs, peer, hasStartedTimer: startsElectionTimer(step) };
}

function recordLeaderRequest(step: ServerStep, history: ServerHistory): void {
  const { was, received } = step;
  const { term } = history;
  history.leaderContact = readTimerReset(step);
  term.hasLeader = true;

  if (received?.type === 'InstallSnapshotRequest') {
    history.committable = Math.max(history.committable, received.lastIndex);
    history.committed = Math.max(history.committed, received.lastIndex);
  } else if (received?.type === 'AppendEntriesRequest') {
    if (matchesPrevious(was.log, received))
      term.matchedIndex = Math.max(term.matchedIndex, getLastCoveredIndex(received));
    term.leaderCommit = Math.max(term.leaderCommit, received.leaderCommit);
    history.committable = Math.max(history.committable, Math.min(term.leaderCommit, term.matchedIndex));
  }
}
