import {
  addressField,
  booleanField,
  dataField,
  type FactsFromSchema,
  type FieldSchema,
  type FieldValue,
  nullableField,
  numberField,
  optionalField,
  textField,
} from '#base/variants.ts';
import type { DirectRead, Order, RequestTag } from './command.ts';
import type { ChangeStatus, Configuration, ServerId } from './configuration.ts';
import type { FlowState } from './extensions/state.ts';
import type { Entry } from './log.ts';
import type { Decision, RuleId } from './rules.ts';
import type { Role } from './server.ts';

/**
 * The transitions between roles (the arrows of figure 3.3). PreVote and leadership transfer add further reasons to
 * start an election.
 */
const edge = textField(
  'timesOut',
  'timesOutAgain',
  'winsPreVotes',
  'toldToStand',
  'wins',
  'discoversLeader',
  'discoversNewTerm',
  'stepsDown',
);
export type RoleTransition = FieldValue<typeof edge>;

const decision = dataField<Decision>();
/** The field of an event that only the rules `R` can decide. */
const decisionBy = <R extends RuleId>(): FieldSchema<Decision<R>> => dataField<Decision<R>>();
const configuration = dataField<Configuration>();
const tag = dataField<RequestTag>();
const mode = textField<DirectRead>('readIndex', 'lease', 'local');
const role = textField<Role>('follower', 'pre-candidate', 'candidate', 'leader');

/** The trace events of a Raft server, named in the past tense, each with the rule's decision if there was one. */
export const RAFT_NOTES = {
  // Elections
  TermChanged: { from: numberField, to: numberField, decision: optionalField(decision) },
  /** `edge` identifies the transition in Figure 3.3 of the dissertation. */
  RoleChanged: { from: role, to: role, term: numberField, edge, decision: optionalField(decision) },
  /** A server answers a vote request. */
  VoteDecided: { candidate: addressField, granted: booleanField, decision: decisionBy<'voteRule'>() },
  /** A candidate counts a reply. */
  VoteCounted: {
    voter: addressField,
    granted: booleanField,
    votes: numberField,
    needed: numberField,
    decision: decisionBy<'electionRule'>(),
  },
  /** A server answers a pre-vote request. */
  PreVoteDecided: { candidate: addressField, granted: booleanField, decision: decisionBy<'preVoteRule'>() },
  /** A pre-candidate counts a reply. */
  PreVoteCounted: {
    voter: addressField,
    granted: booleanField,
    votes: numberField,
    needed: numberField,
    decision: decisionBy<'preVoteMajorityRule'>(),
  },
  /** A server in contact with its leader drops a vote request. */
  CandidateIgnored: { candidate: addressField, decision: decisionBy<'stickinessRule'>() },
  /** A server whose disk was wiped refuses to vote. */
  VoteWithheld: { candidate: addressField, decision },
  /** A server whose disk was wiped has recovered all of the leader's committed entries. */
  LogRegained: { leader: addressField, lastIndex: numberField },
  /** A leader learns that a follower's disk was wiped. `matchIndex` is the value it had recorded for that follower. */
  FollowerLostLog: { follower: addressField, matchIndex: numberField },
  StaleRequestRefused: { from: addressField, decision: decisionBy<'staleRequestRule'>() },
  StaleResponseIgnored: { from: addressField, decision },

  // A server's log
  /** A follower checks prevLogIndex and prevLogTerm against its log. */
  ConsistencyChecked: { leader: addressField, matched: booleanField, decision: decisionBy<'logMatchingCheck'>() },
  /** A server learns who the current leader is. */
  LeaderHeard: { leader: addressField, term: numberField },
  /** A follower deletes the entries listed in `removed`. */
  LogTruncated: {
    fromIndex: numberField,
    removed: dataField<readonly Entry[]>(),
    decision: decisionBy<'conflictRule'>(),
  },
  /** A disk write has finished, but its entries have since been replaced. */
  WriteSuperseded: { lastIndex: numberField, decision },
  /** The log is on disk up to this index. */
  EntriesDurable: { lastIndex: numberField, decision },
  EntriesAppended: { firstIndex: numberField, count: numberField },

  // Configurations
  /** A server switches to the configuration in a new entry. */
  ConfigurationAdopted: { index: numberField, configuration },
  /** A configuration entry was removed, so the server reverts to the previous one. */
  ConfigurationRestored: { index: numberField, configuration },
  /** New voters (`servers`) receive the log before they vote. */
  CatchUpStarted: { servers: dataField<readonly ServerId[]>(), endIndex: numberField },
  CatchUpRoundEnded: { round: numberField, tookUs: numberField, decision: decisionBy<'catchUpRule'>() },
  /** The `status` is OK, NOT_LEADER, TIMEOUT, RETRY, REFUSED or UNKNOWN. */
  ChangeAnswered: {
    status: textField<ChangeStatus>('OK', 'NOT_LEADER', 'TIMEOUT', 'RETRY', 'REFUSED', 'UNKNOWN'),
    leaderHint: nullableField(addressField),
    decision: optionalField(decision),
  },

  // Replication and commits
  CommitDecided: { from: numberField, to: numberField, decision: decisionBy<'commitRule' | 'followerCommitRule'>() },
  /** A leader learns that more of a follower's log matches. */
  MatchAdvanced: { follower: addressField, from: numberField, to: numberField, decision },
  /** An acknowledgement leaves matchIndex unchanged. */
  MatchKept: { follower: addressField, from: numberField, to: numberField, decision },
  /** A leader sends entries, or queues them until the required disk write is durable. */
  BatchSent: { follower: addressField, firstIndex: numberField, count: numberField },
  NextIndexLowered: { follower: addressField, from: numberField, to: numberField, decision },
  /** The leader sends this follower one request at a time (`probe`) or many (`replicate`). */
  FlowChanged: { follower: addressField, to: textField<FlowState>('probe', 'replicate', 'snapshot') },
  /** The leader waits for an answer before it sends more. */
  WindowFull: { follower: addressField, decision },
  StaleRejectionIgnored: { from: addressField, decision: decisionBy<'rejectionRule' | 'pipelineRollbackRule'>() },

  // Snapshots
  /** A server begins to save a snapshot. */
  SnapshotDecided: { index: numberField, decision },
  /** The snapshot is on disk. `size` is the number of items in the state machine. */
  SnapshotTaken: { lastIndex: numberField, lastTerm: numberField, size: numberField },
  LogDiscarded: { toIndex: numberField, count: numberField },
  SnapshotSendingStarted: { follower: addressField, lastIndex: numberField, decision },
  SnapshotChunkReceived: {
    leader: addressField,
    lastIndex: numberField,
    received: numberField,
    size: numberField,
    decision,
  },
  /** The leader learns how much of the snapshot has arrived. */
  SnapshotChunkAnswered: { follower: addressField, received: numberField, size: numberField },
  PartialSnapshotDropped: { lastIndex: numberField, received: numberField },
  /** `retained` is the number of log entries kept after the snapshot. */
  SnapshotInstalled: { lastIndex: numberField, lastTerm: numberField, retained: numberField, decision },
  SnapshotIgnored: { leader: addressField, lastIndex: numberField, decision },

  // Commands and reads
  CommandRefused: { tag: nullableField(tag), leaderHint: nullableField(addressField), decision },
  /** A follower asks the leader for a confirmed index. */
  ReadForwarded: { tag, mode, leader: addressField },
  /** `round` is the first round of heartbeats that can confirm the read. */
  ReadStarted: { tag, round: numberField },
  /** A leader sends AppendEntries to confirm that it is still the leader. */
  RoundBegun: { round: numberField },
  RoundAnswered: { round: numberField, answers: numberField, needed: numberField, confirmed: booleanField },
  /** The waiting reads can be answered when this index is applied. */
  ReadIndexKnown: { readIndex: numberField },
  /** The client has seen more than this server has applied. */
  ReadWaits: { tag, decision },
  ReadIndexGiven: { to: addressField, tag, readIndex: numberField, decision: optionalField(decision) },
  /** `index` is the last index that the server had applied. */
  ReadServed: { tag, mode, index: numberField, decision: optionalField(decision) },
  ReadRefused: { tag, leaderHint: nullableField(addressField), reason: textField('noLeader', 'leadershipLost') },
  /** `untilUs` is measured by the leader's clock. */
  LeaseGained: { round: numberField, untilUs: numberField },
  LeaseChecked: { tag, decision },
  OrderRefused: { order: dataField<Order>(), decision },
  /** A leader finds that the command is already in its log. */
  CopyFound: { tag, index: numberField, decision },

  // Leadership transfer
  TransferStarted: { to: addressField, decision },
  TargetCaughtUp: { to: addressField, decision },
  /** The `reason` is `timeout`, `replaced`, `ordered` or `targetRemoved`. */
  TransferAborted: { to: addressField, reason: textField('timeout', 'replaced', 'ordered', 'targetRemoved'), decision },
  /** The target has become the leader of this term. */
  TransferDone: { term: numberField },
  TimeoutNowIgnored: { from: addressField, decision },
};

export type Note = FactsFromSchema<typeof RAFT_NOTES>;
