import type { Job } from '#base/job.ts';
import { getRaftState, listRaftStates, listServerHosts } from '#engine/cluster/hosts.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import { type ClusterRun, ELECTION_TIMER } from '#engine/cluster/types.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import { isQuorum, isVoter, membersOf, type ServerId } from '#raft/configuration.ts';
import type { Log } from '#raft/log.ts';
import type { Leader } from '#raft/server.ts';
import { dryRunRaftStep } from '#timeline/cluster-view.ts';
import type { ScriptDriver } from '../driver.ts';
import { type FreeRun, type FreeRunObserver, runFreely } from '../free-run.ts';
import { isVoteRequest } from '../preconditions/ballot.ts';
import type { Remark } from '../remarks.ts';
import { TrialBudget } from '../trial-budget.ts';
import { playsAll } from './advice.ts';
import { explainLostEntries } from './replication.ts';
import { isInNewerTerm, listLeaders, listListeners, listReachableFollowers } from './settle.ts';

/**
 * Builds the verdict of the script line `time passes`.
 *
 * That line settles the cluster by fixed rules (settle.ts), which skip some events, such as elections that would fail.
 * The verdict describes the settled state, and warns where real timers would have withLeader to a different one. To find out,
 * it uses free runs: copies of the cluster that run on their own timers, from before the line and from after it.
 */

/** Free runs last long enough for a leader to lose its quorum, and for a server to time out twice. */
const FREE_RUN_OPTIONS = { quietTimeouts: 3, releasesDelayed: false };

/** Records who starts elections in a free run, and which leaders lose their role. */
class ElectionObserver implements FreeRunObserver {
  readonly candidates = new Set<ServerId>();
  /** The servers that win, or that raise the term of a leader or its follower. */
  readonly disruptors = new Set<ServerId>();
  readonly deposed = new Set<ServerId>();
  electionsWon = 0;
  private readonly withLeader: readonly ServerId[];

  constructor(withLeader: readonly ServerId[]) {
    this.withLeader = withLeader;
  }

  observe(run: ClusterRun): boolean {
    const before = getRaftState(run.record.before);
    const after = getRaftState(run.record.after);
    if (before === null || after === null) return false;

    const { id, role } = after;
    if (role === 'candidate' && after.currentTerm > before.currentTerm) this.candidates.add(id);
    if (role === 'leader' && before.role !== 'leader') {
      this.disruptors.add(id);
      this.electionsWon++;
    }
    if (role !== 'leader' && before.role === 'leader') this.deposed.add(id);

    const sender = run.record.envelope?.from;
    const isDisturbed = this.withLeader.includes(id) && after.currentTerm > before.currentTerm;
    if (isDisturbed && sender !== undefined && !this.withLeader.includes(sender)) this.disruptors.add(sender);
    return false;
  }
}

function listFollowers(driver: ScriptDriver, leader: Leader): ServerId[] {
  return listReachableFollowers(driver, leader).filter((other) => !isInNewerTerm(driver, other, leader));
}

/** Lists the leaders and the servers that accept their heartbeats. */
function listServersWithLeader(driver: ScriptDriver): ServerId[] {
  return listLeaders(driver).flatMap((leader) => [
    leader.id,
    ...listFollowers(driver, leader),
    ...listListeners(driver, leader),
  ]);
}

function observeElections(driver: ScriptDriver): Job<FreeRun<ElectionObserver>[]> {
  const withLeader = listServersWithLeader(driver);
  return runFreely(driver, FREE_RUN_OPTIONS, () => new ElectionObserver(withLeader));
}

/** Returns a copy without the vote requests that a script keeps in flight. */
function copyWithoutVoteRequests(driver: ScriptDriver): ScriptDriver {
  const copy = driver.copy();
  for (const request of copy.listDeliverable().filter(({ message }) => isVoteRequest(message)))
    copy.perform({ do: 'drop', message: toMessageRef(request) });
  return copy;
}

/** Returns remarks on how the cluster has settled in a line. `before` is a copy of the driver from before the line. */
export function* reportSettling(before: ScriptDriver, driver: ScriptDriver): Job<Remark[]> {
  const remarks = listLeaders(driver).flatMap((leader) => describeLeader(driver, leader));

  const freeRuns = yield* observeElections(copyWithoutVoteRequests(driver));
  remarks.push(...describeLeaderless(driver, freeRuns));

  const isStable = freeRuns.every(({ observer }) => observer.disruptors.size + observer.deposed.size === 0);
  if (isStable) remarks.push(...(yield* compareWithFreeRuns(before, driver)));
  else if (!remarks.some(({ key }) => key === 'disrupts')) remarks.push({ key: 'unsettled' });
  return remarks;
}

/** Compares commands too, because with two leaders in a term, equal terms do not mean equal entries. */
function hasAllEntries(driver: ScriptDriver, server: ServerId, wanted: Log): boolean {
  const { log } = driver.state(server);
  for (let index = Math.max(1, wanted.baseIndex); index <= wanted.lastIndex; index++) {
    const entry = driver.entries.findAt(wanted, index);
    if (entry !== null && !driver.entries.isIn(log, entry)) return false;
  }
  return log.lastIndex >= wanted.lastIndex;
}

function isNewLeader(driver: ScriptDriver, server: ServerId): boolean {
  return driver.remarks.some((remark) => remark.key === 'wins' && remark.server === server);
}

/** Says who has the leader's log, how far it has committed, and what keeps it from committing more. */
function describeLeader(driver: ScriptDriver, leader: Leader): Remark[] {
  const { id: server, log, commitIndex, currentTerm } = leader;
  const followers = listFollowers(driver, leader);
  const listeners = listListeners(driver, leader);
  const receivers = [...followers, ...listeners].sort((a, b) => a - b);
  const upToDate = receivers.filter((other) => hasAllEntries(driver, other, log));
  const behind = [...listReachableFollowers(driver, leader), ...listeners].filter((other) => !upToDate.includes(other));

  const remarks: Remark[] = [];
  if (!isNewLeader(driver, server)) remarks.push({ key: 'staysLeader', server, value: currentTerm });
  if (upToDate.length > 0 && log.lastIndex > 0) remarks.push({ key: 'haveLog', server, others: upToDate });
  if (behind.length > 0)
    remarks.push({ key: 'stayBehind', server, others: behind }, ...explainLostEntries(driver, leader, behind));

  if (commitIndex > 0) remarks.push({ key: 'committedUpTo', server, value: commitIndex });
  if (listeners.length > 0) remarks.push({ key: 'replyIsCut', server, others: listeners });
  if (!isQuorum(driver.configurationOf(leader), [server, ...followers])) remarks.push({ key: 'lacksQuorum', server });
  else if (commitIndex < log.lastIndex && log.lastTerm < currentTerm) remarks.push({ key: 'needsOwnEntry', server });
  return remarks;
}

type LeaderlessReason =
  'disrupts' | 'withoutMajority' | 'withoutRetry' | 'withoutVotes' | 'withoutReason' | 'withoutVote';

/**
 * Explains why the remaining servers have no leader, grouped by reason. It also records in the driver whose elections
 * were skipped, for `reportSkippedElections`.
 */
function describeLeaderless(driver: ScriptDriver, freeRuns: readonly FreeRun<ElectionObserver>[]): Remark[] {
  const timedOut = new Set(freeRuns.flatMap((run) => [...run.timedOut]));
  const candidates = new Set(freeRuns.flatMap(({ observer }) => [...observer.candidates]));
  const disruptors = new Set(freeRuns.flatMap(({ observer }) => [...observer.disruptors]));

  const findReason = (server: ServerId): LeaderlessReason => {
    const state = driver.state(server);
    const reachable = driver.listCountedPeers(state).filter((other) => driver.reaches(server, other));
    if (disruptors.has(server)) return 'disrupts';
    if (!hasKnownHandlers(driver.engine.spec)) return 'withoutReason';
    if (!timedOut.has(server)) return 'withoutVote';
    if (!isQuorum(driver.configurationOf(state), [server, ...reachable])) return 'withoutMajority';

    const ignoresTimeout = dryRunRaftStep(driver.view(), state, { type: 'ElectionTimerFired' }).server === state;
    return ignoresTimeout && driver.engine.spec.broken.length > 0 ? 'withoutRetry' : 'withoutVotes';
  };

  const withLeader = listServersWithLeader(driver);
  // A server that has not been added to the cluster yet is not expected to have a leader.
  const takesPart = (server: ServerId): boolean =>
    membersOf(driver.state(server).configuration).includes(server) || timedOut.has(server);
  const leaderless = driver.servers.filter(
    (server) => driver.isRunning(server) && !withLeader.includes(server) && takesPart(server),
  );
  if (leaderless.length + withLeader.length === 0) return [{ key: 'nobodyRuns' }];

  const remarks = [...Map.groupBy(leaderless, findReason)].map(([key, others]): Remark => ({ key, others }));

  const skipped = leaderless.filter((server) => candidates.has(server));
  const preCandidates = leaderless.filter(
    (server) => !skipped.includes(server) && freeRuns.some(({ run }) => isPreCandidate(run, server)),
  );
  if (skipped.length > 0) remarks.push({ key: 'skipsElections', others: skipped }, ...adviseTimeout(driver, skipped));
  if (preCandidates.length > 0) remarks.push({ key: 'keepsAskingPreVotes', others: preCandidates });

  for (const server of withLeader) driver.skippedCandidates.delete(server);
  for (const server of skipped) driver.skippedCandidates.add(server);
  return remarks;
}

/** Suggests a `times out` line for the first candidate for which that line would succeed. */
function adviseTimeout(driver: ScriptDriver, candidates: readonly ServerId[]): Remark[] {
  const canTimeOut = (server: ServerId): boolean =>
    playsAll(driver.copy(new TrialBudget()), [{ kind: 'campaign', server, term: null, stage: 'timeout' }]);
  const server = candidates.find(canTimeOut);
  return server === undefined ? [] : [{ key: 'howToTimeOut', server }];
}

function isPreCandidate(run: ClusterRun, server: ServerId): boolean {
  return getRaftState(run.host(server))?.role === 'pre-candidate';
}

function listLeaderIds(run: ClusterRun): ServerId[] {
  const leaders = listServerHosts(run).filter((host) => !host.paused && getRaftState(host)?.role === 'leader');
  return leaders.map(({ address }) => address);
}

/**
 * Lists the servers that end a free run with another log or term than the line gives them. The seed decides in which term
 * an election ends, and how far the term of a server without a leader rises, so those terms do not count.
 */
function listDivergentServers(driver: ScriptDriver, runs: readonly FreeRun<unknown>[]): ServerId[] {
  const hasElection = driver.remarks.some(({ key }) => key === 'wins');
  const endStates = runs.flatMap(({ run }) => listRaftStates(run.world()));
  const divergent = endStates.filter(({ id, log, currentTerm }) => {
    const settled = driver.state(id);
    const termDependsOnSeed = hasElection || driver.skippedCandidates.has(id);
    return log.lastIndex !== settled.log.lastIndex || (!termDependsOnSeed && currentTerm !== settled.currentTerm);
  });
  return driver.servers.filter((server) => divergent.some(({ id }) => id === server));
}

/**
 * Whether a free run elects more leaders than the line does. If so, the list of possible winners is incomplete, because
 * a server can catch up under one leader and then win the next election.
 */
function hasFurtherElections(driver: ScriptDriver, runs: readonly FreeRun<ElectionObserver>[]): boolean {
  const played = driver.remarks.filter(({ key }) => key === 'wins').length;
  return runs.some(({ observer }) => observer.electionsWon > played);
}

/**
 * Compares the settled state with free runs from before the line. If those end with different leaders, logs or terms,
 * says so, and names the vote requests or the timeout that the line has skipped.
 */
function* compareWithFreeRuns(before: ScriptDriver, driver: ScriptDriver): Job<Remark[]> {
  const runs = yield* observeElections(before);
  const leaders = listLeaderIds(driver.run);
  const incumbents = leaders.filter((server) => !isNewLeader(driver, server));
  const otherPossibleWinners = driver.remarks.flatMap((remark) =>
    remark.key === 'couldHaveWon' ? (remark.others ?? []) : [],
  );

  const deposed = incumbents.find((server) => runs.some(({ observer }) => observer.deposed.has(server)));
  const winners = driver.servers.filter((server) => runs.some(({ run }) => listLeaderIds(run).includes(server)));
  const unexpectedWinners = winners.filter(
    (server) => !leaders.includes(server) && !otherPossibleWinners.includes(server),
  );
  const areLeadersConfirmed = leaders.every((server) => winners.includes(server));
  const hasSameLeaders = deposed === undefined && unexpectedWinners.length === 0 && areLeadersConfirmed;

  const requests = before.listDeliverable().filter(({ message }) => isVoteRequest(message));
  const requesters = before.servers.filter(
    (server) => !incumbents.includes(server) && requests.some(({ from }) => from === server),
  );
  const skipsRequests: Remark = { key: 'skipsRequests', others: requesters };

  if (hasSameLeaders) {
    if (otherPossibleWinners.length > 0) return hasFurtherElections(driver, runs) ? [{ key: 'wouldChangeAgain' }] : [];

    const divergent = listDivergentServers(driver, runs);
    if (divergent.length === 0) return [];
    return [requesters.length > 0 ? skipsRequests : { key: 'wouldDiffer', others: divergent }];
  }

  const outcome: Remark =
    deposed === undefined ? { key: 'wouldLead', others: winners } : { key: 'wouldBeDeposed', server: deposed };
  if (requesters.length > 0) return [skipsRequests, outcome];

  const [firstToTimeOut] = runs.find(({ observer }) => observer.deposed.has(deposed ?? 0))?.timedOut ?? [];
  return firstToTimeOut === undefined ? [outcome] : [{ key: 'skipsTimeout', server: firstToTimeOut }, outcome];
}

/**
 * After a line that reconnects servers, says which of them would depose a leader if `time passes` had played their
 * elections. A copy of the run plays them.
 */
export function* reportSkippedElections(before: ScriptDriver, driver: ScriptDriver): Job<Remark[]> {
  const remarks: Remark[] = [];

  for (const leader of listLeaders(driver)) {
    const returning = [...driver.skippedCandidates].filter((server) => driver.reaches(leader.id, server));
    for (const server of returning) driver.skippedCandidates.delete(server);

    const others: ServerId[] = [];
    for (const server of returning) if (yield* wouldDepose(driver, server, leader)) others.push(server);
    const [server] = others;
    if (server === undefined) continue;

    remarks.push({ key: 'wouldDisrupt', server: leader.id, others });
    const campaign = { kind: 'campaign', server, term: leader.currentTerm + 1, stage: 'candidate' } as const;
    if (playsAll(before.copy(), [campaign])) remarks.push({ key: 'howToDisrupt', server, value: campaign.term });
  }
  return remarks;
}

/** Whether the leader is deposed in every free run, once the server has timed out often enough to have a newer term. */
function* wouldDepose(driver: ScriptDriver, server: ServerId, leader: Leader): Job<boolean> {
  const { role, configuration } = driver.state(server);
  if (role === 'leader' || !isVoter(configuration, server) || isInNewerTerm(driver, server, leader)) return false;

  const trial = driver.copy();
  for (let term = trial.state(server).currentTerm; term <= leader.currentTerm; term++) {
    trial.fireTimer(server, ELECTION_TIMER);
    trial.dropLeftovers();
  }
  const runs = yield* observeElections(copyWithoutVoteRequests(trial));
  return runs.every(({ observer }) => observer.deposed.has(leader.id));
}
