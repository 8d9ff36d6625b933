import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';

/** How each mistake shows in an implementation, and what to check in its code. */
export const causes: Record<BrokenRuleName, { readonly sign: string; readonly check: string }> = {
  alwaysTruncate: {
    sign: 'Committed entries disappear from a follower when AppendEntries arrive late, twice or out of order. Its log gets shorter than its commitIndex.',
    check: 'Truncate only from the first entry whose term conflicts. If all entries match, keep what follows them.',
  },
  commitOldTerm: {
    sign: 'After several leader changes, a new leader overwrites a committed entry, and servers apply different commands at one index.',
    check: 'Advance commitIndex to N only if log[N].term equals currentTerm.',
  },
  longerLogWins: {
    sign: 'An old leader with a stale log rejoins after a partition, wins the election and overwrites committed entries.',
    check: 'Compare the terms of the last entries first. Compare the lengths only if those terms are equal.',
  },
  forgetTailOnRestart: {
    sign: 'A committed entry is missing after servers crash and restart.',
    check: 'Persist the log after every append and truncation, on the leader too, and read all of it back.',
  },
  commitToLastLogIndex: {
    sign: 'A follower or old leader that rejoins after a partition applies its own stale, uncommitted entry, often right after a heartbeat.',
    check:
      'After a successful consistency check, raise commitIndex to min(leaderCommit, prevLogIndex + number of entries).',
  },
  trustHeartbeats: {
    sign: 'A follower that was disconnected replies with success to heartbeats, but its log is not repaired, or it applies a wrong entry.',
    check: 'Check prevLogIndex and prevLogTerm in every AppendEntries, even in an empty one.',
  },
  matchWholeLog: {
    sign: 'With concurrent commands or slow replies, the leader commits an entry that no majority has.',
    check: 'Set matchIndex to prevLogIndex + the number of entries in the request, not to the length of the log.',
  },
  countStaleAcks: {
    sign: 'On an unreliable network, a leader that was elected again has a wrong matchIndex, and commits without a majority.',
    check: 'Drop a reply unless you still lead the term in which you sent the request.',
  },
  resetTimerOnAnyVoteRequest: {
    sign: 'No leader is elected for a long time. Servers with stale logs keep starting elections and terms rise, while the up-to-date server never times out.',
    check: 'Reset the election timer when you grant a vote, not when you refuse one or only adopt a term.',
  },
  sameTimeoutAgain: {
    sign: 'Servers become candidates at the same time and split the vote again and again. Terms keep rising.',
    check: 'Draw a new random timeout for every election, and seed each server differently.',
  },
  keepVoteInNewTerm: {
    sign: 'The first election works. After the leader fails, votes are refused and terms rise without a winner.',
    check: 'On a newer term, update currentTerm and clear votedFor before you decide on the vote.',
  },
  voteTwice: {
    sign: 'Two candidates that start at the same time both win the term.',
    check: 'Grant a vote only if votedFor is empty or is this candidate. Set it under the same lock.',
  },
  countStaleVotes: {
    sign: 'With slow or delayed replies, a candidate becomes leader without a majority of votes in its term.',
    check: 'Count a vote only if you are still a candidate in the term in which you asked for it.',
  },
  forgetVoteOnRestart: {
    sign: 'A server votes twice in a term, with a crash and restart in between.',
    check: 'Persist currentTerm and votedFor before you reply, and restore both at startup.',
  },
  forgetVoteOnStepDown: {
    sign: 'A candidate or leader steps down, and then votes twice in the same term.',
    check: 'Clear votedFor only when currentTerm increases, not whenever you become a follower.',
  },
  replyBeforeDurable: {
    sign: 'An acknowledged write or a vote is lost after a crash or power failure.',
    check: 'Persist and fsync the term, the vote and the log before you send the reply.',
  },
  skipConsistencyCheck: {
    sign: 'After a leader change, logs agree at the end but differ at an earlier index.',
    check: 'Reject the request unless your entry at prevLogIndex has the term prevLogTerm.',
  },
  candidateWaits: {
    sign: 'After a split vote or lost messages, servers stay candidates forever, and the term stops rising.',
    check: 'Keep the election timer running as a candidate. Do not block while you wait for replies.',
  },
  refusalKeepsTimer: {
    sign: 'A follower that is far behind starts elections while the leader backs up nextIndex to repair its log.',
    check:
      'Reset the election timer on every AppendEntries from the current leader, even if the consistency check fails.',
  },
  ignoreTermInAnswers: {
    sign: 'An old leader does not step down. It keeps retrying and lowering nextIndex for a follower with a higher term.',
    check: 'Check the term of every reply first, and step down if it is newer.',
  },
  answerByIndex: {
    sign: 'After a leader change, a client gets success or another request’s result, but its own write is missing.',
    check: 'Before you reply, check that the applied entry has the term or request ID that you appended.',
  },
  answerOnAppend: {
    sign: 'A write succeeds on a leader in a minority partition, and is lost after failover.',
    check: 'Reply to the client only after the entry is committed and applied.',
  },
  answerOwnLength: {
    sign: 'A follower with leftover entries counts as a copy. Its matchIndex may even lie beyond the leader’s log.',
    check: 'Acknowledge prevLogIndex + the number of entries received, not your last index.',
  },
  countRepeatedVotes: {
    sign: 'With duplicated or retried messages, a candidate wins with the votes of a minority.',
    check: 'Keep the voters in a set instead of counting replies.',
  },
  commitGoesBack: {
    sign: 'commitIndex decreases after a leader change or a late request. Code that relies on it may apply entries twice or out of order.',
    check: 'Change commitIndex only if the new value is higher.',
  },
  rewindOnSuccess: {
    sign: 'When replies are reordered, nextIndex goes backwards and entries are sent again.',
    check: 'On success, only raise matchIndex and nextIndex: take the maximum of the old and the new value.',
  },
  voteInNewerTermOnly: {
    sign: 'Vote requests are refused when both servers have the same term, so elections take extra rounds.',
    check: 'Refuse for the term only if it is older. Grant the vote again if the same candidate asks again.',
  },
  entryOfOldTerm: {
    sign: 'Two logs hold different commands with the same index and term.',
    check: 'Read currentTerm, check that you lead, and append under one lock.',
  },
  leaderOverwrites: {
    sign: 'Concurrent commands get the same index, and one of them is missing on the leader.',
    check: 'Append at the last index + 1, not at commitIndex + 1, and choose the index under the lock.',
  },
  dropStaleAppends: {
    sign: 'A server returns from a partition with a higher term, ignores the leader, and cannot rejoin.',
    check: 'Reply to a request from an older term with a refusal that carries your term.',
  },
  failWhenDeposed: {
    sign: 'During a leader change, a client gets an error such as “not leader”, but later reads see its failed write.',
    check: 'Once a command is in the log, report its result as unknown, not as failed.',
  },
  newerTermMeansLeader: {
    sign: 'Servers report the wrong leader, and redirect clients to a candidate.',
    check: 'Take leaderId only from AppendEntries and InstallSnapshot, and clear it in a new term.',
  },
  installOldSnapshot: {
    sign: 'After a late InstallSnapshot, the state machine rolls back. lastApplied decreases, and entries are applied out of order.',
    check: 'Ignore a snapshot whose last index is not above your commitIndex.',
  },
  replayCoveredEntries: {
    sign: 'After a restart from a snapshot, old entries are applied twice or out of order.',
    check: 'At startup, set lastApplied and commitIndex to the snapshot’s last index.',
  },
  sendNoSnapshots: {
    sign: 'After the leader compacts its log, a lagging or new follower stays behind forever.',
    check: 'Send InstallSnapshot when nextIndex is at or below the snapshot’s last index.',
  },
  refuseCoveredPrefix: {
    sign: 'After a follower compacts its log, it rejects AppendEntries forever, because it cannot find the previous entry.',
    check: 'If prevLogIndex lies inside your snapshot, skip the covered entries and accept the rest.',
  },
  keepConflictingLog: {
    sign: 'A follower installs a snapshot, but rejects the entries after it. The leader retries in a loop.',
    check: 'Keep your log only if it has the snapshot’s last index with the same term. Otherwise discard all of it.',
  },
  emptyLogOnCoveredPrefix: {
    sign: 'A follower loses committed entries when a late AppendEntries arrives after its snapshot.',
    check: 'Treat an index inside your snapshot as a match, never as a conflict.',
  },
  filterWhenProposed: {
    sign: 'A client retries after a timeout or leader change, and its command is applied twice.',
    check: 'Check the client’s ID and sequence number when you apply an entry, on every server.',
  },
  keepLastResponseOnly: {
    sign: 'A client has concurrent requests, and the retry of an earlier one is applied twice.',
    check: 'Keep each response until the client confirms it, or allow one open request for each client.',
  },
  expireByLocalClock: {
    sign: 'A session expires on some servers only, or during replay, and their state machines diverge.',
    check: 'Expire sessions by the leader’s timestamps in the log, never by the local clock.',
  },
  answerBeforeRound: {
    sign: 'During a partition, the isolated old leader returns stale values.',
    check: 'Put the read into the log, or wait until a majority has answered a new heartbeat.',
  },
  skipReadBarrierCommit: {
    sign: 'Right after an election or restart, the new leader briefly returns a stale or empty value.',
    check: 'Commit an entry of your own term, such as a no-op, before you serve reads.',
  },
  readBeforeApplied: {
    sign: 'A read misses a write that has just succeeded, mostly on a follower or when applying is slow.',
    check: 'Wait until lastApplied has reached the read index.',
  },
  reuseReadContext: {
    sign: 'A ReadIndex read is stale when heartbeat replies are delayed or the request is retried.',
    check: 'Number the heartbeat rounds, and count only replies to one that began after the read arrived.',
  },
  ignoreClockDrift: {
    sign: 'With clock skew, an old leader serves stale lease reads after a new leader is elected.',
    check: 'Start the lease when you send the heartbeat, and shorten it by the greatest clock drift.',
  },
  stackChanges: {
    sign: 'Servers are added or removed concurrently or in quick succession, and the cluster splits in two.',
    check: 'Refuse a change while the latest configuration entry is uncommitted.',
  },
  directSwitch: {
    sign: 'After several servers are added or replaced at once, the old and the new servers each have a leader.',
    check: 'Change one voter at a time, or use joint consensus.',
  },
  useCommittedConfiguration: {
    sign: 'After membership changes and a restart, a server wins with a majority of an outdated configuration.',
    check: 'Use the latest configuration in the log, whether or not it is committed.',
  },
  countLearners: {
    sign: 'Entries are committed while most voters are down, as long as a learner replies.',
    check: 'Count only voters, both for commits and for elections.',
  },
  leaderCountsItself: {
    sign: 'A leader that is removing itself commits without a majority of the remaining servers.',
    check: 'Count your own copy or vote only if you are a voter in the latest configuration.',
  },
  refuseOutsiders: {
    sign: 'The leader fails soon after a server is added. A lagging server refuses to vote for the new one, and nobody wins.',
    check: 'Handle vote requests and AppendEntries even from servers outside your configuration.',
  },
  forgetFallback: {
    sign: 'Servers with the same log disagree about the members, after an uncommitted change was overwritten.',
    check: 'When you truncate the log, go back to the latest configuration that remains.',
  },
  snapshotOpenConfiguration: {
    sign: 'After restoring a snapshot, a server has a list of members that was never committed.',
    check: 'Store the configuration as of the snapshot’s last index, not the latest one.',
  },
  jointDecidesAlone: {
    sign: 'During joint consensus, the new servers commit or elect without the old ones.',
    check: 'Require a majority of the old voters and a majority of the new voters.',
  },
  leaveJointEarly: {
    sign: 'After a leader change during joint consensus, the old and the new servers each have their own leader, and a write is lost.',
    check: 'Append the new configuration only after the joint one is committed.',
  },
  forgetOwnOldVote: {
    sign: 'During joint consensus, a candidate has enough votes but never wins.',
    check: 'Count your own vote in each half in which you are a voter.',
  },
  stepDownOnAppend: {
    sign: 'Removing the leader hangs or times out, and leaves the cluster without a leader.',
    check: 'Keep leading until the configuration without you is committed.',
  },
  leaveWithoutAWord: {
    sign: 'After the leader removes itself, the followers still see the change as uncommitted.',
    check: 'Send a last heartbeat with the new commitIndex before you step down.',
  },
  matchFromNextIndex: {
    sign: 'With several requests in flight, matchIndex runs ahead of the follower’s log.',
    check: 'Compute matchIndex from the request that was answered, not from the current nextIndex.',
  },
  neverRollBack: {
    sign: 'After one lost message, a follower rejects every AppendEntries, and replication is stuck.',
    check: 'On a rejection, lower nextIndex and forget the requests in flight.',
  },
  ignoreWindow: {
    sign: 'Memory use and traffic grow while a follower is slow or unreachable.',
    check: 'Limit the number of unanswered requests to each follower.',
  },
  preVoteIgnoresLeader: {
    sign: 'A server that rejoins, or has one bad connection, disrupts a healthy leader despite PreVote.',
    check: 'Refuse a pre-vote if you lead, or have heard from a leader within the minimum election timeout.',
  },
  preVoteRefusalKeepsTerm: {
    sign: 'Pre-votes fail forever: one server has the higher term, and another has the newer log.',
    check: 'Adopt the term of a refusal if it is newer than your own.',
  },
  preVoteSpreadsTerm: {
    sign: 'Terms rise and the leader steps down as soon as a pre-vote request arrives.',
    check: 'Never change currentTerm or votedFor because of a pre-vote request.',
  },
  preVoteGrantsOwnTerm: {
    sign: 'Pre-votes from a server with a lower term are granted but ignored, so no election starts.',
    check: 'Reply to a granted pre-vote with the term of the request.',
  },
  preCandidateTrustsLeader: {
    sign: 'After the leader crashes, the servers refuse each other’s pre-votes, and failover is slow.',
    check: 'Clear leaderId when you become a pre-candidate.',
  },
  preVoteIgnoresLog: {
    sign: 'A server with a stale log passes the pre-vote, raises the term and loses the election.',
    check: 'Compare logs for a pre-vote just as for a vote.',
  },
  preVoteResetsTimer: {
    sign: 'Failover is slow, because servers that grant pre-votes postpone their own elections.',
    check: 'Leave the election timer alone when you grant a pre-vote.',
  },
  preVotesCount: {
    sign: 'A candidate becomes leader although no majority has stored a vote for it.',
    check: 'Keep pre-votes and votes apart, and count from zero when the election starts.',
  },
  acceptsWhileTransferring: {
    sign: 'A leadership transfer fails or times out under write load.',
    check: 'Stop accepting commands until the transfer has ended.',
  },
  transferForgetsFlag: {
    sign: 'The target of a transfer gets no votes, because the voters still have a leader.',
    check: 'Mark the vote requests that follow TimeoutNow, and let voters answer them despite a leader.',
  },
  keepLeaseOnTransfer: {
    sign: 'The old leader serves stale lease reads after a leadership transfer.',
    check: 'Give up the lease before you send TimeoutNow.',
  },
  staleTimeoutNow: {
    sign: 'An unexpected election starts long after a transfer has ended.',
    check: 'Ignore a TimeoutNow from an older term.',
  },
  outsiderStands: {
    sign: 'A learner or a removed server becomes a candidate after a transfer.',
    check: 'Ignore TimeoutNow unless you are a voter.',
  },
  countUnwritten: {
    sign: 'A committed entry is lost when a leader with a slow disk crashes.',
    check: 'Count the leader’s own copy only after its write has finished.',
  },
  countUnwrittenVote: {
    sign: 'A server wins, crashes at once, and comes back in its previous term.',
    check: 'Count your own vote only after the term and the vote are on disk.',
  },
  trustSupersededWrite: {
    sign: 'The log is truncated during a disk write, and a later crash loses entries that counted as saved.',
    check: 'When a write finishes, check that the log still has that index with the same term.',
  },
};
