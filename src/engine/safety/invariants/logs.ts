import { followersOf, isReplicationTarget, type Leader, type Server } from '#raft/server.ts';
import { getRaftState } from '../../cluster/hosts.ts';
import { hasLostEntries, hasWonElection, type ServerChange } from '../change.ts';
import { entriesEqual } from '../facts/entries.ts';
import type { MonitorFacts } from '../facts/facts.ts';
import type { InvariantClause, InvariantTable, ViolationReporter } from '../invariant.ts';

/** Invariants about the logs and a leader's knowledge of them. */
export const LOG_INVARIANTS = {
  logMatching: {
    title: 'Log Matching',
    statement: 'Entries with the same index and term are identical, and so is everything before them.',
    /**
     * By induction: if index and term determine an entry and the term of the entry before it, in all logs and at all
     * times, then they determine everything before it as well. So only entries that are new in a log are looked at.
     */
    check(change, facts, report) {
      checkSnapshot(change, facts, report);
      checkAppliedAgainstSnapshots(change, facts, report);
      checkNewEntries(change, facts, report);
    },
  },

  logTermsOrder: {
    title: 'Terms in a log',
    statement: 'The terms in a log never decrease, and none is newer than currentTerm.',
    /** Also checks that the log has no gaps. */
    check({ is, firstNew }, _, report) {
      const { log, currentTerm, id } = is;
      for (let index = firstNew; index <= log.lastIndex; index++) {
        const term = log.termAt(index) ?? null;
        const prevTerm = log.termAt(index - 1) ?? 0;
        if (term !== null && term >= prevTerm && term <= currentTerm) continue;

        let clause: InvariantClause | undefined;
        if (term === null) clause = 'logHasGap';
        else if (term > currentTerm) clause = 'entryOfFutureTerm';
        const values = { entryTerm: term, prevTerm, currentTerm };
        report({ servers: [id], clause, values, index, term: term ?? 0 }, `${id}:${index}:${term ?? 0}`);
      }
    },
  },

  leaderAppendOnly: {
    title: 'Leader Append-Only',
    statement: 'A leader never removes or replaces an entry in its own log.',
    /** When a leader's log changes, including in the step in which it wins, checks that no entry was removed. */
    check(change, _, report) {
      const { is, was, firstNew } = change;
      if (is.role !== 'leader' || !change.ran || !hasLostEntries(change)) return;
      const values = {
        lastLogIndexBefore: was.log.lastIndex,
        lastLogIndex: is.log.lastIndex,
        won: hasWonElection(change),
      };
      report(
        { servers: [is.id], values, index: firstNew, term: is.currentTerm },
        `${is.id}:${is.currentTerm}:${firstNew}`,
      );
    },
  },

  matchIndexIsTrue: {
    title: 'What a leader knows',
    statement: 'Up to matchIndex the leader and the follower have the same entries.',
    /**
     * Checked when the leader's matchIndex or nextIndex for a follower changes, and when a follower loses entries. A
     * follower with a newer term may differ, because it has stopped following this leader.
     */
    check(change, _, report) {
      checkFollowersOf(change, report);
      if (hasLostEntries(change)) checkLeadersOf(change.is, change.hosts, report);
    },
  },
} as const satisfies InvariantTable;

function checkNewEntries({ is, firstNew }: ServerChange, { entries }: MonitorFacts, report: ViolationReporter): void {
  const { log } = is;
  for (let index = firstNew; index <= log.lastIndex; index++) {
    const entry = log.entryAt(index);
    if (entry === undefined) continue; // A gap in the log is reported by logTermsOrder.
    const prevTerm = log.termAt(index - 1) ?? 0;
    const known = entries.find(index, entry.term);
    if (known === null) {
      entries.add(index, entry, prevTerm, is.id);
      continue;
    }
    const same = entriesEqual(known.entry, entry);
    if (same && known.prevTerm === prevTerm) continue;
    const values = { sameEntry: same, prevTerm, knownPrevTerm: known.prevTerm };
    report({ servers: [is.id, known.holder], values, index, term: entry.term }, `${index}:${entry.term}:${is.id}`);
  }
}

/** Checks that a snapshot's last entry has the same term as in all other snapshots and logs. */
function checkSnapshot(
  { was, is }: ServerChange,
  { snapshots, applied, appliedBelowSnapshot }: MonitorFacts,
  report: ViolationReporter,
): void {
  const { snapshot, id } = is;
  if (snapshot === null || snapshot === was.snapshot) return;
  const { lastIndex, lastTerm } = snapshot;
  const appliedThere = applied.at(lastIndex - 1) ?? appliedBelowSnapshot.at(lastIndex);
  const known = snapshots.at(lastIndex);
  const knownTerm = known?.snapshot.lastTerm ?? appliedThere?.entry.term ?? lastTerm;
  if (knownTerm === lastTerm) return;
  const servers = [id, known?.server ?? appliedThere?.server ?? id];
  report(
    { servers, clause: 'snapshotTermDiffers', values: { lastTerm, knownTerm }, index: lastIndex, term: lastTerm },
    `snapshot:${lastIndex}:${id}`,
  );
}

/** An initial snapshot exists before any server applies its last entry. Compares it with the first server to do so. */
function checkAppliedAgainstSnapshots(
  { was, is }: ServerChange,
  { snapshots, applied }: MonitorFacts,
  report: ViolationReporter,
): void {
  for (let index = was.lastApplied + 1; index <= is.lastApplied; index++) {
    const known = applied.at(index - 1) ? undefined : snapshots.at(index);
    const knownTerm = is.log.entryAt(index)?.term;
    if (known === undefined || knownTerm === undefined || knownTerm === known.snapshot.lastTerm) continue;
    const { lastTerm } = known.snapshot;
    const servers = [known.server, is.id];
    report(
      { servers, clause: 'snapshotTermDiffers', values: { lastTerm, knownTerm }, index, term: lastTerm },
      `snapshot:${index}:${known.server}`,
    );
  }
}

function checkFollowersOf(change: ServerChange, report: ViolationReporter): void {
  const { is, was, hosts } = change;
  if (is.role !== 'leader') return;
  const all = was.role !== 'leader' || hasWonElection(change) || hasLostEntries(change);
  if (!all && was.nextIndex === is.nextIndex && was.matchIndex === is.matchIndex) return;
  for (const id of followersOf(is)) {
    const moved = all || was.matchIndex[id] !== is.matchIndex[id] || was.nextIndex[id] !== is.nextIndex[id];
    if (moved) checkFollower(is, getRaftState(hosts[id - 1]), id, report);
  }
}

function checkLeadersOf(follower: Server, hosts: ServerChange['hosts'], report: ViolationReporter): void {
  for (const host of hosts) {
    const other = getRaftState(host);
    if (other === null || other.role !== 'leader' || other.id === follower.id) continue;
    if (isReplicationTarget(other, follower.id)) checkFollower(other, follower, follower.id, report);
  }
}

function checkFollower(leader: Leader, follower: Server | null, id: number, report: ViolationReporter): void {
  const matchIndex = leader.matchIndex[id] ?? 0;
  const nextIndex = leader.nextIndex[id] ?? 0;
  const ordered = matchIndex < nextIndex && nextIndex <= leader.log.lastIndex + 1;
  if (ordered && (follower === null || logsAgreeAt(leader, follower, matchIndex))) return;
  const values = {
    matchIndex,
    nextIndex,
    lastLogIndex: leader.log.lastIndex,
    leaderTermThere: leader.log.termAt(matchIndex) ?? null,
    followerTermThere: follower?.log.termAt(matchIndex) ?? null,
  };
  const clause = ordered ? undefined : 'nextIndexOutOfRange';
  report(
    { servers: [leader.id, id], clause, values, index: matchIndex, term: leader.currentTerm },
    `${leader.id}:${id}:${leader.currentTerm}:${matchIndex}`,
  );
}

/** Two logs that share one entry share all entries before it, so only the entry at `index` is compared. */
function logsAgreeAt(leader: Server, follower: Server, index: number): boolean {
  if (follower.currentTerm > leader.currentTerm) return true;
  // Exempt a follower that knows that it lost its log. Its next response tells the leader so.
  if (follower.mayVote === 'onceCaughtUp') return true;
  if (index > follower.log.lastIndex) return false;
  if (index < leader.log.baseIndex || index < follower.log.baseIndex) return true;
  return leader.log.termAt(index) === follower.log.termAt(index);
}
