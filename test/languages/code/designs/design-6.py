# Entries and snapshots are sent optimistically, a rejection rewinds to the follower's commit index, and a tick applies entries.
# The log is compacted only after the snapshot is on disk, and a received snapshot that matches the log only commits it.
declare persistent:
  currentTerm = 0
  votedFor = none
  log = []
  snapshot = Snapshot(0, 0, none)
declare volatile:
  role = follower
  commitIndex = 0
  lastApplied = 0
  leaderHint = none
  campaigns = 0
  backers = []
  upcoming[peer] = 1
  durable[peer] = 0
  paused[peer] = false
  tickets[index] = none

def store(blocking):
  disk.write(currentTerm, votedFor, log, snapshot)
  if blocking:
    holdMessagesUntilWritten()

def postpone():
  electionTimer.start(randomTimeout() * (1 + campaigns * campaigns // 8))

def tipTerm():
  return log.termAt(log.lastIndex)

def stale(term):
  if term > currentTerm:
    if role == leader:
      postpone()
    currentTerm = term
    votedFor = none
    role = follower
    leaderHint = none
    store(true)
    for i in tickets.keys():
      respond(tickets[i], unknown)
      tickets[i] = none
  return term < currentTerm

def heard(id):
  role = follower
  leaderHint = id
  campaigns = 0
  postpone()

def stream(p):
  prev = upcoming[p] - 1
  if prev < log.baseIndex:
    send(p, InstallSnapshot(currentTerm, me, snapshot.lastIndex, snapshot.lastTerm, snapshot.data))
    upcoming[p] = snapshot.lastIndex + 1
  else:
    chunk = log.from(prev + 1)
    send(p, AppendEntries(currentTerm, me, prev, log.termAt(prev), chunk, commitIndex))
    upcoming[p] += len(chunk)

def submit(command):
  log.append(Entry(currentTerm, command))
  for p in peers:
    if not paused[p]:
      stream(p)
  store(false)

def acknowledge(p, index):
  if index > durable[p]:
    durable[p] = index
    upcoming[p] = max(upcoming[p], index + 1)
    if upcoming[p] <= log.lastIndex:
      stream(p)

def tryLead():
  if role == candidate and disk.currentTerm == currentTerm and isMajority(backers):
    role = leader
    leaderHint = me
    campaigns = 0
    electionTimer.stop()
    for p in peers:
      upcoming[p] = log.lastIndex + 1
      durable[p] = 0
      paused[p] = false
    submit(noOp)

def compact():
  saved = disk.snapshot
  if saved.lastIndex > log.baseIndex:
    log.discardTo(saved.lastIndex, saved.lastTerm)
    store(false)

def restore():
  stateMachine.load(snapshot.data)
  commitIndex = snapshot.lastIndex
  lastApplied = snapshot.lastIndex

on start():
  currentTerm = disk.currentTerm
  votedFor = disk.votedFor
  log = disk.log
  snapshot = disk.snapshot
  restore()
  compact()
  postpone()
  heartbeatTimer.start(heartbeatInterval)

on written():
  compact()
  tryLead()

on heartbeatTimeout():
  heartbeatTimer.start(heartbeatInterval)
  if role == leader:
    n = highestOnMajority(durable, disk.lastIndex)
    if n > commitIndex and log.termAt(n) == currentTerm:
      commitIndex = n
    for p in peers:
      paused[p] = false
      stream(p)
  while lastApplied < commitIndex:
    lastApplied += 1
    answer = stateMachine.apply(log.at(lastApplied))
    if tickets[lastApplied] != none:
      respond(tickets[lastApplied], answer)
      tickets[lastApplied] = none

on electionTimeout():
  if role == leader:
    return
  currentTerm += 1
  role = candidate
  votedFor = me
  backers = [me]
  leaderHint = none
  campaigns = min(campaigns + 1, 16)
  postpone()
  store(true)
  for p in peers:
    send(p, RequestVote(currentTerm, me, log.lastIndex, tipTerm()))

on RequestVote(term, candidateId, lastLogIndex, lastLogTerm):
  grant = not stale(term) and (votedFor is none or votedFor == candidateId)
  if lastLogTerm < tipTerm() or (lastLogTerm == tipTerm() and lastLogIndex < log.lastIndex):
    grant = false
  if grant:
    votedFor = candidateId
    store(true)
    postpone()
  reply(currentTerm, grant)

on RequestVoteReply(term, voteGranted):
  if not stale(term) and role == candidate and voteGranted and sender not in backers:
    backers.append(sender)
    tryLead()

on ClientRequest(command):
  if role == leader:
    submit(command)
    tickets[log.lastIndex] = sender
  else:
    redirect(sender, leaderHint)

on AppendEntries(term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit):
  if not stale(term):
    heard(leaderId)
    if prevLogIndex < log.baseIndex or log.termAt(prevLogIndex) == prevLogTerm:
      for e in entries:
        if e.index > log.baseIndex and log.termAt(e.index) != e.term:
          if e.index <= log.lastIndex:
            log.deleteFrom(e.index)
          log.append(e)
      end = prevLogIndex + len(entries)
      commitIndex = max(commitIndex, min(leaderCommit, end))
      store(true)
      reply(currentTerm, true, end, none)
      return
  reply(currentTerm, false, prevLogIndex, Hint(none, commitIndex + 1))

on AppendEntriesReply(term, success, index, hint):
  if stale(term) or role != leader:
    return
  if success:
    acknowledge(sender, index)
  elif index > durable[sender]:
    upcoming[sender] = max(durable[sender] + 1, min(upcoming[sender], hint.index))
    paused[sender] = true

on snapshotDue():
  if lastApplied > snapshot.lastIndex:
    snapshot = Snapshot(lastApplied, log.termAt(lastApplied), stateMachine.save())
    store(false)

on InstallSnapshot(term, leaderId, lastIncludedIndex, lastIncludedTerm, data):
  if stale(term):
    reply(currentTerm, 0)
    return
  heard(leaderId)
  if lastIncludedIndex > commitIndex:
    if log.termAt(lastIncludedIndex) == lastIncludedTerm:
      commitIndex = lastIncludedIndex
    else:
      snapshot = Snapshot(lastIncludedIndex, lastIncludedTerm, data)
      log.reset(lastIncludedIndex, lastIncludedTerm)
      restore()
  store(true)
  reply(currentTerm, lastIncludedIndex)

on InstallSnapshotReply(term, index):
  if not stale(term) and role == leader:
    acknowledge(sender, index)
