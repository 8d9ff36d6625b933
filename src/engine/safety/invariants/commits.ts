import type { Server } from '#raft/server.ts';
import { hasKnownHandlers } from '../../cluster/run-traits.ts';
import { hasCommittedAsLeader, hasLostEntries, hasWonElection } from '../change.ts';
import { type ElectedLeaders, logHoldsEntry } from '../facts/elections.ts';
import { entriesEqual, type RequiredEntries, type RequiredEntry } from '../facts/entries.ts';
import type { InvariantClause, InvariantTable, ViolationReporter } from '../invariant.ts';

/** Invariants about committed entries and their permanence. */
export const COMMIT_INVARIANTS = {
  commitIndexOrder: {
    title: 'Commit index never decreases',
    statement: 'commitIndex never decreases while a server runs.',
    /** Also checks that commitIndex lies between lastApplied and the end of the log. */
    check({ ran, was, is }, _, report) {
      const back = ran && is.commitIndex < was.commitIndex;
      if (!back && (hasOrderedIndexes(is) || !hasOrderedIndexes(was))) return;
      const values = {
        commitIndexBefore: was.commitIndex,
        commitIndex: is.commitIndex,
        lastApplied: is.lastApplied,
        lastLogIndex: is.log.lastIndex,
        ...(is.snapshot !== null && { snapshotIndex: is.snapshot.lastIndex }),
      };
      report(
        {
          servers: [is.id],
          clause: findIndexOrderClause(is, back),
          values,
          index: is.commitIndex,
          term: is.currentTerm,
        },
        `${is.id}:${is.currentTerm}:${was.commitIndex}:${is.commitIndex}`,
      );
    },
  },

  committedStays: {
    title: 'Committed entries stay',
    statement: 'A server never removes or replaces an entry that it has committed.',
    /**
     * Applies only while the server is up. Entries covered by a snapshot count as present. Only the first lost entry is
     * reported.
     */
    check(change, _, report) {
      const { was, is, ran, firstNew } = change;
      // A broken rule or a manual edit may have moved commitIndex back below lastApplied.
      const committed = Math.max(was.commitIndex, was.lastApplied);
      if (!ran || firstNew > committed || !hasLostEntries(change)) return;
      for (let index = firstNew; index <= committed; index++) {
        const before = was.log.entryAt(index);
        const after = is.log.entryAt(index);
        if (before === undefined || (after !== undefined && entriesEqual(before, after))) continue;
        const values = { entryTerm: before.term, termThere: after?.term ?? null, commitIndex: committed };
        report({ servers: [is.id], values, index, term: is.currentTerm }, `${is.id}:${index}:${is.currentTerm}`);
        return;
      }
    },
  },

  commitOwnTerm: {
    title: 'Commit only current-term entries',
    statement: 'A leader counts copies only for entries from its own term.',
    check(change, _, report) {
      if (!hasCommittedAsLeader(change)) return;
      const { is } = change;
      const entryTerm = is.log.termAt(is.commitIndex) ?? null;
      if (entryTerm === is.currentTerm) return;
      const values = { entryTerm, currentTerm: is.currentTerm };
      report(
        { servers: [is.id], values, index: is.commitIndex, term: is.currentTerm },
        `${is.id}:${is.currentTerm}:${is.commitIndex}`,
      );
    },
  },

  leaderCompleteness: {
    title: 'Leader Completeness',
    statement: 'A committed entry is in the log of every leader of a later term.',
    trustsFirstState: true,
    /**
     * On an election, checks the last entry committed before the new term. On a commit, checks the leaders already
     * elected in later terms, because a deposed leader may still commit.
     */
    check(change, { committed, leaders }, report) {
      const { was, is } = change;
      if (hasWonElection(change)) checkNewLeader(is, committed, 'committedInTerm', report);
      if (!change.ran || is.commitIndex <= was.commitIndex) return;
      const index = is.commitIndex;
      const entryTerm = is.log.termAt(index);
      if (entryTerm === undefined || !committed.add(index, entryTerm, is.currentTerm)) return;
      checkLaterLeaders(leaders, is.id, { index, entryTerm, sinceTerm: is.currentTerm }, 'committedInTerm', report);
    },
  },

  acknowledgedStays: {
    title: 'Acknowledged commands stay',
    statement: 'A command that was acknowledged to its client is in the log of every leader of a later term.',
    check(change, { acknowledged }, report) {
      if (hasWonElection(change)) checkNewLeader(change.is, acknowledged, 'acknowledgedInTerm', report);
    },
    /**
     * Only the leader that appended an entry acknowledges it, in the entry's own term, so leaders of later terms must
     * have it. A leader that scans its log for duplicates may answer for an older entry, and then its current term
     * counts. So may edited code.
     */
    checkSent({ message, from }, sender, { spec, sessions, acknowledged, leaders }, report) {
      if (message.type !== 'ClientResponse' || message.status !== 'ok' || sender.state.kind !== 'server') return;
      // A read that did not go through the log acknowledges no entry.
      if (message.read !== undefined) return;
      const { index, term: entryTerm } = message;
      const mayAnswerLater = sessions === 'scanLog' || !hasKnownHandlers(spec);
      const sinceTerm = mayAnswerLater ? Math.max(sender.state.raft.currentTerm, entryTerm) : entryTerm;
      if (!acknowledged.add(index, entryTerm, sinceTerm)) return;
      checkLaterLeaders(leaders, from, { index, entryTerm, sinceTerm }, 'acknowledgedInTerm', report);
    },
  },
} as const satisfies InvariantTable;

function hasOrderedIndexes({ log, snapshot, lastApplied, commitIndex }: Server): boolean {
  const covered = Math.max(log.baseIndex, snapshot?.lastIndex ?? 0);
  return covered <= lastApplied && lastApplied <= commitIndex && commitIndex <= log.lastIndex;
}

function findIndexOrderClause(server: Server, hasGoneBack: boolean): InvariantClause | undefined {
  if (server.commitIndex > server.log.lastIndex) return 'commitPastLog';
  if (hasGoneBack) return undefined;
  return server.lastApplied > server.commitIndex ? 'appliedPastCommit' : 'snapshotPastApplied';
}

/** The field name under which a violation reports the term after which leaders must have the entry. */
type SinceName = 'committedInTerm' | 'acknowledgedInTerm';

/** Reports a new leader whose log lacks an entry that all leaders since an earlier term must have. */
function checkNewLeader(
  leader: Server,
  requiredEntries: RequiredEntries,
  sinceName: SinceName,
  report: ViolationReporter,
): void {
  const { id, currentTerm: term, log } = leader;
  const required = requiredEntries.highestRequiredFor(term);
  if (required === null || logHoldsEntry(log, required.index, required.entryTerm)) return;
  const { index, entryTerm, sinceTerm } = required;
  const values = { [sinceName]: sinceTerm, entryTerm, leaderTermThere: log.termAt(index) ?? null };
  report({ servers: [id], values, index, term }, `${term}`);
}

/**
 * Reports leaders of later terms that were elected without an entry that `server` has just committed or acknowledged.
 */
function checkLaterLeaders(
  leaders: ElectedLeaders,
  server: number,
  { index, entryTerm, sinceTerm }: RequiredEntry,
  sinceName: SinceName,
  report: ViolationReporter,
): void {
  for (const { id, term, log } of leaders.afterTerm(sinceTerm)) {
    if (logHoldsEntry(log, index, entryTerm)) continue;
    const values = { [sinceName]: sinceTerm, entryTerm, leaderTermThere: log.termAt(index) ?? null };
    report({ servers: [server, id], values, index, term }, `${term}`);
  }
}
