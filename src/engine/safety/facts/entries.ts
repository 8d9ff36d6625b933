import { at } from '#base/assert.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Entry } from '#raft/log.ts';
import { formatCommand } from '../../cluster/command-text.ts';

/** An entry that has appeared in some log, with the term of the preceding entry. */
export interface SeenEntry {
  readonly index: number;
  readonly entry: Entry;
  readonly prevTerm: number;
  /** The first server in whose log it was seen. */
  readonly holder: ServerId;
  /** The next entry seen at the same index, forming a linked list. */
  readonly next: SeenEntry | null;
}

/** Every entry that has ever been in a log, looked up by (index, term). */
export class SeenEntries {
  private heads: (SeenEntry | null)[] = [];
  private journal: SeenEntry[] = [];

  get count(): number {
    return this.journal.length;
  }

  find(index: number, term: number): SeenEntry | null {
    let fact = this.heads[index] ?? null;
    while (fact !== null && fact.entry.term !== term) fact = fact.next;
    return fact;
  }

  add(index: number, entry: Entry, prevTerm: number, holder: ServerId): void {
    const { heads } = this;
    while (heads.length <= index) heads.push(null);
    const fact: SeenEntry = { index, entry, prevTerm, holder, next: heads[index] ?? null };
    heads[index] = fact;
    this.journal.push(fact);
  }

  rewind(count: number): void {
    while (this.journal.length > count) {
      const fact = this.journal.pop();
      if (fact !== undefined) this.heads[fact.index] = fact.next;
    }
  }

  copy(): SeenEntries {
    const copy = new SeenEntries();
    copy.heads = this.heads.slice();
    copy.journal = this.journal.slice();
    return copy;
  }
}

/**
 * Returns whether two entries have the same term and command. Entries are passed by reference, so the identity check
 * usually decides.
 */
export function entriesEqual(a: Entry, b: Entry): boolean {
  return a === b || (a.term === b.term && formatCommand(a.command) === formatCommand(b.command));
}

/** An entry that every leader of a term after `sinceTerm` must have in its log. */
export interface RequiredEntry {
  readonly index: number;
  readonly entryTerm: number;
  readonly sinceTerm: number;
}

/**
 * Entries that later leaders must have: committed ones (leaderCompleteness) or ones acknowledged to a client
 * (acknowledgedStays). By Log Matching, the entry with the highest index implies all before it, so an election needs to
 * check only one.
 */
export class RequiredEntries {
  private list: RequiredEntry[] = [];
  /** Prefix maxima over `list`: the highest sinceTerm, and the entry with the highest index, up to each position. */
  private highestTerm: number[] = [];
  private highest: RequiredEntry[] = [];

  get count(): number {
    return this.list.length;
  }

  /** The highest required index, or 0 if there is none. */
  get highestIndex(): number {
    return this.highest[this.highest.length - 1]?.index ?? 0;
  }

  /** Adds a required entry and returns true, unless an earlier one already implies it. */
  add(index: number, entryTerm: number, sinceTerm: number): boolean {
    const last = this.list.length - 1;
    const highest = this.highest[last];
    const highestTerm = this.highestTerm[last] ?? 0;
    const covered = highest !== undefined && highest.index >= index && highest.entryTerm >= entryTerm;
    if (covered && highestTerm <= sinceTerm) return false;
    const required: RequiredEntry = { index, entryTerm, sinceTerm };
    this.list.push(required);
    this.highestTerm.push(Math.max(highestTerm, sinceTerm));
    this.highest.push(highest !== undefined && highest.index > index ? highest : required);
    return true;
  }

  /**
   * Returns the highest-index entry that a leader of `term` must have. Terms nearly always ascend, so the last position
   * usually answers; a late commit by a deposed leader costs one iteration per entry added in between.
   */
  highestRequiredFor(term: number): RequiredEntry | null {
    let best: RequiredEntry | null = null;
    for (let position = this.list.length - 1; position >= 0; position--) {
      const allBind = at(this.highestTerm, position) < term;
      const candidate = allBind ? at(this.highest, position) : at(this.list, position);
      if (candidate.sinceTerm < term && (best === null || candidate.index > best.index)) best = candidate;
      if (allBind) break;
    }
    return best;
  }

  rewind(count: number): void {
    this.list.length = Math.min(this.list.length, count);
    this.highestTerm.length = this.list.length;
    this.highest.length = this.list.length;
  }

  copy(): RequiredEntries {
    const copy = new RequiredEntries();
    copy.list = this.list.slice();
    copy.highestTerm = this.highestTerm.slice();
    copy.highest = this.highest.slice();
    return copy;
  }
}
