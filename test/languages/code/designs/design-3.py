# Stop-and-wait replication sends one entry per message, only after the leader has stored it, and backs up by one.
# A snapshot discards the applied log at once and is sent to any follower that needs a discarded entry.
declare persistent:
  currentTerm = 0
  votedFor = none
  log = []
  snapshot = Snapshot(0, 0, none)
declare volatile:
  role = follower
  commitIndex = 0
  lastApplied = 0
  boss = none
  rounds = 0
  yes[peer] = 0
  cursor[peer] = 1
  stored[peer] = 0
  busy[peer] = false
  caller[index] = none

def save():
  disk.write(currentTerm, votedFor, log, snapshot)

def saveFirst():
  save()
  holdMessagesUntilWritten()

def wait():
  electionTimer.start(randomTimeout() * max(1, rounds - 1))

def isCurrent(term):
  if term > currentTerm:
    if role == leader:
      wait()
    role = follower
    currentTerm = term
    votedFor = none
    boss = none
    for i in caller.keys():
      respond(caller[i], unknown)
      caller[i] = none
    saveFirst()
  return term == currentTerm

def follow(id):
  role = follower
  boss = id
  rounds = 0
  wait()

def transmit(p):
  n = cursor[p]
  busy[p] = true
  if n <= log.baseIndex:
    send(p, InstallSnapshot(currentTerm, me, snapshot.lastIndex, snapshot.lastTerm, snapshot.data))
  elif n <= disk.lastIndex:
    send(p, AppendEntries(currentTerm, me, n - 1, log.termAt(n - 1), [log.at(n)], commitIndex))
  else:
    busy[p] = false
    send(p, AppendEntries(currentTerm, me, n - 1, log.termAt(n - 1), [], commitIndex))

def execute():
  for i in range(lastApplied + 1, commitIndex + 1):
    lastApplied = i
    result = stateMachine.apply(log.at(i))
    if caller[i] != none:
      respond(caller[i], result)
      caller[i] = none

def progress():
  marks = list(stored.values())
  marks.append(disk.lastIndex)
  marks = sorted(marks)
  n = marks[(len(marks) - 1) // 2]
  if n > commitIndex and log.termAt(n) == currentTerm:
    commitIndex = n
    execute()
  for p in peers:
    if not busy[p] and cursor[p] <= disk.lastIndex:
      transmit(p)

def confirm(p, index):
  stored[p] = max(stored[p], index)
  if index >= cursor[p]:
    cursor[p] = index + 1
    busy[p] = false
  progress()

def checkWin():
  if disk.currentTerm == currentTerm and 2 * (1 + sum(yes.values())) > len(peers) + 1:
    role = leader
    boss = me
    rounds = 0
    electionTimer.stop()
    heartbeatTimer.start(heartbeatInterval)
    for p in peers:
      cursor[p] = log.lastIndex + 1
      stored[p] = 0
      transmit(p)
    if commitIndex < log.lastIndex:
      log.append(Entry(currentTerm, noOp))
      save()

on start():
  currentTerm = disk.currentTerm
  votedFor = disk.votedFor
  log = disk.log
  snapshot = disk.snapshot
  stateMachine.load(snapshot.data)
  commitIndex = snapshot.lastIndex
  lastApplied = snapshot.lastIndex
  wait()

on electionTimeout():
  if role != leader:
    role = candidate
    currentTerm += 1
    votedFor = me
    boss = none
    rounds += 1
    wait()
    saveFirst()
    for p in peers:
      yes[p] = 0
      send(p, RequestVote(currentTerm, me, log.lastIndex, log.termAt(log.lastIndex)))

on written():
  if role == candidate:
    checkWin()
  elif role == leader:
    progress()

on heartbeatTimeout():
  if role == leader:
    heartbeatTimer.start(heartbeatInterval)
    for p in peers:
      transmit(p)

on RequestVote(term, candidateId, lastLogIndex, lastLogTerm):
  mine = log.termAt(log.lastIndex)
  if isCurrent(term) and (votedFor is none or votedFor == candidateId):
    if lastLogTerm > mine or (lastLogTerm == mine and lastLogIndex >= log.lastIndex):
      votedFor = candidateId
      wait()
      saveFirst()
      reply(currentTerm, true)
      return
  reply(currentTerm, false)

on RequestVoteReply(term, voteGranted):
  if isCurrent(term) and role == candidate and voteGranted:
    yes[sender] = 1
    checkWin()

on ClientRequest(command):
  if role == leader:
    log.append(Entry(currentTerm, command))
    caller[log.lastIndex] = sender
    save()
  else:
    redirect(sender, boss)

on AppendEntries(term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit):
  if not isCurrent(term):
    reply(currentTerm, false, prevLogIndex)
    return
  follow(leaderId)
  if prevLogIndex >= log.baseIndex and log.termAt(prevLogIndex) != prevLogTerm:
    reply(currentTerm, false, prevLogIndex)
    return
  for e in entries:
    if e.index > log.baseIndex and log.termAt(e.index) != e.term:
      if log.has(e.index):
        log.deleteFrom(e.index)
      log.append(e)
  saveFirst()
  reply(currentTerm, true, prevLogIndex + len(entries))
  commitIndex = max(commitIndex, min(leaderCommit, prevLogIndex + len(entries)))
  execute()

on AppendEntriesReply(term, success, index):
  if isCurrent(term) and role == leader:
    if success:
      confirm(sender, index)
    elif index == cursor[sender] - 1 and index > stored[sender]:
      cursor[sender] -= 1
      transmit(sender)

on snapshotDue():
  if lastApplied > snapshot.lastIndex:
    snapshot = Snapshot(lastApplied, log.termAt(lastApplied), stateMachine.save())
    log.discardTo(snapshot.lastIndex, snapshot.lastTerm)
    save()

on InstallSnapshot(term, leaderId, last, lastTerm, data):
  if not isCurrent(term):
    reply(currentTerm, 0)
    return
  follow(leaderId)
  if last > commitIndex:
    snapshot = Snapshot(last, lastTerm, data)
    if log.termAt(last) == lastTerm:
      log.discardTo(last, lastTerm)
    else:
      log.reset(last, lastTerm)
    stateMachine.load(data)
    commitIndex = last
    lastApplied = last
  saveFirst()
  reply(currentTerm, last)

on InstallSnapshotReply(term, index):
  if isCurrent(term) and role == leader and index > 0:
    confirm(sender, index)
