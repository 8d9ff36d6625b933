declare persistent:  # saved by persist()
  currentTerm = 0
  votedFor = none  # in currentTerm
  log = []  # the first entry has index 1

declare volatile:  # lost in a crash
  role = follower  # or candidate, or leader
  currentLeader = none
  commitIndex = 0
  lastApplied = 0
  votes = []  # candidate: who voted for it
  nextIndex[peer] = 1  # leader: next entry to send
  matchIndex[peer] = 0  # leader: last entry stored there
  waiting = {}  # clients that wait for a result

on start():
  currentTerm = disk.currentTerm
  votedFor = disk.votedFor
  log = disk.log
  resetElectionTimer()

on electionTimeout():
  resetElectionTimer()
  if role == leader:
    return
  role = candidate
  currentTerm += 1
  votedFor = me
  votes = [me]
  persist()
  for peer in peers:
    send(peer, RequestVote(currentTerm, me, log.lastIndex, log.lastTerm))

def adoptNewerTerm(term):
  if term > currentTerm:
    currentTerm = term
    votedFor = none
    role = follower
    persist()

on RequestVote(term, candidateId, lastLogIndex, lastLogTerm):
  adoptNewerTerm(term)
  if term < currentTerm or votedFor not in (none, candidateId):
    return reply(currentTerm, false)
  if (lastLogTerm, lastLogIndex) < (log.lastTerm, log.lastIndex):
    return reply(currentTerm, false)  # its log is behind
  votedFor = candidateId
  persist()
  resetElectionTimer()
  reply(currentTerm, true)

on RequestVoteReply(term, voteGranted):
  adoptNewerTerm(term)
  if term < currentTerm or sender in votes:
    return  # late, or a duplicate
  if role == candidate and voteGranted:
    votes.append(sender)
    if isMajority(votes):
      becomeLeader()

def becomeLeader():
  role = leader
  for peer in peers:
    nextIndex[peer] = log.lastIndex + 1
    matchIndex[peer] = 0
  broadcast()

on heartbeatTimeout():
  if role == leader:
    broadcast()

def broadcast():
  heartbeatTimer.start(heartbeatInterval)
  for peer in peers:
    prev = nextIndex[peer] - 1
    entries = log.from(nextIndex[peer])
    send(peer, AppendEntries(currentTerm, me, prev, log.termAt(prev), entries, commitIndex))

on ClientRequest(command):
  if role != leader:
    return redirect(sender, currentLeader)
  log.append(Entry(currentTerm, command))
  rememberClient()
  persist()
  broadcast()

on AppendEntries(term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit):
  adoptNewerTerm(term)
  if term < currentTerm:
    return reply(currentTerm, false, prevLogIndex)
  role = follower
  currentLeader = leaderId
  resetElectionTimer()
  if log.termAt(prevLogIndex) != prevLogTerm:
    return reply(currentTerm, false, prevLogIndex)
  for entry in entries:
    if log.termAt(entry.index) != entry.term:
      log.deleteFrom(entry.index)  # a conflict, if any
      log.append(entry)
  persist()
  lastNew = prevLogIndex + len(entries)
  commitUpTo(min(leaderCommit, lastNew))
  reply(currentTerm, true, lastNew)

on AppendEntriesReply(term, success, index):
  adoptNewerTerm(term)
  if role != leader or term < currentTerm:
    return
  if not success:
    nextIndex[sender] = max(1, nextIndex[sender] - 1)
    return
  nextIndex[sender] = index + 1
  matchIndex[sender] = max(matchIndex[sender], index)
  stored = highestOnMajority(matchIndex, disk.lastIndex)
  if log.termAt(stored) == currentTerm:
    commitUpTo(stored)

def commitUpTo(index):
  commitIndex = max(commitIndex, index)
  applyCommitted()

# These four functions are given.

def resetElectionTimer():
  electionTimer.start(randomTimeout())

def persist():  # later messages wait until this is on disk
  disk.write(currentTerm, votedFor, log)
  holdMessagesUntilWritten()

def rememberClient():  # right after appending its command
  waiting[(log.lastIndex, currentTerm)] = sender

def applyCommitted():  # also answers the waiting clients
  while lastApplied < commitIndex:
    lastApplied += 1
    entry = log.at(lastApplied)
    result = stateMachine.apply(entry)
    client = waiting.pop((entry.index, entry.term), none)
    if client != none:
      respond(client, result)
