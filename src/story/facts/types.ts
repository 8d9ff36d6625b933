import type { TaggedUnion } from '#base/variants.ts';
import type { Fact, FinishedOperation, WireMessage } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Operation, Order } from '#raft/command.ts';
import type { Configuration } from '#raft/configuration.ts';
import type { Role } from '#raft/server.ts';
import type { Objection } from '../reasons.ts';
import type { EntrySpan, FactOf, SenderChange, StoryStep } from '../story-step.ts';

/** What a story can say. Unless a comment names another subject, a statement is about the host that takes the step. */
export type Statement = TaggedUnion<
  'kind',
  FaultStatements & ElectionStatements & LogStatements & MessageStatements & ClientStatements & DetailStatements
>;

export type StatementOf<Kind extends Statement['kind']> = Extract<Statement, { readonly kind: Kind }>;

/** When a statement became true, and of whom. */
export interface Occurrence {
  /** In ascending order. There are several if several hosts do the same. */
  readonly steps: readonly [StoryStep, ...StoryStep[]];
  readonly hosts: readonly Address[];
}

export type StoryFact = Statement & Occurrence;

interface FaultStatements {
  hostFault: { type: 'Crashed' | 'Restarted' | 'Paused' | 'Resumed' | 'Joined' | 'DiskWiped' };
  codeFails: { event: FactOf<'CodeFailed'> };
  unwritten: { entries: EntrySpan };
  /** A process of a small protocol loses data in a crash, or misses a payment. The `value` of a queue is its length. */
  losesData: { what: 'keys' | 'balance' | 'queue' | 'x' | 'payment'; value: string };
  partition: { groups: readonly (readonly Address[])[] };
  healed: object;
  links: {
    change: 'cut' | 'cutOff' | 'cutOneWay' | 'restored' | 'restoredOneWay';
    from: Address;
    others: readonly Address[];
  };
  linksChanged: { count: number };
  /** All connections between a server and the other servers have become slow, or have their usual latency again. */
  linkSpeed: { server: Address; speed: 'slow' | 'usual' };
  edited: { edits: readonly FactOf<'EditedByHand'>['edit'][] };
  /** An event of the trace that the story tells in the trace's words. */
  event: { event: Fact };
}

interface ElectionStatements {
  toldToTakeOver: { leader: Address };
  campaigns: { term: number; isPreVote: boolean };
  votes: { candidate: Address; isPreVote: boolean; isRepeated: boolean };
  refuses: { candidate: Address; isPreVote: boolean; isIgnored: boolean; objection: Objection | null };
  /** The candidate has all the votes that it can reach. */
  tooFewVotes: { votes: number; needed: number };
  splitVote: { term: number; needed: number };
  /** Rivals compete for a term whose winner has crashed or stepped down. */
  alreadyWon: { term: number; winner: Address };
  decidingVote: { voter: Address };
  /** `outranked` are voters whose logs are at least as long as the winner's, but end before its `lastTerm`. */
  wins: { term: number; lastTerm: number; outranked: readonly Address[] };
  /** An `outsider` is a candidate with a newer term that is not in the leader's configuration. */
  stepsDown: {
    cause: 'newerTerm' | 'outsider' | 'noQuorum' | 'removed' | 'other';
    term: number;
    sender: Address | null;
  };
  /** Edited code makes a server candidate or leader of a term, without starting or winning an election. */
  takesRole: { role: Role; term: number };
  /** `refuser` is the server whose refusal carried the new term. */
  follows: { leader: Address | null; term: number; wasCandidate: boolean; refuser: Address | null };
}

export interface CopyCount {
  readonly stored: number;
  readonly voters: number;
}

interface LogStatements {
  /** With `isRepeat`, a leader has appended the same request before. */
  appends: { entries: EntrySpan; isElectionNoOp: boolean; isRepeat: boolean };
  stores: { leader: Address; entries: EntrySpan; senderChange: SenderChange | null };
  erases: {
    entries: EntrySpan;
    replacement: { readonly leader: Address; readonly entries: EntrySpan } | null;
    /** Set if installing a leader's snapshot has erased the entries. The fact then tells that installation too. */
    snapshot: { readonly leader: Address; readonly index: number } | null;
    senderChange: SenderChange | null;
    /** False also where it cannot be known. */
    wasUncommitted: boolean;
  };
  /** The last copy of a command is erased while its client still waits for the answer. */
  leavesClientWaiting: { client: Address; operations: readonly Operation[] };
  /** A follower acknowledges entries that it already has. With `isRetry`, the leader asks again within the row. */
  acknowledgesCopy: { leader: Address; entries: EntrySpan; isRetry: boolean };
  /** `inherited` are entries of older terms that are committed by the leader's own `entries`. */
  commits: {
    entries: EntrySpan;
    inherited: EntrySpan | null;
    wasInheritedCommitted: boolean;
    count: CopyCount | null;
    /** The followers that complete the majority, if the copies that the row tells are too few for one. */
    earlierHolders?: readonly Address[];
    /** The followers whose copies the row tells and the commit counts. The other replies are still under way. */
    newHolders?: readonly Address[];
  };
  /** A majority stores the entry, and the leader leaves its commitIndex below it. */
  withholdsCommit: { entries: EntrySpan; stored: number; term: number; cause: 'oldTerm' | 'cannotKnow' | 'rule' };
  /**
   * Every server that the leader can reach has acknowledged the entry. `count` is the leader's, and `holders` is the
   * number of voters that really have it. With `olderTerm`, no number of copies would let this leader commit it.
   */
  tooFewCopies: { entries: EntrySpan; count: CopyCount; holders: number; olderTerm: number | null };
  rejects: { leader: Address; message: WireMessage; entries: EntrySpan | null; objection: Objection | null };
  /** Stands for rejections that name different mismatches. */
  mismatches: { leader: Address };
  receivesSnapshot: { leader: Address };
  /** The snapshot erases no entry. Otherwise the statement is `erases`. */
  installs: { leader: Address; index: number };
  takesSnapshot: { index: number };
  discards: { index: number };
  restoresConfiguration: { configuration: Configuration };
}

export type DeliveryKind =
  'punctual' | 'late' | 'repeated' | 'queued' | 'resent' | 'afterWin' | 'earlier' | SenderChange;

/** The statements about messages. Their subject is the receiver. */
interface MessageStatements {
  receives: { from: Address; message: WireMessage; manner: DeliveryKind };
  /** With `isOneOfSeveral`, the message is a client's request in a row that tells other commands too. */
  lost: { from: Address; message: WireMessage; isReceiverDown: boolean; isOneOfSeveral?: boolean };
  /** About the reply's sender. */
  replyLost: { to: Address };
  delayed: { from: Address; message: WireMessage };
  duplicated: { from: Address; message: WireMessage };
  shortened: { from: Address; entries: EntrySpan | null };
  snapshotCovers: { index: number };
  keeps: { entries: EntrySpan };
  alreadyStores: { entries: EntrySpan };
  countsReply: object;
  unaffected: { cause: 'alreadyCounted' | 'oldTerm' | 'electionOver' | 'other' };
}

interface ClientStatements {
  sends: { server: Address; operations: readonly Operation[]; isRetry: boolean };
  cannotSend: { client: Address; operations: readonly Operation[]; cause: 'noLeader' | 'noSession' };
  noLeaderForOrder: { order: Order };
  receivesCommand: { client: Address; operations: readonly Operation[] };
  asksForSession: { client: Address; server: Address; isRenewal: boolean };
  turnsAway: { status: 'redirect' | 'refused' | 'transferring'; leader: Address | null };
  askedForReadIndex: { follower: Address };
  confirmsLeader: { leader: Address };
  /** A round of heartbeats has confirmed the leader, by the step in which a read is served. */
  roundConfirmed: { leader: Address; round: number; followers: readonly Address[] };
  /** A `forwarded` read is served by a follower, with a readIndex from its leader. */
  servesRead: { method: 'readIndex' | 'lease' | 'local' | 'forwarded' };
  answers: { client: Address };
  /** `result` is null unless it is news: that of a read, an addition or a failed command. */
  finishes: Pick<FinishedOperation, 'outcome' | 'reason' | 'result'> & {
    operations: readonly Operation[];
    isRead: boolean;
    /** When a read was sent, if it could be taken for another one. */
    sent?: Pick<StoryStep, 'atUs' | 'scriptLine'>;
  };
}

/** Changes that are routine under Raft, and may be the whole point where a step goes wrong. */
interface DetailStatements {
  losesInCrash: { entries: EntrySpan };
  acceptsHeartbeat: { leader: Address };
  forgetsVote: { term: number };
  movesCommitIndex: { before: number; index: number };
  acknowledges: { index: number };
  movesMatchIndex: { follower: Address; index: number };
  answersEarly: { client: Address; isSessionRequest: boolean };
}
