import { assert } from '#base/assert.ts';
import type * as Interpreter from '#code/index.ts';
import type { ServerProgram } from '#engine/cluster/types.ts';
import type { Scenario } from './types.ts';

/** Most runs have no edited code, so the interpreter is loaded when a scenario first needs it. */
let interpreter: typeof Interpreter | undefined;

export async function loadInterpreter(): Promise<void> {
  interpreter ??= await import('#code/index.ts');
}

export function getInterpreter(): typeof Interpreter {
  assert(interpreter !== undefined, 'the interpreter must be loaded before edited code is used');
  return interpreter;
}

/** Compiles the scenario's code, which must be valid. Returns an empty object if there is none. */
export function toServerProgram({ code, raft = {} }: Pick<Scenario, 'code' | 'raft'>): {
  readonly code?: ServerProgram;
} {
  if (code === undefined) return {};

  const compiled = getInterpreter().compileProgram(code, raft);
  assert(compiled.ok, 'edited code must be checked before it is run');
  return { code: compiled.value };
}
