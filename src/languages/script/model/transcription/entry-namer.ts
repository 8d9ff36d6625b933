import type { EntryReference } from '#analysis/questions/instructions.ts';
import { assert } from '#base/assert.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import type { Operation } from '#raft/command.ts';
import type { Log } from '#raft/log.ts';
import type { StoryFact } from '#story/facts/types.ts';

/** Gives the command that a script appends in place of one of the run. */
export type CommandMapper = (operation: Operation) => Operation;

/** Knows what a script calls each entry that is appended in a run. */
export class EntryNamer {
  /** Keyed by the run's command, because a broken rule can give two entries the same index and term. */
  private readonly operations = new Map<object, Operation>();
  private readonly labelCounts = new Map<string, number>();
  private readonly mapCommand: CommandMapper;

  constructor(facts: readonly StoryFact[], mapCommand: CommandMapper) {
    this.mapCommand = mapCommand;
    for (const fact of facts) {
      if (fact.kind !== 'appends') continue;
      const { log, first, last } = fact.entries;

      for (let index = first; index <= last; index++) {
        const command = log.entryAt(index)?.command;
        if (command?.kind !== 'client') continue;
        const operation = mapCommand(command.operation);
        this.operations.set(command, operation);
        this.labelCounts.set(toLabel(operation), (this.labelCounts.get(toLabel(operation)) ?? 0) + 1);
      }
    }
  }

  /** The entry must be a client's command that the run has appended. */
  getOperation(log: Log, index: number): Operation {
    const operation = this.find(log, index);
    assert(operation !== undefined, 'the entry is among the facts');
    return operation;
  }

  /** Returns the key that the script reads in place of this one, or null if it has no reads. */
  getReadKey(key: string): string | null {
    const operation = this.mapCommand({ kind: 'get', key });
    return operation.kind === 'get' ? operation.key : null;
  }

  /** Names an entry by its command if no other has the same one, and else by its index. */
  refer(log: Log, index: number): EntryReference {
    const operation = this.find(log, index);
    const isUnique =
      operation !== undefined && operation.kind !== 'get' && this.labelCounts.get(toLabel(operation)) === 1;
    return isUnique ? { by: 'command', operation } : { by: 'index', index, term: null };
  }

  private find(log: Log, index: number): Operation | undefined {
    const command = log.entryAt(index)?.command;
    return command && this.operations.get(command);
  }
}

/** Letter case does not matter in a script. */
export function toLabel(operation: Operation): string {
  return formatCommandLabel({ kind: 'client', operation }).toLowerCase();
}
