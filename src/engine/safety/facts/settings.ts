import type { Command, Operation } from '#raft/command.ts';
import type { ServerId } from '#raft/configuration.ts';

/** What the monitor records where the settings allow something that the usual ones prevent. */

/** An entry that a leader has appended for a client's request. */
export interface AppendedRequest {
  readonly client: number;
  readonly request: number;
  readonly index: number;
  readonly term: number;
  readonly command: Command;
  readonly step: number;
  /** The previous entry for the same request, in any log. */
  readonly earlier: AppendedRequest | null;
}

/** A further run of a command that the settings allow. It is not a violation. */
export interface RepeatedCommand {
  readonly client: number;
  readonly request: number;
  readonly operation: Operation;
  /** How often the command has run, including this time. */
  readonly runs: number;
  /** The log indexes of its first run and of this one. */
  readonly firstIndex: number;
  readonly index: number;
  /** The first server that applies this entry, and when it does. */
  readonly server: ServerId;
  readonly step: number;
  readonly atUs: number;
  readonly allowedBy: 'noSessions';
}

/** A leader has changed the configuration before it had committed an entry of its own term. */
export interface EarlyChange {
  readonly kind: 'changeBeforeCommit';
  readonly server: ServerId;
  readonly term: number;
}
