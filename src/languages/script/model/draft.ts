import type { Job } from '#base/job.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import type { Scenario } from '#scenario/types.ts';
import { type CompiledDraft, compileDraft } from './compile.ts';
import { normalizeScriptText } from './source-lines.ts';

/** What an editor needs of a text that may have mistakes. */
export interface ScriptDraft extends CompiledDraft {
  /** The run up to the first mistake. It has the whole text attached, so that links and files keep it. */
  readonly scenario: Scenario;
  /** The lines that were probably meant, by the number of the mistyped line. */
  readonly corrections: ReadonlyMap<number, string>;
  /** The `servers:` line that the script lacks, by the number of each line that needs it. */
  readonly missingSetup: ReadonlyMap<number, string>;
}

export function* readDraft(written: string, code?: string): Job<ScriptDraft> {
  const { script, problems } = yield* compileDraft(written, code);

  const empty = emptyClusterScenario(3);
  const played = script?.scenario ?? (code === undefined ? empty : { ...empty, code });
  const text = normalizeScriptText(written).slice(0, LIMITS.scriptLength);
  const scenario = { ...played, script: { lines: [], losses: [], ...played.script, text } };

  const corrections = new Map<number, string>();
  const missingSetup = new Map<number, string>();
  for (const problem of problems) {
    if (problem.key === 'undeclaredServer') missingSetup.set(problem.line, `servers: ${problem.expected}`);

    const isTypo = problem.key === 'unknownWord' || problem.key === 'unknownServer';
    if (isTypo && 'nearest' in problem && typeof problem.nearest === 'string')
      corrections.set(problem.line, problem.nearest);
  }
  return { script, problems, scenario, corrections, missingSetup };
}
