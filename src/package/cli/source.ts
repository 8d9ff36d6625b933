import { fail, ok, type Result } from '../../base/result.ts';
import { loadLesson } from '../../run/scenario/lessons.ts';
import { parseScenarioFile } from '../../run/scenario/parse.ts';
import { formatScenarioProblem, type ScenarioProblem } from '../../run/scenario/problem.ts';
import { loadSceneScenario } from '../../run/scenario/scene.ts';
import type { Scenario } from '../../run/scenario/types.ts';
import type { CliIo } from './io.ts';
import type { Subcommand } from './subcommand.ts';

/**
 * Loads the scenario that FILE names: a path, `scene:<id>`, `scene:<id>/<variant>`, or a built-in one such as
 * `network:threeRegions`. The error is ready to print. Warnings are printed, or treated as errors if `strict`.
 */
export async function loadScenarioArgument(
  file: string,
  strict: boolean,
  io: CliIo,
  builtIn: NonNullable<Subcommand['scenarios']>,
): Promise<Result<Scenario, string>> {
  const scene = /^scene:([^/]*)(?:\/(.*))?$/.exec(file);
  if (scene !== null) {
    const opened = await loadSceneScenario(scene[1] ?? '', scene[2] ?? null);
    return opened.ok ? opened : fail(formatScenarioProblems(file, opened.error));
  }
  const [, kind = '', name = ''] = /^(\w+):(.*)$/.exec(file) ?? [];
  const named = Object.hasOwn(builtIn, kind) ? builtIn[kind] : undefined;
  if (named !== undefined) return findBuiltInScenario(name, named, kind);
  let bytes: Uint8Array;
  try {
    bytes = io.read(file);
  } catch (error) {
    return fail(`${file}: ${describeReadError(error)}\nexpected the path of a scenario file, or scene:<id>`);
  }
  const read = parseScenarioFile(bytes);
  if (!read.ok) return fail(formatScenarioProblems(file, read.error));
  const { scenario, warnings } = read.value;
  if (warnings.length > 0) {
    const lines = formatScenarioProblems(file, warnings);
    if (strict) return fail(lines);
    io.err(`${lines.replace(/^/gm, 'warning: ')}\n`);
  }
  await loadLesson(scenario);
  return ok(scenario);
}

/** Looks up a built-in scenario of the given kind by name. */
function findBuiltInScenario(
  name: string,
  builtIn: { readonly [name: string]: Scenario },
  kind: string,
): Result<Scenario, string> {
  const scenario = Object.hasOwn(builtIn, name) ? builtIn[name] : undefined;
  return scenario === undefined
    ? fail(`there is no ${kind} "${name}": expected ${kind}:${Object.keys(builtIn).join(`, ${kind}:`)}`)
    : ok(scenario);
}

/** Returns a short explanation of why a file could not be read. */
export function describeReadError(error: unknown): string {
  const code = typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : '';
  if (code === 'ENOENT') return 'there is no such file';
  if (code === 'EFBIG') return 'this file is too large: the limit is 8 MB';
  if (code === 'EISDIR') return 'this is a folder';
  if (code.startsWith('Z_')) return 'the compressed data is damaged or ends too early';
  if (code === 'EACCES') return 'this file may not be read';
  return `this file cannot be read (${code === '' ? String(error) : code})`;
}

/** Formats one problem per line, prefixed with `file:line:column` as editors and terminals expect. */
export function formatScenarioProblems(file: string, problems: readonly ScenarioProblem[]): string {
  return problems
    .map(({ line, column, ...problem }) => {
      const location = line === undefined ? file : `${file}:${line}:${column}`;
      return `${location}: ${formatScenarioProblem(problem)}`;
    })
    .join('\n');
}
