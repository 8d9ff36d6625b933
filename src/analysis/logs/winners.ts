import { isVoter, type ServerId } from '#raft/configuration.ts';
import { nonVoterElectionValues } from '#raft/extensions/latest-configuration.ts';
import type { Decision } from '#raft/rules.ts';
import { cloneServer, extractDurableState, type Server } from '#raft/server.ts';
import {
  type ClusterView,
  dryRunRaftStep,
  simulateBecomingCandidate,
  withWritesCompleted,
} from '#timeline/cluster-view.ts';
import { type Tally, tallyVotes } from '../tallies/tally.ts';

/** Who can win the next election, and with whose votes. It asks the rules in use. */

export interface ElectionOutlook {
  readonly server: ServerId;
  readonly canWin: boolean;
  /** The votes that it would get in a new term, its own included. */
  readonly tally: Tally;
}

/** Decides whether the server may start an election when its timer expires, and by which rule. */
export function decideMayStartElection(view: ClusterView, server: Server): Decision {
  const values = { isLeader: server.role === 'leader', isVoter: isVoter(view.configurationOf(server), server.id) };
  if (values.isLeader || values.isVoter) return view.decide(server, 'electionTimeoutRule', values);
  return view.decide(server, 'removedServerElectionRule', nonVoterElectionValues(server));
}

/**
 * Plays an election in a new term on the servers' own code, as if all were running and connected, and no leader had been
 * heard for an election timeout. In such a term only the logs and the configurations decide, unless a rule is broken.
 */
export function getElectionOutlook(view: ClusterView, server: Server): ElectionOutlook {
  const { id } = server;
  let candidate = startElectionInNewTerm(view, server);
  const granted = candidate.role === 'follower' ? [] : [id];
  const refused: ServerId[] = [];

  for (const { to, message } of dryRunRaftStep(view, candidate, { type: 'HeartbeatTimerFired' }).sends) {
    const voter = view.server(to);
    if (voter === null || message.type !== 'RequestVoteRequest') continue;

    const { sends } = dryRunRaftStep(
      view,
      voter,
      { type: 'MessageReceived', from: id, message },
      { stickiness: false },
    );
    const response = sends.find((send) => send.to === id)?.message;
    if (response?.type !== 'RequestVoteResponse' || !response.voteGranted) {
      refused.push(to);
      continue;
    }

    granted.push(to);
    if (candidate.role === 'candidate')
      candidate = dryRunRaftStep(view, candidate, { type: 'MessageReceived', from: to, message: response }).server;
  }

  const tally = tallyVotes(view, server, { of: 'votes', term: findNewestTerm(view) + 1, granted, refused });
  return { server: id, canWin: candidate.role === 'leader', tally };
}

function findNewestTerm(view: ClusterView): number {
  return Math.max(...view.serverIds.map((id) => view.server(id)?.currentTerm ?? 0));
}

/** Returns a follower if the server may not start an election. A leader has no election timer, so it restarts first. */
function startElectionInNewTerm(view: ClusterView, server: Server): Server {
  const restarts = server.role === 'leader';
  const contender = cloneServer(restarts ? view.behaviour.restart(server.id, extractDurableState(server)) : server);
  contender.currentTerm = findNewestTerm(view);
  return withWritesCompleted(view, simulateBecomingCandidate(view, contender));
}

/** Whether a server leads the newest term, or can win the next one with all servers back. */
export function couldWinElection(view: ClusterView, id: ServerId): boolean {
  const server = view.server(id);
  if (server === null) return false;
  if (server.role === 'leader' && server.currentTerm === findNewestTerm(view)) return true;
  return getElectionOutlook(view, server).canWin;
}

/** Whether the rule in use gives the vote in a new term, in which only the logs can speak against it. */
export function wouldVoteFor(view: ClusterView, { id: candidateId, log }: Server, id: ServerId): boolean {
  const voter = view.server(id);
  if (voter === null) return false;
  const term = voter.currentTerm + 1;
  return view.decide(voter, 'voteRule', {
    requestTerm: term,
    currentTerm: term,
    votedFor: null,
    candidateId,
    candidateLastLogTerm: log.lastTerm,
    candidateLastLogIndex: log.lastIndex,
    lastLogTerm: voter.log.lastTerm,
    lastLogIndex: voter.log.lastIndex,
  }).outcome;
}
