/**
 * Variants of the explanations with the same keys, for runs that are not correct Raft. They state only what the server
 * compared, because its view of the others and Raft's usual conclusions may be wrong there.
 */
const uncertain = {
  newerTerm:
    'The message is from term {messageTerm}, and {who} is in term {currentTerm}. So {who} adopts the newer term.',
  oldRequest:
    'The request is from term {requestTerm}, but {who} is in term {currentTerm}. So {who} does not follow it.',
  termHasLeader: '{who} hears from a leader of term {leaderTerm}, so it gives up its election and follows.',
  electionWon: '{who} has counted {votes} of {voters} votes. That is a majority.',
  electionOpen: '{who} has counted {votes} of {voters} votes. That is no majority yet.',
  bothHalvesAgree:
    'The configuration is joint, so a majority of the old voters and a majority of the new voters are needed. {who} has counted both.',
  preVotesOpen: '{preVotes} of {voters} voters would vote for {who}. That is no majority yet.',
  preVoteOfOldTerm: '{candidateId} asks about term {requestTerm}, but {who} is in term {currentTerm}.',
  leaderWorks:
    'As far as {who} knows, there was a leader {sinceContactUs} ago. That is less than an election timeout ({electionTimeoutUs}).',
  wouldVote:
    '{who} has not heard from a leader for an election timeout, and {candidateId}’s log is at least as up to date as its own.',
  candidateDisturbs:
    'As far as {who} knows, there was a leader {sinceContactUs} ago. That is less than an election timeout ({electionTimeoutUs}). {who} ignores the candidate, and its term too.',
  previousEntryMatches:
    'Just before the new entries, at index {prevLogIndex}, the leader has an entry of term {prevLogTerm}. {who} takes its own entry there for the same.',
  followerCommits:
    'The leader has committed up to index {leaderCommit}, and {who} takes its own log to match up to index {lastNewIndex}. {who} commits up to the smaller of the two.',
  matchGrows:
    '{who} takes the answer to mean that the logs match up to index {acknowledgedIndex}. So far its matchIndex for this follower was {matchIndex}.',
  matchStays:
    '{who} takes the answer to mean that the logs match up to index {acknowledgedIndex}. Its matchIndex for this follower is {matchIndex} already.',
  followerLacksEntry: 'The follower has rejected what comes after index {prevLogIndex}. {who} tries an earlier index.',
  matchIsKnown: '{who}’s matchIndex for this follower is {matchIndex}, so it takes this rejection for an old one.',
  entryOfOwnTerm:
    'As far as {who} knows, {stored} of {voters} servers store index {index}, and the entry is from the leader’s own term {currentTerm}.',
  entryOfOldTerm:
    'As far as {who} knows, {stored} of {voters} servers store index {index}, but the entry is from term {entryTerm} and {who} leads term {currentTerm}. Copies of older entries do not count, because a majority does not always make them safe.',
  pipelineGoesBack:
    'The follower has rejected what comes after index {prevLogIndex}. {who} sends everything after its matchIndex {matchIndex} again.',
  pipelineGoesOn: '{who}’s matchIndex for this follower is {matchIndex}, so it takes this rejection for an old one.',
  snapshotPossible: '{who} has applied everything up to index {lastApplied}, so a snapshot can replace these entries.',
  snapshotIsOld: 'The snapshot ends at index {lastIndex}, and {who} has committed up to index {commitIndex} already.',
  logFollowsSnapshot:
    '{who} has the last entry of the snapshot, of term {lastTerm}, in its log. So it keeps the entries after it.',
  changeIsUncommitted:
    '{who} has a configuration at index {configurationIndex}, but it knows only index {commitIndex} to be committed. Two changes at once could create two majorities that share no server.',
  targetIsUpToDate:
    'As far as {who} knows, the target stores everything up to index {matchIndex}, and {who}’s log ends at index {lastLogIndex}.',
  transferIsUnderWay: '{who} is handing over to {transferTo}. A new entry would put {transferTo} behind again.',
  responseForgotten:
    '{who} has forgotten the answers to all requests below {firstKept}. Request {sequence} is one of these and may have run, so it must not run again.',
  tooManySessions:
    'A server keeps {sessionLimit} sessions, and this would be one more. The session that was used least recently ends.',
  sessionIsIdle: 'As {who} measures it, this session was idle for {idleUs}, longer than {sessionTimeoutUs}.',
  leadershipIsConfirmed:
    '{who} has counted the answers of a majority for round {round}, and has applied everything up to index {readIndex}.',
  readIsFresh:
    'The read has to see everything up to index {readIndex}, and {who} has applied up to index {lastApplied}.',
  leaseRuns: '{who}’s lease runs until {leaseUntilUs} by its own clock, which now shows {localUs}.',
} as const;

/**
 * Sentences for a decision that goes against the compared values. They state only the values, whereas the usual
 * explanations would go on to say what Raft does.
 */
const values = {
  votedBefore: '{who} already voted for {candidateId} in term {currentTerm}.',
  outsider: '{candidateId} is not in the configuration of {who}.',
  preVotesWon: '{preVotes} of {voters} voters would vote for {who}. That is a majority.',
  logIsTooShort: '{who}’s log ends before index {prevLogIndex}.',
  previousEntryDiffers:
    'At index {prevLogIndex} the leader has an entry of term {prevLogTerm}, but {who} has one of term {termAtPrevLogIndex}.',
  previousEntryMatches: 'At index {prevLogIndex} the leader’s entry of term {prevLogTerm} fits {who}’s log.',
  noConflict: 'The leader has an entry of term {newTerm} at this index, and so has {who}.',
  nothingSent: 'The leader sends no entry for this index.',
  followerCommits:
    'The leader has committed up to index {leaderCommit}, and this request shows that {who}’s log matches up to index {lastNewIndex}.',
  writeOfOldEntry: 'The write ended at index {lastIndex}, and {who} has replaced that entry since.',
  writeOfEqualEntry: 'The write ended at index {lastIndex}, and {who} has replaced that entry since.',
  pipelineGoesBack: 'The follower has rejected what comes after index {prevLogIndex}.',
  logDiffersFromSnapshot:
    'At the last index of the snapshot {who} has an entry of term {termAtLastIndex}, not of term {lastTerm}.',
  leaderWasRemoved: '{who} has no vote in the configuration of index {configurationIndex}, which is not committed yet.',
  transferOrdered: 'The TimeoutNow is old.',
  hasNoVote: '{who} has no vote in its own configuration.',
  leaseIsVoid: '{who} has asked another server to take over, and the voters may help with that at any time.',
} as const;

/** What Raft would do with these values, and what the server does instead. */
const behaviours = {
  voteGiven: 'Raft would refuse the vote, but {who} gives it.',
  voteRefused: 'Raft would give the vote, but {who} refuses it.',
  preVoteGiven: 'Raft would refuse the pre-vote, but {who} gives it.',
  preVoteRefused: 'Raft would give the pre-vote, but {who} refuses it.',
  outsiderRefused: 'Raft would compare the terms and the logs, but {who} refuses at once.',
  majorityAssumed: 'Raft would wait for more, but {who} counts in another way and finds a majority.',
  majorityMissed: 'That is enough for Raft, but {who} counts in another way and waits for more.',
  accepted: 'Raft would reject the request, but {who} accepts it.',
  rejected: 'Raft would accept the request, but {who} rejects it.',
  removed: 'Raft would keep the entry, but {who} removes it and everything after it.',
  commitsMore: 'Raft would commit no more than the smaller of the two, but {who} commits more.',
  commitsLess: 'Raft would never lower a commitIndex, but {who} does.',
  committed: 'Raft would not commit the entry yet, but {who} does.',
  writeCounted: 'Raft would wait for the newer write, but {who} takes the new entry to be on disk.',
  rejectionIgnored: 'Raft would go back and send the entries again, but {who} ignores the rejection.',
  logKept: 'Raft would replace the whole log, but {who} keeps it.',
  stepsDown: 'Raft would lead on until then, but {who} steps down at once.',
  startsElection: 'Raft would ignore the TimeoutNow, but {who} starts an election.',
  answers: 'Raft would let the read wait, but {who} answers it.',
  usesLease: 'Raft would ask a majority first, but {who} relies on its lease.',
  other: 'With these values Raft would decide the other way than {who} does.',
} as const;

export const departures = {
  uncertain,
  values,
  behaviours,
  endangered: 'The safety rule “{title}” need not hold in this run, because a rule is broken: {labels}.',
  endangeredSomehow: 'The safety rule “{title}” does not hold in this run.',
} as const;
