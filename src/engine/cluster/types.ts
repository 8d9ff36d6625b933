import type { List } from '../../base/list.ts';
import type { PagedMap } from '../../base/paged-map.ts';
import {
  addressField,
  dataField,
  type FactsFromSchema,
  type FieldValue,
  numberField,
  type TaggedUnion,
  textField,
} from '../../base/variants.ts';
import type { Command, DirectRead, Operation, Order, ReadMode, RequestTag, Value } from '../../raft/command.ts';
import type { ServerId } from '../../raft/configuration.ts';
import type { Entry } from '../../raft/log.ts';
import type { Message } from '../../raft/messages.ts';
import type { Note } from '../../raft/notes.ts';
import type { Durable, Role, Server } from '../../raft/server.ts';
import type { Flags, Switches } from '../../raft/switches.ts';
import type { BrokenRuleName } from '../broken-rules/broken-rules.ts';
import type {
  LessonProtocol,
  ProcessMember,
  ProcessMessage,
  ProcessOrder,
  ProcessValues,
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
import type { CommandResult, SessionNote } from './sessions.ts';

/** What a client asks of a server. */
export type RequestFromClient = TaggedUnion<'type', ClientRequestFields> & { readonly request: number };
export type ClientRequest = Extract<RequestFromClient, { readonly type: 'ClientRequest' }>;

interface ClientRequestFields {
  /** The server runs an operation. */
  ClientRequest: {
    operation: Operation;
    /** How to answer a read without an entry in the log. Absent if it needs one. */
    read?: DirectRead | undefined;
    /** The highest index that the client has seen applied. Absent if it does not say. */
    minIndex?: number | undefined;
    /** The client's session. Absent without sessions. */
    session?: number;
    firstUnanswered?: number;
  };
  /** RegisterClient (figure 6.1): a client asks for a session. */
  RegisterClientRequest: object;
  /** An idle client keeps its session. */
  KeepAliveRequest: { session: number };
}

/** `redirect`, `refused`, `transferring`: nothing was appended. `unknown`: it was, and may still be committed. */
export type ClientResponse = { readonly type: 'ClientResponse'; readonly request: number } & (
  | {
      readonly status: 'ok';
      readonly result: CommandResult;
      /** Where the entry was applied; of a direct read, what its server had applied, with term 0. */
      readonly index: number;
      readonly term: number;
      /** How a direct read was served in the end. */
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
  /** Ascending by index. */
  readonly requests: readonly TrackedRequest[];
  /** By server id: the step in which its last acknowledgement or its vote arrived. Events name these as causes. */
  readonly ackSteps: readonly number[];
  readonly voteSteps: readonly number[];
}

/** A request that a client waits for. It makes one attempt at a time. */
export interface PendingCall {
  readonly request: number;
  /** The server that it asked last. */
  readonly server: ServerId;
  /** When this attempt, or the pause after it, is over. */
  readonly deadlineUs: number;
  /** How often servers have named another leader in this attempt. */
  readonly redirects: number;
  /** How many attempts came before this one. */
  readonly retries: number;
  /** The last attempt was refused. The client rests before the next one. */
  readonly resting: boolean;
  /** An earlier attempt may have been appended. Nobody can say any more that the request has failed. */
  readonly uncertain: boolean;
}

export interface PendingOperation extends PendingCall {
  readonly operation: Operation;
  readonly startedAtUs: number;
  readonly startedStep: number;
  /** The client's session. 0 without sessions. */
  readonly session: number;
  /** How the read is answered without an entry in the log. */
  readonly read?: DirectRead | undefined;
}

/** A command that waits until its client has a session. */
export interface QueuedOperation {
  readonly request: number;
  readonly order: ClientOrder;
  readonly startedAtUs: number;
  readonly startedStep: number;
}

/** A request about the client's session. These requests are numbered from 0 down. */
export interface SessionRequest extends PendingCall {
  readonly kind: 'register' | 'keepAlive';
}

/** How a request ended, or why the client has to ask again. */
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
  /** Many events can have the same time, so their numbers tell what came first. They are no part of the state's hash. */
  readonly startedStep: number;
  readonly finishedStep: number;
  /** `failed` only if it was certainly not appended. */
  readonly outcome: 'ok' | 'failed' | 'unknown';
  readonly reason: FieldValue<typeof reason>;
  readonly result: CommandResult | null;
  /** The applied entry, or 0 and 0 unless `ok`. For a read without an entry: the server's lastApplied, and 0. */
  readonly index: number;
  readonly term: number;
  /** How the read was answered without an entry in the log. */
  readonly read?: DirectRead | undefined;
  readonly retries: number;
  /** The client's session. 0 without sessions. */
  readonly session: number;
}

/** A client while it is written to. One constructor makes all of them, as for servers. */
export class MutableClient {
  readonly kind = 'client';
  readonly address: Address;
  /** By number, in the order in which they started. */
  pending: PagedMap<PendingOperation>;
  /** The one of `pending` and `errand` that times out first. It is kept here because it takes long to find. */
  urgent: PendingCall | null;
  finished: List<FinishedOperation>;
  /** How many requests it has made. The first is 1. */
  requestCount: number;
  /** The highest index that the client has seen applied. 0 if no switch needs it. */
  seenIndex: number;
  /** The client's last session, or 0, and whether it has expired. */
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

/** A host runs Raft, a client, or the small protocol of a lesson (docs/decisions.md). */
export type ClusterMember = ServerMember | ClientMember | ProcessMember;

/** A user lets a client run an operation. */
export interface ClientOrder {
  readonly operation: Operation;
  /** The server to ask first. Null: a random one. */
  readonly server: ServerId | null;
  /** How a `get` is answered. Absent: as the scenario says. */
  readonly read?: ReadMode | undefined;
}

/** A user tells a client, a server or a process of a lesson what to do. */
export type ClusterOrder = ClientOrder | Order | ProcessOrder | EditOrder;

/** Whether a user sets a value of a server. After that, the run is not Raft. */
export function isEditOrder(order: ClusterOrder): order is EditOrder {
  return !isClientOrder(order) && order.type === 'Edit';
}

export function isClientOrder(order: ClusterOrder): order is ClientOrder {
  return 'operation' in order;
}

const operation = dataField<Operation>();
const errand = textField<SessionRequest['kind']>('register', 'keepAlive');

/** What can happen in the state machine of a server, on a client, and in a process of a lesson. */
export const CLUSTER_NOTES = {
  // State machines and clients
  /** `command` and its `result`. */
  Applied: { index: numberField, term: numberField, command: dataField<Command>(), result: dataField<CommandResult>() },
  OperationStarted: { request: numberField, operation, to: addressField },
  OperationRedirected: { request: numberField, to: addressField },
  OperationRetried: { request: numberField, to: addressField, retries: numberField },
  /** The client waits before it asks again. */
  OperationRests: { request: numberField, reason },
  /** `operation`: the request with its `outcome` (`ok`, `failed` or `unknown`), `reason`, result and times. */
  OperationFinished: { operation: dataField<FinishedOperation>() },
  /** `edit`: a value was set by hand, so the run is not Raft from here on. */
  EditedByHand: { edit: dataField<ServerEdit>() },
  EditRefused: { edit: dataField<ServerEdit>(), problem: dataField<EditProblem>() },
  /** `errand`: a client wants a session (`register`) or keeps the one it has (`keepAlive`). */
  SessionAsked: { errand, to: addressField, retries: numberField },
  SessionGranted: { session: numberField },
  SessionKept: { session: numberField },
  /** The client is told that its session has expired. */
  SessionLost: { session: numberField },
  SessionMissed: { errand },
  /** What a process of a small protocol did. */
  Did: { deed: textField<ProcessEventKind>(), event: textField<string>(), values: dataField<ProcessValues>() },
};

/** What happened on a server or a client: Raft's own notes, and those of state machines, clients and processes. */
export type ClusterNote = Note | FactsFromSchema<typeof CLUSTER_NOTES> | SessionNote;

export type Disk = Durable | null;
export type ClusterHost = Host<ClusterMember, Disk, WireMessage>;
export type World = SimWorld<ClusterMember, Disk, WireMessage>;
export type ClusterRun = Simulation<ClusterMember, Disk, WireMessage, ClusterNote, ClusterOrder>;
export type Fact = SimFact<WireMessage> | ClusterNote;
export type FactType = Fact['type'];
export type TraceEvent = SimTraceEvent<Fact>;
export type ClusterStep = StepRecord<ClusterMember, Disk, WireMessage, ClusterOrder>;
export type ClusterEnvelope = Envelope<WireMessage>;
export type ClusterInput = SimInput<Disk, WireMessage, ClusterOrder>;
export type ClusterEffect = SimEffect<WireMessage, ClusterNote>;
export type ClientOutcome = SimOutcome<ClientMember, WireMessage, ClusterNote>;
export type ServerOutcome = SimOutcome<ServerMember, WireMessage, ClusterNote>;
export type ClusterAction = SimAction<ClusterOrder>;
export type ClusterPlacedAction = ScheduledAction<ClusterOrder>;

/** The numbers of the timers. A client uses the first one for its timeouts. */
export const ELECTION_TIMER = 0;
export const HEARTBEAT_TIMER = 1;
/** A client keeps its session alive with it. */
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

/** A server that does not start empty. */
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
  /** By server id, for a leader. Null: as right after an election. */
  readonly nextIndex: readonly number[] | null;
  readonly matchIndex: readonly number[] | null;
  readonly up: boolean;
}

export interface InitialMessage {
  readonly from: ServerId;
  readonly to: ServerId;
  readonly message: Message;
}

/** How long a server works for each answer to a client, and for each entry that it sends to another server. */
export interface ServerWork {
  readonly commandUs: number;
  readonly entryUs: number;
}

/** Everything that a run depends on. Scenario files are translated to this. */
export interface ClusterSpec {
  readonly seed: number;
  readonly servers: number;
  readonly clients: number;
  /** The first voters, ascending. The other servers have no configuration until they are added. */
  readonly configuration: readonly ServerId[];
  readonly raft: Switches;
  /** The rules that are broken on purpose. With any of them the run is not Raft. */
  readonly broken: readonly BrokenRuleName[];
  /** No event says that a broken rule decided. */
  readonly secret?: boolean;
  /** Per server: the switches that it has set differently. */
  readonly serverFlags?: readonly (Partial<Flags> | null)[];
  readonly electionTimeout: TimeRange;
  /** Election timeouts are longer than the shortest one by a multiple of this. Absent: by any time. */
  readonly timeoutStepUs?: number;
  readonly heartbeatUs: number;
  readonly clientTimeoutUs: number;
  /** How long servers work. Absent: they need no time. */
  readonly work?: ServerWork;
  /** By `from * hosts + to` (host indexes: servers, then clients). */
  readonly links: readonly NetworkLink[];
  /** The connections and the disk of servers that join later. */
  readonly newcomer: SimSettings['newcomer'];
  /** Per server. */
  readonly writeLatency: readonly WriteLatency[];
  /** Per server: the first delays of its election timer. */
  readonly scriptedTimeouts: readonly (readonly number[])[];
  readonly holdMessages: boolean;
  readonly freezeTimers: boolean;
  /** Per server: how fast its clock runs, in parts per million. Absent: all clocks are right. */
  readonly clockRates?: readonly number[];
  readonly initial: readonly (InitialServer | null)[];
  readonly messages: readonly InitialMessage[];
  readonly actions: readonly ClusterPlacedAction[];
  /** The small protocol that the servers run instead of Raft. */
  readonly lesson?: LessonProtocol;
  readonly recorded?: RecordedRun;
}

/** A run that another program has made. It does not follow from a scenario, so no link or file can hold it. */
interface RecordedRun {
  readonly open: (
    ...parts: ConstructorParameters<typeof Simulation<ClusterMember, Disk, WireMessage, ClusterNote, ClusterOrder>>
  ) => ClusterRun;
  /** The address of the page at which somebody who has the record finds a step. */
  readonly hashAt: (step: number) => string;
  /** False if it does not show all that the safety rules look at, so that they would seem to break. */
  readonly isWhole: boolean;
}
