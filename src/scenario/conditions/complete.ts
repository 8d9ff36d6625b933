import { INVARIANTS } from '#engine/safety/invariants.ts';
import { inferTrailingExpression, isQueryFunction, listGlobalQueryNames } from './compile.ts';
import { listQueryFieldNames } from './fields.ts';
import { listServerNames, type QueryServers } from './server-names.ts';
import { CLAIM_KEYWORDS } from './syntax.ts';

/** The autocomplete suggestions at the caret. `from` is the start of the word being typed. */
export interface QueryCompletion {
  readonly from: number;
  readonly words: readonly string[];
}

/** Matching the text before the caret takes quadratic time, so nothing is suggested beyond this position. */
const MAX_CARET = 2000;

/**
 * Returns the names that are valid at the caret and start with the word being typed.
 * With `claims`, the query may start with `always`, `sometimes` or `eventually`.
 */
export function getQueryCompletions(
  source: string,
  caret: number,
  servers: QueryServers,
  claims = false,
): QueryCompletion {
  if (caret > MAX_CARET) return { from: caret, words: [] };

  const before = source.slice(0, caret);
  const word = /"?[A-Za-z_][A-Za-z0-9_-]*$|"$/.exec(before)?.[0] ?? '';
  const from = caret - word.length;
  const lower = word.toLowerCase();
  const matches = (name: string): boolean => name.toLowerCase().startsWith(lower) && name !== word;
  return { from, words: listCandidates(before.slice(0, from), servers, claims).filter(matches) };
}

function listCandidates(before: string, servers: QueryServers, claims: boolean): readonly string[] {
  const names = listServerNames(servers);
  if (before.endsWith('.')) {
    const kind = inferTrailingExpression(before.slice(0, -1), servers)?.kind;
    return kind === undefined ? [] : listQueryFieldNames(kind);
  }
  const asked = /^(.*?)\s*(?:==|!=)\s*$/s.exec(before)?.[1];
  const part = asked === undefined ? null : inferTrailingExpression(asked, servers);
  if (part?.words !== undefined) return part.words.map((word) => `"${word}"`);
  if (part?.kind === 'address') return [...names, 'none'];
  if (part?.kind === 'flag') return ['true', 'false'];
  if (/\bbroken\(\s*$/.test(before)) return Object.values(INVARIANTS).flatMap(({ name, code }) => [name, code]);
  if (claims && before.trim() === '') return CLAIM_KEYWORDS.map((word) => `${word} `);
  const inside = /\b(?:count|any|all|min|max)\((?:[^()]|\([^()]*\))*$/.test(before);
  return [...listGlobalQueryNames(inside).flatMap(completionForms), ...names];
}

/** Appends an opening parenthesis to function names. `broken` is offered both with and without one. */
function completionForms(name: string): readonly string[] {
  if (name === 'broken') return ['broken', 'broken('];
  return isQueryFunction(name) ? [`${name}(`] : [name];
}
