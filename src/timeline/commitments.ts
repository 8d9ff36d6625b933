import { lowerBound } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import type { ClusterMember, ClusterSpec, ClusterStep, World } from '#engine/cluster/types.ts';
import { isQuorum, type ServerId } from '#raft/configuration.ts';
import { type Log, latestConfiguration } from '#raft/log.ts';
import type { Durable } from '#raft/server.ts';

/** Records that the entries of `log` up to `index` are committed. */
export interface CommitPoint {
  readonly step: number;
  readonly index: number;
  readonly log: Log;
  /** An earlier commit point that still has the entries which a snapshot has replaced in this log. */
  readonly before: CommitPoint | null;
  /** True if no server's commitIndex has reached `index` yet. */
  readonly isUnknown?: true;
}

/**
 * Records that a server left a term while holding entries of that term, up to `index`, that were not known to be
 * committed.
 */
interface TermExit {
  readonly step: number;
  readonly server: ServerId;
  readonly term: number;
  /** Null if a crash reverted the server to this term, which invalidates its records for this and later terms. */
  readonly index: number | null;
}

/** Tracks what has been committed in a run. Commits are never revoked, even if all servers forget them in a crash. */
export class CommitHistory {
  /** Each new maximum of any server's commitIndex, in ascending order of step and index. */
  private readonly all: CommitPoint[];
  private readonly termExits: TermExit[];

  constructor(all: readonly CommitPoint[] = [], termExits: readonly TermExit[] = []) {
    this.all = [...all];
    this.termExits = [...termExits];
  }

  /** Creates the history of a run that starts with this world. */
  static of({ hosts }: World): CommitHistory {
    const commitments = new CommitHistory();
    for (const { state } of hosts) commitments.recordCommitIndex(state, 0);
    return commitments;
  }

  /** Returns a copy for a branch that shares this run up to `step`. */
  upTo(step: number): CommitHistory {
    const termExits = this.termExits.filter((exit) => exit.step <= step);
    return new CommitHistory(this.between(-1, step), termExits);
  }

  /** Must be called after every step, in order. */
  observe({ before, after, step }: ClusterStep): void {
    if (after === null || after === before) return;
    this.recordCommitIndex(after.state, step, before?.state.kind === 'server' ? before.state.raft.log : null);
    if (before?.state.kind !== 'server' || after.state.kind !== 'server') return;
    const { id: server, currentTerm: term, log } = before.state.raft;
    const { currentTerm } = after.state.raft;
    if (currentTerm < term) this.termExits.push({ step, server, term: currentTerm, index: null });
    else if (currentTerm > term && log.lastTerm === term && log.lastIndex > (this.all.at(-1)?.index ?? 0)) {
      this.termExits.push({ step, server, term, index: log.lastIndex });
    }
  }

  /** A step can compact what it commits, and then only the log from before it says which entries those were. */
  private recordCommitIndex(member: ClusterMember, step: number, earlier: Log | null = null): void {
    if (member.kind !== 'server') return;
    const { commitIndex, log } = member.raft;
    // Edited code can move its commitIndex past the end of its log.
    const index = member.program === undefined ? commitIndex : Math.min(commitIndex, log.lastIndex);
    const last = this.all[this.all.length - 1] ?? null;
    if (index <= (last?.index ?? 0)) return;

    const hasMore =
      earlier !== null && earlier.baseIndex < log.baseIndex && earlier.termAt(index) === log.termAt(index);
    this.all.push(nextCommitPoint(last, step, index, hasMore ? earlier : log));
  }

  /** Returns the commit points recorded in the steps after `from`, up to and including `to`. */
  between(from: number, to: number): readonly CommitPoint[] {
    return this.all.filter(({ step }) => step > from && step <= to);
  }

  /** Returns the highest commit point that any server had reached by the end of a step, or null. */
  at(step: number): CommitPoint | null {
    const later = lowerBound(0, this.all.length, (position) => at(this.all, position).step <= step);
    return this.all[later - 1] ?? null;
  }

  /** Returns the first commit point up to a step that passes a test, which all later ones must pass too. */
  findFirst(step: number, test: (point: CommitPoint) => boolean): CommitPoint | null {
    const point = this.all[lowerBound(0, this.all.length, (position) => !test(at(this.all, position)))];
    return point !== undefined && point.step <= step ? point : null;
  }

  /**
   * Like `at`, but includes commits that no server knows about yet. An entry is committed once a majority has stored it
   * during the term of the leader that created it: each of them refuses to vote for a log without it, even if that
   * leader has crashed. Copies made in a later term do not count (figure 3.7). This holds only for correct Raft, and
   * cannot be computed for a recorded run, which has no disk state.
   */
  getActualCommitPoint(
    { broken, rules, recorded, code }: ClusterSpec,
    { step, hosts }: Pick<World, 'step' | 'hosts'>,
  ): CommitPoint | null {
    const known = this.at(step);
    if (recorded !== undefined || code !== undefined) return known;
    if (rules !== undefined || broken.some((name) => getBrokenRule(name).falls !== undefined)) return known;

    const knownIndex = known?.index ?? 0;
    const copies = hosts.flatMap(({ address, disk }) =>
      disk === null || disk.log.lastIndex <= knownIndex ? [] : this.listSameTermCopies(address, disk, step, knownIndex),
    );

    // The entries before a new configuration need only a majority of the previous one, so they can be committed first.
    const candidates = [...copies];
    for (const copy of copies) {
      const index = copy.disk.configurationIndex - 1;
      const isCandidate = index > knownIndex && index < copy.index && copy.disk.log.termAt(index) === copy.term;
      if (isCandidate) candidates.push({ ...copy, index });
    }
    candidates.sort((a, b) => b.index - a.index);

    for (const { term, index, disk } of candidates) {
      const holders = copies.filter((other) => other.term === term && other.index >= index).map(({ server }) => server);
      const isLatest = disk.configurationIndex <= index;
      const { configuration } = isLatest ? disk : latestConfiguration(disk.log, index, disk.baseConfiguration);
      if (isQuorum(configuration, holders))
        return { ...nextCommitPoint(known, step, index, disk.log), isUnknown: true };
    }
    return known;
  }

  /** Returns, for each term, the last entry of that term on this disk which the server received during that term. */
  private listSameTermCopies(server: ServerId, disk: Durable, step: number, knownIndex: number) {
    const { log, currentTerm } = disk;
    const lastByTerm = new Map<number, number>();
    for (const { term, index } of this.termExits.filter((exit) => exit.server === server && exit.step <= step)) {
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

/** Returns whether the entry with this index and term is committed according to the commit point. */
export function isCoveredByCommitPoint(commitment: CommitPoint | null, index: number, term: number): boolean {
  return commitment !== null && index <= commitment.index && commitment.log.termAt(index) === term;
}
