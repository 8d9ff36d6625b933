import { assert } from '#base/assert.ts';
import type { ServerProgram } from '#engine/cluster/types.ts';
import type * as Interpreter from '#languages/code/model/index.ts';
import type { Scenario } from './types.ts';

/** Most runs have no edited code, so the interpreter is loaded when a scenario first needs it. */
let interpreter: typeof Interpreter | undefined;

let loadCodeNotes: (() => Promise<unknown>) | undefined;

/** Sets what else must load before a run under edited code is shown. This layer knows neither stories nor texts. */
export function setCodeNotesLoader(load: () => Promise<unknown>): void {
  loadCodeNotes = load;
}

export async function loadInterpreter(): Promise<void> {
  [interpreter] = await Promise.all([interpreter ?? import('#languages/code/model/index.ts'), loadCodeNotes?.()]);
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
