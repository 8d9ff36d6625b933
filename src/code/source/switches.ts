import type { FlagName } from '#raft/switches.ts';

/** The switches that the listing writes out, each as a patch. The checks of the others stand below the handler. */
export const SWITCH_PATCHES = {
  noOpOnElection: `
= @lead.awaited
+  log.append(Entry(currentTerm, noOp))                            @noOp.append newLeaderHeartbeat
+  persist()                                                       @noOp.persist
= @provided.entry
+  noOp                                                            @provided.noOp newLeaderHeartbeat
`,

  conflictHint: `
- @append.rejectStale
+    return reply(currentTerm, false, prevLogIndex, none)          @append.rejectStale *
- @append.reject
+    hint = describeConflict(prevLogIndex)                         @append.hint conflictHint
+    return reply(currentTerm, false, prevLogIndex, hint)          @append.reject *
- @append.accept
+  reply(currentTerm, true, lastNew, none)                         @append.accept
- @ack
+def describeConflict(index):                                      @hint conflictHint
+  if not log.has(index):                                          @hint.check
+    return Hint(none, log.lastIndex + 1)                          @hint.short
+  return Hint(log.termAt(index), log.startOfTermAt(index))        @hint.term
+on AppendEntriesReply(term, success, index, hint):                @ack matchIndexRule
- @ack.back
+      next = index                                                @ack.oneBack conflictHint
+      if hint != none:                                            @ack.checkHint
+        next = min(index, followHint(hint, index))                @ack.hint
+      nextIndex[sender] = max(next, matchIndex[sender] + 1)       @ack.back *
= @ack.replicate
+def followHint(hint, index):                                      @skip conflictHint
+  if hint.term != none:                                           @skip.checkTerm
+    while index >= hint.index and log.termAt(index) > hint.term:  @skip.each
+      index = index - 1                                           @skip.back
+    if log.termAt(index) == hint.term:                            @skip.checkShared
+      return index + 1                                            @skip.shared
+  return hint.index                                               @skip.all
= @provided.termAt
+  log.startOfTermAt(index)                                        @provided.startOfTerm conflictHint
+  Hint(term, index), hint.term, hint.index                        @provided.hint
`,

  preVote: `
- @timeout.again
+    return startPreVote()                                         @timeout.again *
- @timeout.follower
- @timeout.start
+  if role == follower or role == preCandidate:                    @timeout.follower ?electionTimeoutRule
+    startPreVote()                                                @timeout.start preVoteMajorityRule *
+def startPreVote():                                               @poll
+  role = preCandidate                                             @poll.role
+  currentLeader = none                                            @poll.leader
+  votes = []                                                      @poll.votes
+  answered = []                                                   @poll.answered
+  resetElectionTimer()                                            @poll.timer
+  requestPreVotes()                                               @poll.request
+  countPreVote(me, true)                                          @poll.own
+def requestPreVotes():                                            @preRequest repeatPreVoteRequests
+  heartbeatTimer.start(heartbeatInterval)                         @preRequest.timer
+  for peer in peers - answered:                                   @preRequest.each
+    send(peer, PreVote(currentTerm + 1, me, log.lastIndex, log.lastTerm)) @preRequest.send preVoteTerm
+on PreVote(term, candidateId, lastLogIndex, lastLogTerm):         @preVote preVoteChangesNothing
+  if not wouldVoteFor(term, candidateId, lastLogIndex, lastLogTerm): @preVote.check !preVoteRule
+    return reply(currentTerm, false)                              @preVote.refuse
+  reply(term, true)                                               @preVote.grant preVoteTerm *
+def wouldVoteFor(term, candidateId, lastLogIndex, lastLogTerm):   @would preVoteRule
+  if term < currentTerm:                                          @would.checkTerm
+    return false                                                  @would.stale *
+  if term == currentTerm and votedFor not in [none, candidateId]: @would.checkVote
+    return false                                                  @would.voted *
+  if not isUpToDate(lastLogIndex, lastLogTerm):                   @would.checkLog preVoteLogCheck
+    return false                                                  @would.behind *
+  if hasRecentContact():                                          @would.checkLeader preVoteRule
+    return false                                                  @would.hasLeader *
+  return true                                                     @would.yes
+on PreVoteReply(term, voteGranted):                               @preReply preVoteMajorityRule
+  if not voteGranted and term > currentTerm:                      @preReply.newer ?newerTermRule
+    adoptTerm(term)                                               @preReply.adopt *
+  if role != preCandidate or (voteGranted and term <= currentTerm): @preReply.stale ?staleResponseRule
+    return                                                        @preReply.ignore *
+  countPreVote(sender, voteGranted)                               @preReply.count preVoteMajorityRule
+def countPreVote(voter, voteGranted):                             @preCount
+  if voter in answered:                                           @preCount.repeated
+    return                                                        @preCount.ignore *
+  answered = answered + [voter]                                   @preCount.answered
+  if voteGranted:                                                 @preCount.granted
+    votes = votes + [voter]                                       @preCount.add
+  if isMajority(votes):                                           @preCount.majority ?preVoteMajorityRule
+    startElection()                                               @preCount.win preVoteIsNoVote *
= @tick.request
+  if role == preCandidate:                                        @tick.preCandidate repeatPreVoteRequests
+    requestPreVotes()                                             @tick.preRequest
- @append.candidate
+  if role == candidate or role == preCandidate:                   @append.candidate ?currentLeaderRule
= @provided.messages
+  preCandidate, PreVote(…)                                        @provided.preVote preVoteRule
+  hasRecentContact()                                              @provided.contact
`,

  checkQuorum: `
= @tick.leader
+    if not hasRecentContact():                                    @quorum.check ?checkQuorumRule
+      currentLeader = none                                        @quorum.leader
+      return stepDown()                                           @quorum.stepDown *
= @provided.interval
+  hasRecentContact()                                              @provided.quorum checkQuorumRule
`,
} as const satisfies { readonly [Name in FlagName]?: string };

export type ListedSwitch = keyof typeof SWITCH_PATCHES;

export const LISTED_SWITCHES = Object.keys(SWITCH_PATCHES) as readonly ListedSwitch[];
