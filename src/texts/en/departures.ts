/**
 * Variants of the explanations with the same keys, for runs that are not correct Raft. They state only what the server
 * compared, because its view of the others and Raft's usual conclusions may be wrong there.
 */
const uncertain = {
  newerTerm:
    'The message is from term {messageTerm}, and {who} is in term {currentTerm}. So {who} adopts the newer term.',
  oldRequest:
    'The request is from term {requestTerm}, but {who} is in term {currentTerm}. So {who} does not accept it.',
  termHasLeader: '{who} hears from a leader of term {leaderTerm}, so it abandons its election and becomes a follower.',
  electionWon: '{who} has counted {votes} of {voters} votes. That is a majority.',
  electionOpen: '{who} has counted {votes} of {voters} votes. That is not a majority yet.',
  bothHalvesAgree:
    'The configuration is joint, so a majority of the old voters and a majority of the new voters are needed. {who} has counted both.',
  preVotesOpen: '{preVotes} of {voters} voters would vote for {who}. That is not a majority yet.',
  preVoteOfOldTerm: '{candidateId} asks about term {requestTerm}, but {who} is in term {currentTerm}.',
  leaderWorks:
    'As far as {who} knows, there was a leader [[{sinceContactUs} ago. That is less than an election timeout ({electionTimeoutUs})||less than an election timeout ago]].',
  wouldVote:
    '{who} has not heard from a leader for the minimum election timeout, and {candidateId}’s log is at least as up to date as its own.',
  candidateDisturbs:
    'As far as {who} knows, there was a leader [[{sinceContactUs} ago. That is less than an election timeout ({electionTimeoutUs})||less than an election timeout ago]]. {who} ignores both the candidate and its term.',
  previousEntryMatches:
    'At index {prevLogIndex} the leader has an entry from term {prevLogTerm}. {who} checks this against its own log and finds no conflict.',
  followerCommits:
    'The leader has committed up to index {leaderCommit}, and its request covers the log up to index {lastNewIndex}. {who} commits up to the smaller of the two.',
  matchGrows:
    '{who} takes the reply to mean that the logs match up to index {acknowledgedIndex}. Until now, its matchIndex for this follower was {matchIndex}.',
  matchStays:
    '{who} takes the reply to mean that the logs match up to index {acknowledgedIndex}. Its matchIndex for this follower is already {matchIndex}.',
  followerLacksEntry: 'The follower has rejected the entries after index {prevLogIndex}. {who} tries an earlier index.',
  matchIsKnown: '{who}’s matchIndex for this follower is {matchIndex}, so it treats this rejection as stale.',
  entryOfOwnTerm:
    'As far as {who} knows, {stored} of {voters} servers store index {index}, and the entry is from the leader’s own term {currentTerm}.',
  entryOfOldTerm:
    'As far as {who} knows, {stored} of {voters} servers store index {index}, but the entry is from term {entryTerm} and {who} is the leader of term {currentTerm}. Copies of older entries do not count, because such entries can be lost even when a majority stores them.',
  pipelineGoesBack:
    'The follower has rejected the entries after index {prevLogIndex}. {who} resends everything after matchIndex {matchIndex}.',
  pipelineGoesOn: '{who}’s matchIndex for this follower is {matchIndex}, so it treats this rejection as stale.',
  snapshotPossible: '{who} has applied everything up to index {lastApplied}, so a snapshot can replace these entries.',
  snapshotIsOld: 'The snapshot ends at index {lastIndex}, and {who} has already committed up to index {commitIndex}.',
  logFollowsSnapshot:
    '{who} has the last entry of the snapshot (term {lastTerm}) in its log. So it keeps the entries that follow.',
  changeIsUncommitted:
    '{who} has a configuration at index {configurationIndex}, but its commitIndex is only {commitIndex}. Two changes at once could create two majorities that do not overlap.',
  targetIsUpToDate:
    'As far as {who} knows, the target stores everything up to index {matchIndex}, and {who}’s log ends at index {lastLogIndex}.',
  transferIsUnderWay: '{who} is handing over to {transferTo}. A new entry would put {transferTo} behind again.',
  responseForgotten:
    'Request {sequence} may have run already, so it must not run again. {who} keeps replies only from request {firstKept} on.',
  tooManySessions:
    'A server keeps at most {sessionLimit} sessions, so the least recently used session is evicted to make room.',
  sessionIsIdle: 'According to {who}, this session was idle for {idleUs}, longer than {sessionTimeoutUs}.',
  leadershipIsConfirmed:
    '{who} has counted replies from a majority for round {round}, and has applied everything up to index {readIndex}.',
  readIsFresh:
    'The read has to see everything up to index {readIndex}, and {who} has applied up to index {lastApplied}.',
  leaseRuns: '{who}’s lease [[runs until {leaseUntilUs}||still runs]] by its own clock[[, which now shows {localUs}]].',
} as const;

/**
 * Sentences for a decision that goes against the compared values. They state only the values, whereas the usual
 * explanations would go on to say what Raft does.
 */
const values = {
  votedBefore: '{who} already voted for {candidateId} in term {currentTerm}.',
  outsider: '{candidateId} is not in {who}’s configuration.',
  preVotesWon: '{preVotes} of {voters} voters would vote for {who}. That is a majority.',
  logIsTooShort: '{who}’s log ends before index {prevLogIndex}.',
  previousEntryDiffers:
    'At index {prevLogIndex} the leader has an entry from term {prevLogTerm}, but {who} has one from term {termAtPrevLogIndex}.',
  previousEntryMatches: 'At index {prevLogIndex} the leader’s entry from term {prevLogTerm} matches {who}’s log.',
  noConflict: 'The leader has an entry from term {newTerm} at this index, and so does {who}.',
  nothingSent: 'The leader did not send an entry for this index.',
  followerCommits:
    'The leader has committed up to index {leaderCommit}, and this request shows that {who}’s log matches up to index {lastNewIndex}.',
  writeOfOldEntry: 'The write ended at index {lastIndex}, and {who} has since replaced that entry.',
  writeOfEqualEntry: 'The write ended at index {lastIndex}, and {who} has since replaced that entry.',
  pipelineGoesBack: 'The follower has rejected the entries after index {prevLogIndex}.',
  logDiffersFromSnapshot:
    'At the last index of the snapshot, {who} has an entry from term {termAtLastIndex}, not term {lastTerm}.',
  leaderWasRemoved:
    '{who} is not a voter in the configuration at index {configurationIndex}, which is not committed yet.',
  transferOrdered: 'The TimeoutNow is old.',
  hasNoVote: '{who} is not a voter in its own configuration.',
  leaseIsVoid: '{who} has asked another server to take over, and the voters may elect that server at any time.',
} as const;

/** What Raft would do with these values, and what the server does instead. */
const behaviours = {
  voteGiven: 'Raft would refuse the vote, but {who} grants it.',
  voteRefused: 'Raft would grant the vote, but {who} refuses it.',
  preVoteGiven: 'Raft would refuse the pre-vote, but {who} grants it.',
  preVoteRefused: 'Raft would grant the pre-vote, but {who} refuses it.',
  outsiderRefused: 'Raft would compare the terms and the logs, but {who} refuses at once.',
  majorityAssumed: 'Raft would wait for more, but {who} counts differently and thinks it has a majority.',
  majorityMissed: 'That is enough for Raft, but {who} counts differently and waits for more.',
  accepted: 'Raft would reject the request, but {who} accepts it.',
  rejected: 'Raft would accept the request, but {who} rejects it.',
  removed: 'Raft would keep the entry, but {who} removes it and everything after it.',
  commitsMore: 'Raft would commit only up to the smaller of the two, but {who} goes further.',
  commitsLess: 'Raft would never lower a commitIndex, but {who} does.',
  committed: 'Raft would not commit the entry yet, but {who} does.',
  writeCounted: 'Raft would wait for the newer write, but {who} assumes that the new entry is on disk.',
  rejectionIgnored: 'Raft would go back and send the entries again, but {who} ignores the rejection.',
  logKept: 'Raft would replace the whole log, but {who} keeps it.',
  stepsDown: 'Raft would wait for that commit, but {who} steps down at once.',
  startsElection: 'Raft would ignore the TimeoutNow, but {who} starts an election.',
  answers: 'Raft would make the read wait, but {who} answers it.',
  usesLease: 'Raft would ask a majority first, but {who} relies on its lease.',
  other: 'Given these values, {who} does the opposite of what Raft would do.',
} as const;

export const departures = {
  uncertain,
  values,
  behaviours,
  /** Follows what edited code or a changed rule has done, in a step that standard Raft would end alike. */
  underRaft: '{sentence} What standard Raft checks here: {why}',
  endangered: 'The safety rule “{title}” may not hold in this run, because a rule is broken: {labels}.',
  endangeredSomehow: 'The safety rule “{title}” does not hold in this run.',
} as const;
