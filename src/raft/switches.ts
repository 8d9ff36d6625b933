import type { ReadMode } from './command.ts';

/**
 * The single table of Raft's switches and limits: the allowed values, the related rule, and the default. File formats,
 * settings, presets and swarm tests are derived from it. Defaults never change, so a mechanism added later is off in
 * every scenario written before it.
 */

interface Flag {
  readonly kind: 'flag';
  readonly rule: string;
  readonly absent: false;
}

/** A switch whose value is an integer from `least` to `most`. */
interface IntegerSwitch {
  readonly kind: 'whole';
  readonly rule: string;
  readonly absent: number;
  readonly least: number;
  readonly most: number;
}

/** A switch with several options. The first is the default. */
interface Choice<O extends string> {
  readonly kind: 'choice';
  readonly rule: string;
  readonly absent: O;
  readonly options: readonly O[];
}

export type Switch = Flag | IntegerSwitch | Choice<string>;

function flag(rule: string): Flag {
  return { kind: 'flag', rule, absent: false };
}

function whole(rule: string, absent: number, least: number, most: number): IntegerSwitch {
  return { kind: 'whole', rule, absent, least, most };
}

function choice<const O extends string>(rule: string, absent: O, ...others: readonly O[]): Choice<O> {
  return { kind: 'choice', rule, absent, options: [absent, ...others] };
}

export const SWITCHES = {
  /** How many entries one AppendEntries may carry. */
  maxEntriesPerAppend: whole('entriesPerRequest', 100, 1, 10_000),
  /** A new leader appends an empty entry in its own term. */
  noOpOnElection: flag('newLeaderHeartbeat'),
  /** A rejection names the conflicting term, so that the leader can skip all of it. */
  conflictHint: flag('conflictHint'),
  /** A leader steps down when no majority has answered it for an election timeout. */
  checkQuorum: flag('checkQuorumRule'),
  /** Before a server starts an election, it asks whether a majority would vote for it. */
  preVote: flag('preVoteMajorityRule'),
  /** A server that has just heard from the leader ignores candidates. */
  stickiness: flag('stickinessRule'),
  /** How the configuration can change: not at all, one voter at a time, or in any way through a joint configuration. */
  membership: choice('configurationChangeRule', 'off', 'single', 'joint'),
  /** A leader changes the configuration only after it has committed an entry from its own term. */
  commitBeforeChange: flag('commitBeforeChangeRule'),
  /** The number of replication rounds before a new server becomes a voter. With 0, it votes immediately. */
  catchUpRounds: whole('catchUpRule', 0, 0, 100),
  /** A leader sends entries and answers clients without waiting for its own disk. */
  parallelLeaderWrite: flag('parallelLeaderWrite'),
  /** A leader keeps sending heartbeats while it writes to disk. */
  heartbeatsPassDisk: flag('heartbeatWhileWriting'),
  /** A server combines all pending entries into one disk write. Otherwise, each change is written separately. */
  groupCommit: flag('groupCommit'),
  /** A leader that knows where a follower's log ends sends further entries without waiting for answers. */
  pipelining: flag('pipelineRollbackRule'),
  /** With `pipelining`, the maximum number of requests with entries that a leader awaits from each follower. */
  maxInFlight: whole('pipelineWindowRule', 10, 1, 1000),
  /** A candidate asks for votes while its own vote is still being written. */
  overlapVoteWrite: flag('durableOwnVote'),
  /** A server whose disk was wiped votes only after it has caught up with a leader. A lost disk is still unsafe. */
  catchUpBeforeVote: flag('emptiedServerRule'),
  /**
   * The default way to serve a `get`: as an entry (`log`), after a round of heartbeats (`readIndex`), under the
   * leader's `lease`, or from the server's own state (`local`).
   */
  reads: choice<ReadMode>('readByLog', 'log', 'readIndex', 'lease', 'local'),
  /** How much faster one clock may run than another. Leases are shortened accordingly. */
  clockDriftPercent: whole('leaseRule', 0, 0, 100),
  /** A server answers a read only after it has applied everything that the client has already seen. */
  monotonicReads: flag('monotonicReadRule'),
  /** A server takes a snapshot when its log holds this many applied entries. Use 0 to disable automatic snapshots. */
  snapshotEntries: whole('snapshotSizeRule', 0, 0, 10_000),
  /**
   * A server delays a snapshot until its log is this many times the size of the previous snapshot. Use 0 to ignore the
   * size.
   */
  snapshotFactor: whole('snapshotSizeRule', 0, 0, 100),
  /** The number of state machine items in each InstallSnapshot request. Use 0 to send them all at once. */
  snapshotChunk: whole('installSnapshot', 0, 0, 10_000),
  /** A leader can transfer leadership to another server on request. */
  leadershipTransfer: flag('transferReadyRule'),
  /** How many times a client retries after a refusal, an unknown outcome or a timeout. */
  clientRetries: whole('clientRetry', 0, 0, 1000),
  /**
   * How duplicate commands are detected: not at all (`off`), by searching the leader's log (`scanLog`), or with client
   * sessions (`sessions`).
   */
  sessions: choice<'off' | 'scanLog' | 'sessions'>('sessionRule', 'off', 'scanLog', 'sessions'),
  /** How many sessions a server keeps before it evicts the least recently used one. Use 0 for no limit. */
  sessionLimit: whole('sessionExpiryRule', 0, 0, 1000),
  /** How many milliseconds an idle session lasts, as measured by the leaders' clocks. Use 0 for no limit. */
  sessionTimeoutMs: whole('sessionExpiryRule', 0, 0, 1_000_000),
} satisfies { readonly [name: string]: Switch };

type Table = typeof SWITCHES;
export type SwitchName = keyof Table;

type ValueOf<S> = S extends Flag ? boolean : S extends IntegerSwitch ? number : S extends Choice<infer O> ? O : never;

/** A value for every switch. */
export type Switches = { readonly [K in SwitchName]: ValueOf<Table[K]> };

/** The names of the boolean switches. */
export type FlagName = { [K in SwitchName]: Table[K] extends Flag ? K : never }[SwitchName];
export type Flags = { readonly [K in FlagName]: boolean };

export const SWITCH_NAMES = Object.keys(SWITCHES) as SwitchName[];

export const FLAG_NAMES = SWITCH_NAMES.filter((name): name is FlagName => SWITCHES[name].kind === 'flag');

/** Picks the boolean switches from a record. */
export function pickFlags(record: Partial<Flags>): Partial<Flags> {
  const givenNames = FLAG_NAMES.filter((name) => record[name] !== undefined);
  return Object.fromEntries(givenNames.map((name) => [name, record[name]]));
}

/** The switches of a scenario that sets none. */
export const DEFAULT_SWITCHES: Switches = pickSwitches({});

/** Picks the switches from a record, filling in the defaults for missing ones. */
export function pickSwitches(record: Partial<Switches>): Switches {
  const values = SWITCH_NAMES.map((name) => [name, record[name] ?? SWITCHES[name].absent] as const);
  return Object.fromEntries(values) as unknown as Switches;
}

/**
 * What a server needs besides its state: Raft's switches and limits. Timer delays are not included, because the
 * simulator sets all timers. The election timeout is, because a server compares it with the time since it last heard
 * from others.
 */
export interface RaftConfig extends Switches {
  /** The shortest election timeout, by the server's own clock. */
  readonly electionTimeoutUs: number;
  /** Whether the effects contain notes, from which events are explained. This changes nothing else. */
  readonly explain: boolean;
}
