import type { Command, Operation, SessionStamp, Value } from '#raft/command.ts';
import type { Entry } from '#raft/log.ts';
import { EMPTY_STATE_MACHINE, type StateMachine, StateMachineDraft } from '../../cluster/machine.ts';
import type { CachedResponse, CommandResult, SessionRules } from '../../cluster/sessions.ts';
import type { ServerChange } from '../change.ts';
import { applyToKeyValue, isKeyOperation } from '../linearizability.ts';
import type { RewindableList, RewindableMap } from './journal.ts';

/** The other recorded facts that a replay depends on. */
interface ReplaySources {
  readonly machines: Pick<ReferenceMachines, 'at'>;
  readonly applied: RewindableList<{ readonly entry: Entry } | null>;
  /** The index at which each client command was first applied. */
  readonly copies: RewindableMap<string, number>;
}

/** The value that a key has from a given log index on. */
export interface KeyVersion {
  readonly index: number;
  readonly value: Value | null;
  /** The previous version, or null if there is none. */
  readonly before: KeyVersion | null;
  /** True if the entries leading here are unknown, so the key may have had other values since the previous version. */
  readonly isFirstKnown: boolean;
}

/** The version of a key that no entry has written. */
const ABSENT: KeyVersion = { index: 0, value: null, before: null, isFirstKnown: false };
const DONE: CommandResult = { ok: true, value: null };
/** The result of an entry that is unavailable, so that only the state machine after it is known. */
const UNKNOWN: CommandResult = { ok: true, value: null };

/**
 * Replays the log to compute the expected result of every entry and the history of every key, independently of what
 * servers report. Log index 1 is at position 0.
 */
export class LogReplay {
  /**
   * The replayed entry at each index. Null if it cannot justify any client's response: the entry itself is unknown
   * (only the state machine after it is), or its result belongs to another command.
   */
  private entries: (Entry | null)[] = [];
  private results: CommandResult[] = [];
  private readonly keys = new Map<string, { last: KeyVersion }>();

  get count(): number {
    return this.entries.length;
  }

  entryAt(index: number): Entry | null {
    return this.entries[index - 1] ?? null;
  }

  /** Returns whether the entry at this index was available for replay. */
  isKnown(index: number): boolean {
    return this.results[index - 1] !== UNKNOWN;
  }

  resultAt(index: number): CommandResult {
    return this.results[index - 1] ?? DONE;
  }

  lastVersion(key: string): KeyVersion {
    return this.keys.get(key)?.last ?? ABSENT;
  }

  /** Replays the entries that this server is the first to apply. */
  replayApplied({ after, was, is }: ServerChange, known: ReplaySources): void {
    if (is.lastApplied <= this.count || after.state.kind !== 'server') return;
    const { machine } = after.state;
    for (let index = this.count + 1; index <= is.lastApplied; index++) {
      const entry = known.applied.at(index - 1)?.entry ?? was.log.entryAt(index);
      if (entry === undefined || !this.replayEntry(index, entry, is.lastApplied, known))
        return this.resetFromMachine(machine, is.lastApplied);
    }
  }

  rewind(count: number): void {
    if (count >= this.count) return;
    this.entries.length = count;
    this.results.length = count;
    for (const about of this.keys.values()) while (about.last.index > count) about.last = about.last.before ?? ABSENT;
  }

  copy(): LogReplay {
    const copy = new LogReplay();
    copy.entries = this.entries.slice();
    copy.results = this.results.slice();
    for (const [key, { last }] of this.keys) copy.keys.set(key, { last });
    return copy;
  }

  /** Fallback for unavailable entries: takes the state machine's contents as the state at `lastIndex`. */
  private resetFromMachine({ contents }: StateMachine, lastIndex: number): void {
    while (this.count < lastIndex) this.add(null, UNKNOWN);
    for (const key of new Set([...this.keys.keys(), ...contents.keys()])) {
      const about = this.keyHistory(key);
      about.last = { index: lastIndex, value: contents.get(key) ?? null, before: about.last, isFirstKnown: true };
    }
  }

  private keyHistory(key: string): { last: KeyVersion } {
    const known = this.keys.get(key);
    if (known !== undefined) return known;
    const about = { last: ABSENT };
    this.keys.set(key, about);
    return about;
  }

  private add(entry: Entry | null, result: CommandResult): true {
    this.entries.push(entry);
    this.results.push(result);
    return true;
  }

  /**
   * Replays one entry, executing its command as often as the cluster guarantees: with sessions, only once. `last` is
   * the last index applied in the same step. Returns false if it cannot be determined whether the command ran.
   */
  private replayEntry(index: number, entry: Entry, last: number, known: ReplaySources): boolean {
    const { command } = entry;
    if (command.kind !== 'client' || isDuplicate(index, command, known)) return this.add(entry, DONE);
    const { operation, stamp } = command;
    const response = stamp === undefined ? null : findStoredResponse(stamp, index, last, known.machines);
    if (response === null || response?.index === index) return this.add(entry, this.runOperation(index, operation));
    if (response === undefined && known.machines.at(index) === null) return false;
    // With broken rules, two clients can share a session, and one gets the response to the other's command.
    if (response === undefined || !this.hasOperationAt(response.index, operation)) return this.add(null, DONE);
    return this.add(entry, response.result);
  }

  private hasOperationAt(index: number, operation: Operation): boolean {
    const command = this.entryAt(index)?.command;
    return command?.kind === 'client' && command.operation === operation;
  }

  private runOperation(index: number, operation: Operation): CommandResult {
    if (!isKeyOperation(operation)) return DONE;
    const about = this.keyHistory(operation.key);
    const before = about.last;
    // Fast path: most commands are `set`, which always succeeds.
    const { value, result } =
      operation.kind === 'set' ? { value: operation.value, result: DONE } : applyToKeyValue(before.value, operation);
    if (value !== before.value) about.last = { index, value, before, isFirstKnown: false };
    return result;
  }
}

/**
 * Returns the response that a correct state machine stores for a command, including the index at which the command ran.
 * Looks in the machine at `last`, the end of the step. Only if that has already discarded the response is the machine
 * at `index` computed.
 */
function findStoredResponse(
  { session, sequence }: SessionStamp,
  index: number,
  last: number,
  machines: ReplaySources['machines'],
): CachedResponse | undefined {
  const storedAt = (applied: number): CachedResponse | undefined =>
    machines.at(applied)?.sessions.get(session)?.responses.get(sequence);
  return storedAt(last) ?? storedAt(index);
}

/**
 * Returns whether this command was already applied at an earlier index. When the leader scans its log for duplicates, a
 * duplicate that was appended anyway must not run.
 */
function isDuplicate(index: number, { tag }: Extract<Command, { kind: 'client' }>, { copies }: ReplaySources): boolean {
  return tag !== undefined && (copies.at(`${tag.client}#${tag.request}`) ?? index) < index;
}

/**
 * The cache keeps the requested machines of this many recent indexes, and older ones whose index is a multiple of it.
 */
const CACHE_WINDOW = 64;

/**
 * The expected state machine after each index: the result of correctly applying the entry first applied at each index.
 * Maintained only if the cluster guarantees exactly-once execution. Most machines are recomputed on demand from an
 * earlier one, because storing all of them would take quadratic memory.
 */
export class ReferenceMachines {
  readonly rules: SessionRules;
  /** The command applied at each index (index 1 is at position 0), or null if it is unknown. */
  private commands: (Command | null)[] = [];
  /** Cached machines, keyed by log index. */
  private readonly known = new Map<number, StateMachine>();

  constructor(rules: SessionRules) {
    this.rules = rules;
  }

  get count(): number {
    return this.commands.length;
  }

  /** Returns the expected state machine after this index, or null if it is unknown. */
  at(index: number): StateMachine | null {
    let before = index;
    while (before > 0 && !this.known.has(before)) {
      if ((this.commands[before - 1] ?? null) === null) return null;
      before--;
    }
    const machine = this.known.get(before) ?? EMPTY_STATE_MACHINE;
    if (before === index) return machine;
    const draft = new StateMachineDraft(machine, this.rules);
    for (let next = before + 1; next <= index; next++) draft.apply(next, this.commands[next - 1] as Command);
    const computed = draft.finish();
    this.cache(index, computed);
    return computed;
  }

  /** Records the command at the next index that no server had applied before. */
  apply(command: Command): void {
    const before = this.count;
    const isKnown = before === 0 || this.known.has(before) || (this.commands[before - 1] ?? null) !== null;
    this.commands.push(isKnown ? command : null);
  }

  /** Skips the next index, whose entry is unknown, for example because an initial snapshot covers it. */
  skip(): void {
    this.commands.push(null);
  }

  /**
   * Records the machine at an index whose entry is unknown. The entry applied at an index never changes, so the machine
   * is valid in every branch of the run.
   */
  setKnown(index: number, machine: StateMachine): void {
    this.known.set(index, machine);
  }

  rewind(count: number): void {
    if (count >= this.count) return;
    this.commands.length = count;
    for (const index of this.known.keys()) if (index > count) this.known.delete(index);
  }

  copy(): ReferenceMachines {
    const copy = new ReferenceMachines(this.rules);
    copy.commands = this.commands.slice();
    for (const [index, machine] of this.known) copy.known.set(index, machine);
    return copy;
  }

  private cache(index: number, machine: StateMachine): void {
    this.known.set(index, machine);
    const old = index - CACHE_WINDOW;
    if (old % CACHE_WINDOW !== 0 && (this.commands[old - 1] ?? null) !== null) this.known.delete(old);
  }
}
