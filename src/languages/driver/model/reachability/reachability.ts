import type { Job } from '#base/job.ts';
import { majorityOf } from '#raft/configuration.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import {
  buildLogPrefixTree,
  findLastCommonEntry,
  isLogPrefixOf,
  type LogContradiction,
  type LogEntryTerms,
  type LogPrefixTree,
  type LogTreeNode,
} from './tree.ts';

/** A cluster state that the user has drawn. Omitted parts are unconstrained. */
export interface DrawnClusterState {
  /** The terms of each server's log entries, starting with S1. */
  readonly logs: readonly LogEntryTerms[];
  /** Each server's currentTerm. */
  readonly currentTerms?: readonly (number | null)[] | undefined;
  /** The leader and its term. */
  readonly leader?: { readonly server: number; readonly term: number } | undefined;
  /** The entries up to this index in this server's log are committed. */
  readonly committed?: { readonly server: number; readonly index: number } | undefined;
}

/** What happens in one term of a run that reaches the drawn state. Servers are numbered from 1. */
export interface TermPlan {
  readonly term: number;
  readonly leader: number;
  /** The majority that elects the leader, including the leader itself. */
  readonly voters: readonly number[];
  /** How many entries the leader appends. */
  readonly appends: number;
  /** The servers that receive entries from the leader, each with its last index afterwards. */
  readonly followers: readonly { readonly server: number; readonly lastIndex: number }[];
}

export type ReachabilityResult =
  | { readonly possible: true; readonly terms: readonly TermPlan[] }
  | { readonly possible: false; readonly why: LogContradiction | UnreachableReason }
  /** The search limit was exceeded. That does not happen for logs drawn by hand. */
  | { readonly possible: null };

/** Why no sequence of elections leads to logs that are otherwise consistent. */
type UnreachableReason =
  /**
   * No server could lead this term: a majority already has newer entries than the log that precedes the term's first
   * entry.
   */
  | { readonly because: 'noMajority'; readonly term: number }
  /** The state would be reachable without this one constraint. */
  | { readonly because: 'committedIsLost' | 'leaderCannotWin' | 'termsTooLow' };

/**
 * Decides whether a Raft run can reach the drawn state. For each term, the search chooses a leader and who receives
 * which entries. Servers only receive entries that they end up with or need as a later leader. This is complete: a
 * server with fewer new entries votes for more candidates and can still receive every entry it needs.
 */
export function* checkStateReachability(drawn: DrawnClusterState, maxAttempts = MAX_ATTEMPTS): Job<ReachabilityResult> {
  const tree = buildLogPrefixTree(drawn.logs);
  if ('because' in tree) return { possible: false, why: tree };
  if (!canBeCommitted(tree, drawn)) {
    const rest = yield* checkStateReachability({ ...drawn, committed: undefined }, maxAttempts);
    return rest.possible === false ? rest : { possible: false, why: { because: 'committedIsLost' } };
  }

  const planner = new TermPlanner(tree, drawn, maxAttempts);
  const terms = yield* planner.plan();
  if (terms !== null) return { possible: true, terms: compactTerms(terms, drawn) };
  if (!planner.hasTriedAll) return { possible: null };
  return { possible: false, why: yield* explainUnreachable(tree, drawn) };
}

/**
 * A necessary condition, for which the search would have to try every plan. The entries were committed along with one
 * that a majority still has, and the leader of every later term had that one too.
 */
function canBeCommitted({ nodes, ends }: LogPrefixTree, { committed }: DrawnClusterState): boolean {
  if (committed === undefined) return true;
  const last = nodes[ends[committed.server - 1] ?? 0];
  const required = last?.path[Math.min(committed.index, last.index)] ?? 0;
  if (required === 0) return true;

  return nodes.some(({ term }, entry) => {
    const isIn = (end: number): boolean => isLogPrefixOf(nodes, entry, end);
    if (!isLogPrefixOf(nodes, required, entry) || ends.filter(isIn).length < majorityOf(ends.length)) return false;
    return nodes.every((later, position) => later.term <= term || isIn(position));
  });
}

/** Moves leaders that append nothing to the earliest possible term, so that no term is skipped needlessly. */
function compactTerms(terms: readonly TermPlan[], { leader }: DrawnClusterState): readonly TermPlan[] {
  let last = 0;
  return terms.map((plan) => {
    const isFixed = plan.appends > 0 || plan.term === leader?.term;
    last = isFixed ? plan.term : last + 1;
    return { ...plan, term: last };
  });
}

/** Finds the constraint without which the drawn state would be reachable. */
function* explainUnreachable(tree: LogPrefixTree, drawn: DrawnClusterState): Job<UnreachableReason> {
  function* isReachableWithout(part: 'committed' | 'leader' | 'currentTerms'): Job<boolean> {
    if (drawn[part] === undefined) return false;
    return (yield* new TermPlanner(tree, { ...drawn, [part]: undefined }).plan()) !== null;
  }
  if (yield* isReachableWithout('committed')) return { because: 'committedIsLost' };
  if (yield* isReachableWithout('leader')) return { because: 'leaderCannotWin' };
  if (yield* isReachableWithout('currentTerms')) return { because: 'termsTooLow' };

  // Find the first term whose entries make the logs unreachable.
  for (const term of [...new Set(drawn.logs.flat())].sort((a, b) => a - b)) {
    const logs = drawn.logs.map((log) => log.filter((other) => other <= term));
    const plan = yield* new TermPlanner(buildLogPrefixTree(logs) as LogPrefixTree, { logs }).plan();
    if (plan === null) return { because: 'noMajority', term };
  }
  return { because: 'noMajority', term: 0 };
}

/** For each server (0-based), the tree node of its last log entry. */
type LogEnds = readonly number[];

/** The first and last entry appended by a term's leader, and the entry before them. */
interface TermEntries {
  readonly before: number;
  readonly first: number;
  readonly last: number;
}

interface SearchState {
  readonly logs: LogEnds;
  readonly isCommitted: boolean;
  /** How many more leaders are allowed that append nothing and only replicate existing entries. */
  readonly helpers: number;
}

/** The limit on the distributions of entries that are tried. Reaching it takes a few seconds. */
const MAX_ATTEMPTS = 1_000_000;
/** The attempts between two yields. A yield passes through the whole recursion, which costs more than an attempt. */
const ATTEMPTS_PER_YIELD = 32;

/** Ends with null if there is no plan. */
type PlanSearch = Job<readonly TermPlan[] | null>;

class TermPlanner {
  private readonly nodes: readonly LogTreeNode[];
  private readonly ends: LogEnds;
  private readonly drawn: DrawnClusterState;
  private readonly entriesByTerm = new Map<number, TermEntries>();
  private readonly lastTerm: number;
  /** The last entry that must be committed, or 0 if there is none. */
  private readonly committed: number;
  private readonly deadEnds = new Set<string>();
  private remainingAttempts: number;

  constructor({ nodes, ends }: LogPrefixTree, drawn: DrawnClusterState, maxAttempts = MAX_ATTEMPTS) {
    this.remainingAttempts = maxAttempts;
    this.nodes = nodes;
    this.ends = ends;
    this.drawn = drawn;

    for (const [position, { term, parent }] of nodes.entries()) {
      if (position === 0) continue;
      const { before = parent, first = position } = this.entriesByTerm.get(term) ?? {};
      this.entriesByTerm.set(term, { before, first, last: position });
    }

    const { committed, leader, currentTerms = [], logs } = drawn;
    this.committed = committed === undefined ? 0 : this.entryAt(ends[committed.server - 1] ?? 0, committed.index);
    const known = Math.max(
      0,
      ...this.entriesByTerm.keys(),
      leader?.term ?? 0,
      ...currentTerms.map((term) => term ?? 0),
    );
    // If some server's final term is unconstrained, allow extra terms: their leaders append nothing but can replicate
    // old entries.
    const isOpen = logs.some((_, position) => (currentTerms[position] ?? null) === null);
    this.lastTerm = known + (isOpen ? logs.length : 0);
  }

  get hasTriedAll(): boolean {
    return this.remainingAttempts > 0;
  }

  /**
   * Returns a plan, or null if there is none. Deepens the number of helper leaders iteratively, since most logs need
   * none.
   */
  *plan(): PlanSearch {
    for (let helpers = 0; helpers <= this.ends.length; helpers++) {
      const terms = yield* this.planFrom(1, {
        logs: this.ends.map(() => 0),
        isCommitted: this.committed === 0,
        helpers,
      });
      if (terms !== null) return terms;
    }
    return null;
  }

  /** Plans from this term on so that every server ends with its drawn log. Null if that is impossible. */
  private *planFrom(term: number, before: SearchState): PlanSearch {
    const { logs, isCommitted, helpers } = before;
    const leadsIn = this.drawn.leader?.term ?? 0;
    if (isCommitted && term > leadsIn && logs.every((end, position) => end === this.ends[position])) return [];
    const key = `${term}:${isCommitted}:${helpers}:${logs.join()}`;
    if (term > this.lastTerm || this.deadEnds.has(key) || (helpers === 0 && this.isTooLate(term, logs))) return null;
    const mustLead = term === leadsIn || this.entriesByTerm.has(term);
    let plan = yield* mustLead ? this.planWithAnyLeader(term, before) : this.planFrom(term + 1, before);
    if (plan === null && !mustLead && helpers > 0)
      plan = yield* this.planWithAnyLeader(term, { ...before, helpers: helpers - 1 });
    if (plan === null) this.deadEnds.add(key);
    return plan;
  }

  /** Like `planFrom`, but requires a leader in this term. */
  private *planWithAnyLeader(term: number, before: SearchState): PlanSearch {
    for (const leader of this.candidates(term)) {
      const plan = yield* this.planWithLeader(leader, term, before);
      if (plan !== null) return plan;
    }
    return null;
  }

  /** Returns all servers, first those that end up with this term's entries, as they are the likely leaders. */
  private candidates(term: number): readonly number[] {
    const last = this.entriesByTerm.get(term)?.last ?? 0;
    const lost = this.ends.map((end) => (isLogPrefixOf(this.nodes, last, end) ? 0 : 1));
    return this.ends.map((_, position) => position).sort((a, b) => (lost[a] ?? 0) - (lost[b] ?? 0) || a - b);
  }

  /**
   * Whether a server lacks entries that no leader from this term on can provide, given that no helper leaders are left.
   */
  private isTooLate(term: number, logs: LogEnds): boolean {
    const remaining = [...this.entriesByTerm].filter(([other]) => other >= term);
    const comes = (position: number, node: number, until: number): boolean =>
      logs[position] === node ||
      remaining.some(
        ([other, { last }]) =>
          other < until && this.canBeInTerm(position, other) && isLogPrefixOf(this.nodes, node, last),
      );
    if (this.ends.some((end, position) => !comes(position, end, Infinity))) return true;
    return remaining.some(
      ([other, { before }]) =>
        !logs.some((_, position) => this.canBeInTerm(position, other) && comes(position, before, other)),
    );
  }

  private *planWithLeader(leader: number, term: number, before: SearchState): PlanSearch {
    const { logs, isCommitted, helpers } = before;
    const own = logs[leader] as number;
    const writes = this.entriesByTerm.get(term);
    const voters = this.votersFor(leader, term, logs);
    if (voters === null) return null;

    const end = writes?.last ?? own;
    const isDrawn = this.drawn.leader?.term === term;
    const choices = logs.map((log, position) =>
      position === leader ? [end] : this.listLogChoices(position, log, end, term),
    );

    for (const next of cartesianProduct(choices)) {
      if (this.remainingAttempts-- <= 0) return null;
      if (this.remainingAttempts % ATTEMPTS_PER_YIELD === 0) yield;

      const followers = this.listFollowers(leader, logs, next);
      // A leader that neither appends nor replicates anything is unnecessary.
      if (writes === undefined && followers.length === 0 && !isDrawn) continue;
      const commits = isCommitted || this.commits(term, next, end);
      const rest = yield* this.planFrom(term + 1, { logs: next, isCommitted: commits, helpers });
      if (rest === null) continue;
      return [{ term, leader: leader + 1, voters, appends: this.indexOf(end) - this.indexOf(own), followers }, ...rest];
    }
    return null;
  }

  /** Lists the servers other than the leader whose logs change. */
  private listFollowers(leader: number, before: LogEnds, after: LogEnds): TermPlan['followers'] {
    const followers: TermPlan['followers'][number][] = [];
    for (const [position, log] of after.entries()) {
      if (position !== leader && log !== before[position])
        followers.push({ server: position + 1, lastIndex: this.indexOf(log) });
    }
    return followers;
  }

  /** Returns the 1-based IDs of a majority that elects this server, or null if it cannot lead the term. */
  private votersFor(leader: number, term: number, logs: LogEnds): readonly number[] | null {
    const own = logs[leader] as number;
    const writes = this.entriesByTerm.get(term);
    if (writes !== undefined && writes.before !== own) return null;
    const { leader: drawn } = this.drawn;
    if (drawn?.term === term && drawn.server !== leader + 1) return null;
    const voters = [...logs.keys()].filter(
      (position) => this.canBeInTerm(position, term) && !this.isNewer(logs[position] as number, own),
    );
    const majority = majorityOf(logs.length);
    if (!voters.includes(leader) || voters.length < majority) return null;
    const others = voters.filter((position) => position !== leader).slice(0, majority - 1);
    return [leader, ...others].map((position) => position + 1);
  }

  private indexOf(end: number): number {
    return this.nodes[end]?.index ?? 0;
  }

  /** Whether the server may reach this term without exceeding its drawn final term. */
  private canBeInTerm(position: number, term: number): boolean {
    const { leader, currentTerms } = this.drawn;
    const last = leader?.server === position + 1 ? leader.term : (currentTerms?.[position] ?? null);
    return last === null || last >= term;
  }

  /**
   * Returns the useful logs that a follower can have after this term: unchanged, or with entries added or replaced by
   * the leader.
   */
  private listLogChoices(position: number, log: number, end: number, term: number): number[] {
    if (!this.canBeInTerm(position, term)) return [log];
    const { nodes, ends, entriesByTerm } = this;
    const common = findLastCommonEntry(nodes, log, end);
    const later = [...entriesByTerm].filter(([other]) => other > term).map(([, { before }]) => before);
    const useful = new Set([ends[position] as number, ...later, this.getCommitEntry(term, end)]);
    const reached = [...useful].filter(
      (node) => node !== common && isLogPrefixOf(nodes, common, node) && isLogPrefixOf(nodes, node, end),
    );
    // New entries can stop a server from voting for later leaders, so try replicating them as late as possible.
    const isLast = ![...entriesByTerm].some(
      ([other, { last }]) => other > term && isLogPrefixOf(nodes, ends[position] as number, last),
    );
    return isLast ? [...reached, log] : [log, ...reached];
  }

  /**
   * Returns the entry of this term that must reach a majority to commit the required entries, or 0 if there is none.
   */
  private getCommitEntry(term: number, end: number): number {
    const writes = this.entriesByTerm.get(term);
    const { committed, nodes } = this;
    if (committed === 0 || writes === undefined || !isLogPrefixOf(nodes, committed, end)) return 0;
    return isLogPrefixOf(nodes, writes.first, committed) ? committed : writes.first;
  }

  private commits(term: number, logs: LogEnds, end: number): boolean {
    const mark = this.getCommitEntry(term, end);
    return mark !== 0 && logs.filter((log) => isLogPrefixOf(this.nodes, mark, log)).length >= majorityOf(logs.length);
  }

  /** Whether the first log is more up to date than the second, so that its server refuses that candidate. */
  private isNewer(log: number, other: number): boolean {
    const a = this.nodes[log] as LogTreeNode;
    const b = this.nodes[other] as LogTreeNode;
    return !isAtLeastAsUpToDate({ lastTerm: b.term, lastIndex: b.index }, { lastTerm: a.term, lastIndex: a.index });
  }

  private entryAt(end: number, index: number): number {
    let at = end;
    while ((this.nodes[at]?.index ?? 0) > index) at = this.nodes[at]?.parent ?? 0;
    return at;
  }
}

/** Yields every way to pick one item from each list. */
function* cartesianProduct(lists: readonly (readonly number[])[], from = 0): Generator<number[]> {
  const list = lists[from];
  if (list === undefined) {
    yield [];
    return;
  }
  for (const item of list) for (const rest of cartesianProduct(lists, from + 1)) yield [item, ...rest];
}
