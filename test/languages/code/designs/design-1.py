# One periodic timer drives elections, replication, commitment and application through counters.
# Every handler ends with a write, and a rejection carries the follower's log length as a hint.
declare persistent:
  currentTerm = 0
  votedFor = none
  log = []
declare volatile:
  role = follower
  commitIndex = 0
  lastApplied = 0
  knownLeader = none
  remaining = 0
  ticks = 0
  attempts = 0
  votes = []
  nextIndex[peer] = 1
  matchIndex[peer] = 0
  clients[index] = none

def finish():
  disk.write(currentTerm, votedFor, log)
  if role != leader:
    holdMessagesUntilWritten()

def rewind():
  remaining = randomTimeout() * max(1, attempts)

def observe(term):
  if term > currentTerm:
    if role == leader:
      rewind()
    currentTerm = term
    votedFor = none
    role = follower
    knownLeader = none
    for i in clients.keys():
      respond(clients[i], unknown)
      clients[i] = none

def period():
  return max(1, heartbeatInterval // 4)

on start():
  currentTerm = disk.currentTerm
  votedFor = disk.votedFor
  log = disk.log
  rewind()
  heartbeatTimer.start(period())

on heartbeatTimeout():
  heartbeatTimer.start(period())
  ticks = (ticks + 1) % 4
  if role == candidate and isMajority(votes) and disk.currentTerm == currentTerm:
    role = leader
    knownLeader = me
    attempts = 0
    ticks = 0
    for p in peers:
      nextIndex[p] = log.lastIndex + 1
      matchIndex[p] = 0
  if role == leader:
    n = highestOnMajority(matchIndex, disk.lastIndex)
    if n > commitIndex and log.termAt(n) == currentTerm:
      commitIndex = n
  else:
    remaining -= period()
    if remaining <= 0:
      currentTerm += 1
      votedFor = me
      role = candidate
      knownLeader = none
      votes = [me]
      attempts += 1
      ticks = 0
      rewind()
  while lastApplied < commitIndex:
    lastApplied += 1
    result = stateMachine.apply(log.at(lastApplied))
    if clients[lastApplied] != none:
      respond(clients[lastApplied], result)
      clients[lastApplied] = none
  finish()
  if ticks == 0:
    for p in peers:
      if role == leader:
        prev = nextIndex[p] - 1
        send(p, AppendEntries(currentTerm, me, prev, log.termAt(prev), log.from(prev + 1), commitIndex))
      elif role == candidate and p not in votes:
        send(p, RequestVote(currentTerm, me, log.lastIndex, log.lastTerm))

on RequestVote(term, candidateId, lastLogIndex, lastLogTerm):
  observe(term)
  fresh = lastLogTerm > log.lastTerm or (lastLogTerm == log.lastTerm and lastLogIndex >= log.lastIndex)
  grant = term == currentTerm and fresh and (votedFor == none or votedFor == candidateId)
  if grant:
    votedFor = candidateId
    rewind()
  finish()
  reply(currentTerm, grant)

on RequestVoteReply(term, voteGranted):
  observe(term)
  if role == candidate and term == currentTerm and voteGranted and sender not in votes:
    votes.append(sender)
  finish()

on ClientRequest(command):
  if role == leader:
    log.append(Entry(currentTerm, command))
    clients[log.lastIndex] = sender
  else:
    redirect(sender, knownLeader)
  finish()

on AppendEntries(term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit):
  observe(term)
  good = false
  at = prevLogIndex
  if term == currentTerm:
    role = follower
    knownLeader = leaderId
    attempts = 0
    rewind()
    good = log.termAt(prevLogIndex) == prevLogTerm
  if good:
    for e in entries:
      at += 1
      if log.has(at) and log.termAt(at) != e.term:
        log.deleteFrom(at)
      if not log.has(at):
        log.append(e)
    commitIndex = max(commitIndex, min(leaderCommit, at))
  finish()
  reply(currentTerm, good, at, Hint(none, log.lastIndex + 1))

on AppendEntriesReply(term, success, index, hint):
  observe(term)
  if role == leader and term == currentTerm:
    if success:
      matchIndex[sender] = max(matchIndex[sender], index)
      nextIndex[sender] = max(nextIndex[sender], index + 1)
    elif index == nextIndex[sender] - 1:
      nextIndex[sender] = max(matchIndex[sender] + 1, min(index, hint.index))
  finish()
