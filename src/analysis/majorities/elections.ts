import type { ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { isLeader } from '#timeline/cluster-view.ts';
import type { Ballot, ElectionResult } from '#timeline/history/election-history.ts';
import { isWithinScript } from '#timeline/source-map.ts';
import { getElectionOutlook } from '../logs/winners.ts';
import { getPoll, listCounted, type Poll, tallyVotes } from '../tallies/tally.ts';
import type { ShownTally, TallyMoment } from './types.ts';

export interface Election extends ShownTally {
  /** The server as it was while it asked for the votes. */
  readonly candidate: Server;
  readonly ballots: readonly Ballot[];
}

/** Adds the answers that have not reached the candidate, or that came too late. Pre-votes are not recorded. */
function toElection(moment: TallyMoment, candidate: Server, poll: Poll, status: Election['status']): Election {
  const { timeline, view, step } = moment;
  const inTerm = poll.of === 'votes' ? timeline.elections.listBallots(poll.term, step) : [];
  const ballots = inTerm.filter((ballot) => ballot.candidate === candidate.id);

  const hasAnswered = (id: ServerId, isGranted: boolean): boolean =>
    ballots.some((ballot) => ballot.voter === id && ballot.isGranted === isGranted);
  const hasGranted = (id: ServerId): boolean => id === candidate.id || hasAnswered(id, true);
  const unheard = view.serverIds.filter((id) => !poll.granted.includes(id) && !poll.refused.includes(id));
  const refused = [...poll.refused, ...unheard.filter((id) => !hasGranted(id) && hasAnswered(id, false))];

  const tally = tallyVotes(view, candidate, { ...poll, refused });
  const isLeftOut = (id: ServerId): boolean =>
    tally.halves.some(({ voters, counted }) => voters.includes(id) && !counted.includes(id));
  const uncounted = view.serverIds.filter((id) => hasGranted(id) && !refused.includes(id) && isLeftOut(id));
  return { ...tally, status, uncounted, candidate, ballots };
}

export function listOpenElections(moment: TallyMoment): Election[] {
  const { view } = moment;
  return view.serverIds.flatMap((id) => {
    const server = view.server(id);
    const poll = server && getPoll(server);
    return server === null || poll === null ? [] : toElection(moment, server, poll, 'open');
  });
}

export function toEndedElection(moment: TallyMoment, result: ElectionResult): Election {
  const { term, candidate, granted, isWon } = result;
  const poll = { of: 'votes', term, granted, refused: getPoll(candidate)?.refused ?? [] } as const;
  return toElection(moment, candidate, poll, isWon ? 'succeeded' : 'failed');
}

/** Lists the elections that have been won in a term. There is more than one only in a violation. */
export function listWonElections(moment: TallyMoment, term: number): Election[] {
  const results = moment.timeline.elections.listResults(term, moment.step);
  return results.filter(({ isWon }) => isWon).map((result) => toEndedElection(moment, result));
}

/** Lists all elections of a term, open or ended. */
export function listElectionsOfTerm(moment: TallyMoment, term: number): Election[] {
  const ended = moment.timeline.elections
    .listResults(term, moment.step)
    .map((result) => toEndedElection(moment, result));
  const open = listOpenElections(moment).filter((election) => election.term === term && election.of === 'votes');
  return [...ended, ...open].sort((a, b) => a.server - b.server);
}

/** Returns the election that a server would have in a new term, with all servers running and connected. */
export function toPossibleElection({ view }: TallyMoment, candidate: Server): Election {
  const { tally, canWin } = getElectionOutlook(view, candidate);
  const crashed = view.world.hosts
    .filter(
      ({ address, up }) =>
        !up && address !== candidate.id && tally.halves.some(({ counted }) => counted.includes(address)),
    )
    .map(({ address }) => address);
  // That term has not begun, so the seats take the colour that the candidate has now.
  return {
    ...tally,
    term: candidate.currentTerm,
    isEnough: canWin,
    status: 'possible',
    uncounted: [],
    crashed,
    candidate,
    ballots: [],
  };
}

/** After a later crash or command, the text is about that. In a script every step is an action, so its line decides. */
function listRecentResults({ timeline, step, sinceStep }: TallyMoment): ElectionResult[] {
  const results = timeline.elections.listResultsBetween(sinceStep, step);
  if (results.length === 0 || isWithinScript(timeline.spec, step)) return results;

  const actionStep = timeline.appliedActions.findLast((applied) => applied.step <= step)?.step ?? 0;
  return results.filter((result) => result.step >= actionStep);
}

/**
 * Lists the elections of one term that are open or have just ended, with the winner of that term. It is the term of
 * `candidate`'s open election, or else the newest, unless an older one has been won since that began.
 */
export function listCurrentElections(moment: TallyMoment, candidate?: ServerId): Election[] {
  const { timeline, view, step } = moment;
  const open = listOpenElections(moment);
  const ended = listRecentResults(moment);
  const terms = [...open, ...ended.slice(-1)].map(({ term }) => term);
  if (terms.length === 0) return [];

  const win = ended.findLast(({ isWon }) => isWon);
  const isWinLatest =
    win !== undefined &&
    isLeader(view.server(win.candidate.id)) &&
    !timeline.termChanges.some((change) => change.step > win.step && change.step <= step);
  const latestTerm = isWinLatest ? win.term : Math.max(...terms);
  const term = open.find(({ server }) => server === candidate)?.term ?? latestTerm;
  const lost = ended.filter((result) => result.term === term && !result.isWon);
  const inTerm = [
    ...listWonElections(moment, term),
    ...open.filter((election) => election.term === term),
    ...lost.map((result) => toEndedElection(moment, result)),
  ];

  // Pre-votes bind nobody, so they are no rivals of votes.
  const real = inTerm.filter(({ of }) => of === 'votes');
  const isRealCurrent = win?.term === term || real.some(({ status }) => status !== 'succeeded');
  const shown = isRealCurrent ? real : inTerm.filter(({ of }) => of === 'preVotes');
  return shown.sort((a, b) => a.server - b.server);
}

/** Lists the servers that support a tally, whether they are counted or not. */
export function listSupporters(tally: ShownTally): ServerId[] {
  return [...new Set([...listCounted(tally), ...tally.uncounted])].sort((a, b) => a - b);
}
