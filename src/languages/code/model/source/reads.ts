import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';

/** Reads that bypass the log (§6.4 of the dissertation). Each patch builds on those before it. */
export const READ_PATCHES = {
  directReads: `
= @volatile.clients
+  reads = set()                                                   @volatile.reads localRead
= @apply.forget
+on LocalRead(read):                                               @local localRead
+  if lastApplied < read.minIndex:                                 @local.check monotonicReadRule
+    return reads.add(read)                                        @local.wait *
+  answerRead(read)                                                @local.answer localRead
+on readsWaiting():                                                @waiting monotonicReadRule
+  for read in reads:                                              @waiting.each
+    if lastApplied < read.minIndex:                               @waiting.checkApplied
+      continue                                                    @waiting.behind
+    answerRead(read)                                              @waiting.answer
+def answerRead(read):                                             @answer localRead
+  respond(read.sender, stateMachine.read(read.command))           @answer.respond *
+  reads.discard(read)                                             @answer.forget
= @provided.python
+  read.sender, read.command                                       @provided.read localRead
+  read.minIndex                                                   @provided.minIndex monotonicReadRule
+  stateMachine.read(command)                                      @provided.readMachine localRead
`,

  readIndex: `
= @volatile.reads
+  unconfirmed = set()                                             @volatile.unconfirmed readIndexRule
+  readIndex[read] = 0                                             @volatile.readIndex
+  neededRound[read] = 0                                           @volatile.neededRound
+  currentRound = 0                                                @volatile.round
+  confirmedRound = 0                                              @volatile.confirmedRound
+  answeredRound[peer] = 0                                         @volatile.answeredRound
= @lead.timer
+  resetRounds()                                                   @lead.rounds readIndexRule
= @ack.ignore
+  if confirmedRound < currentRound:                               @ack.checkOpen readIndexRule
+    answeredRound[sender] = max(answeredRound[sender], repliedRound) @ack.round
+    countRound()                                                  @ack.countRound
= @local.answer
+on ClientRead(read):                                              @read readIndexRule
+  if role == leader:                                              @read.leader
+    return acceptRead(read)                                       @read.accept
+  if currentLeader == none:                                       @read.checkLeader followerReadRule
+    return refuseRead(read)                                       @read.refuse
+  reads.add(read)                                                 @read.keep
+  unconfirmed.add(read)                                           @read.unconfirmed
+  send(currentLeader, ReadIndex(currentTerm, read))               @read.forward *
+def acceptRead(read):                                             @accept readIndexRule
+  reads.add(read)                                                 @accept.keep
+  unconfirmed.add(read)                                           @accept.unconfirmed *
+on ReadIndex(term, read):                                         @ask followerReadRule
+  if term > currentTerm:                                          @ask.newer ?newerTermRule
+    adoptTerm(term)                                               @ask.adopt
+  if term < currentTerm or role != leader:                        @ask.check followerReadRule
+    return refuseRead(read)                                       @ask.refuse
+  acceptRead(read)                                                @ask.accept
+on ReadIndexReply(term, request, index):                          @told followerReadRule
+  if term > currentTerm:                                          @told.newer ?newerTermRule
+    adoptTerm(term)                                               @told.adopt
+  if term < currentTerm or role != follower:                      @told.stale ?staleResponseRule
+    return                                                        @told.ignore *
+  for read in unconfirmed:                                        @told.each followerReadRule
+    if read.request != request or read.leader != sender:          @told.checkRequest
+      continue                                                    @told.other
+    if index == none:                                             @told.checkIndex
+      refuseRead(read)                                            @told.refuse
+      continue                                                    @told.next
+    readIndex[read] = index                                       @told.index *
+    unconfirmed.remove(read)                                      @told.confirm
- @waiting
+on readsWaiting():                                                @waiting readIndexRule
+  if role == leader:                                              @waiting.leader
+    confirmReads()                                                @waiting.confirm
= @waiting.each
+    if read in unconfirmed:                                       @waiting.checkConfirmed readIndexRule
+      if read.term != currentTerm or (read.leader == me and role != leader): @waiting.checkLeader
+        refuseRead(read)                                          @waiting.refuse
+      continue                                                    @waiting.unconfirmed
+    if read.isForwarded:                                          @waiting.checkForwarded followerReadRule
+      send(read.sender, ReadIndexReply(currentTerm, read.request, readIndex[read])) @waiting.reply *
+      reads.remove(read)                                          @waiting.forget
+      continue                                                    @waiting.next
- @waiting.checkApplied
+    if lastApplied < max(readIndex[read], read.minIndex):         @waiting.checkApplied followerReadRule
= @answer.forget
+def refuseRead(read):                                             @refuse readIndexRule
+  reads.discard(read)                                             @refuse.forget
+  unconfirmed.discard(read)                                       @refuse.unconfirmed
+  if read.isForwarded:                                            @refuse.check
+    return send(read.sender, ReadIndexReply(currentTerm, read.request, none)) @refuse.reply *
+  redirect(read.sender, currentLeader)                            @refuse.redirect *
+def confirmReads():                                               @confirm readIndexRule
+  for read in unconfirmed:                                        @confirm.eachNew
+    if neededRound[read] == 0 and hasCommittedInTerm():           @confirm.checkNew
+      readIndex[read] = commitIndex                               @confirm.index *
+      neededRound[read] = currentRound + 1                        @confirm.round
+  isNeeded = any(neededRound[read] > currentRound for read in reads) @confirm.isNeeded
+  if isNeeded and confirmedRound == currentRound:                 @confirm.checkRound
+    beginRound()                                                  @confirm.begin
+    for peer in peers:                                            @confirm.eachPeer
+      sendAppendEntries(peer)                                     @confirm.send
+  for read in unconfirmed:                                        @confirm.each
+    if neededRound[read] > 0 and neededRound[read] <= confirmedRound: @confirm.check
+      unconfirmed.remove(read)                                    @confirm.done
+def hasCommittedInTerm():                                         @barrier readIndexRule
+  return log.termAt(commitIndex) == currentTerm                   @barrier.check
+def beginRound():                                                 @round readIndexRule
+  currentRound = currentRound + 1                                 @round.next
+  countRound()                                                    @round.count
+def countRound():                                                 @countRound readIndexRule
+  if highestOnMajority(answeredRound, currentRound) >= currentRound: @countRound.check
+    confirmedRound = currentRound                                 @countRound.confirm *
+def resetRounds():                                                @resetRounds readIndexRule
+  currentRound = 0                                                @resetRounds.round
+  confirmedRound = 0                                              @resetRounds.confirmed
+  for peer in peers:                                              @resetRounds.each
+    answeredRound[peer] = 0                                       @resetRounds.answered
= @provided.readMachine
+  read.request, read.isForwarded                                  @provided.request followerReadRule
+  read.term, read.leader                                          @provided.arrival readIndexRule
+  ReadIndex(…), ReadIndexReply(…)                                 @provided.readIndex followerReadRule
+  repliedRound                                                    @provided.repliedRound readIndexRule
`,

  lease: `
= @volatile.answeredRound
+  roundStart = 0                                                  @volatile.roundStart leaseRule
+  leaseEnd = 0                                                    @volatile.leaseEnd
= @heartbeats
+  if confirmedRound == currentRound:                              @heartbeats.checkRound leaseRule
+    beginRound()                                                  @heartbeats.round
= @accept.keep
+  if read.allowsLease and hasLease():                             @accept.checkLease leaseRule
+    readIndex[read] = commitIndex                                 @accept.lease *
+    return                                                        @accept.done
= @accept.unconfirmed
+def hasLease():                                                   @lease leaseRule
+  if hasOrderedTransfer():                                        @lease.checkTransfer staleTimeoutNowRule
+    return false                                                  @lease.transfer
+  return hasCommittedInTerm() and leaseEnd != 0 and now < leaseEnd @lease.check leaseRule
= @round.next
+  roundStart = now                                                @round.start leaseRule
= @countRound.confirm
+    leaseEnd = roundStart + minTimeout * 100 // (100 + clockDriftPercent) @countRound.lease leaseRule
= @resetRounds.confirmed
+  leaseEnd = 0                                                    @resetRounds.lease leaseRule
= @provided.repliedRound
+  read.allowsLease                                                @provided.allowsLease leaseRule
+  now, minTimeout                                                 @provided.now
+  clockDriftPercent                                               @provided.drift
+  hasOrderedTransfer()                                            @provided.transfer staleTimeoutNowRule
`,
} as const;

export type ReadSwitch = keyof typeof READ_PATCHES;

export const READ_SWITCHES = Object.keys(READ_PATCHES) as readonly ReadSwitch[];

/** The broken rules about reads. Unlike those in `BUG_PATCHES`, they cannot become edited code. */
export const READ_BUG_PATCHES: { readonly [Name in BrokenRuleName]?: string } = {
  skipReadBarrierCommit: `
- @barrier.check
+  return true                                                     @barrier.check
`,
  answerBeforeRound: `
- @confirm.check
+    if neededRound[read] > 0:                                     @confirm.check
`,
  reuseReadContext: `
- @ack.round
+    answeredRound[sender] = currentRound                          @ack.round
`,
  readBeforeApplied: `
- @local.check
- @local.wait
- @waiting.checkApplied
- @waiting.behind
`,
  ignoreClockDrift: `
- @countRound.lease
+    leaseEnd = roundStart + minTimeout                            @countRound.lease
`,
  keepLeaseOnTransfer: `
- @lease.checkTransfer
- @lease.transfer
`,
};
