import { lowerBound } from '../../base/arrays.ts';
import { at } from '../../base/assert.ts';
import { getBrokenRule } from '../../engine/broken-rules/broken-rules.ts';
import type { ClusterMember, ClusterSpec, ClusterStep, World } from '../../engine/cluster/types.ts';
import { isQuorum, type ServerId } from '../../raft/configuration.ts';
import { type Log, latestConfiguration } from '../../raft/log.ts';
import type { Durable } from '../../raft/server.ts';

/** Entries up to `index` are committed, and `log` vouches for what that means. */
export interface CommitPoint {
  readonly step: number;
  readonly index: number;
  readonly log: Log;
  /** Vouches for the entries that a snapshot has taken the place of in this log. */
  readonly before: CommitPoint | null;
  /** The commitIndex of no server has come so far. */
  readonly isUnknown?: true;
}

/** A server left a term with entries of that term, up to `index`, that no server knew to be committed. */
interface TermExit {
  readonly step: number;
  readonly server: ServerId;
  readonly term: number;
  /** Null: it fell back to this term in a crash, so what it had in this and later terms counts no more. */
  readonly index: number | null;
}

/** What became committed in a run: never taken back, even if every server forgets it in a crash. */
export class CommitHistory {
  /** What the commitIndex of some server has reached, ascending by step and index. */
  private readonly all: CommitPoint[];
  private readonly termExits: TermExit[];

  constructor(all: readonly CommitPoint[] = [], termExits: readonly TermExit[] = []) {
    this.all = [...all];
    this.termExits = [...termExits];
  }

  /** Of a run that begins with this world. */
  static of({ hosts }: World): CommitHistory {
    const commitments = new CommitHistory();
    for (const { state } of hosts) commitments.recordCommitIndex(state, 0);
    return commitments;
  }

  /** For a run that shares this one up to a step. */
  upTo(step: number): CommitHistory {
    const termExits = this.termExits.filter((one) => one.step <= step);
    return new CommitHistory(this.between(-1, step), termExits);
  }

  /** To be called after every step, in order. */
  observe({ before, after, step }: ClusterStep): void {
    if (after === null || after === before) return;
    this.recordCommitIndex(after.state, step);
    if (before?.state.kind !== 'server' || after.state.kind !== 'server') return;
    const { id: server, currentTerm: term, log } = before.state.raft;
    const { currentTerm } = after.state.raft;
    if (currentTerm < term) this.termExits.push({ step, server, term: currentTerm, index: null });
    else if (currentTerm > term && log.lastTerm === term && log.lastIndex > (this.all.at(-1)?.index ?? 0)) {
      this.termExits.push({ step, server, term, index: log.lastIndex });
    }
  }

  private recordCommitIndex(member: ClusterMember, step: number): void {
    if (member.kind !== 'server') return;
    const { commitIndex: index, log } = member.raft;
    const last = this.all[this.all.length - 1] ?? null;
    if (index > (last?.index ?? 0)) this.all.push(nextCommitPoint(last, step, index, log));
  }

  /** What servers found out in the steps after `from` up to `to`. */
  between(from: number, to: number): readonly CommitPoint[] {
    return this.all.filter(({ step }) => step > from && step <= to);
  }

  /** What some server knew by the time a step was over; null when nothing was. */
  at(step: number): CommitPoint | null {
    const later = lowerBound(0, this.all.length, (position) => at(this.all, position).step <= step);
    return this.all[later - 1] ?? null;
  }

  /**
   * The same, and also what no server knows yet. An entry is committed as soon as a majority has stored it in the term of
   * the leader that wrote it: each of these refuses its vote to a log without it, also if that leader has crashed since.
   * Copies that were made in a later term do not count (figure 3.7). Only Raft promises this, and a record shows no disks.
   */
  getActualCommitPoint({ broken, recorded }: ClusterSpec, { step, hosts }: World): CommitPoint | null {
    const known = this.at(step);
    if (recorded !== undefined || broken.some((name) => getBrokenRule(name).falls !== undefined)) return known;
    const knownIndex = known?.index ?? 0;
    const copies = hosts.flatMap(({ address, disk }) =>
      disk === null || disk.log.lastIndex <= knownIndex ? [] : this.listSameTermCopies(address, disk, step, knownIndex),
    );
    const stored = copies
      .sort((a, b) => b.index - a.index)
      .find(({ term, index, disk }) => {
        const holders = copies
          .filter((other) => other.term === term && other.index >= index)
          .map(({ server }) => server);
        const isLatest = disk.configurationIndex <= index;
        const { configuration } = isLatest ? disk : latestConfiguration(disk.log, index, disk.baseConfiguration);
        return isQuorum(configuration, holders);
      });
    return stored === undefined
      ? known
      : { ...nextCommitPoint(known, step, stored.index, stored.disk.log), isUnknown: true };
  }

  /** For each term, the last entry of it on this disk that the server got while it was in that term. */
  private listSameTermCopies(server: ServerId, disk: Durable, step: number, knownIndex: number) {
    const { log, currentTerm } = disk;
    const lastByTerm = new Map<number, number>();
    for (const { term, index } of this.termExits.filter((one) => one.server === server && one.step <= step)) {
      if (index !== null) lastByTerm.set(term, index);
      else for (const later of lastByTerm.keys()) if (later >= term) lastByTerm.delete(later);
    }
    lastByTerm.set(currentTerm, log.lastIndex);
    return [...lastByTerm].flatMap(([term, last]) => {
      let index = Math.min(last, log.lastIndex);
      while (index > knownIndex && (log.termAt(index) ?? 0) > term) index--;
      return index > knownIndex && log.termAt(index) === term ? [{ server, disk, term, index }] : [];
    });
  }
}

function nextCommitPoint(last: CommitPoint | null, step: number, index: number, log: Log): CommitPoint {
  return { step, index, log, before: last === null || last.log.baseIndex < log.baseIndex ? last : last.before };
}

/** Whether this entry is one of those that are committed. */
export function isCoveredByCommitPoint(commitment: CommitPoint | null, index: number, term: number): boolean {
  return commitment !== null && index <= commitment.index && commitment.log.termAt(index) === term;
}
