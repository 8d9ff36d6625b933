import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ServerMember } from '#engine/cluster/types.ts';
import type { Value } from '#languages/code/model/language/values.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import type { Memory } from '#languages/code/model/runtime/server-turn.ts';
import { scenarioToSpec } from '#scenario/spec.ts';

const SPEC = scenarioToSpec({ raftlight: 1, servers: 3 });

interface Problem {
  readonly kind: string;
  readonly line: number;
  readonly message: string;
}

type Outcome = { readonly value: Value } | { readonly problems: readonly Problem[]; readonly isCrash: boolean };

/** Runs a program's `start()` on S1, and returns its variable `x`. */
export function runStart(text: string): Outcome {
  const compiled = compileProgram(text, {});
  if (!compiled.ok) return { problems: compiled.error, isCrash: false };

  const started = openClusterRun({ ...SPEC, code: compiled.value }, null, true);
  for (const { fact } of started.events) {
    if (fact.type === 'CodeFailed') return { problems: [{ ...fact.failure, line: fact.line }], isCrash: true };
  }
  return { value: ((started.host(1).state as ServerMember).program as Memory).variables.get('x') ?? null };
}
