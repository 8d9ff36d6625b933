/** Basic Raft as a program. ../README.md explains the annotations after each `@`. */
export const RAFT_SOURCE = `
declare persistent:                                                @persistent persistentState
  currentTerm = 0                                                  @persistent.term
  votedFor = none                                                  @persistent.vote
  log = []                                                         @persistent.log initialState

declare volatile:                                                  @volatile volatileState
  role = follower                                                  @volatile.role
  currentLeader = none                                             @volatile.leader
  commitIndex = 0                                                  @volatile.commit
  lastApplied = 0                                                  @volatile.applied
  votes = []                                                       @volatile.votes electionRule
  answered = []                                                    @volatile.answered
  nextIndex[peer] = 1                                              @volatile.next newLeaderState
  matchIndex[peer] = 0                                             @volatile.match
  awaited[peer] = 0                                                @volatile.awaited repeatAppendRequests
  clients[index] = none                                            @volatile.clients newCommand

on start():                                                        @start crashAndRestart
  currentTerm = disk.currentTerm                                   @start.term persistentState
  votedFor = disk.votedFor                                         @start.vote
  log = disk.log                                                   @start.log
  role = follower                                                  @start.role volatileState
  commitIndex = 0                                                  @start.commit
  lastApplied = 0                                                  @start.applied
  resetElectionTimer()                                             @start.timer electionTimeoutRule

on electionTimeout():                                              @timeout electionTimeoutRule
  if role == candidate:                                            @timeout.candidate ?electionTimeoutRule
    return startElection()                                         @timeout.again splitVote *
  if role == follower:                                             @timeout.follower ?electionTimeoutRule
    startElection()                                                @timeout.start *

def startElection():                                               @election startElection
  role = candidate                                                 @election.role
  currentTerm = currentTerm + 1                                    @election.term
  votedFor = me                                                    @election.vote
  currentLeader = none                                             @election.leader knownLeader
  votes = []                                                       @election.votes durableOwnVote
  answered = []                                                    @election.answered startElection
  resetElectionTimer()                                             @election.timer splitVote
  persist()                                                        @election.persist persistentState
  requestVotes()                                                   @election.request startElection

def requestVotes():                                                @request startElection
  heartbeatTimer.start(heartbeatInterval)                          @request.timer repeatVoteRequests
  for peer in peers - answered:                                    @request.each
    send(peer, RequestVote(currentTerm, me, log.lastIndex, log.lastTerm)) @request.send lastEntryInVoteRequest

on RequestVote(term, candidateId, lastLogIndex, lastLogTerm):      @vote voteRule
  if term > currentTerm:                                           @vote.newer ?newerTermRule
    adoptTerm(term)                                                @vote.adopt
  if term < currentTerm:                                           @vote.stale ?staleRequestRule
    return reply(currentTerm, false)                               @vote.refuseStale *
  if not mayVoteFor(candidateId, lastLogIndex, lastLogTerm):       @vote.check !voteRule
    return reply(currentTerm, false)                               @vote.refuse
  votedFor = candidateId                                           @vote.record oneVotePerTerm *
  persist()                                                        @vote.persist writeBeforeReply
  resetElectionTimer()                                             @vote.timer electionTimeoutRule
  reply(currentTerm, true)                                         @vote.grant voteRule

def mayVoteFor(candidateId, lastLogIndex, lastLogTerm):            @mayVote voteRule
  if votedFor != none and votedFor != candidateId:                 @mayVote.checkVote oneVotePerTerm
    return false                                                   @mayVote.voted *
  if not isUpToDate(lastLogIndex, lastLogTerm):                    @mayVote.checkLog voteRule
    return false                                                   @mayVote.behind *
  return true                                                      @mayVote.yes

def isUpToDate(lastLogIndex, lastLogTerm):                         @upToDate voteRule
  if lastLogTerm != log.lastTerm:                                  @upToDate.check
    return lastLogTerm > log.lastTerm                              @upToDate.byTerm
  return lastLogIndex >= log.lastIndex                             @upToDate.byIndex

on RequestVoteReply(term, voteGranted):                            @voteReply electionRule
  if term > currentTerm:                                           @voteReply.newer ?newerTermRule
    adoptTerm(term)                                                @voteReply.adopt *
  if term < currentTerm or role != candidate:                      @voteReply.stale ?staleResponseRule
    return                                                         @voteReply.ignore *
  countVote(sender, voteGranted)                                   @voteReply.count electionRule

def countVote(voter, voteGranted):                                 @count electionRule
  if voter in votes or (voter in answered and not voteGranted):    @count.repeated
    return                                                         @count.ignore *
  answered = answered + [voter]                                    @count.answered
  if voteGranted:                                                  @count.granted
    votes = votes + [voter]                                        @count.add
  if isMajority(votes):                                            @count.majority ?electionRule
    becomeLeader()                                                 @count.win *

def becomeLeader():                                                @lead electionRule
  role = leader                                                    @lead.role
  currentLeader = me                                               @lead.leader knownLeader
  electionTimer.stop()                                             @lead.timer electionTimeoutRule
  for peer in peers:                                               @lead.each newLeaderState
    nextIndex[peer] = log.lastIndex + 1                            @lead.next
    matchIndex[peer] = 0                                           @lead.match
    awaited[peer] = 0                                              @lead.awaited
  sendHeartbeats()                                                 @lead.announce heartbeat

on heartbeatTimeout():                                             @tick heartbeatInterval
  if role == leader:                                               @tick.leader
    sendHeartbeats()                                               @tick.heartbeats
  if role == candidate:                                            @tick.candidate repeatVoteRequests
    requestVotes()                                                 @tick.request

def sendHeartbeats():                                              @heartbeats heartbeat
  heartbeatTimer.start(heartbeatInterval)                          @heartbeats.timer
  for peer in peers:                                               @heartbeats.each
    sendAppendEntries(peer)                                        @heartbeats.send

on ClientRequest(command):                                         @command newCommand
  if role != leader:                                               @command.check leaderOnlyRule
    return redirect(sender, currentLeader)                         @command.redirect *
  log.append(Entry(currentTerm, command))                          @command.append leaderAppendOnly *
  clients[log.lastIndex] = sender                                  @command.client newCommand
  persist()                                                        @command.persist persistentState
  for peer in peers:                                               @command.each newCommand
    replicate(peer)                                                @command.replicate

def replicate(peer):                                               @replicate repeatAppendRequests
  if log.lastIndex >= nextIndex[peer] and awaited[peer] == 0:      @replicate.check
    sendAppendEntries(peer)                                        @replicate.send

def sendAppendEntries(peer):                                       @send entriesPerRequest
  prevLogIndex = nextIndex[peer] - 1                               @send.index
  prevLogTerm = log.termAt(prevLogIndex)                           @send.term
  entries = log.from(nextIndex[peer])                              @send.entries
  awaited[peer] = lastIndexOf(entries)                             @send.awaited
  send(peer, AppendEntries(currentTerm, me, prevLogIndex, prevLogTerm, entries, commitIndex)) @send.request

on AppendEntries(term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit): @append logMatchingCheck
  if term > currentTerm:                                           @append.newer ?newerTermRule
    adoptTerm(term)                                                @append.adopt
  if term < currentTerm:                                           @append.stale ?staleRequestRule
    return reply(currentTerm, false, prevLogIndex)                 @append.rejectStale *
  if role == candidate:                                            @append.candidate ?currentLeaderRule
    stepDown()                                                     @append.stepDown *
  if role != leader:                                               @append.follower knownLeader
    currentLeader = leaderId                                       @append.leader
    resetElectionTimer()                                           @append.timer electionTimeoutRule
  if log.termAt(prevLogIndex) != prevLogTerm:                      @append.check !logMatchingCheck
    return reply(currentTerm, false, prevLogIndex)                 @append.reject *
  for new in entries:                                              @append.each conflictRule
    if log.has(new.index) and log.termAt(new.index) != new.term:   @append.conflict ?conflictRule
      log.deleteFrom(new.index)                                    @append.delete *
    if not log.has(new.index):                                     @append.missing
      log.append(new)                                              @append.append *
      persist()                                                    @append.persist writeBeforeReply
  lastNew = prevLogIndex + len(entries)                            @append.lastNew followerCommitRule
  known = min(leaderCommit, lastNew)                               @append.known
  if known > commitIndex:                                          @append.checkCommit ?followerCommitRule
    commitIndex = known                                            @append.commit *
    applyCommitted()                                               @append.apply applyInOrder
  reply(currentTerm, true, lastNew)                                @append.accept appendResponse

on AppendEntriesReply(term, success, index):                       @ack matchIndexRule
  if term > currentTerm:                                           @ack.newer ?newerTermRule
    adoptTerm(term)                                                @ack.adopt *
  if term < currentTerm or role != leader:                         @ack.stale ?staleResponseRule
    return                                                         @ack.ignore *
  if not success:                                                  @ack.failed rejectionRule
    if index == nextIndex[sender] - 1 and index > matchIndex[sender]: @ack.latest ?rejectionRule
      nextIndex[sender] = nextIndex[sender] - 1                    @ack.back *
      sendAppendEntries(sender)                                    @ack.retry
    return                                                         @ack.done
  isAwaited = awaited[sender] > 0 and index >= awaited[sender]     @ack.isAwaited repeatAppendRequests
  if index <= matchIndex[sender] and not isAwaited:                @ack.known matchIndexRule
    return                                                         @ack.nothingNew
  if isAwaited:                                                    @ack.awaited repeatAppendRequests
    awaited[sender] = 0                                            @ack.idle
  nextIndex[sender] = max(nextIndex[sender], index + 1)            @ack.next matchIndexRule
  if index > matchIndex[sender]:                                   @ack.check
    matchIndex[sender] = index                                     @ack.match
    advanceCommitIndex()                                           @ack.commit commitRule
  replicate(sender)                                                @ack.replicate repeatAppendRequests

def advanceCommitIndex():                                          @commit commitRule
  n = highestOnMajority(matchIndex, disk.lastIndex)                @commit.index
  if n <= commitIndex:                                             @commit.checkIndex
    return                                                         @commit.nothing
  if log.termAt(n) != currentTerm:                                 @commit.checkTerm !commitRule
    return                                                         @commit.oldTerm olderTermEntries *
  commitIndex = n                                                  @commit.set commitRule *
  applyCommitted()                                                 @commit.apply applyInOrder

def applyCommitted():                                              @apply applyInOrder
  while lastApplied < commitIndex:                                 @apply.each
    lastApplied = lastApplied + 1                                  @apply.next
    result = stateMachine.apply(log.at(lastApplied))               @apply.entry
    if clients[lastApplied] != none:                               @apply.waiting newCommand
      respond(clients[lastApplied], result)                        @apply.respond
      clients[lastApplied] = none                                  @apply.forget

def adoptTerm(term):                                               @adopt newerTermRule
  currentTerm = term                                               @adopt.term
  votedFor = none                                                  @adopt.vote
  persist()                                                        @adopt.persist persistentState
  currentLeader = none                                             @adopt.leader knownLeader
  if role != follower:                                             @adopt.check newerTermRule
    stepDown()                                                     @adopt.stepDown

def stepDown():                                                    @stepDown newerTermRule
  if role == leader:                                               @stepDown.leader
    resetElectionTimer()                                           @stepDown.timer electionTimeoutRule
    for index in clients:                                          @stepDown.each noFalseFailure
      respond(clients[index], unknown)                             @stepDown.respond
      clients[index] = none                                        @stepDown.forget
  role = follower                                                  @stepDown.role newerTermRule
  heartbeatTimer.stop()                                            @stepDown.heartbeat

def resetElectionTimer():                                          @timer electionTimeoutRule
  electionTimer.start(randomTimeout())                             @timer.start randomTimeouts

def persist():                                                     @persist persistentState
  disk.write(currentTerm, votedFor, log)                           @persist.write
  holdMessagesUntilWritten()                                       @persist.hold writeBeforeReply

on written(term):                                                  @written writeBeforeReply
  if role == leader:                                               @written.leader leaderCountsAsVoter
    advanceCommitIndex()                                           @written.commit
  if role == candidate and term == currentTerm:                    @written.candidate durableOwnVote
    countVote(me, true)                                            @written.vote

declare provided:                                                  @provided unreliableNetwork
  me, peers, sender                                                @provided.names
  follower, candidate, leader                                      @provided.roles volatileState
  RequestVote(…), AppendEntries(…)                                 @provided.messages unreliableNetwork
  send(to, message)                                                @provided.send
  reply(…)                                                         @provided.reply
  respond(client, result)                                          @provided.respond newCommand
  ok, refused, unknown                                             @provided.results
  redirect(client, leader)                                         @provided.redirect leaderOnlyRule
  stateMachine.apply(entry)                                        @volatile.machine applyInOrder
  Entry(term, command)                                             @provided.entry newCommand
  entry.term, entry.command, entry.index                           @provided.fields
  log.lastIndex, log.lastTerm                                      @provided.last logMatchingCheck
  log.has(index)                                                   @provided.has
  log.at(index)                                                    @provided.at
  log.termAt(index)                                                @provided.termAt
  log.from(index)                                                  @provided.from entriesPerRequest
  lastIndexOf(entries)                                             @provided.lastIndexOf
  log.append(entry)                                                @provided.append conflictRule
  log.deleteFrom(index)                                            @provided.delete
  disk.write(…)                                                    @provided.write writeBeforeReply
  holdMessagesUntilWritten()                                       @provided.hold
  disk.currentTerm, disk.votedFor, disk.log                        @provided.disk persistentState
  disk.lastIndex                                                   @provided.durable completedWriteRule
  electionTimer.start(ms), electionTimer.stop()                    @provided.electionTimer electionTimeoutRule
  randomTimeout()                                                  @provided.timeout randomTimeouts
  heartbeatTimer.start(ms), heartbeatTimer.stop()                  @provided.heartbeatTimer heartbeatInterval
  heartbeatInterval                                                @provided.interval
  isMajority(servers)                                              @provided.isMajority electionRule
  highestOnMajority(others, own)                                   @provided.highest commitRule
  min(a, b), max(a, b), len(items)                                 @provided.python
`;
