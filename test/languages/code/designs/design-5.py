# One timer serves as the election or heartbeat timer by role, and a common step sends whatever each peer lacks.
# The leader backs up by a whole term of its own log, announces commits at once, and servers apply only stored entries.
declare persistent:
  currentTerm = 0
  votedFor = none
  log = []
declare volatile:
  role = follower
  commitIndex = 0
  lastApplied = 0
  chief = none
  leaderlessTerms = 0
  firstOwn = 0
  voteTerm[peer] = 0
  guess[peer] = 0
  have[peer] = 0
  due[peer] = false
  requester[index] = none

def schedule():
  if role == leader:
    electionTimer.start(heartbeatInterval)
  else:
    electionTimer.start(randomTimeout() * min(32, 1 + leaderlessTerms // 3))

def markAll():
  for p in peers:
    due[p] = true

def enter(term):
  if term > currentTerm:
    was = role
    role = follower
    currentTerm = term
    votedFor = none
    chief = none
    leaderlessTerms += 1
    if was == leader:
      schedule()
      for i in requester.keys():
        if i > commitIndex:
          respond(requester[i], unknown)
          requester[i] = none

def reached(marks, n):
  group = [me]
  for p in peers:
    if marks[p] >= n:
      group.append(p)
  return isMajority(group)

def settle():
  disk.write(currentTerm, votedFor, log)
  if role == candidate and disk.currentTerm == currentTerm and reached(voteTerm, currentTerm):
    role = leader
    chief = me
    leaderlessTerms = 0
    firstOwn = log.lastIndex + 1
    for p in peers:
      guess[p] = log.lastIndex
      have[p] = 0
    markAll()
    schedule()
  if role == leader:
    n = max(firstOwn, commitIndex + 1)
    while n <= disk.lastIndex and reached(have, n):
      commitIndex = n
      n += 1
      markAll()
  else:
    holdMessagesUntilWritten()
  while lastApplied < min(commitIndex, disk.lastIndex):
    value = stateMachine.apply(log.at(lastApplied + 1))
    lastApplied += 1
    if requester[lastApplied] != none:
      respond(requester[lastApplied], value)
      requester[lastApplied] = none
  for p in peers:
    if due[p] and role == leader:
      send(p, AppendEntries(currentTerm, me, guess[p], log.termAt(guess[p]), log.from(guess[p] + 1), commitIndex))
    elif due[p] and role == candidate:
      send(p, RequestVote(currentTerm, me, log.lastIndex, log.lastTerm))
    due[p] = false

on start():
  currentTerm = disk.currentTerm
  votedFor = disk.votedFor
  log = disk.log
  schedule()

on electionTimeout():
  if role != leader:
    enter(currentTerm + 1)
    role = candidate
    votedFor = me
  markAll()
  schedule()
  settle()

on written():
  settle()

on RequestVote(t, who, length, tail):
  enter(t)
  behind = tail < log.lastTerm or (tail == log.lastTerm and length < log.lastIndex)
  agree = t == currentTerm and not behind and (votedFor is none or votedFor == who)
  if agree:
    votedFor = who
    schedule()
  settle()
  reply(currentTerm, agree)

on RequestVoteReply(t, agree):
  enter(t)
  if agree:
    voteTerm[sender] = max(voteTerm[sender], t)
  settle()

on ClientRequest(command):
  if role == leader:
    for p in peers:
      due[p] = guess[p] == log.lastIndex
    log.append(Entry(currentTerm, command))
    requester[log.lastIndex] = sender
  else:
    redirect(sender, chief)
  settle()

on AppendEntries(t, who, prev, prevTerm, items, committed):
  enter(t)
  fits = t == currentTerm and log.termAt(prev) == prevTerm
  if t == currentTerm:
    role = follower
    chief = who
    leaderlessTerms = 0
    schedule()
  pos = prev
  if fits:
    for e in items:
      pos += 1
      if pos > log.lastIndex:
        log.append(e)
      elif log.at(pos).term != e.term:
        log.deleteFrom(pos)
        log.append(e)
    commitIndex = max(commitIndex, min(committed, pos))
  settle()
  reply(currentTerm, fits, pos)

on AppendEntriesReply(t, fits, pos):
  enter(t)
  if role == leader and t == currentTerm and pos > have[sender]:
    if fits:
      have[sender] = pos
      guess[sender] = pos
      due[sender] = pos < log.lastIndex
    elif pos == guess[sender]:
      guess[sender] = max(have[sender], log.startOfTermAt(pos) - 1)
      due[sender] = true
  settle()
