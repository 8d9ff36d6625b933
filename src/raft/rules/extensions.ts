import { majorityOf } from '../configuration.ts';
import {
  electionRules,
  logIsUpToDate,
  rejectedEntryIsUnacknowledged,
  requestIsOfOlderTerm,
  type VoteValues,
  voteIsFree,
} from './basic.ts';
import { allOf, anyOf } from './comparisons.ts';

/** The rules beyond basic Raft, one group for each extension. */

export interface ContactValues {
  readonly sinceContactUs: number;
  readonly electionTimeoutUs: number;
}

export interface PreVoteValues extends VoteValues {
  /** How long ago the server heard from a leader or, as the leader, from a majority. Null if it knows no leader. */
  readonly sinceContactUs: number | null;
  readonly electionTimeoutUs: number;
}

export interface PreVoteCount {
  readonly preVotes: number;
  readonly voters: number;
  readonly oldPreVotes?: number;
  readonly oldVoters?: number;
}

/** A request of a newer term is not blocked by an existing vote. */
export const voteWouldBeFree = (v: VoteValues): boolean => v.requestTerm > v.currentTerm || voteIsFree(v);

/** No leader was heard for an election timeout. */
export const leaderIsSilent = (v: PreVoteValues): boolean =>
  v.sinceContactUs === null || v.sinceContactUs >= v.electionTimeoutUs;

export const requestIsNotOlder = (v: { requestTerm: number; currentTerm: number }): boolean =>
  v.requestTerm >= v.currentTerm;

/** Elections that do not disturb a working leader. */
export const contactRules = {
  preVoteRule: allOf({
    requestIsNotOlder,
    voteWouldBeFree,
    logIsUpToDate,
    leaderIsSilent,
  }),

  preVoteMajorityRule: allOf({
    majorityOfOldVotersPreVoted: (v: PreVoteCount) =>
      v.oldVoters === undefined || (v.oldPreVotes ?? 0) >= majorityOf(v.oldVoters),
    majorityPreVoted: (v: PreVoteCount) => v.preVotes >= majorityOf(v.voters),
  }),

  /** With `stickiness` a server ignores a candidate, and its term too, while it hears from a leader. */
  stickinessRule: allOf({
    requestIsNotOlder,
    leaderWasHeard: (v: ContactValues) => v.sinceContactUs < v.electionTimeoutUs,
  }),

  checkQuorumRule: (v: ContactValues): boolean => v.sinceContactUs >= v.electionTimeoutUs,
};

/** A finished write: its last entry, the term in which it began, and what replaced entries of the log since. */
export interface WriteValues {
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly termThere: number | null;
  readonly writeTerm: number;
  readonly replacedFrom: number | null;
  readonly replacedInTerm: number | null;
}

export const diskRules = {
  /** Whether a server whose disk was emptied may vote. `votesAfter`: the term in which it has caught up, null if it has not. */
  emptiedServerRule: allOf({
    hasCaughtUp: (v: { votesAfter: number | null }) => v.votesAfter !== null,
    hasCaughtUpBefore: (v: { requestTerm: number; votesAfter: number | null }) => v.requestTerm > (v.votesAfter ?? 0),
  }),

  completedWriteRule: allOf({
    lastEntryIsStillThere: (v: WriteValues) => v.termThere === v.lastTerm,
    noEntryWasReplaced: anyOf({
      endsBeforeReplacedEntries: (v: WriteValues) => v.replacedFrom === null || v.lastIndex < v.replacedFrom,
      beganAfterReplacement: (v: WriteValues) => v.writeTerm >= (v.replacedInTerm ?? 0),
    }),
  }),
};

export const pipeliningRules = {
  pipelineRollbackRule: rejectedEntryIsUnacknowledged,

  pipelineWindowRule: (v: { underWay: number; maxInFlight: number }): boolean => v.underWay < v.maxInFlight,
};

export const snapshotRules = {
  snapshotRule: (v: { lastApplied: number; snapshotIndex: number }): boolean => v.lastApplied > v.snapshotIndex,

  snapshotSizeRule: allOf({
    snapshotsAreOn: (v: { snapshotEntries: number }) => v.snapshotEntries > 0,
    /** `applied`: how many applied entries are still in the log. */
    logHasEnoughEntries: (v: { applied: number; snapshotEntries: number }) => v.applied >= v.snapshotEntries,
    logHasOutgrownSnapshot: (v: { applied: number; snapshotFactor: number; previousSize: number }) =>
      v.applied >= v.snapshotFactor * v.previousSize,
  }),

  snapshotNeededRule: (v: { nextIndex: number; discardedTo: number }): boolean => v.nextIndex <= v.discardedTo,

  snapshotChunkRule: (v: { offset: number; received: number }): boolean => v.offset === v.received,

  oldSnapshotRule: (v: { lastIndex: number; commitIndex: number }): boolean => v.lastIndex > v.commitIndex,

  retainedEntriesRule: (v: { lastTerm: number; termAtLastIndex: number | null }): boolean =>
    v.termAtLastIndex === v.lastTerm,
};

const lastChangeIsUncommitted = (v: { configurationIndex: number; commitIndex: number }): boolean =>
  v.configurationIndex > v.commitIndex;

export const membershipRules = {
  configurationChangeRule: allOf({
    changesConfiguration: (v: { changes: boolean }) => v.changes,
    changeIsSafe: anyOf({
      changeIsJoint: (v: { joint: boolean }) => v.joint,
      changeIsOfOneServer: allOf({
        singleServerChangesAreOn: (v: { single: boolean }) => v.single,
        /** `differing`: how many voters are new or leave. */
        atMostOneVoterDiffers: (v: { differing: number }) => v.differing <= 1,
      }),
    }),
  }),

  oneChangeAtATimeRule: anyOf({
    lastChangeIsUncommitted,
    lastChangeIsJoint: (v: { isJoint: boolean }) => v.isJoint,
    newServerIsCatchingUp: (v: { catchingUp: boolean }) => v.catchingUp,
  }),

  commitBeforeChangeRule: (v: { committedTerm: number; currentTerm: number }): boolean =>
    v.committedTerm !== v.currentTerm,

  /** Whether the new servers are too slow, and the change is given up. */
  catchUpRule: anyOf({
    makesNoProgress: (v: { sinceProgressUs: number; electionTimeoutUs: number }) =>
      v.sinceProgressUs >= v.electionTimeoutUs,
    lastRoundWasTooLong: allOf({
      isLastRound: (v: { round: number; rounds: number }) => v.round >= v.rounds,
      roundWasTooLong: (v: { tookUs: number; electionTimeoutUs: number }) => v.tookUs >= v.electionTimeoutUs,
    }),
  }),

  removedLeaderRule: allOf({
    isNotVoter: (v: { isVoter: boolean }) => !v.isVoter,
    configurationIsCommitted: (v: { configurationIndex: number; commitIndex: number }) =>
      v.configurationIndex <= v.commitIndex,
  }),

  removedServerElectionRule: allOf({
    /** Whether the server was a voter in the configuration before its current one. */
    wasVoter: (v: { wasVoter: boolean }) => v.wasVoter,
    lastChangeIsUncommitted,
  }),
};

const { isVoter, isNotLeader } = electionRules.electionTimeoutRule.parts;

export const transferRules = {
  timeoutNowRule: allOf({ isVoter, isNotLeader }),

  transferTargetRule: allOf({
    transfersAreOn: (v: { enabled: boolean }) => v.enabled,
    isLeader: (v: { isLeader: boolean }) => v.isLeader,
    targetIsVoter: (v: { targetIsVoter: boolean }) => v.targetIsVoter,
    targetIsAnotherServer: (v: { targetIsSelf: boolean }) => !v.targetIsSelf,
  }),

  transferReadyRule: (v: { matchIndex: number; lastLogIndex: number }): boolean => v.matchIndex >= v.lastLogIndex,

  transferTimeoutRule: (v: { sinceStartUs: number; electionTimeoutUs: number }): boolean =>
    v.sinceStartUs >= v.electionTimeoutUs,

  transferPauseRule: (v: { transferTo: number | null }): boolean => v.transferTo !== null,

  staleTimeoutNowRule: anyOf({
    requestIsOfOlderTerm,
    logHasChanged: (v: { leaderLastLogIndex: number; lastLogIndex: number; hasLeftovers?: boolean }) =>
      v.leaderLastLogIndex !== v.lastLogIndex && v.hasLeftovers !== true,
  }),
};

export interface ExpiryValues {
  readonly sessions: number;
  readonly sessionLimit: number;
  readonly idleUs: number;
  readonly sessionTimeoutUs: number;
}

export const sessionRules = {
  sessionRule: allOf({
    sessionIsOpen: (v: { sessionOpen: boolean }) => v.sessionOpen,
    responseIsKept: (v: { sequence: number; firstKept: number }) => v.sequence >= v.firstKept,
  }),

  duplicateCommandRule: (v: { copyAt: number | null }): boolean => v.copyAt !== null,

  sessionExpiryRule: anyOf({
    tooManySessions: (v: ExpiryValues) => v.sessionLimit > 0 && v.sessions > v.sessionLimit,
    sessionIsIdle: (v: ExpiryValues) => v.sessionTimeoutUs > 0 && v.idleUs > v.sessionTimeoutUs,
  }),
};

const hasCommittedInTerm = (v: { termAtCommitIndex: number; currentTerm: number }): boolean =>
  v.termAtCommitIndex === v.currentTerm;
const readIndexIsApplied = (v: { readIndex: number; lastApplied: number }): boolean => v.lastApplied >= v.readIndex;
const clientSawNothingNewer = (v: { minIndex: number; lastApplied: number }): boolean => v.lastApplied >= v.minIndex;

export const readRules = {
  readIndexRule: allOf({
    hasCommittedInTerm,
    /** The round of AppendEntries that the read waits for, and the last one that a majority has answered. */
    majorityAnsweredRound: (v: { confirmedRound: number; round: number }) => v.confirmedRound >= v.round,
    readIndexIsApplied,
  }),

  followerReadRule: allOf({ readIndexIsApplied, clientSawNothingNewer }),

  leaseRule: allOf({
    hasCommittedInTerm,
    /** 0 means that there never was a lease, which also holds for a clock that has jumped back to before 0. */
    leaseIsRunning: (v: { localUs: number; leaseUntilUs: number }) =>
      v.leaseUntilUs !== 0 && v.localUs < v.leaseUntilUs,
    /** The leader has not asked another server to take over. */
    keepsLeadership: (v: { mayBeReplaced: boolean }) => !v.mayBeReplaced,
  }),

  monotonicReadRule: clientSawNothingNewer,
};
