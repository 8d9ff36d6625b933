import { groupBy } from '../../../base/arrays.ts';
import type { ServerId } from '../../../raft/configuration.ts';
import { type Leader, peersOf } from '../../../raft/server.ts';
import type { ScriptDriver } from '../driver.ts';
import type { Remark } from '../remarks.ts';

/** Why a leader gets no answer from some of its followers. */

/** A newer term is named in place of a crash or a cut, because repairing those would not help. */
export function explainAbsences(driver: ScriptDriver, leader: Leader, followers: readonly ServerId[]): Remark[] {
  const getTerm = (server: ServerId): number => driver.state(server).currentTerm;
  const newer = followers.filter((server) => getTerm(server) > leader.currentTerm);
  const remarks = groupBy(newer, getTerm).map(
    (others): Remark => ({ key: 'inNewerTerm', server: leader.id, others, value: getTerm(others[0]) }),
  );

  const rest = followers.filter((server) => !newer.includes(server));
  return [...remarks, ...driver.explainUnreachable(leader.id, ...rest)];
}

export function explainAbsentVoters(
  driver: ScriptDriver,
  leader: Leader,
  isAwaited: (voter: ServerId) => boolean = () => true,
): Remark[] {
  return explainAbsences(driver, leader, peersOf(leader).filter(isAwaited));
}

/** These voters get the snapshot in place of a heartbeat, and only a line that copies entries delivers that. */
export function explainPendingSnapshots(driver: ScriptDriver, leader: Leader): Remark[] {
  const isBehind = (voter: ServerId): boolean => (leader.nextIndex[voter] ?? 1) <= leader.log.baseIndex;
  const others = peersOf(leader).filter(
    (voter) => isBehind(voter) && explainAbsences(driver, leader, [voter]).length === 0,
  );
  return others.length > 0 ? [{ key: 'needsSnapshot', server: leader.id, others }] : [];
}
