import { appended } from '#base/arrays.ts';
import { adoptNewerTerm } from '#raft/basic/all-servers.ts';
import { becomeLeaderWithMajority, ownVoteDurable } from '#raft/basic/candidate.ts';
import { voteValues } from '#raft/basic/request-vote.ts';
import { majority, membersOf, type ServerId } from '#raft/configuration.ts';
import { remembersLeader } from '#raft/extensions/contact.ts';
import { timeoutNowValues } from '#raft/extensions/timeout-now.ts';
import type { Effect } from '#raft/inputs-and-effects.ts';
import type { VoteValues } from '#raft/rules/basic.ts';
import { decide, rules } from '#raft/rules.ts';
import type { Server } from '#raft/server.ts';
import { note, replaceByCopy } from '#raft/turn.ts';
import {
  afterEachStep,
  type BrokenRule,
  beforeEachStep,
  receivedMessage,
  resetsElectionTimer,
  rewriteIncoming,
  rewriteOutgoing,
} from './broken-rule.ts';

/** Refuses a vote that Raft grants. `before` is the server as it was before the request, perhaps in an older term. */
function refusesVote(refuses: (values: VoteValues, before: Server) => boolean): NonNullable<BrokenRule['decides']> {
  return { voteRule: (v, { before }, granted) => granted && !(rules.voteRule(v) && refuses(v, before)) };
}

/** A server without a configuration knows no members, so it treats no candidate as an outsider. */
function isOutsider({ configuration }: Server, candidate: ServerId): boolean {
  return configuration.voters.length > 0 && !membersOf(configuration).includes(candidate);
}

/** Returns whether the effect is part of answering a vote request, as opposed to adopting its newer term. */
function isAboutVote(effect: Effect): boolean {
  if (effect.type === 'Send') return effect.message.type === 'RequestVoteResponse';
  return effect.type === 'Note' && (effect.note.type === 'VoteDecided' || effect.note.type === 'StaleRequestRefused');
}

/** Votes and election timers. */
export const BROKEN_ELECTION_RULES = {
  /** A follower grants its vote even if it has voted for another candidate in this term. */
  voteTwice: {
    breaks: 'oneVotePerTerm',
    falls: ['termsAndVotes', 'electionSafety'],
    decides: {
      voteRule: (v, { server }, granted) =>
        granted || (server.role === 'follower' && rules.voteRule({ ...v, votedFor: null })),
    },
  },

  /** The longer log wins a vote, whatever the term of its last entry. */
  longerLogWins: {
    breaks: 'voteRule',
    falls: ['leaderCompleteness'],
    decides: {
      voteRule: (v, _, granted) => {
        const sameTerm = { candidateLastLogTerm: v.lastLogTerm };
        return v.candidateLastLogIndex >= v.lastLogIndex && (granted || rules.voteRule({ ...v, ...sameTerm }));
      },
    },
  },

  /**
   * A server votes only for a candidate whose term is newer than its own. If the reply is lost, the candidate cannot
   * get that vote again.
   */
  voteInNewerTermOnly: {
    breaks: 'oneVotePerTerm',
    decides: refusesVote((v, before) => v.requestTerm <= before.currentTerm),
  },

  /**
   * A server refuses candidates that are not in its own configuration and ignores their term, as hashicorp/raft does.
   * After a configuration change, the cluster may elect no leader.
   */
  refuseOutsiders: {
    breaks: 'serversOutsideConfiguration',
    decides: { preVoteRule: (v, { server }, granted) => granted && !isOutsider(server, v.candidateId) },
    around: (step) => (server, input, config) => {
      if (input.type !== 'MessageReceived' || input.message.type !== 'RequestVoteRequest')
        return step(server, input, config);
      const { from, message } = input;
      const { candidateId: candidate } = message;
      if (!isOutsider(server, candidate)) return step(server, input, config);
      const compared = decide('voteRule', voteValues(server, message));
      const decision = { ...compared, outcome: false, brokenBy: 'refuseOutsiders' };
      const decidedNote: Effect = { type: 'Note', note: { type: 'VoteDecided', candidate, granted: false, decision } };
      const answer = { type: 'RequestVoteResponse', term: server.currentTerm, voteGranted: false } as const;
      return {
        server,
        effects: [...(config.explain ? [decidedNote] : []), { type: 'Send', to: from, message: answer }],
      };
    },
  },

  /**
   * A server checks its old vote before it adopts a request's newer term. It clears that vote, but refuses the request,
   * which can cost several elections.
   */
  keepVoteInNewTerm: {
    breaks: 'newerTermRule',
    decides: refusesVote((v, before) => before.votedFor !== null && before.votedFor !== v.candidateId),
  },

  /** A candidate counts votes that were granted in an older term. */
  countStaleVotes: {
    breaks: 'staleResponseRule',
    falls: ['majorityElects'],
    decides: {
      staleResponseRule: (_, { input, server }, isStale) =>
        isStale && !(receivedMessage(input, 'RequestVoteResponse')?.voteGranted && server.role === 'candidate'),
    },
  },

  /** A candidate counts its own vote before it is on its disk. */
  countUnwrittenVote: {
    breaks: 'durableOwnVote',
    falls: ['majorityElects'],
    around: afterEachStep((turn) => {
      const { server, before } = turn;
      if (server.role === 'candidate' && server.currentTerm > before.currentTerm) ownVoteDurable(turn, server);
    }),
  },

  /** A vote that arrives twice counts twice. */
  countRepeatedVotes: {
    breaks: 'electionRule',
    falls: ['majorityElects', 'electionSafety'],
    around: afterEachStep((turn) => {
      const { before, input, server } = turn;
      if (input.type !== 'MessageReceived' || before.role !== 'candidate' || server.role !== 'candidate') return;
      const { from, message } = input;
      const isVote = message.type === 'RequestVoteResponse' && message.voteGranted;
      if (!isVote || message.term !== server.currentTerm || !before.votesGranted.includes(from)) return;
      const counted = replaceByCopy(turn, server);
      counted.votesGranted = appended(server.votesGranted, from);
      const { length: votes } = counted.votesGranted;
      const needed = majority(turn.protocol.configurationOf(server));
      becomeLeaderWithMajority(turn, counted, (decision) => {
        return { type: 'VoteCounted', voter: from, granted: true, votes, needed, decision };
      });
    }),
  },

  /** A server that steps down to follower deletes its vote, so it can vote again in the same term. */
  forgetVoteOnStepDown: {
    breaks: 'oneVotePerTerm',
    falls: ['termsAndVotes', 'electionSafety'],
    around: afterEachStep((turn) => {
      const { before, server } = turn;
      const stepsDown = before.role !== 'follower' && server.role === 'follower';
      if (stepsDown && server.currentTerm === before.currentTerm) replaceByCopy(turn, server).votedFor = null;
    }),
  },

  /**
   * A server treats the sender of any message with a newer term as the leader, even a candidate. Clients are redirected
   * to servers that are not the leader.
   */
  newerTermMeansLeader: {
    breaks: 'knownLeader',
    around: afterEachStep((turn) => {
      const { before, input, server } = turn;
      if (input.type !== 'MessageReceived' || server.currentTerm === before.currentTerm) return;
      if (server.role !== 'follower' || server.leaderId !== null) return;
      const { from: leader } = input;
      const next = replaceByCopy(turn, server);
      next.leaderId = leader;
      next.heardLeaderUs = remembersLeader(turn) ? turn.localUs : null;
      note(turn, () => ({ type: 'LeaderHeard', leader, term: next.currentTerm }));
    }),
  },

  /**
   * A follower that refuses entries does not reset its election timer. While the leader looks for the point where the logs
   * agree, the follower starts an election.
   */
  refusalKeepsTimer: {
    breaks: 'electionTimeoutRule',
    around: (step) => (before, input, config) => {
      const { server, effects } = step(before, input, config);
      const refuses = effects.some(
        (effect) =>
          effect.type === 'Send' && effect.message.type === 'AppendEntriesResponse' && !effect.message.success,
      );
      // A leader that steps down has no running timer that it could keep.
      const keepsTimer = refuses && before.role !== 'leader';
      return { server, effects: keepsTimer ? effects.filter(({ type }) => type !== 'ResetElectionTimer') : effects };
    },
  },

  /** Every vote request resets the election timer. A server that cannot win then keeps the others from trying. */
  resetTimerOnAnyVoteRequest: {
    breaks: 'electionTimeoutRule',
    around: resetsElectionTimer('RequestVoteRequest', (effect, { role }) => role !== 'leader' && isAboutVote(effect)),
  },

  /** A server reuses its first random election timeout. Servers that split the vote once may keep splitting it. */
  sameTimeoutAgain: { breaks: 'randomTimeouts', serves: { drawsTimeouts: 'once' } },

  /**
   * A candidate that has not won does not start another election. Once its timer has run out, it does not start one
   * as a follower either, until it grants a vote or hears from a leader. If all servers become candidates, the cluster
   * may never elect a leader.
   */
  candidateWaits: {
    breaks: 'splitVote',
    around: (step) => (server, input, config) =>
      input.type === 'ElectionTimerFired' && server.role === 'candidate'
        ? { server, effects: [] }
        : step(server, input, config),
  },

  /**
   * A server grants a pre-vote even though it is in contact with a leader. As a result, healthy leaders are deposed.
   */
  preVoteIgnoresLeader: {
    breaks: 'preVoteRule',
    decides: { preVoteRule: (v, _, granted) => granted || rules.preVoteRule({ ...v, sinceContactUs: null }) },
  },

  /**
   * A server grants a pre-vote regardless of the requester's log. Servers that cannot win start elections again and
   * again.
   */
  preVoteIgnoresLog: {
    breaks: 'preVoteLogCheck',
    decides: {
      preVoteRule: (v, _, granted) => {
        const sameLog = { candidateLastLogTerm: v.lastLogTerm, candidateLastLogIndex: v.lastLogIndex };
        return granted || rules.preVoteRule({ ...v, ...sameLog });
      },
    },
  },

  /**
   * A server that asks for pre-votes trusts its old leader for another election timeout, and refuses to grant pre-votes
   * during that time. Servers that ask at the same time refuse each other (etcd 8334).
   */
  preCandidateTrustsLeader: {
    breaks: 'preVoteRule',
    around: afterEachStep((turn) => {
      const { before, input, server } = turn;
      if (input.type !== 'ElectionTimerFired' || server.role !== 'pre-candidate' || before.leaderId === null) return;
      const next = replaceByCopy(turn, server);
      next.leaderId = before.leaderId;
      next.heardLeaderUs = turn.localUs;
    }),
  },

  /** Granting a pre-vote resets the election timer. An election may take longer. */
  preVoteResetsTimer: {
    breaks: 'preVoteChangesNothing',
    around: resetsElectionTimer(
      'PreVoteRequest',
      (effect, { role }) =>
        role !== 'leader' &&
        effect.type === 'Send' &&
        effect.message.type === 'PreVoteResponse' &&
        effect.message.voteGranted,
    ),
  },

  /**
   * A server adopts the term in a pre-vote request. Terms then grow just as they do without PreVote, and leaders are
   * deposed.
   */
  preVoteSpreadsTerm: {
    breaks: 'preVoteChangesNothing',
    around: beforeEachStep((turn) => {
      const request = receivedMessage(turn.input, 'PreVoteRequest');
      if (request !== null) adoptNewerTerm(turn, { ...request, type: 'RequestVoteRequest', byTransfer: false });
    }),
  },

  /** A server ignores the newer term in a pre-vote refusal. The cluster may never elect a leader (etcd 8501). */
  preVoteRefusalKeepsTerm: {
    breaks: 'preVoteTerm',
    decides: { newerTermRule: (_, { input }, isNewer) => isNewer && !receivedMessage(input, 'PreVoteResponse') },
  },

  /** A granted pre-vote carries the voter's own term. The cluster may never elect a leader (canonical/raft 279). */
  preVoteGrantsOwnTerm: {
    breaks: 'preVoteTerm',
    around: (step, protocol) =>
      rewriteOutgoing('PreVoteResponse', (response, { currentTerm }) =>
        response.voteGranted ? { ...response, term: currentTerm } : response,
      )(
        // Raft expects a grant to name the requested term, one above the pre-candidate's own. Add one on receipt, so
        // that the pre-candidate counts a grant that names its current term.
        rewriteIncoming('PreVoteResponse', (response) =>
          response.voteGranted ? { ...response, term: response.term + 1 } : response,
        )(step, protocol),
        protocol,
      ),
  },

  /** Pre-votes count as votes in the election that follows. */
  preVotesCount: {
    breaks: 'preVoteIsNoVote',
    falls: ['majorityElects', 'electionSafety'],
    replaces: (raft) => ({
      asCandidate: (server, edge) => {
        const candidate = raft.asCandidate(server, edge);
        if (server.role === 'pre-candidate')
          candidate.votesGranted = server.preVotesGranted.filter((id) => id !== server.id);
        return candidate;
      },
    }),
  },
} as const satisfies { readonly [name: string]: BrokenRule };

/** Marks the RoleChanged event that starts the election as caused by the broken rule. */
function blameForElection(effect: Effect): Effect {
  if (effect.type !== 'Note' || effect.note.type !== 'RoleChanged' || effect.note.decision === undefined) return effect;
  const decision = { ...effect.note.decision, brokenBy: 'staleTimeoutNow' };
  return { type: 'Note', note: { ...effect.note, decision } };
}

/** Leadership transfers. */
export const BROKEN_TRANSFER_RULES = {
  /** A leader accepts commands during a leadership transfer. The target may never catch up. */
  acceptsWhileTransferring: {
    breaks: 'transferPauseRule',
    recovers: true,
    decides: { transferPauseRule: (_, { input }, pauses) => pauses && input.type !== 'CommandReceived' },
  },

  /** The target's vote requests do not say that the leader ordered the election. With stickiness, servers that hear from the leader ignore them. */
  transferForgetsFlag: {
    breaks: 'transferVoteRequest',
    recovers: true,
    replaces: (raft) => ({
      asCandidate: (server, edge) => {
        const candidate = raft.asCandidate(server, edge);
        candidate.byTransfer = false;
        return candidate;
      },
    }),
  },

  /**
   * A server obeys a TimeoutNow request no matter how stale it is. Healthy leaders are deposed, and leases become
   * unsafe.
   */
  staleTimeoutNow: {
    breaks: 'staleTimeoutNowRule',
    recovers: true,
    decides: { staleTimeoutNowRule: () => false },
    around: (step) => (before, input, config) => {
      const { server, effects } = step(before, input, config);
      const order = receivedMessage(input, 'TimeoutNowRequest');
      const isStale = order !== null && rules.staleTimeoutNowRule(timeoutNowValues(before, order));
      return { server, effects: isStale ? effects.map(blameForElection) : effects };
    },
  },

  /** A non-voter starts an election when it receives TimeoutNow. A healthy leader is deposed. */
  outsiderStands: {
    breaks: 'timeoutNowRule',
    recovers: true,
    decides: { timeoutNowRule: (v) => !v.isLeader },
  },
} as const satisfies { readonly [name: string]: BrokenRule };
