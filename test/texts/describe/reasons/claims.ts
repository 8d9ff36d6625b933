import type { Fact, WireMessage } from '#engine/cluster/types.ts';
import type { Server } from '#raft/server.ts';
import { en } from '#texts/en/index.ts';

/**
 * Every message that the Details panel may show about a decision in a run with a broken rule, and the condition under
 * which it is true. Any other message is an error, such as one with a conclusion that holds only for correct Raft.
 * A message that is listed several times must meet each condition.
 */

export interface DecisionContext {
  readonly fact: Fact;
  /** Returns a compared value as a number: null and false are 0, true is 1. */
  readonly v: (name: string) => number;
  readonly isNone: (name: string) => boolean;
  /** The server's decision. `raft` is what correct Raft decides on the same values. */
  readonly yes: boolean;
  readonly raft: boolean;
  readonly was: Server;
  readonly is: Server;
  /** The message that the server has just received. */
  readonly message: WireMessage | null;
  /** The types of all events of the step. */
  readonly types: readonly Fact['type'][];
}

type Claim = readonly [messages: readonly string[], holds: (decided: DecisionContext) => boolean];

const { whys } = en.decisions;
const { uncertain, values, behaviours } = en.departures;

const against = (outcome: boolean) => (d: DecisionContext) => d.yes === outcome && d.raft !== outcome;
const agreed = (outcome: boolean) => (d: DecisionContext) => d.yes === outcome && d.raft === outcome;
const isRecent = ({ v, isNone }: DecisionContext) =>
  !isNone('sinceContactUs') && v('sinceContactUs') < v('electionTimeoutUs');
const newer = ({ v }: DecisionContext) =>
  v('candidateLastLogTerm') - v('lastLogTerm') || v('candidateLastLogIndex') - v('lastLogIndex');
const counted = ({ v }: DecisionContext) => 2 * Math.max(v('votes'), v('preVotes'), v('stored')) > v('voters');
const countedOld = ({ v }: DecisionContext) =>
  2 * Math.max(v('oldVotes'), v('oldPreVotes'), v('oldStored')) > v('oldVoters');
const isRejection = ({ message }: DecisionContext) => message?.type === 'AppendEntriesResponse' && !message.success;
const termOf = ({ message }: DecisionContext) => (message !== null && 'term' in message ? message.term : -1);
const termAt = ({ was }: DecisionContext, index: number) => was.log.termAt(index);

/** The term of the entry that the request has for the first index that is removed. */
function sentTerm({ message, fact }: DecisionContext): number | undefined {
  if (message?.type !== 'AppendEntriesRequest' || fact.type !== 'LogTruncated') return -1;
  const offset = fact.fromIndex - message.prevLogIndex - 1;
  return offset < message.entries.count ? message.entries.log.termAt(message.entries.first + offset) : undefined;
}
const ownTerm = (d: DecisionContext) => (d.fact.type === 'LogTruncated' ? termAt(d, d.fact.fromIndex) : -1);
const commitsTo = ({ fact }: DecisionContext) => (fact.type === 'CommitDecided' ? fact.to : -1);
const smaller = ({ v }: DecisionContext) => Math.min(v('leaderCommit'), v('lastNewIndex'));

const ELECTIONS: readonly Claim[] = [
  [[uncertain.newerTerm], (d) => d.was.currentTerm === d.v('currentTerm')],
  [[uncertain.newerTerm], (d) => d.is.currentTerm >= d.v('messageTerm') && d.raft],
  [[uncertain.oldRequest], (d) => termOf(d) < d.was.currentTerm],
  [[uncertain.oldRequest], agreed(true)],
  [[whys.oldResponse], (d) => d.v('responseTerm') < d.is.currentTerm],
  [[whys.oldResponse], agreed(true)],
  [[whys.roleHasChanged], (d) => d.v('roleExpected') === 0 && d.yes],
  [[uncertain.termHasLeader], (d) => termOf(d) === d.is.currentTerm && d.is.role === 'follower'],
  [[whys.preVoteEnds], (d) => d.was.role === 'pre-candidate' && d.is.role === 'follower'],
  [[uncertain.preVoteOfOldTerm], (d) => termOf(d) < d.is.currentTerm],
  [[whys.votedForItself], ({ was }) => was.votedFor === was.id],
  [[whys.votedBefore], (d) => d.was.votedFor === d.v('candidateId') && d.yes],
  [[values.votedBefore], (d) => d.was.votedFor === d.v('candidateId')],
  [[whys.votedForOther], (d) => d.was.votedFor === d.v('votedFor')],
  [[whys.votedForItself, whys.votedForOther], (d) => !d.raft],
  [[whys.lastTermDecides], (d) => d.was.log.lastTerm === d.v('lastLogTerm')],
  [[whys.lastTermDecides], (d) => d.v('candidateLastLogTerm') !== d.v('lastLogTerm') && d.raft === newer(d) > 0],
  [[whys.candidateLogIsEmpty], (d) => d.v('candidateLastLogIndex') === 0 && d.was.log.lastIndex > 0],
  [[whys.voterLogIsEmpty], (d) => d.was.log.lastIndex === 0 && d.raft],
  [[whys.logsEndAlike], (d) => newer(d) === 0 && d.raft],
  [[whys.lengthDecides], (d) => d.v('candidateLastLogTerm') === d.was.log.lastTerm && d.raft === newer(d) > 0],
  [[whys.lengthDecides], (d) => d.was.log.lastIndex === d.v('lastLogIndex')],
  [[values.outsider], (d) => !JSON.stringify(d.was.configuration).includes(`${d.v('candidateId')}`)],
  [[behaviours.outsiderRefused], (d) => !d.yes],
  [[behaviours.voteGiven, behaviours.preVoteGiven], against(true)],
  [[behaviours.voteRefused, behaviours.preVoteRefused], against(false)],
  [[uncertain.electionWon, values.preVotesWon], counted],
  [[whys.preVotesWon], (d) => counted(d) && d.is.currentTerm > d.was.currentTerm],
  [[uncertain.electionOpen, uncertain.preVotesOpen], (d) => !counted(d)],
  [[whys.oneHalfIsMissing, uncertain.bothHalvesAgree], (d) => d.v('oldVoters') > 0],
  [[uncertain.bothHalvesAgree], (d) => counted(d) && countedOld(d)],
  [[whys.oneHalfIsMissing], (d) => !(counted(d) && countedOld(d))],
  [[behaviours.majorityAssumed], against(true)],
  [[behaviours.majorityMissed], against(false)],
  [[whys.quorumLost], (d) => !isRecent(d)],
  [[whys.quorumLost], (d) => d.is.role === 'follower'],
  [[uncertain.leaderWorks, uncertain.candidateDisturbs], isRecent],
  [[uncertain.wouldVote], (d) => !isRecent(d) && newer(d) >= 0],
  [[uncertain.candidateDisturbs], (d) => d.is.currentTerm === d.was.currentTerm && !d.types.includes('VoteDecided')],
];

const LOGS: readonly Claim[] = [
  [[whys.startOfLog], (d) => d.v('prevLogIndex') === 0],
  [
    [uncertain.previousEntryMatches, values.previousEntryMatches],
    (d) => d.v('prevLogIndex') < d.was.log.baseIndex || termAt(d, d.v('prevLogIndex')) === d.v('prevLogTerm'),
  ],
  [[whys.logIsTooShort, values.logIsTooShort], (d) => d.was.log.lastIndex < d.v('prevLogIndex')],
  [
    [whys.previousEntryDiffers, values.previousEntryDiffers],
    (d) => termAt(d, d.v('prevLogIndex')) === d.v('termAtPrevLogIndex') && !d.raft,
  ],
  [[whys.previousEntryDiffers], (d) => !d.yes && d.is.log === d.was.log],
  [[behaviours.accepted], against(true)],
  [[behaviours.rejected], against(false)],
  [[whys.conflict], (d) => sentTerm(d) === d.v('newTerm') && ownTerm(d) === d.v('existingTerm')],
  [[whys.conflict], (d) => sentTerm(d) !== undefined && sentTerm(d) !== ownTerm(d)],
  [[values.noConflict], (d) => sentTerm(d) === ownTerm(d)],
  [[values.nothingSent], (d) => sentTerm(d) === undefined],
  [[behaviours.removed], (d) => (sentTerm(d) ?? ownTerm(d)) === ownTerm(d)],
  [
    [values.followerCommits, uncertain.followerCommits],
    ({ message, v }) =>
      message?.type === 'AppendEntriesRequest' && v('lastNewIndex') <= message.prevLogIndex + message.entries.count,
  ],
  [[uncertain.followerCommits], (d) => commitsTo(d) === smaller(d)],
  [[behaviours.commitsMore], (d) => commitsTo(d) > smaller(d)],
  [[behaviours.commitsLess], (d) => d.is.commitIndex < d.was.commitIndex],
  [[whys.writeCounts], agreed(true)],
  [[whys.writeOfOldEntry, whys.writeOfEqualEntry, values.writeOfOldEntry, values.writeOfEqualEntry], (d) => !d.raft],
  [[whys.writeOfOldEntry, whys.writeOfEqualEntry], agreed(false)],
  [[behaviours.writeCounted], against(true)],
  [[whys.notLeader, whys.nothingToHandOver], (d) => d.was.role !== 'leader'],
  [[uncertain.matchGrows], agreed(true)],
  [[uncertain.matchStays], agreed(false)],
  [[uncertain.followerLacksEntry, uncertain.pipelineGoesBack, values.pipelineGoesBack], isRejection],
  [[uncertain.followerLacksEntry, uncertain.pipelineGoesBack], agreed(true)],
  [[whys.olderRequestRejected], (d) => d.v('prevLogIndex') + 1 !== d.v('nextIndex')],
  [[whys.olderRequestRejected], agreed(false)],
  [[uncertain.matchIsKnown, uncertain.pipelineGoesOn], (d) => d.v('prevLogIndex') <= d.v('matchIndex') && !d.yes],
  [[behaviours.rejectionIgnored], against(false)],
  [[uncertain.entryOfOwnTerm], (d) => d.is.log.termAt(d.v('index')) === d.v('currentTerm') && counted(d) && d.yes],
  [[uncertain.entryOfOldTerm, whys.jointEntryOfOldTerm], (d) => d.v('entryTerm') < d.v('currentTerm') && !d.raft],
  [[uncertain.entryOfOldTerm], (d) => d.v('oldVoters') === 0],
  [[whys.jointEntryOfOldTerm], (d) => d.v('oldVoters') > 0],
  [[behaviours.committed], (d) => against(true)(d) && commitsTo(d) === d.v('index')],
  [[whys.windowIsFull], agreed(false)],
];

const SNAPSHOTS: readonly Claim[] = [
  [[uncertain.snapshotPossible], agreed(true)],
  [[whys.nothingApplied], (d) => d.was.lastApplied === 0],
  [[whys.nothingNewApplied], agreed(false)],
  [[whys.logIsLong, whys.logOutgrewSnapshot, whys.entryWasDiscarded, whys.chunkIsFirst, whys.chunkFits], agreed(true)],
  [[whys.chunkIsKnown], ({ v }) => v('offset') < v('received')],
  [[whys.chunkIsTooFar], ({ v }) => v('offset') > v('received')],
  [[uncertain.snapshotIsOld], agreed(false)],
  [[uncertain.logFollowsSnapshot], agreed(true)],
  [[whys.logEndsInSnapshot], (d) => d.isNone('termAtLastIndex') && !d.yes],
  [[whys.logDiffersFromSnapshot, values.logDiffersFromSnapshot], (d) => !d.raft],
  [[whys.logDiffersFromSnapshot], agreed(false)],
  [[behaviours.logKept], against(true)],
];

const CHANGES: readonly Claim[] = [
  [[whys.noChange], ({ v }) => v('changes') === 0],
  [[whys.changesAreOff], ({ v }) => v('joint') + v('single') === 0],
  [[whys.tooManyChanges], (d) => d.v('differing') > 1 && !d.yes],
  [[uncertain.changeIsUncommitted], ({ v }) => v('configurationIndex') > v('commitIndex')],
  [[whys.changeIsUnderWay], ({ v }) => v('isJoint') + v('catchingUp') > 0],
  [[whys.nothingCommittedInTerm], agreed(true)],
  [[whys.newServerIsStuck], ({ v }) => v('sinceProgressUs') >= v('electionTimeoutUs')],
  [[whys.newServerIsSlow], ({ v }) => v('tookUs') >= v('electionTimeoutUs')],
  [[whys.newServerIsStuck, whys.newServerIsSlow], agreed(true)],
  [[whys.nextRound], (d) => d.v('round') < d.v('rounds') && !d.yes],
  [[whys.newServerIsReady], (d) => d.v('tookUs') < d.v('electionTimeoutUs') && !d.yes],
  [[whys.leaderWasRemoved], agreed(true)],
  [[values.leaderWasRemoved, behaviours.stepsDown], against(true)],
  [
    [
      whys.removedServerMayWin,
      whys.removedServerMayWinWithPreVote,
      uncertain.targetIsUpToDate,
      whys.transferTakesTooLong,
    ],
    agreed(true),
  ],
  [[whys.transferGoesOn], agreed(false)],
  [[whys.targetCanLead], agreed(true)],
  [[whys.transfersAreOff], ({ v }) => v('enabled') === 0],
  [[whys.targetHasNoVote], ({ v }) => v('targetIsVoter') === 0],
  [[whys.targetLeads, whys.leadsAlready], ({ was }) => was.role === 'leader'],
  [[whys.transferOrdered], (d) => d.yes && termOf(d) >= d.was.currentTerm],
  [[whys.hasNoVote], agreed(false)],
  [[values.hasNoVote], ({ v }) => v('isVoter') === 0],
  [
    [values.transferOrdered],
    ({ message, was }) =>
      message?.type === 'TimeoutNowRequest' &&
      (message.term < was.currentTerm || message.lastLogIndex !== was.log.lastIndex),
  ],
  [[behaviours.startsElection], ({ is, was }) => is.currentTerm > was.currentTerm],
  [[whys.transferOfOldTerm], ({ v }) => v('requestTerm') < v('currentTerm')],
  [[whys.transferOfOldLog, uncertain.transferIsUnderWay], agreed(true)],
];

const CLIENTS: readonly Claim[] = [
  [[whys.sessionExpired], ({ v }) => v('sessionOpen') === 0],
  [[uncertain.responseForgotten], ({ v }) => v('sequence') < v('firstKept')],
  [[whys.commandIsKnown], agreed(true)],
  [[uncertain.tooManySessions], ({ v }) => v('sessions') > v('sessionLimit')],
  [[uncertain.sessionIsIdle], ({ v }) => v('idleUs') > v('sessionTimeoutUs')],
  [
    [whys.nothingCommittedInTerm, whys.nothingCommittedByReader],
    ({ is }) => is.log.termAt(is.commitIndex) !== is.currentTerm,
  ],
  [[uncertain.leadershipIsConfirmed, uncertain.readIsFresh], agreed(true)],
  [[whys.clientSawMore], ({ v }) => v('lastApplied') < v('minIndex')],
  [[whys.clientGoesForward], agreed(true)],
  [[behaviours.answers], against(true)],
  [[whys.neverHadLease], ({ v }) => v('leaseUntilUs') === 0],
  [[whys.leaseRanOut], ({ v }) => v('localUs') >= v('leaseUntilUs')],
  [[whys.neverHadLease, whys.leaseRanOut, whys.leaseIsVoid], agreed(false)],
  [[whys.leaseIsVoid, values.leaseIsVoid], ({ v }) => v('mayBeReplaced') === 1],
  [[uncertain.leaseRuns], agreed(true)],
  [[behaviours.usesLease], against(true)],
];

export const EXPLANATION_CLAIMS: readonly Claim[] = [...ELECTIONS, ...LOGS, ...SNAPSHOTS, ...CHANGES, ...CLIENTS];
