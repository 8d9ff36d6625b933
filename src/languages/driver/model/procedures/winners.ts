import { type ElectionOutlook, getElectionOutlook } from '#analysis/logs/winners.ts';
import type { InstructionArguments } from '#analysis/questions/instructions.ts';
import { tallyVotes } from '#analysis/tallies/tally.ts';
import { type ClusterEnvelope, ELECTION_TIMER } from '#engine/cluster/types.ts';
import { isQuorum, type ServerId } from '#raft/configuration.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import type { ClusterView } from '#timeline/cluster-view.ts';
import type { ScriptDriver } from '../driver.ts';
import { listPresentWinners, Refusal, type Remark } from '../remarks.ts';
import { TrialBudget } from '../trial-budget.ts';
import { playAction } from './actions.ts';
import { blameBrokenRules, hasMistakes } from './advice.ts';
import { elect, finishElection, hasVoted } from './elections.ts';
import { heal, needsRepairs, restart } from './faults.ts';

/** Who can win as things stand, which is tried, and who could with all servers back, which the logs decide. */

interface TrialElection {
  /** Why the server loses. Null if it wins. */
  readonly defeat: readonly Remark[] | null;
  /** The others that have voted for it in its last election. */
  readonly voters: readonly ServerId[];
  /** The present term of a candidate that wins only a later one in the trial. */
  readonly openTerm: number | null;
}

/** Returns why the server loses, or null. */
function playTrialElection(trial: ScriptDriver, server: ServerId): readonly Remark[] | null {
  try {
    // The question is about the next election, in which a leader would have to win again.
    if (canTimeOut(trial, server)) elect(trial, { server, others: [], term: null, ifLeading: 'restart' });
    else finishElection(trial, server);
    return null;
  } catch (error) {
    if (error instanceof Refusal) return error.remarks;
    throw error;
  }
}

/**
 * Whether a server can time out. A line can fire any timer, but a broken rule can leave a server with one that never
 * runs again.
 */
function canTimeOut(driver: ScriptDriver, server: ServerId): boolean {
  if (!driver.isRunning(server) || driver.state(server).role !== 'candidate') return true;
  return driver.isTimerSet(server, ELECTION_TIMER);
}

/**
 * How many further elections a server gets under a broken rule. One can then fail only because of the previous one, or
 * because a refusal arrives first.
 */
const RETRIES_WITH_BROKEN_RULE = 2;

/** Plays an election and up to `retries` more. Returns null if the server wins one, or else why it lost the first. */
function playWithRetries(trial: ScriptDriver, server: ServerId, retries: number): readonly Remark[] | null {
  const defeat = playTrialElection(trial, server);
  for (let count = 0; count < retries && defeat !== null; count++) {
    playAction(trial, { kind: 'campaign', server, term: null, stage: 'candidate' });
    if (trial.state(server).role === 'leader' || playTrialElection(trial, server) === null) return null;
  }
  return defeat;
}

/** Lists the server's vote requests that are still in flight although it is no longer a candidate. */
function listStaleRequests(driver: ScriptDriver, server: ServerId): ClusterEnvelope[] {
  if (driver.state(server).role === 'candidate') return [];
  return driver
    .listDeliverable()
    .filter(({ from, message }) => from === server && message.type === 'RequestVoteRequest');
}

/** Plays an election in a copy of the run. */
function tryElection(driver: ScriptDriver, server: ServerId): TrialElection {
  const canRetry = hasMistakes(driver.engine.spec) && driver.isRunning(server) && canTimeOut(driver, server);
  const retries = canRetry ? RETRIES_WITH_BROKEN_RULE : 0;
  let trial = driver.fork();
  let defeat = playWithRetries(trial, server, retries);

  // Under a broken rule, a stale request and its reply can be the only way in which a term still spreads.
  const staleRequests = canRetry && defeat !== null ? listStaleRequests(driver, server) : [];
  if (staleRequests.length > 0) {
    trial = driver.fork();
    for (const request of staleRequests) {
      const reply = trial.deliverRequest(request);
      if (reply !== null) trial.deliver(reply);
    }
    if (playWithRetries(trial, server, retries) === null) defeat = null;
  }

  const voters = trial.servers.filter((voter) => voter !== server && hasVoted(trial, voter, server));
  const before = driver.state(server);
  const isLater =
    defeat === null && before.role === 'candidate' && before.currentTerm < trial.state(server).currentTerm;
  return { defeat, voters, openTerm: isLater ? before.currentTerm : null };
}

/**
 * Says whether a server can win with all servers back. Under Raft the logs decide that, which is fast enough
 * for every keystroke. A broken rule can make anything matter, so the whole election is played.
 */
export function findOutlook(driver: ScriptDriver, view: ClusterView, server: ServerId): ElectionOutlook {
  const outlook = getElectionOutlook(view, driver.state(server));
  if (!hasMistakes(view.spec) || view.spec.recorded !== undefined) return outlook;

  const repaired = driver.fork();
  heal(repaired);
  for (const other of repaired.servers)
    if (!repaired.isRunning(other)) restart(repaired, { server: other, crashesFirst: false });

  const played = playOutlook(repaired, view, outlook);
  return played.canWin === outlook.canWin ? outlook : played;
}

/** Replaces what the logs suggest about a server's election with the result of playing it. */
export function playOutlook(
  driver: ScriptDriver,
  view: ClusterView,
  { server, tally }: ElectionOutlook,
): ElectionOutlook {
  const { defeat, voters } = tryElection(driver, server);
  const canWin = defeat === null;
  const poll = { of: 'votes', term: tally.term, granted: [server, ...voters], refused: [] } as const;
  return { server, canWin, tally: tallyVotes(view, view.server(server) ?? driver.state(server), poll) };
}

/** Returns why the server loses an election in a copy of the run, or null if it wins. */
export function explainDefeat(driver: ScriptDriver, server: ServerId): readonly Remark[] | null {
  const { defeat } = tryElection(driver, server);
  return defeat === null ? null : describeDefeat(driver, server, defeat);
}

function describeDefeat(driver: ScriptDriver, server: ServerId, defeat: readonly Remark[]): Remark[] {
  const rules = blameBrokenRules(driver, (trial) => playTrialElection(trial, server) === null);
  return [{ key: 'cannotWin', others: [server] }, ...defeat, ...rules];
}

/**
 * The most delayed messages that are tried. These trials are not charged to the questions, so they need a limit of
 * their own.
 */
const MAX_TRIED_DELAYED = 16;

/** For a server that loses as things stand, names the senders of the delayed messages with which it would win. */
function explainDelayedWin(driver: ScriptDriver, server: ServerId): Remark[] {
  const delayed = driver.delayed.filter(({ to }) => to === server).slice(0, MAX_TRIED_DELAYED);
  if (delayed.length === 0 || !driver.isRunning(server) || driver.state(server).role === 'leader') return [];

  const trial = driver.copy(new TrialBudget());
  for (const _ of delayed)
    playAction(trial, { kind: 'arrive', from: null, to: server, direction: null, isPlural: false });
  if (trial.state(server).role !== 'leader' && playTrialElection(trial, server) !== null) return [];

  const others = driver.servers.filter((sender) => delayed.some(({ from }) => from === sender));
  return [{ key: 'winsWithDelayed', server, others }];
}

/**
 * With pre-votes or stickiness, servers refuse a candidate as long as they hear from a leader. Returns that leader if it
 * keeps the server from winning at once.
 */
export function findBlockingLeader(driver: ScriptDriver, server: ServerId, trials = driver.trials): ServerId | null {
  const { preVote, stickiness } = driver.engine.spec.raft;
  const leads = (other: ServerId): boolean => driver.isRunning(other) && driver.state(other).role === 'leader';
  if (!(preVote || stickiness) || !driver.servers.some((other) => other !== server && leads(other))) return null;

  const others = driver.servers.filter((other) => other !== server && driver.reaches(server, other));
  const findLoyalty = (run: ScriptDriver): { readonly voters: ServerId[]; readonly leader: ServerId | null } => {
    const voters = others.filter((voter) => run.findVoteReply(voter, server)?.isLoyal === true);
    const followed = voters.map((voter) => driver.state(voter).leaderId);
    return { voters, leader: followed.find((leader) => leader !== null && leader !== server && leads(leader)) ?? null };
  };

  // Another timeout would let the voters' contact with their leader lapse, which its heartbeats prevent.
  const { voters, leader } = findLoyalty(driver);
  const kept = voters.filter((voter) => leader !== null && (voter === leader || driver.reaches(leader, voter)));
  const { role, configuration } = driver.state(server);
  const free = [server, ...others.filter((voter) => !kept.includes(voter))];
  if (leader !== null && role !== 'follower' && !isQuorum(configuration, free)) return leader;

  const trial = driver.fork(trials);
  // The first election may only teach the server the newest term.
  const rounds = 2 + (hasMistakes(driver.engine.spec) ? RETRIES_WITH_BROKEN_RULE : 0);
  for (let round = 0; round < rounds && trial.state(server).role !== 'leader'; round++) {
    if (playAction(trial, { kind: 'campaign', server, term: null, stage: 'requests' }) === null)
      playAction(trial, { kind: 'requestVotes', server, others });
    if (trial.state(server).role === 'candidate')
      playAction(trial, { kind: 'campaign', server, term: null, stage: 'timeout' });
  }
  return trial.state(server).role === 'leader' ? null : findLoyalty(trial).leader;
}

/** Whether so many voters have voted for another server, or left the candidate's term, that it cannot win it. */
function hasLostTerm(driver: ScriptDriver, server: ServerId): boolean {
  const candidate = driver.state(server);
  const { currentTerm } = candidate;
  const mayVote = (voter: ServerId): boolean => {
    const state = driver.state(voter);
    return state.currentTerm < currentTerm || (state.currentTerm === currentTerm && state.votedFor === null);
  };
  const possible = driver.servers.filter((voter) => hasVoted(driver, voter, server) || mayVote(voter));
  const poll = { of: 'votes', term: currentTerm, granted: possible, refused: [] } as const;
  return !tallyVotes(driver.view(), candidate, poll).isEnough;
}

function explainLaterTerm(driver: ScriptDriver, server: ServerId, { openTerm }: TrialElection): Remark[] {
  if (openTerm === null) return [];
  return [{ key: hasLostTerm(driver, server) ? 'needsLaterTerm' : 'mayNeedLaterTerm', server, value: openTerm }];
}

export function explainWhoCanWin(driver: ScriptDriver): Remark[] {
  const running = driver.servers.filter((server) => driver.isRunning(server));
  const elections = new Map(running.map((server) => [server, tryElection(driver, server)]));
  const winners = running.filter((server) => elections.get(server)?.defeat === null);
  const leaders = winners.map((server) => findBlockingLeader(driver, server));
  const atOnce = winners.filter((_, index) => leaders[index] === null);
  const leader = leaders.find((other) => other !== null);

  const remarks: Remark[] = [];
  if (atOnce.length > 0 || leader === undefined)
    remarks.push({ key: atOnce.length > 0 ? 'canWin' : 'nobodyCanWin', others: atOnce });
  if (leader !== undefined)
    remarks.push({
      key: 'canWinInSilence',
      server: leader,
      others: winners.filter((server) => !atOnce.includes(server)),
    });
  for (const [server, election] of elections) {
    if (election.defeat === null) remarks.push(...explainLaterTerm(driver, server, election));
    else remarks.push(...explainDelayedWin(driver, server));
  }
  if (!needsRepairs(driver)) return remarks;

  const view = driver.view();
  const later = driver.servers.filter((server) => winners.includes(server) || findOutlook(driver, view, server).canWin);
  return [...remarks, { key: later.length > 0 ? 'canWinLater' : 'nobodyCanWinLater', others: later }];
}

/** Returns the first of these servers whose log is the most up to date. Null for an empty list. */
export function findMostUpToDateServer(driver: ScriptDriver, servers: readonly ServerId[]): ServerId | null {
  const isAhead = (server: ServerId, other: ServerId): boolean =>
    isAtLeastAsUpToDate(driver.state(server).log, driver.state(other).log);
  return servers.find((server) => servers.every((other) => isAhead(server, other))) ?? null;
}

/** Says why there is no leader: either no election would succeed, or no line has started one that would. */
export function explainMissingLeader(driver: ScriptDriver): readonly Remark[] {
  const running = driver.servers.filter((server) => driver.isRunning(server));
  const favourite = findMostUpToDateServer(driver, running);
  if (favourite === null) return [{ key: 'nobodyRuns' }];

  const aboutWinners = explainWhoCanWin(driver);
  const canAnyWin = (listPresentWinners(aboutWinners) ?? []).length > 0;
  if (canAnyWin) return [...aboutWinners, { key: 'electionNeedsLine' }];

  const obstacles = tryElection(driver, favourite).defeat ?? [];
  return [{ key: 'nobodyCanWin' }, ...obstacles];
}

export function answerCanWin(
  driver: ScriptDriver,
  { server, meansOpenElection }: InstructionArguments['canWin'],
): void {
  const { remarks, answers } = driver;
  const others = [server];
  const election = tryElection(driver, server);

  if (election.defeat !== null) {
    answers.push('no');
    remarks.push(...describeDefeat(driver, server, election.defeat), ...explainDelayedWin(driver, server));
    if (!needsRepairs(driver)) return;

    const { canWin } = findOutlook(driver, driver.view(), server);
    remarks.push({ key: canWin ? 'canWinLater' : 'cannotWinLater', others });
    return;
  }

  if (meansOpenElection !== true || election.openTerm === null) answers.push('yes');
  else answers.push(hasLostTerm(driver, server) ? 'no' : 'depends');

  const leader = findBlockingLeader(driver, server);
  remarks.push(...explainLaterTerm(driver, server, election));
  if (leader !== null) remarks.push({ key: 'canWinInSilence', server: leader, others });
  else if (election.openTerm === null) remarks.push({ key: 'canWin', others });

  if (election.voters.length > 0) remarks.push({ key: 'votesFrom', others: election.voters });
  if (driver.state(server).role === 'leader') remarks.push({ key: 'mustLeaveOffice', server });
}
