import type { CampaignStage, InstructionArguments } from '#analysis/questions/instructions.ts';
import { findFault, type MessageFate, withholds } from '#analysis/questions/message-fates.ts';
import { getPoll, tallyVotes } from '#analysis/tallies/tally.ts';
import { highestTerm } from '#engine/cluster/leader.ts';
import { type ClusterEnvelope, ELECTION_TIMER, HEARTBEAT_TIMER, type TraceEvent } from '#engine/cluster/types.ts';
import { getChoiceTime } from '#engine/simulation/choice.ts';
import { isQuorum, isVoter, type ServerId } from '#raft/configuration.ts';
import { findVoteObjection } from '#raft/rules/votes.ts';
import { evaluate } from '#raft/rules.ts';
import { peersOf } from '#raft/server.ts';
import { isRuleReplaced } from '#timeline/decisions.ts';
import { isRefusalForLeader, type ScriptDriver, type VoteReply } from '../driver.ts';
import { InstructionError } from '../instruction-error.ts';
import { Refusal, type Remark } from '../remarks.ts';
import { explainRole } from './checks.ts';
import { restart } from './faults.ts';
import { reportCutReplies, runTransfer } from './replication.ts';

type Election = InstructionArguments['elect'];

/** One election to learn the newest term, one in which the votes may be taken, and one that only the logs decide. */
const MAX_ELECTIONS = 3;

function isCampaigning(driver: ScriptDriver, server: ServerId): boolean {
  const { role } = driver.state(server);
  return role === 'candidate' || role === 'pre-candidate';
}

function leads(driver: ScriptDriver, server: ServerId): boolean {
  return driver.serverAt(server)?.role === 'leader';
}

/** While a leader runs, its heartbeats would fill a wait for an election timeout. */
function isSilent(driver: ScriptDriver): boolean {
  return !driver.servers.some((server) => leads(driver, server) && driver.isRunning(server));
}

function listReachablePeers(driver: ScriptDriver, server: ServerId): ServerId[] {
  return peersOf(driver.state(server)).filter((other) => driver.reaches(server, other));
}

/** A leader has no election timer, so it must first hear of a newer term, if possible from one of `preferred`. */
export function leaveOffice(driver: ScriptDriver, server: ServerId, preferred: readonly ServerId[]): void {
  if (!leads(driver, server)) return;

  const { currentTerm, log } = driver.state(server);
  const newer = listReachablePeers(driver, server).filter((other) => driver.state(other).currentTerm > currentTerm);
  const witness = newer.find((other) => preferred.includes(other)) ?? newer[0];
  // A leader may have only its snapshot to send, which the witness refuses just the same.
  const upTo = log.baseIndex > 0 ? log.baseIndex : null;
  if (witness !== undefined) runTransfer(driver, { leader: server, upTo, fate: null }, [witness]);
  if (leads(driver, server)) throw new Refusal({ key: 'stillLeads', server, value: currentTerm });
}

export function stepDown(driver: ScriptDriver, { server }: InstructionArguments['stepDown']): void {
  driver.requireRunning(server);
  if (driver.state(server).role === 'follower') {
    driver.remarks.push({ key: 'alreadyFollows', server });
    return;
  }
  if (!leads(driver, server)) throw new Refusal(explainRole(driver, server));

  const { currentTerm } = driver.state(server);
  if (listReachablePeers(driver, server).some((other) => driver.state(other).currentTerm > currentTerm)) {
    leaveOffice(driver, server, []);

    // CheckQuorum can make the leader step down before it has heard of the newer term.
    const termAfter = driver.state(server).currentTerm;
    if (termAfter > currentTerm) driver.remarks.push({ key: 'learnsTerm', server, value: termAfter });
    else driver.remarks.push({ key: 'losesQuorum', server });
    return;
  }

  if (waitForQuorum(driver.fork(), server)) {
    waitForQuorum(driver, server);
    driver.remarks.push({ key: 'losesQuorum', server });
    return;
  }

  throw new Refusal({ key: 'noNewerTerm', server, value: currentTerm });
}

/** Lets a leader that reaches no majority send heartbeats for an election timeout. Returns whether it steps down. */
function waitForQuorum(driver: ScriptDriver, server: ServerId): boolean {
  const { checkQuorum, electionTimeoutUs } = driver.view().config(server);
  const reachable = listReachablePeers(driver, server);
  if (!checkQuorum || isQuorum(driver.configurationOf(driver.state(server)), [server, ...reachable])) return false;

  const untilUs = driver.run.nowUs + electionTimeoutUs;
  while (leads(driver, server) && driver.run.nowUs <= untilUs) {
    driver.perform({ do: 'takeTimer', server, timer: HEARTBEAT_TIMER });
    runTransfer(driver, { leader: server, upTo: null, fate: null }, reachable);
    driver.answerClients();
    driver.dropLeftovers();
  }
  return !leads(driver, server);
}

/** Says why a server has no vote in a candidate's election, if that is so. */
export function explainMissingVote(driver: ScriptDriver, server: ServerId, candidate: ServerId): Remark[] {
  const configuration = driver.configurationOf(driver.state(candidate));
  if (configuration.learners.includes(server)) return [{ key: 'isLearner', server }];
  if (driver.state(server).mayVote === 'onceCaughtUp') return [{ key: 'mustCatchUp', server }];
  if (server === candidate && !isVoter(configuration, server)) return [{ key: 'outsideOwnConfiguration', server }];
  return [];
}

/** With `waits`, the timeout really passes, so that leases end and voters no longer stick to their leader. */
function timeOut(driver: ScriptDriver, server: ServerId, waits: boolean): void {
  const choice = { do: 'takeTimer', server, timer: ELECTION_TIMER } as const;
  const before = driver.state(server);
  // The time left on a resumed server's election timer depends on the seed. That timer is fired immediately, so that
  // the script has the same result for every seed.
  const hasWholeTimeout = driver.isFrozen(server) && getChoiceTime(driver.run, choice, driver.run.nowUs) !== null;
  if (waits && hasWholeTimeout) driver.perform(choice);
  else driver.fireTimer(server, ELECTION_TIMER);
  if (driver.state(server) === before)
    throw new Refusal({ key: 'noElection', server }, ...explainMissingVote(driver, server, server));

  driver.completeWrites(server);
}

function hasAnswered(driver: ScriptDriver, voter: ServerId, candidate: ServerId): boolean {
  const state = driver.state(candidate);
  if (state.role === 'pre-candidate') return [...state.preVotesGranted, ...state.preVotesRefused].includes(voter);
  return state.role === 'candidate' && [...state.votesGranted, ...state.votesRefused].includes(voter);
}

/**
 * The order in which replies reach a candidate.
 *
 * - `refusalsFirst`: a refusal with a newer term would otherwise depose a candidate that has just won.
 * - `allOrNone`: the same, but no vote comes back if a voter refuses, so that the candidate does not win without it.
 * - `grantsFirst`: a refusal from the term that a pre-candidate is about to start comes after the grants.
 */
type ReplyOrder = 'refusalsFirst' | 'allOrNone' | 'grantsFirst';

/** Delivers a candidate's requests to these voters, and their replies. */
function poll(
  driver: ScriptDriver,
  server: ServerId,
  voters: readonly ServerId[],
  order: ReplyOrder = 'refusalsFirst',
  fate: MessageFate | null = null,
): void {
  const open = voters.filter((voter) => !hasAnswered(driver, voter, server));
  const listRequests = (): ClusterEnvelope[] => {
    const requests = driver
      .listDeliverable()
      .filter((envelope) => envelope.from === server && driver.isOpenVoteRequest(envelope));
    const isPreVote = driver.state(server).role === 'pre-candidate';
    const type = isPreVote ? 'PreVoteRequest' : 'RequestVoteRequest';
    return open.flatMap((voter) => requests.findLast(({ to, message }) => to === voter && message.type === type) ?? []);
  };
  const canAskAgain = isCampaigning(driver, server) && driver.isRunning(server);
  if (canAskAgain && listRequests().length < open.length) driver.fireTimer(server, HEARTBEAT_TIMER);

  const requests = listRequests().filter((request) => driver.transmit(request, findFault(fate, 'request')));
  const replies = requests.flatMap((request) => driver.deliverRequest(request) ?? []);
  const grants = replies.filter(({ message }) => 'voteGranted' in message && message.voteGranted);
  const refusals = replies.filter((reply) => !grants.includes(reply));
  const nextTerm = driver.state(server).currentTerm + 1;
  const isFromNextTerm = ({ message }: ClusterEnvelope): boolean => 'term' in message && message.term === nextTerm;
  const late = order === 'grantsFirst' ? refusals.filter(isFromNextTerm) : [];

  const returnReply = (reply: ClusterEnvelope): void => {
    if (driver.transmit(reply, findFault(fate, 'reply'))) driver.deliver(reply);
  };
  for (const reply of refusals) if (!late.includes(reply)) returnReply(reply);
  if (order === 'allOrNone' && grants.length < open.length) return;
  for (const reply of [...grants, ...late]) returnReply(reply);
}

/**
 * Polls the named voters, or else all at which the requests arrive, even if their replies are lost. Under a broken rule,
 * a candidate can count voters that its latest configuration lacks. Those are polled only if the others do not decide.
 */
function pollNamedOrAll(
  driver: ScriptDriver,
  server: ServerId,
  named: readonly ServerId[],
  order: ReplyOrder = 'refusalsFirst',
  fate: MessageFate | null = null,
): void {
  if (named.length > 0) {
    poll(driver, server, named, order, fate);
    return;
  }

  const before = driver.state(server);
  const peers = peersOf(before).filter((other) => driver.canSend(server, other));
  poll(driver, server, peers, order, fate);

  const removed = driver
    .listCountedPeers(before)
    .filter((other) => !peers.includes(other) && driver.canSend(server, other));
  if (removed.length > 0 && driver.state(server).role === before.role) poll(driver, server, removed, order, fate);
}

/** Lists the refusals that a candidate has got since a step, or in its current term. */
function listRefusals(driver: ScriptDriver, server: ServerId, voters: readonly ServerId[], since: number): VoteReply[] {
  const { currentTerm } = driver.state(server);
  const voteReplies = voters.flatMap((voter) => driver.findVoteReply(voter, server) ?? []);
  return voteReplies.filter(
    ({ isGranted, isPreVote, term, event }) =>
      !isGranted && (event.step > since || (!isPreVote && term === currentTerm)),
  );
}

function isAboutLog({ event: { fact } }: Pick<VoteReply, 'event'>): boolean {
  if (fact.type !== 'VoteDecided' && fact.type !== 'PreVoteDecided') return false;
  const objection = findVoteObjection(fact.decision.values);
  return objection === 'olderLog' || objection === 'shorterLog';
}

/** Says why a server has refused a request, without the times that only the script's scaffolding has set. */
export function explainRefusal(driver: ScriptDriver, event: TraceEvent): Remark {
  const { server, fact } = event;
  if (server === null) return { key: 'event', event };
  if (fact.type === 'MessageSent') return { key: 'refusesByCode', server };
  if (fact.type === 'VoteWithheld' && driver.state(server).mayVote === 'onceCaughtUp')
    return { key: 'mustCatchUp', server };

  if (isRefusalForLeader(event))
    return { key: leads(driver, server) ? 'refusesAsLeader' : 'refusesAsFollower', server };
  if ('decision' in fact && isRuleReplaced(driver.engine.spec, fact.decision) && isAboutLog({ event }))
    return { key: 'refusesByCode', server };
  return { key: 'event', event };
}

function toRemarks(driver: ScriptDriver, voteReplies: readonly VoteReply[]): Remark[] {
  return voteReplies.map(({ event }) => explainRefusal(driver, event));
}

/** Whether a candidate has counted enough votes for Raft, and a broken or custom rule has kept it from winning. */
function isMajorityIgnored({ fact }: TraceEvent): boolean {
  if (fact.type !== 'VoteCounted') return false;
  const { rule, values, outcome } = fact.decision;
  return !outcome && evaluate(rule, values);
}

/** Under a joint configuration, the votes can be a majority of all servers and still too few, so both halves are given. */
function explainJointVotes(driver: ScriptDriver, server: ServerId): Remark[] {
  const state = driver.state(server);
  const answers = getPoll(state);
  const tally = answers && tallyVotes(driver.view(), state, answers);
  return tally !== null && tally.halves.length > 1 ? [{ key: 'jointVotes', tally }] : [];
}

function explainDefeat(driver: ScriptDriver, { server, others, term }: Election): Remark[] {
  if (driver.events.some((event) => event.server === server && isMajorityIgnored(event)))
    return [{ key: 'ignoresMajority', server }, ...explainJointVotes(driver, server)];

  const asked = others.length > 0 ? others : driver.listCountedPeers(driver.state(server));
  const refusals = listRefusals(driver, server, asked, driver.since);
  // A refusal is not the main reason if even all votes within reach would be too few.
  const reachable = asked.filter((voter) => driver.reaches(server, voter));
  const hasChance = isQuorum(driver.configurationOf(driver.state(server)), [server, ...reachable]);
  if (refusals.length > 0 && (hasChance || others.length > 0))
    return [...toRemarks(driver, refusals), ...explainJointVotes(driver, server)];

  const { currentTerm } = driver.state(server);
  const isTermOver = term !== null && (currentTerm > term || !isCampaigning(driver, server));
  if (isTermOver) return [{ key: 'otherTerm', server, value: currentTerm }];

  const hasRefused = (voter: ServerId): boolean => refusals.some(({ event }) => event.server === voter);
  const silent = asked.filter((voter) => !hasAnswered(driver, voter, server) && !hasRefused(voter));
  return [
    { key: 'tooFewVotes', server },
    ...explainJointVotes(driver, server),
    ...driver.explainUnreachable(server, ...silent),
    ...toRemarks(driver, refusals),
    ...others.flatMap((other) => explainMissingVote(driver, other, server)),
  ];
}

/** Lets elections pass unanswered until the server is a candidate in `term`, or fails to get the pre-votes for that. */
function advanceToTerm(
  driver: ScriptDriver,
  { server, others, term }: Election,
  waits: boolean,
  preVoteOrder: ReplyOrder,
): void {
  for (let lastTerm = -1; ;) {
    if (driver.state(server).role === 'pre-candidate') pollNamedOrAll(driver, server, others, preVoteOrder);

    const { role, currentTerm } = driver.state(server);
    if (role !== 'candidate' || term === null || currentTerm >= term || currentTerm === lastTerm) return;
    lastTerm = currentTerm;
    timeOut(driver, server, waits);
    driver.dropLeftovers();
  }
}

/** Runs elections until the server wins, or another one would not help. */
function campaign(driver: ScriptDriver, election: Election): void {
  const { server, others, term, fate } = election;
  const voters = others.length > 0 ? others : driver.listCountedPeers(driver.state(server));
  const tryToWin = (): boolean => {
    advanceToTerm(driver, election, true, 'refusalsFirst');
    if (driver.state(server).role === 'candidate')
      pollNamedOrAll(driver, server, others, others.length > 0 ? 'allOrNone' : 'refusalsFirst', fate);
    return leads(driver, server);
  };

  const wasCandidate = driver.state(server).role === 'candidate';
  if (isCampaigning(driver, server) && tryToWin()) return;

  for (let count = 0; count < MAX_ELECTIONS && driver.state(server).currentTerm < (term ?? Infinity); count++) {
    const { step } = driver.run;
    timeOut(driver, server, true);
    if (tryToWin()) {
      if (wasCandidate) driver.remarks.push({ key: 'electedLater', server, value: driver.state(server).currentTerm });
      return;
    }

    const answering = voters.filter((voter) => driver.reaches(server, voter));
    if (isCampaigning(driver, server) && listRefusals(driver, server, answering, step).every(isAboutLog)) break;
  }
  throw new Refusal(...explainDefeat(driver, election));
}

/** Asks every voter within reach in the election that a candidate has started, and refuses unless it wins. */
export function finishElection(driver: ScriptDriver, server: ServerId): void {
  if (isCampaigning(driver, server)) pollNamedOrAll(driver, server, []);
  if (!leads(driver, server)) throw new Refusal(...explainDefeat(driver, { server, others: [], term: null }));
}

export function elect(driver: ScriptDriver, { server, others, term, ifLeading = 'stay', fate = null }: Election): void {
  driver.requireRunning(server);
  if (ifLeading === 'refuse') leaveOffice(driver, server, others);
  if (ifLeading === 'restart' && leads(driver, server)) {
    driver.completeWrites(server);
    restart(driver, { server, crashesFirst: true });
  }

  // A vote that has been given counts even if the voter has crashed since, but not in a new election.
  const keepsVotes = ifLeading === 'stay' || driver.state(server).role !== 'follower';
  const needed = others.filter((other) => !(keepsVotes && hasVoted(driver, other, server)));
  const unreachable = driver.explainUnreachable(server, ...needed);
  if (unreachable.length > 0) throw new Refusal(...unreachable);

  const { currentTerm } = driver.state(server);
  if (leads(driver, server) && currentTerm === (term ?? highestTerm(driver.run))) {
    driver.remarks.push({ key: 'alreadyLeads', server, value: currentTerm });
  } else {
    const voters = others.filter((other) => other !== server);
    if (others.length > 0 && voters.length === 0) throw new InstructionError({ key: 'itself' });
    leaveOffice(driver, server, voters);
    campaign(driver, { server, others: voters, term, fate });
  }
  for (const voter of others) obtainVote(driver, voter, server, fate);
  reportCutReplies(driver, server);
}

export function isElected(driver: ScriptDriver, { server, others, term }: Election): boolean {
  return (
    leads(driver, server) && isInTerm(driver, server, term) && others.every((voter) => hasVoted(driver, voter, server))
  );
}

function isInTerm(driver: ScriptDriver, server: ServerId, term: number | null): boolean {
  return term === null || driver.state(server).currentTerm === term;
}

function stopsAtTimeout(stage: CampaignStage): boolean {
  return stage === 'timeout' || stage === 'preVote';
}

/** "A times out, becomes candidate and asks for votes" is one election. The same words twice are two. */
function continuesElection(driver: ScriptDriver, server: ServerId, stage: CampaignStage): boolean {
  if (stage === 'requests') return isCampaigning(driver, server);
  const last = driver.campaigns.get(server);
  return !stopsAtTimeout(stage) && last?.state === driver.state(server) && last.stage !== stage;
}

export function becomeCandidate(driver: ScriptDriver, instruction: InstructionArguments['campaign']): void {
  const { server, term, stage, fate = null } = instruction;
  const election: Election = { server, others: [], term };
  if (stage === 'preVote' && !driver.engine.spec.raft.preVote) throw new InstructionError({ key: 'noPreVote' });
  driver.requireRunning(server);
  const waits = isSilent(driver);

  if (!continuesElection(driver, server, stage)) {
    leaveOffice(driver, server, []);
    const { currentTerm } = driver.state(server);
    if (term !== null && currentTerm >= term) throw new Refusal({ key: 'otherTerm', server, value: currentTerm });
    timeOut(driver, server, waits);
  }
  if (!stopsAtTimeout(stage)) advanceToTerm(driver, election, waits, 'grantsFirst');
  if (!isCandidate(driver, instruction)) throw new Refusal(...explainDefeat(driver, election));

  const state = driver.state(server);
  driver.campaigns.set(server, { stage, state });
  if (state.role === 'pre-candidate') driver.remarks.push({ key: 'preCandidate', server });
  if (fate !== null) pollNamedOrAll(driver, server, [], 'grantsFirst', fate);
  else if (state.role === 'candidate' && stage === 'requests') driver.remarks.push({ key: 'requestsWait', server });
}

/** With a modifier, the replies may have come back and ended the election. */
export function hasCampaigned(driver: ScriptDriver, instruction: InstructionArguments['campaign']): boolean {
  return isCandidate(driver, instruction) || driver.intercepted.length > 0;
}

function isCandidate(driver: ScriptDriver, { server, term, stage }: InstructionArguments['campaign']): boolean {
  const { role } = driver.state(server);
  // The only voter of a cluster wins at once.
  return role === 'pre-candidate' ? stopsAtTimeout(stage) : role !== 'follower' && isInTerm(driver, server, term);
}

export function hasVoted(driver: ScriptDriver, voter: ServerId, candidate: ServerId): boolean {
  const state = driver.state(candidate);
  if (state.role === 'pre-candidate') return false;
  if (state.role !== 'follower' && state.votesGranted.includes(voter)) return true;

  const { votedFor, currentTerm } = driver.state(voter);
  return votedFor === candidate && currentTerm === state.currentTerm;
}

function explainMissingRequest(driver: ScriptDriver, voter: ServerId, candidate: ServerId): Remark[] {
  const unreachable = driver.explainUnreachable(candidate, voter);
  if (unreachable.length > 0) return unreachable;
  return [{ key: 'notAsked', server: voter, others: [candidate] }, ...explainMissingVote(driver, voter, candidate)];
}

export function passPreVote(driver: ScriptDriver, candidate: ServerId): void {
  const election: Election = { server: candidate, others: [], term: null };
  advanceToTerm(driver, election, false, 'grantsFirst');
  if (driver.state(candidate).role === 'pre-candidate') throw new Refusal(...explainDefeat(driver, election));
}

function obtainVote(driver: ScriptDriver, voter: ServerId, candidate: ServerId, fate: MessageFate | null): void {
  // A candidate asks again for a vote that has not reached it.
  const isAwaited = driver.state(candidate).role === 'candidate' && !hasAnswered(driver, voter, candidate);
  if (hasVoted(driver, voter, candidate) && !isAwaited) return;

  passPreVote(driver, candidate);
  poll(driver, candidate, [voter], 'refusalsFirst', fate);
  if (hasVoted(driver, voter, candidate)) return;
  const refusals = toRemarks(driver, listRefusals(driver, candidate, [voter], driver.since));
  throw new Refusal(...(refusals.length > 0 ? refusals : explainMissingRequest(driver, voter, candidate)));
}

export function startElectionIfFollower(driver: ScriptDriver, server: ServerId): void {
  if (driver.state(server).role !== 'follower') return;
  driver.requireRunning(server);
  timeOut(driver, server, isSilent(driver));
  driver.remarks.push({ key: 'timesOutFirst', server });
}

/** Whether a voter that was asked before would get the request again, and still be in that term. */
function isInSameElection(driver: ScriptDriver, voter: ServerId, candidate: ServerId): boolean {
  return driver.reaches(candidate, voter) && driver.state(voter).currentTerm === driver.state(candidate).currentTerm;
}

export function requestVotes(driver: ScriptDriver, instruction: InstructionArguments['requestVotes']): void {
  const { server, others, fate, isPreVote = false } = instruction;
  if (others.includes(server)) throw new InstructionError({ key: 'itself' });
  if (isPreVote && !driver.engine.spec.raft.preVote) throw new InstructionError({ key: 'noPreVote' });
  driver.requireRunning(server);
  const mustTimeOut = driver.state(server).role === 'follower';
  const loyal = others.filter((voter) => mustTimeOut && hasFreshContact(driver, voter));
  startElectionIfFollower(driver, server);

  if (!isPreVote) passPreVote(driver, server);
  else if (driver.state(server).role !== 'pre-candidate') throw new Refusal({ key: 'pastPreVote', server });

  const term = driver.state(server).currentTerm + Number(isPreVote);
  poll(driver, server, others, isPreVote ? 'grantsFirst' : 'refusalsFirst', fate);
  for (const voter of others) {
    if (loyal.includes(voter)) reportLapsedContact(driver, voter, server);
    if (!withholds(fate, 'request')) driver.remarks.push(explainBallot(driver, voter, server, { term, isPreVote }));
    else if (!driver.canSend(server, voter)) throw new Refusal(...driver.explainUnreachable(server, voter));
  }
  reportCutReplies(driver, server);
}

/** Whether stickiness makes the voter ignore candidates at this moment. */
function hasFreshContact(driver: ScriptDriver, voter: ServerId): boolean {
  const { heardLeaderUs } = driver.state(voter);
  const { stickiness, electionTimeoutUs } = driver.view().config(voter);
  return stickiness && heardLeaderUs !== null && driver.run.nowUs - heardLeaderUs < electionTimeoutUs;
}

/** A line takes no visible time, so it has to say that a candidate's timeout has outlasted the voter's stickiness. */
function reportLapsedContact(driver: ScriptDriver, voter: ServerId, candidate: ServerId): void {
  const reply = driver.findVoteReply(voter, candidate);
  if (reply?.isGranted === true && reply.event.step > driver.since)
    driver.remarks.push({ key: 'contactLapses', server: voter });
}

/** Says how a voter has answered this request, and refuses if it has not. */
function explainBallot(
  driver: ScriptDriver,
  voter: ServerId,
  candidate: ServerId,
  { term, isPreVote }: Pick<VoteReply, 'term' | 'isPreVote'>,
): Remark {
  const voteReply = driver.findVoteReply(voter, candidate);
  const isOutdated =
    voteReply !== null && voteReply.event.step <= driver.since && !isInSameElection(driver, voter, candidate);
  if (voteReply?.isPreVote !== isPreVote || voteReply.term !== term || isOutdated)
    throw new Refusal(...explainMissingRequest(driver, voter, candidate));

  if (!voteReply.isGranted) return explainRefusal(driver, voteReply.event);
  return { key: isPreVote ? 'grantsPreVote' : 'votesFor', server: voter, others: [candidate] };
}

export function areVotesRequested(
  driver: ScriptDriver,
  { server, others, fate, isPreVote = false }: InstructionArguments['requestVotes'],
): boolean {
  return (
    withholds(fate, 'request') || others.every((voter) => driver.findVoteReply(voter, server)?.isPreVote === isPreVote)
  );
}

export function vote(
  driver: ScriptDriver,
  { server, other: candidate, term, startsElection, fate = null }: InstructionArguments['vote'],
): void {
  driver.requireRunning(server);
  if (startsElection) startElectionIfFollower(driver, candidate);
  const hasMovedOn =
    driver.serverAt(candidate)?.role === 'follower' ||
    driver.state(server).currentTerm > driver.state(candidate).currentTerm;
  if (hasMovedOn && hasVoted(driver, server, candidate))
    throw new Refusal({ key: 'notAsked', server, others: [candidate] });

  obtainVote(driver, server, candidate, fate);
  if (!isInTerm(driver, candidate, term))
    throw new Refusal({ key: 'otherTerm', server: candidate, value: driver.state(candidate).currentTerm });
  reportCutReplies(driver, candidate);
}

export function isVoteGiven(
  driver: ScriptDriver,
  { server, other: candidate }: InstructionArguments['voteAnyway'],
): boolean {
  return hasVoted(driver, server, candidate);
}

export function refuseVote(
  driver: ScriptDriver,
  { server, other: candidate, startsElection, fate }: InstructionArguments['refuse'],
): void {
  driver.requireRunning(server);
  if (startsElection) startElectionIfFollower(driver, candidate);
  poll(driver, candidate, [server], 'refusalsFirst', fate);

  const refusals = listRefusals(driver, candidate, [server], driver.since);
  if (refusals.length > 0) {
    driver.remarks.push(...toRemarks(driver, refusals));
    reportCutReplies(driver, candidate);
    return;
  }

  if (hasVoted(driver, server, candidate)) throw new Refusal({ key: 'votesFor', server, others: [candidate] });
  const preVote = driver.events.find(({ fact }) => fact.type === 'PreVoteDecided');
  if (preVote !== undefined) throw new Refusal({ key: 'event', event: preVote });
  throw new Refusal(...explainMissingRequest(driver, server, candidate));
}

export function isVoteRefused(
  driver: ScriptDriver,
  { server, other: candidate }: InstructionArguments['refuse'],
): boolean {
  return driver.findVoteReply(server, candidate)?.isGranted === false;
}
