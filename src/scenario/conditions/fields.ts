import type { FieldKind } from '#base/variants.ts';
import { formatCommand } from '#engine/cluster/command-text.ts';
import { FACT_FIELDS, getFactFields } from '#engine/cluster/fact-fields.ts';
import { MESSAGE_FIELDS } from '#engine/cluster/message-fields.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import {
  type ClientMember,
  type ClusterEnvelope,
  type ClusterHost,
  type Fact,
  type FinishedOperation,
  type ServerMember,
  TIMER_NAMES,
  type TraceEvent,
} from '#engine/cluster/types.ts';
import { votersOf } from '#raft/configuration.ts';
import type { Entry, Log } from '#raft/log.ts';
import { findRuleByNameOrCode, RULE_NAMES } from '#raft/rules/catalog.ts';
import { followersOf, type Role } from '#raft/server.ts';
import { type FollowerValues, spellsCommand } from './composite-values.ts';
import { respell } from './spelling.ts';
import type { QueryField, QueryKind, QueryScalar, QueryValue, ServerHost } from './values.ts';

type QueryFields = { readonly [name: string]: QueryField };

function addressName(address: number | null): string | null {
  return address === null ? null : formatAddress(address);
}

const raft = <V extends QueryValue>(kind: QueryKind, read: (server: ServerMember['raft']) => V): QueryField => ({
  kind,
  read: (host: ServerHost) => read(host.state.raft),
});

function byFollower(name: 'nextIndex' | 'matchIndex'): QueryField {
  return raft('byServer', (server): FollowerValues | null =>
    server.role === 'leader' ? { values: server[name], followers: followersOf(server) } : null,
  );
}

const DISK: QueryFields = {
  currentTerm: { kind: 'number', read: (disk: { readonly currentTerm: number }) => disk.currentTerm },
  votedFor: { kind: 'address', read: (disk: { readonly votedFor: number | null }) => addressName(disk.votedFor) },
  log: { kind: 'log', read: (disk: { readonly log: Log }) => disk.log },
};

/** Returns the lease's expiry on the leader's clock, in milliseconds like `time`. Null if there is no lease. */
function leaseMs(leaseUntilUs: number): number | null {
  return leaseUntilUs > 0 ? leaseUntilUs / 1000 : null;
}

const ROLES: { readonly [role in Role]: true } = {
  follower: true,
  'pre-candidate': true,
  candidate: true,
  leader: true,
};

/** The fields of a server, named as in Raft. Fields of a leader or candidate are `none` in other roles. */
const SERVER: QueryFields = {
  name: { kind: 'address', read: (host: ServerHost) => formatAddress(host.address) },
  up: { kind: 'flag', read: (host: ServerHost) => host.up },
  paused: { kind: 'flag', read: (host: ServerHost) => host.paused },
  role: { ...raft('text', (server) => server.role), words: Object.keys(ROLES) },
  currentTerm: raft('number', (server) => server.currentTerm),
  votedFor: raft('address', (server) => addressName(server.votedFor)),
  leaderId: raft('address', (server) => addressName(server.leaderId)),
  commitIndex: raft('number', (server) => server.commitIndex),
  lastApplied: raft('number', (server) => server.lastApplied),
  lastLogIndex: raft('number', (server) => server.log.lastIndex),
  lastLogTerm: raft('number', (server) => server.log.lastTerm),
  log: raft('log', (server) => server.log),
  voters: raft('number', (server) => votersOf(server.configuration).length),
  votes: raft('number', (server) => ('votesGranted' in server ? server.votesGranted.length : null)),
  nextIndex: byFollower('nextIndex'),
  matchIndex: byFollower('matchIndex'),
  leaseUntil: raft('number', (server) => (server.role === 'leader' ? leaseMs(server.rounds.leaseUntilUs) : null)),
  disk: { kind: 'disk', read: (host: ServerHost) => host.disk },
  writes: { kind: 'number', read: (host: ServerHost) => host.writes.length },
  machine: { kind: 'machine', read: (host: ServerHost) => host.state.machine.contents },
};

type ClientHost = ClusterHost & { readonly state: ClientMember };

function finishedAt({ state: { finished } }: ClientHost, index: number): FinishedOperation | null {
  return finished.get(index) ?? null;
}

const CLIENT: QueryFields = {
  waiting: { kind: 'number', read: ({ state }: ClientHost) => state.pending.size },
  finished: { kind: 'number', read: ({ state }: ClientHost) => state.finished.length },
  last: { kind: 'operation', read: (host: ClientHost) => finishedAt(host, host.state.finished.length - 1) },
};

/** The fields of a finished operation, as its client sees it. */
const OPERATION: QueryFields = {
  outcome: { kind: 'text', words: ['ok', 'failed', 'unknown'], read: ({ outcome }: FinishedOperation) => outcome },
  server: { kind: 'address', read: ({ server }: FinishedOperation) => addressName(server) },
  retries: { kind: 'number', read: ({ retries }: FinishedOperation) => retries },
  value: { kind: 'any', read: ({ result }: FinishedOperation) => (result?.ok === true ? result.value : null) },
  error: { kind: 'any', read: ({ result }: FinishedOperation) => (result?.ok === false ? result.error : null) },
};

const LOG: QueryFields = {
  length: { kind: 'number', read: (log: Log) => log.lastIndex - log.baseIndex },
  firstIndex: { kind: 'number', read: (log: Log) => log.baseIndex + 1 },
  lastIndex: { kind: 'number', read: (log: Log) => log.lastIndex },
  lastTerm: { kind: 'number', read: (log: Log) => log.lastTerm },
  baseIndex: { kind: 'number', read: (log: Log) => log.baseIndex },
  baseTerm: { kind: 'number', read: (log: Log) => log.baseTerm },
};

const ENTRY: QueryFields = {
  term: { kind: 'number', read: (entry: Entry) => entry.term },
  command: { kind: 'text', isSpelt: spellsCommand, read: (entry: Entry) => formatCommand(entry.command) },
};

const NO_FIELDS: QueryFields = {};
const FIELDS: { readonly [kind in QueryKind]: QueryFields } = {
  server: SERVER,
  log: LOG,
  entry: ENTRY,
  disk: DISK,
  client: CLIENT,
  operation: OPERATION,
  number: NO_FIELDS,
  text: NO_FIELDS,
  flag: NO_FIELDS,
  address: NO_FIELDS,
  byServer: NO_FIELDS,
  machine: NO_FIELDS,
  event: NO_FIELDS,
  any: NO_FIELDS,
};

/** Returns the field names of a query type. For events, returns every field that some event type has. */
export function listQueryFieldNames(kind: QueryKind): readonly string[] {
  return kind === 'event' ? [...EVENT_FIELDS.keys()] : Object.keys(FIELDS[kind]);
}

export function findQueryField(kind: QueryKind, name: string): QueryField | null {
  if (kind === 'event') return EVENT_FIELDS.get(name) ?? null;
  const fields = FIELDS[kind];
  return Object.hasOwn(fields, name) ? (fields[name] ?? null) : null;
}

/** For each type that supports `[...]`: the key type, the result type and the accessor. */
export const SUBSCRIPT_ACCESSORS: {
  readonly [kind in QueryKind]?: {
    readonly key: QueryKind;
    readonly kind: QueryKind;
    readonly read: (of: never, key: QueryScalar) => QueryValue;
  };
} = {
  log: { key: 'number', kind: 'entry', read: (log: Log, index) => log.entryAt(Number(index)) ?? null },
  byServer: {
    key: 'address',
    kind: 'number',
    read: ({ values }: FollowerValues, name) => values[Number(String(name).slice(1))] ?? null,
  },
  /** Indexed by request number, from 1. An unfinished operation yields `none`. */
  client: {
    key: 'number',
    kind: 'operation',
    read: ({ state }: ClientHost, request) =>
      state.finished.toArray().findLast((operation) => operation.request === Number(request)) ?? null,
  },
  machine: {
    key: 'text',
    kind: 'any',
    read: (contents: ReadonlyMap<string, QueryScalar>, key) => contents.get(String(key)) ?? null,
  },
};

/** Every type of trace event, in the order of `FACT_FIELDS`. */
const TYPES: readonly string[] = Object.keys(FACT_FIELDS);

/** Maps the kind of an event's field in files to its type in queries. */
const QUERY_KIND_BY_FIELD_KIND: { readonly [kind in FieldKind]: QueryKind } = {
  address: 'address',
  timer: 'text',
  number: 'number',
  text: 'text',
  flag: 'flag',
};

const ENVELOPE_FIELDS = new Map<string, QueryKind>([
  ['message', 'text'],
  ['from', 'any'],
  ['to', 'any'],
  ['term', 'number'],
  ['entries', 'number'],
  ['prevLogIndex', 'number'],
  ['prevLogTerm', 'number'],
  ['lastLogIndex', 'number'],
  ['lastLogTerm', 'number'],
]);

const APPLIED_COMMAND: QueryField = {
  kind: 'text',
  isSpelt: spellsCommand,
  read: ({ fact }: TraceEvent) => (fact.type === 'Applied' ? formatCommand(fact.command) : null),
};

/**
 * The fields of events: the common ones, those of messages, then those of each event type. `any` means that the type
 * depends on the event.
 */
const EVENT_FIELDS: ReadonlyMap<string, QueryField> = buildEventFields();

function buildEventFields(): Map<string, QueryField> {
  const kinds = new Map<string, QueryKind>([
    ['type', 'text'],
    ['server', 'address'],
    ...ENVELOPE_FIELDS,
    ['rule', 'text'],
  ]);
  for (const fields of Object.values(FACT_FIELDS)) {
    for (const [name, kind] of Object.entries<FieldKind>(fields)) {
      const known = kinds.get(name);
      const queryKind = QUERY_KIND_BY_FIELD_KIND[kind];
      const isAmbiguous = known !== undefined && known !== queryKind;
      kinds.set(name, isAmbiguous ? 'any' : queryKind);
    }
  }

  const words: { readonly [name: string]: readonly string[] } = {
    type: TYPES,
    message: Object.keys(MESSAGE_FIELDS),
    timer: TIMER_NAMES,
    rule: RULE_NAMES,
  };
  const field = (name: string, kind: QueryKind): QueryField => ({
    kind,
    ...(Object.hasOwn(words, name) && { words: words[name] }),
    // A query can also refer to a rule by its code.
    ...(name === 'rule' && { meant: findRuleByNameOrCode }),
    read: (event: TraceEvent) => eventValue(event, name),
  });
  return new Map([...kinds].map(([name, kind]) => [name, field(name, kind)])).set('command', APPLIED_COMMAND);
}

/** Whether events of a type can have a value for the field. The fields of a message count for all events about one. */
export function eventHasField(type: string, field: string): boolean {
  const name = respell(field, [...EVENT_FIELDS.keys()]);
  if (name === 'type' || name === 'server' || name === 'rule') return true;
  if (name === 'command') return type === 'Applied';
  return getFactFields(type)?.[name] !== undefined || (type.startsWith('Message') && ENVELOPE_FIELDS.has(name));
}

function eventValue({ fact, server }: TraceEvent, name: string): QueryScalar {
  if (name === 'type') return fact.type;
  if (name === 'server') return addressName(server);
  if (name === 'rule') return 'decision' in fact ? fact.decision.rule : null;
  const own = 'envelope' in fact ? envelopeValue(fact.envelope, name) : undefined;
  return own === undefined ? factValue(fact, name) : own;
}

/** Returns a field of the event's message, or undefined if `name` is not a message field. */
function envelopeValue(envelope: ClusterEnvelope, name: string): QueryScalar | undefined {
  const { message } = envelope;
  if (name === 'message') return message.type;
  if (name === 'from' || name === 'to') return formatAddress(envelope[name]);
  if (name === 'term') return 'term' in message ? message.term : null;
  if (name === 'prevLogIndex' || name === 'prevLogTerm') {
    return message.type === 'AppendEntriesRequest' ? message[name] : null;
  }
  if (name === 'lastLogIndex') return 'lastLogIndex' in message ? message.lastLogIndex : null;
  if (name === 'lastLogTerm') return 'lastLogTerm' in message ? message.lastLogTerm : null;
  if (name === 'entries') return message.type === 'AppendEntriesRequest' ? message.entries.count : null;
  return undefined;
}

function factValue(fact: Fact, name: string): QueryScalar {
  const kind = getFactFields(fact.type)?.[name];
  const value = (fact as Fact & { readonly [field: string]: unknown })[name];
  if (kind === undefined) return null;
  if (kind === 'address') return addressName(typeof value === 'number' ? value : null);
  if (kind === 'timer') return TIMER_NAMES[Number(value)] ?? null;
  return typeof value === 'object' || value === undefined ? null : (value as QueryScalar);
}
