import type { Json } from '#base/canonical.ts';
import type { List } from '#base/list.ts';
import type { PagedMap } from '#base/paged-map.ts';
import {
  addressField,
  dataField,
  type FactsFromSchema,
  type FieldValue,
  numberField,
  type TaggedUnion,
  textField,
} from '#base/variants.ts';
import type { Command, DirectRead, Operation, Order, ReadMode, RequestTag, Value } from '#raft/command.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Entry } from '#raft/log.ts';
import type { Message } from '#raft/messages.ts';
import type { Note } from '#raft/notes.ts';
import type { Durable, Role, Server } from '#raft/server.ts';
import type { Flags, RaftConfig, Switches } from '#raft/switches.ts';
import type { BehaviourSpec, ServerBehaviour } from '../broken-rules/behaviour.ts';
import type { DecideOrder } from '../broken-rules/forced-answer.ts';
import type {
  ProcessMember,
  ProcessMessage,
  ProcessOrder,
  ProcessValues,
  SmallProtocol,
} from '../protocols/process.ts';
import type { ProcessEventKind } from '../protocols/process-events.ts';
import type { SimFact } from '../simulation/events.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { StepRecord } from '../simulation/simulation-core.ts';
import type {
  Address,
  Envelope,
  Host,
  NetworkLink,
  ScheduledAction,
  SimAction,
  SimEffect,
  SimInput,
  SimOutcome,
  SimSettings,
  SimTraceEvent,
  WriteLatency,
} from '../simulation/types.ts';
import type { SimWorld } from '../simulation/world.ts';
import type { EditOrder, EditProblem, ServerEdit } from './edit.ts';
import type { StateMachine } from './machine.ts';
import type { CommandResult, SessionNote, SessionRules } from './sessions.ts';

/** Any request that a client sends to a server. */
export type RequestFromClient = TaggedUnion<'type', ClientRequestFields> & { readonly request: number };
export type ClientRequest = Extract<RequestFromClient, { readonly type: 'ClientRequest' }>;

interface ClientRequestFields {
  /** Asks the server to execute an operation. */
  ClientRequest: {
    operation: Operation;
    /** How to serve a read without a log entry. Absent if the operation needs an entry. */
    read?: DirectRead | undefined;
    /** The highest index that the client has seen applied, if it sends one. */
    minIndex?: number | undefined;
    /** The client's session. Absent without sessions. */
    session?: number;
    firstUnanswered?: number;
  };
  /** RegisterClient (figure 6.1): a client asks for a session. */
  RegisterClientRequest: object;
  /** Keeps an idle client's session from expiring. */
  KeepAliveRequest: { session: number };
}

/**
 * A server's response to a client. With `redirect`, `refused` or `transferring`, nothing was appended. With `unknown`,
 * the command was appended and may still be committed.
 */
export type ClientResponse = { readonly type: 'ClientResponse'; readonly request: number } & (
  | {
      readonly status: 'ok';
      readonly result: CommandResult;
      /** The index of the applied entry. For a read that bypasses the log: the server's lastApplied, with term 0. */
      readonly index: number;
      readonly term: number;
      /** How a read that bypasses the log was actually served. */
      readonly read?: DirectRead | undefined;
    }
  | { readonly status: 'redirect'; readonly leaderHint: ServerId }
  | { readonly status: 'refused' }
  | { readonly status: 'transferring' }
  | { readonly status: 'unknown' }
);

export type WireMessage = Message | RequestFromClient | ClientResponse | ProcessMessage;

/** A client's request whose entry at (index, term) is not applied yet. */
export interface TrackedRequest {
  readonly index: number;
  readonly term: number;
  readonly tag: RequestTag;
}

export interface ServerMember {
  readonly kind: 'server';
  readonly raft: Server;
  readonly machine: StateMachine;
  /** Sorted by ascending index. */
  readonly requests: readonly TrackedRequest[];
  /**
   * Indexed by server id: the step in which that server's last acknowledgement (or vote) arrived. Events list these
   * steps as causes.
   */
  readonly ackSteps: readonly number[];
  readonly voteSteps: readonly number[];
  /** Decisions that the user has forced and that the server has not made yet. A crash discards all but the lasting ones. */
  readonly forced?: readonly DecideOrder[];
  /** Under edited code: the program's variables, from which `raft` and `requests` are derived. */
  readonly program?: ProgramState;
}

/** The immutable state of edited code, in memory or on disk. The engine only hashes it. */
export interface ProgramState {
  encode(): Json;
}

/** Edited code, which the servers run in place of `src/raft`. `src/languages/code/model` implements it. */
export interface ServerProgram {
  readonly text: string;
  /** Whether it has lines for snapshots. Without them, its runs must not have any. */
  readonly hasSnapshots: boolean;
  /** Whether it is its author's own, and no edit of the listing. This changes only how it is shown. */
  readonly isOwn: boolean;
  /** Whether its lines are those of the listing, as after an edit has been typed away. */
  readonly isUnchanged: boolean;
  step(task: ServerTask): ServerOutcome;
}

/** Everything that a server's step needs besides its state: settings, behaviour and timer delays. */
export interface ServerContext {
  readonly config: RaftConfig;
  readonly behaviour: ServerBehaviour;
  readonly machineRules: SessionRules;
  readonly resetElection: ClusterEffect;
  readonly resetHeartbeat: ClusterEffect;
  /** A cache of the steps that change no state. */
  readonly idleSteps: {
    find(member: ServerMember, input: ClusterInput): ServerOutcome | null;
    store(member: ServerMember, input: ClusterInput, outcome: ServerOutcome): void;
  };
}

/** One input for a server, with everything that a program may read while it handles it. */
export interface ServerTask {
  readonly spec: ClusterSpec;
  readonly context: ServerContext;
  readonly host: ClusterHost;
  readonly before: ServerMember;
  readonly input: ClusterInput;
  /** How many election timeouts the server has drawn so far. */
  readonly drawnTimeouts: number;
  /** Returns its `nth` election timeout, counting from 1. */
  getTimeoutUs(nth: number): number;
}

/** Why a line of edited code failed. `message` is in English; other languages are built from `kind` and `values`. */
export interface CodeFailure {
  readonly kind: string;
  readonly values: Readonly<Record<string, string | number>>;
  readonly message: string;
}

/** A request that a client is waiting on. The client makes one attempt at a time. */
export interface PendingCall {
  readonly request: number;
  /** The server that the client asked last. */
  readonly server: ServerId;
  /** When this attempt times out, or when the backoff after it ends. */
  readonly deadlineUs: number;
  /** The number of redirects in this attempt. */
  readonly redirects: number;
  /** How many attempts came before this one. */
  readonly retries: number;
  /** True while the client backs off after a refused attempt. */
  readonly resting: boolean;
  /** True if an earlier attempt may have been appended, so the request can no longer be reported as failed. */
  readonly uncertain: boolean;
}

export interface PendingOperation extends PendingCall {
  readonly operation: Operation;
  readonly startedAtUs: number;
  readonly startedStep: number;
  /** The client's session. 0 without sessions. */
  readonly session: number;
  /** How the read is served without a log entry, if it is. */
  readonly read?: DirectRead | undefined;
}

/** A command that waits until its client has a session. */
export interface QueuedOperation {
  readonly request: number;
  readonly order: ClientOrder;
  readonly startedAtUs: number;
  readonly startedStep: number;
}

/** A pending request to register a session or keep it alive. These requests are numbered downwards from 0. */
export interface SessionRequest extends PendingCall {
  readonly kind: 'register' | 'keepAlive';
}

/** How a request ended, or why the client has to retry. */
const reason = textField(
  'applied',
  'noLeaderKnown',
  'transferInProgress',
  'tooManyRedirects',
  'leadershipLost',
  'timeout',
  'sessionExpired',
  'noSession',
);

export interface FinishedOperation {
  readonly request: number;
  readonly operation: Operation;
  readonly server: ServerId;
  readonly startedAtUs: number;
  readonly finishedAtUs: number;
  /** Step numbers order events that have the same time. They are not part of the state hash. */
  readonly startedStep: number;
  readonly finishedStep: number;
  /** `failed` only if every attempt was refused. A duplicate that the network made may still be appended. */
  readonly outcome: 'ok' | 'failed' | 'unknown';
  readonly reason: FieldValue<typeof reason>;
  readonly result: CommandResult | null;
  /**
   * The index and term of the applied entry; both 0 unless the outcome is `ok`. For a read that bypasses the log: the
   * server's lastApplied, and term 0.
   */
  readonly index: number;
  readonly term: number;
  /** How the read was served without a log entry, if it was. */
  readonly read?: DirectRead | undefined;
  readonly retries: number;
  /** The client's session. 0 without sessions. */
  readonly session: number;
}

/**
 * A client's state in mutable form. As with servers, all clients come from one constructor, so they share an object
 * shape.
 */
export class MutableClient {
  readonly kind = 'client';
  readonly address: Address;
  /** Keyed by request number, which is the order in which they started. */
  pending: PagedMap<PendingOperation>;
  /** The request in `pending` or `errand` with the earliest deadline. Cached, because finding it is slow. */
  urgent: PendingCall | null;
  /** A request that has ended as unknown ends once more if it is retried. Its last ending counts. */
  finished: List<FinishedOperation>;
  /** The number of requests made so far. Requests are numbered from 1. */
  requestCount: number;
  /** The highest index that the client has seen applied. Stays 0 unless `monotonicReads` is on. */
  seenIndex: number;
  /** The id of the client's latest session, or 0 if it never had one. */
  session: number;
  sessionExpired: boolean;
  errand: SessionRequest | null;
  errandCount: number;
  queued: readonly QueuedOperation[];

  constructor(from: Omit<ClientMember, 'kind'>) {
    this.address = from.address;
    this.pending = from.pending;
    this.urgent = from.urgent;
    this.finished = from.finished;
    this.requestCount = from.requestCount;
    this.seenIndex = from.seenIndex;
    this.session = from.session;
    this.sessionExpired = from.sessionExpired;
    this.errand = from.errand;
    this.errandCount = from.errandCount;
    this.queued = from.queued;
  }
}

export type ClientMember = Readonly<MutableClient>;

/** The state of a host: a Raft server, a client, or a process of a small protocol (docs/contributing/decisions.md). */
export type ClusterMember = ServerMember | ClientMember | ProcessMember;

/** A user's instruction to a client to execute an operation. */
export interface ClientOrder {
  readonly operation: Operation;
  /** The server to ask first, or null for a random one. */
  readonly server: ServerId | null;
  /** How a `get` is served. Defaults to the scenario's setting. */
  readonly read?: ReadMode | undefined;
}

/** A user's instruction to a client to send its latest unconfirmed request again. */
export interface RetryOrder {
  readonly type: 'Retry';
  /** The server to ask, or null for a random one other than the last. */
  readonly server: ServerId | null;
}

/** A user's instruction to a client to stop waiting for its latest attempt, as if its timeout had passed. */
export interface TimeOutOrder {
  readonly type: 'TimeOut';
}

/** A user's instruction to a client, a server or a small protocol process. */
export type ClusterOrder = ClientOrder | RetryOrder | TimeOutOrder | Order | ProcessOrder | EditOrder | DecideOrder;

/** Returns whether the order is a manual edit of a server's state, after which the run no longer follows Raft. */
export function isEditOrder(order: ClusterOrder): order is EditOrder {
  return !isClientOrder(order) && order.type === 'Edit';
}

export function isDecideOrder(order: ClusterOrder): order is DecideOrder {
  return !isClientOrder(order) && order.type === 'Decide';
}

export function isRetryOrder(order: ClusterOrder): order is RetryOrder {
  return !isClientOrder(order) && order.type === 'Retry';
}

export function isTimeOutOrder(order: ClusterOrder): order is TimeOutOrder {
  return !isClientOrder(order) && order.type === 'TimeOut';
}

export function isClientOrder(order: ClusterOrder): order is ClientOrder {
  return 'operation' in order;
}

const operation = dataField<Operation>();
const errand = textField<SessionRequest['kind']>('register', 'keepAlive');

/** The trace events of state machines, clients and small protocol processes. */
export const CLUSTER_NOTES = {
  // State machines and clients
  /** A server applies `command`, with `result`. */
  Applied: { index: numberField, term: numberField, command: dataField<Command>(), result: dataField<CommandResult>() },
  OperationStarted: { request: numberField, operation, to: addressField },
  OperationRedirected: { request: numberField, to: addressField },
  OperationRetried: { request: numberField, to: addressField, retries: numberField },
  /** The client waits before retrying. */
  OperationRests: { request: numberField, reason },
  /** `operation` holds the request with its `outcome` (`ok`, `failed` or `unknown`), `reason`, result and times. */
  OperationFinished: { operation: dataField<FinishedOperation>() },
  /** The value in `edit` was set by hand, so the rest of the run may not follow Raft. */
  EditedByHand: { edit: dataField<ServerEdit>() },
  EditRefused: { edit: dataField<ServerEdit>(), problem: dataField<EditProblem>() },
  /** A `line` of edited code, with the text `source`, fails and crashes its server. `failure` has the `message`. */
  CodeFailed: { line: numberField, source: textField<string>(), failure: dataField<CodeFailure>() },
  /** A client asks to open or renew a session. The `errand` is `register` or `keepAlive`. */
  SessionAsked: { errand, to: addressField, retries: numberField },
  SessionGranted: { session: numberField },
  SessionKept: { session: numberField },
  /** The client is told that its session has expired. */
  SessionLost: { session: numberField },
  SessionMissed: { errand },
  /** A process in a small protocol performs an action. */
  Did: { deed: textField<ProcessEventKind>(), event: textField<string>(), values: dataField<ProcessValues>() },
};

/** Any trace event of a host: Raft's own, or one from a state machine, client or small protocol process. */
export type ClusterNote = Note | FactsFromSchema<typeof CLUSTER_NOTES> | SessionNote;

export type ServerDisk = Durable & { readonly program?: ProgramState };
export type Disk = ServerDisk | null;
export type ClusterHost = Host<ClusterMember, Disk, WireMessage>;
export type World = SimWorld<ClusterMember, Disk, WireMessage>;
export type ClusterRun = Simulation<ClusterMember, Disk, WireMessage, ClusterNote, ClusterOrder>;
export type Fact = SimFact<WireMessage> | ClusterNote;
export type FactType = Fact['type'];
export type TraceEvent = SimTraceEvent<Fact>;
export type ClusterStep = StepRecord<ClusterMember, Disk, WireMessage, ClusterOrder>;
export type ClusterEnvelope = Envelope<WireMessage>;
export type ClusterInput = SimInput<Disk, WireMessage, ClusterOrder>;
export type ClusterEffect = SimEffect<WireMessage, ClusterNote, Disk>;
export type ClientOutcome = SimOutcome<ClientMember, WireMessage, ClusterNote, Disk>;
export type ServerOutcome = SimOutcome<ServerMember, WireMessage, ClusterNote, Disk>;
export type ClusterAction = SimAction<ClusterOrder>;
export type ClusterPlacedAction = ScheduledAction<ClusterOrder>;

/** Timer indexes. A client uses the first timer for its request timeouts. */
export const ELECTION_TIMER = 0;
export const HEARTBEAT_TIMER = 1;
/** The timer that triggers a client's session keep-alives. */
export const KEEP_ALIVE_TIMER = 1;
export const TIMER_NAMES = ['election', 'heartbeat'] as const;

export interface TimeRange {
  readonly lowUs: number;
  readonly highUs: number;
}

/** A snapshot that a server starts with. It holds the initial configuration. */
export interface InitialSnapshot {
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly contents: readonly (readonly [key: string, value: Value])[];
}

/** The initial state of a server that does not start empty. */
export interface InitialServer {
  readonly currentTerm: number;
  readonly votedFor: ServerId | null;
  /** The entries after the snapshot, if there is one. */
  readonly log: readonly Entry[];
  readonly snapshot: InitialSnapshot | null;
  readonly commitIndex: number;
  readonly role: Role;
  readonly leaderId: ServerId | null;
  readonly votesGranted: readonly ServerId[];
  /** For a leader, indexed by server id. Null means the values right after an election. */
  readonly nextIndex: readonly number[] | null;
  readonly matchIndex: readonly number[] | null;
  readonly up: boolean;
}

export interface InitialMessage {
  readonly from: ServerId;
  readonly to: ServerId;
  readonly message: Message;
}

/**
 * The processing time that a server spends on each response to a client, and on each entry that it sends to another
 * server.
 */
export interface ServerWork {
  readonly commandUs: number;
  readonly entryUs: number;
}

/** Everything that a run depends on. Scenario files are translated to this. */
export interface ClusterSpec extends BehaviourSpec {
  readonly seed: number;
  readonly servers: number;
  readonly clients: number;
  /** The initial voters in ascending order. The other servers have no configuration until they are added. */
  readonly configuration: readonly ServerId[];
  readonly raft: Switches;
  /** Per-server overrides of the Raft switches. */
  readonly serverFlags?: readonly (Partial<Flags> | null)[];
  readonly electionTimeout: TimeRange;
  /** The granularity of election timeouts: they exceed the minimum by a multiple of this. Absent means no rounding. */
  readonly timeoutStepUs?: number;
  readonly heartbeatUs: number;
  readonly clientTimeoutUs: number;
  /** The servers' processing times. Absent means that processing is instantaneous. */
  readonly work?: ServerWork;
  /** Indexed by `from * hosts + to`, using host indexes (servers first, then clients). */
  readonly links: readonly NetworkLink[];
  /** The link and disk settings for servers that join later. */
  readonly newcomer: SimSettings['newcomer'];
  /** The disk write latency of each server. */
  readonly writeLatency: readonly WriteLatency[];
  /** For each server, fixed values for its first election timeouts. */
  readonly scriptedTimeouts: readonly (readonly number[])[];
  readonly holdMessages: boolean;
  readonly freezeTimers: boolean;
  /** Each server's clock rate in parts per million. Absent means that all clocks are accurate. */
  readonly clockRates?: readonly number[];
  readonly initial: readonly (InitialServer | null)[];
  readonly messages: readonly InitialMessage[];
  readonly actions: readonly ClusterPlacedAction[];
  /** The small protocol that the servers run instead of Raft. */
  readonly smallProtocol?: SmallProtocol;
  /** The edited code that the servers run instead of Raft. */
  readonly code?: ServerProgram;
  readonly recorded?: RecordedRun;
  readonly script?: AttachedScript;
}

/** The script that a run was compiled from. It does not affect the run; `src/timeline/source-map.ts` reads it. */
export interface AttachedScript {
  readonly text: string;
  /** The lines that were played. `checksum` covers the set-up and all actions up to `lastStep`. */
  readonly lines: readonly { readonly line: number; readonly lastStep: number; readonly checksum: string }[];
  /** The steps that drop a message because a line says that it is lost. */
  readonly losses: readonly number[];
}

/**
 * A run recorded by another program. It is not derived from a scenario, so it cannot be stored in a link or scenario
 * file.
 */
interface RecordedRun {
  readonly open: (
    ...parts: ConstructorParameters<typeof Simulation<ClusterMember, Disk, WireMessage, ClusterNote, ClusterOrder>>
  ) => ClusterRun;
  /** Returns the URL hash that opens this step, for someone who has the recording. */
  readonly hashAt: (step: number) => string;
  /** False if the recording lacks data that the invariants check, so that they would appear to be violated. */
  readonly isWhole: boolean;
  /** True if the recorded program is known to take an unsafe step, whether or not an invariant shows it. */
  readonly isUnsafe: boolean;
}
