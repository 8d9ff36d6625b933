/**
 * The common data model for the logs of a real cluster, from sparse text logs to complete traces. It lists the files,
 * the servers, and one observation for each fact in a line.
 *
 * Every parser keeps two guarantees. What a line does not state is null or absent, never guessed. One server's
 * observations are in the order in which it wrote them; across servers, only messages establish an order.
 */

/**
 * The key that identifies a server across all logs: its Raft ID, such as etcd's `8e9e05c52164694d`, or its address if
 * no line gives the ID.
 */
export type ServerKey = string;

export interface ParsedClusterLogs {
  readonly files: readonly LogFileInfo[];
  /** The servers, sorted by label. */
  readonly servers: readonly LoggedServerIdentity[];
  readonly observations: readonly LogObservation[];
}

export interface LogFileInfo {
  /** The file name, without directories. */
  readonly name: string;
  readonly format: LogFileFormat;
  /** The total number of lines and, in `telling`, the number of lines about Raft. */
  readonly lines: number;
  readonly telling: number;
  /** Whether some timestamps have whole seconds only, so that events in the same second may look simultaneous. */
  readonly isCoarse: boolean;
  /** Whether the timestamps include a time zone. Those without one are read as UTC. */
  readonly hasZone: boolean;
  /** Whether the file interleaves several servers, and has lines that name none. All its lines are then left out. */
  readonly isMixed: boolean;
  /** Whether only the first part could be read, as of a damaged archive. */
  readonly isCutShort: boolean;
  /** Set for an archive of a kind that cannot be unpacked here. It has no lines. */
  readonly isPacked?: true;
}

/** The detected format of a log file, or null if no line was recognised. */
export type LogFileFormat =
  | 'etcd'
  | 'hashicorp'
  | 'kafka'
  | 'systemd'
  /** Trace formats: etcd's Raft library, its interaction tests, ShiViz, and Raftlight's own runs. */
  | 'etcdRaftTrace'
  | 'interaction'
  | 'shiviz'
  | 'raftlight'
  /** A user-defined format. */
  | 'described'
  | null;

/** All names of one server. Logs may use any of them; observations use only the key. */
export interface LoggedServerIdentity {
  readonly key: ServerKey;
  /** The display name: the configured name, or else the server's address, ID or log file name. */
  readonly label: string;
  /** Addresses without a scheme, such as `10.0.0.1:2380`. */
  readonly addresses: readonly string[];
  /** Whether this server's own log was provided. Otherwise it is only mentioned by its peers. */
  readonly hasLog: boolean;
  /** The time range of the server's log on its own clock, including lines unrelated to Raft. */
  readonly logSpanUs: readonly [fromUs: number, toUs: number] | null;
  /** The time of the line before the log's last burst. Until that burst, the process may have been paused or down. */
  readonly steadyUs?: number;
}

/** The file and line number of a log line. */
export interface LogLineLocation {
  /** Index into `ParsedClusterLogs.files`. */
  readonly file: number;
  /** The 1-based line number. */
  readonly line: number;
}

export interface LogObservation extends LogLineLocation {
  /** Microseconds since the Unix epoch, on the server's own clock. Null if no line from here on has a timestamp. */
  readonly atUs: number | null;
  /**
   * Set if the line has no timestamp, but a later line has. `atUs` is then that line's time, and the line was written
   * at most this much earlier.
   */
  readonly slackUs?: number;
  readonly server: ServerKey;
  readonly fact: LogFact;
  /**
   * The server's own state. For a received message or a vote decision, it is the state in which the server handled the
   * message. Otherwise it is the state after the fact.
   */
  readonly own?: SelfReportedState;
}

/** The logging server's own state, as far as a line reports it. Unreported values are absent. */
export interface SelfReportedState {
  readonly role?: LoggedRaftRole;
  readonly term?: number;
  /** Null if the line states that the server has not voted in this term. */
  readonly votedFor?: ServerKey | null;
  readonly commitIndex?: number;
  readonly lastIndex?: number;
  readonly lastTerm?: number;
}

export type LoggedRaftRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** One thing that a log line reports. `peer` is always the other server involved. */
export type LogFact = ProcessFact | RoleFact | VoteFact | MemberFact | ContactFact | ReplicationFact | MessageFact;

type ProcessFact =
  | { readonly type: 'started' }
  /** The last line of a process, unrelated to Raft. It only proves that the process was running. */
  | { readonly type: 'ran' }
  /** The server has loaded its term, vote and log from disk after starting. The values are in `own`. */
  | { readonly type: 'stateRead' }
  /** The process exited. `ordered` is true if it was asked to stop; otherwise `why` may give the reason. */
  | {
      readonly type: 'stopped';
      readonly ordered: boolean;
      readonly why?: ProcessExitReason;
      readonly exitCode?: number;
    }
  /** Vault's process runs, but its Raft does not until it is `unsealed`. `initialized`: it has created a new cluster. */
  | { readonly type: 'sealed' }
  | { readonly type: 'unsealed' }
  | { readonly type: 'initialized' }
  /** The machine has rebooted since the previous line. */
  | { readonly type: 'booted' }
  | { readonly type: 'timeoutSet'; readonly timeoutUs: number }
  | { readonly type: 'complaint'; readonly what: LoggedErrorKind }
  | SlownessFact
  /**
   * Stands in for a part of a very long log: for `lengthUs` from here on, the lines of all servers were reduced to
   * counts.
   */
  | ({ readonly type: 'counted'; readonly lengthUs: number } & Readonly<ElectionLineCounts>)
  /** The server measured a difference of `byUs` between its own clock and the peer's. */
  | { readonly type: 'clockDiffers'; readonly peer: ServerKey; readonly byUs: number };

/** Statistics of lines that were counted but not kept. `longestUs` is the longest leader search that ended in them. */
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

/**
 * Why a process exited. `dataLost`: data is missing from its disk. `damaged`: its data is unreadable. `shutDown`: a
 * clean exit for an unknown reason.
 */
export type ProcessExitReason = 'diskFull' | 'killed' | 'outOfMemory' | 'removed' | 'dataLost' | 'damaged' | 'shutDown';

/** An error that a running server reports explicitly. */
export type LoggedErrorKind =
  `certificate${'' | 'Address' | 'Expired'}` | 'wrongCluster' | 'unknownHost' | StateComplaint;
type StateComplaint = 'quota' | 'corrupt' | 'removedPeer' | 'pendingChange' | 'noVoters';

/**
 * The server was slow at writing to disk, applying commands, getting CPU time or sending heartbeats, or a disk write
 * failed. Such servers log this very often, so one fact summarises all lines within a second.
 */
export interface SlownessFact {
  readonly type: 'slow';
  readonly what: 'disk' | 'diskFull' | 'diskFailed' | 'apply' | 'process' | 'heartbeat';
  readonly count: number;
  /** The longest duration or delay among the summarised lines. Null if none of them gives one. */
  readonly worstUs: number | null;
  /** The heartbeat interval, if the line states it. */
  readonly everyUs?: number;
}

type RoleFact =
  /** The server took this role. `term` is null if the line lacks it. */
  | { readonly type: 'role'; readonly role: LoggedRaftRole; readonly term: number | null }
  /** The server saw a higher term in a message from `peer`. `isAnswer` is true if that message was a response. */
  | {
      readonly type: 'newerTerm';
      readonly peer: ServerKey | null;
      readonly term: number | null;
      readonly isAnswer: boolean;
      /** The message was one that only the leader of `term` sends. */
      readonly isFromLeader?: true;
    }
  /** The server's election timeout expired, and it starts an election. */
  | { readonly type: 'electionTimeout'; readonly lastLeader: ServerKey | null }
  /** The election timeout expired, but the server starts no election because it is not a voter. */
  | { readonly type: 'mayNotElect' }
  /** The leader steps down because a majority of voters has not responded for too long. */
  | { readonly type: 'quorumLost' }
  /** The server considers `peer` to be the leader. */
  | { readonly type: 'leaderKnown'; readonly peer: ServerKey; readonly term: number | null }
  | { readonly type: 'leaderLost'; readonly peer: ServerKey | null; readonly term: number | null }
  /** `peer`, or the server itself if null, is leader or was until a moment ago. The line does not say since when. */
  | { readonly type: 'hasLed'; readonly peer: ServerKey | null; readonly isStillLeader?: true; readonly hasLost?: true }
  /** The server rejected a client because it knows no leader. */
  | { readonly type: 'noLeader' }
  /** The leader starts a leadership transfer to `peer`, or to any server if it is null. */
  | { readonly type: 'transferStarted'; readonly peer: ServerKey | null }
  /** The server starts an election because the leader `peer` is transferring leadership to it. */
  | { readonly type: 'transferReceived'; readonly peer: ServerKey | null };

/** `isPre` marks a non-binding PreVote. Its term is the one that the real election would have. */
type VoteFact =
  | { readonly type: 'voteAsked'; readonly peer: ServerKey; readonly term: number | null; readonly isPre: boolean }
  /** The server decided on the vote request of `peer`, whose log ended at `lastIndex` and `lastTerm`. */
  | ({ readonly type: 'voteGranted' } & LoggedVoteDecision)
  | ({ readonly type: 'voteRefused'; readonly reason: VoteRefusalReason | null } & LoggedVoteDecision)
  /** The candidate that logged the line has this many votes so far, including its own. */
  | { readonly type: 'votesTallied'; readonly votes: number; readonly isPre: boolean }
  /** The candidate that logged the line received this response from `peer`. */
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

/**
 * Why a vote was refused. `hasLeader`: the voter still hears from a leader. `olderLog`: the candidate's log is behind
 * the voter's.
 */
export type VoteRefusalReason = 'hasLeader' | 'olderLog' | 'votedForOther' | 'olderTerm' | 'notMember';

type MemberFact =
  /**
   * The configuration that the server uses from now on. During a joint change, `outgoing` holds the old voters. `index`
   * is the configuration's log index, for servers that adopt it as soon as it is appended.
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
      /** How long the peer has already been silent, if the line says so. */
      readonly silentUs?: number;
      /** Set if the peer may have been silent for longer, because a leader only counts from its election. */
      readonly isAtLeast?: true;
      /** Set if a read failed on an open etcd stream. */
      readonly isRead?: true;
      /** Set if the logging server was paused itself, and reports the loss as it resumes. */
      readonly isOnResume?: true;
      /** Set if the line repeats the result of a probe from some seconds ago. */
      readonly isLate?: true;
    }
  /** `isLate` is set if the leader may have retried only some time after the peer became reachable. */
  | { readonly type: 'contactRestored'; readonly peer: ServerKey; readonly isLate?: true };

/**
 * Why a connection failed. `refused`: the machine is up but no process listens. `closed`: the peer closed it, as on
 * process exit. `unreachable`: no response. `certificate`: one side rejected the other's certificate.
 */
export type ConnectionErrorKind = 'refused' | 'closed' | 'unreachable' | 'certificate';

type ReplicationFact =
  | { readonly type: 'snapshotSent'; readonly peer: ServerKey }
  | { readonly type: 'snapshotReceived'; readonly peer: ServerKey | null; readonly index?: number }
  /** The server appended these entries to its log. */
  | { readonly type: 'appended'; readonly entries: readonly TracedLogEntry[] }
  /** The server deleted its entries from this index on, because they conflict with the leader's. */
  | { readonly type: 'truncated'; readonly fromIndex: number }
  /** The commit index rose to `index`. `term` is that entry's term, if the trace gives it. */
  | { readonly type: 'committed'; readonly index: number; readonly term?: number }
  /** The server reported success to a client for the command at this index and term. */
  | { readonly type: 'answered'; readonly index: number; readonly term: number }
  /** Nothing relevant happened, but the server was running. In a trace, `own` holds its state. */
  | { readonly type: 'stateReported' };

/** A Raft log entry, identified by its index and term. */
export interface TracedLogEntry {
  readonly index: number;
  readonly term: number | null;
  /** The entry's content, as written in the trace. */
  readonly content?: string;
  readonly isConfiguration?: true;
}

type MessageFact =
  | { readonly type: 'sent'; readonly message: TracedMessage }
  | { readonly type: 'received'; readonly message: TracedMessage };

/** A Raft message in a trace. Fields that its kind lacks, or that the trace omits, are absent. */
export interface TracedMessage {
  readonly kind: TracedMessageKind;
  readonly from: ServerKey;
  readonly to: ServerKey;
  readonly term: number | null;
  /** The message's unique ID, if the trace provides one. */
  readonly id?: string;
  /**
   * Depending on the kind: prevLogIndex, the last index of a candidate or snapshot, or the index that a follower
   * confirms.
   */
  readonly index?: number;
  readonly logTerm?: number;
  /** The number of entries in the message. */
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

/** Returns the locations of the given lines, without nulls or duplicates. */
export function toUniqueLineLocations(...lines: readonly (LogLineLocation | null | undefined)[]): LogLineLocation[] {
  return [
    ...new Map(lines.flatMap((line) => (line ? [[`${line.file} ${line.line}`, toLineLocation(line)]] : []))).values(),
  ];
}

/** Returns the map's value for a key, creating and storing it first if there is none. */
export function getOrCreate<Key, Value>(map: Map<Key, Value>, key: Key, create: () => NoInfer<Value>): Value {
  const known = map.get(key);
  if (known !== undefined) return known;
  const value = create();
  map.set(key, value);
  return value;
}

type KeyMapper = (key: ServerKey) => ServerKey;

/** Returns a copy of the observation with every server key replaced through `mapKey`. */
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

/** Replaces all names, addresses and IDs in the logs, so that the result can be shared. */
export function anonymizeLogs({ files, servers, observations }: ParsedClusterLogs): ParsedClusterLogs {
  const keys = new Map(servers.map(({ key }, index) => [key, `S${index + 1}`]));
  const mapKey: KeyMapper = (key) => keys.get(key) ?? key;
  return {
    files: files.map((file, index) => ({ ...file, name: `log ${index + 1}` })),
    servers: servers.map((server) => ({
      ...server,
      key: mapKey(server.key),
      label: mapKey(server.key),
      addresses: [],
    })),
    observations: observations.map((observation) => mapServerKeys(observation, mapKey)),
  };
}

/** Replaces the names and addresses in a report. The server keys are kept, because no text displays them. */
export function anonymizeReport<R extends ServerNames>(report: R): R {
  let count = 0;
  const anonymize = (server: LoggedServerIdentity) => ({ ...server, label: `S${++count}`, addresses: [] });
  return {
    ...report,
    files: report.files.map((file, index) => ({ ...file, name: `log ${index + 1}` })),
    servers: report.servers.map(anonymize),
    otherClusters: report.otherClusters.map((servers) => servers.map(anonymize)),
  };
}

interface ServerNames extends Pick<ParsedClusterLogs, 'files' | 'servers'> {
  readonly otherClusters: readonly (readonly LoggedServerIdentity[])[];
}
