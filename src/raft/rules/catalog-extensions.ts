/** The rules beyond basic Raft. Each entry has the same form as in catalog.ts. */
export const EXTENSION_RULES = {
  // Elections in a failing network
  /**
   * With `checkQuorum`, a leader steps down when no majority has answered it for an election timeout. It stays in its
   * term and keeps its vote.
   */
  checkQuorumRule: ['P61', '§6.2, figure 6.1'],
  /**
   * A leader that steps down after losing contact with a majority does not know who the new leader is. It tells waiting
   * clients that the outcome is unknown, rather than that their commands failed.
   */
  deposedLeaderForgets: ['P62', '§6.2'],
  /** Without `preVote`, an isolated server starts an election at every timeout, so its term keeps growing. */
  isolatedServerTerms: ['P63', '§9.6'],
  /** When an isolated server can reach the others again, its higher term makes a healthy leader step down once. */
  isolatedServerReturns: ['P64', '§9.6'],
  /**
   * With `preVote`, a server that times out first polls the voters without changing its term. It starts an election
   * only if a majority, itself included, would vote for it. A pre-vote replaces an earlier refusal from the same voter.
   */
  preVoteMajorityRule: ['P65', '§9.6'],
  /**
   * A server grants a pre-vote if it could vote for the candidate in the proposed term and has not heard from a leader
   * within the minimum election timeout. A leader refuses as long as it is in contact with a majority.
   */
  preVoteRule: ['P66', '§9.6, §4.2.3'],
  /** A pre-vote compares the logs in the same way as a vote. */
  preVoteLogCheck: ['P67', '§9.6, NuRaft 134'],
  /** Requesting or granting a pre-vote does not affect a server's term, vote or disk. Granting one resets no timer. */
  preVoteChangesNothing: ['P68', '§9.6'],
  /** A pre-candidate that hears from the leader of its term becomes a follower again. */
  preCandidateFollows: ['P69', '§9.6'],
  /** Without a majority of pre-votes, the server waits for another random timeout and asks again in the same term. */
  repeatPreVoteRequests: ['P70', '§9.6'],
  /**
   * A pre-vote request carries the next term, and a positive reply echoes it. A refusal carries the voter's own term,
   * which the requester adopts if it is newer.
   */
  preVoteTerm: ['P71', 'etcd 8243, 8501, 8525; canonical raft 279; openraft 1796'],
  /** A pre-vote does not count as a vote. The election that follows starts a fresh count. */
  preVoteIsNoVote: ['P72', 'etcd'],
  /** Servers with and without PreVote can elect a leader together, whatever their terms are. */
  mixedPreVote: ['P73', 'hashicorp, etcd'],
  /**
   * PreVote without CheckQuorum can block the cluster: a leader that reaches only one follower still keeps the others
   * from electing a new one. On the same network, plain Raft may keep changing leaders.
   */
  preVoteNeedsCheckQuorum: ['P74', 'Howard and Abraham 2020'],
  /** A partial failure of one network switch is enough to block a cluster or cause repeated leader changes. */
  partialPartition: ['P75', 'Howard and Abraham 2020'],
  /**
   * With `stickiness`, a server ignores vote requests and their terms if it has heard from the leader within the
   * minimum election timeout. A leader ignores them as long as it is in contact with a majority.
   */
  stickinessRule: ['P76', '§4.2.3, §4.2.4'],
  /**
   * With `stickiness`, an up-to-date log does not help a candidate: whether an election is needed depends only on
   * contact with the leader.
   */
  stickinessIgnoresLog: ['P77', '§4.2.3, figure 4.7'],
  /**
   * A server can vote immediately if it has not heard from a leader since it started or entered its current term. With
   * leases, a restarted server first waits for one election timeout, and a newer term frees a server early only through
   * a transfer.
   */
  voteWithoutLeader: ['P78', 'etcd'],
  /**
   * A server whose term is ahead of all the others rejects the leader's AppendEntries and replies with its own term.
   * The leader steps down once, and the server can take part again.
   */
  serverInHigherTerm: ['P79', 'etcd'],

  // Leadership transfer
  /**
   * With `leadershipTransfer`, a leader hands over by bringing the target's log up to date and then sending it
   * TimeoutNow. The target starts an election at once, without a PreVote.
   */
  transferReadyRule: ['P80', '§3.10'],
  /**
   * If a leader has not been replaced within the minimum election timeout, it aborts the transfer and accepts commands
   * again. Repeating the transfer request does not extend this deadline.
   */
  transferTimeoutRule: ['P81', '§3.10, etcd'],
  /**
   * Only a leader can transfer leadership, and only to another voter. A request with a different target replaces the
   * previous request. The transfer is cancelled if the new target is the leader itself, or if the target stops being a
   * voter.
   */
  transferTargetRule: ['P82', '§3.10, etcd'],
  /**
   * The target's vote request says that the leader asked for the election, so that voters do not ignore it because of
   * `stickiness`.
   */
  transferVoteRequest: ['P83', '§4.2.3'],
  /**
   * A server that receives TimeoutNow starts an election unless it is already the leader or is not a voter in its own
   * configuration.
   */
  timeoutNowRule: ['P84', 'etcd'],
  /**
   * TimeoutNow carries the leader's term and last index. The target ignores it if that term has passed or its own log
   * ends at a different index, apart from leftover entries of older terms. The leader cannot use its lease until the
   * target stores a newer entry, because the target could still take over.
   */
  staleTimeoutNowRule: ['P85', '§6.4.1'],
  /**
   * A leader accepts no commands during a transfer, so that the target can catch up. It still completes a joint change.
   * If that appends the new configuration after TimeoutNow has left, the target can lose, and another election
   * follows.
   */
  transferPauseRule: ['P86', '§3.10'],

  // Membership
  /** A configuration is stored as a log entry. Every server uses the latest one in its own log, committed or not. */
  latestConfiguration: ['P87', '§4.1'],
  /**
   * With `membership: single`, one voter at a time is added or removed, and a majority of the new configuration commits
   * the change. With `membership: joint`, any change of voters goes through the joint configuration C_old,new.
   */
  configurationChangeRule: ['P88', '§4.1, figure 4.3'],
  /**
   * A leader refuses a new change while the previous one is uncommitted, in its joint phase, or waiting for a new
   * server to catch up.
   */
  oneChangeAtATimeRule: ['P89', '§4.1, §4.3'],
  /**
   * With `commitBeforeChange`, a leader changes the configuration only after it has committed an entry from its own
   * term.
   */
  commitBeforeChangeRule: ['P90', 'errata of 2015'],
  /** The empty entry that a new leader appends with `noOpOnElection` is enough to allow a change. */
  noOpBeforeChange: ['P91', 'errata'],
  /** If a configuration entry is removed from its log, a server reverts to the previous configuration. */
  previousConfiguration: ['P92', '§4.1'],
  /**
   * A server handles requests from any sender. Because its configuration may be out of date, it can follow or vote for
   * a server that is not listed there.
   */
  serversOutsideConfiguration: ['P93', '§4.1'],
  /**
   * A learner receives entries, but it does not count towards a majority and never starts an election. If a voter holds
   * an uncommitted promotion that a later leader lacks, a learner with the newest log can therefore block elections
   * until that leader returns, even though a majority is running.
   */
  learners: ['P94', '§4.2.1'],
  /**
   * With `catchUpRounds`, a new server gets that many rounds of replication to catch up before it becomes a voter. The
   * change is aborted if the last round takes longer than an election timeout, or if progress stalls for that long.
   * Each acknowledged chunk of a snapshot counts as progress.
   */
  catchUpRule: ['P95', '§4.2.1, figure 4.5'],
  /** Without `catchUpRounds`, a new voter with an empty log can keep the cluster from committing anything. */
  emptyNewServer: ['P96', 'figure 4.4'],
  /** Each request for a change gets one reply: OK, NOT_LEADER, TIMEOUT, RETRY, REFUSED or UNKNOWN. */
  configurationChangeResponse: ['P97', 'figure 4.1'],
  /**
   * A leader that is not in the new configuration keeps leading, without counting itself, until the new configuration
   * is committed. Then it steps down.
   */
  removedLeaderRule: ['P98', '§4.2.2'],
  /**
   * A server that has been removed from the voters can still start elections until it knows that the change is
   * committed. Its own vote does not count. A server that has never been a voter does not start elections.
   */
  removedServerElectionRule: ['P99', '§4.2.2, figure 4.6'],
  /**
   * If a removed leader stepped down as soon as it stored the new configuration, there might be no server able to win
   * the next election.
   */
  earlyStepDown: ['P100', 'appendix A'],
  /**
   * While a configuration is joint, elections and commits need a majority of the old voters and a majority of the new
   * ones. The leader appends C_new when C_old,new is committed.
   */
  jointConsensus: ['P101', '§4.3, figure 4.8'],
  /**
   * A new leader that finds C_old,new in its log commits it, together with an entry from its own term, before it
   * appends C_new.
   */
  finishJointChange: ['P102', '§4.3'],
  /** The old and new voters can never both make decisions independently. */
  overlappingMajorities: ['P103', '§4.3, figure 4.2'],
  /**
   * Servers that do not know they have been removed keep starting elections. With `stickiness`, the other servers
   * ignore them as long as there is an active leader.
   */
  disruptiveServers: ['P104', '§4.2.3, figure 4.7'],
  /**
   * The first server starts with a configuration that contains only itself. The others start without one and are added
   * later.
   */
  initialConfiguration: ['P105', '§4.4'],
  /**
   * To replace a server, add the new one first and then remove the old one. A cluster of three then tolerates one
   * failure throughout.
   */
  replaceServer: ['P106', '§4.4'],
  /**
   * A snapshot contains the committed configuration as of its last index. Any newer, uncommitted configuration stays in
   * the log. A server that was added later does not know the initial configuration, so its snapshot may have none. The
   * receiver then keeps its own.
   */
  snapshotConfiguration: ['P107', '§5.1'],

  // Snapshots
  /** Each server independently takes snapshots of the state that it has applied. */
  snapshotRule: ['P108', '§5'],
  /**
   * A snapshot contains the state machine, the last included index and term, and the configuration at that index. The
   * server discards the covered entries and older snapshots only after the new snapshot is durable.
   */
  snapshotBeforeDiscard: ['P109', '§5.1, §5.1.3'],
  /** When the whole log has been compacted, the last index and last term are those of the snapshot. */
  snapshotAsPreviousEntry: ['P110', '§5.1'],
  /**
   * With `snapshotEntries`, a server takes a snapshot when its log holds that many applied entries. With
   * `snapshotFactor`, the log must also have grown to that many times the size of the last snapshot. The server checks
   * this whenever it applies entries, unless it is still writing the last snapshot.
   */
  snapshotSizeRule: ['P111', '§5.1.2'],
  /**
   * A leader sends its snapshot only if the next entry that the follower needs has been removed from the leader's log.
   */
  snapshotNeededRule: ['P112', 'figure 5.3'],
  /** The receiver of InstallSnapshot follows the eight steps of figure 5.3. */
  installSnapshot: ['P113', 'figure 5.3'],
  /**
   * A follower accepts a chunk that begins where the last one ended, and restarts its election timer. If a chunk comes
   * from a different term, leader or snapshot, the follower discards the earlier chunks.
   */
  snapshotChunkRule: ['P114', 'figure 5.3'],
  /** A follower ignores a snapshot that does not go beyond its commit index. */
  oldSnapshotRule: ['P115', 'etcd'],
  /**
   * If the follower's log has the last entry of the snapshot, the entries after it are kept. Otherwise the snapshot
   * replaces the whole log.
   */
  retainedEntriesRule: ['P116', 'figure 5.3'],
  /** After a follower has installed a snapshot, the leader immediately sends the remaining entries. */
  replicationAfterSnapshot: ['P117', 'etcd'],
  /** A restarted server loads its snapshot and applies the entries after it as its commit index advances. */
  restartFromSnapshot: ['P118', '§5.1'],

  // Failures and clocks
  /**
   * A server that crashes loses its memory and any unfinished writes. Messages that it has already sent still arrive.
   * After restarting, it waits for a new election timeout.
   */
  crashAndRestart: ['P55', '§3.7, §3.8'],
  /** A crashed follower or candidate does not stop the others, as long as a majority is left. */
  crashedFollower: ['P56', '§3.7'],
  /** It is safe to resend RequestVote or AppendEntries after the receiver has crashed. */
  repeatedRequest: ['P57', '§3.7'],
  /** Without a majority no new command is committed, and nothing that was committed is lost. */
  noMajority: ['P58', '§3.5'],
  /**
   * A server reads only its own clock, which also drives its timers. A clock can run fast or slow. If it jumps, leases
   * and the timestamps of sessions are affected, but no timeout is.
   */
  localClocks: ['P59', '§6.4.1'],
  /** A frozen server keeps its memory. Its timers keep running, and any that have expired fire when it resumes. */
  frozenServer: ['P60', 'etcd'],

  // Clients
  /**
   * A client can contact any server. A server that is not the leader appends nothing, and redirects the client to the
   * last known leader.
   */
  leaderOnlyRule: ['P120', '§6.2'],
  /**
   * A server that does not know who the leader is refuses the command. A leader that steps down reports the outcome of
   * its open commands as unknown, never as a failure. A client's "failed" assumes that the network has duplicated none
   * of the command's messages: otherwise one copy can be refused and the other committed.
   */
  noFalseFailure: ['P121', '§6.2'],
  /**
   * If no answer arrives in time, the client cannot know whether the command took effect. With `clientRetries` it asks
   * another server. A client knows only the servers that the scenario starts with, and reaches a later one through a
   * redirect. So one of the first servers must still know the leader.
   */
  clientRetry: ['P122', '§6.2'],
  /**
   * The reply to a command is tied to one entry, identified by its index and term. If a different entry is applied at
   * that index, the command has been overwritten.
   */
  answerBelongsToEntry: ['P123', '6.824'],
  /** Without sessions, a command can run twice when the client retries. */
  commandRunsTwice: ['P124', '§6.3, figure 6.2'],
  /**
   * With `sessions`, a client first opens a session through a log entry, whose index becomes the session ID. A command
   * runs only in an open session, which keeps a record of it.
   */
  sessionRule: ['P125', '§6.3, figure 6.1'],
  /**
   * If a command arrives twice, the second copy is skipped by the state machine, and the client gets the original
   * reply. With `scanLog` the leader looks for the command in its log instead. It cannot find an entry that a snapshot
   * covers, so with snapshots a command can run twice.
   */
  duplicateCommandRule: ['P126', '§6.3'],
  /**
   * A session caches the replies to all requests that the client might still retry. Each command includes the number of
   * the oldest such request.
   */
  keptResponses: ['P127', '§6.3'],
  /**
   * Session expiry depends only on the log, so all servers agree on it. If there are too many sessions, the least
   * recently used one expires. Sessions can also time out, based on timestamps that leaders put in their entries. An
   * idle client keeps its session open with keep-alive entries.
   */
  sessionExpiryRule: ['P128', '§6.3'],

  // Reads
  /** A read that goes through the log is an ordinary entry. It is answered when it has been committed and applied. */
  readByLog: ['P129', '§6.4'],
  /**
   * With `readIndex`, a leader must first have committed an entry from its own term. It records its commit index and
   * waits for a majority to acknowledge a new round of AppendEntries. It answers the read once it has applied the
   * recorded index. One round can serve many reads. The reply to a request from an older term acknowledges no round.
   * Neither does a reply to InstallSnapshot, so a read that needs that follower waits until it has the snapshot, as a
   * write does.
   */
  readIndexRule: ['P130', '§6.4'],
  /**
   * A follower asks the leader for a confirmed read index, and answers once it has applied the log up to that index.
   */
  followerReadRule: ['P131', '§6.4'],
  /**
   * With `lease`, a leader answers reads without contacting the other servers. The lease runs from the start of the
   * last round that a majority acknowledged. It lasts for one election timeout, minus an allowance for clock drift, and
   * is suspended during a transfer. Leases are safe only if `stickiness` is on, the clocks stay within that allowance
   * and are not set back, and no election timer fires early.
   */
  leaseRule: ['P132', '§6.4.1, figure 6.3'],
  /**
   * With `monotonicReads`, a client sends the latest index that it has seen. A server that is behind catches up before
   * it answers.
   */
  monotonicReadRule: ['P133', '§6.4.1'],
  /**
   * With `local`, a server answers from its own state machine. Even a deposed leader does this, so the value can be
   * stale.
   */
  localRead: ['P134', '§6.4'],
} as const;
