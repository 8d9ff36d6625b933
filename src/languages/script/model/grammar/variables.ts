import { findQueryField, listQueryFieldNames } from '#scenario/conditions/fields.ts';
import { respell } from '#scenario/conditions/spelling.ts';
import type { QueryKind } from '#scenario/conditions/values.ts';
import type { Reading } from './entry-syntax.ts';
import type { Token } from './tokens.ts';

/** The variables that a script can ask for are a server's fields in the condition language. */

/** Other lines answer these, and check them too. */
const WITH_OWN_LINE = ['role', 'currentTerm'];
/** As in "last log index". */
const MAX_WORDS = 3;

function listFields(...kinds: readonly (QueryKind | undefined)[]): string[] {
  const names = listQueryFieldNames('server').filter((name) => !WITH_OWN_LINE.includes(name));
  return names.filter((name) => kinds.includes(findQueryField('server', name)?.kind));
}

export const VARIABLES = listFields('number', 'text', 'flag', 'address', 'byServer');
/** Those with a value for each follower. */
export const FOLLOWER_VARIABLES = listFields('byServer');

/** Reads one of `variables`, spelled like `votedFor`, `voted_for` or `voted for`. */
export function readVariable(tokens: readonly Token[], start: number, variables: readonly string[]): Reading<string>[] {
  const readings: Reading<string>[] = [];
  let prefixes = [''];

  for (const [offset, { stems }] of tokens.slice(start, start + MAX_WORDS).entries()) {
    prefixes = prefixes.flatMap((prefix) => stems.map((stem) => prefix + stem));
    const value = prefixes.map((written) => respell(written, variables)).find((name) => variables.includes(name));
    if (value !== undefined) readings.push({ value, end: start + offset + 1 });
  }
  return readings;
}
