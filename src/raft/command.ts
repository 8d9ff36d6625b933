import type { Configuration, ConfigurationChange, ServerId } from './configuration.ts';

/** An operation is for the state machine. Raft never looks inside. */
export type Value = number | string;

export type Operation =
  | { readonly kind: 'set'; readonly key: string; readonly value: Value }
  | { readonly kind: 'get'; readonly key: string }
  | { readonly kind: 'add'; readonly key: string; readonly amount: number }
  | { readonly kind: 'delete'; readonly key: string }
  | { readonly kind: 'cas'; readonly key: string; readonly expected: Value; readonly value: Value }
  /** A command with a name and no effect, such as the `shl`, `mov` and `ret` of lecture slides. */
  | { readonly kind: 'run'; readonly name: string };

/** Identifies a client's request. Used to route the response and to detect duplicates. */
export type RequestTag = {
  /** The client's address. */
  readonly client: number;
  /** The client numbers its commands from 1 up, and the requests about its session from 0 down. */
  readonly request: number;
};

/** The session of a command, and its sequence number in that session. */
export type SessionStamp = {
  /** The index of the entry that opened the session. */
  readonly session: number;
  /** The request number, which is the same in every duplicate. */
  readonly sequence: number;
  /** The client has the responses to all requests below this one. The session may forget them. */
  readonly firstUnanswered: number;
};

/** The leader's clock reading when it appended the entry. Only set if sessions expire by time. */
type Timed = {
  readonly leaderUs?: number;
};

export type Command =
  | { readonly kind: 'noop' }
  | { readonly kind: 'configuration'; readonly configuration: Configuration }
  | (Timed & {
      readonly kind: 'client';
      readonly operation: Operation;
      /** Only with `sessions: scanLog`. */
      readonly tag?: RequestTag;
      /** Only with `sessions: sessions`. */
      readonly stamp?: SessionStamp;
    })
  /** RegisterClient (figure 6.1) opens a session. Its id is the index of this entry. */
  | (Timed & { readonly kind: 'register' })
  /** Keeps an idle session open. */
  | (Timed & { readonly kind: 'keepAlive'; readonly session: number });

export const NO_OP: Command = { kind: 'noop' };

/** What an administrator can tell a server to do. An order is no entry of the log. */
export type Order =
  | { readonly type: 'TransferLeadership'; readonly to: ServerId }
  | { readonly type: 'TakeSnapshot' }
  | { readonly type: 'ChangeConfiguration'; readonly change: ConfigurationChange };

/** How a read is answered: by an entry of the log, or directly by a server. */
export type ReadMode = 'log' | 'readIndex' | 'lease' | 'local';
/** The read modes that bypass the log. With `local`, the server answers from its current state without any check. */
export type DirectRead = Exclude<ReadMode, 'log'>;
