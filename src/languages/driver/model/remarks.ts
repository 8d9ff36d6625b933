import type { EntryCopies } from '#analysis/logs/entry-copies.ts';
import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import type { Tally } from '#analysis/tallies/tally.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { QueryScalar } from '#scenario/conditions/values.ts';
import type { RequestOutcome } from '#story/commands/outcome.ts';
import type { EntryFate, LogTable } from './fate-types.ts';
import type { WhyNotCondition } from './preconditions/condition.ts';

type RemarkKey =
  | 'notLeader'
  | 'stillLeads'
  | 'alreadyLeads'
  | 'electedLater'
  | 'otherTerm'
  | 'tooFewVotes'
  | 'noElection'
  | 'preCandidate'
  | 'notAsked'
  | 'votesFor'
  | 'lacksEntry'
  | 'notCopied'
  | 'noHoles'
  | 'commitsEarlier'
  | 'inNewerTerm'
  | 'reachesNobody'
  | 'reachesOnly'
  | 'notFollower'
  | 'needsSnapshot'
  | 'noReply'
  | 'steppedDown'
  | 'alreadyCommitted'
  | 'committed'
  | 'commitIsUnknown'
  | 'safeAnyway'
  | 'votesFrom'
  | 'canWinInSilence'
  | 'refusesAsLeader'
  | 'refusesAsFollower'
  | 'wasCommitted'
  | 'settingsRiskCommit'
  | 'hasNamesake'
  | 'nobodyRuns'
  | 'nothingDelayed'
  | 'noSuchRequest'
  | 'noSuchReply'
  | 'noClientReply'
  | 'replyIsCut'
  | 'grantsPreVote'
  | 'pastPreVote'
  | 'setByHand'
  | 'notInstalled'
  | 'isRunning'
  | 'noClient'
  | 'noRequest'
  | 'noRead'
  | 'isLinearizable'
  | 'notLinearizable'
  | 'notRunTwice'
  | 'notWaiting'
  | 'notRequested'
  | 'value'
  | 'noValue'
  | 'unanswered'
  | 'opensSession'
  | 'needsSession'
  | 'nothingToRetry'
  | 'appendsRetry'
  | 'recognisesRetry'
  | 'retryWaits'
  | 'retrySkipped'
  | 'retryExpired'
  | 'retryForgotten'
  | 'valueOn'
  | 'noValueOn'
  | 'notAppliedYet'
  | 'willSkipWrite'
  | 'readUncommitted'
  | 'isFalse'
  | 'notDone'
  | 'isLeader'
  | 'isFollower'
  | 'isCandidate'
  | 'isPreCandidate'
  | 'isDown'
  | 'nobodyLeads'
  | 'termIs'
  | 'commitIndexIs'
  | 'onlyOnLeader'
  | 'onlyForFollowers'
  | 'logIs'
  | 'logIsEmpty'
  | 'compactedUpTo'
  | 'inLog'
  | 'inSnapshot'
  | 'storedOn'
  | 'nobodyHas'
  | 'lost'
  | 'notLost'
  | 'redirects'
  | 'noRedirect'
  | 'logsPossible'
  | 'logsImpossible'
  | 'logsUndecided'
  | 'termHasNoWinner'
  | 'trialWorks'
  | 'trialFails'
  | 'alsoCommitsOwnEntry'
  | 'alsoCommitsEarlier'
  | 'alsoCopiesEarlier'
  | 'alsoDeletes'
  | 'changeStaysUncommitted'
  | 'countsOwnEntry'
  | 'timesOutFirst'
  | 'contactLapses'
  | 'requestsWait'
  | 'alreadyFollows'
  | 'noNewerTerm'
  | 'learnsTerm'
  | 'noSnapshot'
  | 'snapshotNotNeeded'
  | 'inNoGroup'
  | 'hasNoOp'
  | 'noOpCommand'
  | 'unawareOfSuccessor'
  | 'outsideOwnConfiguration'
  | 'haveCrashed'
  | 'areFrozen'
  | 'cannotReach'
  | 'cannotReply'
  | 'requestsAreLost'
  | 'repliesAreLost'
  | 'appendsFirst'
  | 'asksForReadIndex'
  | 'leaseRanOut'
  | 'leaseSuspended'
  | 'noLease'
  | 'finalConfigurationOpen'
  | 'changeIsStuck'
  | 'dropsRequest'
  | 'keepsLaterEntries'
  | 'discardsLog'
  | 'ignoresMajority'
  | 'brokenRule'
  | 'editedCode'
  | 'refusesByCode'
  | 'noElectionTimer'
  | 'noHeartbeatTimer'
  | 'withoutReason'
  | 'howToDisrupt'
  | 'howToTimeOut'
  | 'tookRequests'
  | 'howToSendOne'
  | 'howToRestart'
  | 'winsWithDelayed'
  | 'inDelayedMessage'
  | 'onlyKnownCommits'
  | 'unnoticedCommit'
  | 'isPausedLeader'
  | 'notPaused'
  | 'diskLost'
  | 'lostAcknowledged'
  | 'mustCatchUp'
  | 'isLearner'
  | 'notLearner'
  | 'notVoter'
  | 'alreadyMember'
  | 'learnersDoNotCount'
  | 'forced'
  | 'forcedRefusal'
  | 'nothingForced'
  | 'commitsLater'
  | 'deposed'
  | 'losesQuorum'
  | 'leavesCluster'
  | 'wins'
  | 'couldHaveWon'
  | 'staysLeader'
  | 'haveLog'
  | 'stayBehind'
  | 'committedUpTo'
  | 'lacksQuorum'
  | 'needsOwnEntry'
  | 'disrupts'
  | 'withoutMajority'
  | 'withoutRetry'
  | 'withoutVotes'
  | 'withoutVote'
  | 'canWin'
  | 'cannotWin'
  | 'nobodyCanWin'
  | 'canWinLater'
  | 'cannotWinLater'
  | 'nobodyCanWinLater'
  | 'needsLaterTerm'
  | 'mayNeedLaterTerm'
  | 'mustLeaveOffice'
  | 'untilRequestArrives'
  | 'newerLeader'
  | 'missedHeartbeats'
  | 'howToStartAsLeader'
  | 'howToRepeat'
  | 'committedTwice'
  | 'assumesFixedMembers'
  | 'skipsElections'
  | 'keepsAskingPreVotes'
  | 'skipsRequests'
  | 'skipsTimeout'
  | 'wouldBeDeposed'
  | 'wouldLead'
  | 'wouldChangeAgain'
  | 'wouldDiffer'
  | 'wouldDisrupt'
  | 'unsettled'
  | 'hasHappened'
  | 'electionNeedsLine'
  | 'willHappen'
  | 'willHappenAfterElection'
  | 'waitsForOwnEntry'
  | 'willNotHappen'
  | 'isPrevented'
  | 'inNoTrialRun'
  | 'mayHappen'
  | 'futureUnknown'
  | 'needsLine'
  | 'delayedArrive'
  | 'briefPause'
  | 'nobodyWillWin'
  | 'willWin'
  | 'mayWin'
  | 'onlyPossibleWinner';

/** The answer to a yes-or-no question. `depends` means that both can happen. */
export type Answer = 'yes' | 'no' | 'depends' | 'unknown';

/** One sentence of a verdict: a reason for a refusal, or an answer. */
export type Remark =
  | { readonly key: 'condition'; readonly condition: WhyNotCondition }
  | { readonly key: 'jointVotes'; readonly tally: Tally }
  | { readonly key: 'request'; readonly outcome: RequestOutcome }
  | { readonly key: 'fate'; readonly fate: EntryFate }
  | { readonly key: 'commitment'; readonly entry: EntryCopies; readonly answer: 'yes' | 'no' | 'unknown' }
  | { readonly key: 'safeEntries'; readonly table: LogTable }
  /** The entries after `committedIndex` and up to `possibleIndex` may have been committed before the start. */
  | { readonly key: 'committedEntries'; readonly committedIndex: number; readonly possibleIndex: number }
  /** The value of an expression in the condition language. */
  | { readonly key: 'variable'; readonly expression: string; readonly actual: QueryScalar }
  /** Lines after which the refused instruction has succeeded in a copy of the run. */
  | { readonly key: 'advice'; readonly lines: readonly PlannedInstruction[] }
  /** What a server has decided during the line. */
  | { readonly key: 'event'; readonly event: TraceEvent }
  | {
      readonly key: RemarkKey;
      readonly server?: ServerId;
      readonly others?: readonly ServerId[];
      readonly value?: string | number;
    };

/** Thrown by a procedure when Raft does not do what the instruction says. */
export class Refusal extends Error {
  readonly remarks: readonly Remark[];

  constructor(...remarks: readonly Remark[]) {
    super('refused');
    this.remarks = remarks;
  }
}

/** Lists the servers that an answer says can win as things stand. Null if it does not say, as for "who will win?". */
export function listPresentWinners(remarks: readonly Remark[]): ServerId[] | null {
  const aboutNow = remarks.filter(({ key }) => key === 'canWin' || key === 'canWinInSilence' || key === 'nobodyCanWin');
  if (aboutNow.length === 0) return null;
  return aboutNow.flatMap((remark) => ('others' in remark ? (remark.others ?? []) : [])).sort((a, b) => a - b);
}
