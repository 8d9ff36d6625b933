import {
  defineSmallProtocol,
  otherProcesses,
  type ProcessTurn,
  type ProtocolSetting,
  type SmallProtocol,
} from './process.ts';

type Replica = { readonly x: number; readonly commands: readonly string[] };

/**
 * Primary-backup replication. The primary ships either the commands, which every backup executes itself, or the
 * resulting state. The `random` command sets x to a random number, which each process samples independently.
 */
export function primaryBackupProtocol(setting: ProtocolSetting): SmallProtocol {
  const shipsState = (setting.numbers['shipsState'] ?? 0) > 0;
  const execute = (turn: ProcessTurn<Replica>, command: string): void => {
    const { x: before, commands } = turn.values;
    const x = evaluateCommand(command, before, () => setting.draw(turn.me, commands.length));
    turn.update({ x, commands: [...commands, command] });
    turn.note('executes', { command, x });
  };

  return defineSmallProtocol<Replica>({
    fresh: (address) => ({ x: setting.start(address), commands: [] }),
    OrderReceived: (turn, { order: { what: command } }) => {
      execute(turn, command);
      const { x } = turn.values;
      const others = otherProcesses(turn.me, setting);
      if (shipsState) turn.sendToAll(others, `x=${x}`, { x });
      else turn.sendToAll(others, command, { command });
    },
    Received: (turn, { message }) => {
      const { command, x } = message.values;
      if (typeof command === 'string') return execute(turn, command);
      turn.update({ x: x as number });
      turn.note('copies', { x: x as number });
    },
  });
}

function evaluateCommand(command: string, x: number, random: () => number): number {
  const [, verb = command, operand = '0'] = /^(add|times) (\d{1,6})$/.exec(command) ?? [];
  if (verb === 'add') return x + Number(operand);
  if (verb === 'times') return x * Number(operand);
  return command === 'random' ? random() : x;
}
