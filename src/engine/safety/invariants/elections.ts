import { isQuorum, type ServerId } from '#raft/configuration.ts';
import type { Durable, Server } from '#raft/server.ts';
import { getRaftState } from '../../cluster/hosts.ts';
import { hasWonElection, type ServerChange } from '../change.ts';
import type { MonitorFacts, TermAndVote } from '../facts/facts.ts';
import type { InvariantTable, ViolationReporter } from '../invariant.ts';
import { getEffectiveConfiguration, hasLeftCluster } from './configurations.ts';

/** Invariants about terms, votes and leaders. */
export const ELECTION_INVARIANTS = {
  electionSafety: {
    title: 'Election Safety',
    statement: 'A term has at most one leader.',
    /** When a server wins an election, checks whether its term already had a leader. */
    check(change, { leaders }, report) {
      if (!hasWonElection(change)) return;
      const { id, currentTerm: term, log } = change.is;
      const earlier = leaders.firstInTerm(term);
      leaders.add({ term, id, log });
      if (earlier === undefined) return;

      const rival = getRaftState(change.hosts[earlier.id - 1]);
      const clause = rival?.role === 'leader' && rival.currentTerm === term ? undefined : 'formerLeader';
      const values = { leader: id, earlierLeader: earlier.id };
      report({ servers: [id, earlier.id], clause, values, term }, `${term}:${id}`);
    },
  },

  majorityElects: {
    title: 'Elected by a majority',
    statement: 'A leader was elected by a majority whose votes are on disk.',
    trustsFirstState: true,
    check(change, { votes, staleVotes }, report) {
      const { is } = change;
      const stale = findStaleVote(change);
      if (stale !== null) staleVotes.set(`${is.id}:${is.currentTerm}:${stale.voter}`, stale.term);

      if (is.role !== 'leader' || !hasWonElection(change)) return;
      const { id, currentTerm: term } = is;
      const votesGranted = [...new Set(is.votesGranted)];
      const configuration = getEffectiveConfiguration(is);
      if (!isQuorum(configuration, votesGranted)) {
        const values = { votes: votesGranted.length, voters: configuration.voters.length };
        report({ servers: [id], values, term }, `${id}:${term}`);
      }
      for (const voter of votesGranted) {
        if (votes.has(voter, term, id)) continue;
        const key = `${id}:${term}:${voter}`;
        const values = { voter, candidate: id, votedForOnDisk: votes.findOtherCandidate(voter, term, id) };
        const voteTerm = staleVotes.at(key);
        const servers = [id, voter];
        if (voteTerm === undefined) report({ servers, clause: 'voteNotOnDisk', values, term }, key);
        else report({ servers, clause: 'voteOfOlderTerm', values: { ...values, voteTerm }, term }, key);
      }
    },
  },

  termsAndVotes: {
    title: 'Terms and votes',
    statement: 'currentTerm never decreases, and a server votes only once per term.',
    /**
     * Checks memory while the server is up, the disk always, and memory against disk on a restart. Persisted votes are
     * also recorded here, because a wiped disk loses them.
     */
    check(change, facts, report) {
      const { before, after, was, is, ran } = change;
      const { votes } = facts;
      if (ran) checkTermAndVote('memory', is.id, was, is, report);
      else if (after.disk !== null) checkRestart(is.id, after.disk, is, report);
      if (!before.up) checkReturn(change, facts, report);
      const { disk } = after;
      if (disk === before.disk || disk === null || before.disk === null) return;
      checkDisk(change, before.disk, disk, facts, report);
      if (disk.votedFor === null) return;
      const other = votes.findOtherCandidate(is.id, disk.currentTerm, disk.votedFor);
      votes.add(is.id, disk.currentTerm, disk.votedFor);
      if (other !== null) reportChangedVote('disk', is.id, disk.currentTerm, other, disk.votedFor, report);
    },
  },
} as const satisfies InvariantTable;

function checkDisk(
  change: ServerChange,
  was: Durable,
  is: Durable,
  facts: MonitorFacts,
  report: ViolationReporter,
): void {
  // Skip the check for a wipe that the server knows of: it does not rely on the term or vote that it has lost.
  if (is.mayVote === 'onceCaughtUp' && was.mayVote !== 'onceCaughtUp') return;

  const { id } = change.is;
  const isWipe = change.step?.action?.do === 'wipe';
  if (isWipe && was.currentTerm > 0 && hasLeftCluster(id, change.hosts, facts)) facts.forgotten.set(id, was);
  else checkTermAndVote('disk', id, was, is, report, isWipe);
}

/** A removed server may discard its disk. What it has forgotten counts only if it comes back under its name. */
function checkReturn({ after, is }: ServerChange, { forgotten }: MonitorFacts, report: ViolationReporter): void {
  const lost = after.up ? (forgotten.at(is.id) ?? null) : null;
  if (lost === null) return;

  forgotten.set(is.id, null);
  checkTermAndVote('disk', is.id, lost, is, report, true);
}

function checkTermAndVote(
  where: string,
  id: ServerId,
  was: TermAndVote,
  is: TermAndVote,
  report: ViolationReporter,
  isWipe = false,
): void {
  if (is.currentTerm === was.currentTerm) {
    if (was.votedFor !== null && is.votedFor !== was.votedFor) {
      reportChangedVote(where, id, is.currentTerm, was.votedFor, is.votedFor, report);
    }
  } else if (is.currentTerm < was.currentTerm) {
    const values = { where, currentTermBefore: was.currentTerm, currentTerm: is.currentTerm };
    const clause = isWipe ? 'termLostWithDisk' : 'termDecreased';
    report({ servers: [id], clause, values, term: is.currentTerm }, `${id}:${was.currentTerm}:back`);
  }
}

function checkRestart(id: ServerId, disk: TermAndVote, memory: TermAndVote, report: ViolationReporter): void {
  if (memory.currentTerm === disk.currentTerm && memory.votedFor === disk.votedFor) return;
  if (memory.currentTerm !== disk.currentTerm) checkTermAndVote('restart', id, disk, memory, report);
  else reportChangedVote('restart', id, disk.currentTerm, disk.votedFor, memory.votedFor, report);
}

function reportChangedVote(
  where: string,
  id: ServerId,
  term: number,
  votedForBefore: ServerId | null,
  votedFor: ServerId | null,
  report: ViolationReporter,
): void {
  const clause = votedFor === null ? 'voteForgotten' : undefined;
  // Memory and disk show the same change one after the other, so both use one key and it is reported once.
  report({ servers: [id], clause, values: { where, votedForBefore, votedFor }, term }, `${id}:${term}:vote`);
}

/** Returns the vote that a candidate has just counted, if it was granted in an older term. */
function findStaleVote({ was, is, step }: ServerChange): { readonly voter: number; readonly term: number } | null {
  const envelope = step?.envelope;
  if (envelope?.message.type !== 'RequestVoteResponse' || envelope.message.term >= is.currentTerm) return null;

  const hasVote = (server: Server): boolean => 'votesGranted' in server && server.votesGranted.includes(envelope.from);
  return hasVote(is) && !hasVote(was) ? { voter: envelope.from, term: envelope.message.term } : null;
}
