import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import type { TermPlan } from '#languages/driver/model/reachability/reachability.ts';
import type { LogEntryTerms } from '#languages/driver/model/reachability/tree.ts';
import { getLogEnd } from '#languages/driver/model/reachability/tree.ts';
import { majorityOf } from '#raft/configuration.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';

/** The cluster's state just after a server has become leader. */
export interface PostElectionState {
  /** The terms of each server's log entries, starting with S1. */
  readonly logs: readonly LogEntryTerms[];
  readonly leader: number;
  readonly term: number;
  /** The history that led here, term by term. */
  readonly terms: readonly TermPlan[];
}

export interface RandomHistorySize {
  readonly servers: number;
  readonly terms: number;
  /** The maximum number of entries in a log. */
  readonly longest: number;
}

/** Whether Raft's vote rule lets a server with the log `own` vote for a candidate with the log `theirs`. */
export function wouldVoteForLog(own: LogEntryTerms, theirs: LogEntryTerms): boolean {
  return isAtLeastAsUpToDate(getLogEnd(theirs), getLogEnd(own));
}

/** Returns the 1-based IDs of the servers that would get a majority under the given vote rule. */
export function listPossibleWinners(
  logs: readonly LogEntryTerms[],
  votes: typeof wouldVoteForLog = wouldVoteForLog,
): number[] {
  const wins = (log: LogEntryTerms): boolean => logs.filter((own) => votes(own, log)).length >= majorityOf(logs.length);
  return logs.flatMap((log, position) => (wins(log) ? [position + 1] : []));
}

/** Returns the length of the common prefix of two logs. */
export function commonLogPrefixLength(a: LogEntryTerms, b: LogEntryTerms): number {
  const differs = a.findIndex((term, position) => term !== b[position]);
  return differs < 0 ? a.length : differs;
}

/**
 * Generates a random history in which each leader reaches only some servers, and some of those with only part of its
 * entries.
 */
export function generateElectionHistory(
  dice: RandomStream,
  { servers, terms, longest }: RandomHistorySize,
): PostElectionState {
  let logs: readonly LogEntryTerms[] = Array.from({ length: servers }, () => []);
  const plans: TermPlan[] = [];

  for (let term = 1; term <= terms; term++) {
    // Some elections have no winner, so that a term can pass without entries.
    if (term < terms && dice.chance(20)) continue;
    const leader = dice.pick(listPossibleWinners(logs));
    const before = logs[leader - 1] as LogEntryTerms;
    const appends = Math.min(dice.between(term === terms ? 0 : 1, 3), longest - before.length);
    const log = [...before, ...Array.from({ length: appends }, () => term)];
    const next = logs.map((own, position) => {
      if (position === leader - 1) return log;
      return dice.chance(45) && log.length > 0
        ? applyReceivedEntries(own, log.slice(0, dice.between(1, log.length)))
        : own;
    });
    const others = logs.flatMap((own, position) =>
      position !== leader - 1 && wouldVoteForLog(own, before) ? [position + 1] : [],
    );
    const followers = next.flatMap((own, position) =>
      position !== leader - 1 && own !== logs[position] ? [{ server: position + 1, lastIndex: own.length }] : [],
    );
    plans.push({ term, leader, voters: [leader, ...others.slice(0, majorityOf(servers) - 1)], appends, followers });
    logs = next;
  }

  return { logs, leader: plans.at(-1)?.leader ?? 1, term: terms, terms: plans };
}

/**
 * Returns a follower's log after it receives a prefix of the leader's. Without a conflict, its later entries are kept.
 */
function applyReceivedEntries(own: LogEntryTerms, sent: LogEntryTerms): LogEntryTerms {
  return commonLogPrefixLength(sent, own) === sent.length ? own : sent;
}

/**
 * Whether the usual argument shows that the leader's entries up to this index are safe: a majority has them, and votes
 * for nobody who lacks them. An exercise explains its answer with that argument.
 */
export function isShieldedByMajority({ logs, leader }: PostElectionState, index: number): boolean {
  const start = (logs[leader - 1] as LogEntryTerms).slice(0, index);
  const without = logs.filter((log) => commonLogPrefixLength(start, log) < index);
  return logs.length - without.length >= majorityOf(logs.length) && !without.some((log) => wouldVoteForLog(start, log));
}

/**
 * Returns a server that could become leader and whose log diverges from the leader's right after this index, or null.
 */
export function findRivalCandidateAt({ logs, leader }: PostElectionState, index: number): number | null {
  const own = logs[leader - 1] as LogEntryTerms;
  if (index >= own.length) return null;
  return (
    listPossibleWinners(logs).find(
      (server) => commonLogPrefixLength(own, logs[server - 1] as LogEntryTerms) === index,
    ) ?? null
  );
}

/** Returns the highest index up to which this many servers share the leader's log. */
export function getIndexReplicatedOn({ logs, leader }: PostElectionState, servers: number): number {
  const lengths = logs
    .map((log) => commonLogPrefixLength(logs[leader - 1] as LogEntryTerms, log))
    .sort((a, b) => b - a);
  return lengths[servers - 1] ?? 0;
}
