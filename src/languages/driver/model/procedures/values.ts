import type { InstructionArguments } from '#analysis/questions/instructions.ts';
import { groupBy } from '#base/arrays.ts';
import type { Value } from '#raft/command.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { ScriptDriver } from '../driver.ts';
import { InstructionError } from '../instruction-error.ts';
import type { Remark } from '../remarks.ts';

/** The question for a key's value in the servers' state machines. */

export function answerValue(driver: ScriptDriver, question: InstructionArguments['showValue']): void {
  const key = driver.entries.spellKey(question.key);
  const readValue = (server: ServerId): Value | undefined => {
    const { state } = driver.run.host(server);
    return state.kind === 'server' ? state.machine.contents.get(key) : undefined;
  };

  const isKnown = driver.entries.hasKey(key) || driver.servers.some((server) => readValue(server) !== undefined);
  if (question.mustExist && !isKnown) throw new InstructionError({ key: 'unknownKey', found: key });

  const asked = question.servers.length > 0 ? question.servers : driver.servers;
  const running = asked.filter((server) => driver.serverAt(server) !== null);
  const values = groupBy(running, readValue).map((others): Remark => {
    const value = readValue(others[0]);
    return value === undefined
      ? { key: 'noValueOn', others, value: key }
      : { key: 'valueOn', others, value: `${key}=${value}` };
  });
  driver.remarks.push(...values);

  const behind = running.filter((server) => hasUnappliedWrite(driver, server, key));
  if (behind.length > 0) driver.remarks.push({ key: 'notAppliedYet', others: behind, value: key });
  for (const server of asked) if (!running.includes(server)) driver.remarks.push({ key: 'isDown', server });
}

function hasUnappliedWrite(driver: ScriptDriver, server: ServerId, key: string): boolean {
  const { log, lastApplied } = driver.state(server);
  const unapplied = log.toArray().slice(Math.max(0, lastApplied - log.baseIndex));
  return unapplied.some(({ command }) => {
    if (command.kind !== 'client') return false;
    const { operation } = command;
    return operation.kind !== 'get' && 'key' in operation && operation.key === key;
  });
}
