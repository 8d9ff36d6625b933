/**
 * What the servers of a real cluster wrote down, in one form for all formats: text logs that say a little, and traces
 * that say everything.
 *
 *   Recording
 *     files         what was read, and how much of it says something about Raft
 *     servers       who appears in it, each with all of its names
 *     observations  one for each thing that a line says:
 *       file, line    where it stands
 *       atUs          when, by the clock of the server's own machine
 *       server        who wrote it
 *       fact          what happened there: { type: 'voteGranted', peer, term, ... }
 *       own           what the server says about itself in the same line: term, vote, commit index, ...
 *
 * Two things hold for every reader. What a line does not say is null or absent, and never guessed. And the observations
 * of one server are in the order in which it wrote them; between servers, only messages say what came first.
 */

/**
 * A server, by the one key that the whole recording uses for it: its id for Raft, such as etcd's `8e9e05c52164694d`, or
 * its address if no line tells the id.
 */
export type ServerKey = string;

export interface ParsedClusterLogs {
  readonly files: readonly LogFileInfo[];
  /** By label. */
  readonly servers: readonly LoggedServerIdentity[];
  readonly observations: readonly LogObservation[];
}

export interface LogFileInfo {
  /** The name under which the file was opened, without its folder. */
  readonly name: string;
  readonly format: LogFileFormat;
  /** All lines of the file, and those among them that say something about Raft. */
  readonly lines: number;
  readonly telling: number;
  /** Whether some of its lines tell whole seconds only. Two things in the same second may then look simultaneous. */
  readonly isCoarse: boolean;
  /** Whether its times tell the time zone. Times without one are taken to be in UTC. */
  readonly hasZone: boolean;
  /** Lines of several servers are mixed in it, and those that do not say which server wrote them are left out. */
  readonly isMixed: boolean;
}

/** Null: no line of the file is known. */
export type LogFileFormat =
  | 'etcd'
  | 'hashicorp'
  | 'kafka'
  | 'systemd'
  /** The traces of etcd's Raft library, of its tests, of ShiViz, and of this project's own runs. */
  | 'etcdRaftTrace'
  | 'interaction'
  | 'shiviz'
  | 'raftlight'
  /** Somebody has described how the lines look. */
  | 'described'
  | null;

/** The names of one server. A log may use any of them; the observations use only the key. */
export interface LoggedServerIdentity {
  readonly key: ServerKey;
  /** What people call it: the name that its owner gave it, or else its address, its id or the file of its log. */
  readonly label: string;
  /** `10.0.0.1:2380`, without the scheme. */
  readonly addresses: readonly string[];
  /** Whether the recording holds a log of this server. The others are only mentioned by their peers. */
  readonly hasLog: boolean;
  /** From when to when its log goes, by its own clock, also with lines that say nothing about Raft. */
  readonly logSpanUs: readonly [fromUs: number, toUs: number] | null;
}

/** Where a line stands. */
export interface LogLineLocation {
  /** Index into `Recording.files`. */
  readonly file: number;
  /** Counted from 1, as editors do. */
  readonly line: number;
}

export interface LogObservation extends LogLineLocation {
  /** Microseconds since 1970 in UTC, by the clock of the server's machine. Null if the line has no time. */
  readonly atUs: number | null;
  readonly server: ServerKey;
  readonly fact: LogFact;
  /**
   * The server's own state. If the fact is a message that arrived, or a vote given or refused, it is the state in which
   * the server judged the message. Otherwise it is the state after the fact.
   */
  readonly own?: SelfReportedState;
}

/** What a line says about the state of the server that wrote it. What it does not say is absent. */
export interface SelfReportedState {
  readonly role?: LoggedRaftRole;
  readonly term?: number;
  /** Null: the line says that the server has voted for nobody in this term. */
  readonly votedFor?: ServerKey | null;
  readonly commitIndex?: number;
  readonly lastIndex?: number;
  readonly lastTerm?: number;
}

export type LoggedRaftRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** In every fact, `peer` is the other server that it is about. */
export type LogFact = ProcessFact | RoleFact | VoteFact | MemberFact | ContactFact | ReplicationFact | MessageFact;

type ProcessFact =
  | { readonly type: 'started' }
  /** The last line of a process, which says nothing about Raft. */
  | { readonly type: 'ran' }
  /** After its start, the server has read term, vote and log from its disk. `own` tells them. */
  | { readonly type: 'stateRead' }
  /** `ordered`: it was told to stop; otherwise the process or its manager may tell why it ended. */
  | {
      readonly type: 'stopped';
      readonly ordered: boolean;
      readonly why?: ProcessExitReason;
      readonly exitCode?: number;
    }
  /** The machine has started again since the line before. */
  | { readonly type: 'booted' }
  | { readonly type: 'timeoutSet'; readonly timeoutUs: number }
  | { readonly type: 'complaint'; readonly what: LoggedErrorKind }
  | SlownessFact
  /** For so long from here on, the lines of all servers were only counted. */
  | ({ readonly type: 'counted'; readonly lengthUs: number } & Readonly<ElectionLineCounts>)
  /** The server measured that its clock and the one of the peer differ by this much. */
  | { readonly type: 'clockDiffers'; readonly peer: ServerKey; readonly byUs: number };

/** What lines say that were only counted. `longestUs`: the longest search for a leader that ended in them. */
export type ElectionLineCounts = Record<'elections' | 'won' | 'leadersFound' | 'starts' | 'longestUs', number>;

export function sumElectionLineCounts(counts: readonly ElectionLineCounts[]): ElectionLineCounts {
  const sum = (name: keyof ElectionLineCounts): number => counts.reduce((all, count) => all + count[name], 0);
  const longestUs = counts.reduce((max, count) => Math.max(max, count.longestUs), 0);
  return {
    elections: sum('elections'),
    won: sum('won'),
    leadersFound: sum('leadersFound'),
    starts: sum('starts'),
    longestUs,
  };
}

/** `dataLost`: its disk lacks what it had. `damaged`: it cannot read it. `shutDown`: in good order, for whatever reason. */
export type ProcessExitReason = 'diskFull' | 'killed' | 'outOfMemory' | 'removed' | 'dataLost' | 'damaged' | 'shutDown';

/** What a running server says outright to be wrong. */
export type LoggedErrorKind =
  | `certificate${'' | 'Address' | 'Expired'}`
  | 'wrongCluster'
  | 'unknownHost'
  | StateComplaint;
type StateComplaint = 'quota' | 'corrupt' | 'removedPeer' | 'pendingChange';

/**
 * The server was slow: with its disk, with carrying out commands, with getting time of its processor, or with sending its
 * heartbeats as a leader. Or it could not write to its disk at all, because that was full or failed. Such a machine writes a
 * great many lines about it, so one fact stands for all of a second.
 */
export interface SlownessFact {
  readonly type: 'slow';
  readonly what: 'disk' | 'diskFull' | 'diskFailed' | 'apply' | 'process' | 'heartbeat';
  readonly count: number;
  /** How long the slowest took, or how late the latest was. Null if no line says it. */
  readonly worstUs: number | null;
}

type RoleFact =
  /** The server took this role. A term that the line lacks is null. */
  | { readonly type: 'role'; readonly role: LoggedRaftRole; readonly term: number | null }
  /** The server learned of a term higher than its own, from a message of `peer`. `isAnswer`: this message answers one. */
  | {
      readonly type: 'newerTerm';
      readonly peer: ServerKey | null;
      readonly term: number | null;
      readonly isAnswer: boolean;
    }
  /** The server heard from no leader for its election timeout and starts an election. */
  | { readonly type: 'electionTimeout'; readonly lastLeader: ServerKey | null }
  /** The server starts no election although its timeout passed, as it is no voter of its configuration. */
  | { readonly type: 'mayNotElect' }
  /** A leader steps down: a majority of the voters has not answered for too long. */
  | { readonly type: 'quorumLost' }
  /** Who leads, in the eyes of this server. */
  | { readonly type: 'leaderKnown'; readonly peer: ServerKey; readonly term: number | null }
  | { readonly type: 'leaderLost'; readonly peer: ServerKey | null; readonly term: number | null }
  /** The peer, or the server itself if that is null, leads or led until a moment ago. The line does not tell since when. */
  | { readonly type: 'hasLed'; readonly peer: ServerKey | null }
  /** The server refused a client, because it knows no leader. */
  | { readonly type: 'noLeader' }
  /** A leader starts to hand over to `peer`, or to any server if it is null. */
  | { readonly type: 'transferStarted'; readonly peer: ServerKey | null }
  /** The server starts an election because the leader `peer` hands over to it. */
  | { readonly type: 'transferReceived'; readonly peer: ServerKey | null };

/** `isPre`: a vote of PreVote, which binds nobody. The term is then the one that the election would have. */
type VoteFact =
  | { readonly type: 'voteAsked'; readonly peer: ServerKey; readonly term: number | null; readonly isPre: boolean }
  /** The server decided about the request of `peer`, whose log ended with the last index and term given here. */
  | ({ readonly type: 'voteGranted' } & LoggedVoteDecision)
  | ({ readonly type: 'voteRefused'; readonly reason: VoteRefusalReason | null } & LoggedVoteDecision)
  /** The candidate that wrote the line got this answer from `peer`. */
  | {
      readonly type: 'voteCounted';
      readonly peer: ServerKey;
      readonly term: number | null;
      readonly isPre: boolean;
      readonly isGranted: boolean;
    };

export interface LoggedVoteDecision {
  readonly peer: ServerKey | null;
  readonly term: number | null;
  readonly isPre: boolean;
  readonly lastIndex: number | null;
  readonly lastTerm: number | null;
}

/** `hasLeader`: the voter still hears from a leader. `olderLog`: the log of the candidate is behind the voter's. */
export type VoteRefusalReason = 'hasLeader' | 'olderLog' | 'votedForOther' | 'olderTerm' | 'notMember';

type MemberFact =
  /**
   * The configuration that the server uses from here on. During a joint change, `outgoing` has the old voters. `index`: the
   * entry that brought it, if the server uses a configuration as soon as it is in its log.
   */
  | {
      readonly type: 'configuration';
      readonly index?: number;
      readonly voters: readonly ServerKey[];
      readonly learners: readonly ServerKey[];
      readonly outgoing: readonly ServerKey[];
    }
  | { readonly type: 'memberChanged'; readonly change: MembershipChangeKind; readonly peer: ServerKey };

export type MembershipChangeKind = 'added' | 'addedAsLearner' | 'promoted' | 'demoted' | 'removed';

type ContactFact =
  | {
      readonly type: 'contactLost';
      readonly peer: ServerKey;
      readonly why: ConnectionErrorKind | null;
      /** For how long the peer has been silent already, where the line says it. */
      readonly silentUs?: number;
      /** A leader counts from its election, so the peer may have been silent for longer. */
      readonly isAtLeast?: true;
      /** A stream of etcd was open, and nothing came. */
      readonly isRead?: true;
      /** The line repeats what a check found some seconds ago. */
      readonly isLate?: true;
    }
  /** `isLate`: a leader has tried again only some time after it could have reached the peer. */
  | { readonly type: 'contactRestored'; readonly peer: ServerKey; readonly isLate?: true };

/**
 * `refused`: the machine answers, but no process listens there. `closed`: the other side ended the connection, as it does
 * when its process stops. `unreachable`: nothing answers. `certificate`: one of the two does not accept the certificate of
 * the other.
 */
export type ConnectionErrorKind = 'refused' | 'closed' | 'unreachable' | 'certificate';

type ReplicationFact =
  | { readonly type: 'snapshotSent'; readonly peer: ServerKey }
  | { readonly type: 'snapshotReceived'; readonly peer: ServerKey | null; readonly index?: number }
  /** Entries that the server added at the end of its log. */
  | { readonly type: 'appended'; readonly entries: readonly TracedLogEntry[] }
  /** The server deleted its entries from this index on, as they differ from the leader's. */
  | { readonly type: 'truncated'; readonly fromIndex: number }
  /** The commit index rose to this index. `term` is the one of the entry there, where the trace tells it. */
  | { readonly type: 'committed'; readonly index: number; readonly term?: number }
  /** The server told a client that its command has succeeded. The entry of the command has this index and term. */
  | { readonly type: 'answered'; readonly index: number; readonly term: number }
  /** Nothing happened that matters here, but the server ran. A trace tells its state, in `own`. */
  | { readonly type: 'stateTold' };

/** An entry as Raft knows it: two logs with the same term at an index hold the same entry there. */
export interface TracedLogEntry {
  readonly index: number;
  readonly term: number | null;
  /** What the entry holds, as the trace writes it. */
  readonly content?: string;
  readonly isConfiguration?: true;
}

type MessageFact =
  | { readonly type: 'sent'; readonly message: TracedMessage }
  | { readonly type: 'received'; readonly message: TracedMessage };

/** A message of a trace. What its kind does not have, or the trace does not say, is absent. */
export interface TracedMessage {
  readonly kind: TracedMessageKind;
  readonly from: ServerKey;
  readonly to: ServerKey;
  readonly term: number | null;
  /** The name of this one message, if the trace gives each its own. */
  readonly id?: string;
  /** The entry before the new ones, or the last entry of a candidate or a snapshot, or the one that a follower confirms. */
  readonly index?: number;
  readonly logTerm?: number;
  /** How many entries it brings. */
  readonly entryCount?: number;
  readonly commitIndex?: number;
  readonly isRejected?: boolean;
}

export type TracedMessageKind =
  | 'appendRequest'
  | 'appendResponse'
  | 'heartbeatRequest'
  | 'heartbeatResponse'
  | 'voteRequest'
  | 'voteResponse'
  | 'preVoteRequest'
  | 'preVoteResponse'
  | 'snapshot'
  | 'timeoutNow'
  | 'other';

export function toLineLocation({ file, line }: LogLineLocation): LogLineLocation {
  return { file, line };
}

/** The places of those lines that are there, each once. */
export function toUniqueLineLocations(...lines: readonly (LogLineLocation | null | undefined)[]): LogLineLocation[] {
  return [...new Map(lines.flatMap((one) => (one ? [[`${one.file} ${one.line}`, toLineLocation(one)]] : []))).values()];
}

/** The value under a key, which is made if there is none yet. */
export function getOrCreate<Key, Value>(map: Map<Key, Value>, key: Key, create: () => NoInfer<Value>): Value {
  const known = map.get(key);
  if (known !== undefined) return known;
  const value = create();
  map.set(key, value);
  return value;
}

type KeyMapper = (key: ServerKey) => ServerKey;

/** The observation with other keys for all servers in it. */
export function mapServerKeys(observation: LogObservation, mapKey: KeyMapper): LogObservation {
  const { own } = observation;
  const changed = { ...observation, server: mapKey(observation.server), fact: mapFactKeys(observation.fact, mapKey) };
  if (typeof own?.votedFor !== 'string') return changed;
  return { ...changed, own: { ...own, votedFor: mapKey(own.votedFor) } };
}

function mapFactKeys(fact: LogFact, mapKey: KeyMapper): LogFact {
  switch (fact.type) {
    case 'configuration': {
      const { voters, learners, outgoing } = fact;
      return { ...fact, voters: voters.map(mapKey), learners: learners.map(mapKey), outgoing: outgoing.map(mapKey) };
    }
    case 'electionTimeout':
      return fact.lastLeader === null ? fact : { ...fact, lastLeader: mapKey(fact.lastLeader) };
    case 'sent':
    case 'received': {
      const { from, to } = fact.message;
      return { ...fact, message: { ...fact.message, from: mapKey(from), to: mapKey(to) } };
    }
    default:
      return 'peer' in fact && fact.peer !== null ? { ...fact, peer: mapKey(fact.peer) } : fact;
  }
}

/** The same recording without names, addresses and ids, so that it can be shown to others. */
export function anonymizeLogs({ files, servers, observations }: ParsedClusterLogs): ParsedClusterLogs {
  const keys = new Map(servers.map(({ key }, nth) => [key, `S${nth + 1}`]));
  const mapKey: KeyMapper = (key) => keys.get(key) ?? key;
  return {
    files: files.map((file, nth) => ({ ...file, name: `log ${nth + 1}` })),
    servers: servers.map((server) => ({
      ...server,
      key: mapKey(server.key),
      label: mapKey(server.key),
      addresses: [],
    })),
    observations: observations.map((observation) => mapServerKeys(observation, mapKey)),
  };
}

/** A report without names and addresses. Its keys stay: no sentence shows them. */
export function anonymizeReport<R extends Pick<ParsedClusterLogs, 'files' | 'servers'>>(report: R): R {
  return {
    ...report,
    files: report.files.map((file, nth) => ({ ...file, name: `log ${nth + 1}` })),
    servers: report.servers.map((server, nth) => ({ ...server, label: `S${nth + 1}`, addresses: [] })),
  };
}
