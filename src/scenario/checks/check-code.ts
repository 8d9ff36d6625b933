import { fail } from '#base/result.ts';
import { interpreterPort } from '../code.ts';
import { scheduledActionsFromJson } from '../json/action-json.ts';
import type { ScenarioWithWarnings } from '../parse.ts';
import { MAX_PROBLEMS, type ScenarioProblem } from '../problem.ts';
import { loadProtocol } from '../protocols.ts';
import { scenarioToSpec } from '../spec.ts';
import type { Scenario } from '../types.ts';
import type { ParsedScenario } from '../validate.ts';

/** `parseScenario` checks only the size of `code`. The checks here need the interpreter. */

/** Loads what a scenario needs in order to run, and checks its code. */
export async function prepareScenario(parsed: ParsedScenario): Promise<ParsedScenario> {
  if (!parsed.ok) return parsed;

  await loadProtocol(parsed.value);
  return checkCode(parsed);
}

/** Checks that a scenario's code compiles and fits the scenario. If there is any, the interpreter must be loaded. */
export function checkCode(parsed: ParsedScenario): ParsedScenario {
  if (!parsed.ok || parsed.value.code === undefined) return parsed;

  const compiled = interpreterPort.get().compileProgram(parsed.value.code, parsed.value.raft ?? {});
  const problems = compiled.ok ? listConflicts(parsed.value) : compiled.error.map(toScenarioProblem);
  return problems.length === 0 ? parsed : fail(problems.slice(0, MAX_PROBLEMS));
}

export function listCodeWarnings({ code, raft = {} }: Scenario): Omit<ScenarioWithWarnings, 'scenario'> {
  if (code === undefined) return { warnings: [], notes: [] };

  const { compileProgram, splitWarnings } = interpreterPort.get();
  const compiled = compileProgram(code, raft);
  const { warnings, notes } = splitWarnings(compiled.ok ? compiled.warnings : []);
  return { warnings: warnings.map(toScenarioProblem), notes: notes.map(toScenarioProblem) };
}

/**
 * Converts a problem in the code to one of the scenario. The position goes into the message, because it is one in the
 * program and not in the scenario's file.
 */
function toScenarioProblem({ line, column, message }: Omit<ScenarioProblem, 'path'>): ScenarioProblem {
  return { path: 'code', message: `line ${line}, column ${column}: ${message}` };
}

/** Lists what a scenario uses although its code alone decides. */
function listConflicts(scenario: Scenario): ScenarioProblem[] {
  const { nameActionGap, nameGaps } = interpreterPort.get();
  const problems: ScenarioProblem[] = [];
  const refuse = (path: string, what: string): void => {
    problems.push({ path, message: `edited code has no lines for ${what}; remove that, or the code` });
  };

  const spec = scenarioToSpec({ ...scenario, actions: [] });
  const gaps = nameGaps(spec);
  if (gaps.length > 0) refuse('code', gaps.join(', '));
  else if ((scenario.broken ?? []).length > 0)
    problems.push({
      path: 'broken',
      message: 'edited code decides alone; write the broken rule into the code instead',
    });

  for (const [index, json] of (scenario.actions ?? []).entries()) {
    const [gap] = scheduledActionsFromJson(json).flatMap(({ action }) => nameActionGap(action, spec.code) ?? []);
    if (gap !== undefined) refuse(`actions[${index}]`, gap);
  }
  return problems;
}
