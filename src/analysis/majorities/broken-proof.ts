import { getRaftState } from '#engine/cluster/hosts.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { ServerId } from '#raft/configuration.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import { hasEntry } from '../logs/entry-copies.ts';
import { type CommitTally, findCommitTally } from '../tallies/commit-tally.ts';
import { isMajority, listCounted } from '../tallies/tally.ts';
import { type Election, listWonElections } from './elections.ts';
import { toCommittedCopies } from './entries.ts';
import type { Majorities, Pair, ShownTally, TallyMoment } from './types.ts';

/** Finds out why two majorities have not prevented a violation. */

/** Whether the invariant rests on two majorities that share a server. */
export function restsOnOverlap({ invariant }: Violation): boolean {
  return invariant === 'electionSafety' || invariant === 'leaderCompleteness';
}

/** Returns the pair that explains such a violation, or null if none of the known ways does. */
export function explainViolation(moment: TallyMoment, violation: Violation): Majorities | null {
  const { invariant, servers, term = 0, index = 0, values } = violation;
  const won = listWonElections(moment, term).filter(({ server }) => servers.includes(server));
  const [first, second] = won;
  if (first === undefined) return null;

  if (invariant === 'electionSafety') {
    // A server that has forgotten its term can win it again, and nobody need have voted for two.
    if (second === undefined || second.server === first.server) return null;
    const tallies = [first, second].sort((a, b) => a.server - b.server);
    return { tallies, pair: explainTwoLeaders(moment, first, second) };
  }

  const commit = findCommitTally(moment.timeline, moment.view.world, index);
  if (commit === null || commit.point.log.termAt(index) !== values['entryTerm'] || commit.inTerm >= term) return null;

  const copies = toCommittedCopies(moment, commit);
  const pair = explainMissingEntry(moment, commit, copies, first);
  return pair && { tallies: [copies, first], pair };
}

function listShared(one: ShownTally, other: ShownTally): ServerId[] {
  return listCounted(one).filter((id) => listCounted(other).includes(id));
}

/**
 * Finds out how a tally that is no real majority was miscounted. Null if it is one. `isFounded` says whether a counted
 * server has really given its vote or stored the entry.
 */
function findMiscount(tally: ShownTally, isFounded: (id: ServerId) => boolean): Pair | null {
  if (isMajority(tally, isFounded)) return null;

  const { halves } = tally;
  const suspects = {
    twice: (id: ServerId) => halves.some(({ counted }) => counted.indexOf(id) !== counted.lastIndexOf(id)),
    nonVoter: (id: ServerId) => halves.some(({ counted, voters }) => counted.includes(id) && !voters.includes(id)),
    countedWithoutEvidence: (id: ServerId) => !isFounded(id),
  };

  const failure = { kind: 'noMajority', isBroken: true, decisive: [], tally } as const;
  for (const miscount of ['twice', 'nonVoter', 'countedWithoutEvidence'] as const) {
    const servers = listCounted(tally).filter(suspects[miscount]);
    if (servers.length > 0) return { ...failure, miscount, servers };
  }
  return { ...failure, miscount: 'tooFew', servers: [] };
}

/**
 * Whether a server has really given its vote in an election. A vote from before the run has no ballot, and is taken on
 * trust.
 */
function hasVoted({ timeline }: TallyMoment, { server, term, ballots }: Election, id: ServerId): boolean {
  if (id === server || ballots.some(({ voter, isGranted }) => voter === id && isGranted)) return true;

  const atStart = getRaftState(timeline.worldAt(0).hosts[server - 1]);
  return atStart?.currentTerm === term && atStart.role !== 'follower';
}

function explainTwoLeaders(moment: TallyMoment, first: Election, second: Election): Pair {
  const miscount =
    findMiscount(first, (id) => hasVoted(moment, first, id)) ??
    findMiscount(second, (id) => hasVoted(moment, second, id));
  if (miscount !== null) return miscount;

  const decisive = listShared(first, second).filter(
    (id) => hasVoted(moment, first, id) && hasVoted(moment, second, id),
  );
  return { kind: decisive.length > 0 ? 'votedTwice' : 'noneShared', isBroken: true, decisive };
}

function explainMissingEntry(
  moment: TallyMoment,
  commit: CommitTally,
  copies: ShownTally,
  election: Election,
): Pair | null {
  const miscount =
    findMiscount(copies, (id) => commit.holders.includes(id)) ??
    findMiscount(election, (id) => hasVoted(moment, election, id));
  if (miscount !== null) return miscount;

  const shared = listShared(copies, election);
  if (shared.length === 0) return { kind: 'noneShared', isBroken: true, decisive: [] };
  if (copies.term < commit.inTerm) return { kind: 'olderTerm', isBroken: true, decisive: shared };

  const holders = shared.filter((id) => commit.holders.includes(id));
  for (const kind of ['votedDespiteEntry', 'lostEntry'] as const) {
    const decisive = holders.filter((id) => judgeVote(moment, commit, election, id) === kind);
    if (decisive.length > 0) return { kind, isBroken: true, decisive };
  }
  return null;
}

/** Says why a server that stored a committed entry has voted for a log without it. Null if it is not to blame. */
function judgeVote(
  { timeline }: TallyMoment,
  { point, tally }: CommitTally,
  { candidate, ballots }: Election,
  id: ServerId,
): 'votedDespiteEntry' | 'lostEntry' | null {
  if (id === candidate.id) return 'lostEntry';

  const ballot = ballots.find(({ voter, isGranted }) => voter === id && isGranted);
  const log = ballot && getRaftState(timeline.worldAt(ballot.step).hosts[id - 1])?.log;
  if (ballot === undefined || log === undefined) return null;

  if (hasEntry(log, { index: point.index, term: tally.term }))
    return isAtLeastAsUpToDate(candidate.log, log) ? null : 'votedDespiteEntry';
  return ballot.step > point.step ? 'lostEntry' : null;
}
