import { type Command, NO_OP, type Operation, type SessionStamp, type Value } from '../../../raft/command.ts';
import type { Entry } from '../../../raft/log.ts';
import type { Server } from '../../../raft/server.ts';
import { isRequestFromClient, requestToCommand } from '../../cluster/client-requests.ts';
import { getServerRaftConfig } from '../../cluster/cluster.ts';
import { EMPTY_STATE_MACHINE, type StateMachine, StateMachineDraft } from '../../cluster/machine.ts';
import type { CachedResponse, CommandResult, SessionRules } from '../../cluster/sessions.ts';
import type { ClusterSpec, ClusterStep } from '../../cluster/types.ts';
import { readClockAt } from '../../simulation/clock.ts';
import { StepKind } from '../../simulation/simulation-core.ts';
import type { ServerChange } from '../change.ts';
import { applyToKeyValue, isKeyOperation } from '../linearizability.ts';
import type { RewindableList, RewindableMap } from './journal.ts';

/** What a replay needs to know besides. */
interface ReplaySources {
  readonly spec: ClusterSpec;
  readonly machines: Pick<ReferenceMachines, 'at'>;
  readonly applied: RewindableList<{ readonly entry: Entry } | null>;
  /** The index at which each command of a client was applied first. */
  readonly copies: RewindableMap<string, number>;
}

/** The value of a key from an index on. */
export interface KeyVersion {
  readonly index: number;
  readonly value: Value | null;
  /** Null where there was no other. */
  readonly before: KeyVersion | null;
  /** The entries that led here are unknown, so the key may have had other values since the version before. */
  readonly isFirstKnown: boolean;
}

/** A key of which no entry speaks. */
const ABSENT: KeyVersion = { index: 0, value: null, before: null, isFirstKnown: false };
const DONE: CommandResult = { ok: true, value: null };
/** Of an entry of which nothing is left but the state machine after it. */
const UNKNOWN: CommandResult = { ok: true, value: null };

/** What the log makes of every entry and every key, whatever servers say. Index 1 is at place 0. */
export class LogReplay {
  /** Null where it explains no answer: only the state machine after it is known, or its result belongs to another. */
  private entries: (Entry | null)[] = [];
  private results: CommandResult[] = [];
  private readonly keys = new Map<string, { last: KeyVersion }>();

  get count(): number {
    return this.entries.length;
  }

  entryAt(index: number): Entry | null {
    return this.entries[index - 1] ?? null;
  }

  /** Whether anything is known of the entry at this index. */
  isKnown(index: number): boolean {
    return this.results[index - 1] !== UNKNOWN;
  }

  resultAt(index: number): CommandResult {
    return this.results[index - 1] ?? DONE;
  }

  lastVersion(key: string): KeyVersion {
    return this.keys.get(key)?.last ?? ABSENT;
  }

  /** Replays what a server has applied before all others. */
  replayApplied({ after, was, is, step }: ServerChange, known: ReplaySources): void {
    if (is.lastApplied <= this.count || after.state.kind !== 'server') return;
    const { machine } = after.state;
    for (let index = this.count + 1; index <= is.lastApplied; index++) {
      const entry =
        known.applied.at(index - 1)?.entry ??
        was.log.entryAt(index) ??
        (step && reconstructCompactedEntry(index, was, step, known));
      if (entry === null || !this.replayEntry(index, entry, is.lastApplied, known))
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

  /** Without its entries, a state machine is all that is known of the log up to there. */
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
   * A command runs as often as the cluster promises: with sessions only once. `last` is the last entry of the same step.
   * False where nothing is left that tells whether it ran.
   */
  private replayEntry(index: number, entry: Entry, last: number, known: ReplaySources): boolean {
    const { command } = entry;
    if (command.kind !== 'client' || isDuplicate(index, command, known)) return this.add(entry, DONE);
    const { operation, stamp } = command;
    const response = stamp === undefined ? null : findStoredResponse(stamp, index, last, known.machines);
    if (response === null || response?.index === index) return this.add(entry, this.runOperation(index, operation));
    if (response === undefined && known.machines.at(index) === null) return false;
    // Under broken rules two clients can share a session. Then one gets the answer to a command of the other.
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
    // Most commands are of this kind, and it always comes to the same.
    const { value, result } =
      operation.kind === 'set' ? { value: operation.value, result: DONE } : applyToKeyValue(before.value, operation);
    if (value !== before.value) about.last = { index, value, before, isFirstKnown: false };
    return result;
  }
}

/**
 * The response that a lawful state machine keeps for a command. It has the index at which the command ran. The machine after
 * the whole step is at hand, and only if it has forgotten the response, the one right after the command is made.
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

/** Where the leader looks for copies in its log, a second one that was appended all the same must not run. */
function isDuplicate(index: number, { tag }: Extract<Command, { kind: 'client' }>, { copies }: ReplaySources): boolean {
  return tag !== undefined && (copies.at(`${tag.client}#${tag.request}`) ?? index) < index;
}

/** A server that is the only voter can append, apply and compact an entry in a single step: then no log shows it. */
function reconstructCompactedEntry(
  index: number,
  was: Server,
  step: ClusterStep,
  { spec }: ReplaySources,
): Entry | null {
  const { atUs, kind, envelope, after } = step;
  if (after?.state.kind !== 'server' || index !== was.log.lastIndex + 1) return null;
  const term = after.state.raft.currentTerm;
  // Its election, which it wins at once.
  if (kind === StepKind.timer) return { term, command: NO_OP };
  if (envelope === null || envelope.message.type === 'ClientResponse' || !isRequestFromClient(envelope.message))
    return null;
  const config = getServerRaftConfig(spec, after.address, false);
  return { term, command: requestToCommand(envelope.message, envelope.from, readClockAt(after.clock, atUs), config) };
}

/** So many of the latest machines that were asked for are kept, and of older ones each whose index is a multiple of it. */
const CACHE_WINDOW = 64;

/**
 * The machine after each index, as the log alone says: what a lawful machine becomes that applies what was applied first
 * at each index. Kept only while somebody promises that commands run once. Most machines are made again from an earlier
 * one when they are asked for: all of them together would take the square of what one takes.
 */
export class ReferenceMachines {
  readonly rules: SessionRules;
  /** What is applied at index 1 is at place 0; null where that is not known any more. */
  private commands: (Command | null)[] = [];
  /** By index. */
  private readonly known = new Map<number, StateMachine>();

  constructor(rules: SessionRules) {
    this.rules = rules;
  }

  get count(): number {
    return this.commands.length;
  }

  /** Null where it is not known. */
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

  /** The next index that nobody has applied. */
  apply(command: Command): void {
    const before = this.count;
    const isKnown = before === 0 || this.known.has(before) || (this.commands[before - 1] ?? null) !== null;
    this.commands.push(isKnown ? command : null);
  }

  /** The next index, whose entry was compacted in the very step that applied it. */
  skip(): void {
    this.commands.push(null);
  }

  /** An index of which only the machine is known: what is applied there never changes, so it holds for every branch. */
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
