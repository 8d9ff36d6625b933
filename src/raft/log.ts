import { clamp } from '#base/clamp.ts';
import { List } from '#base/list.ts';
import type { Command } from './command.ts';
import type { Configuration } from './configuration.ts';

/** A log entry. Its index is its position in the log, starting at 1. */
export interface Entry {
  readonly term: number;
  readonly command: Command;
}

/** `count` entries of a log from index `first` on. Logs never change, so nothing has to be copied. */
export interface EntryRange {
  readonly log: Log;
  readonly first: number;
  readonly count: number;
}

/**
 * The log of a server: the entries from `baseIndex + 1` to `lastIndex`. A snapshot covers everything up to `baseIndex`, and
 * its last entry had term `baseTerm`. Both are 0 without a snapshot. A log is immutable.
 */
export class Log {
  readonly baseIndex: number;
  readonly baseTerm: number;
  private readonly entries: List<Entry>;

  private constructor(baseIndex: number, baseTerm: number, entries: List<Entry>) {
    this.baseIndex = baseIndex;
    this.baseTerm = baseTerm;
    this.entries = entries;
  }

  static readonly empty: Log = new Log(0, 0, List.empty<Entry>());

  static of(entries: readonly Entry[]): Log {
    return new Log(0, 0, List.of(entries));
  }

  /** A log that begins after a snapshot up to (baseIndex, baseTerm). */
  static after(baseIndex: number, baseTerm: number, entries: readonly Entry[]): Log {
    return new Log(baseIndex, baseTerm, List.of(entries));
  }

  get lastIndex(): number {
    return this.baseIndex + this.entries.length;
  }

  get lastTerm(): number {
    return this.termAt(this.lastIndex) ?? 0;
  }

  /** The term of the entry at `index`, and 0 at index 0. Undefined if the log is too short or begins later. */
  termAt(index: number): number | undefined {
    if (index === this.baseIndex) return this.baseTerm;
    return this.entries.get(index - this.baseIndex - 1)?.term;
  }

  entryAt(index: number): Entry | undefined {
    return this.entries.get(index - this.baseIndex - 1);
  }

  append(entry: Entry): Log {
    return new Log(this.baseIndex, this.baseTerm, this.entries.push(entry));
  }

  /** The log without the entry at `index` and all that follow it. */
  truncateFrom(index: number): Log {
    return new Log(this.baseIndex, this.baseTerm, this.entries.take(index - this.baseIndex - 1));
  }

  /** The log without the entries up to `index`, which a snapshot covers from now on. */
  discardTo(index: number): Log {
    return new Log(index, this.termAt(index) ?? 0, this.entries.drop(index - this.baseIndex));
  }

  /**
   * Returns what remains of the log once a snapshot covers the entries up to (index, term). Empty if the log has a
   * different entry there.
   */
  coveredBy(index: number, term: number): Log {
    if (index <= this.baseIndex) return this;
    return this.termAt(index) === term ? this.discardTo(index) : Log.after(index, term, []);
  }

  /** Up to `limit` entries from `first` on. */
  range(first: number, limit: number): EntryRange {
    return { log: this, first, count: clamp(this.lastIndex - first + 1, 0, limit) };
  }

  /**
   * Returns the first index, after the snapshot, of the run of entries that have the same term as the one at `index`.
   */
  firstIndexOfTermAt(index: number): number {
    const term = this.termAt(index);
    let first = index;
    while (first - 1 > this.baseIndex && this.termAt(first - 1) === term) first--;
    return first;
  }

  /**
   * Returns the last index above `after` whose entry matches, or null. `mayMatch` can rule out many entries at once.
   */
  lastIndexOf(after: number, matches: (entry: Entry) => boolean, mayMatch: (entries: readonly Entry[]) => boolean) {
    const place = this.entries.findLastIndex(after - this.baseIndex, matches, mayMatch);
    return place < 0 ? null : this.baseIndex + place + 1;
  }

  toArray(): Entry[] {
    return this.entries.toArray();
  }
}

export function entriesOf(range: EntryRange): Entry[] {
  const entries: Entry[] = [];
  for (let offset = 0; offset < range.count; offset++) {
    const entry = range.log.entryAt(range.first + offset);
    if (entry !== undefined) entries.push(entry);
  }
  return entries;
}

/** A configuration and the index of its entry, or the log's baseIndex if it comes from before the log. */
export interface IndexedConfiguration {
  readonly configuration: Configuration;
  readonly index: number;
}

/** The configuration in the entry at `index`. Null if that is no configuration, or not there. */
export function configurationAt(log: Log, index: number): Configuration | null {
  const command = log.entryAt(index)?.command;
  return command?.kind === 'configuration' ? command.configuration : null;
}

/** The latest configuration in the log up to `upTo`. If there is none: `base`, from before the log. */
export function latestConfiguration(log: Log, upTo: number, base: Configuration): IndexedConfiguration {
  for (let index = upTo; index > log.baseIndex; index--) {
    const configuration = configurationAt(log, index);
    if (configuration !== null) return { configuration, index };
  }
  return { configuration: base, index: log.baseIndex };
}
