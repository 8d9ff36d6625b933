import type { Instruction } from '#analysis/questions/instructions.ts';
import { findFault, getFate } from '#analysis/questions/message-fates.ts';
import { isClient } from '#engine/simulation/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { ScriptDriver } from '../driver.ts';
import { Refusal } from '../remarks.ts';

/** The postcondition of a modifier: each message that it is about has been sent, and has met that fate. */
export function requireFate(driver: ScriptDriver, instruction: Instruction): void {
  const fate = getFate(instruction);
  if (fate === null) return;

  if (findFault(fate, 'clientReply') !== null) {
    driver.answerClients();
    if (!driver.intercepted.some(({ to }) => isClient(to))) throw new Refusal({ key: 'noClientReply' });
    return;
  }

  const isReply = findFault(fate, 'reply') !== null;
  const affected = driver.intercepted.map(({ from, to }) => (isReply ? from : to));
  if (fate === 'replyLost') affected.push(...listCutRepliers(driver));
  if (affected.length > 0 && listRecipients(instruction).every((other) => affected.includes(other))) return;
  throw new Refusal({ key: isReply ? 'noSuchReply' : 'noSuchRequest' });
}

/** Lists the servers that have received a request during the instruction, and whose way back is cut. */
export function listCutRepliers(driver: ScriptDriver): ServerId[] {
  const requests = driver.events.flatMap(({ fact }) => (fact.type === 'MessageReceived' ? fact.envelope : []));
  const unanswered = requests.filter(
    ({ from, to, message }) => message.type.endsWith('Request') && !driver.isOpen(to, from),
  );
  return driver.servers.filter((server) => unanswered.some(({ to }) => to === server));
}

/** Lists the recipients of requests that an instruction names. */
function listRecipients(instruction: Instruction): readonly ServerId[] {
  if ('startsElection' in instruction) return [instruction.server];
  if (!('others' in instruction && 'server' in instruction)) return [];
  return instruction.others.filter((other) => other !== instruction.server);
}
