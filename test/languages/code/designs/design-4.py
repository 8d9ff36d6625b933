# The leader queues commands and appends them as a group on each heartbeat, and keeps a set of holders per entry.
# It backs up in doubling steps, and a candidate requests votes only from the write-completion handler.
declare persistent:
  currentTerm = 0
  votedFor = none
  log = []
declare volatile:
  role = follower
  commitIndex = 0
  lastApplied = 0
  primary = none
  patience = 1
  asked = false
  missing = []
  queuedCommands = []
  queuedClients = []
  anchor[peer] = 0
  proven[peer] = 0
  stride[peer] = 1
  holders[index] = none
  owner[index] = none

def barrier():
  disk.write(currentTerm, votedFor, log)
  holdMessagesUntilWritten()

def watch():
  electionTimer.start(randomTimeout() * patience)

def adopt(term):
  if term <= currentTerm:
    return
  if role == leader or (role == candidate and not asked):
    watch()
  heartbeatTimer.stop()
  for c in queuedClients:
    respond(c, refused)
  queuedClients = []
  queuedCommands = []
  for i in owner.keys():
    respond(owner[i], unknown)
    owner[i] = none
  for i in holders.keys():
    holders[i] = none
  currentTerm = term
  votedFor = none
  role = follower
  primary = none
  barrier()

def ship(p):
  send(p, AppendEntries(currentTerm, me, anchor[p], log.termAt(anchor[p]), log.from(anchor[p] + 1), commitIndex))

def drain():
  for k in range(len(queuedCommands)):
    log.append(Entry(currentTerm, queuedCommands[k]))
    owner[log.lastIndex] = queuedClients[k]
    holders[log.lastIndex] = []
  queuedCommands = []
  queuedClients = []
  for p in peers:
    ship(p)
  disk.write(currentTerm, votedFor, log)
  heartbeatTimer.start(heartbeatInterval)

def deliver():
  while lastApplied < commitIndex:
    lastApplied += 1
    outcome = stateMachine.apply(log.at(lastApplied))
    if owner[lastApplied] != none:
      respond(owner[lastApplied], outcome)
    owner[lastApplied] = none
    holders[lastApplied] = none

def record(who, upTo):
  for i in range(commitIndex + 1, upTo + 1):
    if holders[i] != none and who not in holders[i]:
      group = list(holders[i])
      group.append(who)
      holders[i] = group
      if isMajority(group):
        commitIndex = i
  deliver()

def decide():
  if 2 * len(missing) < len(peers) + 1:
    role = leader
    primary = me
    patience = 1
    electionTimer.stop()
    for p in peers:
      anchor[p] = log.lastIndex
      proven[p] = 0
      stride[p] = 1
    log.append(Entry(currentTerm, noOp))
    holders[log.lastIndex] = []
    drain()

on start():
  log = disk.log
  votedFor = disk.votedFor
  currentTerm = disk.currentTerm
  watch()

on electionTimeout():
  if role == leader:
    return
  if primary is none and currentTerm > 0:
    patience += 0.5
  currentTerm += 1
  votedFor = me
  role = candidate
  primary = none
  asked = false
  missing = list(peers)
  barrier()

on written():
  if role == leader:
    record(me, disk.lastIndex)
  elif role == candidate and not asked and disk.currentTerm == currentTerm:
    asked = true
    watch()
    for p in peers:
      send(p, RequestVote(currentTerm, me, log.lastIndex, log.lastTerm))
    decide()

on RequestVote(term, candidateId, lastLogIndex, lastLogTerm):
  adopt(term)
  ahead = lastLogTerm - log.lastTerm
  if ahead == 0:
    ahead = lastLogIndex - log.lastIndex
  if term == currentTerm and votedFor is none and ahead >= 0:
    votedFor = candidateId
    barrier()
    watch()
  reply(currentTerm, term == currentTerm and votedFor == candidateId)

on RequestVoteReply(term, voteGranted):
  adopt(term)
  if voteGranted and role == candidate and term == currentTerm:
    missing = missing - [sender]
    decide()

on heartbeatTimeout():
  if role == leader:
    drain()

on ClientRequest(command):
  if role != leader:
    redirect(sender, primary)
    return
  queuedCommands.append(command)
  queuedClients.append(sender)
  if len(queuedCommands) >= 16:
    drain()

on AppendEntries(term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit):
  adopt(term)
  if term == currentTerm:
    role = follower
    primary = leaderId
    patience = 1
    watch()
  if term < currentTerm or log.termAt(prevLogIndex) != prevLogTerm:
    reply(currentTerm, false, prevLogIndex)
    return
  k = 0
  while k < len(entries) and log.termAt(prevLogIndex + k + 1) == entries[k].term:
    k += 1
  if k < len(entries):
    if log.lastIndex > prevLogIndex + k:
      log.deleteFrom(prevLogIndex + k + 1)
    for j in range(k, len(entries)):
      log.append(entries[j])
    barrier()
  top = prevLogIndex + len(entries)
  commitIndex = max(commitIndex, min(top, leaderCommit))
  deliver()
  reply(currentTerm, true, top)

on AppendEntriesReply(term, success, index):
  adopt(term)
  if role != leader or term < currentTerm:
    return
  if success:
    proven[sender] = max(proven[sender], index)
    record(sender, index)
    if index > anchor[sender]:
      anchor[sender] = index
      stride[sender] = 1
      if index < log.lastIndex:
        ship(sender)
  elif index == anchor[sender] and index > proven[sender]:
    anchor[sender] = max(proven[sender], index - stride[sender])
    stride[sender] = stride[sender] * 2
    ship(sender)
