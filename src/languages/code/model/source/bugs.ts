import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';

/**
 * What the engine does under a broken rule, as a patch. Tests hold each patch to the engine, so a rule whose exact
 * patch would be contrived belongs in `BUG_PLACES` instead.
 */
export const BUG_PATCHES: { readonly [Name in BrokenRuleName]?: string } = {
  // Elections
  voteTwice: `
- @mayVote.checkVote
+  if role != follower and votedFor != none and votedFor != candidateId: @mayVote.checkVote
`,
  longerLogWins: `
- @mayVote.checkLog
+  if lastLogIndex < log.lastIndex:                                @mayVote.checkLog
`,
  voteInNewerTermOnly: `
= @vote
+  if term == currentTerm:                                         @vote.sameTerm
+    return reply(currentTerm, false)                              @vote.refuseSameTerm
`,
  keepVoteInNewTerm: `
= @vote
+  oldVote = votedFor                                              @vote.oldVote
= @vote.refuseStale
+  if oldVote != none and oldVote != candidateId:                  @vote.checkOldVote
+    return reply(currentTerm, false)                              @vote.refuseOldVote
`,
  countStaleVotes: `
- @voteReply.stale
+  if (term < currentTerm and not voteGranted) or role != candidate: @voteReply.stale ?staleResponseRule
`,
  countUnwrittenVote: `
= @election.request
+  countVote(me, true)                                             @election.countEarly
`,
  countRepeatedVotes: `
- @count.repeated
+  if voter in answered and not voteGranted:                       @count.repeated
`,
  forgetVoteOnStepDown: `
= @stepDown.role
+  votedFor = none                                                 @stepDown.forgetVote
+  persist()                                                       @stepDown.persist
`,
  newerTermMeansLeader: `
- @adopt.leader
+  currentLeader = sender                                          @adopt.leader
`,
  resetTimerOnAnyVoteRequest: `
= @vote.adopt
+  if role != leader:                                              @vote.anyRequest
+    resetElectionTimer()                                          @vote.earlyTimer
`,
  sameTimeoutAgain: `
- @timer.start
+  electionTimer.start(firstTimeout)                               @timer.start
= @provided.timeout
+  firstTimeout                                                    @provided.firstTimeout
`,
  candidateWaits: `
- @timeout.candidate
- @timeout.again
`,

  // PreVote
  preVoteIgnoresLeader: `
- @would.checkLeader
- @would.hasLeader
`,
  preVoteIgnoresLog: `
- @would.checkLog
- @would.behind
`,
  preVoteResetsTimer: `
= @preVote.refuse
+  if role != leader:                                              @preVote.checkRole
+    resetElectionTimer()                                          @preVote.timer
`,
  preVoteSpreadsTerm: `
= @preVote
+  if term > currentTerm:                                          @preVote.newer ?newerTermRule
+    adoptTerm(term)                                               @preVote.adopt
`,
  preVoteRefusalKeepsTerm: `
- @preReply.newer
- @preReply.adopt
`,
  preVoteGrantsOwnTerm: `
- @preVote.grant
+  reply(currentTerm, true)                                        @preVote.grant
- @preReply.stale
+  if role != preCandidate or (voteGranted and term < currentTerm): @preReply.stale ?staleResponseRule
`,
  preVotesCount: `
= @preCount.win
- @election.votes
- @election.answered
+  votes = votes - [me]                                            @election.votes
+  answered = votes                                                @election.answered
`,

  // Replication
  alwaysTruncate: `
= @append.reject
+  log.deleteFrom(prevLogIndex + 1)                                @append.delete conflictRule
+  persist()                                                       @append.persistDeletion
- @append.conflict
- @append.delete
`,
  trustHeartbeats: `
- @append.check
+  matches = log.termAt(prevLogIndex) == prevLogTerm               @append.matches
+  if not matches and len(entries) > 0:                            @append.check !logMatchingCheck
- @append.checkCommit
+  if matches and known > commitIndex:                             @append.checkCommit ?followerCommitRule
`,
  skipConsistencyCheck: `
- @append.check
+  if log.lastIndex < prevLogIndex:                                @append.check !logMatchingCheck
`,
  answerOwnLength: `
- @append.accept
+  reply(currentTerm, true, log.lastIndex)                         @append.accept
`,
  dropStaleAppends: `
- @append.rejectStale
+    return                                                        @append.rejectStale
`,
  ignoreTermInAnswers: `
- @ack.newer
+  if term > currentTerm and role != leader:                       @ack.newer ?newerTermRule
`,
  countStaleAcks: `
- @ack.stale
+  if (term < currentTerm and not success) or role != leader:      @ack.stale ?staleResponseRule
`,
  entryOfOldTerm: `
- @command.append
+  log.append(Entry(max(1, currentTerm - 1), command))             @command.append
`,
  matchWholeLog: `
= @ack.isAwaited
+  index = log.lastIndex                                           @ack.wholeLog matchIndexRule
`,
  rewindOnSuccess: `
- @ack.known
- @ack.nothingNew
- @ack.next
+  nextIndex[sender] = index + 1                                   @ack.next
`,

  // Commitment
  commitOldTerm: `
- @commit.checkTerm
- @commit.oldTerm
`,
  countUnwritten: `
- @commit.index
+  n = highestOnMajority(matchIndex, log.lastIndex)                @commit.index
`,
  commitGoesBack: `
- @append.checkCommit
+  if known != commitIndex:                                        @append.checkCommit ?followerCommitRule
`,
  commitToLastLogIndex: `
= @append.check
+    if min(leaderCommit, log.lastIndex) > commitIndex:            @append.checkRejected followerCommitRule
+      commitIndex = min(leaderCommit, log.lastIndex)              @append.commitRejected
+      applyCommitted()                                            @append.applyRejected
- @append.known
+  known = min(leaderCommit, log.lastIndex)                        @append.known
`,

  // Disks and clients
  forgetVoteOnRestart: `
- @start.vote
+  votedFor = none                                                 @start.vote
`,
  forgetTailOnRestart: `
= @start.log
+  log.deleteFrom(log.lastIndex)                                   @start.loseEntry
`,
  replyBeforeDurable: `
- @persist.hold
`,
  answerOnAppend: `
- @command.client
= @command.persist
+  respond(sender, ok)                                             @command.respond newCommand
`,
  failWhenDeposed: `
- @stepDown.respond
+      respond(clients[index], refused)                            @stepDown.respond
`,

  // Snapshots
  refuseCoveredPrefix: `
- @append.covered
+  isCovered = prevLogIndex == 0                                   @append.covered
`,
  emptyLogOnCoveredPrefix: `
= @append.covered
+  if isCovered and len(entries) > 0:                              @append.checkEmpty
+    log.deleteFrom(log.baseIndex + 1)                             @append.empty
+    persist()                                                     @append.persistEmpty
`,
  replayCoveredEntries: `
- @start.compact
- @start.commit
- @start.applied
+  commitIndex = log.baseIndex                                     @start.commit
+  lastApplied = log.baseIndex                                     @start.applied
`,
  sendNoSnapshots: `
- @replicate.checkInstalling
- @replicate.snapshot
- @send.snapshot
+    return send(peer, AppendEntries(currentTerm, me, log.baseIndex, log.baseTerm, [], commitIndex)) @send.snapshot
`,
  installOldSnapshot: `
- @install.old
- @install.ignore
`,
  keepConflictingLog: `
- @start.compact
+  if snapshot.lastIndex > log.baseIndex:                          @start.checkBase
+    compactLog(snapshot.lastIndex, snapshot.lastTerm)             @start.compact
- @install.compact
+  if log.termAt(lastIncludedIndex) in [none, lastIncludedTerm]:   @install.checkConflict
+    compactLog(lastIncludedIndex, lastIncludedTerm)               @install.compact
`,
};

/** These take the place of a rule's patch in a listing with snapshots. */
export const BUG_PATCHES_WITH_SNAPSHOTS: typeof BUG_PATCHES = {
  alwaysTruncate: `
= @append.reject
+  log.deleteFrom(max(prevLogIndex, log.baseIndex) + 1)            @append.delete conflictRule
+  persist()                                                       @append.persistDeletion
- @append.conflict
- @append.delete
`,
  trustHeartbeats: `
- @append.check
+  matches = isCovered or log.termAt(prevLogIndex) == prevLogTerm  @append.matches
+  if not matches and len(entries) > 0:                            @append.check !logMatchingCheck
- @append.checkCommit
+  if matches and known > commitIndex:                             @append.checkCommit ?followerCommitRule
`,
  dropStaleAppends: `${BUG_PATCHES.dropStaleAppends}
- @install.rejectStale
+    return                                                        @install.rejectStale
`,
  ignoreTermInAnswers: `${BUG_PATCHES.ignoreTermInAnswers}
- @installed.newer
+  if term > currentTerm and role != leader:                       @installed.newer ?newerTermRule
`,
  forgetTailOnRestart: `
= @start.log
+  if log.lastIndex > log.baseIndex:                               @start.checkEntry
+    log.deleteFrom(log.lastIndex)                                 @start.loseEntry
`,
};

/**
 * The lines that a broken rule without a patch makes untrue. Its sentence stands there, and no path leads through
 * them. A rule that is in neither table lies in an extension that the listing does not write out.
 */
export const BUG_PLACES: { readonly [Name in BrokenRuleName]?: readonly string[] } = {
  refuseOutsiders: ['vote', 'preVote'],
  refusalKeepsTimer: ['append.reject'],
  preCandidateTrustsLeader: ['poll.leader'],
  leaderOverwrites: ['command.append'],
  matchFromNextIndex: ['ack.known'],
  neverRollBack: ['ack.latest'],
  trustSupersededWrite: ['written'],
  answerByIndex: ['stepDown.respond', 'apply.respond'],
  useCommittedConfiguration: ['count.majority', 'commit.index'],
  jointDecidesAlone: ['count.majority', 'commit.index'],
  forgetOwnOldVote: ['count.majority'],
  countLearners: ['count.majority', 'commit.index'],
  leaderCountsItself: ['count.majority', 'commit.index'],
};
