# The leader pipelines entries with an optimistic send position and writes in parallel with sending.
# It appends a no-op on election, and uses conflict-term hints and probing to repair a follower's log.
declare persistent:
  currentTerm = 0
  votedFor = none
  log = []
declare volatile:
  role = follower
  commitIndex = 0
  lastApplied = 0
  lead = none
  failures = 0
  ballots = []
  sentTo[peer] = 0
  acked[peer] = 0
  probing[peer] = false
  pending[index] = none

def sync():
  disk.write(currentTerm, votedFor, log)
  holdMessagesUntilWritten()

def arm():
  electionTimer.start(randomTimeout() * (1 + failures // 2))

def stepDown(term):
  if role == leader:
    heartbeatTimer.stop()
    arm()
    for i in pending.keys():
      respond(pending[i], unknown)
      pending[i] = none
  role = follower
  currentTerm = term
  votedFor = none
  lead = none
  sync()

def push(p):
  batch = log.from(sentTo[p] + 1)
  send(p, AppendEntries(currentTerm, me, sentTo[p], log.termAt(sentTo[p]), batch, commitIndex))
  if not probing[p]:
    sentTo[p] += len(batch)

def propose(command):
  log.append(Entry(currentTerm, command))
  disk.write(currentTerm, votedFor, log)
  for p in peers:
    if not probing[p]:
      push(p)

def commitTo(n):
  commitIndex = max(commitIndex, n)
  while lastApplied < commitIndex:
    lastApplied++
    result = stateMachine.apply(log.at(lastApplied))
    if pending[lastApplied] != none:
      respond(pending[lastApplied], result)
      pending[lastApplied] = none

def maybeCommit():
  n = highestOnMajority(acked, disk.lastIndex)
  if log.termAt(n) == currentTerm:
    commitTo(n)

def tally(voter):
  if voter not in ballots:
    ballots.append(voter)
  if isMajority(ballots):
    role = leader
    lead = me
    failures = 0
    electionTimer.stop()
    heartbeatTimer.start(heartbeatInterval)
    for p in peers:
      sentTo[p] = log.lastIndex
      acked[p] = 0
      probing[p] = false
    propose(noOp)

on start():
  currentTerm = disk.currentTerm
  votedFor = disk.votedFor
  log = disk.log
  arm()

on electionTimeout():
  if role == leader:
    return
  role = candidate
  currentTerm++
  votedFor = me
  lead = none
  ballots = []
  failures++
  arm()
  sync()
  for p in peers:
    send(p, RequestVote(currentTerm, me, log.lastIndex, log.lastTerm))

on written():
  if role == leader:
    maybeCommit()
  elif role == candidate and disk.currentTerm == currentTerm:
    arm()
    tally(me)

on RequestVote(term, who, lastIdx, lastTrm):
  if term > currentTerm:
    stepDown(term)
  if term < currentTerm or (votedFor != none and votedFor != who):
    reply(currentTerm, false)
  elif lastTrm < log.lastTerm or (lastTrm == log.lastTerm and lastIdx < log.lastIndex):
    reply(currentTerm, false)
  else:
    votedFor = who
    sync()
    arm()
    reply(currentTerm, true)

on RequestVoteReply(term, granted):
  if term > currentTerm:
    stepDown(term)
  elif term == currentTerm and role == candidate and granted:
    tally(sender)

on heartbeatTimeout():
  if role == leader:
    for p in peers:
      push(p)
    heartbeatTimer.start(heartbeatInterval)

on ClientRequest(command):
  if role != leader:
    redirect(sender, lead)
    return
  propose(command)
  pending[log.lastIndex] = sender

on AppendEntries(term, who, prev, prevTerm, entries, leaderCommit):
  if term < currentTerm:
    reply(currentTerm, false, prev, Hint(none, log.lastIndex + 1))
    return
  if term > currentTerm:
    stepDown(term)
  role = follower
  lead = who
  failures = 0
  arm()
  if prev > log.lastIndex:
    reply(currentTerm, false, prev, Hint(none, log.lastIndex + 1))
  elif log.termAt(prev) != prevTerm:
    reply(currentTerm, false, prev, Hint(log.termAt(prev), log.startOfTermAt(prev)))
  else:
    changed = false
    for e in entries:
      if log.termAt(e.index) != e.term:
        if e.index <= log.lastIndex:
          log.deleteFrom(e.index)
        log.append(e)
        changed = true
    if changed:
      sync()
    commitTo(min(leaderCommit, prev + len(entries)))
    reply(currentTerm, true, prev + len(entries), none)

on AppendEntriesReply(term, success, index, hint):
  if term > currentTerm:
    stepDown(term)
  if role != leader or term != currentTerm:
    return
  if success:
    acked[sender] = max(acked[sender], index)
    maybeCommit()
    if index >= sentTo[sender]:
      sentTo[sender] = index
      probing[sender] = false
    if not probing[sender] and sentTo[sender] < log.lastIndex:
      push(sender)
  elif index > acked[sender] and index <= sentTo[sender]:
    target = hint.index - 1
    if hint.term != none:
      while target < index and log.termAt(target + 1) == hint.term:
        target++
    sentTo[sender] = max(acked[sender], min(target, index - 1))
    probing[sender] = true
    push(sender)
