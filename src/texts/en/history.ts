/** Texts for the marks of what has just happened. */
export const trail = {
  rejected: (follower: string, indexes: string) => `${follower} rejected at index ${indexes}`,
  matched: (rejections: string, index: number) => `${rejections}, and accepted at ${index}`,
  catchUp: (follower: string, index: number, leader: string) =>
    `${follower} needed entry ${index}, which is in ${leader}’s snapshot`,
  /** Follows the cells of the entries. */
  replaced: 'replaced',
  needed: 'needed',
  deleted: 'deleted',
  snapshot: 'snapshot',
  refused: (message: string, server: string) => `${server} refused ${message}`,
  earlier: (message: string) => `earlier: ${message}`,
  hasSeen: (client: string, index: number) => `${client} has seen index ${index}`,
  hasApplied: (index: number) => `applied up to ${index}`,
  steppedDown: (leader: string) => `leader ${leader} stepped down`,
  deposed: (leader: string, term: number, senders: string) =>
    `${leader} stepped down when term ${term} reached it by way of ${senders}`,
  reset: 'timer restarted',
  resetByVote: 'voted, timer restarted',
  timeLeft: (ms: string) => `${ms} ms before its timeout`,
  outsider: (leader: string) => `not in ${leader}’s configuration`,
};

/** Labels for the reasons that no message shows. */
export const reasonLabels = {
  timedOut: 'timed out',
  timedOutAfter: (ms: string) => `timed out after ${ms}\u00a0ms`,
  term: (from: number, to: number) => `term ${from} → ${to}`,
  vote: (from: string, to: string) => `vote: ${from} → ${to}`,
  role: (from: string, to: string) => `${from} → ${to}`,
  faults: { Paused: 'frozen', Resumed: 'resumed', Restarted: 'restarted' },
  order: (order: string) => `told to ${order}`,
  restored: (count: number): string => (count === 1 ? 'connection restored' : 'connections restored'),
};

/** Texts for what a server remembers, or has forgotten. */
export const memory = {
  session: (id: number) => `session ${id}`,
  gave: (command: string, answer: string) => `${command} gave “${answer}”`,
  lastUsed: (session: string, index: number) => `${session}, used at ${index}`,
  expired: (session: string) => `${session} (expired)`,
  sessionsOf: (server: string, sessions: string) => `Sessions on ${server}: ${sessions}`,
  evicted: (limit: number, owner: string) => `Session limit ${limit}: ${owner} was the least recently used`,
  lastUse: (owner: string) => `${owner}’s last use`,
  newDisk: 'new disk',
  ranOnce: (server: string) => `ran once on ${server}`,
  sameCommand: (server: string) => `the same command, ran once on ${server}`,
  repeats: (server: string, index: number, original: number) =>
    `${server} skipped entry ${index}: the same command as entry ${original}`,
  refused: (server: string, index: number) => `${server} skipped entry ${index}: it cannot tell whether it has run`,
};

/** Labels for the event that has decided an answer: what its message carried, and what the receiver made of it. */
export const decisionLabels = {
  entries: (first: number, last: number) => (first === last ? `entry ${first}` : `entries ${first}–${last}`),
  heartbeatAfter: (index: number) => `heartbeat after entry ${index}`,
  withCommit: (request: string, index: number) => `${request}, leaderCommit ${index}`,
  okUpTo: (index: number) => `OK up to ${index}`,
  replyOfTerm: (term: number) => `reply from term ${term}`,
  voteRequest: (term: number) => `RequestVote, term ${term}`,
  voteRequestTook: (ms: string) => `RequestVote took ${ms} ms`,
  leadershipLost: (command: string) => `${command} unknown`,
  newVote: (from: number, to: number) => `term ${to} > ${from}: free to vote again`,
  noVoteRecorded: (term: number) => `had no vote recorded for term ${term}`,
  alreadyVoted: (candidate: string, term: number) => `voted for ${candidate} in term ${term}`,
  timerKeptRunning: 'refused, so its timer kept running',
  voteWithheld: 'new disk: may not vote',
  hasLeader: 'still has a leader',
  hearsLeader: (leader: string) => `still hears leader ${leader}`,
  ignored: (reason: string) => `ignored: ${reason}`,
  olderTerm: (theirs: number, own: number) => `term ${theirs} < ${own}`,
  electionAtOnce: 'told to start an election at once',
  removalCommitted: 'stepped down at the commit',
  notAhead: (candidate: string) => `voted: ${candidate}’s log is not behind`,
  won: (votes: number, voters: number) => `won with ${votes} of ${voters} votes`,
  wonJointly: 'won an old and a new majority',
  committed: (copies: number, voters: number) => `counted ${copies} of ${voters}: committed`,
  committedJointly: 'counted both majorities: committed',
  hadLease: 'had a lease, and asked nobody',
  leaseExpired: 'its lease had expired',
  olderEntry: (index: number, term: number, own: number) => `cannot commit entry ${index}: term ${term} < ${own}`,
  windowFull: (count: number) => `sent ${count} requests without waiting`,
  changeRefused: (term: number) => `change refused: no commit in term ${term} yet`,
  round: (round: number, ms: string) => `round ${round}: ${ms} ms`,
  tookSnapshot: (index: number) => `took a snapshot up to ${index}`,
  restartedFromSnapshot: (index: number) => `restarted from its snapshot up to ${index}`,
  restartedWith: (entries: string) => `restarted with ${entries} from disk`,
  restartedWithAcknowledged: (entries: string) => `acknowledged ${entries}: still on disk after restart`,
  appendedAfter: (term: number, previous: number) => `appended term ${term} after term ${previous}`,
  skippedRepeat: 'skipped the repeat',
  noSuchEntry: (index: number) => `rejected: no entry ${index}`,
  kept: (entries: string) => `no conflict, kept ${entries}`,
  notToldOfCommit: (index: number) => `not told that ${index} is committed`,
  checkedUpTo: (index: number) => `log checked only up to ${index}`,
  samePrefix: (index: number) => `same term at ${index}, so same entries 1–${index}`,
  appliedInOrder: (index: number) => `ran entries 1–${index} in order`,
};
