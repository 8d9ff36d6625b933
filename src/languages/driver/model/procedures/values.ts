import type { InstructionArguments } from '#analysis/questions/instructions.ts';
import { groupBy } from '#base/arrays.ts';
import { StateMachineDraft } from '#engine/cluster/machine.ts';
import { createSessionRules } from '#engine/cluster/sessions.ts';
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

  for (const outlook of ['notAppliedYet', 'willSkipWrite'] as const) {
    const others = running.filter((server) => judgeUnappliedWrites(driver, server, key) === outlook);
    if (others.length > 0) driver.remarks.push({ key: outlook, others, value: key });
  }
  for (const server of asked) if (!running.includes(server)) driver.remarks.push({ key: 'isDown', server });
}

/** Says whether a server's log has a write to the key that is still to run, or only ones that a session rules out. */
function judgeUnappliedWrites(
  driver: ScriptDriver,
  server: ServerId,
  key: string,
): 'notAppliedYet' | 'willSkipWrite' | null {
  const { state } = driver.run.host(server);
  if (state.kind !== 'server') return null;
  const { log, lastApplied } = state.raft;

  const skipped = new Set<number>();
  const draft = new StateMachineDraft(state.machine, createSessionRules(driver.engine.spec.raft), 0, (note) => {
    if (note.type === 'CopyFiltered' || note.type === 'CommandExpired') skipped.add(note.index);
  });

  const writes: number[] = [];
  for (let index = lastApplied + 1; index <= log.lastIndex; index++) {
    const command = log.entryAt(index)?.command;
    if (command === undefined) continue;
    draft.apply(index, command);

    const operation = command.kind === 'client' ? command.operation : null;
    if (operation !== null && operation.kind !== 'get' && 'key' in operation && operation.key === key)
      writes.push(index);
  }

  if (writes.length === 0) return null;
  return writes.every((index) => skipped.has(index)) ? 'willSkipWrite' : 'notAppliedYet';
}
