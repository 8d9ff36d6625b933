import { assert } from '#base/assert.ts';
import { createPort } from '#base/lazy-module.ts';
import type { Result } from '#base/result.ts';
import type { ClusterAction, ClusterSpec, ServerProgram } from '#engine/cluster/types.ts';
import type { ScenarioProblem } from './problem.ts';
import type { Scenario } from './types.ts';

type Switches = NonNullable<Scenario['raft']>;
type Problems = readonly (Omit<ScenarioProblem, 'path'> & { readonly kind: string })[];

/** What the core needs in order to run a scenario's `code`, and to put it into a link. */
export interface Interpreter {
  readonly compileProgram: (
    text: string,
    switches: Switches,
  ) => Result<ServerProgram, Problems> & { readonly warnings: Problems };
  /** Sets the notes apart, which `--strict` accepts. */
  readonly splitWarnings: <P extends Problems[number]>(
    all: readonly P[],
  ) => { readonly warnings: P[]; readonly notes: P[] };
  /** Names what a run uses although edited code has no lines for it. */
  readonly nameGaps: (spec: ClusterSpec) => readonly string[];
  /** Names what an action needs although this code has no lines for it. Null if the action can happen. */
  readonly nameActionGap: (action: ClusterAction, code: ServerProgram | undefined) => string | null;
  /** Lists the switches that differ although the code alone decides what they do. */
  readonly listFixedSwitchChanges: (
    before: Switches,
    after: Switches,
    code: ServerProgram | undefined,
  ) => readonly string[];
  /** Lists the lines in which a run's code differs from Raft's. */
  readonly listChangedLines: (spec: ClusterSpec) => readonly string[];
  readonly packCode: (text: string) => unknown;
  readonly unpackCode: (packed: unknown) => Result<string, 'newer' | 'foreign'>;
}

/** The interpreter of edited code. Most runs have none, so it loads when a scenario first needs it. */
export const interpreterPort = createPort<Interpreter>('interpreter');

/** Compiles the scenario's code, which must be valid. Returns an empty object if there is none. */
export function toServerProgram({ code, raft = {} }: Pick<Scenario, 'code' | 'raft'>): {
  readonly code?: ServerProgram;
} {
  if (code === undefined) return {};

  const compiled = interpreterPort.get().compileProgram(code, raft);
  assert(compiled.ok, 'edited code must be checked before it is run');
  return { code: compiled.value };
}
