/**
 * The listing against which links store their code. Published links depend on every character, so it must never change:
 * freeze a changed listing under the next number. A row with `@+p` is there only with the switch `p`, and one with `@-p`
 * only without it.
 */
export const LISTING_1 = `
declare persistent:
  currentTerm = 0
  votedFor = none
  log = []
declare volatile:
  role = follower
  currentLeader = none
  commitIndex = 0
  lastApplied = 0
  votes = []
  answered = []
  nextIndex[peer] = 1
  matchIndex[peer] = 0
  awaited[peer] = 0
  clients[index] = none
on start():
  currentTerm = disk.currentTerm
  votedFor = disk.votedFor
  log = disk.log
  role = follower
  commitIndex = 0
  lastApplied = 0
  resetElectionTimer()
on electionTimeout():
  if role == candidate:
    return startElection() @-p
    return startPreVote() @+p
  if role == follower: @-p
    startElection() @-p
  if role == follower or role == preCandidate: @+p
    startPreVote() @+p
def startPreVote(): @+p
  role = preCandidate @+p
  currentLeader = none @+p
  votes = [] @+p
  answered = [] @+p
  resetElectionTimer() @+p
  requestPreVotes() @+p
  countPreVote(me, true) @+p
def requestPreVotes(): @+p
  heartbeatTimer.start(heartbeatInterval) @+p
  for peer in peers - answered: @+p
    send(peer, PreVote(currentTerm + 1, me, log.lastIndex, log.lastTerm)) @+p
on PreVote(term, candidateId, lastLogIndex, lastLogTerm): @+p
  if not wouldVoteFor(term, candidateId, lastLogIndex, lastLogTerm): @+p
    return reply(currentTerm, false) @+p
  reply(term, true) @+p
def wouldVoteFor(term, candidateId, lastLogIndex, lastLogTerm): @+p
  if term < currentTerm: @+p
    return false @+p
  if term == currentTerm and votedFor not in [none, candidateId]: @+p
    return false @+p
  if not isUpToDate(lastLogIndex, lastLogTerm): @+p
    return false @+p
  if hasRecentContact(): @+p
    return false @+p
  return true @+p
on PreVoteReply(term, voteGranted): @+p
  if not voteGranted and term > currentTerm: @+p
    adoptTerm(term) @+p
  if role != preCandidate or (voteGranted and term <= currentTerm): @+p
    return @+p
  countPreVote(sender, voteGranted) @+p
def countPreVote(voter, voteGranted): @+p
  if voter in answered: @+p
    return @+p
  answered = answered + [voter] @+p
  if voteGranted: @+p
    votes = votes + [voter] @+p
  if isMajority(votes): @+p
    startElection() @+p
def startElection():
  role = candidate
  currentTerm = currentTerm + 1
  votedFor = me
  currentLeader = none
  votes = []
  answered = []
  resetElectionTimer()
  persist()
  requestVotes()
def requestVotes():
  heartbeatTimer.start(heartbeatInterval)
  for peer in peers - answered:
    send(peer, RequestVote(currentTerm, me, log.lastIndex, log.lastTerm))
on RequestVote(term, candidateId, lastLogIndex, lastLogTerm):
  if term > currentTerm:
    adoptTerm(term)
  if term < currentTerm:
    return reply(currentTerm, false)
  if not mayVoteFor(candidateId, lastLogIndex, lastLogTerm):
    return reply(currentTerm, false)
  votedFor = candidateId
  persist()
  resetElectionTimer()
  reply(currentTerm, true)
def mayVoteFor(candidateId, lastLogIndex, lastLogTerm):
  if votedFor != none and votedFor != candidateId:
    return false
  if not isUpToDate(lastLogIndex, lastLogTerm):
    return false
  return true
def isUpToDate(lastLogIndex, lastLogTerm):
  if lastLogTerm != log.lastTerm:
    return lastLogTerm > log.lastTerm
  return lastLogIndex >= log.lastIndex
on RequestVoteReply(term, voteGranted):
  if term > currentTerm:
    adoptTerm(term)
  if term < currentTerm or role != candidate:
    return
  countVote(sender, voteGranted)
def countVote(voter, voteGranted):
  if voter in answered:
    return
  answered = answered + [voter]
  if voteGranted:
    votes = votes + [voter]
  if isMajority(votes):
    becomeLeader()
def becomeLeader():
  role = leader
  currentLeader = me
  electionTimer.stop()
  for peer in peers:
    nextIndex[peer] = log.lastIndex + 1
    matchIndex[peer] = 0
    awaited[peer] = 0
  log.append(Entry(currentTerm, noOp)) @+n
  persist() @+n
  sendHeartbeats()
on heartbeatTimeout():
  if role == leader:
    if not hasRecentContact(): @+q
      currentLeader = none @+q
      return stepDown() @+q
    sendHeartbeats()
  if role == candidate:
    requestVotes()
  if role == preCandidate: @+p
    requestPreVotes() @+p
def sendHeartbeats():
  heartbeatTimer.start(heartbeatInterval)
  for peer in peers:
    sendAppendEntries(peer)
on ClientRequest(command):
  if role != leader:
    return redirect(sender, currentLeader)
  log.append(Entry(currentTerm, command))
  clients[log.lastIndex] = sender
  persist()
  for peer in peers:
    replicate(peer)
def replicate(peer):
  if log.lastIndex >= nextIndex[peer] and awaited[peer] == 0:
    sendAppendEntries(peer)
def sendAppendEntries(peer):
  prevLogIndex = nextIndex[peer] - 1
  prevLogTerm = log.termAt(prevLogIndex)
  entries = log.from(nextIndex[peer])
  awaited[peer] = lastIndexOf(entries)
  send(peer, AppendEntries(currentTerm, me, prevLogIndex, prevLogTerm, entries, commitIndex))
on AppendEntries(term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit):
  if term > currentTerm:
    adoptTerm(term)
  if term < currentTerm:
    return reply(currentTerm, false, prevLogIndex) @-h
    return reply(currentTerm, false, prevLogIndex, none) @+h
  if role == candidate: @-p
  if role == candidate or role == preCandidate: @+p
    stepDown()
  if role != leader:
    currentLeader = leaderId
    resetElectionTimer()
  if log.termAt(prevLogIndex) != prevLogTerm:
    return reply(currentTerm, false, prevLogIndex) @-h
    hint = describeConflict(prevLogIndex) @+h
    return reply(currentTerm, false, prevLogIndex, hint) @+h
  for new in entries:
    if log.has(new.index) and log.termAt(new.index) != new.term:
      log.deleteFrom(new.index)
    if not log.has(new.index):
      log.append(new)
      persist()
  lastNew = prevLogIndex + len(entries)
  known = min(leaderCommit, lastNew)
  if known > commitIndex:
    commitIndex = known
    applyCommitted()
  reply(currentTerm, true, lastNew) @-h
  reply(currentTerm, true, lastNew, none) @+h
on AppendEntriesReply(term, success, index): @-h
def describeConflict(index): @+h
  if not log.has(index): @+h
    return Hint(none, log.lastIndex + 1) @+h
  return Hint(log.termAt(index), log.startOfTermAt(index)) @+h
on AppendEntriesReply(term, success, index, hint): @+h
  if term > currentTerm:
    adoptTerm(term)
  if term < currentTerm or role != leader:
    return
  if not success:
    if index == nextIndex[sender] - 1 and index > matchIndex[sender]:
      nextIndex[sender] = nextIndex[sender] - 1 @-h
      next = index @+h
      if hint != none: @+h
        next = min(index, followHint(hint, index)) @+h
      nextIndex[sender] = max(next, matchIndex[sender] + 1) @+h
      sendAppendEntries(sender)
    return
  isAwaited = awaited[sender] > 0 and index >= awaited[sender]
  if index <= matchIndex[sender] and not isAwaited:
    return
  if isAwaited:
    awaited[sender] = 0
  nextIndex[sender] = max(nextIndex[sender], index + 1)
  if index > matchIndex[sender]:
    matchIndex[sender] = index
    advanceCommitIndex()
  replicate(sender)
def followHint(hint, index): @+h
  if hint.term != none: @+h
    while index >= hint.index and log.termAt(index) > hint.term: @+h
      index = index - 1 @+h
    if log.termAt(index) == hint.term: @+h
      return index + 1 @+h
  return hint.index @+h
def advanceCommitIndex():
  n = highestOnMajority(matchIndex, disk.lastIndex)
  if n <= commitIndex:
    return
  if log.termAt(n) != currentTerm:
    return
  commitIndex = n
  applyCommitted()
def applyCommitted():
  while lastApplied < commitIndex:
    lastApplied = lastApplied + 1
    result = stateMachine.apply(log.at(lastApplied))
    if clients[lastApplied] != none:
      respond(clients[lastApplied], result)
      clients[lastApplied] = none
def adoptTerm(term):
  currentTerm = term
  votedFor = none
  persist()
  currentLeader = none
  if role != follower:
    stepDown()
def stepDown():
  if role == leader:
    resetElectionTimer()
    for index in clients:
      respond(clients[index], unknown)
      clients[index] = none
  role = follower
  heartbeatTimer.stop()
def resetElectionTimer():
  electionTimer.start(randomTimeout())
def persist():
  disk.write(currentTerm, votedFor, log)
  holdMessagesUntilWritten()
on written(term):
  if role == leader:
    advanceCommitIndex()
  if role == candidate and term == currentTerm:
    countVote(me, true)
declare provided:
  me, peers, sender
  follower, candidate, leader
  RequestVote(…), AppendEntries(…)
  preCandidate, PreVote(…) @+p
  hasRecentContact() @+p
  send(to, message)
  reply(…)
  respond(client, result)
  ok, refused, unknown
  redirect(client, leader)
  stateMachine.apply(entry)
  Entry(term, command)
  noOp @+n
  entry.term, entry.command, entry.index
  log.lastIndex, log.lastTerm
  log.has(index)
  log.at(index)
  log.termAt(index)
  log.startOfTermAt(index) @+h
  Hint(term, index), hint.term, hint.index @+h
  log.from(index)
  lastIndexOf(entries)
  log.append(entry)
  log.deleteFrom(index)
  disk.write(…)
  holdMessagesUntilWritten()
  disk.currentTerm, disk.votedFor, disk.log
  disk.lastIndex
  electionTimer.start(ms), electionTimer.stop()
  randomTimeout()
  heartbeatTimer.start(ms), heartbeatTimer.stop()
  heartbeatInterval
  hasRecentContact() @+q
  isMajority(servers)
  highestOnMajority(others, own)
  min(a, b), max(a, b), len(items)
`;
