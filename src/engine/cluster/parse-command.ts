import { fail, ok, type Result } from '#base/result.ts';
import type { Command, Operation, Value } from '#raft/command.ts';
import { type Configuration, union } from '#raft/configuration.ts';
import { formatConfiguration } from './command-text.ts';
import { parseAddress } from './names.ts';

/** The limit of `KEY` and `WORD`, for messages. */
export const MAX_WORD_LENGTH = 32;
const KEY = /^[A-Za-z_][A-Za-z0-9_]{0,31}$/;
const INTEGER = /^-?\d{1,15}$/;
const WORD = /^[A-Za-z0-9_.-]{1,32}$/;

export const COMMAND_FORMS = 'set x 3, get x, add x 1, delete x, cas x 3 4, run name';

export function parseValue(text: string | undefined): Value | null {
  if (text === undefined) return null;
  if (INTEGER.test(text)) return Number(text);
  return WORD.test(text) ? text : null;
}

/** Returns whether the text is a valid key of the key-value store. */
export function isValidKey(text: string): boolean {
  return KEY.test(text);
}

export function isValidValue(value: unknown): value is Value {
  if (typeof value === 'number') return INTEGER.test(String(value)) && !Object.is(value, -0);
  return typeof value === 'string' && WORD.test(value) && !INTEGER.test(value);
}

/**
 * Parses `set x 3`, `get x`, `add x 1`, `delete x`, `cas x 3 4` or `run shl`. The error message lists the valid forms.
 */
export function parseOperation(text: string): Result<Operation, string> {
  const [verb, key = '', first, second, ...more] = text.trim().split(/\s+/);
  const invalid = fail(`"${text}" is not a command: write one of: ${COMMAND_FORMS}`);
  if (more.length > 0) return invalid;
  if (verb === 'run') return WORD.test(key) && first === undefined ? ok({ kind: 'run', name: key }) : invalid;
  if (!KEY.test(key)) return invalid;
  return parseKeyed(verb, key, [first, second]) ?? invalid;
}

/** Spells out a label as logs show it, `x=3`, `x+1` or `x-1`, for `parseOperation`. Returns any other text unchanged. */
export function expandCommandLabel(text: string): string {
  return text
    .replace(/^\s*(\w+)\s*\+=?\s*(\d+)\s*$/, 'add $1 $2')
    .replace(/^\s*(\w+)\s*[-−]=?\s*(\d+)\s*$/, 'add $1 -$2')
    .replace(/^\s*(\w+)\s*=/, 'set $1 ');
}

function parseKeyed(
  verb: string | undefined,
  key: string,
  [first, second]: [string | undefined, string | undefined],
): Result<Operation, string> | null {
  const value = parseValue(first);
  const next = parseValue(second);
  if (verb === 'get' && first === undefined) return ok({ kind: 'get', key });
  if (verb === 'delete' && first === undefined) return ok({ kind: 'delete', key });
  if (verb === 'set' && value !== null && second === undefined) return ok({ kind: 'set', key, value });
  if (verb === 'add' && typeof value === 'number' && second === undefined)
    return ok({ kind: 'add', key, amount: value });
  if (verb === 'cas' && value !== null && next !== null) return ok({ kind: 'cas', key, expected: value, value: next });
  return null;
}

/** The inverse of `formatCommand`. */
export function parseCommand(text: string): Result<Command, string> {
  if (text === 'no-op') return ok({ kind: 'noop' });
  const configuration = parseConfiguration(text);
  if (configuration !== null) return ok({ kind: 'configuration', configuration });
  const operation = parseOperation(text);
  return operation.ok ? ok({ kind: 'client', operation: operation.value }) : operation;
}

const SERVERS = 'S[1-9](?:,S[1-9])*';
const CONFIGURATION_PATTERN = new RegExp(`^configuration (?:(${SERVERS})>)?(${SERVERS})(?: learners (${SERVERS}))?$`);

/** The inverse of `formatConfiguration`. Returns null for any other text, and if a server is listed twice. */
function parseConfiguration(text: string): Configuration | null {
  const match = CONFIGURATION_PATTERN.exec(text);
  if (match === null) return null;
  const [, old, voters, learners] = match;
  const configuration: Configuration = {
    voters: parseServerList(voters),
    learners: parseServerList(learners),
    old: old === undefined ? null : parseServerList(old),
  };
  const votes = configuration.learners.some((id) => configuration.voters.includes(id));
  return votes || formatConfiguration(configuration).length !== text.length ? null : configuration;
}

/** Returns the server ids in ascending order, without duplicates. */
function parseServerList(names: string | undefined): readonly number[] {
  return union([], [...new Set((names ?? '').split(',').flatMap((name) => parseAddress(name) ?? []))]);
}
