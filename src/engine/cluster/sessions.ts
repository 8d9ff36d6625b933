import { type EqualityBaseline, PagedMap } from '#base/paged-map.ts';
import { dataField, type FactsFromSchema, numberField } from '#base/variants.ts';
import type { Command, Operation, SessionStamp, Value } from '#raft/command.ts';
import type { ExpiryValues } from '#raft/rules/extensions.ts';
import { type Decision, rules } from '#raft/rules.ts';
import type { RaftConfig } from '#raft/switches.ts';
import { DEFAULT_SERVICE_BEHAVIOUR, type ServiceBehaviour } from '../broken-rules/broken-rule.ts';

/** The response to a command, cached for answering duplicates. */
export interface CachedResponse {
  readonly sequence: number;
  /** The index of the entry. */
  readonly index: number;
  readonly result: CommandResult;
}

export interface ClientSession {
  /** The index of the log entry that opened the session. */
  readonly id: number;
  /** The index of the session's latest entry. `usedUs` is the leader's time at that entry. */
  readonly usedIndex: number;
  readonly usedUs: number;
  /** Responses to requests below this sequence number have been discarded. */
  readonly firstKept: number;
  /** Keyed by sequence number. */
  readonly responses: PagedMap<CachedResponse>;
}

/** Client sessions keyed by id. Servers that have applied the same entries have the same sessions. */
export type SessionTable = ReadonlyMap<number, ClientSession>;

/** The part of a state machine that filters duplicate commands. */
export interface SessionState {
  readonly sessions: SessionTable;
  /** The latest leader timestamp among the applied entries. */
  readonly leaderUs: number;
}

/** Returns the responses in the order in which their commands were executed. */
export function sortResponsesByLogIndex(responses: PagedMap<CachedResponse>): CachedResponse[] {
  return [...responses].sort((a, b) => a.index - b.index);
}

/** Discards the cached responses that the client has confirmed receiving. */
function dropAcknowledgedResponses(session: ClientSession, { firstUnanswered }: SessionStamp): ClientSession {
  if (firstUnanswered <= session.firstKept) return session;
  const { id, usedIndex, usedUs, responses } = session;
  return { id, usedIndex, usedUs, firstKept: firstUnanswered, responses: responses.from(firstUnanswered) };
}

/**
 * Returns whether two state machines have equal sessions. `baseline` holds earlier states of both that were equal, so
 * that unchanged parts are not compared again.
 */
export function sessionStatesEqual(
  a: SessionState,
  b: SessionState,
  baseline: readonly [SessionState, SessionState] | null,
): boolean {
  if (a.sessions.size === 0 && b.sessions.size === 0) return true;
  if (a.leaderUs !== b.leaderUs || a.sessions.size !== b.sessions.size) return false;
  for (const [id, session] of a.sessions) {
    const otherSession = b.sessions.get(id);
    if (otherSession === undefined) return false;
    const was = baseline?.[0].sessions.get(id);
    const otherWas = baseline?.[1].sessions.get(id);
    const pages =
      was === undefined || otherWas === undefined ? null : { one: was.responses, other: otherWas.responses };
    if (!isSameSession(session, otherSession, pages)) return false;
  }
  return true;
}

function isSameSession(a: ClientSession, b: ClientSession, baseline: EqualityBaseline<CachedResponse> | null): boolean {
  return (
    a.usedIndex === b.usedIndex &&
    a.usedUs === b.usedUs &&
    a.firstKept === b.firstKept &&
    a.responses.equals(b.responses, isSameResponse, baseline)
  );
}

function isSameResponse(a: CachedResponse, b: CachedResponse): boolean {
  return a.sequence === b.sequence && a.index === b.index && isSameResult(a.result, b.result);
}

function isSameResult(a: CommandResult, b: CommandResult): boolean {
  if (a.ok) return b.ok && a.value === b.value;
  return !b.ok && a.error === b.error;
}

/** Returns the least recently used session. Throws if the table is empty. */
function leastRecentlyUsed(table: SessionTable): ClientSession {
  let oldest: ClientSession | null = null;
  for (const session of table.values()) {
    if (oldest === null || session.usedIndex < oldest.usedIndex) oldest = session;
  }
  if (oldest === null) throw new Error('there is no session');
  return oldest;
}

/** A mutable view of the session table for applying entries. The table is copied on the first write. */
export class SessionDraft {
  private table: Map<number, ClientSession> | null = null;
  private readonly original: SessionTable;

  constructor(original: SessionTable) {
    this.original = original;
  }

  /** The current sessions, or the original object if nothing changed. */
  get current(): SessionTable {
    return this.table ?? this.original;
  }

  put(session: ClientSession): void {
    this.writable().set(session.id, session);
  }

  remove(id: number): void {
    this.writable().delete(id);
  }

  private writable(): Map<number, ClientSession> {
    this.table ??= new Map(this.original);
    return this.table;
  }
}

/** The result of an applied operation. */
export type CommandResult =
  | { readonly ok: true; readonly value: Value | null }
  | { readonly ok: false; readonly error: 'notANumber' | 'compareFailed' | 'sessionExpired' };

const decision = dataField<Decision>();

/** The trace events about sessions in a server's state machine. */
export const SESSION_NOTES = {
  // State machines and clients
  /** A server's state machine opens a session. */
  SessionOpened: { session: numberField },
  SessionExpired: { session: numberField, decision },
  /** A duplicate command is skipped. */
  CopyFiltered: { index: numberField, session: numberField, sequence: numberField, decision },
  /** A command is skipped because its session has expired. */
  CommandExpired: { index: numberField, session: numberField, sequence: numberField, decision },
};

export type SessionNote = FactsFromSchema<typeof SESSION_NOTES>;

/** Settings for session expiry and duplicate detection. */
export interface SessionRules extends Pick<ServiceBehaviour, 'filtersCopies' | 'keepsResponses' | 'sessionClock'> {
  readonly sessionLimit: number;
  readonly sessionTimeoutUs: number;
}

export const DEFAULT_SESSION_RULES: SessionRules = createSessionRules({ sessionLimit: 0, sessionTimeoutMs: 0 });

export function createSessionRules(
  { sessionLimit, sessionTimeoutMs }: Pick<RaftConfig, 'sessionLimit' | 'sessionTimeoutMs'>,
  { filtersCopies, keepsResponses, sessionClock }: ServiceBehaviour = DEFAULT_SERVICE_BEHAVIOUR,
): SessionRules {
  return { sessionLimit, sessionTimeoutUs: sessionTimeoutMs * 1000, filtersCopies, keepsResponses, sessionClock };
}

type SessionCommand = Exclude<Command, { readonly kind: 'noop' | 'configuration' }>;

const EXPIRED: CommandResult = { ok: false, error: 'sessionExpired' };
const NO_RESPONSES: PagedMap<CachedResponse> = PagedMap.empty();

/**
 * Executes each command once, no matter how often it appears in the log. Sessions and their timestamps derive from the
 * log alone, so all servers filter the same duplicates and expire the same sessions at the same index.
 */
export class DuplicateCommandFilter {
  private readonly draft: SessionDraft;
  private readonly rules: SessionRules;
  private readonly localUs: number;
  private readonly note: ((note: SessionNote) => void) | null;
  private clockUs: number;

  constructor(
    machine: SessionState,
    machineRules: SessionRules,
    localUs: number,
    note: ((note: SessionNote) => void) | null,
  ) {
    this.draft = new SessionDraft(machine.sessions);
    this.clockUs = machine.leaderUs;
    this.rules = machineRules;
    this.localUs = localUs;
    this.note = note;
  }

  get sessions(): SessionTable {
    return this.draft.current;
  }

  get leaderUs(): number {
    return this.clockUs;
  }

  apply(index: number, command: SessionCommand, run: (operation: Operation) => CommandResult): CommandResult {
    this.advanceClock(command.leaderUs);
    switch (command.kind) {
      case 'register':
        return this.open(index);
      case 'keepAlive': {
        const session = this.draft.current.get(command.session);
        if (session === undefined) return EXPIRED;
        this.touch(session, index);
        return { ok: true, value: null };
      }
      case 'client':
        return command.stamp === undefined
          ? run(command.operation)
          : this.applyOnce(index, command.stamp, command.operation, run);
    }
  }

  /**
   * Advances the session clock and expires idle sessions. The time in the log never goes back, even after a leader with
   * a slower clock takes over.
   */
  private advanceClock(leaderUs: number | undefined): void {
    if (leaderUs === undefined) return;
    this.clockUs = this.rules.sessionClock === 'ownClock' ? this.localUs : Math.max(this.clockUs, leaderUs);
    for (const session of [...this.draft.current.values()]) this.expireIf(session, 0);
  }

  private expireIf(session: ClientSession, sessions: number): void {
    const { sessionLimit, sessionTimeoutUs } = this.rules;
    const values: ExpiryValues = { sessions, sessionLimit, idleUs: this.clockUs - session.usedUs, sessionTimeoutUs };
    if (!rules.sessionExpiryRule(values)) return;
    this.draft.remove(session.id);
    const decision = { rule: 'sessionExpiryRule', values: { ...values }, outcome: true } as const;
    this.note?.({ type: 'SessionExpired', session: session.id, decision });
  }

  private open(index: number): CommandResult {
    const { sessionLimit } = this.rules;
    this.draft.put({ id: index, usedIndex: index, usedUs: this.clockUs, firstKept: 1, responses: NO_RESPONSES });
    this.note?.({ type: 'SessionOpened', session: index });
    if (sessionLimit > 0 && this.draft.current.size > sessionLimit) {
      this.expireIf(leastRecentlyUsed(this.draft.current), this.draft.current.size);
    }
    return { ok: true, value: index };
  }

  private touch(session: ClientSession, index: number): void {
    const { id, firstKept, responses } = session;
    this.save(id, index, firstKept, responses);
  }

  private save(id: number, usedIndex: number, firstKept: number, responses: PagedMap<CachedResponse>): void {
    this.draft.put({ id, usedIndex, usedUs: this.clockUs, firstKept, responses });
  }

  /**
   * Executes a command, or returns the cached response for a duplicate. If that response was discarded, it is unknown
   * whether the command ran, so the result is SESSION_EXPIRED.
   */
  private applyOnce(
    index: number,
    stamp: SessionStamp,
    operation: Operation,
    run: (operation: Operation) => CommandResult,
  ): CommandResult {
    const found = this.draft.current.get(stamp.session);
    const known = found === undefined ? undefined : dropAcknowledgedResponses(found, stamp);
    if (known === undefined || stamp.sequence < known.firstKept) return this.refuse(index, stamp, known);

    const copy = this.rules.filtersCopies === 'whenProposed' ? undefined : known.responses.get(stamp.sequence);
    if (copy !== undefined) {
      this.touch(known, index);
      const decision = { rule: 'duplicateCommandRule', values: { copyAt: copy.index }, outcome: true } as const;
      const { session, sequence } = stamp;
      this.note?.({ type: 'CopyFiltered', index, session, sequence, decision });
      return copy.result;
    }

    const result = run(operation);
    const response: CachedResponse = { sequence: stamp.sequence, index, result };
    const kept = this.rules.keepsResponses === 'last' ? NO_RESPONSES : known.responses;
    this.save(known.id, index, known.firstKept, kept.with(stamp.sequence, response));
    return result;
  }

  private refuse(index: number, { session, sequence }: SessionStamp, known: ClientSession | undefined): CommandResult {
    const values = { sessionOpen: known !== undefined, sequence, firstKept: known?.firstKept ?? 0 };
    if (known !== undefined) this.touch(known, index);
    const decision = { rule: 'sessionRule', values, outcome: false } as const;
    this.note?.({ type: 'CommandExpired', index, session, sequence, decision });
    return EXPIRED;
  }
}
