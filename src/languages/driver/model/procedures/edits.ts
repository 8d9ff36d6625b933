import type { InstructionArguments, ScriptEdit } from '#analysis/questions/instructions.ts';
import type { ServerEdit } from '#engine/cluster/edit.ts';
import type { Server } from '#raft/server.ts';
import type { ScriptDriver } from '../driver.ts';
import { InstructionError } from '../instruction-error.ts';
import { giveOrder } from './commands.ts';

/** An entry keeps the part that the line leaves out. A new one gets the server's term. */
function completeEdit({ log, currentTerm }: Server, edit: ScriptEdit): ServerEdit {
  if (edit.field !== 'entry') return edit;

  const { index } = edit;
  const present = log.entryAt(index);
  const command = edit.command ?? present?.command;
  if (command === undefined) throw new InstructionError({ key: 'noSuchEntry', found: index });
  return { field: 'log', index, value: { term: edit.term ?? present?.term ?? Math.max(1, currentTerm), command } };
}

export function setValue(driver: ScriptDriver, { server, edit: written }: InstructionArguments['set']): void {
  const edit = completeEdit(driver.state(server), written);
  giveOrder(driver, server, { type: 'Edit', edit });

  if (edit.field === 'log' && edit.value !== null) {
    const { log } = driver.state(server);
    driver.entries.addIfNew(log, edit.index);
    driver.entries.lastMentioned = driver.entries.findAt(log, edit.index);
  }
  driver.remarks.push({ key: 'setByHand' });
}

/** The value itself may be gone again, because Raft reacts at once, for example to a lower `lastApplied`. */
export function isValueSet({ events }: ScriptDriver, { server }: InstructionArguments['set']): boolean {
  return events.some((event) => event.server === server && event.fact.type === 'EditedByHand');
}
