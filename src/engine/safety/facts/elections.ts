import { at } from '#base/assert.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Log } from '#raft/log.ts';
import { RewindableMap } from './journal.ts';

/** Every vote that has ever been on a disk. */
export class VoteHistory {
  /** A bit set of candidates per voter and term. Only one bit is set, unless a rule is broken. */
  private readonly candidates: RewindableMap<number, number>;

  constructor(candidates = new RewindableMap<number, number>()) {
    this.candidates = candidates;
  }

  get count(): number {
    return this.candidates.count;
  }

  has(voter: ServerId, term: number, candidate: ServerId): boolean {
    return (this.candidateBits(voter, term) & (1 << candidate)) !== 0;
  }

  /** Returns another candidate that the voter voted for in that term, or null. */
  findOtherCandidate(voter: ServerId, term: number, candidate: ServerId): ServerId | null {
    const bits = this.candidateBits(voter, term) & ~(1 << candidate);
    return bits === 0 ? null : 31 - Math.clz32(bits);
  }

  add(voter: ServerId, term: number, candidate: ServerId): void {
    if (!this.has(voter, term, candidate)) {
      this.candidates.set(voteKey(voter, term), this.candidateBits(voter, term) | (1 << candidate));
    }
  }

  rewind(count: number): void {
    this.candidates.rewind(count);
  }

  copy(): VoteHistory {
    return new VoteHistory(this.candidates.copy());
  }

  private candidateBits(voter: ServerId, term: number): number {
    return this.candidates.at(voteKey(voter, term)) ?? 0;
  }
}

/** Packs voter and term into one key. Server ids are below 32. */
function voteKey(voter: ServerId, term: number): number {
  return term * 32 + voter;
}

/** The winner of a term, and the log that it was elected with (including its no-op, if it appends one). */
export interface ElectedLeader {
  readonly term: number;
  readonly id: ServerId;
  readonly log: Log;
}

/** Every leader elected so far, in order of election. */
export class ElectedLeaders {
  private readonly list: ElectedLeader[] = [];
  /** For each position in `list`, the highest term up to that position. */
  private readonly highest: number[] = [];
  private readonly firstOfTerm = new Map<number, ElectedLeader>();

  get count(): number {
    return this.list.length;
  }

  /** Returns the first leader that was elected in a term. */
  firstInTerm(term: number): ElectedLeader | undefined {
    return this.firstOfTerm.get(term);
  }

  add(leadership: ElectedLeader): void {
    const { list, highest, firstOfTerm } = this;
    highest.push(Math.max(highest[list.length - 1] ?? 0, leadership.term));
    list.push(leadership);
    if (!firstOfTerm.has(leadership.term)) firstOfTerm.set(leadership.term, leadership);
  }

  /** Returns the leaders of terms above `term`. Usually there are none, which costs a single comparison. */
  afterTerm(term: number): readonly ElectedLeader[] {
    const { list, highest } = this;
    let position = list.length - 1;
    if ((highest[position] ?? 0) <= term) return NONE;
    const later: ElectedLeader[] = [];
    for (; position >= 0 && at(highest, position) > term; position--) {
      const leadership = at(list, position);
      if (leadership.term > term) later.push(leadership);
    }
    return later;
  }

  rewind(count: number): void {
    while (this.list.length > count) {
      const last = this.list.pop();
      this.highest.pop();
      if (last !== undefined && this.firstOfTerm.get(last.term) === last) this.firstOfTerm.delete(last.term);
    }
  }

  copy(): ElectedLeaders {
    const copy = new ElectedLeaders();
    for (const leadership of this.list) copy.add(leadership);
    return copy;
  }
}

const NONE: readonly ElectedLeader[] = [];

/** Returns whether the log has an entry of `term` at `index`. A compacted prefix is committed and counts as present. */
export function logHoldsEntry(log: Log, index: number, term: number): boolean {
  return index <= log.baseIndex || log.termAt(index) === term;
}
