import { replacedAt } from '#base/arrays.ts';
import { canonicalJson, type Json } from '#base/canonical.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Entry } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import { encodeEntryForHashing } from './state-parts.ts';

/**
 * What a state must remember for violations to be detectable: each term's leader and the committed entries. Two runs
 * with equal history, servers and messages have the same future.
 */
export interface LeaderAndCommitHistory {
  /** The leader of each term. */
  readonly leaders: readonly (ServerId | null)[];
  /** The committed entries, starting with index 1. Null for entries that exist only in snapshots. */
  readonly committed: readonly (Committed | null)[];
}

interface Committed {
  readonly entry: Entry;
  /** The first term in which a server considered the entry committed. */
  readonly sinceTerm: number;
}

export const EMPTY_LEADER_AND_COMMIT_HISTORY: LeaderAndCommitHistory = { leaders: [], committed: [] };

export function encodeHistory({ leaders, committed }: LeaderAndCommitHistory): Json {
  return {
    leaders: Object.fromEntries(leaders.flatMap((id, term) => (id === null ? [] : [[term, formatAddress(id)]]))),
    committed: committed.map((known) => known && [known.sinceTerm, encodeEntryForHashing(known.entry)]),
  };
}

/** Whether a transition can add to the history or contradict it. */
export function affectsHistory(before: Server, after: Server): boolean {
  return (
    (after.role === 'leader' && (before.role !== 'leader' || before.currentTerm !== after.currentTerm)) ||
    after.commitIndex > before.commitIndex ||
    (after.log !== before.log && after.commitIndex > 0 && !keepsCommittedEntries(after, before))
  );
}

/** Whether a server's committed entries are unchanged by the transition. */
function keepsCommittedEntries(after: Server, before: Server): boolean {
  for (let index = 1; index <= before.commitIndex; index++)
    if (after.log.entryAt(index) !== before.log.entryAt(index)) return false;
  return true;
}

/**
 * Returns the history after one server's transition, or null if the transition contradicts it, which is a violation.
 */
export function extendHistory(
  history: LeaderAndCommitHistory,
  before: Server,
  after: Server,
): LeaderAndCommitHistory | null {
  const { currentTerm: term } = after;
  let { leaders, committed } = history;

  if (after.role === 'leader' && (before.role !== 'leader' || before.currentTerm !== term)) {
    if ((leaders[term] ?? null) !== null) return null;
    // A new leader must have the entries committed in earlier terms only. One elected late, in an old term, may lack
    // those that later leaders have committed.
    const lacks = (known: Committed | null, position: number): boolean =>
      known !== null && known.sinceTerm < term && !hasEntry(after, position + 1, known.entry);
    if (committed.some(lacks)) return null;
    leaders = Array.from({ length: Math.max(leaders.length, term + 1) }, (_, t) =>
      t === term ? after.id : (leaders[t] ?? null),
    );
  }

  for (let index = after.log.baseIndex + 1; index <= after.commitIndex; index++) {
    const entry = after.log.entryAt(index);
    const known = committed[index - 1] ?? null;
    if (entry === undefined || (known !== null && !isSameEntry(known.entry, entry))) return null;
    if (known === null) committed = replacedAt(committed, index - 1, { entry, sinceTerm: term });
  }

  return { leaders, committed };
}

function hasEntry({ log }: Server, index: number, entry: Entry): boolean {
  const there = log.entryAt(index);
  return index <= log.baseIndex || (there !== undefined && isSameEntry(there, entry));
}

function isSameEntry(a: Entry, b: Entry): boolean {
  return (
    a === b ||
    (a.term === b.term && canonicalJson(encodeEntryForHashing(a)) === canonicalJson(encodeEntryForHashing(b)))
  );
}
