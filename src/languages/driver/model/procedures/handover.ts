import type { InstructionArguments } from '#analysis/questions/instructions.ts';
import { findFault, withholds } from '#analysis/questions/message-fates.ts';
import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import type { ScriptDriver } from '../driver.ts';
import { InstructionError } from '../instruction-error.ts';
import { Refusal } from '../remarks.ts';
import { giveOrder } from './commands.ts';
import { finishElection } from './elections.ts';
import { transferOrRefuse } from './replication.ts';

/** A leadership transfer: the leader brings its successor up to date, and tells it to start an election. */
export function handOver(
  driver: ScriptDriver,
  { server, other: successor, fate }: InstructionArguments['handOver'],
): void {
  if (successor === server) throw new InstructionError({ key: 'itself' });
  const { log, configuration } = driver.requireLeader(server);
  if (!configuration.voters.includes(successor)) throw new Refusal({ key: 'notVoter', server: successor });
  if (!driver.reaches(server, successor)) throw new Refusal(...driver.explainUnreachable(server, successor));

  const findTimeoutNow = (): ClusterEnvelope | undefined =>
    driver.listDeliverable().find(({ to, message }) => to === successor && message.type === 'TimeoutNowRequest');
  giveOrder(driver, server, { type: 'TransferLeadership', to: successor });
  if (findTimeoutNow() === undefined)
    transferOrRefuse(driver, { server, others: [successor], fate: null }, log.lastIndex, []);

  const timeoutNow = findTimeoutNow();
  if (timeoutNow === undefined) throw new Refusal({ key: 'notCopied', server, others: [successor] });
  if (!driver.transmit(timeoutNow, findFault(fate, 'request'))) return;
  driver.deliver(timeoutNow);

  const event = driver.events.find(({ fact }) => fact.type === 'TimeoutNowIgnored');
  if (event !== undefined) throw new Refusal({ key: 'event', event });
  finishElection(driver, successor);
  driver.remarks.push({ key: 'isLeader', server: successor, value: driver.state(successor).currentTerm });
  if (driver.state(server).role === 'leader') throw new Refusal({ key: 'unawareOfSuccessor', server });
}

export function isHandedOver(driver: ScriptDriver, { server, other, fate }: InstructionArguments['handOver']): boolean {
  if (withholds(fate, 'request')) return driver.intercepted.some(({ to }) => to === other);
  return driver.state(other).role === 'leader' && driver.state(server).role !== 'leader';
}
