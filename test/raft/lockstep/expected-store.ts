import type { CommandResult } from '#engine/cluster/sessions.ts';
import type { Operation, Value } from '#raft/command.ts';

/** Runs an operation on a key-value store. It is separate from the engine's state machine, which it checks. */
export function execute(store: Map<string, Value>, operation: Operation): CommandResult {
  if (operation.kind === 'run') return { ok: true, value: null };

  const current = store.get(operation.key) ?? null;
  const write = (value: Value): CommandResult => {
    store.set(operation.key, value);
    return { ok: true, value };
  };

  switch (operation.kind) {
    case 'get':
      return { ok: true, value: current };
    case 'set':
      return write(operation.value);
    case 'add':
      return typeof current === 'string'
        ? { ok: false, error: 'notANumber' }
        : write((current ?? 0) + operation.amount);
    case 'cas':
      return current === operation.expected ? write(operation.value) : { ok: false, error: 'compareFailed' };
    case 'delete':
      store.delete(operation.key);
      return { ok: true, value: current };
  }
}
