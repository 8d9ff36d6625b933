import { EDITED_CODE_SCRIPTS } from 'virtual:demonstrations';
import type { Job } from '#base/job.ts';
import { compileDraft } from '#languages/script/model/compile.ts';
import { compileIfValid } from '#languages/script/model/transcription/transcribe.ts';
import { formatRuleLines, listNonDefaultSwitches } from '#languages/script/model/writing/rule-lines.ts';
import { SYMPTOMS } from '#scenario/library/demonstrations.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import { listDemonstrationScripts, sortByLineCount } from '../stored-scripts.ts';
import { type CodeFinding, pickWorse } from './finding.ts';
import { findFailure } from './monitored-run.ts';
import type { Observations } from './observations.ts';
import type { StepAllowance } from './step-allowance.ts';
import type { CodeSubject } from './subject.ts';

/**
 * Plays the stored scripts with the code, and returns the worst finding. A refused line is no finding: a correct
 * program need not follow a script that was written for our Raft.
 */
export function* tryScripts(
  subject: CodeSubject,
  observations: Observations,
  allowance: StepAllowance,
): Job<CodeFinding | null> {
  const sources = [...listDemonstrationScripts(SYMPTOMS), ...EDITED_CODE_SCRIPTS];
  let worst: CodeFinding | null = null;

  for (const text of sortByLineCount(sources.map((source) => adaptScript(source, subject)))) {
    worst = pickWorse(worst, yield* allowance.run(tryScript(text, subject.code, observations)));
    if (worst?.kind === 'unsafe') break;
  }
  return worst;
}

/** Keeps a script's servers and steps, under the subject's switches. Its sentences and questions are about another bug. */
function adaptScript(source: string, { raft }: CodeSubject): string {
  const lines = source.split('\n').filter((line) => !/^(?:#|(?:say|with|break):|$)|\?$/.test(line));
  return [...formatRuleLines(raft, listNonDefaultSwitches(raft), [], {}).with, ...lines].join('\n');
}

/** Plays a script under the code. Returns its violation or crash, with the script truncated after the failing line. */
export function* tryScript(text: string, code: string, observations?: Observations): Job<CodeFinding | null> {
  const { script } = yield* compileDraft(text, code);
  const failure = script && (yield* findFailure(script.scenario, script.world.step, Infinity, observations));
  const line = failure && findScriptLine(scenarioToSpec(failure.scenario), failure.step);
  if (line === null) return null;

  const shortened = yield* compileIfValid(text.split('\n').slice(0, line).join('\n'), code);
  return shortened && (yield* findFailure(shortened.scenario, shortened.world.step));
}
