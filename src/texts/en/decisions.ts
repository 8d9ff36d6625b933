/** Explanations of rule decisions. The placeholders are the values that the rule compared, named as in the trace. */
const whys = {
  newerTerm:
    'The message is from term {messageTerm}, and {who} was in term {currentTerm}. A server adopts a newer term before it does anything else. It starts that term with no vote cast and no known leader.',
  oldRequest:
    'The request is from term {requestTerm}, but {who} is in term {currentTerm}. A server rejects requests from older terms and replies with the newer term.',
  oldResponse:
    'The reply is from term {responseTerm}, but {who} is now in term {currentTerm}, so the reply no longer matters.',
  oldPreVote: '{who} asked for this pre-vote before it entered term {currentTerm}, so the reply no longer matters.',
  roleHasChanged: '{who}’s role has changed since it sent the request, so the reply has no effect.',
  preVoteEnds: '{who} hears from a leader of term {leaderTerm}, so it stops asking for pre-votes.',
  termHasLeader:
    'Term {leaderTerm} already has a leader. There can be only one per term, so {who} can no longer win and becomes a follower.',

  votedForItself:
    '{who} started an election for term {currentTerm} and voted for itself. A server votes only once per term.',
  votedForOther: '{who} already voted for {votedFor} in term {currentTerm}. A server votes only once per term.',
  votedBefore: '{who} already voted for {candidateId} in term {currentTerm}, so it gives the same answer again.',
  lastTermDecides:
    '{candidateId}’s last entry is from term {candidateLastLogTerm}, and {who}’s is from term {lastLogTerm}. The log with the newer last term is more up to date, even if it is shorter.',
  candidateLogIsEmpty: '{candidateId}’s log is empty, so it is less up to date than {who}’s.',
  voterLogIsEmpty: '{who}’s log is empty, so {candidateId} is at least as up to date as {who}.',
  logsEndAlike:
    'Both logs end at index {lastLogIndex} with an entry from term {lastLogTerm}, so {candidateId} is at least as up to date as {who}.',
  lengthDecides:
    'Both last entries are from term {lastLogTerm}, so the longer log is more up to date. {candidateId}’s log ends at index {candidateLastLogIndex}, and {who}’s ends at index {lastLogIndex}.',
  electionWon:
    '{votes} of {voters} votes make a majority, so {who} has won. Two majorities always share a server, and a server votes only once per term, so no other server can win this term.',
  electionOpen: '{who} has {votes} of {voters} votes. That is not a majority yet.',
  bothHalvesAgree:
    'The configuration is joint, so a majority of the old voters and a majority of the new voters are needed. {who} has both.',
  oneHalfIsMissing:
    'The configuration is joint, so a majority of the old voters and a majority of the new voters are needed. {who} does not have both yet.',
  quorumLost:
    '[[A majority last replied to {who} {sinceContactUs} ago, and the election timeout is {electionTimeoutUs}.||No majority has replied to {who} for an election timeout.]] {who} cannot commit anything, and the others may have a new leader. It therefore steps down, so that clients will look elsewhere.',

  preVotesWon:
    '{preVotes} of {voters} voters would vote for {who}. That is a majority, so {who} starts a real election.',
  preVotesOpen:
    '{preVotes} of {voters} voters would vote for {who}. That is not a majority yet, so {who} stays in its term and does not disrupt the other servers.',
  preVoteOfOldTerm:
    '{candidateId} asks about term {requestTerm}, but {who} is in term {currentTerm}. Its reply carries the current term, and {candidateId} adopts it.',
  leaderWorks:
    '{who} would vote for {candidateId}, but it either heard from a leader or restarted [[{sinceContactUs} ago. That is less than an election timeout ({electionTimeoutUs})||less than an election timeout ago]], so a leader may still be active, and an election would only disrupt it.',
  leaderRefusesPreVote: '{who} is the leader itself, so it does not support a new election.',
  wouldVote:
    '{who} has not heard from a leader for the minimum election timeout, and {candidateId}’s log is at least as up to date as its own. So it would vote for {candidateId}. Granting a pre-vote does not change {who}’s state.',
  votesAreForgotten:
    '{who} lost its disk. It may have voted in any term, and may have held committed entries, so it does not vote until it has caught up with a leader that has committed an entry in its own term.',
  voteMayBeForgotten:
    '{who} lost its disk, and may already have voted in this term. It can vote again in the next term.',
  candidateDisturbs:
    '{who} either restarted or heard from a leader [[{sinceContactUs} ago. That is less than an election timeout ({electionTimeoutUs})||less than an election timeout ago]], so a leader may still be active. {who} ignores both the candidate and its term.',
  leaderIgnoresCandidate: '{who} is the leader itself, so it ignores both the candidate and its term.',

  startOfLog: 'No entry comes before index 1, so entries that start there always pass the consistency check.',
  previousEntryMatches:
    'At index {prevLogIndex} the leader has an entry from term {prevLogTerm}, and so does {who}. This means that all earlier entries match too.',
  logIsTooShort:
    '{who}’s log ends before index {prevLogIndex}, so it lacks the entry that the leader asks it to check.',
  previousEntryDiffers:
    'At index {prevLogIndex} the leader has an entry from term {prevLogTerm}, but {who} has one from term {termAtPrevLogIndex}. The logs differ there, so {who} rejects the request.',
  conflict:
    'The leader has an entry from term {newTerm} at this index, and {who} has one from term {existingTerm}. These are different entries, so {who} removes its own entry and all later ones.',
  followerCommits:
    'The leader has committed up to index {leaderCommit}, and this request shows that {who}’s log matches up to index {lastNewIndex}. {who} can safely commit up to the smaller of the two.',
  writeCounts: 'The entries up to index {lastIndex} have not changed since the write began, so they are on disk.',
  writeOfOldEntry:
    'The write ended at index {lastIndex}, where {who} now has an entry from a different term. So the new entry may not be on disk yet.',
  writeOfEqualEntry:
    '{who} replaced the entry at index {lastIndex} but then received it again, and is still rewriting it. The entry does not count as durable until that newer write completes.',

  notLeader: 'Only the leader appends new commands to the log, and {who} is not the leader.',
  matchGrows:
    'The reply says that the logs match up to index {acknowledgedIndex}. Until now, {who} had confirmation only up to index {matchIndex}.',
  matchStays:
    'The reply says that the logs match up to index {acknowledgedIndex}. {who} already had confirmation up to index {matchIndex}.',
  followerLacksEntry:
    'The follower has rejected the entries after index {prevLogIndex}. {who} takes that to mean that the logs differ there or further back, and tries an earlier index.',
  olderRequestRejected:
    'A rejection counts only if it is about the index just before nextIndex. {who}’s nextIndex is now {nextIndex}, and this rejection is about index {prevLogIndex}.',
  matchIsKnown: '{who} knows that the logs match up to index {matchIndex}, so this rejection is stale.',
  entryOfOwnTerm:
    '{who} knows that {stored} of {voters} servers store index {index}, and the entry is from the leader’s own term {currentTerm}. So every future leader will have this entry and all earlier ones.',
  entryOfOldTerm:
    '{who} knows that {stored} of {voters} servers store index {index}, but the entry is from term {entryTerm} and {who} is the leader of term {currentTerm}. Copies of older entries do not count, because such entries can be lost even when a majority stores them.',
  jointEntryOfOldTerm:
    'As far as {who} knows, {oldStored} of {oldVoters} old voters and {stored} of {voters} new voters store index {index}, but the entry is from term {entryTerm} and {who} is the leader of term {currentTerm}. Copies of older entries do not count, because such entries can be lost even when a majority stores them.',
  pipelineGoesBack:
    'The follower has rejected the entries after index {prevLogIndex}. {who} knows that the logs match up to index {matchIndex}, and resends everything after that.',
  pipelineGoesOn:
    'The rejection is for index {prevLogIndex}, but {who} now knows that the follower stores everything up to index {matchIndex}. So the reply is stale.',
  windowIsFull:
    '{underWay} requests with entries are in flight to the follower, and the limit is {maxInFlight}. {who} waits for an acknowledgement before it sends another.',

  snapshotPossible:
    '{who} has applied everything up to index {lastApplied}. Applied entries are committed, so a snapshot can replace them for good.',
  nothingApplied: '{who} has not applied anything yet, so a snapshot would be empty.',
  nothingNewApplied: '{who} has not applied anything since its last snapshot, which ends at index {snapshotIndex}.',
  logIsLong:
    '{who} has {applied} applied entries in its log, and the snapshot threshold is {snapshotEntries}. The state machine already reflects these entries, so a snapshot can replace them.',
  logOutgrewSnapshot:
    '{who} has {applied} applied entries in its log. It takes a snapshot when that number reaches {snapshotFactor} times the size of its last snapshot ({previousSize}).',
  entryWasDiscarded:
    'The follower needs index {nextIndex} next, but {who} has discarded its log up to index {discardedTo}. Those entries are now covered only by the snapshot.',
  chunkIsFirst: 'This is the first part of the snapshot.',
  chunkFits: 'This part of the snapshot comes right after the {received} {received:item|items} that {who} already has.',
  chunkIsKnown: '{who} already has this part of the snapshot.',
  chunkIsTooFar:
    '{who} has only {received} {received:item|items} of the snapshot, and this part comes after item {offset}. There would be a gap.',
  snapshotIsOld:
    'The snapshot ends at index {lastIndex}, and {who} knows that everything up to index {commitIndex} is committed. So it already has everything that is in the snapshot.',
  logFollowsSnapshot:
    '{who} has the last entry of the snapshot (term {lastTerm}) in its log. So all earlier entries match, and the entries after it can stay.',
  logEndsInSnapshot: '{who}’s log ends before the snapshot does, so the snapshot replaces all of it.',
  logDiffersFromSnapshot:
    'At the last index of the snapshot, {who} has an entry from term {termAtLastIndex}, not term {lastTerm}. So the snapshot replaces {who}’s whole log.',

  noChange: 'The request would either change nothing or leave no voters.',
  changesAreOff: 'In this cluster the configuration cannot be changed.',
  tooManyChanges:
    'Without joint consensus, only one voter may change at a time, so that every majority of the old configuration shares a server with every majority of the new one. Here {differing} voters would change.',
  changeIsUncommitted:
    '{who} already uses the configuration at index {configurationIndex}, but its commitIndex is only {commitIndex}. Two changes at once could create two majorities that do not overlap.',
  changeIsUnderWay: 'Another change is still under way, and changes are made one at a time.',
  nothingCommittedInTerm:
    '{who} has not committed anything in term {currentTerm} yet. It may be unaware of a configuration from an older term, in which case two non-overlapping majorities could each make decisions. Committing an entry from its own term rules this out.',
  newServerIsStuck:
    'The new server has made no progress for [[{sinceProgressUs}||too long]]. As a voter, it could hold up every commit, so {who} aborts the change.',
  newServerIsSlow:
    'Even the last round took [[{tookUs}, ]]longer than an election timeout. As a voter, the new server could delay commits by that much, so {who} aborts the change.',
  nextRound:
    'This was round {round} of {rounds}. Each round sends the entries appended during the previous one, so the rounds get shorter.',
  newServerIsReady:
    'The last round took less than an election timeout, so the new server is nearly up to date and may vote.',
  leaderWasRemoved:
    '{who} is not a voter in the configuration at index {configurationIndex} and stayed on as leader only to commit that configuration. The other servers now continue on their own.',
  removedServerMayWin:
    '{who} stopped being a voter in the last configuration change, but does not know whether that change is committed. It may be the only server that can win, so it starts an election, in which its own vote does not count.',
  removedServerMayWinWithPreVote:
    '{who} stopped being a voter in the last configuration change, but does not know whether that change is committed. It may be the only server that can win, so it asks for pre-votes. Its own pre-vote does not count.',

  targetIsUpToDate:
    'The target stores everything up to index {matchIndex}, and {who}’s log ends at index {lastLogIndex}. As far as {who} knows, no voter has a newer log, so the target can win an election now.',
  transferTakesTooLong:
    '[[The transfer began {sinceStartUs} ago, and the limit is one election timeout ({electionTimeoutUs}).||The transfer has reached its limit of one election timeout.]] {who} does not accept commands in the meantime, so it aborts the transfer and remains the leader.',
  transferGoesOn:
    'A transfer to this server [[began {sinceStartUs} ago, and the limit is {electionTimeoutUs}||is under way]]. Repeating the request does not extend the deadline.',
  targetCanLead: '{who} is the leader and the target is another voter, so the target can be elected in {who}’s place.',
  transfersAreOff: 'Leadership transfer is switched off in this cluster.',
  nothingToHandOver: 'Only the leader can transfer leadership, and {who} is not the leader.',
  targetHasNoVote: 'Only a voter can become leader, and the target is not a voter.',
  targetLeads: '{who} is already the leader, so it cannot hand over to itself.',
  transferOrdered:
    'The leader told {who} to take over. So it does not wait for its timer, and does not ask for pre-votes.',
  leadsAlready: '{who} is already the leader.',
  hasNoVote: '{who} is not a voter in its own configuration, so it does not start an election.',
  transferOfOldTerm:
    'The TimeoutNow is from term {requestTerm}, and {who} is in term {currentTerm}. The server that sent it is no longer the leader.',
  transferOfOldLog:
    'When the TimeoutNow was sent, the leader’s log ended at index {leaderLastLogIndex}. {who}’s log ends at index {lastLogIndex}, so the message is old. The leader may since have aborted the transfer.',
  transferIsUnderWay:
    '{who} is handing over to {transferTo}. A new entry would put {transferTo} behind again, so {who} does not accept commands until the transfer has ended.',

  sessionExpired:
    'The session is no longer open, and {who} has forgotten which commands ran in it. This command may already have run, so it must not run again.',
  responseForgotten:
    'Request {sequence} may have run already, so it must not run again. {who} has forgotten its reply, because the client has moved on to request {firstKept} or a later one.',
  commandIsKnown:
    'A client that gets no reply sends its command again. {who} already has this command at index {copyAt}, so it does not append it again.',
  tooManySessions:
    'A server keeps at most {sessionLimit} sessions, so the least recently used session is evicted to make room. The log alone decides which one that is, so every server evicts the same session.',
  sessionIsIdle:
    'According to the leaders’ timestamps in the log, this session was idle for {idleUs}, longer than {sessionTimeoutUs}. {who} does not use its own clock, so every server expires the session at the same entry.',

  nothingCommittedByReader:
    '{who} has not committed anything in term {currentTerm} yet, so it may not know everything that was committed before.',
  leadershipIsConfirmed:
    'A majority has acknowledged a round of AppendEntries that began after the read arrived, so {who} was still the leader then. It has applied everything that was committed at that time, up to index {readIndex}.',
  readIsFresh:
    'Everything that was committed when the read arrived is at or before index {readIndex}, and {who} has applied up to index {lastApplied}. So the answer is not stale.',
  clientSawMore:
    'The client has seen everything up to index {minIndex}, and {who} has applied only up to index {lastApplied}.',
  neverHadLease:
    '{who} has no lease, because no majority has acknowledged a round of its heartbeats yet. So it asks a majority first.',
  leaseRanOut:
    'The lease [[ended at {leaseUntilUs}||has ended]] by {who}’s clock[[, which now shows {localUs}]]. Another server may be the leader by now, so {who} asks a majority first.',
  leaseIsVoid:
    '{who} has asked another server to take over, and the voters may elect that server at any time. So its lease is no longer valid.',
  leaseRuns:
    'The servers in a majority will not vote for anyone else [[until {leaseUntilUs} by {who}’s clock, which now shows {localUs}||while {who}’s lease runs]]. So no other leader can have changed anything, and {who} answers at once.',
  clientGoesForward:
    'The client has seen everything up to index {minIndex}, and {who} has applied up to index {lastApplied}. This client therefore never goes back to an older state, although other clients may have seen a newer one.',
} as const;

export const decisions = {
  whys,
  /** Column headers for the values that were received or required, and for the server's own values. */
  none: 'none',
} as const;
