import type { Job } from '#base/job.ts';
import { isGuaranteeViolation } from '#languages/driver/model/guarantees.ts';
import { compileDraft } from '#languages/script/model/compile.ts';
import { replayScript } from '#languages/script/model/transcription/transcribe.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import { DEFAULT_SEARCH_SEED } from './parallel-search.ts';
import type { SearchTask } from './task.ts';

/** The search from the end of a script, or the line because of which there is none. */
export type ScriptSearchPlan =
  | { readonly kind: 'search'; readonly task: SearchTask }
  | { readonly kind: 'stops' | 'isBroken'; readonly line: number };

export function* planScriptSearch(text: string): Job<ScriptSearchPlan> {
  const { script, problems } = yield* compileDraft(text);
  const last = script?.lines.at(-1);
  if (last?.status === 'refused') return { kind: 'stops', line: last.line };
  if (script === null || problems.length > 0) return { kind: 'stops', line: problems[0]?.line ?? 1 };

  const { spec, violations } = yield* replayScript(script);
  const harm = violations.find(isGuaranteeViolation);
  if (harm !== undefined) return { kind: 'isBroken', line: findScriptLine(spec, harm.step) ?? 1 };

  const { scenario, world } = script;
  const task: SearchTask = {
    aim: { kind: 'anyRule' },
    scenario,
    step: world.step,
    breaking: null,
    seed: DEFAULT_SEARCH_SEED,
    endsAtHarm: true,
  };
  return { kind: 'search', task };
}
