import type { Instruction } from '#analysis/questions/instructions.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { ClusterAction, ClusterEnvelope } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import type { ScriptDriver } from '#languages/driver/model/driver.ts';
import { formatEntry } from '#languages/driver/model/entries.ts';
import { InstructionError } from '#languages/driver/model/instruction-error.ts';
import { playAction } from '#languages/driver/model/procedures/actions.ts';
import { listDefaultRecipients } from '#languages/driver/model/procedures/replication.ts';
import type { Remark } from '#languages/driver/model/remarks.ts';
import { type DriverStart, startDriver } from '#languages/driver/model/start.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { SteeringGoal } from '#timeline/steering-goal.ts';

/** A command goes to a follower, is redirected, and reaches the leader. */
const MAX_CLIENT_HOPS = 3;

/** Returns the actions that reach the goal from this moment, or the reasons why Raft refuses it. */
export function planSteering(
  start: DriverStart,
  goal: SteeringGoal,
): Result<readonly ClusterAction[], readonly Remark[]> {
  const driver = startSteering(start);

  try {
    deliverClientMessages(driver);
    const appends = explainAppends(driver, start);
    const refusal = playAction(driver, toInstruction(goal));
    if (refusal !== null) return fail([...appends, ...refusal]);

    for (const server of driver.servers) driver.unfreeze(server);
    return ok(driver.actions);
  } catch (error) {
    if (error instanceof InstructionError) return fail([{ key: 'notDone' }]);
    throw error;
  }
}

/** The followers of a copy that has no entry to bring them. */
export interface MatchingLogs {
  readonly followers: readonly ServerId[];
  /** Whether the exchange would tell neither side anything: no matchIndex, commit index or leader. */
  readonly isSettled: boolean;
}

/** Returns null unless the goal, which must have a plan, is a copy whose receivers all have the leader's log. */
export function findMatchingLogs(start: DriverStart, { kind, server, to }: SteeringGoal): MatchingLogs | null {
  if (kind !== 'replicate') return null;
  const driver = startSteering(start);
  deliverClientMessages(driver);

  const { log, matchIndex, commitIndex, currentTerm } = driver.requireLeader(server);
  const followers = to === undefined ? listDefaultRecipients(driver, server) : [to];
  const states = followers.map((follower) => driver.state(follower));
  if (states.some((state) => state.log.lastIndex !== log.lastIndex || state.log.lastTerm !== log.lastTerm)) return null;

  const isSettled = states.every(
    (state) =>
      state.leaderId === server &&
      state.currentTerm === currentTerm &&
      state.commitIndex === commitIndex &&
      matchIndex[state.id] === log.lastIndex,
  );
  return { followers, isSettled };
}

function startSteering(start: DriverStart): ScriptDriver {
  const driver = startDriver(start);
  // The driver drops the messages in flight, except delayed ones. Those that the user holds must stay held.
  if (!start.spec.holdMessages) driver.delayed.push(...start.world.held);
  return driver;
}

function toInstruction({ kind, server, to }: SteeringGoal): Instruction<'elect' | 'replicate'> {
  if (kind === 'elect') return { kind, server, others: [], term: null };
  return { kind, server, others: to === undefined ? [] : [to], entries: [], fate: null };
}

/** A refusal may be about an entry that is not in the picture yet, because its command is still on its way. */
function explainAppends(driver: ScriptDriver, { world }: DriverStart): Remark[] {
  return listRaftStates(world).flatMap(({ id, log }): Remark[] => {
    const { log: grown } = driver.state(id);
    const entry = grown.lastIndex > log.lastIndex ? driver.entries.findAt(grown, grown.lastIndex) : null;
    return entry === null ? [] : [{ key: 'appendsFirst', server: id, value: formatEntry(entry) }];
  });
}

function deliverClientMessages(driver: ScriptDriver): void {
  const isPending = ({ from, to, doomed }: ClusterEnvelope): boolean => (isClient(from) || isClient(to)) && !doomed;

  for (let hop = 0; hop < MAX_CLIENT_HOPS; hop++) {
    for (const envelope of driver.listDeliverable().filter(isPending)) driver.deliver(envelope);
  }
}
