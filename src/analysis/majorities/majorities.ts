import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import { parseAddressOrThrow } from '#engine/cluster/names.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Leader } from '#raft/server.ts';
import type { FocusJson } from '#scenario/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { ClusterView, isLeader } from '#timeline/cluster-view.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findCommitTally, tallyCommit } from '../tallies/commit-tally.ts';
import { listRoundResponders, type Tally, tallyConfirmations, tallyCopies } from '../tallies/tally.ts';
import { explainViolation, restsOnOverlap } from './broken-proof.ts';
import {
  listCurrentElections,
  listElectionsOfTerm,
  listOpenElections,
  listWonElections,
  toPossibleElection,
} from './elections.ts';
import { findOlderTermCopies, toCommittedCopies, toStoredCopies } from './entries.ts';
import { pairRivals, pairWithCopies, pairWithMissingEntry, pairWithNewerLeader } from './pairs.ts';
import type { Majorities, ShownTally, TallyMoment } from './types.ts';

/** Chooses the tallies that the picture shows at a moment. It shows one decision at a time. */

export interface MajorityOptions {
  /** Decisions after this step are still shown. */
  readonly sinceStep: number;
  /** What the stop at this moment asks for. */
  readonly requested?: FocusJson['tally'];
  /** The servers that the stop is about. */
  readonly focused?: readonly ServerId[] | undefined;
  /** While a question is open, the mere presence of a result or a pair could give the answer away. */
  readonly hidden?: { readonly outcomes: boolean };
  /** The server whose election the moment is about. Its tally comes before all that the run would choose. */
  readonly candidate?: ServerId | undefined;
  /** Leaves out the copies of entries, for a picture that does not show what is committed. */
  readonly omitsCopies?: boolean;
  /** Leaves out elections that are only possible, which a scene may be about to ask for. */
  readonly omitsPossible?: boolean;
}

export const NO_MAJORITIES: Majorities = { tallies: [], pair: null };

export function findMajorities(timeline: Timeline, step: number, options: MajorityOptions): Majorities {
  const majorities = chooseTallies(timeline, step, options);
  const { pair } = majorities;
  if (pair?.kind !== 'votedForWinner' && pair?.kind !== 'oneVoteEach') return majorities;

  // Of the voters that two rivals have asked, the text may be about only one.
  const decisive = pair.decisive.filter((id) => options.focused?.includes(id));
  return decisive.length === 0 ? majorities : { ...majorities, pair: { ...pair, decisive } };
}

function chooseTallies(timeline: Timeline, step: number, options: MajorityOptions): Majorities {
  const { spec } = timeline;
  // The logs of a real cluster do not say whom each server has counted, and edited code counts as it likes.
  if (isSmallProtocol(spec) || spec.recorded !== undefined || !hasKnownHandlers(spec)) return NO_MAJORITIES;

  const { sinceStep, requested, hidden, candidate, omitsCopies = false, omitsPossible = false } = options;
  const moment = { timeline, step, sinceStep, view: new ClusterView(spec, timeline.worldAt(step)) };
  if (hidden?.outcomes === true) return { tallies: listQuestionTallies(moment), pair: null };

  const main = findBrokenProof(moment) ?? (requested ? findRequested(moment, requested) : null);
  if (main !== null) return main;

  const elections = findElections(moment, omitsCopies, candidate);
  if (elections?.tallies.some(({ server, of }) => server === candidate && of !== 'copies') === true)
    return { ...elections, candidate };

  const read = findRead(moment);
  if (read !== null) return read;
  if (omitsCopies) return elections ?? NO_MAJORITIES;
  if (elections !== null && !isOvertaken(moment, elections)) return elections;

  const olderTerm = omitsPossible ? null : findOlderTermPair(moment);
  return olderTerm ?? findEntry(moment) ?? elections ?? NO_MAJORITIES;
}

function alone(tally: ShownTally): Majorities {
  return { tallies: [tally], pair: null };
}

/** Lists the leaders, the newest first. */
function listLeaders({ view }: TallyMoment): Leader[] {
  const leaders = listRaftStates(view.world).filter(isLeader);
  return leaders.sort((a, b) => b.currentTerm - a.currentTerm);
}

/** The column of an entry shows its copies well enough if every row is a voter. */
function needsSeats({ view }: TallyMoment, { halves }: Tally): boolean {
  return halves.length > 1 || halves.some(({ voters }) => voters.length < view.serverIds.length);
}

function listQuestionTallies(moment: TallyMoment): ShownTally[] {
  const open = listOpenElections(moment);
  const term = Math.max(...open.map((election) => election.term));
  if (open.length > 0) return open.filter((election) => election.term === term);

  const [leader] = listLeaders(moment);
  if (leader === undefined || leader.log.lastIndex === 0) return [];
  const copies = toStoredCopies(moment, leader, leader.log.lastIndex);
  return needsSeats(moment, copies) ? [copies] : [];
}

/** The pair of a violation stays until a later term begins. */
function findBrokenProof(moment: TallyMoment): Majorities | null {
  const { timeline, step, sinceStep } = moment;
  const violation = timeline.violations.findLast((other) => other.step <= step && restsOnOverlap(other));
  if (violation === undefined) return null;

  const hasLaterTerm = timeline.termChanges.some((change) => change.step > violation.step && change.step <= step);
  return hasLaterTerm && violation.step <= sinceStep ? null : explainViolation(moment, violation);
}

/** Returns the count that has committed the entry at an index, or else the copies of the newest leader's entry there. */
function findCopiesAt(moment: TallyMoment, index: number): ShownTally | null {
  const { timeline, view } = moment;
  const commit = findCommitTally(timeline, view.world, index);
  if (commit?.point.index === index) return toCommittedCopies(moment, commit);

  const holder = [...listLeaders(moment), ...listRaftStates(view.world)].find(({ log }) => log.entryAt(index));
  return holder === undefined ? null : toStoredCopies(moment, holder, index);
}

function findRequested(moment: TallyMoment, requested: NonNullable<FocusJson['tally']>): Majorities {
  const { index, candidate, possible = [], term } = requested;
  if (term !== undefined) return pairRivals(moment, listElectionsOfTerm(moment, term));

  const copies = index === undefined ? null : findCopiesAt(moment, index);
  const outlooks = listRaftStates(moment.view.world)
    .filter(({ id }) => possible.map(parseAddressOrThrow).includes(id))
    .map((each) => toPossibleElection(moment, each));
  if (outlooks[0] !== undefined)
    return copies === null ? { tallies: outlooks, pair: null } : pairWithCopies(moment, copies, outlooks[0]);

  const server = candidate === undefined ? null : moment.view.server(parseAddressOrThrow(candidate));
  if (server === null) return copies === null ? NO_MAJORITIES : alone(copies);

  const won = server.role === 'leader' ? listWonElections(moment, server.currentTerm) : [];
  const actual = [...won, ...listOpenElections(moment)].find((other) => other.server === server.id);
  const election = actual ?? toPossibleElection(moment, server);
  return copies === null ? alone(election) : pairWithCopies(moment, copies, election);
}

/** Returns the confirmations of a read that waits for them, or that has just got them. */
function findRead(moment: TallyMoment): Majorities | null {
  const { view } = moment;
  const leaders = listLeaders(moment);
  const confirm = (leader: Leader, round: number, status: ShownTally['status']): ShownTally => {
    const tally = tallyConfirmations(view, leader, listRoundResponders(view, leader, round));
    return { ...tally, status, uncounted: [] };
  };

  for (const leader of leaders.toReversed()) {
    const read = leader.reads.get(0);
    if (read === undefined || read.confirmed || read.round === 0) continue;

    const confirmations = confirm(leader, read.round, 'open');
    const newestTerm = leaders[0]?.currentTerm ?? 0;
    const [election] = newestTerm > leader.currentTerm ? listWonElections(moment, newestTerm) : [];
    return election === undefined ? alone(confirmations) : pairWithNewerLeader(confirmations, election);
  }

  const leader = leaders.find((other) => hasJustConfirmedRead(moment, other));
  return leader === undefined ? null : alone(confirm(leader, leader.rounds.confirmed, 'succeeded'));
}

/** With leases every heartbeat is a round, so a confirmed round says nothing about reads. */
function hasJustConfirmedRead({ timeline, view, sinceStep }: TallyMoment, leader: Leader): boolean {
  const { id, rounds, currentTerm } = leader;
  if (rounds.confirmed === 0 || view.config(id).reads === 'lease') return false;

  const was = getRaftState(timeline.worldAt(sinceStep).hosts[id - 1]);
  return !isLeader(was) || was.currentTerm < currentTerm || was.rounds.confirmed < rounds.confirmed;
}

function findElections(moment: TallyMoment, omitsCopies: boolean, candidate?: ServerId): Majorities | null {
  const elections = listCurrentElections(moment, candidate);
  const [election, rival] = elections;
  if (election === undefined) return null;
  if (rival !== undefined || omitsCopies) return pairRivals(moment, elections);
  return pairWithMissingEntry(moment, election) ?? alone(election);
}

/** Whether the cluster has moved on from these elections: to a newer leader, or to a commit after they have ended. */
function isOvertaken(moment: TallyMoment, { tallies }: Majorities): boolean {
  const { timeline, step } = moment;
  const term = tallies.at(-1)?.term ?? 0;
  if (listLeaders(moment).some(({ currentTerm }) => currentTerm > term)) return true;
  if (tallies.some(({ status }) => status === 'open')) return false;

  const endStep = timeline.elections.listResults(term, step).at(-1)?.step ?? step;
  return (timeline.commitments.at(step)?.step ?? 0) > endStep;
}

/** Figure 8: a majority has an entry of an older term, and a server without it could still win. */
function findOlderTermPair(moment: TallyMoment): Majorities | null {
  const [leader] = listLeaders(moment);
  if (leader === undefined) return null;

  for (const server of listRaftStates(moment.view.world)) {
    const copies = server === leader ? null : findOlderTermCopies(moment, server.log);
    if (copies === null || leader.log.termAt(copies.subject?.index ?? 0) !== copies.term) continue;

    const election = toPossibleElection(moment, server);
    if (election.isEnough) return pairWithCopies(moment, copies, election);
  }
  return null;
}

/** Returns the entry that a leader is waiting to commit or has just committed, unless all servers are its voters. */
function findEntry(moment: TallyMoment): Majorities | null {
  const { timeline, view, step, sinceStep } = moment;
  const [leader] = listLeaders(moment);
  const hasOtherVoters = leader !== undefined && needsSeats(moment, tallyCopies(view, leader, 0, []));
  if (!hasOtherVoters && view.spec.raft.membership === 'off') return null;

  const point = timeline.commitments.at(step);
  const commit = point !== null && point.step > sinceStep ? tallyCommit(timeline, point) : null;
  const isWaiting = hasOtherVoters && leader.log.lastIndex > Math.max(leader.commitIndex, point?.index ?? 0);
  const showsCommit = commit !== null && needsSeats(moment, commit.tally) && (!isWaiting || commit.point.step === step);

  if (showsCommit) return alone(toStoredCopies(moment, commit.counter, commit.point.index));
  return isWaiting ? alone(toStoredCopies(moment, leader, leader.log.lastIndex)) : null;
}
