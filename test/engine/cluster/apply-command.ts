import { EMPTY_STATE_MACHINE, type StateMachine, StateMachineDraft } from '#engine/cluster/machine.ts';
import { type CommandResult, DEFAULT_SESSION_RULES, type SessionRules } from '#engine/cluster/sessions.ts';
import type { Command } from '#raft/command.ts';
import { deepFreeze } from '../../raft/support.ts';

export function applyCommand(
  machine: StateMachine,
  index: number,
  command: Command,
  rules: SessionRules = DEFAULT_SESSION_RULES,
): { machine: StateMachine; result: CommandResult } {
  const draft = new StateMachineDraft(machine, rules);
  const result = draft.apply(index, command);
  return { machine: draft.finish(), result };
}

/** Applies commands at indexes 1, 2, 3 and so on. Returns their results and the final state machine. */
export function applyCommands(commands: readonly Command[], rules?: SessionRules) {
  let machine = EMPTY_STATE_MACHINE;
  const results = commands.map((command, offset) => {
    const applied = applyCommand(deepFreeze(machine), offset + 1, command, rules);
    ({ machine } = applied);
    return applied.result.ok ? applied.result.value : applied.result.error;
  });
  return { machine, results };
}
