import * as v from 'valibot';
import { fail, ok, type Result } from '#base/result.ts';
import { checkReferences } from './checks/references.ts';
import { type JsonPath, MAX_PROBLEMS, ProblemCollector, type ScenarioProblem } from './problem.ts';
import { scenarioSchema } from './schema/schema.ts';
import type { Scenario } from './types.ts';

const MAX_DEPTH = 16;
/** The format version that a file must declare. */
const FORMAT_VERSION = 1;

const IS_PLAYLIST = 'this is a playlist, not a scenario; open it on the page, or name one of its scenes as scene:<id>';

type Members = { readonly [name: string]: unknown };

export type ParsedScenario = Result<Scenario, readonly ScenarioProblem[]>;

/** Validates parsed JSON as a scenario. It stands apart from parse.ts, so that a link needs no parser for files. */
export function validateScenario(json: unknown): ParsedScenario {
  const unsafe = findUnsafeValue(json, []);
  if (unsafe !== null) return fail([unsafe]);
  if (typeof json !== 'object' || json === null || Array.isArray(json)) {
    return fail([{ path: '', message: 'this is not a scenario: expected an object { "raftlight": 1, ... }' }]);
  }
  const members = json as Members;
  if ('raftlightPlaylist' in members) return fail([{ path: '', message: IS_PLAYLIST }]);
  const message = versionProblem(members['raftlight']);
  if (message !== null) return fail([{ path: 'raftlight', message }]);
  const outcome = v.safeParse(scenarioSchema, stripMetadata(members));
  if (!outcome.success) return fail(outcome.issues.slice(0, MAX_PROBLEMS).map(issueToProblem));
  const problems = new ProblemCollector();
  checkReferences(outcome.output, problems);
  return problems.list.length > 0 ? fail(problems.list) : ok(outcome.output);
}

/** Returns why a file of this version cannot be read, or null if it can. */
function versionProblem(version: unknown): string | null {
  if (version === FORMAT_VERSION) return null;
  if (version === undefined) return `the format version is missing: expected "raftlight": ${FORMAT_VERSION}`;
  if (typeof version !== 'number' || !Number.isSafeInteger(version))
    return `expected the format version, a whole number up to ${FORMAT_VERSION}`;
  return version > FORMAT_VERSION
    ? `version ${version} is newer than this program, which reads up to ${FORMAT_VERSION}; open it with a newer Raftlight`
    : `there is no version ${version}; the versions go up to ${FORMAT_VERSION}`;
}

/**
 * Removes the properties that do not affect the run: `$schema` for editors and, in a scene file, the library listing
 * and the variants.
 */
function stripMetadata(json: Members): object {
  const { $schema: _, library, variants, ...scenario } = json;
  return library === undefined && variants !== undefined ? { ...scenario, variants } : scenario;
}

/** Reports keys that exist on Object.prototype, and nesting deep enough to risk a stack overflow. */
function findUnsafeValue(value: unknown, path: JsonPath): ScenarioProblem | null {
  if (typeof value !== 'object' || value === null) return null;
  const problems = new ProblemCollector();
  if (path.length > MAX_DEPTH) problems.add(path.slice(0, 3), `this is nested more than ${MAX_DEPTH} levels deep`);
  else if (Array.isArray(value)) {
    for (const [index, item] of (value as readonly unknown[]).entries()) {
      const problem = findUnsafeValue(item, [...path, index]);
      if (problem !== null) return problem;
    }
  } else {
    for (const key of Object.keys(value)) {
      if (key in Object.prototype) problems.add([...path, key], 'unknown field');
      const problem = problems.list[0] ?? findUnsafeValue((value as Record<string, unknown>)[key], [...path, key]);
      if (problem !== null) return problem;
    }
  }
  return problems.list[0] ?? null;
}

function issueToProblem(issue: v.BaseIssue<unknown>): ScenarioProblem {
  const problems = new ProblemCollector();
  const path = (issue.path ?? []).map(({ key }) => (typeof key === 'number' ? key : String(key)));
  problems.add(path, issue.message);
  return problems.list[0] ?? { path: '', message: issue.message };
}
