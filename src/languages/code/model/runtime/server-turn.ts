import { type StateMachine, StateMachineDraft } from '#engine/cluster/machine.ts';
import type { ClusterEffect, ClusterNote, ProgramState, ServerTask, WireMessage } from '#engine/cluster/types.ts';
import { firstChangedLogIndex } from '#engine/safety/change.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Command } from '#raft/command.ts';
import { entriesDurable } from '#raft/extensions/disk.ts';
import { Log } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import { Turn } from '#raft/turn.ts';
import { Budget } from '../language/budget.ts';
import { asNumber, asType } from '../language/conversions.ts';
import { LIMITS } from '../language/limits.ts';
import type { Line } from '../language/lines.ts';
import { CodeError } from '../language/problems.ts';
import { type Detail, type EntryValue, isList, type Value, type Variables } from '../language/values.ts';
import type { Listing } from '../listing.ts';
import { asEntries, unpackMessage } from './messages.ts';
import { getEngineVariables, withGivenState } from './variables.ts';

/** What the inputs of one event have used so far. They share one set of limits. */
interface Usage {
  /** The event's number. */
  readonly step: number;
  /** The interpreter's steps. */
  readonly steps: number;
  readonly messages: number;
  readonly writes: number;
}

/** What a running program keeps between its inputs. */
export interface Memory extends ProgramState {
  readonly variables: Variables;
  /** The values of the declarations. The disk returns them for what was never written. */
  readonly firstValues: Variables;
  /** The engine's view of `variables`. If the server's state is another object, it was changed from outside. */
  readonly raft: Server;
  /** How many of the latest pending writes the server's messages do not wait for. */
  readonly ignoredWrites: number;
  /** Set by an input that wrote, since an instant disk calls `written()` within the same event. */
  readonly usage: Usage | null;
  /** The last event in which `role` was set to `leader`. It only explains a verdict, and is no part of the state hash. */
  readonly ledAtStep: number | undefined;
}

interface SentMessage {
  readonly to: Address;
  readonly message: WireMessage;
  /** Whether `holdMessagesUntilWritten()` came before it in this input. */
  readonly isHeld: boolean;
}

const NO_USAGE: Usage = { step: -1, steps: 0, messages: 0, writes: 0 };

/**
 * A server's working state while its program handles one input: a message, a timeout, a start or a completed write.
 *
 * The interpreter's built-ins record here what the program does, such as assignments, messages, timers and writes. The
 * server itself stays unchanged. Once the handler has returned, this record becomes its next state and its effects.
 */
export class ServerTurn {
  readonly listing: Listing;
  readonly task: ServerTask;
  readonly memory: Memory | undefined;
  /** The engine's state before the input, with a completed write taken into account. */
  readonly raft: Server;
  readonly budget: Budget;
  readonly earlierUsage: Usage;

  variables: Variables;
  firstValues: Variables;
  /** The line that last changed each variable in this input. */
  readonly changedAt = new Map<string, Line | null>();
  /** The lowest index at which an entry was removed or replaced, or Infinity. */
  replacedFrom = Infinity;
  /** Whether the log got a base that it did not contain, so that no pending write covers any of it. */
  hasReplacedLog = false;

  /** Whether `role` was set to `leader`, even if it was changed again. */
  hasLed = false;

  readonly sent: SentMessage[] = [];
  timers: Extract<ClusterEffect, { type: 'StartTimer' | 'StopTimer' }>[] = [];
  /** The results of `randomTimeout()`. */
  drawnUs: number[] = [];
  /** The last `disk.write`. */
  written: { readonly values: Variables; readonly line: Line | null } | null = null;
  holdsMessages = false;
  /** Whether only `snapshotDue()` can have written, after all messages were sent. */
  writesLast = false;
  readonly applied: EntryValue[] = [];
  /** The last state machine that replaced the server's own. */
  loadedMachine: StateMachine | null = null;
  /** The state machine's trace events. */
  readonly notes: ClusterEffect[] = [];

  /** The line that is running. */
  line: Line | null = null;
  /** The details of the line that is calling, if the input is traced. */
  details: Detail[] | undefined;

  private readonly maxLogLength: number;
  private machine: StateMachine;
  private machineDraft: StateMachineDraft | null = null;
  /** Earlier states share `variables`, so the first assignment copies them. */
  private writableVariables: Map<string, Value> | null = null;

  constructor(listing: Listing, task: ServerTask) {
    const { before, input } = task;
    const memory = before.program as Memory | undefined;
    this.listing = listing;
    this.task = task;
    this.memory = memory;
    this.machine = before.machine;
    this.raft = withCompletedWrite(task);

    // A scenario's initial state or a manual edit changes the engine's state behind the program's back.
    const isInSync = memory?.raft === before.raft;
    this.variables = isInSync
      ? memory.variables
      : withGivenState(memory?.variables ?? getEngineVariables(listing), before, listing);
    this.firstValues = memory?.firstValues ?? getEngineVariables(listing);

    const entryCount = before.raft.log.lastIndex + countReceivedEntries(task);
    this.earlierUsage = memory?.usage?.step === input.step ? memory.usage : NO_USAGE;
    this.budget = new Budget(entryCount + before.raft.reads.length, this.earlierUsage.steps);
    this.maxLogLength = Math.min(LIMITS.logLength, entryCount + LIMITS.newEntries);
  }

  get(name: string): Value {
    return this.variables.get(name) ?? null;
  }

  get log(): Log {
    return asType(this.get('log'), 'log', 'log').log;
  }

  /** How much of the log is known to be on disk. */
  get durableIndex(): number {
    return Math.min(this.raft.durableIndex, this.replacedFrom - 1);
  }

  /** Assigns a variable. A new log is compared with the old one, to find out what the disk still covers. */
  write(name: string, value: Value): void {
    if (name !== 'log') return this.set(name, value);

    const log = this.toLog(value);
    const original = this.raft.log;
    const firstChanged = firstChangedLogIndex(original, log);
    this.budget.spend(Math.max(0, log.lastIndex - firstChanged));
    this.replacedFrom = firstChanged <= original.lastIndex ? firstChanged : Infinity;
    this.setLog(log);
  }

  /** Accepts a list of entries too, as in `log = []`. */
  toLog(value: Value): Log {
    if (!isList(value)) return asType(value, 'log', 'log').log;

    this.budget.spend(value.length);
    return value.length === 0 ? Log.empty : Log.of(asEntries(value).map(({ term, command }) => ({ term, command })));
  }

  setLog(log: Log): void {
    asNumber(log.lastIndex, 'log.lastIndex', 0, this.maxLogLength);
    this.set('log', { type: 'log', log });
  }

  private set(name: string, value: Value): void {
    if (this.variables.get(name) === value && !this.changedAt.has(name)) return;

    const writable = this.variables === this.writableVariables ? this.writableVariables : new Map(this.variables);
    this.writableVariables = writable.set(name, value);
    this.variables = writable;

    this.changedAt.set(name, this.line);
    if (value === 'leader' && name === 'role') this.hasLed = true;
  }

  /** The limit grows with the waiting clients, since a leader may have to answer all of them at once. */
  send(to: Address, message: WireMessage, shownFields?: readonly Value[]): void {
    const { requests, raft } = this.task.before;
    const limit = LIMITS.messages + requests.length + raft.reads.length;
    const position = this.sent.length;
    if (this.earlierUsage.messages + position >= limit) throw new CodeError('tooManyMessages', { limit });

    this.details?.push({ kind: 'sent', to, fields: shownFields ?? unpackMessage(message)?.fields ?? [], position });
    this.sent.push({ to, message, isHeld: this.holdsMessages });
  }

  /** Returns the state machine with everything that was applied so far. */
  finishMachine(): StateMachine {
    this.machine = this.machineDraft?.finish() ?? this.machine;
    this.machineDraft = null;
    return this.machine;
  }

  loadMachine(machine: StateMachine): void {
    this.machine = machine;
    this.machineDraft = null;
    this.loadedMachine = machine;
  }

  /** Runs a `get` on the state machine as it is. */
  readMachine(command: Command): Value {
    const index = asNumber(this.get('lastApplied'), 'lastApplied');
    const result = new StateMachineDraft(this.finishMachine()).apply(index, command);
    if (result.ok) this.details?.push({ kind: 'value', value: result.value });
    return { type: 'result', result, index, term: 0 };
  }

  apply(entry: EntryValue): Value {
    const { context, input } = this.task;
    const { index, term, command } = entry;
    const addNote = (note: ClusterNote): void => void this.notes.push({ type: 'Note', note, causes: [] });
    const onNote = context.config.explain ? addNote : null;

    this.machineDraft ??= new StateMachineDraft(this.machine, context.machineRules, input.localUs, onNote);
    const result = this.machineDraft.apply(index, command);
    onNote?.({ type: 'Applied', index, term, command, result });

    this.applied.push(entry);
    this.details?.push({ kind: 'value', value: entry });
    return { type: 'result', result, index, term };
  }
}

/** Counts the entries that an input brings, with which its limits grow. A snapshot counts as those that it covers. */
function countReceivedEntries({ input }: ServerTask): number {
  if (input.type !== 'Received') return 0;

  const { message } = input;
  if (message.type === 'InstallSnapshotRequest') return message.lastIndex;
  return message.type === 'AppendEntriesRequest' ? message.entries.count : 0;
}

/** Returns the server with its durable index advanced. The program only reads `disk.lastIndex`, so the engine's rule sets it. */
function withCompletedWrite({ before, input, context }: ServerTask): Server {
  if (input.type !== 'Written' || input.disk === null) return before.raft;

  const { currentTerm: term, votedFor, log } = input.disk;
  const { lastIndex, lastTerm } = log;
  const { localUs } = input;
  const write = { type: 'WriteCompleted', term, votedFor, lastIndex, lastTerm, snapshotIndex: 0, localUs } as const;

  const turn = new Turn(before.raft, write, context.config, context.behaviour.protocol);
  entriesDurable(turn, write);
  return turn.server;
}
