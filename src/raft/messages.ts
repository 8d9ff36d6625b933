import type { TaggedUnion } from '#base/variants.ts';
import type { RequestTag } from './command.ts';
import type { Configuration, ServerId } from './configuration.ts';
import type { SnapshotPart } from './extensions/state.ts';
import type { EntryRange } from './log.ts';

/** Every message names a term. It is the sender's own, unless the message says otherwise. */
export type Message = TaggedUnion<'type', Messages> & { readonly term: number };
type MessageOf<T extends Message['type']> = Extract<Message, { readonly type: T }>;

interface Messages {
  /** Figure 3.1. `byTransfer`: the leader told the candidate to start this election. */
  RequestVoteRequest: { candidateId: ServerId; lastLogIndex: number; lastLogTerm: number; byTransfer: boolean };
  /** Figure 3.1. */
  RequestVoteResponse: { voteGranted: boolean };
  /** Would you vote for me in `term`? It is the term after the asker's own, and nobody is in it yet. */
  PreVoteRequest: { candidateId: ServerId; lastLogIndex: number; lastLogTerm: number };
  /** A grant repeats the term of the request. A refusal names the term of its sender. */
  PreVoteResponse: { voteGranted: boolean };
  /** Figure 3.1. A heartbeat has no entries. */
  AppendEntriesRequest: {
    leaderId: ServerId;
    prevLogIndex: number;
    prevLogTerm: number;
    entries: EntryRange;
    leaderCommit: number;
    /** The leader's round. Absent if no reads need rounds. */
    round?: number | undefined;
  };
  /** On success `matchIndex` is prevLogIndex plus the number of entries, otherwise 0. */
  AppendEntriesResponse: {
    success: boolean;
    matchIndex: number;
    /** The prevLogIndex of the request. By it the leader recognizes an old rejection. */
    prevLogIndex: number;
    conflict: ConflictHint | null;
    /** The round of the request, echoed back unless the request is of an older term. */
    round?: number | undefined;
    /** The sender's disk was emptied: what it acknowledged before is gone. */
    logLost?: true | undefined;
  };
  /** A follower asks for the readIndex of a read. `lease`: the leader may answer by its lease. */
  ReadIndexRequest: { read: RequestTag; lease: boolean };
  /** `readIndex` is null if the sender is not the leader. */
  ReadIndexResponse: { read: RequestTag; readIndex: number | null };
  /** A chunk of a snapshot (figure 5.3), from `offset` on. Only the first chunk has `lastConfig`. */
  InstallSnapshotRequest: {
    leaderId: ServerId;
    lastIndex: number;
    lastTerm: number;
    lastConfig: Configuration | null;
    offset: number;
    data: SnapshotPart;
    done: boolean;
  };
  /** Says which chunk of which snapshot it answers, so that the leader recognizes an old response. */
  InstallSnapshotResponse: {
    lastIndex: number;
    /** The offset of the chunk. */
    offset: number;
    /** How much of the snapshot the follower has: the offset that it needs next. */
    received: number;
    /** lastIndex if the follower has everything that the snapshot covers, otherwise 0. */
    matchIndex: number;
  };
  /** The leader tells the target of a transfer to start an election, unless it has appended entries after `lastLogIndex`. */
  TimeoutNowRequest: { leaderId: ServerId; lastLogIndex: number };
}

/** Where the follower's log differs. `term` is null if the log is too short. */
export interface ConflictHint {
  readonly term: number | null;
  /** The first index of `term` in the follower's log, or the index after its last entry. */
  readonly index: number;
}

export type RequestVoteRequest = MessageOf<'RequestVoteRequest'>;
export type RequestVoteResponse = MessageOf<'RequestVoteResponse'>;
export type PreVoteRequest = MessageOf<'PreVoteRequest'>;
export type PreVoteResponse = MessageOf<'PreVoteResponse'>;
export type AppendEntriesRequest = MessageOf<'AppendEntriesRequest'>;
export type AppendEntriesResponse = MessageOf<'AppendEntriesResponse'>;
export type ReadIndexRequest = MessageOf<'ReadIndexRequest'>;
export type ReadIndexResponse = MessageOf<'ReadIndexResponse'>;
export type InstallSnapshotRequest = MessageOf<'InstallSnapshotRequest'>;
export type InstallSnapshotResponse = MessageOf<'InstallSnapshotResponse'>;
export type TimeoutNowRequest = MessageOf<'TimeoutNowRequest'>;
