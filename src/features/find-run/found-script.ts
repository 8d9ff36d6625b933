import type { Job } from '#base/job.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import { writeCounterexample } from './model/counterexample-script.ts';
import { affectsLivenessOnly } from './model/methods.ts';
import { type PlayedCounterexample, playCounterexample } from './model/played-counterexample.ts';
import type { FoundScenario, SearchTask } from './state/task.ts';

/** Whether a search looks for a violated safety rule. No script shows a stall, a property or a minimised run. */
export function seeksViolation({ aim, breaking }: SearchTask): boolean {
  return (aim.kind === 'anyRule' || aim.kind === 'rule') && !affectsLivenessOnly(breaking);
}

/** Whether a search starts at the end of a script. */
export function continuesScript({ scenario, step }: SearchTask): boolean {
  return findScriptEnd(scenarioToSpec(scenario)) === step;
}

/** Writes a found run as a script. A search from the end of a script keeps its lines. Null if no script reproduces it. */
export function* writeFoundScript(task: SearchTask, found: FoundScenario): Job<PlayedCounterexample | null> {
  if (!seeksViolation(task)) return null;

  const { aim } = task;
  const written = yield* writeCounterexample({
    scenario: found.scenario,
    step: found.step,
    invariant: aim.kind === 'rule' ? aim.rule : undefined,
    continuesScript: continuesScript(task),
  });
  return written && (yield* playCounterexample(written));
}
