import type { StaleReadExcuse } from '#engine/safety/invariant.ts';

/** The consequence of each broken rule that violates no invariant. */
export const brokenCosts = {
  voteInNewerTermOnly: 'a candidate that could win may lose the election',
  refuseOutsiders: 'the only server that could win may not be elected',
  keepVoteInNewTerm: 'a candidate that could win may lose the election',
  newerTermMeansLeader: 'clients are sent to servers that are not the leader',
  refusalKeepsTimer: 'a follower may start an election while its log is being repaired',
  resetTimerOnAnyVoteRequest: 'elections may go on forever',
  sameTimeoutAgain: 'votes may be split again and again',
  candidateWaits: 'the cluster may never get a leader',
  preVoteIgnoresLeader: 'healthy leaders are replaced for no reason',
  preVoteIgnoresLog: 'a server that cannot win starts elections again and again',
  preCandidateTrustsLeader: 'the cluster may wait a long time for a leader',
  preVoteResetsTimer: 'an election may take longer',
  preVoteSpreadsTerm: 'healthy leaders are replaced for no reason',
  preVoteRefusalKeepsTerm: 'the cluster may never get a leader',
  preVoteGrantsOwnTerm: 'the cluster may never get a leader',
  refuseCoveredPrefix: 'a follower may never catch up',
  sendNoSnapshots: 'a follower may never catch up',
  forgetOwnOldVote: 'the cluster may never get a leader',
  dropStaleAppends: 'a server in a newer term may never take part again',
  ignoreTermInAnswers: 'a server in a newer term may never take part again',
  neverRollBack: 'a follower may wait forever',
  ignoreWindow: 'the leader floods the network',
  stepDownOnAppend: 'the cluster has no leader for a while',
  leaveWithoutAWord: 'the others may not learn what is committed',
  acceptsWhileTransferring: 'a transfer may never succeed',
  transferForgetsFlag: 'servers that hear from the leader ignore the target',
  staleTimeoutNow: 'a healthy leader is replaced, and leases cannot be trusted',
  outsiderStands: 'a healthy leader is replaced for no reason',
  failWhenDeposed: 'clients are told that a command failed, although it may still take effect',
} as const;

/** Describes the details of each kind of invariant violation. */
export const findings = {
  electionSafety: '{first} and {second} are both leaders of term {term}.',
  electedTwice: '{first} is elected a second time in term {term}.',
  formerLeader: '{first} wins term {term}, although {second} was the leader of that term before.',
  leaderAppendOnly: '{first} is the leader and loses an entry from its own log at index {index}.',
  logMatching:
    '{first} and {second} both have an entry with index {index} and term {term}, but their logs differ up to that point.',
  ownLogDiffers:
    '{first} once again has an entry with index {index} and term {term}, but its log up to that point has changed.',
  leaderCompleteness: '{second} is the leader of term {term} but is missing the committed entry at index {index}.',
  committedAfterElection: '{first} commits index {index}, but {second} had won term {term} without that entry.',
  stateMachineSafety: '{first} and {second} apply different entries at index {index}.',
  appliedOther: '{first} applies a different entry at index {index} than it did before.',
  committedIsDurable: 'An event at {first} leaves the committed index {index} on only {disks} of {voters} disks.',
  termDecreased: '{first} goes back from term {currentTermBefore} to term {currentTerm}.',
  termLostWithDisk: 'Without its disk, {first} goes back from term {currentTermBefore} to term {currentTerm}.',
  votedTwice: '{first} votes for {votedFor} in term {term}, but it has already voted for {votedForBefore}.',
  voteForgotten: '{first} has forgotten that it voted for {votedForBefore} in term {term}.',
  commitIndexOrder: '{first}’s commitIndex goes back from {commitIndexBefore} to {index}.',
  commitPastLog: '{first}’s commitIndex is {index}, but its log ends at index {lastLogIndex}.',
  appliedPastCommit: '{first} has applied up to index {lastApplied}, but has committed only up to index {index}.',
  snapshotPastApplied: '{first} has applied only up to index {lastApplied}, which is less than its snapshot covers.',
  voteOfOlderTerm:
    '{first} is the leader of term {term} with a vote from an older term: {second} gave it in term {voteTerm}.',
  voteNotOnDisk:
    '{first} is the leader of term {term} and counts {second}’s vote, but {second}’s disk has no such vote.',
  entryOfFutureTerm: '{first} is in term {currentTerm}, but its entry at index {index} is from term {term}.',
  logHasGap: '{first}’s log has no entry at index {index}.',
  nextIndexOutOfRange:
    '{first}’s nextIndex for {second} is {nextIndex}, which is inconsistent with its matchIndex ({matchIndex}) and last log index ({lastLogIndex}).',
  snapshotTermDiffers:
    '{first}’s snapshot ends at index {index} with term {term}, but {second} had term {knownTerm} there.',
  ownSnapshotDiffers: '{first}’s snapshot up to index {index} has other contents than it had before.',
  snapshotsDiffer: 'The snapshots of {first} and {second} up to index {index} have different contents.',
  committedStays: '{first} loses the entry at index {index}, which it has committed.',
  logTermsOrder: 'The terms in {first}’s log are out of order at index {index}.',
  matchIndexIsTrue: '{first} believes that {second}’s log matches its own up to index {index}, but it does not.',
  majorityElects: '{first} is the leader of term {term} without votes from a majority.',
  commitOwnTerm: '{first} commits index {index} from an older term ({entryTerm}) by counting its copies.',
  oneChangeAtATime:
    '{first} has added a configuration at index {index} while the one at index {indexBefore} was still pending.',
  majoritiesOverlap:
    '{first}’s configuration at index {index} and the one before it have majorities that do not overlap.',
  exactlyOnce:
    '{first} applies {client}’s request {request} at index {index}, but had already applied that request at index {firstAppliedAt}.',
  machineDiffers:
    'At index {index}, {first}’s state machine does not match the committed commands: one has run twice, not at all, or in place of another.',
  sessionsDiffer:
    'At index {index}, {first}’s sessions do not match the committed entries. Its data is still right, but it could skip a command or run one twice.',
  staleRead:
    '{otherClient}’s {otherOperation} was acknowledged [[at {otherAnsweredAtUs}||in line {otherLine}]], but {first} answers {client}’s {operation} with {answer} [[at {answeredAtUs}||in line {line}]].',
  readGoesBack:
    '{otherClient} read {otherAnswer} [[at {otherAnsweredAtUs}||in line {otherLine}]], but {first} answers {client}’s {operation} with {answer} [[at {answeredAtUs}||in line {line}]].',
  answersDisagree:
    '{first} answers {client}’s {operation} with “{answer}” [[at {answeredAtUs}||in line {line}]], which is inconsistent with the answer to {otherClient}’s {otherOperation} [[at {otherAnsweredAtUs}||in line {otherLine}]].',
  answerOfNoOrder:
    '{first} answers {client}’s {operation} with “{answer}” [[at {answeredAtUs}||in line {line}]], but no ordering of the commands produces this answer.',
  searchIncomplete: 'This goes by the order of the log: the other orders were too many to try.',
  sameTime: '{client} asked just after {otherClient} had got its answer.',
  durableBeforeReply: '{first} replies to {second} before the state it reports is on disk.',
  acknowledgedAfterElection:
    '{first} tells a client that index {index} is done, but {second} had won term {term} without that entry.',
  acknowledgedStays:
    '{second} is the leader of term {term} but is missing the entry at index {index}, although “done” was already sent to its client.',
  onlyVotersCount: '{first} commits index {index}, which is not on the disks of a majority of its voters.',
  otherConfiguration: '{first} uses a configuration that is not the latest in its log.',
  jointMismatch:
    '{first}’s configuration at index {index} does not follow from the one before it, as joint consensus requires.',
  severalVotersChanged:
    '{first}’s configuration at index {index} changes several voters at once, without a joint configuration.',
  snapshotConfiguration:
    '{first}’s snapshot up to index {index} has a configuration that was not committed up to that index.',
} as const;

export const repeatedCommand =
  '{client}’s command {command} runs again at index {index}, after it ran at index {firstIndex}.';

/** How the settings have led to a violation, and the switch that prevents it. */
export const settingsCauses = {
  changeBeforeCommit:
    'The settings cause this: {server} changed the configuration before it had committed an entry of its term {term}. The switch “commitBeforeChange” prevents it.',
  scanLogAfterSnapshot:
    'The settings cause this: with “scanLog”, a leader cannot find a command that a snapshot has replaced. Setting “sessions” to “sessions” prevents it.',
} as const;

/** Explains why a stale read or a repeated command does not violate any guarantee under these settings. */
export const allowances = {
  localRead: 'The settings allow this: a local read is answered without asking a majority.',
  leaseWithoutStickiness: 'The settings allow this: a lease needs the switch “stickiness”, which was off.',
  leaseByWrongClocks: 'The settings allow this: a clock was set back, or drifted more than the lease allows.',
  leaseWithEarlyElection: 'The settings allow this: a lease needs full election timeouts, and one was cut short.',
  noSessions: 'The settings allow this: “sessions” is off, so servers cannot tell a repeated request from a new one.',
} as const satisfies { readonly [name in StaleReadExcuse | 'noSessions']: string };
