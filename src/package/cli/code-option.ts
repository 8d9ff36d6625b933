import { omit } from '#base/omit.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { checkCode } from '#scenario/checks/check-code.ts';
import { interpreterPort } from '#scenario/code.ts';
import { decodeFileText } from '#scenario/json/json-text.ts';
import { parseScenario } from '#scenario/parse.ts';
import type { ScenarioProblem } from '#scenario/problem.ts';
import type { Scenario } from '#scenario/types.ts';
import type { CliIo } from './io.ts';
import type { LoadedArgument } from './link-argument.ts';
import { readScriptOnce } from './read-script.ts';
import { findScriptLimit } from './script.ts';
import { describeReadError, formatScenarioProblems } from './source.ts';

export const CODE_OPTION_HELP = `--code FILE      lets the servers run this edited copy of Raft's code`;

/** Returns the loaded FILE with the program in the file `path` as its code. The error is a list of lines to print. */
export async function applyCodeOption(
  loaded: LoadedArgument,
  path: string,
  io: CliIo,
): Promise<Result<LoadedArgument, readonly string[]>> {
  let code: string;
  try {
    code = decodeFileText(io.read(path)).text.replace(/\r\n?/g, '\n');
  } catch (error) {
    return fail([`--code ${path}: ${describeReadError(error)}`]);
  }

  const locate = (problems: readonly Omit<ScenarioProblem, 'path'>[]): string[] =>
    formatScenarioProblems(
      path,
      problems.map((problem) => ({ ...problem, path: '' })),
    );

  const { compileProgram, splitWarnings } = await interpreterPort.load();
  const compiled = compileProgram(code, loaded.scenario.raft ?? {});
  const ofCode = splitWarnings(compiled.warnings);
  const codeWarnings = locate(ofCode.warnings);
  const codeNotes = locate(ofCode.notes);
  if (!compiled.ok) {
    const remarks = [...codeWarnings.map((line) => `warning: ${line}`), ...codeNotes.map((line) => `note: ${line}`)];
    return fail([...locate(compiled.error), ...remarks]);
  }

  const changed = withCode(loaded.scenario, code);
  if (!changed.ok) return fail(formatScenarioProblems(`with --code ${path}`, changed.error));

  const { broken = [], code: ownCode } = loaded.scenario;
  const notes = [...loaded.notes, ...codeNotes];
  if (ownCode !== undefined) notes.push("--code replaces the scenario's own code");
  if (broken.length > 0) notes.push(`--code replaces the scenario's broken rules: ${broken.join(', ')}`);

  const warnings = [...loaded.warnings, ...codeWarnings];
  return ok({ ...loaded, scenario: changed.value, notes, warnings });
}

/** A script is played again, since its actions name the messages of one run. Stops are dropped for the same reason. */
function withCode(scenario: Scenario, code: string): Result<Scenario, readonly ScenarioProblem[]> {
  const checked = checkCode(parseScenario({ ...omit(scenario, 'beats'), broken: [], code }));
  if (!checked.ok || scenario.script === undefined || findScriptLimit(scenario, null) === null) return checked;

  const read = readScriptOnce(scenario.script.text, code);
  return read.ok ? ok(read.value.scenario) : read;
}
