# Raft in another style. It uses the other spellings, and names that mean something else in Python.
declare persistent:
    currentTerm = 0
    votedFor = None
    log = []
    starts = 0

declare volatile:
    role = follower
    commitIndex = 0
    lastApplied = 0
    granted = {}
    nextIndex[peer] = 1
    matchIndex[peer] = 0
    waiting[index] = nil
    rejected[peer] = []
    meanTimeout = 0
    all = []

on start():
    currentTerm = disk.currentTerm
    votedFor = disk.votedFor
    log = disk.log
    starts = disk.starts + 1
    all = list(peers) + [me]
    restartTimer()

def restartTimer():
    ms = randomTimeout()
    meanTimeout += (ms - meanTimeout) / 4
    electionTimer.start(int(ms) + -starts % 3)

def int(number):
    return abs(number) // 1

def save():
    disk.write(currentTerm, votedFor,
               log, starts)
    holdMessagesUntilWritten()

def set(term, vote):
    currentTerm = term
    votedFor = vote
    save()

def observe(term):
    if term <= currentTerm:
        pass
    else:
        if role == leader:
            restartTimer()
        role = follower
        heartbeatTimer.stop()
        for index in waiting.keys():
            respond(waiting[index], unknown)
            waiting[index] = null
        set(term, None)
    return term == currentTerm

on electionTimeout():
    role = candidate
    set(currentTerm + 1, me)
    granted = {}
    granted[me] = 1
    restartTimer()
    for peer in all - [me]:
        send(peer, RequestVote(currentTerm, me, len(log), log.lastTerm))

on RequestVote(t, who, lastIndex, lastTerm):
    isBehind = lastTerm < log.lastTerm || (lastTerm == log.lastTerm && lastIndex < log.lastIndex)
    ok = observe(t) && !isBehind && (votedFor is None or votedFor == who)
    if ok:
        set(t, who)
        restartTimer()
    reply(currentTerm, ok)

on RequestVoteReply(t, yes):
    if not observe(t) or role not in [candidate] or not yes:
        return
    granted[sender] = 1
    if sum(granted.values()) * 2 > len(all):
        role = leader
        electionTimer.stop()
        for peer in peers:
            nextIndex[peer] = log.lastIndex + 1
            matchIndex[peer] = 0
        broadcast()

on heartbeatTimeout():
    broadcast()

def broadcast():
    heartbeatTimer.start(heartbeatInterval)
    for peer in reversed(peers):
        prev = nextIndex[peer] - 1
        send(peer, AppendEntries(currentTerm, me, prev, log.termAt(prev), log.from(prev + 1), commitIndex))

on ClientRequest(command):
    if role != leader:
        return redirect(sender, None)
    log.append(Entry(currentTerm, command))
    waiting[log.lastIndex] = sender
    save()
    broadcast()

on AppendEntries(t, who, prev, prevTerm, entries, leaderCommit):
    if !observe(t):
        return reply(currentTerm, False, prev)
    role = follower
    restartTimer()
    if log.termAt(prev) != prevTerm:
        return reply(currentTerm, False, prev)
    any = False
    for i in range(len(entries)):
        if log.termAt(prev + i + 1) == entries[i].term:
            continue
        else if log.has(prev + i + 1):
            log.deleteFrom(prev + i + 1)
        log.append(entries[i])
        any = True
    if any:
        save()
    commit(min(leaderCommit, prev + len(entries)))
    reply(currentTerm, True, prev + len(entries))

on AppendEntriesReply(t, success, index):
    if not observe(t) or role != leader:
        return
    elif not success:
        rejected[sender] = [t, index]
        nextIndex[sender] = max(matchIndex[sender] + 1, rejected[sender][-1])
        return
    matchIndex[sender] = max(matchIndex[sender], index)
    nextIndex[sender] = matchIndex[sender] + 1
    stored = matchIndex.values()
    stored.append(disk.lastIndex)
    n = sorted(stored)[len(peers) // 2]
    if log.termAt(n) == currentTerm:
        commit(n)

def commit(n):
    commitIndex = max(commitIndex, n)
    while True:
        if lastApplied >= commitIndex:
            break
        lastApplied++
        result = stateMachine.apply(log.at(lastApplied))
        if lastApplied in waiting:
            respond(waiting[lastApplied], result)
            waiting[lastApplied] = None
