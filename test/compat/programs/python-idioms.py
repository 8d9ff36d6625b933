QUORUM = (len(peers) + 1) // 2 + 1
declare persistent:
  currentTerm = 0
  votedFor = none
  log = []

declare volatile:
  role = follower
  currentLeader = none
  commitIndex = 0
  lastApplied = 0
  votes: set = set()
  answered = []
  nextIndex[peer] = 1
  matchIndex[peer] = 0
  awaited[peer] = 0
  clients[index] = none

on start():
  currentTerm = disk.currentTerm
  votedFor, log = disk.votedFor, disk.log
  log = disk.log
  role = follower
  commitIndex = 0
  lastApplied = 0
  resetElectionTimer()

on electionTimeout():
  if role == candidate:
    return startElection()
  if role == follower:
    startElection()

def startElection():
  role = candidate
  currentTerm = currentTerm + 1
  votedFor = me
  currentLeader = none
  votes.clear()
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
    return reply(voteGranted=False, term=currentTerm)
  if not mayVoteFor(candidateId, lastLogIndex, lastLogTerm):
    return reply(currentTerm, false)
  assert (lastLogTerm, lastLogIndex) >= (log.lastTerm, log.lastIndex)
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
    votes.add(voter)
  if sum(1 for p in peers + [me] if p in votes) >= QUORUM > 0:
    becomeLeader()

def becomeLeader():
  role, matchIndex = leader, {p: 0 for p in peers}
  currentLeader = me
  electionTimer.stop()
  for peer in peers:
    nextIndex[peer] = log.lastIndex + 1
    matchIndex[peer] = 0
    awaited[peer] = 0
  sendHeartbeats()

on heartbeatTimeout():
  if role == leader:
    sendHeartbeats()
  if role == candidate:
    requestVotes()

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
    return reply(currentTerm, false, prevLogIndex)
  if role == candidate:
    stepDown()
  if role != leader:
    currentLeader = leaderId
    resetElectionTimer()
  if log.termAt(prevLogIndex) != prevLogTerm:
    return reply(currentTerm, false, prevLogIndex)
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
  reply(currentTerm, true, lastNew)

on AppendEntriesReply(term, success, index):
  if term > currentTerm:
    adoptTerm(term)
  if term < currentTerm or role != leader:
    return
  if not success:
    if index == nextIndex[sender] - 1 and index > matchIndex[sender]:
      nextIndex[sender] = nextIndex[sender] - 1
      sendAppendEntries(sender)
    return
  isAwaited = awaited[sender] > 0 and index >= awaited[sender]
  if index <= matchIndex[sender] and not isAwaited:
    return
  if isAwaited:
    awaited[sender] = 0
  if index >= nextIndex.get(sender, 1): nextIndex[sender] = index + 1
  if index > matchIndex[sender]:
    matchIndex[sender] = index
    advanceCommitIndex()
  replicate(sender)

def advanceCommitIndex():
  stored = [(index, p) for p, index in matchIndex.items()]
  stored.extend([(disk.lastIndex, me)])
  stored.sort(reverse=True)
  del stored[QUORUM:]
  n, _ = stored.pop() if stored[:1] else (0, me)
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
  send(to, message)
  reply(…)
  respond(client, result)
  ok, refused, unknown
  redirect(client, leader)
  stateMachine.apply(entry)
  Entry(term, command)
  entry.term, entry.command, entry.index
  log.lastIndex, log.lastTerm
  log.has(index)
  log.at(index)
  log.termAt(index)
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
  isMajority(servers)
  highestOnMajority(others, own)
  min(a, b), max(a, b), len(items)
