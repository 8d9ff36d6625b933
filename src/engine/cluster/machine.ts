import { assertNever } from '#base/assert.ts';
import type { Command, Operation, Value } from '#raft/command.ts';
import type { SnapshotData, SnapshotPart } from '#raft/extensions/state.ts';
import {
  type CommandResult,
  DEFAULT_SESSION_RULES,
  DuplicateCommandFilter,
  type SessionNote,
  type SessionRules,
  type SessionState,
} from './sessions.ts';

/**
 * A server's immutable state machine: a key-value store plus client sessions. `StateMachineDraft` produces the next
 * version.
 */
export interface StateMachine extends SessionState {
  readonly contents: ReadonlyMap<string, Value>;
}

export const EMPTY_STATE_MACHINE: StateMachine = { contents: new Map(), sessions: new Map(), leaderUs: 0 };

type NoteCallback = (note: SessionNote) => void;

/** A mutable view of a state machine for applying entries. The contents are copied on the first write. */
export class StateMachineDraft {
  private contents: Map<string, Value> | null = null;
  private readonly original: StateMachine;
  private readonly rules: SessionRules;
  private readonly localUs: number;
  private readonly note: NoteCallback | null;
  private filter: DuplicateCommandFilter | null = null;

  /** `localUs` is the server's own clock reading. `note` receives the trace events. */
  constructor(
    machine: StateMachine,
    rules: SessionRules = DEFAULT_SESSION_RULES,
    localUs = 0,
    note: NoteCallback | null = null,
  ) {
    this.original = machine;
    this.rules = rules;
    this.localUs = localUs;
    this.note = note;
  }

  /**
   * Returns the updated state machine, or the original object if nothing changed. The draft must not be used
   * afterwards.
   */
  finish(): StateMachine {
    const { contents, filter, original } = this;
    if (contents === null && filter === null) return original;
    const { sessions, leaderUs } = filter ?? original;
    return { contents: contents ?? original.contents, sessions, leaderUs };
  }

  /** Deterministic: the same commands at the same indexes give the same machine and the same results. */
  apply(index: number, command: Command): CommandResult {
    if (command.kind === 'noop' || command.kind === 'configuration') return { ok: true, value: null };
    if (command.kind === 'client' && command.stamp === undefined && command.leaderUs === undefined) {
      return this.applyOperation(command.operation);
    }
    this.filter ??= new DuplicateCommandFilter(this.original, this.rules, this.localUs, this.note);
    return this.filter.apply(index, command, (operation) => this.applyOperation(operation));
  }

  private applyOperation(operation: Operation): CommandResult {
    switch (operation.kind) {
      case 'set':
        return this.write(operation.key, operation.value);
      case 'get':
        return { ok: true, value: this.read(operation.key) ?? null };
      case 'add': {
        const value = this.read(operation.key) ?? 0;
        if (typeof value !== 'number') return { ok: false, error: 'notANumber' };
        return this.write(operation.key, value + operation.amount);
      }
      case 'delete': {
        const value = this.read(operation.key) ?? null;
        if (value !== null) this.writable().delete(operation.key);
        return { ok: true, value };
      }
      case 'cas':
        if (this.read(operation.key) !== operation.expected) return { ok: false, error: 'compareFailed' };
        return this.write(operation.key, operation.value);
      case 'run':
        return { ok: true, value: null };
      default:
        return assertNever(operation);
    }
  }

  private read(key: string): Value | undefined {
    return (this.contents ?? this.original.contents).get(key);
  }

  private writable(): Map<string, Value> {
    this.contents ??= new Map(this.original.contents);
    return this.contents;
  }

  private write(key: string, value: Value): CommandResult {
    this.writable().set(key, value);
    return { ok: true, value };
  }
}

/** State machines are immutable, so the snapshot is the state machine itself. Its size is the number of keys. */
export function machineToSnapshotData(machine: StateMachine): SnapshotData {
  return { size: machine.contents.size, contents: machine };
}

/** Creates snapshot data with these key-value pairs and no sessions. */
export function createSnapshotData(contents: ReadonlyMap<string, Value>): SnapshotData {
  return machineToSnapshotData({ ...EMPTY_STATE_MACHINE, contents });
}

/** Extracts the state machine from snapshot data, which is always created by `machineToSnapshotData`. */
export function machineFromSnapshotData(data: SnapshotData): StateMachine {
  return data.contents as StateMachine;
}

/** Returns the key-value pairs sorted by key, which is the order in which a snapshot is sent. */
export function listSortedKeyValues({ contents }: StateMachine): (readonly [string, Value])[] {
  return [...contents].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Returns the key-value pairs in one chunk of a snapshot. */
export function listChunkKeyValues({ data, offset, count }: SnapshotPart): (readonly [string, Value])[] {
  return listSortedKeyValues(machineFromSnapshotData(data)).slice(offset, offset + count);
}
