import type { TaggedUnion } from '#base/variants.ts';
import type { Command, DirectRead, Order, RequestTag } from './command.ts';
import type { ServerId } from './configuration.ts';
import type { SnapshotData } from './extensions/state.ts';
import type { Entry } from './log.ts';
import type { Message } from './messages.ts';
import type { Note } from './notes.ts';

/** An input to a server's step. `localUs` is its own clock reading, which may run too fast or too slow. */
export type Input = TaggedUnion<'type', Inputs> & { readonly localUs: number };

interface Inputs {
  MessageReceived: { from: ServerId; message: Message };
  /** The state was not reached by steps of Raft: a scenario begins with it, or a user has changed it. */
  StateGiven: object;
  ElectionTimerFired: object;
  HeartbeatTimerFired: object;
  CommandReceived: { command: Command; tag: RequestTag | null };
  ReadReceived: {
    mode: DirectRead;
    command: Command;
    tag: RequestTag;
    /** The highest index that the client has seen applied. 0 if it does not say. */
    minIndex: number;
  };
  OrderReceived: { order: Order };
  /** The state machine after the entry at `index`. */
  SnapshotTaken: { index: number; data: SnapshotData };
  /** A write has reached the disk. The log ended in (lastIndex, lastTerm) when it began, in `term`, with this vote. */
  WriteCompleted: {
    term: number;
    votedFor: ServerId | null;
    lastIndex: number;
    lastTerm: number;
    /** The lastIndex of the snapshot that was written with it. 0 if there was none. */
    snapshotIndex: number;
  };
}

export type WriteCompleted = Extract<Input, { readonly type: 'WriteCompleted' }>;

/** Whether a message waits for no write at all, or for all but the write of this step. */
export type SendTiming = 'atOnce' | 'afterEarlierWrites';

/** What has to be done after a step, in this order. */
export type Effect = TaggedUnion<'type', Effects>;

interface Effects {
  /** Unless `leaves` says otherwise, the message waits until all writes that were ordered before are on disk. */
  Send: { to: ServerId; message: Message; leaves?: SendTiming };
  /** Write the durable part of the server. */
  Persist: object;
  ResetElectionTimer: object;
  StopElectionTimer: object;
  ResetHeartbeatTimer: object;
  StopHeartbeatTimer: object;
  /** Apply the entry to the state machine. */
  Apply: { index: number; entry: Entry };
  /** Copy the state machine after the entry at `index`. The server gets it with SnapshotTaken. */
  TakeSnapshot: { index: number };
  /** Replace the state machine by this snapshot. */
  RestoreMachine: { data: SnapshotData };
  /** The client's command is the entry at (index, term). Answer when an entry is applied there. */
  Track: { index: number; term: number; tag: RequestTag };
  /** Answer a read from the state machine as it is now. */
  ServeRead: { tag: RequestTag; command: Command; mode: DirectRead; index: number };
  /** The command is already applied, at `index`. Repeat its response. */
  Repeat: { index: number; term: number; tag: RequestTag };
  /** The command was not appended. `leaderHint` is the server to ask, if one is known. */
  Refuse: { tag: RequestTag; leaderHint: ServerId | null; reason: 'notLeader' | 'transferInProgress' };
  /** The server is not the leader any more. It cannot say how the tracked commands end. */
  Abandon: object;
  Note: { note: Note };
}
