import { createSnapshotData } from '#engine/cluster/machine.ts';
import { type Command, NO_OP } from '#raft/command.ts';
import { type Configuration, configurationOfVoters, union } from '#raft/configuration.ts';
import { type Entry, Log } from '#raft/log.ts';
import type { Message } from '#raft/messages.ts';
import type { Role } from '#raft/server.ts';
import type { UnknownJsonObject } from '../read/server-line.ts';
import type { TraceLineLocation, TraceLoggerCall } from './findings.ts';
import {
  formatTracedCommand,
  normalizeTraceFieldNames,
  readFields,
  readIntegerField,
  type TraceIndexConventions,
  throwInvalidField,
  toArrayOrEmpty,
  UnreadableTraceLineError,
} from './normalize.ts';

const STEP_LINE_TYPES = ['Started', 'TimerFired', 'CommandReceived', 'MessageReceived', 'StateChanged'] as const;
export const TRACE_LINE_TYPES = [
  ...STEP_LINE_TYPES,
  'WriteCompleted',
  'MessageSent',
  'Applied',
  'Crashed',
  'Cluster',
] as const;
const LINE_TYPES_WITH_STATE: readonly string[] = [...STEP_LINE_TYPES, 'WriteCompleted'];
const ROLES: readonly Role[] = ['pre-candidate', 'candidate', 'leader', 'follower'];
/** Higher addresses are reserved for clients. */
const MAX_SERVERS = 99;
const MAX_CACHED_ENTRIES = 100_000;
/** Traces do not include snapshot contents. */
export const EMPTY_SNAPSHOT_DATA = createSnapshotData(new Map());

export type RaftRpcMessage = Extract<Message, { readonly type: TraceLoggerCall }>;

export interface TracedServerState {
  readonly role: Role;
  readonly currentTerm: number;
  readonly votedFor: number | null;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly log: Log;
  /** Below this index, the log is unchanged since the server's previous step. */
  readonly changedFrom: number;
  readonly snapshotConfiguration: Configuration | null;
  /** When the election timer was last set and how long ago that was, on the server's own clock. */
  readonly timer: { readonly setUs: number; readonly ageUs: number } | null;
  readonly matchIndex: readonly (readonly [server: number, index: number])[];
}

/** A trace line converted to the engine's types. */
export interface ParsedTraceLine {
  readonly type: (typeof TRACE_LINE_TYPES)[number];
  readonly place: TraceLineLocation;
  readonly atUs: number;
  readonly server: number;
  readonly run: number;
  /** The sender or receiver of the message, or 0 if there is no message. */
  readonly peer: number;
  readonly message: RaftRpcMessage | null;
  readonly request: RaftRpcMessage | null;
  readonly answer: RaftRpcMessage | null;
  readonly state: TracedServerState | null;
  readonly applied: { readonly index: number; readonly command: string } | null;
}

/** The array in which the traced implementation stores its log. `first` is the log index of its first item. */
interface TracedLog {
  readonly items: Entry[];
  firstReported: number | null;
  first: number;
  log: Log;
  changedFrom: number;
}

export function isPositiveResponse(answer: Message | null): boolean {
  if (answer?.type === 'InstallSnapshotResponse') return answer.matchIndex > 0;
  return (
    answer !== null && (('success' in answer && answer.success) || ('voteGranted' in answer && answer.voteGranted))
  );
}

/** `reportedMatchIndex` is the matchIndex in the traced response, or null if it has none. */
function createAppendResponse(
  term: number,
  success: unknown,
  reportedMatchIndex: number | null,
  request: RaftRpcMessage | null,
): RaftRpcMessage {
  const asked = request?.type === 'AppendEntriesRequest' ? request : null;
  const call = success === undefined ? 'InstallSnapshotResponse' : 'AppendEntriesResponse';
  if (asked === null && reportedMatchIndex === null) throw new UnreadableTraceLineError({ kind: 'noRequest', call });
  if (typeof success !== 'boolean') return throwInvalidField('success');
  const prevLogIndex = asked?.prevLogIndex ?? 0;
  const matchIndex = success ? (reportedMatchIndex ?? prevLogIndex + (asked?.entries.count ?? 0)) : 0;
  return { type: 'AppendEntriesResponse', term, success, matchIndex, prevLogIndex, conflict: null };
}

/** Returns the log index of the array's first item, and the index and term at which the snapshot ends. */
function parseLogStart(
  json: UnknownJsonObject,
  { items, firstReported }: TracedLog,
  { shift, hasPlaceholder, placeholderIndex }: TraceIndexConventions,
) {
  const snapshotTerm = 'snapshotterm' in json ? readIntegerField(json, 'snapshotTerm') : 0;
  const snapshotIndex =
    snapshotTerm > 0 || Number(json['snapshotindex']) > 0 ? readIntegerField(json, 'snapshotIndex', shift) : 0;
  const after = Number(!hasPlaceholder);
  const first =
    'firstindex' in json
      ? readIntegerField(json, 'firstIndex', shift)
      : (firstReported ?? (snapshotIndex || placeholderIndex) + after);
  const base = snapshotIndex || (hasPlaceholder ? first : 0);
  const baseTerm = snapshotTerm || (items[base - first]?.term ?? 0);
  if (first > base + 1 || (base === 0 && baseTerm > 0 && !('snapshotindex' in json)))
    throw new UnreadableTraceLineError({ kind: 'noSnapshot' });
  return { first, base, baseTerm };
}

/** Parses the trace lines of one cluster. */
export class TraceLineParser {
  readonly names: string[] = [];
  readonly size: number;
  readonly configuration: Configuration;
  readonly counting: TraceIndexConventions;
  hasConfigurations = false;
  private readonly logs = new Map<string, TracedLog>();
  /** Interns log entries, because requests repeat the same ones many times. */
  private readonly entries = new Map<string, Entry>();

  constructor(cluster: UnknownJsonObject, counting: TraceIndexConventions) {
    this.counting = counting;
    const named = toArrayOrEmpty(cluster['servers']);
    this.size = named.length || readIntegerField(cluster, 'servers');
    if (this.size < 1 || this.size > MAX_SERVERS) throwInvalidField('servers');
    const all = Array.from({ length: this.size }, (_, index) => index + 1);
    const listed = named.length === 0 ? counting.servers : named;
    const first = [0, 1].find((number) => listed.includes(number));
    const areNumbered =
      first !== undefined && (named.length === 0 || all.every((id) => named.includes(id - 1 + first)));
    // Internal IDs are 1-based. If the trace numbers its servers from 0, server 0 gets the last ID, so that the others
    // keep their numbers, here and in conditions such as `leader(S1)`.
    for (const name of areNumbered ? all.map((id) => id % (this.size + first)) : named)
      this.getServerId(name, 'servers');
    this.configuration = this.parseConfiguration(cluster) ?? configurationOfVoters(all);
  }

  parse(json: UnknownJsonObject, location: TraceLineLocation, atUs: number): ParsedTraceLine {
    const isDead = /^(dead|shutdown|stopped|killed)$/i.test(String(json['role']));
    const type = isDead
      ? 'Crashed'
      : (TRACE_LINE_TYPES.find((known) => known === json['type']) ?? throwInvalidField('type'));
    const server = this.getServerId(json['server'], 'server');
    const run = Number(json['run']) || 0;
    const { peer, message, request, answer } = this.parseMessages(json, server);
    const state = LINE_TYPES_WITH_STATE.includes(type) ? this.parseState(json, `${server} ${run}`) : null;
    const index = type === 'Applied' ? readIntegerField(json, 'index', this.counting.applyShift) : 0;
    const applied = index > 0 ? { index, command: formatTracedCommand(json['command']) } : null;
    return { type, place: location, atUs, server, run, peer, message, request, answer, state, applied };
  }

  getServerId(name: unknown, member: string): number {
    if (typeof name !== 'number' && typeof name !== 'string') return throwInvalidField(member);
    const known = this.names.indexOf(String(name)) + 1;
    return known || (this.names.length < MAX_SERVERS ? this.names.push(String(name)) : throwInvalidField(member));
  }

  parseMessages(
    json: UnknownJsonObject,
    server: number,
  ): Pick<ParsedTraceLine, 'peer' | 'message' | 'request' | 'answer'> {
    const side = json['type'] === 'MessageSent' ? 'to' : json['type'] === 'MessageReceived' ? 'from' : null;
    if (side === null) return { peer: 0, message: null, request: null, answer: null };
    const peer = this.getServerId(json[side], side);
    const [sender, receiver] = side === 'to' ? [server, peer] : [peer, server];
    const fields = readFields(json['message'] ?? throwInvalidField('message'), 'message');
    const message = this.parseRequest(fields, sender);
    if (message !== null) {
      const answer = json['answer'] ? this.parseResponse(readFields(json['answer'], 'answer'), message) : null;
      return { peer, message, request: null, answer };
    }
    const request = this.parseRequest(readFields(json['request'], 'request'), receiver);
    return { peer, message: this.parseResponse(fields, request), request, answer: null };
  }

  private parseRequest(fields: UnknownJsonObject, sender: number): RaftRpcMessage | null {
    const { shift, commitShift } = this.counting;
    if ('success' in fields || 'votegranted' in fields) return null;

    if ('prevlogindex' in fields || 'entries' in fields) {
      const prevLogIndex = readIntegerField(fields, 'prevLogIndex', shift);
      const prevLogTerm = readIntegerField(fields, 'prevLogTerm');
      const items = toArrayOrEmpty(fields['entries']).map((entry) => this.parseEntry(entry));
      const entries = Log.after(prevLogIndex, prevLogTerm, items).range(prevLogIndex + 1, items.length);
      const term = readIntegerField(fields, 'term');
      const leaderCommit = readIntegerField(fields, 'leaderCommit', commitShift);
      return { type: 'AppendEntriesRequest', term, leaderId: sender, prevLogIndex, prevLogTerm, entries, leaderCommit };
    }

    if ('snapshotterm' in fields) {
      const end = {
        lastIndex: readIntegerField(fields, 'snapshotIndex', shift),
        lastTerm: readIntegerField(fields, 'snapshotTerm'),
      };
      const chunk = {
        offset: 0,
        data: { data: EMPTY_SNAPSHOT_DATA, offset: 0, count: 0 },
        done: fields['done'] !== false,
      };
      const leader = { term: readIntegerField(fields, 'term'), leaderId: sender, lastConfig: this.configuration };
      return { type: 'InstallSnapshotRequest', ...leader, ...end, ...chunk };
    }

    if (!('lastlogterm' in fields || 'candidateid' in fields)) return null;
    const last = {
      lastLogIndex: readIntegerField(fields, 'lastLogIndex', shift),
      lastLogTerm: readIntegerField(fields, 'lastLogTerm'),
    };
    const asked = { term: readIntegerField(fields, 'term'), candidateId: sender, ...last };
    if (fields['prevote'] === true) return { type: 'PreVoteRequest', ...asked };
    return { type: 'RequestVoteRequest', ...asked, byTransfer: false };
  }

  private parseResponse(fields: UnknownJsonObject, request: RaftRpcMessage | null): RaftRpcMessage {
    const term = readIntegerField(fields, 'term');
    const { success, votegranted: voteGranted } = fields;
    const reportedMatchIndex =
      'matchindex' in fields ? readIntegerField(fields, 'matchIndex', this.counting.shift) : null;
    if (request?.type === 'InstallSnapshotRequest') {
      const { lastIndex, done } = request;
      const matchIndex = reportedMatchIndex ?? (done && term <= request.term && success !== false ? lastIndex : 0);
      return { type: 'InstallSnapshotResponse', term, lastIndex, offset: 0, received: 0, matchIndex };
    }
    if (request === null ? voteGranted !== undefined : request.type !== 'AppendEntriesRequest') {
      if (typeof voteGranted !== 'boolean') return throwInvalidField('voteGranted');
      const isPre = request?.type === 'PreVoteRequest' || fields['prevote'] === true;
      return { type: isPre ? 'PreVoteResponse' : 'RequestVoteResponse', term, voteGranted };
    }
    return createAppendResponse(term, success, reportedMatchIndex, request);
  }

  private parseConfiguration(fields: UnknownJsonObject): Configuration | null {
    if (toArrayOrEmpty(fields['voters']).length === 0) return null;
    this.hasConfigurations = true;
    const [voters = [], learners = [], old = []] = ['voters', 'learners', 'oldvoters']
      .map((member) => toArrayOrEmpty(fields[member]).map((name) => this.getServerId(name, member)))
      .map((ids) => union([], ids));
    return { voters, learners, old: old.length === 0 ? null : old };
  }

  private parseEntry(json: unknown): Entry {
    const fields = readFields(json, 'log');
    const term = readIntegerField(fields, 'term');
    const configuration =
      this.parseConfiguration(fields) ?? this.parseConfiguration(normalizeTraceFieldNames(fields['command']));
    const name = configuration === null ? formatTracedCommand(fields['command']) : JSON.stringify(configuration);
    const known = this.entries.get(`${term} ${name}`);
    if (known !== undefined) return known;
    const command: Command = name === '' ? NO_OP : { kind: 'client', operation: { kind: 'run', name } };
    const entry: Entry = { term, command: configuration === null ? command : { kind: 'configuration', configuration } };
    if (this.entries.size >= MAX_CACHED_ENTRIES) this.entries.clear();
    this.entries.set(`${term} ${name}`, entry);
    return entry;
  }

  private parseState(json: UnknownJsonObject, owner: string): TracedServerState {
    const { shift, commitShift } = this.counting;
    const role = String(json['role'])
      .toLowerCase()
      .replace(/pre.?c/, 'pre-c');

    const known = json['type'] === 'Started' && !json['run'] ? undefined : this.logs.get(owner);
    const held = known ?? { items: [], firstReported: null, first: 1, log: Log.empty, changedFrom: 1 };
    this.logs.set(owner, held);
    this.readLog(json, held);
    const { log, changedFrom } = held;
    if (json['type'] !== 'WriteCompleted') held.changedFrom = log.lastIndex + 1;

    const { timersetus: setUs, matchindex: matches, votedfor: vote } = json;
    return {
      role: ROLES.find((word) => role.includes(word)) ?? throwInvalidField('role'),
      currentTerm: readIntegerField(json, 'currentTerm'),
      votedFor: this.names.indexOf(String(vote)) + 1 || (vote === undefined ? throwInvalidField('votedFor') : null),
      commitIndex: readIntegerField(json, 'commitIndex', commitShift),
      lastApplied: 'lastapplied' in json ? readIntegerField(json, 'lastApplied', commitShift) : 0,
      log,
      changedFrom,
      snapshotConfiguration: this.parseConfiguration(normalizeTraceFieldNames(json['snapshotconfiguration'])),
      timer: typeof setUs === 'number' ? { setUs, ageUs: Number(json['atus']) - setUs } : null,
      matchIndex: Object.entries(matches ?? {}).map(([name, to]) => [this.names.indexOf(name) + 1, Number(to) + shift]),
    };
  }

  private readLog(json: UnknownJsonObject, held: TracedLog): void {
    const { shift } = this.counting;
    const { items } = held;
    const from = 'logfrom' in json ? readIntegerField(json, 'logFrom') : 'log' in json ? 0 : items.length;
    if (from > items.length) throwInvalidField('logFrom');
    const added = toArrayOrEmpty(json['log']);
    items.length = from;
    for (const entry of added) items.push(this.parseEntry(entry));
    if (from === 0) held.firstReported = Number(normalizeTraceFieldNames(added[0])['index']) + shift || null;
    const { first, base, baseTerm } = parseLogStart(json, held, this.counting);
    const isMoved = first !== held.first || base !== held.log.baseIndex || baseTerm !== held.log.baseTerm;
    const changed = Math.max(base + 1, isMoved ? 0 : first + from);
    if (isMoved) held.log = Log.after(base, baseTerm, []);
    else if (changed <= held.log.lastIndex) held.log = held.log.truncateFrom(changed);
    for (const entry of items.slice(changed - first)) held.log = held.log.append(entry);
    held.first = first;
    held.changedFrom = Math.min(held.changedFrom, changed);
  }
}
