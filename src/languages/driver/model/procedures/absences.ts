import { groupBy } from '#base/arrays.ts';
import { isQuorum, type ServerId } from '#raft/configuration.ts';
import { type Leader, peersOf } from '#raft/server.ts';
import type { ScriptDriver } from '../driver.ts';
import type { Remark } from '../remarks.ts';

/** Why a leader gets no answer from some of its followers. */

/** A newer term comes first, because restoring a connection would not help then. */
export function explainAbsences(driver: ScriptDriver, leader: Leader, followers: readonly ServerId[]): Remark[] {
  const getTerm = (server: ServerId): number => driver.state(server).currentTerm;
  const newer = followers.filter((server) => driver.isRunning(server) && getTerm(server) > leader.currentTerm);
  const remarks = groupBy(newer, getTerm).map(
    (others): Remark => ({ key: 'inNewerTerm', server: leader.id, others, value: getTerm(others[0]) }),
  );
  return [...remarks, ...driver.explainUnreachable(leader.id, ...followers)];
}

export function explainAbsentVoters(
  driver: ScriptDriver,
  leader: Leader,
  isAwaited: (voter: ServerId) => boolean = () => true,
): Remark[] {
  return explainAbsences(driver, leader, driver.listCountedPeers(leader).filter(isAwaited));
}

/** These voters get the snapshot in place of a heartbeat, and only a line that copies entries delivers that. */
export function explainPendingSnapshots(driver: ScriptDriver, leader: Leader): Remark[] {
  const isBehind = (voter: ServerId): boolean => (leader.nextIndex[voter] ?? 1) <= leader.log.baseIndex;
  const others = peersOf(leader).filter(
    (voter) => isBehind(voter) && explainAbsences(driver, leader, [voter]).length === 0,
  );
  return others.length > 0 ? [{ key: 'needsSnapshot', server: leader.id, others }] : [];
}

/** Names the absent voters only if the others are no majority. */
export function explainMissingQuorum(
  driver: ScriptDriver,
  leader: Leader,
  isAwaited: (voter: ServerId) => boolean = () => true,
): Remark[] {
  const isAvailable = (voter: ServerId): boolean =>
    !isAwaited(voter) || explainAbsences(driver, leader, [voter]).length === 0;
  const available = [leader.id, ...driver.listCountedPeers(leader).filter(isAvailable)];
  return isQuorum(driver.configurationOf(leader), available) ? [] : explainAbsentVoters(driver, leader, isAwaited);
}
