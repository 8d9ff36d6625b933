import type { RuleId } from '#raft/rules.ts';

/** What a yes and a no of each rule mean. */
const outcomes: { readonly [R in RuleId]: readonly [yes: string, no: string] } = {
  newerTermRule: ['Newer term: adopt it.', 'The term is not newer.'],
  staleRequestRule: ['Stale term: reject the request.', 'Request is current.'],
  staleResponseRule: ['Stale reply: ignore it.', 'Reply is current.'],
  voteRule: ['Grant the vote.', 'Refuse the vote.'],
  preVoteRule: ['Grant the pre-vote.', 'Refuse the pre-vote.'],
  electionTimeoutRule: ['Start an election.', 'Do not start an election.'],
  removedServerElectionRule: ['Removed: start an election anyway.', 'Removed: do not start an election.'],
  electionRule: ['Enough votes: become leader.', 'Not enough votes yet.'],
  currentLeaderRule: ['This term has a leader: follow it.', 'Stay a candidate.'],
  logMatchingCheck: ['The previous entry matches.', 'The previous entry does not match: reject.'],
  conflictRule: ['An entry conflicts: delete it.', 'Keep the existing entry.'],
  followerCommitRule: ['Advance commitIndex.', 'There is nothing new to commit.'],
  leaderOnlyRule: ['Not the leader: reject.', 'This server is the leader.'],
  matchIndexRule: ['The reply confirms more entries.', 'The reply confirms nothing new.'],
  rejectionRule: ['Rejected: try an earlier entry.', 'Stale rejection: ignore it.'],
  commitRule: ['Commit the entry.', 'Do not commit yet.'],
  staleTimeoutNowRule: ['The term or the log differs: ignore the request.', 'Obey the TimeoutNow.'],
  configurationChangeRule: ['This kind of change is allowed.', 'Not a valid change: refuse it.'],
  oneChangeAtATimeRule: ['Another change is in progress: refuse.', 'No other change to wait for.'],
  commitBeforeChangeRule: ['No commit in this term yet: refuse.', 'Do not wait for a commit.'],
  transferReadyRule: ['Hand over: send TimeoutNow.', 'Wait until the target has caught up.'],
  preVoteMajorityRule: ['Enough pre-votes: start an election.', 'Not enough pre-votes yet.'],
  stickinessRule: [
    'A leader may still be active: ignore the candidate.',
    'No leader was heard recently: consider the vote request.',
  ],
  checkQuorumRule: ['No majority has replied in time: step down.', 'A majority has replied in time: stay the leader.'],
  emptiedServerRule: [
    'The server recovered its log before this election, so it may vote.',
    'The server lost its disk, so it may not vote yet.',
  ],
  completedWriteRule: [
    'The written entries are still in the log, so they are on disk.',
    'Entries were replaced during the write, so it does not count.',
  ],
  pipelineRollbackRule: ['Rejected: resend everything after matchIndex.', 'Stale rejection: ignore it.'],
  pipelineWindowRule: ['There is room for another request: send it.', 'Too many requests are in flight: wait.'],
  snapshotRule: ['New entries have been applied: take a snapshot.', 'No new entry has been applied: take no snapshot.'],
  snapshotSizeRule: ['The log is long enough: take a snapshot.', 'No snapshot is due.'],
  snapshotNeededRule: [
    'The follower’s next entry was discarded: send the snapshot.',
    'The follower’s next entry was not discarded: send no snapshot.',
  ],
  snapshotChunkRule: [
    'This part of the snapshot comes next: keep it.',
    'This part of the snapshot is out of order: ignore it.',
  ],
  oldSnapshotRule: ['The snapshot goes beyond commitIndex: accept it.', 'The snapshot holds nothing new: ignore it.'],
  retainedEntriesRule: [
    'The log has the snapshot’s last entry: keep the entries after it.',
    'The log lacks the snapshot’s last entry: replace the whole log.',
  ],
  catchUpRule: ['The new server is too slow: abort the change.', 'The new server is fast enough so far: continue.'],
  removedLeaderRule: [
    'The leader’s own removal is committed: step down.',
    'No committed configuration removes the leader: stay the leader.',
  ],
  timeoutNowRule: [
    'Told to take over: start an election at once.',
    'Already the leader, or not a voter: start no election.',
  ],
  transferTargetRule: ['The target can take over: start the transfer.', 'This transfer is not possible: refuse it.'],
  transferTimeoutRule: ['The transfer has taken too long: abort it.', 'The transfer still has time: continue.'],
  transferPauseRule: ['A transfer is in progress: refuse the command.', 'No transfer is in progress.'],
  sessionRule: [
    'The session is open and can answer this request.',
    'The session or its reply is forgotten: do not run the command.',
  ],
  duplicateCommandRule: [
    'The command is already in the log: do not append it again.',
    'The command is not in the log yet.',
  ],
  sessionExpiryRule: ['Too many sessions, or idle for too long: close the session.', 'Keep the session open.'],
  readIndexRule: [
    'Leadership is confirmed and readIndex is applied: answer the read.',
    'The read cannot be answered yet: wait.',
  ],
  followerReadRule: ['Enough entries are applied: answer the read.', 'Too few entries are applied: the read waits.'],
  leaseRule: ['The lease is valid: read without asking a majority.', 'There is no valid lease: ask a majority first.'],
  monotonicReadRule: [
    'The client has seen nothing newer: answer the read.',
    'The client has seen a newer state: the read waits.',
  ],
};

/** With PreVote, these rules start a pre-vote instead of an election. */
const preVoteOutcomes: Partial<typeof outcomes> = {
  electionTimeoutRule: ['Ask for pre-votes.', 'Do not ask for pre-votes.'],
  removedServerElectionRule: ['Removed: ask for pre-votes anyway.', 'Removed: do not ask for pre-votes.'],
};

/** Texts for the debugger's workbench and its event pane. */
export const workbench = {
  idle: 'heartbeats and retries',
  receives: (receiver: string, kind: string, sender: string) => `${receiver} receives “${kind}” from ${sender}`,
  outcomes,
  preVoteOutcomes,
  flipOnce: (outcome: string) => `This time: ${outcome}`,
  flipAlways: (outcome: string) => `From here on: ${outcome}`,
  breakRule: (rule: string) => `On all servers: ${rule}`,
  removeLine: (line: number) => `Delete line ${line}`,
  isLastLine: 'it is the last line',
  flipped: (server: string, rule: string, answer: string) => `${server}, ${rule}: ${answer}`,
};
