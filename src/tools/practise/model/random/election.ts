import type { RandomStream } from '../../../../engine/safety/swarm/random-stream.ts';
import { majorityOf } from '../../../../raft/configuration.ts';
import type { TermPlan } from '../possible/reachability.ts';
import type { LogEntryTerms } from '../possible/tree.ts';

/** A moment in which a server has just become the leader of a term. */
export interface PostElectionState {
  /** By server, from S1 on: the terms of its entries. */
  readonly logs: readonly LogEntryTerms[];
  readonly leader: number;
  readonly term: number;
  /** What happened before, term by term. */
  readonly terms: readonly TermPlan[];
}

export interface RandomHistorySize {
  readonly servers: number;
  readonly terms: number;
  /** The most entries that a log has. */
  readonly longest: number;
}

/** By the vote rule: whether a server with the log `own` votes for a candidate with the log `theirs`. */
export function wouldVoteForLog(own: LogEntryTerms, theirs: LogEntryTerms): boolean {
  const [ownTerm, theirTerm] = [own.at(-1) ?? 0, theirs.at(-1) ?? 0];
  return theirTerm > ownTerm || (theirTerm === ownTerm && theirs.length >= own.length);
}

/** The servers, from S1 on, that get the votes of a majority if everybody votes like this. */
export function listPossibleWinners(
  logs: readonly LogEntryTerms[],
  votes: typeof wouldVoteForLog = wouldVoteForLog,
): number[] {
  const wins = (log: LogEntryTerms): boolean => logs.filter((own) => votes(own, log)).length >= majorityOf(logs.length);
  return logs.flatMap((log, position) => (wins(log) ? [position + 1] : []));
}

/** How many entries two logs have in common, from the first one on. */
export function commonLogPrefixLength(a: LogEntryTerms, b: LogEntryTerms): number {
  const differs = a.findIndex((term, position) => term !== b[position]);
  return differs < 0 ? a.length : differs;
}

/** A random history: each leader reaches only some of the others, and some of them only with a part of its entries. */
export function generateElectionHistory(
  dice: RandomStream,
  { servers, terms, longest }: RandomHistorySize,
): PostElectionState {
  let logs: readonly LogEntryTerms[] = Array.from({ length: servers }, () => []);
  const plans: TermPlan[] = [];
  for (let term = 1; term <= terms; term++) {
    // Nobody wins some elections, so that a term can pass without entries.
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

/** The log of a follower after requests of a leader. Entries that fit stay, with those after them. */
function applyReceivedEntries(own: LogEntryTerms, sent: LogEntryTerms): LogEntryTerms {
  return commonLogPrefixLength(sent, own) === sent.length ? own : sent;
}

/**
 * Up to which index no later leader can ever replace an entry of the leader. A majority has the entries up to there, and
 * votes for nobody who lacks them: so only servers with these entries can lead, and what they send contains them.
 */
export function findLastSafeIndex({ logs, leader }: PostElectionState): number {
  const own = logs[leader - 1] as LogEntryTerms;
  const isSafe = (index: number): boolean => {
    const start = own.slice(0, index);
    const without = logs.filter((log) => commonLogPrefixLength(start, log) < index);
    return (
      logs.length - without.length >= majorityOf(logs.length) && !without.some((log) => wouldVoteForLog(start, log))
    );
  };
  let index = own.length;
  while (index > 0 && !isSafe(index)) index--;
  return index;
}

/** Who could lead next and lacks an entry of the leader right behind this index. Null if nobody could. */
export function findRivalCandidateAt({ logs, leader }: PostElectionState, index: number): number | null {
  const own = logs[leader - 1] as LogEntryTerms;
  if (index >= own.length) return null;
  return (
    listPossibleWinners(logs).find(
      (server) => commonLogPrefixLength(own, logs[server - 1] as LogEntryTerms) === index,
    ) ?? null
  );
}

/** The last index that so many servers have in common with the leader. */
export function getIndexReplicatedOn({ logs, leader }: PostElectionState, servers: number): number {
  const lengths = logs
    .map((log) => commonLogPrefixLength(logs[leader - 1] as LogEntryTerms, log))
    .sort((a, b) => b - a);
  return lengths[servers - 1] ?? 0;
}
