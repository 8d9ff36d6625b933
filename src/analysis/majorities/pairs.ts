import { at } from '#base/assert.ts';
import { type ServerId, union } from '#raft/configuration.ts';
import { hasEntry } from '../logs/entry-copies.ts';
import { isMajority, listCounted, listVoters } from '../tallies/tally.ts';
import { type Election, listSupporters } from './elections.ts';
import { findMissedCommit, findOlderTermCopies, toCommittedCopies, toStoredCopies } from './entries.ts';
import type { Majorities, Pair, ShownTally, TallyMoment } from './types.ts';

/** Puts two tallies side by side, and finds the servers that they share. */

/** Returns the elections of one term. Two are a pair once a voter of one has refused the other. */
export function pairRivals({ view }: TallyMoment, tallies: readonly Election[]): Majorities {
  if (tallies.length !== 2 || tallies.some(({ of }) => of !== 'votes')) return { tallies, pair: null };

  const first = at(tallies, 0);
  const second = at(tallies, 1);
  const listWithheld = (one: Election, other: Election): ServerId[] => {
    // What a winner has not got is beside the point.
    if (other.status === 'succeeded') return [];
    return listSupporters(one).filter((id) => id !== one.server && other.refused.includes(id));
  };
  const decisive = union(listWithheld(first, second), listWithheld(second, first));

  const supporters = tallies.flatMap(listSupporters);
  const isVoteLeft = tallies.flatMap(listVoters).some((id) => view.isRunning(id) && !supporters.includes(id));
  const isSplit = !isVoteLeft && tallies.every((tally) => tally.status === 'open' && !hasEnoughSupporters(tally));
  if (isSplit) return { tallies, pair: { kind: 'noVoteLeft', isBroken: false, decisive } };

  const kind = tallies.some(({ status }) => status === 'succeeded') ? 'votedForWinner' : 'oneVoteEach';
  return { tallies, pair: decisive.length > 0 ? { kind, isBroken: false, decisive } : null };
}

function hasEnoughSupporters(tally: ShownTally): boolean {
  const supporters = listSupporters(tally);
  return tally.halves.every(
    ({ voters, needed }) => needed !== null && voters.filter((id) => supporters.includes(id)).length >= needed,
  );
}

/** Returns an election with the copies of an entry that a majority has and its candidate lacks, if there is one. */
export function pairWithMissingEntry(moment: TallyMoment, election: Election): Majorities | null {
  const { log } = election.candidate;
  const commit = findMissedCommit(moment, log);
  if (commit !== null) {
    // A win without a committed entry is a violation, which has a pair only if that explains it.
    if (commit.inTerm >= election.term || election.status === 'succeeded') return null;
    return pairWithCopies(moment, toCommittedCopies(moment, commit), election);
  }

  const copies = election.isEnough ? findOlderTermCopies(moment, log) : null;
  return copies !== null && copies.term < election.term ? pairWithCopies(moment, copies, election) : null;
}

export function pairWithCopies(moment: TallyMoment, copies: ShownTally, election: Election): Majorities {
  const pair = compareWithCopies(moment, copies, election);

  // The line below the pair must not name more holders than the count above it has, so later copies are then counted too.
  const laterHolder = pair?.decisive.find((id) => copies.uncounted.includes(id));
  const holder = laterHolder === undefined ? null : moment.view.server(laterHolder);
  const shown = holder === null ? copies : toStoredCopies(moment, holder, copies.subject?.index ?? 0);
  return { tallies: [shown, election], pair };
}

function compareWithCopies({ view }: TallyMoment, copies: ShownTally, election: Election): Pair | null {
  const entry = { index: copies.subject?.index ?? 0, term: copies.term };
  const inBoth = listCounted(copies).filter((id) => listCounted(election).includes(id));

  if (hasEntry(election.candidate.log, entry)) {
    const overlaps = inBoth.length > 0 && isMajority(copies) && isMajority(election);
    return overlaps ? { kind: 'inBoth', isBroken: false, decisive: inBoth } : null;
  }
  if (election.isEnough) return { kind: 'winsWithoutEntry', isBroken: false, decisive: inBoth };

  const decisive = listVoters(copies).filter((id) => {
    const log = view.server(id)?.log;
    const holdsEntry = listSupporters(copies).includes(id) && log !== undefined && hasEntry(log, entry);
    return holdsEntry && election.refused.includes(id);
  });
  return { kind: decisive.length > 0 ? 'holdersRefuse' : 'lacksEntry', isBroken: false, decisive };
}

/** Marks as decisive the voters whose confirmation a deposed leader is missing, because they have elected another. */
export function pairWithNewerLeader(confirmations: ShownTally, election: Election): Majorities {
  const missing = listVoters(confirmations).filter((id) => !listCounted(confirmations).includes(id));
  const decisive = listCounted(election).filter((id) => missing.includes(id));
  return {
    tallies: [confirmations, election],
    pair: decisive.length > 0 ? { kind: 'newerLeader', isBroken: false, decisive } : null,
  };
}
