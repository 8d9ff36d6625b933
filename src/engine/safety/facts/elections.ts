import { at } from '../../../base/assert.ts';
import type { ServerId } from '../../../raft/configuration.ts';
import type { Log } from '../../../raft/log.ts';
import { RewindableMap } from './journal.ts';

/** The votes that were ever on disk. */
export class VoteHistory {
  /** By voter and term, the candidates as a set of bits: one bit, unless a rule is broken. */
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

  /** A candidate other than this one that the voter voted for in that term, or null. */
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

/** Server ids are below 32. */
function voteKey(voter: ServerId, term: number): number {
  return term * 32 + voter;
}

/** A leadership: who led which term, and the log it was elected with (and its no-op, where it appends one). */
export interface ElectedLeader {
  readonly term: number;
  readonly id: ServerId;
  readonly log: Log;
}

/** Every leadership there ever was, in the order of their elections. */
export class ElectedLeaders {
  private readonly list: ElectedLeader[] = [];
  /** By place: the highest term up to there. */
  private readonly highest: number[] = [];
  private readonly firstOfTerm = new Map<number, ElectedLeader>();

  get count(): number {
    return this.list.length;
  }

  /** The first leader that was elected in a term. */
  firstInTerm(term: number): ElectedLeader | undefined {
    return this.firstOfTerm.get(term);
  }

  add(leadership: ElectedLeader): void {
    const { list, highest, firstOfTerm } = this;
    highest.push(Math.max(highest[list.length - 1] ?? 0, leadership.term));
    list.push(leadership);
    if (!firstOfTerm.has(leadership.term)) firstOfTerm.set(leadership.term, leadership);
  }

  /** Those of terms after `term`. Nearly always there are none, which costs one comparison. */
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

/** Whether a log holds the entry of `term` at `index`; a compacted prefix is committed and counts as held. */
export function logHoldsEntry(log: Log, index: number, term: number): boolean {
  return index <= log.baseIndex || log.termAt(index) === term;
}
