import { getLogCovering, hasEntry } from '#analysis/logs/entry-copies.ts';
import type { EntryReference } from '#analysis/questions/instructions.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterStep } from '#engine/cluster/types.ts';
import { type Command, NO_OP } from '#raft/command.ts';
import type { Log } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import { InstructionError } from './instruction-error.ts';

export interface KnownEntry {
  readonly index: number;
  readonly term: number;
  readonly previousTerm: number;
  readonly command: Command;
  /** Whether it was in a log before the first step. */
  readonly isInitial: boolean;
}

/** The command that stands in for a no-op if leaders append none by themselves. */
export const NO_OP_NAME = 'noop';

/** Every entry that a script can name, including those that have been overwritten or compacted since. */
export class KnownEntries {
  /** The entry that the script has named last. */
  lastMentioned: KnownEntry | null = null;
  /** An entry is listed under its index, its label, its key and its kind. */
  private readonly byName = new Map<string | number, KnownEntry[]>();

  constructor(logs: readonly Log[]) {
    for (const log of logs) {
      for (const [offset, entry] of log.toArray().entries()) {
        const index = log.baseIndex + offset + 1;
        if (this.findAt(log, index) === null)
          this.add({ ...entry, index, previousTerm: log.termAt(index - 1) ?? 0, isInitial: true });
      }
    }
  }

  copy(): KnownEntries {
    const copy = new KnownEntries([]);
    copy.lastMentioned = this.lastMentioned;
    for (const [name, entries] of this.byName) copy.byName.set(name, [...entries]);
    return copy;
  }

  /** After a trial, "it" means nothing if the entry exists only in the copy. */
  mentionIfKnown(entry: KnownEntry | null): void {
    this.lastMentioned = this.byName.get(entry?.index ?? 0)?.find((other) => other === entry) ?? null;
  }

  /** Records what a leader has appended in a step. */
  observe({ before, after, envelope }: ClusterStep): void {
    const previous = getRaftState(before);
    const server = getRaftState(after);
    if (previous === null || server === null) return;

    // Under a broken rule, a leader can overwrite its last entry, or step down in the step that appends one.
    const oldLog = previous.log;
    const isOwnAppend = server.role === 'leader' && server.log.lastIndex > oldLog.lastIndex;
    if (!isOwnAppend) {
      if (previous.role === 'leader' && server.log !== oldLog) this.addIfNew(server.log, server.log.lastIndex);
      return;
    }

    // A single server can commit a command and compact it in the step that appends it.
    const request = envelope?.message;
    const compacted: Command =
      request?.type === 'ClientRequest' ? { kind: 'client', operation: request.operation } : NO_OP;
    for (let index = oldLog.lastIndex + 1; index <= server.log.lastIndex; index++) {
      const entry = server.log.entryAt(index) ?? { term: server.currentTerm, command: compacted };
      this.add({ ...entry, index, previousTerm: oldLog.termAt(index - 1) ?? entry.term, isInitial: false });
    }
  }

  /** Records an entry that no ordinary append has created, such as one written by `set`. */
  addIfNew(log: Log, index: number): void {
    const entry = log.entryAt(index);
    if (entry !== undefined && this.findAt(log, index) === null)
      this.add({ ...entry, index, previousTerm: log.termAt(index - 1) ?? 0, isInitial: false });
  }

  private add(entry: KnownEntry): void {
    const { index, command } = entry;
    const names = [index, `kind ${command.kind}`, formatCommandLabel(command).toLowerCase()];
    if (command.kind === 'client' && command.operation.kind === 'set')
      names.push(`key ${command.operation.key.toLowerCase()}`);
    if (command.kind === 'client' && command.operation.kind === 'add')
      names.push(`counter ${command.operation.key.toLowerCase()}`);
    if (command.kind === 'client' && formatCommandLabel(command) === NO_OP_NAME) names.push('kind noop');

    for (const name of names) {
      const entries = this.byName.get(name) ?? [];
      entries.push(entry);
      this.byName.set(name, entries);
    }
  }

  /** Whether the entry is in the log, or in the snapshot before it. */
  isIn(log: Log, { index, term, command }: KnownEntry): boolean {
    const entry = log.entryAt(index);
    // Under a broken rule, two different entries can have the same index and term.
    if (entry !== undefined && formatCommandLabel(entry.command) !== formatCommandLabel(command)) return false;

    let coveredTerm: number | undefined = log.baseTerm;
    for (let later = log.baseIndex; later > index; later--)
      coveredTerm = this.byName.get(later)?.find((other) => other.term === coveredTerm)?.previousTerm;
    return hasEntry(log, { index, term }, coveredTerm);
  }

  isStoredOn(server: Server, entry: KnownEntry): boolean {
    return this.isIn(getLogCovering(server, entry.index), entry);
  }

  findAt(log: Log, index: number): KnownEntry | null {
    return this.byName.get(index)?.find((entry) => this.isIn(log, entry)) ?? null;
  }

  /** Whether another command has had the same index and term, as it can if a term has had two leaders. */
  hasNamesake({ index, term, command }: KnownEntry): boolean {
    const label = formatCommandLabel(command);
    return (this.byName.get(index) ?? []).some(
      (other) => other.term === term && formatCommandLabel(other.command) !== label,
    );
  }

  hasKey(key: string): boolean {
    return this.findFirstWrite(key) !== undefined;
  }

  private findFirstWrite(key: string): Command | undefined {
    const name = key.toLowerCase();
    return (this.byName.get(`key ${name}`) ?? this.byName.get(`counter ${name}`))?.[0]?.command;
  }

  /** Returns the first entry of the log in this range that is not named, apart from a new leader's no-op. */
  findUnnamed(log: Log, from: number, to: number, named: readonly KnownEntry[]): KnownEntry | null {
    for (let index = from; index <= to; index++) {
      const entry = this.findAt(log, index);
      if (entry === null || named.includes(entry)) continue;
      if (entry.isInitial || entry.command.kind !== 'noop') return entry;
    }
    return null;
  }

  /** Returns a key as it was first written, because letter case does not matter in a script. */
  spellKey(key: string): string {
    const command = this.findFirstWrite(key);
    return command?.kind === 'client' && 'key' in command.operation ? command.operation.key : key;
  }

  list(reference: EntryReference): readonly KnownEntry[] {
    switch (reference.by) {
      case 'new':
        return [];
      case 'lastMention':
        return this.lastMentioned === null ? [] : [this.lastMentioned];
      case 'noop':
      case 'configuration':
        return this.byName.get(`kind ${reference.by}`) ?? [];
      case 'index':
        return (this.byName.get(reference.index) ?? []).filter(({ term }) => term === (reference.term ?? term));
      case 'command': {
        const label = formatCommandLabel({ kind: 'client', operation: reference.operation }).toLowerCase();
        return this.byName.get(label) ?? this.byName.get(`key ${label}`) ?? [];
      }
    }
  }

  /**
   * Like `resolve`, but "entry 3" means every entry with that index, and "the change" both entries of a joint change.
   * A command means all entries of a request that was sent again.
   * For questions, which can answer for each.
   */
  resolveAll(reference: EntryReference): readonly KnownEntry[] {
    const entries = this.list(reference);
    const [joint, final] = entries.slice(-2);
    if (
      reference.by === 'configuration' &&
      joint !== undefined &&
      final !== undefined &&
      completesChange(joint, final)
    ) {
      this.lastMentioned = final;
      return [joint, final];
    }
    if (reference.by === 'command' && isOneRequest(entries)) {
      this.lastMentioned = final ?? null;
      return entries;
    }
    return reference.by === 'index' && entries.length > 1 ? entries : [this.resolve(reference, null)];
  }

  /** Returns the entry that is meant. Of repeated commands, that is the last in `log`, the log of the server that acts. */
  resolve(reference: EntryReference, log: Log | null): KnownEntry {
    const entries = this.list(reference);
    const entry = entries.findLast((other) => log !== null && this.isIn(log, other)) ?? entries.at(-1);
    if (entry === undefined && reference.by === 'noop') throw new InstructionError({ key: 'unknownNoOp' }, reference);
    if (entry === undefined) throw new InstructionError({ key: 'unknownEntry' }, reference);

    const label = formatCommandLabel(entry.command);
    const hasSeveralValues =
      reference.by === 'command' && entries.some(({ command }) => formatCommandLabel(command) !== label);
    if (hasSeveralValues || (log === null && entries.length > 1))
      throw new InstructionError(
        { key: 'whichEntry', expected: `entry ${entry.index} of term ${entry.term}` },
        reference,
      );

    this.lastMentioned = entry;
    return entry;
  }
}

/** Whether there are several entries, all for one request. An operation is passed by reference, so it identifies that. */
function isOneRequest(entries: readonly KnownEntry[]): boolean {
  const operations = entries.map(({ command }) => (command.kind === 'client' ? command.operation : command));
  return entries.length > 1 && new Set(operations).size === 1;
}

function completesChange(joint: KnownEntry, final: KnownEntry): boolean {
  const isJoint = ({ command }: KnownEntry): boolean =>
    command.kind === 'configuration' && command.configuration.old !== null;
  return isJoint(joint) && !isJoint(final) && joint.index < final.index;
}

/** Returns the name of an entry as a script would write it. */
export function formatEntry({ index, command }: KnownEntry): string {
  return command.kind === 'client' ? formatCommandLabel(command) : `entry ${index}`;
}

/** Returns the name of an entry that a log lacks. An index alone would also name the entry that the log has there. */
export function formatMissingEntry(entry: KnownEntry, log: Log): string {
  const isAmbiguous = entry.command.kind !== 'client' && entry.index <= log.lastIndex;
  return isAmbiguous ? `${formatEntry(entry)} of term ${entry.term}` : formatEntry(entry);
}
