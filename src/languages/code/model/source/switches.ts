import type { FlagName } from '#raft/switches.ts';
import { READ_PATCHES, READ_SWITCHES, type ReadSwitch } from './reads.ts';
import { SNAPSHOT_PATCH } from './snapshots.ts';

/** The switches that the listing writes out, each as a patch. They are applied in this order. */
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
+  if voter in votes or (voter in answered and not voteGranted):   @preCount.repeated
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

  stickiness: `
= @vote
+  if term >= currentTerm and not byTransfer and hasRecentContact(): @sticky.check ?stickinessRule
+    return                                                        @sticky.ignore *
= @provided.interval
+  byTransfer, hasRecentContact()                                  @provided.sticky stickinessRule
`,

  pipelining: `
= @volatile.awaited
+  inFlight[peer] = none                                           @volatile.inFlight pipelineWindowRule
= @lead.match
+    inFlight[peer] = none                                         @lead.inFlight
= @replicate
+  if inFlight[peer] != none:                                      @replicate.pipelined pipelineWindowRule
+    return fillWindow(peer, false)                                @replicate.fill
= @send
+  if inFlight[peer] != none:                                      @send.pipelined pipelineWindowRule
+    return fillWindow(peer, true)                                 @send.fill
= @send.request
+def fillWindow(peer, mustSend):                                   @fill pipelineWindowRule
+  prev = nextIndex[peer] - 1                                      @fill.previous
+  while prev < log.lastIndex and len(inFlight[peer]) < maxInFlight: @fill.each
+    send(peer, AppendEntries(currentTerm, me, prev, log.termAt(prev), log.from(prev + 1), commitIndex)) @fill.send
+    prev = lastIndexOf(log.from(prev + 1))                        @fill.last
+    inFlight[peer] = inFlight[peer] + [prev]                      @fill.add
+  if mustSend and prev < nextIndex[peer]:                         @fill.idle
+    send(peer, AppendEntries(currentTerm, me, prev, log.termAt(prev), [], commitIndex)) @fill.heartbeat
+  nextIndex[peer] = prev + 1                                      @fill.next
+def slideWindow(peer, index):                                     @slide
+  inFlight[peer] = inFlight[peer] or []                           @slide.open
+  for last in inFlight[peer]:                                     @slide.each
+    if last <= index:                                             @slide.check
+      inFlight[peer] = inFlight[peer] - [last]                    @slide.remove
= @ack.failed
+    if inFlight[sender] != none:                                  @ack.pipelined pipelineRollbackRule
+      if index > matchIndex[sender]:                              @ack.checkRollback ?pipelineRollbackRule
+        nextIndex[sender] = matchIndex[sender] + 1                @ack.rollBack *
+        inFlight[sender] = none                                   @ack.probe
+        awaited[sender] = 0                                       @ack.forget
+        sendAppendEntries(sender)                                 @ack.resend
+      return                                                      @ack.rolledBack
- @ack.known
+  isProbing = inFlight[sender] == none                            @ack.probing pipelineWindowRule
+  if index <= matchIndex[sender] and not isAwaited and not (isProbing and index == matchIndex[sender]): @ack.known matchIndexRule
= @ack.idle
+  slideWindow(sender, index)                                      @ack.slide pipelineWindowRule
= @provided.lastIndexOf
+  maxInFlight                                                     @provided.maxInFlight pipelineWindowRule
`,

  // No single switch turns these lines on: a snapshot can also be given or ordered.
  snapshots: SNAPSHOT_PATCH,

  ...READ_PATCHES,
} as const satisfies { readonly [Name in FlagName | 'snapshots' | ReadSwitch]?: string };

export type ListedSwitch = keyof typeof SWITCH_PATCHES;

export const LISTED_SWITCHES = Object.keys(SWITCH_PATCHES) as readonly ListedSwitch[];

/** The switches that have lines only so that their events have paths. */
const UNEDITABLE_SWITCHES: readonly ListedSwitch[] = ['stickiness', 'pipelining', ...READ_SWITCHES];

export const EDITABLE_SWITCHES = LISTED_SWITCHES.filter((name) => !UNEDITABLE_SWITCHES.includes(name));
