import { HEARTBEAT_TIMER } from '#engine/cluster/types.ts';
import { isQuorum, type ServerId } from '#raft/configuration.ts';
import { followersOf, type Leader } from '#raft/server.ts';
import type { ScriptDriver } from '../driver.ts';
import { Refusal } from '../remarks.ts';
import { elect } from './elections.ts';
import { runTransfer } from './replication.ts';

/** `time passes`: the cluster settles by fixed rules, so the result does not depend on random timeouts. */

/** Each round deposes a leader, elects one, or completes a phase of a configuration change. */
const MAX_ROUNDS = 20;

export function listLeaders(driver: ScriptDriver): Leader[] {
  const running = driver.servers.filter((server) => driver.isRunning(server)).map((server) => driver.state(server));
  return running.filter((state) => state.role === 'leader').sort((a, b) => b.currentTerm - a.currentTerm);
}

export function listReachableFollowers(driver: ScriptDriver, leader: Leader): ServerId[] {
  return followersOf(leader).filter((other) => driver.reaches(leader.id, other));
}

export function isInNewerTerm(driver: ScriptDriver, server: ServerId, leader: Leader): boolean {
  return driver.state(server).currentTerm > leader.currentTerm;
}

/** Lists the followers that accept a leader's heartbeats, but whose replies cannot get back. */
export function listListeners(driver: ScriptDriver, leader: Leader): ServerId[] {
  const isOneWay = (other: ServerId): boolean => driver.canSend(leader.id, other) && !driver.isOpen(other, leader.id);
  return followersOf(leader).filter((other) => isOneWay(other) && !isInNewerTerm(driver, other, leader));
}

function reachesNewerTerm(driver: ScriptDriver, leader: Leader): boolean {
  return listReachableFollowers(driver, leader).some((other) => isInNewerTerm(driver, other, leader));
}

function hasQuorum(driver: ScriptDriver, leader: Leader): boolean {
  return isQuorum(leader.configuration, [leader.id, ...listReachableFollowers(driver, leader)]);
}

/** Lists the leaders and the servers that get their heartbeats. All others will time out. */
function listLedServers(driver: ScriptDriver): ServerId[] {
  return listLeaders(driver).flatMap((leader) => [
    leader.id,
    ...listReachableFollowers(driver, leader),
    ...listListeners(driver, leader),
  ]);
}

/** Lists the groups of running servers that are connected, directly or through each other. */
function listGroups(driver: ScriptDriver): ServerId[][] {
  const left = new Set(driver.servers.filter((server) => driver.isRunning(server)));
  const groups: ServerId[][] = [];

  for (const first of left) {
    const group = new Set([first]);
    for (const server of group) {
      left.delete(server);
      for (const other of left) if (driver.reaches(server, other)) group.add(other);
    }
    groups.push([...group].sort((a, b) => a - b));
  }
  return groups;
}

function deposeStaleLeaders(driver: ScriptDriver): void {
  for (const { id: server } of listLeaders(driver)) {
    const leader = driver.state(server);
    if (leader.role !== 'leader' || !reachesNewerTerm(driver, leader)) continue;
    replicateLog(driver, server, false);
  }
}

/** With `waits`, the leader's next heartbeat is sent when it is due, and not at once. */
function replicateLog(driver: ScriptDriver, server: ServerId, waits: boolean): void {
  const leader = driver.state(server);
  if (leader.role !== 'leader') return;

  let followers = [...listReachableFollowers(driver, leader), ...listListeners(driver, leader)];
  // A stale leader learns of the newer term before it changes any log.
  const newer = followers.filter((other) => isInNewerTerm(driver, other, leader));
  if (newer.length > 0) followers = newer;

  if (waits) driver.perform({ do: 'takeTimer', server, timer: HEARTBEAT_TIMER });
  replicateTo(driver, leader, followers);
}

function replicateTo(driver: ScriptDriver, leader: Leader, followers: readonly ServerId[]): void {
  const server = leader.id;
  runTransfer(driver, { leader: server, upTo: leader.log.lastIndex, fate: null }, followers);
  driver.answerClients();
  driver.dropLeftovers();

  const { role, currentTerm } = driver.state(server);
  if (role === 'leader') return;

  const change = driver.events.findLast((event) => event.server === server && event.fact.type === 'RoleChanged')?.fact;
  const hasLostQuorum = change?.type === 'RoleChanged' && change.decision?.rule === 'checkQuorumRule';
  if (currentTerm > leader.currentTerm) driver.remarks.push({ key: 'deposed', server });
  else if (change !== undefined) driver.remarks.push({ key: hasLostQuorum ? 'losesQuorum' : 'leavesCluster', server });
  else if (driver.isRunning(server)) driver.remarks.push({ key: 'steppedDown', server });
}

/** Lets an election timeout pass, in which leaders send heartbeats. Basic Raft would not notice. */
function waitForElectionTimeout(driver: ScriptDriver): void {
  const { checkQuorum, preVote, stickiness, reads, leadershipTransfer, catchUpRounds } = driver.engine.spec.raft;
  if (!(checkQuorum || preVote || stickiness || reads === 'lease' || leadershipTransfer || catchUpRounds > 0)) return;

  const untilUs = driver.run.nowUs + driver.view().config(1).electionTimeoutUs;
  let isOver = false;
  while (!isOver && listLeaders(driver).length > 0) {
    isOver = driver.run.nowUs > untilUs;
    for (const { id } of listLeaders(driver)) replicateLog(driver, id, true);
  }
}

/** Whether a server that gets no heartbeats would win while the present leaders go on sending theirs. */
function canWin(driver: ScriptDriver, server: ServerId): boolean {
  const { preVote, stickiness } = driver.engine.spec.raft;
  const led = listLedServers(driver);
  if (led.includes(server)) return false;

  const state = driver.state(server);
  const isLoyal = (other: ServerId): boolean => (preVote || stickiness) && led.includes(other);
  const voters = driver.listCountedPeers(state).filter((other) => driver.reaches(server, other) && !isLoyal(other));
  if (!isQuorum(driver.configurationOf(state), [server, ...voters])) return false;

  try {
    elect(driver.fork(), { server, others: [], term: null });
    return true;
  } catch (error) {
    if (error instanceof Refusal) return false;
    throw error;
  }
}

function electLeaders(driver: ScriptDriver): void {
  for (const group of listGroups(driver)) {
    if (listLeaders(driver).some((leader) => group.includes(leader.id) && hasQuorum(driver, leader))) continue;
    const [server, ...others] = group.filter((member) => canWin(driver, member));
    if (server === undefined) continue;

    const { length } = driver.remarks;
    elect(driver, { server, others: [], term: null });
    driver.remarks.splice(length, Infinity, { key: 'wins', server, value: driver.state(server).currentTerm });
    if (others.length > 0) driver.remarks.push({ key: 'couldHaveWon', others });
    replicateLog(driver, server, false);
  }
}

/** A round that leaves this unchanged is the last. */
function getProgressKey(driver: ScriptDriver): string {
  const states = driver.servers.map((server) => driver.state(server));
  return states
    .map(({ role, currentTerm, log, commitIndex }) => [role, currentTerm, log.lastIndex, log.lastTerm, commitIndex])
    .join();
}

export function settle(driver: ScriptDriver): void {
  let before = '';
  for (let round = 0; round < MAX_ROUNDS && getProgressKey(driver) !== before; round++) {
    before = getProgressKey(driver);
    deposeStaleLeaders(driver);
    if (round === 0) waitForElectionTimeout(driver);
    electLeaders(driver);
    for (const { id } of listLeaders(driver)) replicateLog(driver, id, false);
  }

  // Under a broken rule, a leader may never learn of a follower's newer term. It then goes on with the others.
  for (const leader of listLeaders(driver)) {
    if (!reachesNewerTerm(driver, leader)) continue;
    const followers = listReachableFollowers(driver, leader).filter((other) => !isInNewerTerm(driver, other, leader));

    // The second round spreads the commit index.
    for (let round = 0; round < 2; round++) replicateTo(driver, leader, followers);
  }
}

export function isSettled(driver: ScriptDriver): boolean {
  const isHeard = (leader: Leader): boolean =>
    listReachableFollowers(driver, leader).every((other) => driver.state(other).currentTerm >= leader.currentTerm);
  return listLeaders(driver).every(isHeard);
}
