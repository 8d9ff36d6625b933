import type { Command } from './command.ts';
import type { Configuration, ServerId } from './configuration.ts';
import type { Effect, Input, SendTiming } from './inputs-and-effects.ts';
import type { Entry, IndexedConfiguration, Log } from './log.ts';
import type { AppendEntriesRequest, AppendEntriesResponse, Message } from './messages.ts';
import type { Note, RoleTransition } from './notes.ts';
import type { FollowerCommitValues } from './rules/basic.ts';
import { type Decision, decide, type RuleId, type RuleValues } from './rules.ts';
import { type Candidate, cloneServer, type Draft, type Leader, type MutableCandidate, type Server } from './server.ts';
import type { RaftConfig } from './switches.ts';

/** The working state of one call of `step`. It never outlives the call. */
export class Turn {
  /** The server's current state within this step. */
  server: Server;
  /** The effects produced so far. */
  readonly effects: Effect[];
  /** The server's state before the step. */
  readonly before: Server;
  readonly input: Input;
  readonly config: RaftConfig;
  readonly protocol: Protocol;
  /** Whether the step read the clock. If not, the same server and input always give the same outcome. */
  readsClock = false;

  constructor(before: Server, input: Input, config: RaftConfig, protocol: Protocol, server = before) {
    this.server = server;
    this.effects = [];
    this.before = before;
    this.input = input;
    this.config = config;
    this.protocol = protocol;
  }

  /** The reading of the server's own clock. */
  get localUs(): number {
    this.readsClock = true;
    return this.input.localUs;
  }
}

/** The turn of a leader. A function that makes it step down returns without using the turn again. */
export interface LeaderTurn extends Turn {
  server: Leader;
}

export function isLeaderTurn(turn: Turn): turn is LeaderTurn {
  return turn.server.role === 'leader';
}

export function startLeading(turn: Turn, leader: Leader): asserts turn is LeaderTurn {
  turn.server = leader;
}

/**
 * The parts of Raft that a broken rule can replace, to show why they are needed. protocol.ts has the correct
 * implementations. Parameters that only a replacement needs come last, so that the correct implementation can omit
 * them.
 */
export interface Protocol {
  /** Overrules what a rule says. Null in Raft: there the rules decide. */
  readonly overrule: ((turn: Turn, decision: Decision, index?: number) => Decision) | null;
  /** Whether a rule is asked even where Raft's answer is an obvious no. Needed to overrule that answer. */
  readonly asksEveryRule: boolean;

  /** The configuration whose voters elect and commit. */
  readonly configurationOf: (server: Server) => Configuration;

  // Elections
  /** Returns the server as a candidate at the start of an election. */
  readonly asCandidate: (server: Server, edge: RoleTransition) => MutableCandidate;
  /** Whether a candidate with a majority may become leader yet. */
  readonly mayLead: (candidate: Candidate, config: RaftConfig) => boolean;
  /** The largest index that a majority holds, as the server `self` counts. `heldBy` says how much each server holds. */
  readonly majorityIndex: (configuration: Configuration, heldBy: (id: ServerId) => number, self: ServerId) => number;

  // The follower's log
  /** The first entry of the log that differs from the one in the request. Without a turn, nothing can overrule that. */
  readonly firstConflict: (log: Log, request: AppendEntriesRequest, turn: Turn | null) => Conflict | null;
  /** The follower learns from a request what is committed. */
  readonly followLeaderCommit: (turn: Turn, request: AppendEntriesRequest, accepted: boolean) => void;
  /** How far the follower commits, once it has decided to commit more. */
  readonly followerCommitIndex: (values: FollowerCommitValues, turn: Turn) => number;
  /** Returns what remains of the log after installing a leader's snapshot. */
  readonly logBehindSnapshot: (log: Log, lastIndex: number, lastTerm: number) => Log;
  /** The configuration that a server returns to when the entry of its present one is removed. Null if it keeps that. */
  readonly configurationBefore: (server: Server, log: Log, index: number) => IndexedConfiguration | null;

  // The leader's log, and what it knows about the others
  readonly newEntry: (leader: Leader, command: Command) => Entry;
  /** What a new leader appends before it takes commands. */
  readonly appendFirstEntry: (turn: LeaderTurn) => void;
  readonly appendConfiguration: (turn: LeaderTurn, configuration: Configuration) => void;
  /** What a removed leader sends before it steps down. */
  readonly sendLastHeartbeat: (turn: LeaderTurn) => void;
  /** What a leader sends to a follower whose next entry it has discarded. `always`: the follower has to hear something. */
  readonly sendSnapshot: (turn: LeaderTurn, leader: Leader, follower: ServerId, always: boolean) => void;
  /** Returns the index up to which the response says that the follower's log matches the leader's. */
  readonly acknowledgedIndex: (response: AppendEntriesResponse, leader: Leader, from: ServerId) => number;
  /** The next entry to send after a success. Null if the response says nothing new. */
  readonly nextIndexAfter: (nextIndex: number, acknowledgedIndex: number, isNew: boolean) => number | null;
  /** The index at which the leader asks the commit rule. */
  readonly commitCandidate: (turn: Turn, leader: Leader, configuration: Configuration) => number;
  /** Up to which index a server stores the leader's log, as far as the leader knows. */
  readonly storedBy: (leader: Leader, id: ServerId) => number;

  // Reads by ReadIndex (§6.4): what has to be true before the leader takes the index, and before the read is answered
  readonly hasCommittedInTerm: (leader: Leader) => boolean;
  readonly isRoundAnswered: (leader: Leader, round: number) => boolean;
  readonly isApplied: (server: Server, index: number) => boolean;
}

/** An entry of the log differs from the one that a leader sends for the same index. */
export interface Conflict {
  readonly index: number;
  /** Null only with a broken rule that removes entries which the request does not contain. */
  readonly newTerm: number | null;
}

/** Decides by a rule, and keeps the values that it compared. `index` names the entry in question, if they do not. */
export function decideBy<R extends RuleId>(turn: Turn, rule: R, values: RuleValues<R>, index?: number): Decision<R> {
  const decision = decide(rule, values);
  const { overrule } = turn.protocol;
  if (overrule === null) return decision;

  // Overruling changes the outcome or the values, but never the rule.
  return overrule(turn, decision as Decision, index) as Decision<R>;
}

/** Whether this step's decisions must be recorded. If not, the most frequent ones take a fast path without a record. */
export function recordsDecisions({ config, protocol }: Turn): boolean {
  return config.explain || protocol.overrule !== null;
}

/** Copy on write: replaces the turn's server by a fresh copy, and returns it for the caller to mutate at once. */
export function replaceByCopy<S extends Server>(turn: Turn, server: S): Draft<S> {
  const draft = cloneServer(server);
  turn.server = draft;
  return draft;
}

export function send(turn: Turn, to: ServerId, message: Message): void {
  turn.effects.push({ type: 'Send', to, message });
}

/** Sends a message that need not wait until everything is on disk. */
export function sendEarly(turn: Turn, to: ServerId, message: Message, leaves: SendTiming): void {
  turn.effects.push({ type: 'Send', to, message, leaves });
}

/** Records a trace event. `build` is only called when the step is explained, so fast runs do not pay for it. */
export function note(turn: Turn, build: () => Note): void {
  if (turn.config.explain) turn.effects.push({ type: 'Note', note: build() });
}
