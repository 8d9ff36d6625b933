declare persistent:
  currentTerm = 0
  votedFor = none
  log = []
  snapshot = Snapshot(0, 0, none)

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
  installing[peer] = 0
  clients[index] = none

on start():
  currentTerm = disk.currentTerm
  votedFor = disk.votedFor
  log = disk.log
  snapshot = disk.snapshot
  compactLog(snapshot.lastIndex, snapshot.lastTerm)
  stateMachine.load(snapshot.data)
  role = follower
  commitIndex = snapshot.lastIndex
  lastApplied = snapshot.lastIndex
  resetElectionTimer()

on electionTimeout():
  if role == candidate:
    return startPreVote()
  if role == follower or role == preCandidate:
    startPreVote()

def startPreVote():
  role = preCandidate
  currentLeader = none
  votes = []
  answered = []
  resetElectionTimer()
  requestPreVotes()
  countPreVote(me, true)

def requestPreVotes():
  heartbeatTimer.start(heartbeatInterval)
  for peer in peers - answered:
    send(peer, PreVote(currentTerm + 1, me, log.lastIndex, ownLastTerm()))

on PreVote(term, candidateId, lastLogIndex, lastLogTerm):
  if not wouldVoteFor(term, candidateId, lastLogIndex, lastLogTerm):
    return reply(currentTerm, false)
  reply(term, true)

def wouldVoteFor(term, candidateId, lastLogIndex, lastLogTerm):
  if term < currentTerm:
    return false
  if term == currentTerm and votedFor not in [none, candidateId]:
    return false
  if not isUpToDate(lastLogIndex, lastLogTerm):
    return false
  if hasRecentContact():
    return false
  return true

on PreVoteReply(term, voteGranted):
  if not voteGranted and term > currentTerm:
    adoptTerm(term)
  if role != preCandidate or (voteGranted and term <= currentTerm):
    return
  countPreVote(sender, voteGranted)

def countPreVote(voter, voteGranted):
  if voter in answered:
    return
  answered = answered + [voter]
  if voteGranted:
    votes = votes + [voter]
  if isMajority(votes):
    startElection()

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
    send(peer, RequestVote(currentTerm, me, log.lastIndex, ownLastTerm()))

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
  if lastLogTerm != ownLastTerm():
    return lastLogTerm > ownLastTerm()
  return lastLogIndex >= log.lastIndex

def ownLastTerm():
  if log.lastIndex == log.baseIndex:
    return log.baseTerm
  return log.lastTerm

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
    installing[peer] = 0
    awaited[peer] = 0
  log.append(Entry(currentTerm, noOp))
  persist()
  sendHeartbeats()

on heartbeatTimeout():
  if role == leader:
    if not hasRecentContact():
      currentLeader = none
      return stepDown()
    sendHeartbeats()
  if role == candidate:
    requestVotes()
  if role == preCandidate:
    requestPreVotes()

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
  if nextIndex[peer] <= log.baseIndex:
    if installing[peer] == 0:
      sendSnapshot(peer)
    return
  installing[peer] = 0
  if log.lastIndex >= nextIndex[peer] and awaited[peer] == 0:
    sendAppendEntries(peer)

def sendAppendEntries(peer):
  if nextIndex[peer] <= log.baseIndex:
    return sendSnapshot(peer)
  prevLogIndex = nextIndex[peer] - 1
  prevLogTerm = log.termAt(prevLogIndex)
  entries = log.from(nextIndex[peer])
  awaited[peer] = lastIndexOf(entries)
  send(peer, AppendEntries(currentTerm, me, prevLogIndex, prevLogTerm, entries, commitIndex))

on AppendEntries(term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit):
  if term > currentTerm:
    adoptTerm(term)
  if term < currentTerm:
    return reply(currentTerm, false, prevLogIndex, none)
  if role == candidate or role == preCandidate:
    stepDown()
  if role != leader:
    currentLeader = leaderId
    resetElectionTimer()
  isCovered = prevLogIndex < log.baseIndex
  if not isCovered and log.termAt(prevLogIndex) != prevLogTerm:
    hint = describeConflict(prevLogIndex)
    return reply(currentTerm, false, prevLogIndex, hint)
  for new in entries:
    if new.index <= log.baseIndex:
      continue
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
  reply(currentTerm, true, lastNew, none)

def describeConflict(index):
  if not log.has(index):
    return Hint(none, log.lastIndex + 1)
  return Hint(log.termAt(index), log.startOfTermAt(index))

on AppendEntriesReply(term, success, index, hint):
  if term > currentTerm:
    adoptTerm(term)
  if term < currentTerm or role != leader:
    return
  if not success:
    if index == nextIndex[sender] - 1 and index > matchIndex[sender]:
      awaited[sender] = 0
      next = index
      if hint != none:
        next = min(index, followHint(hint, index))
      nextIndex[sender] = max(next, matchIndex[sender] + 1)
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

def followHint(hint, index):
  if hint.term != none:
    while index >= max(hint.index, log.baseIndex) and log.termAt(index) > hint.term:
      index = index - 1
    if log.termAt(index) == hint.term:
      return index + 1
  return hint.index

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
  disk.write(currentTerm, votedFor, log, snapshot)
  holdMessagesUntilWritten()

on written(term):
  if role == leader:
    advanceCommitIndex()
  if role == candidate and term == currentTerm:
    countVote(me, true)
  saved = disk.snapshot.lastIndex
  if saved > log.baseIndex and saved <= lastApplied:
    log.discardTo(saved, log.termAt(saved))
    persist()

on snapshotDue():
  if lastApplied > snapshot.lastIndex:
    snapshot = Snapshot(lastApplied, log.termAt(lastApplied), stateMachine.save())
    persist()

def sendSnapshot(peer):
  installing[peer] = snapshot.lastIndex
  send(peer, InstallSnapshot(currentTerm, me, snapshot.lastIndex, snapshot.lastTerm, snapshot.data))

on InstallSnapshot(term, leaderId, lastIncludedIndex, lastIncludedTerm, data):
  if term > currentTerm:
    adoptTerm(term)
  if term < currentTerm:
    return reply(currentTerm, 0)
  if role != follower:
    stepDown()
  currentLeader = leaderId
  resetElectionTimer()
  if lastIncludedIndex <= commitIndex:
    return reply(currentTerm, lastIncludedIndex)
  snapshot = Snapshot(lastIncludedIndex, lastIncludedTerm, data)
  compactLog(lastIncludedIndex, lastIncludedTerm)
  persist()
  stateMachine.load(data)
  commitIndex = lastIncludedIndex
  lastApplied = lastIncludedIndex
  reply(currentTerm, lastIncludedIndex)

def compactLog(index, term):
  if log.termAt(index) == term:
    return log.discardTo(index, term)
  log.reset(index, term)

on InstallSnapshotReply(term, index):
  if term > currentTerm:
    adoptTerm(term)
  if term < currentTerm or role != leader:
    return
  isAwaited = installing[sender] > 0 and index >= installing[sender]
  if index <= matchIndex[sender] and not isAwaited:
    return
  if isAwaited:
    installing[sender] = 0
  awaited[sender] = 0
  nextIndex[sender] = max(nextIndex[sender], index + 1)
  matchIndex[sender] = max(matchIndex[sender], index)
  replicate(sender)
