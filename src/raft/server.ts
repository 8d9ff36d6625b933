import type { List } from '#base/list.ts';
import { type Configuration, isVoter, membersOf, type ServerId, union, votersOf } from './configuration.ts';
import {
  type InFlight,
  type MayVote,
  NO_READS,
  type PartialSnapshot,
  type PendingChange,
  type Rounds,
  type Snapshot,
  type SnapshotTransfer,
  type SupersededEntries,
  type Transfer,
  type WaitingRead,
} from './extensions/state.ts';
import { Log, latestConfiguration } from './log.ts';

/** The state of a server. Each type lists the fields of figure 2 of the Raft paper first, then those of extensions. */

/** Persistent state on all servers: it is on disk, and so survives a crash. */
export interface Durable {
  readonly currentTerm: number;
  readonly votedFor: ServerId | null;
  readonly log: Log;

  // Extensions
  /** The latest configuration in the log, committed or not. */
  readonly configuration: Configuration;
  /** The log index of `configuration`, or the log's baseIndex if the log has no configuration entry. */
  readonly configurationIndex: number;
  /** The configuration before the first entry of the log: the initial one, or the snapshot's. */
  readonly baseConfiguration: Configuration;
  /** The latest snapshot. The log begins after it, as soon as the entries that it covers are discarded. */
  readonly snapshot: Snapshot | null;
  /** `always`, unless the disk was emptied. */
  readonly mayVote: MayVote;
}

/**
 * The fields of every role. Constructors assign them in a fixed order, so the JavaScript engine sees only four object
 * shapes, which keeps property access fast. Only a fresh copy is ever mutated: see `replaceByCopy` in turn.ts.
 */
class MutableServerBase implements Durable {
  id: ServerId;
  currentTerm: number;
  votedFor: ServerId | null;
  log: Log;
  configuration: Configuration;
  configurationIndex: number;
  baseConfiguration: Configuration;
  snapshot: Snapshot | null;
  mayVote: MayVote;

  // Volatile state on all servers: lost in a crash.
  commitIndex: number;
  lastApplied: number;

  // Extensions
  /** The leader of the current term, if the server knows it. */
  leaderId: ServerId | null;
  /** When it last heard from that leader, by its own clock. Null if it has not, or if no switch needs to know it. */
  heardLeaderUs: number | null;
  /** The log is known to be on the server's own disk up to this index. */
  durableIndex: number;
  /** Entries were replaced while they were being written. Null if every unfinished write still counts. */
  superseded: SupersededEntries | null;
  /** Reads that wait for an answer, in the order in which they came. */
  reads: List<WaitingRead>;
  /** The chunks of an unfinished snapshot. */
  partial: PartialSnapshot | null;

  constructor(from: Readonly<MutableServerBase>) {
    this.id = from.id;
    this.currentTerm = from.currentTerm;
    this.votedFor = from.votedFor;
    this.log = from.log;
    this.configuration = from.configuration;
    this.configurationIndex = from.configurationIndex;
    this.baseConfiguration = from.baseConfiguration;
    this.snapshot = from.snapshot;
    this.mayVote = from.mayVote;
    this.commitIndex = from.commitIndex;
    this.lastApplied = from.lastApplied;
    this.leaderId = from.leaderId;
    this.heardLeaderUs = from.heardLeaderUs;
    this.durableIndex = from.durableIndex;
    this.superseded = from.superseded;
    this.reads = from.reads;
    this.partial = from.partial;
  }
}

export class MutableFollower extends MutableServerBase {
  readonly role = 'follower';
}

/** With `preVote`: the election timer ran out, and the server asks whether it could win. Its term and vote are unchanged. */
export class MutablePreCandidate extends MutableServerBase {
  readonly role = 'pre-candidate';
  /** In the order of arrival, beginning with the server itself: nothing has to be written for a pre-vote. */
  preVotesGranted: readonly ServerId[];
  preVotesRefused: readonly ServerId[];

  constructor(from: Readonly<MutableServerBase>, fields: RoleFields<MutablePreCandidate>) {
    super(from);
    this.preVotesGranted = fields.preVotesGranted;
    this.preVotesRefused = fields.preVotesRefused;
  }
}

export class MutableCandidate extends MutableServerBase {
  readonly role = 'candidate';
  /** In the order of arrival. The server's own vote is among them once it is on disk. */
  votesGranted: readonly ServerId[];
  votesRefused: readonly ServerId[];
  /** The leader told it to start this election. Its vote requests say so. */
  byTransfer: boolean;

  constructor(from: Readonly<MutableServerBase>, fields: RoleFields<MutableCandidate>) {
    super(from);
    this.votesGranted = fields.votesGranted;
    this.votesRefused = fields.votesRefused;
    this.byTransfer = fields.byTransfer;
  }
}

export class MutableLeader extends MutableServerBase {
  readonly role = 'leader';
  /** Indexed by server id. Index 0 and the leader's own index are unused (0). */
  nextIndex: readonly number[];
  matchIndex: readonly number[];

  // Extensions
  /** The servers that voted for it. */
  votesGranted: readonly ServerId[];
  /** By server id: the last index of the request with entries that is on the way. 0 if there is none. */
  awaiting: readonly number[];
  /** By server id: the last indexes of the requests in its pipeline. Null or absent without a pipeline. */
  inFlight: InFlight;
  /** By server id: when it last answered, by the leader's own clock. All 0 if no switch needs to know it. */
  heardUs: readonly number[];
  /** The change of the configuration that was ordered and is not complete. */
  change: PendingChange | null;
  rounds: Rounds;
  /** By server id: the snapshot that it is being sent. Empty if there is none. */
  installing: readonly (SnapshotTransfer | null)[];
  transfer: Transfer | null;
  /** By server id: it may obey a TimeoutNow while its last index is below this. 0 if none was sent in this term. */
  obeysBelow: readonly number[];

  constructor(from: Readonly<MutableServerBase>, fields: RoleFields<MutableLeader>) {
    super(from);
    this.nextIndex = fields.nextIndex;
    this.matchIndex = fields.matchIndex;
    this.votesGranted = fields.votesGranted;
    this.awaiting = fields.awaiting;
    this.inFlight = fields.inFlight;
    this.heardUs = fields.heardUs;
    this.change = fields.change;
    this.rounds = fields.rounds;
    this.installing = fields.installing;
    this.transfer = fields.transfer;
    this.obeysBelow = fields.obeysBelow;
  }
}

/** The fields that a role adds. */
type RoleFields<Shape extends MutableServerBase> = Readonly<Omit<Shape, keyof MutableServerBase | 'role'>>;

export type Follower = Readonly<MutableFollower>;
export type PreCandidate = Readonly<MutablePreCandidate>;
export type Candidate = Readonly<MutableCandidate>;
export type Leader = Readonly<MutableLeader>;

export type Server = Follower | PreCandidate | Candidate | Leader;
export type Role = Server['role'];

/** A copy of a server that may still be written to. */
export type Draft<S extends Server> = S extends Leader
  ? MutableLeader
  : S extends Candidate
    ? MutableCandidate
    : S extends PreCandidate
      ? MutablePreCandidate
      : S extends Follower
        ? MutableFollower
        : never;

/** Returns a copy that the caller may mutate until it passes it on. */
export function cloneServer<S extends Server>(server: S): Draft<S> {
  return cloneByRole(server) as Draft<S>;
}

function cloneByRole(server: Server): MutableFollower | MutablePreCandidate | MutableCandidate | MutableLeader {
  switch (server.role) {
    case 'follower':
      return new MutableFollower(server);
    case 'leader':
      return new MutableLeader(server, server);
    case 'candidate':
      return new MutableCandidate(server, server);
    case 'pre-candidate':
      return new MutablePreCandidate(server, server);
  }
}

/** Returns the persistent state of a server that starts for the first time. */
export function createDurableState(configuration: Configuration): Durable {
  return {
    currentTerm: 0,
    votedFor: null,
    log: Log.empty,
    configuration,
    configurationIndex: 0,
    baseConfiguration: configuration,
    snapshot: null,
    mayVote: 'always',
  };
}

/**
 * Restarts a server from its disk, as a follower with fresh volatile state. Entries that the snapshot covers count as
 * applied and are dropped from the log, even if the server crashed before it could discard them.
 */
export function restoreFromDisk(id: ServerId, disk: Durable): Follower {
  const { snapshot } = disk;
  const log = snapshot === null ? disk.log : disk.log.coveredBy(snapshot.lastIndex, snapshot.lastTerm);
  const { configuration, configurationIndex, baseConfiguration } = snapshot === null ? disk : withLog(disk, log);

  return new MutableFollower({
    id,
    currentTerm: disk.currentTerm,
    votedFor: disk.votedFor,
    log,
    configuration,
    configurationIndex,
    baseConfiguration,
    snapshot,
    mayVote: disk.mayVote,
    commitIndex: log.baseIndex,
    lastApplied: log.baseIndex,
    leaderId: null,
    heardLeaderUs: null,
    durableIndex: log.lastIndex,
    superseded: null,
    reads: NO_READS,
    partial: null,
  });
}

/** Returns the state that a Persist effect writes. */
export function extractDurableState(server: Server): Durable {
  return {
    currentTerm: server.currentTerm,
    votedFor: server.votedFor,
    log: server.log,
    configuration: server.configuration,
    configurationIndex: server.configurationIndex,
    baseConfiguration: server.baseConfiguration,
    snapshot: server.snapshot,
    mayVote: server.mayVote,
  };
}

/** Returns the persistent state with another log, and with the configuration that this log implies. */
export function withLog(durable: Durable, log: Log): Durable {
  const { snapshot } = durable;
  const isBase = snapshot !== null && snapshot.lastIndex === log.baseIndex;
  const baseConfiguration = isBase ? snapshot.configuration : durable.baseConfiguration;
  const { configuration, index } = latestConfiguration(log, log.lastIndex, baseConfiguration);
  return { ...durable, log, configuration, configurationIndex: index, baseConfiguration };
}

/** The other voters in the server's configuration. */
export function peersOf({ id, configuration }: Pick<Server, 'id' | 'configuration'>): ServerId[] {
  return votersOf(configuration).filter((other) => other !== id);
}

/** The servers that a leader sends entries to: all other members, and new voters that are catching up. */
export function followersOf(leader: Leader): ServerId[] {
  const members = membersOf(leader.configuration);
  const newcomers = leader.change?.catchUp?.servers;
  return (newcomers === undefined ? members : union(members, newcomers)).filter((id) => id !== leader.id);
}

/** Whether a leader sends entries to a server. The response of a removed server may still arrive. */
export function isReplicationTarget({ configuration, change }: Leader, id: ServerId): boolean {
  return (
    isVoter(configuration, id) ||
    configuration.learners.includes(id) ||
    (change?.catchUp?.servers.includes(id) ?? false)
  );
}
