import { List } from '#base/list.ts';
import type { Command, DirectRead, RequestTag } from '../command.ts';
import type { Configuration, ServerId } from '../configuration.ts';

/** What the extensions of Raft add to the state of a server (server.ts). */

// Snapshots

/** The state machine at one moment. Raft never looks inside, it only knows how many items there are. */
export interface SnapshotData {
  readonly size: number;
  readonly contents: unknown;
}

/** The state machine after the entry (lastIndex, lastTerm). Immutable. */
export interface Snapshot {
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The configuration at lastIndex. */
  readonly configuration: Configuration;
  readonly data: SnapshotData;
}

/** `count` items of a snapshot from `offset` on. */
export interface SnapshotPart {
  readonly data: SnapshotData;
  readonly offset: number;
  readonly count: number;
}

/** The first `received` items of a snapshot that is still arriving. */
export interface PartialSnapshot {
  readonly leaderId: ServerId;
  readonly snapshot: Snapshot;
  readonly received: number;
}

/** A snapshot on its way to a follower. Everything before `offset` has arrived. */
export interface SnapshotTransfer {
  readonly snapshot: Snapshot;
  readonly offset: number;
}

export const NO_SNAPSHOT_TRANSFERS: readonly (SnapshotTransfer | null)[] = [];

// Pipelining

/**
 * How a leader sends to a follower. While it looks for the end of the follower's log (`probe`), it sends one request at a
 * time. Once it has found it (`replicate`), several requests may be on the way. `snapshot`: it sends a snapshot.
 */
export type FlowState = 'probe' | 'replicate' | 'snapshot';

/** By server id: the last index of each request with entries that is on the way. Null without a pipeline. */
export type InFlight = readonly (readonly number[] | null)[];

export const NO_PIPELINE: InFlight = [];

/** What a leader has in flight to each follower, by server id. */
interface Sending {
  readonly installing: readonly (SnapshotTransfer | null)[];
  readonly inFlight: InFlight;
}

/** How the leader sends to a follower. */
export function flowOf({ installing, inFlight }: Sending, follower: ServerId): FlowState {
  if ((installing[follower] ?? null) !== null) return 'snapshot';
  return (inFlight[follower] ?? null) === null ? 'probe' : 'replicate';
}

// Disks

/**
 * In which terms a server may vote: `always` in every term, `onceCaughtUp` in none until it has caught up with a leader.
 * Only a server whose disk was emptied is not free to vote, because it may have voted before (§3.8).
 */
export type MayVote = 'always' | 'onceCaughtUp' | { readonly afterTerm: number };

/**
 * Converts `MayVote` to the form used in traces, hashes and links: the term after which the server may vote, or null
 * for `onceCaughtUp`.
 */
export function mayVoteToTerm(mayVote: MayVote): number | null {
  if (typeof mayVote === 'object') return mayVote.afterTerm;
  return mayVote === 'always' ? 0 : null;
}

/** Entries from `fromIndex` on were replaced in `term`. */
export interface SupersededEntries {
  readonly fromIndex: number;
  readonly term: number;
}

// Reads without an entry in the log

/** Who is waiting for a read: a client, or a follower that has asked its leader for a readIndex. */
export type ReadAsker =
  | {
      readonly type: 'client';
      readonly command: Command;
      /** The highest index that the client has seen. A server that has applied less has to wait. */
      readonly minIndex: number;
    }
  | { readonly type: 'server'; readonly id: ServerId };

/** A read that cannot be answered yet. */
export interface WaitingRead {
  readonly asker: ReadAsker;
  /** The client's request. */
  readonly tag: RequestTag;
  readonly mode: DirectRead;
  /** The leader that confirms the read, and its term. It can be the server itself. */
  readonly leader: ServerId;
  readonly term: number;
  /** The index that must be applied before the read is answered. Null until the leader has determined it. */
  readonly readIndex: number | null;
  /** The round that a majority has to answer. 0 if none is needed. */
  readonly round: number;
  /** The server may answer as soon as it has applied the entry at readIndex. */
  readonly confirmed: boolean;
}

/**
 * The leader numbers its rounds of AppendEntries. If a majority answers a round, the leader still led when the round began.
 * At most one round is open. Reads that come meanwhile share the next one. Without such reads there are no rounds.
 */
export interface Rounds {
  /** How many rounds it has begun in its term. Every AppendEntries names the last one, and the response repeats it. */
  readonly started: number;
  /** When the latest round began, on the leader's own clock. */
  readonly startedUs: number;
  /** The latest round that a majority has answered. */
  readonly confirmed: number;
  /** By server id: the last round that the server has answered. */
  readonly answered: readonly number[];
  /**
   * The end of the lease on the leader's own clock, before which no other server can lead. 0 if it never had a lease.
   */
  readonly leaseUntilUs: number;
}

export const NO_READS: List<WaitingRead> = List.empty();

export const NO_ROUNDS: Rounds = {
  started: 0,
  startedUs: 0,
  confirmed: 0,
  answered: [],
  leaseUntilUs: 0,
};

// Changes of the configuration, and leadership transfer

/** A change of the configuration in progress. */
export interface PendingChange {
  readonly target: Configuration;
  /** While new voters catch up. Null once a configuration entry is appended. */
  readonly catchUp: CatchUp | null;
}

/** New voters get the log in rounds before they are part of the configuration. */
export interface CatchUp {
  readonly servers: readonly ServerId[];
  /** The first round is 1. */
  readonly round: number;
  /** The last index of the leader's log when the round began. The round ends when all of these servers store it. */
  readonly endIndex: number;
  readonly startedUs: number;
  /** For each of `servers`: when it last made progress, by the leader's clock. */
  readonly progressUs: readonly number[];
}

/** A leadership transfer in progress. `startedUs` is by the leader's own clock. */
export interface Transfer {
  readonly to: ServerId;
  readonly startedUs: number;
}
