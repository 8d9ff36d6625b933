import { readClockAt } from '#engine/simulation/clock.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { en } from '../../../../english.ts';
import { isMajorityOfVoters } from '../../../../features/why-not/model/observed.ts';
import { fact, type MessageFact } from '../facts.ts';
import { parseHosts } from '../reading.ts';
import { AFTER_SILENCE, type Answer, countAmong } from './answer.ts';

/** What why-not answers say about who may stand, who would vote, and who can stay the leader. */

const { conditions, notHappened } = en.whyNotTexts;

const namesPreVote = (noun: string): boolean =>
  noun === en.whyNotTexts.vote.preVotes || noun === en.whyNotTexts.votes.preVotes;

const getRole = (at: Answer, id: number) => at.servers[id - 1]?.role;
const isAsking = (at: Answer, id: number): boolean => getRole(at, id)?.endsWith('candidate') === true;
const getTimerUs = ({ world }: Answer, id: number) => world.timerDueUs[2 * (id - 1)];

const listNewer = (at: Answer, id: number): number[] =>
  at.servers.filter(({ currentTerm }) => currentTerm > at.termOf(id)).map((server) => server.id);

function standsAtTimeout(at: Answer, id: number): boolean {
  const server = at.servers[id - 1];
  if (server === undefined || server.role === 'leader') return false;
  const { next } = at.step(server, { type: 'ElectionTimerFired' });
  return next.role === 'pre-candidate' || next.currentTerm > server.currentTerm;
}

/** A candidate's question is about its current election or its next one, and any other server's about its next one. */
function listAskedTerms(at: Answer, id: number, isPreVote = false): number[] {
  return (getRole(at, id) === 'candidate' && !isPreVote ? [0, 1] : [1]).map((later) => at.termOf(id) + later);
}

function cannotVote(at: Answer, voter: number, isPreVote: boolean): boolean {
  const { candidate: id } = at;
  if (id === 0) return false;
  if (!at.listAnswering(id).includes(voter)) return true;
  return listAskedTerms(at, id, isPreVote).some((term) => !at.grantsVote(voter, id, term, isPreVote));
}

const wouldVote = (at: Answer, voter: number, id: number, term: number, isPreVote: boolean): boolean =>
  at.listAnswering(id).includes(voter) && at.grantsVote(voter, id, term, isPreVote);

function listAnswers({ servers }: Answer, id: number, answer: 'granted' | 'refused'): readonly number[] {
  const server = servers[id - 1];
  if (server?.role === 'candidate') return answer === 'granted' ? server.votesGranted : server.votesRefused;
  if (server?.role === 'pre-candidate') return answer === 'granted' ? server.preVotesGranted : server.preVotesRefused;
  return server?.role === 'leader' && answer === 'granted' ? server.votesGranted : [];
}

function listVotesInFlight(at: Answer, id: number, isPreVote: boolean): number[] {
  const type = isPreVote ? 'PreVoteResponse' : 'RequestVoteResponse';
  const term = at.termOf(id) + (isPreVote ? 1 : 0);
  return messagesInFlight(at.world).flatMap(({ from, to, doomed, message }) =>
    to === id && !doomed && message.type === type && message.voteGranted && message.term === term ? from : [],
  );
}

/** No repair of the network or of a server would give the candidate enough votes in its election. */
function isElectionLost(at: Answer): boolean {
  const { candidate: id } = at;
  const server = at.servers[id - 1];
  if (server === undefined || !isAsking(at, id)) return false;
  const isPreVote = server.role === 'pre-candidate';
  const term = server.currentTerm + (isPreVote ? 1 : 0);
  const coming = listVotesInFlight(at, id, isPreVote);
  const willing = at.servers
    .map((voter) => voter.id)
    .filter((voter) => !listAnswers(at, id, 'refused').includes(voter))
    .filter((voter) => at.grantsVote(voter, id, term, isPreVote, AFTER_SILENCE));
  return !at.winsWith(server, [id, ...listAnswers(at, id, 'granted'), ...coming, ...willing], isPreVote);
}

function hasRecentMajority(at: Answer, id: number, withinUs = at.spec.electionTimeout.lowUs): boolean {
  const [leader, host] = [at.servers[id - 1], at.host(id)];
  if (leader?.role !== 'leader' || host === undefined) return false;
  const nowUs = readClockAt(host.clock, at.world.nowUs);
  const getAgeUs = (other: number): number => (other === id ? 0 : nowUs - (leader.heardUs[other] ?? -Infinity));
  return isMajorityOfVoters(
    leader,
    at.servers.map((server) => server.id).filter((other) => getAgeUs(other) < withinUs),
  );
}

/** Returns the servers that are in the leader's term or an older one. */
const listLoyal = (at: Answer, id: number): number[] =>
  at.servers.map((server) => server.id).filter((other) => !listNewer(at, id).includes(other));

const isDisputed = (at: Answer, id: number): boolean =>
  at.servers.some((server) => server.id === id && !isMajorityOfVoters(server, listLoyal(at, id)));

/** Whether the votes that a server holds and needs are right for one half of its configuration. */
function countsVotes(at: Answer, id: number, half: 'voters' | 'old', noun: string, counts: (number | undefined)[]) {
  const [all, needed, held] = counts;
  const voters = at.servers[id - 1]?.configuration[half] ?? [];
  const isPreVote = namesPreVote(noun);
  const isHeld =
    getRole(at, id) === (isPreVote ? 'pre-candidate' : 'candidate') &&
    countAmong(voters, [id, ...listAnswers(at, id, 'granted')]) === held;
  return voters.length === all && at.countVotesNeeded(all, isPreVote) === needed && (held === undefined || isHeld);
}

const ignoresCandidate = (at: Answer, voter: number, timeoutUs: number): boolean =>
  at.spec.electionTimeout.lowUs === timeoutUs &&
  [false, true].some((isPreVote) => !at.grantsVote(voter, at.candidate, at.termOf(voter) + 1, isPreVote));

export const ELECTION_FACTS: readonly MessageFact<Answer>[] = [
  // Who can stay the leader
  fact(
    [conditions.voterInNewerTerm, conditions.followerInNewerTerm],
    (at, { server, currentTerm }) => at.termOf(server) === currentTerm,
  ),
  fact(conditions.termNotOlder, (at, { server, asker }) => at.termOf(server) <= at.termOf(asker)),
  fact(
    conditions.disputed,
    (at, { server: id }, { newer }) =>
      parseHosts(newer).every((other) => listNewer(at, id).includes(other)) && isDisputed(at, id),
  ),
  fact(conditions.undisputed, (at, { server: id }) =>
    at.servers.some((server) => server.id === id && !isMajorityOfVoters(server, listNewer(at, id))),
  ),
  fact(conditions.quorumContact, (at, { server: id }) => hasRecentMajority(at, id)),
  fact(
    conditions.quorumLost,
    (at, { server: id, sinceContactUs }) => !hasRecentMajority(at, id) && !hasRecentMajority(at, id, sinceContactUs),
  ),
  fact(
    [conditions.deposed, conditions.leaderMustGo, conditions.holderMustSucceed],
    (at, { deposed: id }) =>
      getRole(at, id) === 'leader' && (listNewer(at, id).length > 0 || !hasRecentMajority(at, id)),
  ),

  // Who may stand, and who can win
  fact(notHappened.stand, (at, { server: id }) => getRole(at, id) !== 'candidate' || at.host(id)?.up === false),
  fact(conditions.mayStand, (at, { server: id }) => isAsking(at, id) || standsAtTimeout(at, id)),
  fact(
    conditions.hasNoVote,
    (at, { server: id }) => at.servers[id - 1]?.configuration.voters.includes(id) === false && !standsAtTimeout(at, id),
  ),
  fact(conditions.timerRuns, (at, { server: id, dueAtUs }) => getTimerUs(at, id) === dueAtUs),
  fact(conditions.timerOut, (at, { server: id }) => isAsking(at, id)),
  fact([conditions.nextElection, conditions.noNextElection], isElectionLost),
  fact(conditions.lastElection, (at, { server: id }) => isAsking(at, id) && !standsAtTimeout(at, id)),
  fact(
    [conditions.nextElection, conditions.asksAgain],
    (at, { server: id, dueAtUs }) => getTimerUs(at, id) === dueAtUs && standsAtTimeout(at, id),
  ),
  fact(
    [conditions.noneLeads, conditions.leaderMustGo],
    (at, { server: id }) => getRole(at, id) !== 'leader' && at.winsNewTerm(id),
  ),
  fact(conditions.noneCanLead, (at) =>
    at.servers.every(
      ({ id }) => !at.works(id) || !standsAtTimeout(at, id) || !at.winsNewTerm(id, at.listAnswering(id)),
    ),
  ),

  // Counts
  fact(conditions.votesNeeded, (at, { server: id, needed, all }, { votes }) =>
    countsVotes(at, id, 'voters', votes, [all, needed]),
  ),
  fact(
    conditions.bothVotesNeeded,
    (at, { server: id, oldNeeded, oldAll, needed, all }, { votes }) =>
      countsVotes(at, id, 'old', votes, [oldAll, oldNeeded]) && countsVotes(at, id, 'voters', votes, [all, needed]),
  ),
  fact(conditions.votesHeld, (at, { server: id, held, all, needed }, { votes }) =>
    countsVotes(at, id, 'voters', votes, [all, needed, held]),
  ),
  fact(
    conditions.bothVotesHeld,
    (at, { server: id, oldHeld, oldAll, held, all, oldNeeded, needed }, { votes }) =>
      countsVotes(at, id, 'old', votes, [oldAll, oldNeeded, oldHeld]) &&
      countsVotes(at, id, 'voters', votes, [all, needed, held]),
  ),
  fact(conditions.neverEnoughVotes, (at, { server: id }) =>
    at.servers.some(
      (server) =>
        server.id === id &&
        !at.winsWith(
          server,
          at.servers.map((s) => s.id),
        ),
    ),
  ),
  fact(
    conditions.ownVote,
    // A candidate writes its vote together with its term. Under a custom rule, it may vote again later.
    (at, { server: id }) => isAsking(at, id) && at.host(id)?.disk?.currentTerm === at.termOf(id),
  ),
  fact(conditions.ownVoteUnwritten, (at, { server: id }) => at.host(id)?.disk?.currentTerm !== at.termOf(id)),

  // Who would vote
  fact(conditions.ballotPossible, (at, { voter }, { vote }) =>
    wouldVote(at, voter, at.candidate, at.termOf(at.candidate) + 1, namesPreVote(vote)),
  ),
  fact(
    conditions.ballotOnItsWay,
    (at, { voter, candidate: id }, { vote }) =>
      wouldVote(at, voter, id, at.termOf(id) + (namesPreVote(vote) ? 1 : 0), namesPreVote(vote)) &&
      !listAnswers(at, id, 'granted').includes(voter),
  ),
  fact(conditions.ballotSent, (at, { voter, candidate }, { vote }) =>
    listVotesInFlight(at, candidate, namesPreVote(vote)).includes(voter),
  ),
  fact(conditions.ballotImpossible, (at, { voter }, { vote }) => cannotVote(at, voter, namesPreVote(vote))),
  fact(conditions.ballot, (at, { voter, candidate: id }) => listAnswers(at, id, 'granted').includes(voter)),
  fact(conditions.ballotRefused, (at, { voter, candidate: id }) => listAnswers(at, id, 'refused').includes(voter)),
  fact(
    [notHappened.vote, conditions.voteArrived],
    (at, { candidate: id, voter }) =>
      getRole(at, id) === 'pre-candidate' || !listAnswers(at, id, 'granted').includes(voter),
  ),
  fact(conditions.voteOverruled, (at, { server: voter, other: id }) =>
    // The rule decides once the candidate has caught up with the voter's term, and no leader is heard.
    [...listAskedTerms(at, id), at.termOf(voter) + 1].some((term) =>
      [false, true].some(
        (isPreVote) =>
          !at.grantsVote(voter, id, term, isPreVote, AFTER_SILENCE) &&
          at.grantsVote(voter, id, term, isPreVote, { ...AFTER_SILENCE, isRaft: true }),
      ),
    ),
  ),

  // Why a voter would not
  fact(
    conditions.voterInNewerTerm,
    (at, { server: voter, asker: id, askedTerm: term }) =>
      listAskedTerms(at, id).includes(term) && term < at.termOf(voter),
  ),
  fact(
    conditions.voteFree,
    (at, { voter, term, candidate: id }) =>
      id === at.candidate &&
      (at.termOf(voter) < term || (at.termOf(voter) === term && at.servers[voter - 1]?.votedFor === null)),
  ),
  fact(conditions.voteRepeated, (at, { voter, candidate: id }) => at.servers[voter - 1]?.votedFor === id),
  fact(
    [conditions.voteGone, en.whyAnswers.rules.voteFree],
    (at, { voter, votedFor: id, term }) => at.termOf(voter) === term && at.servers[voter - 1]?.votedFor === id,
  ),
  fact(
    conditions.outdated,
    (
      at,
      {
        candidate: id,
        candidateLastIndex: index,
        candidateLastTerm: term,
        voter,
        lastIndex: ownIndex,
        lastTerm: ownTerm,
      },
    ) => {
      const ends = [id, voter].flatMap((of) => [at.servers[of - 1]?.log.lastIndex, at.servers[of - 1]?.log.lastTerm]);
      return ends.join() === [index, term, ownIndex, ownTerm].join() && at.hasNewerLog(voter, id);
    },
  ),
  fact(
    conditions.candidateLogIsEmpty,
    (at, { candidate: id, voter }) => at.servers[id - 1]?.log.lastIndex === 0 && at.hasNewerLog(voter, id),
  ),
  fact(conditions.upToDate, (at, { candidate: id, voter }) => !at.hasNewerLog(voter, id)),
  fact(
    conditions.leaderContact,
    (at, { voter: id, sinceContactUs, electionTimeoutUs }) =>
      hasRecentMajority(at, id, sinceContactUs + 1) &&
      !hasRecentMajority(at, id, sinceContactUs) &&
      ignoresCandidate(at, id, electionTimeoutUs),
  ),
  fact(conditions.contact, (at, { voter: id, sinceContactUs, electionTimeoutUs }) => {
    const [server, host] = [at.servers[id - 1], at.host(id)];
    if (server === undefined || host === undefined) return false;
    const agoUs = readClockAt(host.clock, at.world.nowUs) - (server.heardLeaderUs ?? -Infinity);
    return server.role !== 'leader' && agoUs === sinceContactUs && ignoresCandidate(at, id, electionTimeoutUs);
  }),
];
