import type { LogObservationCollector } from '../read/observation-collector.ts';
import { isRecord, type UnknownJsonObject } from '../read/server-line.ts';
import {
  getOrCreate,
  type LogObservation,
  type SelfReportedState,
  type ServerKey,
  type TracedLogEntry,
  type TracedMessage,
} from '../recording.ts';
import { createMessageFromEtcdType, matchReceivesToSends, ROLE_BY_ETCD_STATE, recordVoteResponse } from './messages.ts';

/**
 * Parses the trace that etcd's Raft library writes when built with the `with_tla` tag: one event per line, each with
 * its server's state. It has no payloads, entry terms or follower append events; `inferFollowerLogChanges` reconstructs
 * the last. IDs are decimal in the trace but hexadecimal in the library's logs.
 */

/** The complete server state that every event reports. */
type TracedState = Required<Omit<SelfReportedState, 'lastTerm'>>;

/** The context from a server's earlier events that is needed to interpret the next one. */
interface PreviousEvent {
  readonly own: TracedState;
  /**
   * The number of entries whose append was logged but which `own.lastIndex` does not include yet. The library may log
   * several append events before the log grows.
   */
  readonly announced: number;
  readonly voters: string;
  /** The line of the last announced entry, used to skip duplicates. */
  readonly line: string;
}

export class EtcdRaftTraceParser {
  private readonly notes: LogObservationCollector;
  private readonly before = new Map<string, PreviousEvent>();

  constructor(notes: LogObservationCollector) {
    this.notes = notes;
  }

  /** Records a trace event from a line's JSON fields. Returns false if the line is not such an event. */
  parseEvent(fields: UnknownJsonObject): boolean {
    const { event } = fields;
    if (!isRecord(event) || typeof event['name'] !== 'string' || typeof event['nid'] !== 'string') return false;
    const own = parseState(event);
    if (own === null) return false;
    const server = toHexId(event['nid']);
    this.notes.names.registerId(server, { name: event['nid'].length < 10 ? event['nid'] : '' });
    if (event['name'] === 'InitState') this.notes.startProcess();
    this.notes.setWriter(server);
    const message = isRecord(event['msg']) ? parseMessage(event['msg']) : null;
    if (event['name'] === 'Replicate' || event['name'] === 'ChangeConf')
      this.recordAppend(own, server, JSON.stringify(fields), event['name'] === 'ChangeConf');
    else if (message === null) this.recordStateChange(event['name'], event, own, server);
    else this.recordMessage(event['name'], message, own, server);
    return true;
  }

  private recordMessage(name: string, message: TracedMessage, own: TracedState, server: string): void {
    const type = name.startsWith('Send') ? 'sent' : 'received';
    this.notes.record({ type, message }, own);
    recordVoteResponse(this.notes, type, message, own);
    this.rememberState(server, own);
  }

  private recordStateChange(name: string, event: UnknownJsonObject, own: TracedState, server: string): void {
    const { notes } = this;
    const before = this.before.get(server);
    switch (name) {
      case 'InitState':
        notes.record({ type: 'stateRead' }, own);
        break;
      case 'BecomeFollower':
      case 'BecomeCandidate':
      case 'BecomeLeader':
        notes.record({ type: 'role', role: own.role, term: own.term }, own);
        break;
      case 'ApplyConfChange':
        this.recordBootstrap(own, before);
        return this.recordConfiguration(event, own, server);
      default:
        if (before !== undefined && own.commitIndex > before.own.commitIndex)
          notes.record({ type: 'committed', index: own.commitIndex }, own);
        else notes.record({ type: 'stateReported' }, own);
    }

    this.rememberState(server, own);
  }

  /**
   * Records the entry that a leader appends. The library logs the event before the log grows, possibly several times in
   * a row, so the entry's index is the reported last index plus the number of appends announced so far.
   */
  private recordAppend(own: TracedState, server: string, line: string, isConfiguration: boolean): void {
    const before = this.before.get(server);
    if (before?.line === line) return;
    const announced = before?.own.lastIndex === own.lastIndex ? before.announced + 1 : 1;
    const index = own.lastIndex + announced;
    const entry = { index, term: own.term, ...(isConfiguration && { isConfiguration }) };
    this.notes.record({ type: 'appended', entries: [entry] }, { ...own, lastIndex: index });
    this.before.set(server, { own, announced, line, voters: before?.voters ?? '' });
  }

  /** A new cluster starts with one term-1 entry per server, for which no append event is logged. */
  private recordBootstrap({ term, lastIndex }: TracedState, before: PreviousEvent | undefined): void {
    if (before?.own.lastIndex !== 0 || lastIndex === 0 || term !== 1) return;
    const entries = Array.from({ length: lastIndex }, (_, position) => ({ index: position + 1, term: 1 }));
    this.notes.record({ type: 'appended', entries });
  }

  private recordConfiguration(event: UnknownJsonObject, own: TracedState, server: string): void {
    const change = isRecord(event['prop']) ? event['prop']['cc'] : null;
    const voters = isRecord(change) ? parseIds(change['newconf']) : [];
    const isSame = this.before.get(server)?.voters === voters.join();
    if (isSame || voters.length === 0) this.notes.record({ type: 'stateReported' }, own);
    else this.notes.record({ type: 'configuration', voters, learners: [], outgoing: [] }, own);
    this.before.set(server, { own, announced: 0, line: '', voters: voters.join() });
  }

  private rememberState(server: string, own: TracedState): void {
    this.before.set(server, { own, announced: 0, line: '', voters: this.before.get(server)?.voters ?? '' });
  }
}

/** Returns null if the event's state is not in the library's format. */
function parseState(event: UnknownJsonObject): TracedState | null {
  const { state, role: name, log: lastIndex } = event;
  const role = typeof name === 'string' ? ROLE_BY_ETCD_STATE[name] : undefined;
  if (!isRecord(state) || role === undefined || typeof lastIndex !== 'number') return null;
  const { term, vote, commit: commitIndex } = state;
  if (typeof term !== 'number' || typeof vote !== 'string' || typeof commitIndex !== 'number') return null;
  return { role, term, votedFor: vote === '0' ? null : toHexId(vote), commitIndex, lastIndex };
}

function parseMessage(message: UnknownJsonObject): TracedMessage | null {
  const { type, from, to, term, entries, logTerm, index, commit, reject } = message;
  if (typeof type !== 'string' || typeof from !== 'string' || typeof to !== 'string') return null;
  return createMessageFromEtcdType(type, {
    from: toHexId(from),
    to: toHexId(to),
    term: typeof term === 'number' ? term : null,
    // For a snapshot, the library puts the last index in the entry count field.
    index: numberOrZero(type === 'MsgSnap' ? entries : index),
    logTerm: numberOrZero(logTerm),
    entryCount: numberOrZero(entries),
    commitIndex: numberOrZero(commit),
    isRejected: reject === true,
  });
}

function numberOrZero(value: unknown): number {
  return typeof value === 'number' ? value : 0;
}

function parseIds(list: unknown): string[] {
  return Array.isArray(list) ? list.flatMap((id) => (typeof id === 'string' ? [toHexId(id)] : [])) : [];
}

/** Converts a decimal ID to the hexadecimal form used in the library's logs. */
function toHexId(decimal: string): string {
  return /^\d{1,20}$/.test(decimal) ? BigInt(decimal).toString(16) : decimal;
}

/** The terms of a request's entries in the sender's log at the time of sending. Null where unknown. */
type Terms = readonly (number | null)[];

/** A larger entry count in a request is treated as corrupt. */
const MAX_ENTRIES = 100_000;

/** A request that a follower has received but not answered yet. */
interface PendingRequest {
  readonly message: TracedMessage;
  readonly terms: Terms;
}

/**
 * Adds the followers' log changes to traces that show them only through messages. A follower that acknowledges a
 * request has its entries, which are those the leader had when sending it.
 */
export function inferFollowerLogChanges(
  observations: readonly LogObservation[],
  omitsFollowerAppends: (file: number) => boolean,
): readonly LogObservation[] {
  if (!observations.some(({ file, fact }) => fact.type === 'received' && omitsFollowerAppends(file)))
    return observations;
  const followers = new FollowerLogTracker(observations);
  return observations.flatMap((observation) =>
    omitsFollowerAppends(observation.file)
      ? [...followers.inferChangesBefore(observation), followers.addLogEndsToVote(observation)]
      : [observation],
  );
}

class FollowerLogTracker {
  private readonly sendings: ReadonlyMap<LogObservation, LogObservation>;
  private readonly logs = new Map<ServerKey, KnownLog>();
  private readonly contents = new Map<LogObservation, Terms>();
  private readonly requests = new Map<ServerKey, PendingRequest>();
  private readonly voteRequests = new Map<ServerKey, TracedMessage>();

  constructor(observations: readonly LogObservation[]) {
    this.sendings = matchReceivesToSends(observations);
  }

  /** Returns the unlogged changes to the server's log just before this observation. */
  inferChangesBefore(observation: LogObservation): LogObservation[] {
    const { fact, server } = observation;
    const log = this.getLog(server);
    if (fact.type === 'appended') for (const { index, term } of fact.entries) log.put(index, term);
    if (fact.type === 'stateRead') log.truncateTo(Math.min(log.lastIndex, observation.own?.lastIndex ?? 0));
    if (fact.type === 'sent' && fact.message.kind === 'appendRequest') {
      const { index = 0, entryCount = 0 } = fact.message;
      const length = entryCount > MAX_ENTRIES ? 0 : entryCount;
      this.contents.set(
        observation,
        Array.from({ length }, (_, position) => log.termAt(index + 1 + position)),
      );
    }
    if (fact.type === 'received') this.receive(observation, fact.message);
    return fact.type === 'sent' && fact.message.kind === 'appendResponse'
      ? this.confirm(observation, fact.message)
      : [];
  }

  /** Adds to a vote decision the ends of the two logs that were compared: the candidate's and the voter's. */
  addLogEndsToVote(observation: LogObservation): LogObservation {
    const { server, fact, own } = observation;
    if ((fact.type !== 'voteGranted' && fact.type !== 'voteRefused') || own?.lastIndex === undefined)
      return observation;
    const request = this.voteRequests.get(server);
    const log = this.getLog(server);
    const lastTerm = log.lastIndex === own.lastIndex ? log.termAt(own.lastIndex) : null;
    if (request === undefined || request.from !== fact.peer || request.term !== fact.term || lastTerm === null)
      return observation;
    const { index = null, logTerm = null } = request;
    return { ...observation, fact: { ...fact, lastIndex: index, lastTerm: logTerm }, own: { ...own, lastTerm } };
  }

  private receive(observation: LogObservation, message: TracedMessage): void {
    if (message.kind === 'voteRequest') this.voteRequests.set(observation.server, message);
    if (message.kind !== 'appendRequest' && message.kind !== 'snapshot') return;
    const sent = this.sendings.get(observation);
    this.requests.set(observation.server, { message, terms: (sent && this.contents.get(sent)) ?? [] });
  }

  private confirm(observation: LogObservation, answer: TracedMessage): LogObservation[] {
    const { server } = observation;
    const request = this.requests.get(server);
    this.requests.delete(server);
    if (request === undefined || answer.isRejected === true || request.message.from !== answer.to) return [];
    const { kind, from, index = 0, entryCount = 0 } = request.message;
    // A follower ignores entries that it knows to be committed, and acknowledges its commit index instead.
    if (answer.index !== index + entryCount || entryCount > MAX_ENTRIES) return [];

    const { file, line, atUs } = observation;
    const add = (fact: LogObservation['fact']): LogObservation => ({ file, line, atUs, server, fact });
    const log = this.getLog(server);
    if (kind === 'snapshot') {
      log.truncateTo(0);
      log.truncateTo(index);
      return [add({ type: 'snapshotReceived', peer: from, index })];
    }

    const entries = Array.from({ length: entryCount }, (_, position): TracedLogEntry => {
      return { index: index + 1 + position, term: request.terms[position] ?? null };
    });
    const fresh = entries.findIndex(
      (entry) => entry.index > log.lastIndex || differs(log.termAt(entry.index), entry.term),
    );
    if (fresh < 0) return [];

    const added = entries.slice(fresh);
    const fromIndex = index + 1 + fresh;
    const isConflict = fromIndex <= log.lastIndex;
    for (const { index: at, term } of added) log.put(at, term);
    const appended = add({ type: 'appended', entries: added });
    return isConflict ? [add({ type: 'truncated', fromIndex }), appended] : [appended];
  }

  private getLog(server: ServerKey): KnownLog {
    return getOrCreate(this.logs, server, () => new KnownLog());
  }
}

function differs(known: number | null, term: number | null): boolean {
  return known !== null && term !== null && known !== term;
}

/** A server's log as far as a trace reveals it: its last index and the terms of some entries. */
class KnownLog {
  private readonly terms = new Map<number, number>();
  lastIndex = 0;

  /** Returns the entry's term, or null if unknown. Index 0 has term 0, as in Raft. */
  termAt(index: number): number | null {
    return index === 0 ? 0 : (this.terms.get(index) ?? null);
  }

  /** Stores an entry and makes it the last one. */
  put(index: number, term: number | null): void {
    this.truncateTo(index - 1);
    this.lastIndex = index;
    if (term !== null) this.terms.set(index, term);
  }

  /** Sets the last index and forgets all later entries. */
  truncateTo(lastIndex: number): void {
    if (lastIndex < this.lastIndex)
      for (const index of this.terms.keys()) if (index > lastIndex) this.terms.delete(index);
    this.lastIndex = lastIndex;
  }
}
