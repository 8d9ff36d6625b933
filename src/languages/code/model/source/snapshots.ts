/** Whole snapshots, after Figure 13 of the paper. */
export const SNAPSHOT_PATCH = `
= @persistent.log
+  snapshot = Snapshot(0, 0, none)                                 @persistent.snapshot snapshotBeforeDiscard
= @volatile.awaited
+  installing[peer] = 0                                            @volatile.installing snapshotNeededRule
= @start.log
+  snapshot = disk.snapshot                                        @start.snapshot restartFromSnapshot
+  compactLog(snapshot.lastIndex, snapshot.lastTerm)               @start.compact
+  stateMachine.load(snapshot.data)                                @start.load
- @start.commit
- @start.applied
+  commitIndex = snapshot.lastIndex                                @start.commit restartFromSnapshot
+  lastApplied = snapshot.lastIndex                                @start.applied
- @request.send
+    send(peer, RequestVote(currentTerm, me, log.lastIndex, ownLastTerm())) @request.send
- @upToDate.check
- @upToDate.byTerm
+  if lastLogTerm != ownLastTerm():                                @upToDate.check
+    return lastLogTerm > ownLastTerm()                            @upToDate.byTerm
= @upToDate.byIndex
+def ownLastTerm():                                                @lastTerm snapshotAsPreviousEntry
+  if log.lastIndex == log.baseIndex:                              @lastTerm.check
+    return log.baseTerm                                           @lastTerm.base
+  return log.lastTerm                                             @lastTerm.entry
= @lead.match
+    installing[peer] = 0                                          @lead.installing
= @replicate
+  if nextIndex[peer] <= log.baseIndex:                            @replicate.discarded snapshotNeededRule
+    if installing[peer] == 0:                                     @replicate.checkInstalling
+      sendSnapshot(peer)                                          @replicate.snapshot
+    return                                                        @replicate.wait
+  installing[peer] = 0                                            @replicate.installed
= @send
+  if nextIndex[peer] <= log.baseIndex:                            @send.discarded snapshotNeededRule
+    return sendSnapshot(peer)                                     @send.snapshot *
- @append.check
+  isCovered = prevLogIndex < log.baseIndex                        @append.covered snapshotMatchesLog
+  if not isCovered and log.termAt(prevLogIndex) != prevLogTerm:   @append.check !logMatchingCheck
= @append.each
+    if new.index <= log.baseIndex:                                @append.checkCovered snapshotMatchesLog
+      continue                                                    @append.skip
= @ack.latest
+      awaited[sender] = 0                                         @ack.rejected
- @persist.write
+  disk.write(currentTerm, votedFor, log, snapshot)                @persist.write
= @written.vote
+  saved = disk.snapshot.lastIndex                                 @written.saved snapshotBeforeDiscard
+  if saved > log.baseIndex and saved <= lastApplied:              @written.checkSaved
+    log.discardTo(saved, log.termAt(saved))                       @written.discard *
+    persist()                                                     @written.persist
+on snapshotDue():                                                 @take snapshotRule
+  if lastApplied > snapshot.lastIndex:                            @take.check
+    snapshot = Snapshot(lastApplied, log.termAt(lastApplied), stateMachine.save()) @take.snapshot *
+    persist()                                                     @take.persist snapshotBeforeDiscard
+def sendSnapshot(peer):                                           @sendSnapshot snapshotNeededRule
+  installing[peer] = snapshot.lastIndex                           @sendSnapshot.installing
+  send(peer, InstallSnapshot(currentTerm, me, snapshot.lastIndex, snapshot.lastTerm, snapshot.data)) @sendSnapshot.request
+on InstallSnapshot(term, leaderId, lastIncludedIndex, lastIncludedTerm, data): @install installSnapshot
+  if term > currentTerm:                                          @install.newer ?newerTermRule
+    adoptTerm(term)                                               @install.adopt
+  if term < currentTerm:                                          @install.stale ?staleRequestRule
+    return reply(currentTerm, 0)                                  @install.rejectStale *
+  if role != follower:                                            @install.candidate ?currentLeaderRule
+    stepDown()                                                    @install.stepDown
+  currentLeader = leaderId                                        @install.leader knownLeader
+  resetElectionTimer()                                            @install.timer electionTimeoutRule
+  if lastIncludedIndex <= commitIndex:                            @install.old !oldSnapshotRule
+    return reply(currentTerm, lastIncludedIndex)                  @install.ignore *
+  snapshot = Snapshot(lastIncludedIndex, lastIncludedTerm, data)  @install.snapshot installSnapshot *
+  compactLog(lastIncludedIndex, lastIncludedTerm)                 @install.compact retainedEntriesRule
+  persist()                                                       @install.persist writeBeforeReply
+  stateMachine.load(data)                                         @install.load installSnapshot
+  commitIndex = lastIncludedIndex                                 @install.commit
+  lastApplied = lastIncludedIndex                                 @install.applied
+  reply(currentTerm, lastIncludedIndex)                           @install.accept
+def compactLog(index, term):                                      @compact retainedEntriesRule
+  if log.termAt(index) == term:                                   @compact.check
+    return log.discardTo(index, term)                             @compact.keep
+  log.reset(index, term)                                          @compact.reset
+on InstallSnapshotReply(term, index):                             @installed replicationAfterSnapshot
+  if term > currentTerm:                                          @installed.newer ?newerTermRule
+    adoptTerm(term)                                               @installed.adopt *
+  if term < currentTerm or role != leader:                        @installed.stale ?staleResponseRule
+    return                                                        @installed.ignore *
+  isAwaited = installing[sender] > 0 and index >= installing[sender] @installed.isAwaited replicationAfterSnapshot
+  if index <= matchIndex[sender] and not isAwaited:               @installed.known
+    return                                                        @installed.nothingNew
+  if isAwaited:                                                   @installed.awaited
+    installing[sender] = 0                                        @installed.done
+  awaited[sender] = 0                                             @installed.idle
+  nextIndex[sender] = max(nextIndex[sender], index + 1)           @installed.next matchIndexRule
+  matchIndex[sender] = max(matchIndex[sender], index)             @installed.match *
+  replicate(sender)                                               @installed.replicate replicationAfterSnapshot
= @volatile.machine
+  stateMachine.save(), stateMachine.load(data)                    @provided.save snapshotRule
+  Snapshot(lastIndex, lastTerm, data)                             @provided.snapshot
+  snapshot.lastIndex, snapshot.lastTerm, snapshot.data            @provided.snapshotFields
+  InstallSnapshot(…)                                              @provided.install installSnapshot
- @provided.last
- @provided.has
+  log.baseIndex, log.baseTerm                                     @provided.base snapshotAsPreviousEntry
+  log.lastIndex, log.lastTerm                                     @provided.lastAfterBase
+  log.has(index)                                                  @provided.hasFromBase
- @provided.termAt
+  log.termAt(index)                                               @provided.termFromBase
= @provided.delete
+  log.discardTo(index, term)                                      @provided.discard retainedEntriesRule
+  log.reset(index, term)                                          @provided.reset
- @provided.disk
+  disk.currentTerm, disk.votedFor, disk.log, disk.snapshot        @provided.disk
`;

/** What snapshots change in the lines of other switches. */
export const SNAPSHOT_PATCHES_BY_SWITCH: Readonly<Record<string, string>> = {
  conflictHint: `
- @skip.each
+    while index >= max(hint.index, log.baseIndex) and log.termAt(index) > hint.term: @skip.each
`,
  preVote: `
- @preRequest.send
+    send(peer, PreVote(currentTerm + 1, me, log.lastIndex, ownLastTerm())) @preRequest.send
`,
  pipelining: `
- @ack.pipelined
+    if inFlight[sender] != none and installing[sender] == 0:      @ack.pipelined
- @ack.probing
+  isProbing = inFlight[sender] == none and installing[sender] == 0 @ack.probing
= @installed.idle
+  slideWindow(sender, index)                                      @installed.slide pipelineWindowRule
`,
};
