import { fail, ok, type Result } from '#base/result.ts';
import { listCodeWarnings, prepareScenario } from '#scenario/checks/check-code.ts';
import { findUnusedInput } from '#scenario/checks/unused-input.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { isScript } from '#scenario/is-script.ts';
import { decodeFileText } from '#scenario/json/json-text.ts';
import { DEMONSTRATION_PREFIX, readDemonstrationFile } from '#scenario/library/demonstrations.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { parseScenarioFile, reportGuessedEncoding } from '#scenario/parse.ts';
import { formatScenarioProblem, type ScenarioProblem } from '#scenario/problem.ts';
import type { Scenario } from '#scenario/types.ts';
import { describeUnusedInput } from '#texts/describe/problems.ts';
import { en as texts } from '#texts/en/index.ts';
import type { CliIo } from './io.ts';
import { isLink, type LoadedArgument } from './link-argument.ts';
import { readScriptOnce } from './read-script.ts';
import type { Subcommand } from './subcommand.ts';

/**
 * Loads the scenario that FILE names: a path, `scene:<id>`, `scene:<id>/<variant>`, `bug:<rule>`, or a built-in one
 * such as `network:threeRegions`. The error is a list of lines to print.
 */
export async function loadScenarioArgument(
  file: string,
  io: CliIo,
  builtIn: NonNullable<Subcommand['scenarios']>,
  onInvalidScript?: (text: string, io: CliIo) => void,
): Promise<Result<LoadedArgument, readonly string[]>> {
  const loaded = (scenario: Scenario, warnings: readonly string[] = [], notes: readonly string[] = []) =>
    ok({ scenario, link: null, warnings, notes });

  const scene = /^scene:([^/]*)(?:\/(.*))?$/.exec(file);
  if (scene !== null) {
    const opened = await loadSceneScenario(scene[1] ?? '', scene[2] ?? null);
    return opened.ok ? loaded(opened.value) : fail(formatScenarioProblems(file, opened.error));
  }

  const [, kind = '', name = ''] = /^(\w+):(.*)$/.exec(file) ?? [];
  const named = Object.hasOwn(builtIn, kind) ? builtIn[kind] : undefined;
  if (named !== undefined) {
    const found = findBuiltInScenario(name, named, kind);
    return found.ok ? loaded(found.value) : fail([found.error]);
  }

  const content = readFileArgument(file, io);
  if (!content.ok) return content;

  const bytes = content.value;
  const decoded = decodeFileText(bytes);
  const { text } = decoded;
  const read = isScript(text, file)
    ? reportGuessedEncoding(readScriptOnce(text), decoded, 'notes')
    : parseScenarioFile(bytes);
  if (!read.ok && beginsWithLink(text))
    return fail([
      `${file}: this file contains a link; pass the link itself, in quotes. Only check without --seeds reads a file of links.`,
    ]);
  if (!read.ok && isScript(text, file)) onInvalidScript?.(text, io);
  if (!read.ok) return fail(formatScenarioProblems(file, read.error));

  const { scenario } = read.value;
  const prepared = await prepareScenario(ok(scenario));
  if (!prepared.ok) return fail(formatScenarioProblems(file, prepared.error));

  const ofCode = listCodeWarnings(scenario);
  const warnings = [...read.value.warnings, ...ofCode.warnings];
  const notes = [...read.value.notes, ...ofCode.notes];
  const unused = findUnusedInput(scenario).map((input) => `${file}: ${describeUnusedInput(input, texts)}`);
  return loaded(scenario, formatScenarioProblems(file, warnings), [...formatScenarioProblems(file, notes), ...unused]);
}

function readFileArgument(file: string, io: CliIo): Result<Uint8Array, readonly string[]> {
  if (file.startsWith(DEMONSTRATION_PREFIX)) {
    const text = readDemonstrationFile(file);
    return text.ok ? ok(new TextEncoder().encode(text.value)) : fail([`${file}: ${text.error}`]);
  }

  try {
    return ok(io.read(file));
  } catch (error) {
    return fail([`${file}: ${describeReadError(error)}`, 'expected the path of a scenario file, or scene:<id>']);
  }
}

/** Enough of a file to tell whether it begins with a link. */
const LINK_PREFIX_LENGTH = 500;

function beginsWithLink(text: string): boolean {
  const prefix = text.slice(0, LINK_PREFIX_LENGTH);
  const isComment = /^\s*#(?!\/)/.test(prefix);
  return !isComment && isLink(prefix);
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
  if (code === 'EACCES') return 'you do not have permission to read this file';
  return `this file cannot be read (${code === '' ? String(error) : code})`;
}

/** Formats one problem per line, prefixed with `file:line:column` as editors and terminals expect. */
export function formatScenarioProblems(file: string, problems: readonly ScenarioProblem[]): string[] {
  return problems.map(({ line, column, ...problem }) => {
    const location = line === undefined ? file : `${file}:${line}:${column}`;
    return `${location}: ${formatScenarioProblem(problem)}`;
  });
}

/** The members that do not affect a run, so that a verb which skips them drops nothing. */
const DESCRIPTIVE_MEMBERS: readonly string[] = ['raftlight', 'title', 'about', 'secret', 'beats', 'view', 'script'];

/** Lists the members of the user's scenario that affect its run, and that the scenario which a verb plays lacks. */
export function listUnusedMembers(given: Scenario, used: Scenario): string[] {
  const kept = new Map<string, unknown>(Object.entries(canonicalScenario(used)));
  return Object.entries(canonicalScenario(given)).flatMap(([name, value]) =>
    DESCRIPTIVE_MEMBERS.includes(name) || JSON.stringify(value) === JSON.stringify(kept.get(name)) ? [] : name,
  );
}

/** Returns the last line of a result that says which members were not used, if any. */
export function formatUnusedMembers(verb: string, unused: readonly string[], reason: string): string[] {
  return unused.length === 0 ? [] : [`NOT USED by the ${verb}: ${unused.join(', ')}. ${reason}`];
}
