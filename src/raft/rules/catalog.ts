import { EXTENSION_RULES } from './catalog-extensions.ts';

/**
 * The rules of basic Raft by name: what each asks for, the code that traces publish, and where it is written. § and
 * figure are those of Ongaro's dissertation. The manual's table of rules is made from here and from
 * catalog-extensions.ts.
 */
const BASIC_RULES = {
  // State and disk
  /**
   * A server keeps its current term, its vote and its log on disk. After a restart it has only these and its snapshot,
   * if any.
   */
  persistentState: ['P1', 'figure 3.1, §3.8'],
  /**
   * A server starts for the first time as a follower in term 0, without a vote and with an empty log. The first entry
   * gets index 1.
   */
  initialState: ['P2', 'figure 3.1, §3.4'],
  /**
   * The commit index, the last applied index and the state machine are in memory only. A server rebuilds all three
   * after a restart.
   */
  volatileState: ['P3', '§3.8, errata'],
  /**
   * A new leader does not know the followers' logs yet: it sets nextIndex to the index after its own last entry, and
   * matchIndex to 0.
   */
  newLeaderState: ['P4', 'figure 3.1'],
  /**
   * A message that depends on a disk write is sent only when the write is durable, and unless a switch says otherwise,
   * so is every later message. Otherwise a crash could erase the state that the message reported.
   */
  writeBeforeReply: ['P5', 'figure 3.1, §3.8'],
  /**
   * A disk write takes time, and a few writes take much longer than most. Writes complete in the order in which they
   * began. A reply that depends on a write needs at least two one-way latencies and one write.
   */
  diskLatency: ['P6', '§3.9, §10.2'],
  /**
   * With `parallelLeaderWrite`, a leader sends new entries while it is still writing them to its own disk. Its own copy
   * counts only once it is durable, but copies on followers can form a majority without it.
   */
  parallelLeaderWrite: ['P7', '§10.2.1, figure 10.2'],
  /**
   * With `heartbeatsPassDisk`, a leader keeps sending heartbeats while it writes. It therefore remains leader even if
   * its disk is slow or hangs. Such a heartbeat can repeat a chunk of a snapshot or entries that are on disk, but
   * carries none that are still being written.
   */
  heartbeatWhileWriting: ['P135', 'hashicorp/raft'],
  /**
   * With `groupCommit`, entries that queue up while the disk is busy are written together. A burst of commands then
   * needs only a few writes. A new term or vote is still written separately.
   */
  groupCommit: ['P137', '§10.2.2'],
  /**
   * A candidate counts its own vote only when the vote is durable, and does not lead before then. With
   * `overlapVoteWrite` it asks the other servers in the meantime, unless it is the target of a transfer in a cluster with
   * leases.
   */
  durableOwnVote: ['P8', '§9.3, etcd'],
  /**
   * If entries are replaced while they are being written, that write does not make the replacements durable, even if
   * they are identical.
   */
  completedWriteRule: ['P9', 'etcd'],
  /**
   * A server that lost its disk has forgotten its term, its vote and its entries. If it comes back under its old name,
   * safety rules can be violated.
   */
  wipedDisk: ['P10', '§3.8'],
  /**
   * With `catchUpBeforeVote`, a server that loses its disk while the switch is on tells the leader that its log is
   * gone. It does not vote, even for itself, until it has all of a leader's committed entries, including one from
   * that leader's own term: before that, a leader may not know what is committed. It can then vote from the next term
   * onwards. This is still unsafe: the server has also forgotten its term, so it can help a deposed leader commit. The
   * safe way is to rejoin under a new identity.
   */
  emptiedServerRule: ['P136', 'Raftlight; departs from dissertation §3.8'],

  // Terms
  /**
   * Every message between servers carries its sender's term, except in PreVote. A server's term never decreases, even
   * across restarts.
   */
  termInEveryMessage: ['P11', '§3.3'],
  /**
   * A server that sees a newer term adopts it before doing anything else. It becomes a follower, clears its vote and
   * forgets the leader. There are exceptions for `preVote` and `stickiness`.
   */
  newerTermRule: ['P12', 'figure 3.1, TLA+'],
  /** A server rejects a request from an older term and replies with its own term. The request changes nothing. */
  staleRequestRule: ['P13', '§3.3'],
  /** A server ignores replies from an older term, and replies to requests that it sent in a previous role. */
  staleResponseRule: ['P14', 'TLA+'],
  /** A term can end without a leader, and a server can skip terms. */
  termWithoutLeader: ['P15', 'figure 3.4'],
  /** A candidate that receives a message from the leader of its own term becomes a follower of that leader. */
  currentLeaderRule: ['P16', '§3.4'],

  // Election
  /**
   * A server resets its election timer when it hears from the current leader, grants a vote, starts an election or
   * pre-vote, or steps down as leader. Refusing a vote does not reset the timer. When the timer expires, any voter
   * other than the leader starts an election.
   */
  electionTimeoutRule: ['P17', 'figure 3.1, §9.5'],
  /**
   * A server picks each election timeout at random from the whole range, so two servers rarely time out together twice
   * in a row.
   */
  randomTimeouts: ['P18', '§3.4'],
  /**
   * To start an election, a server increments its term, votes for itself, draws a new timeout and sends a vote request
   * to every other voter.
   */
  startElection: ['P19', 'figure 3.1'],
  /**
   * A vote request contains the index and the term of the candidate's last entry. After compaction the last entry can
   * be the end of the snapshot.
   */
  lastEntryInVoteRequest: ['P20', 'figure 3.1'],
  /**
   * A server votes for a candidate in its current term if it has not voted for anyone else and the candidate's log is
   * at least as up to date as its own. The log with the later last term is more up to date. If the last terms are
   * equal, the longer log is.
   */
  voteRule: ['P21', '§3.6.1, TLA+'],
  /**
   * A server votes only for the first eligible candidate in each term. If the same candidate asks again, it can get the
   * vote again.
   */
  oneVotePerTerm: ['P22', 'figure 3.1'],
  /**
   * A candidate becomes leader when a majority of all voters has voted for it. Each voter counts once, even if its
   * refusal of an earlier request arrived first.
   */
  electionRule: ['P23', '§3.4'],
  /**
   * Until the election ends, a candidate resends its vote request in each heartbeat interval to voters that have not
   * replied.
   */
  repeatVoteRequests: ['P24', '§3.3, §3.4'],
  /** If no candidate gets a majority, each waits for its election timeout and starts an election in the next term. */
  splitVote: ['P25', '§3.4, §9.2'],
  /**
   * A new leader immediately sends AppendEntries to every server, which makes the other candidates in its term step
   * down. With `noOpOnElection`, it first appends an empty entry, which lets it commit entries from earlier terms.
   */
  newLeaderHeartbeat: ['P26', '§6.4, figure 6.1'],
  /** A server that is the only voter elects itself and commits alone. A leader never starts an election. */
  singleServerCluster: ['P27', 'etcd'],
  /**
   * A server recognises the leader when it receives AppendEntries or InstallSnapshot in the current term. It forgets
   * the leader when its term changes or it starts an election.
   */
  knownLeader: ['P28', '§6.2'],

  // AppendEntries at the follower
  /**
   * A successful reply reports how far the follower's log is known to match. This is the last index covered by the
   * request, even if the follower's log is longer.
   */
  appendResponse: ['P29', 'figure 3.1, TLA+'],
  /** A follower rejects AppendEntries from an older term. */
  staleAppendRequest: ['P30', 'figure 3.1'],
  /**
   * A follower accepts entries only if its log contains the preceding entry with the same term. Entries that start at
   * index 1 always pass this check. A rejected request still counts as contact with the leader.
   */
  logMatchingCheck: ['P31', '§3.5'],
  /** The last entry of a snapshot is checked like any other entry. Everything before it is committed, so it matches. */
  snapshotMatchesLog: ['P32', 'chapter 5'],
  /**
   * A follower removes an entry only if the leader sends one with the same index and a different term. It then removes
   * all the following entries too.
   */
  conflictRule: ['P33', 'figure 3.1'],
  /** A server never removes a committed entry. */
  committedEntriesStay: ['P34', 'etcd'],
  /**
   * A follower commits up to leaderCommit, but not beyond the last entry that the request covers. Its commit index
   * never decreases unless it restarts.
   */
  followerCommitRule: ['P35', 'figure 3.1'],
  /** When a follower removes entries, it uses the latest configuration that is left in its log. */
  configurationAfterTruncation: ['P36', '§4.1'],
  /**
   * A heartbeat is an AppendEntries request with no entries. It carries leaderCommit, and the follower checks it like
   * any other request.
   */
  heartbeat: ['P37', '§3.4, §3.5'],
  /** Requests can be lost, duplicated, delayed or reordered without causing harm. */
  unreliableNetwork: ['P38', '§3.3, TLA+'],

  // Replication at the leader
  /**
   * A leader appends a client's command, sends it to all followers, and answers the client when the command has been
   * applied.
   */
  newCommand: ['P39', '§3.5'],
  /** A leader only appends to its own log. It never removes or replaces an entry. */
  leaderAppendOnly: ['P40', 'figure 3.2'],
  /** An AppendEntries request carries up to `maxEntriesPerAppend` entries, starting at nextIndex. */
  entriesPerRequest: ['P41', '§3.5, §10.2.2'],
  /**
   * A successful reply advances matchIndex and nextIndex to reflect the entries that it acknowledges. It never lowers
   * them.
   */
  matchIndexRule: ['P42', 'figure 3.1, TLA+'],
  /**
   * A rejection lowers nextIndex only if the rejected request was sent for the current nextIndex. The new value always
   * stays above matchIndex.
   */
  rejectionRule: ['P43', '§3.5, etcd'],
  /**
   * With `conflictHint`, a rejection includes the term of the conflicting entry and the first index of that term. This
   * lets the leader skip the whole term.
   */
  conflictHint: ['P44', '§3.5, 6.824'],
  /**
   * A leader retries a request with each heartbeat until the follower replies. This does not hold up the other
   * followers.
   */
  repeatAppendRequests: ['P45', '§3.5'],
  /**
   * A leader sends something to every follower in each heartbeat interval, which should be well below the shortest
   * election timeout.
   */
  heartbeatInterval: ['P46', '§3.4, chapter 9'],
  /**
   * With `pipelining`, a leader that knows where a follower's log ends sends further entries without waiting for
   * replies. If the follower rejects something that it has not yet acknowledged, the leader goes back to that point.
   */
  pipelineRollbackRule: ['P47', '§10.2.2, etcd'],
  /**
   * Without `pipelining`, or until it knows where a follower's log ends, a leader sends one request with entries at a
   * time. Otherwise it waits for at most `maxInFlight` requests. After a rejection it stops waiting for those that it
   * has sent, so the network can hold more, especially if it reorders messages.
   */
  pipelineWindowRule: ['P48', 'etcd'],

  // Commitment
  /**
   * A leader commits the highest index that a majority stores, provided that the entry is from its current term. All
   * entries before it are then committed, too.
   */
  commitRule: ['P49', '§3.6.2'],
  /**
   * A leader never commits an entry from an older term by counting its copies. Such an entry is committed indirectly,
   * when a later entry from the current term is committed.
   */
  olderTermEntries: ['P50', '§3.6.2'],
  /** A leader counts its own copy of an entry only if it is a voter and the entry is on its disk. */
  leaderCountsAsVoter: ['P51', '§4.2.2'],
  /** Followers learn the new commit index from the leader's next request. */
  commitReachesFollowers: ['P52', '§3.5'],
  /** A server applies each entry once, in log order. */
  applyInOrder: ['P53', 'figure 3.1'],
  /** If all servers restart, the commit index is unknown until the new leader commits an entry from its own term. */
  commitAfterRestart: ['P54', '§3.8'],
} as const;

/** The code and source of every rule, by name. The two catalogs describe what each rule requires. */
const RULES = { ...BASIC_RULES, ...EXTENSION_RULES };

export type RuleName = keyof typeof RULES;

export const RULE_NAMES = Object.keys(RULES) as readonly RuleName[];

/** Returns the stable short code that identifies a rule in traces and queries. */
export function getRuleCode(rule: RuleName): string {
  return RULES[rule][0];
}

/** Returns all citations for a rule. Names the dissertation, because readers would take a bare § for the paper. */
export function getRuleSources(rule: RuleName): string {
  const others = RULES[rule][1].replace(/^(?=§|figure|chapter|appendix|errata)/, 'dissertation ');
  const paper = PAPER_SECTIONS[rule];
  return paper === undefined ? others : `${paper}; ${others}`;
}

/** Where the Raft paper (extended version) states a rule. Most readers know it better than the dissertation. */
const PAPER_SECTIONS: { readonly [R in RuleName]?: string } = {
  termInEveryMessage: '§5.1',
  termWithoutLeader: '§5.1',
  newerTermRule: '§5.1',
  staleRequestRule: '§5.1',
  leaderOnlyRule: '§5.1',
  initialState: '§5.2',
  electionTimeoutRule: '§5.2',
  startElection: '§5.2',
  randomTimeouts: '§5.2',
  voteRule: '§5.2, §5.4.1',
  oneVotePerTerm: '§5.2',
  lastEntryInVoteRequest: '§5.4.1',
  splitVote: '§5.2',
  heartbeat: '§5.2',
  electionRule: '§5.2',
  currentLeaderRule: '§5.2',
  newCommand: '§5.3',
  logMatchingCheck: '§5.3',
  conflictRule: '§5.3',
  followerCommitRule: '§5.3',
  matchIndexRule: '§5.3',
  rejectionRule: '§5.3',
  conflictHint: '§5.3',
  repeatAppendRequests: '§5.3',
  leaderAppendOnly: '§5.3',
  commitReachesFollowers: '§5.3',
  applyInOrder: '§5.3',
  commitRule: '§5.3, §5.4.2',
  olderTermEntries: '§5.4.2',
  crashAndRestart: '§5.5',
  crashedFollower: '§5.5',
  repeatedRequest: '§5.5',
  heartbeatInterval: '§5.6',
  latestConfiguration: '§6',
  jointConsensus: '§6',
  finishJointChange: '§6',
  overlappingMajorities: '§6',
  learners: '§6',
  disruptiveServers: '§6',
  removedLeaderRule: '§6',
  stickinessRule: '§6',
  snapshotRule: '§7',
  snapshotConfiguration: '§7',
  snapshotBeforeDiscard: '§7',
  snapshotAsPreviousEntry: '§7',
  snapshotChunkRule: '§7',
  snapshotNeededRule: '§7',
  installSnapshot: '§7',
  retainedEntriesRule: '§7',
  clientRetry: '§8',
  commandRunsTwice: '§8',
  readIndexRule: '§8',
};

/** Returns the citation that is shown next to a rule's title: the paper or, if that has nothing, its first source. */
export function getPrimaryRuleSource(rule: RuleName): string {
  return PAPER_SECTIONS[rule] ?? getRuleSources(rule).replace(/[,;].*/, '');
}

/** Returns the rule with this name or code, or null if there is none. */
export function findRuleByNameOrCode(word: string): RuleName | null {
  return RULE_NAMES.find((rule) => rule === word || getRuleCode(rule) === word) ?? null;
}
