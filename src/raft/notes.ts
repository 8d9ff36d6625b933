import {
  addressField,
  booleanField,
  dataField,
  type FactsFromSchema,
  type FieldValue,
  nullableField,
  numberField,
  optionalField,
  textField,
} from '../base/variants.ts';
import type { DirectRead, Order, RequestTag } from './command.ts';
import type { ChangeStatus, Configuration, ServerId } from './configuration.ts';
import type { FlowState } from './extensions/state.ts';
import type { Entry } from './log.ts';
import type { Decision } from './rules.ts';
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
const configuration = dataField<Configuration>();
const tag = dataField<RequestTag>();
const mode = textField<DirectRead>('readIndex', 'lease', 'local');
const role = textField<Role>('follower', 'pre-candidate', 'candidate', 'leader');

/** The trace events of a Raft server, named in the past tense, each with the rule's decision if there was one. */
export const RAFT_NOTES = {
  // Elections
  TermChanged: { from: numberField, to: numberField, decision: optionalField(decision) },
  /** `edge`: which arrow of figure 3.3 of the dissertation this is. */
  RoleChanged: { from: role, to: role, term: numberField, edge, decision: optionalField(decision) },
  /** A server answers a vote request. */
  VoteDecided: { candidate: addressField, granted: booleanField, decision },
  /** A candidate counts an answer. */
  VoteCounted: { voter: addressField, granted: booleanField, votes: numberField, needed: numberField, decision },
  /** A server answers a pre-vote request. */
  PreVoteDecided: { candidate: addressField, granted: booleanField, decision },
  /** A pre-candidate counts an answer. */
  PreVoteCounted: { voter: addressField, granted: booleanField, votes: numberField, needed: numberField, decision },
  /** A server in contact with its leader drops a vote request. */
  CandidateIgnored: { candidate: addressField, decision },
  /** A server whose disk was emptied refuses to vote. */
  VoteWithheld: { candidate: addressField, decision },
  /** A server whose disk was emptied has everything again that the leader has committed. */
  LogRegained: { leader: addressField, lastIndex: numberField },
  /** A leader learns that a follower's disk was emptied. `matchIndex`: what it took the follower to have. */
  FollowerLostLog: { follower: addressField, matchIndex: numberField },
  StaleRequestRefused: { from: addressField, decision },
  StaleResponseIgnored: { from: addressField, decision },

  // A server's log
  /** A follower compares the entry before those that the leader sent. */
  ConsistencyChecked: { leader: addressField, matched: booleanField, decision },
  /** A server learns who leads its term. */
  LeaderHeard: { leader: addressField, term: numberField },
  /** `removed`: the entries that a follower removes from its log. */
  LogTruncated: { fromIndex: numberField, removed: dataField<readonly Entry[]>(), decision },
  /** A disk write ended whose entries have been replaced in the meantime. */
  WriteSuperseded: { lastIndex: numberField, decision },
  /** The log is on disk up to this index. */
  EntriesDurable: { lastIndex: numberField, decision },
  EntriesAppended: { firstIndex: numberField, count: numberField },

  // Configurations
  /** A server uses the configuration of a new entry. */
  ConfigurationAdopted: { index: numberField, configuration },
  /** The entry of a configuration was removed, and the one before it is used again. */
  ConfigurationRestored: { index: numberField, configuration },
  /** New voters (`servers`) receive the log before they vote. */
  CatchUpStarted: { servers: dataField<readonly ServerId[]>(), endIndex: numberField },
  CatchUpRoundEnded: { round: numberField, tookUs: numberField, decision },
  /** `status`: OK, NOT_LEADER, TIMEOUT, RETRY, REFUSED or UNKNOWN. */
  ChangeAnswered: {
    status: textField<ChangeStatus>('OK', 'NOT_LEADER', 'TIMEOUT', 'RETRY', 'REFUSED', 'UNKNOWN'),
    leaderHint: nullableField(addressField),
    decision: optionalField(decision),
  },

  // Replication and commits
  CommitDecided: { from: numberField, to: numberField, decision },
  /** A leader learns that more of a follower's log matches. */
  MatchAdvanced: { follower: addressField, from: numberField, to: numberField, decision },
  /** An acknowledgement says nothing new. */
  MatchKept: { follower: addressField, from: numberField, to: numberField, decision },
  /** A leader sends entries, or will send them when what they depend on is durable. */
  BatchSent: { follower: addressField, firstIndex: numberField, count: numberField },
  NextIndexLowered: { follower: addressField, from: numberField, to: numberField, decision },
  /** The leader sends to this follower one request at a time (`probe`) or many (`replicate`). */
  FlowChanged: { follower: addressField, to: textField<FlowState>('probe', 'replicate', 'snapshot') },
  /** The leader waits for an answer before it sends more. */
  WindowFull: { follower: addressField, decision },
  StaleRejectionIgnored: { from: addressField, decision },

  // Snapshots
  /** A server begins to save a snapshot. */
  SnapshotDecided: { index: numberField, decision },
  /** The snapshot is on disk. `size`: items of the state machine. */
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
  /** `retained`: how many entries after the snapshot stay in the log. */
  SnapshotInstalled: { lastIndex: numberField, lastTerm: numberField, retained: numberField, decision },
  SnapshotIgnored: { leader: addressField, lastIndex: numberField, decision },

  // Commands and reads
  CommandRefused: { tag: nullableField(tag), leaderHint: nullableField(addressField), decision },
  /** A follower asks the leader for a confirmed index. */
  ReadForwarded: { tag, mode, leader: addressField },
  /** `round`: the first round of heartbeats that can confirm the read. */
  ReadStarted: { tag, round: numberField },
  /** A leader sends AppendEntries to confirm that it still leads. */
  RoundBegun: { round: numberField },
  RoundAnswered: { round: numberField, answers: numberField, needed: numberField, confirmed: booleanField },
  /** The waiting reads can be answered when this index is applied. */
  ReadIndexKnown: { readIndex: numberField },
  /** The client has seen more than this server has applied. */
  ReadWaits: { tag, decision },
  ReadIndexGiven: { to: addressField, tag, readIndex: numberField, decision: optionalField(decision) },
  /** `index`: what the server had applied. */
  ReadServed: { tag, mode, index: numberField, decision: optionalField(decision) },
  ReadRefused: { tag, leaderHint: nullableField(addressField), reason: textField('noLeader', 'leadershipLost') },
  /** `untilUs` is counted by the leader's clock. */
  LeaseGained: { round: numberField, untilUs: numberField },
  LeaseChecked: { tag, decision },
  OrderRefused: { order: dataField<Order>(), decision },
  /** A leader that searches its log finds that it has the command already. */
  CopyFound: { tag, index: numberField, decision },

  // Leadership transfer
  TransferStarted: { to: addressField, decision },
  TargetCaughtUp: { to: addressField, decision },
  /** `reason`: `timeout`, `replaced`, `ordered` or `targetRemoved`. */
  TransferAborted: { to: addressField, reason: textField('timeout', 'replaced', 'ordered', 'targetRemoved'), decision },
  /** The target leads this term. */
  TransferDone: { term: numberField },
  TimeoutNowIgnored: { from: addressField, decision },
};

export type Note = FactsFromSchema<typeof RAFT_NOTES>;
