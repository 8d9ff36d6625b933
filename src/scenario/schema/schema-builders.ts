import * as v from 'valibot';
import { findClosestName } from '#base/closest-name.ts';
import { isRecord } from '#base/deep-equal.ts';
import { msToUs } from '#base/time.ts';
import { MESSAGE_NAME_PATTERN } from '#engine/cluster/names.ts';
import { isValidKey, isValidValue, parseCommand, parseOperation } from '#engine/cluster/parse-command.ts';
import type { MsRange } from './published.ts';

/**
 * The building blocks of the scenario schema. Each has a single error message that says what was expected and what was
 * found. Every length and number has a limit.
 */

/** A JSON Schema fragment for editors (json-schema.ts). */
export type JsonSchema = { readonly [keyword: string]: unknown };

export function customSchema<T>(accepts: (value: unknown) => boolean, expected: string, json: JsonSchema) {
  const words = Array.isArray(json['enum']) ? json['enum'].map(String) : [];
  const schema = v.custom<T>(
    accepts,
    ({ input }) => `expected ${expected}, found ${formatValueForError(input)}${formatDidYouMean(input, words)}`,
  );
  return Object.assign(schema, { json });
}

/** Returns a "did you mean" suffix for an error message, or an empty string if no word is close. */
export function formatDidYouMean(found: unknown, words: readonly string[]): string {
  const closest = typeof found === 'string' && found.length < 50 ? findClosestName(found, words) : null;
  return closest === null ? '' : `; did you mean ${JSON.stringify(closest)}?`;
}

/** Validates with one of two schemas, chosen by inspecting the input. */
export function eitherSchema<A extends v.GenericSchema, B extends v.GenericSchema>(
  isFirst: (input: unknown) => boolean,
  first: A,
  second: B,
) {
  return Object.assign(
    v.lazy((input): A | B => (isFirst(input) ? first : second)),
    { either: [first, second] },
  );
}

export function integerSchema(low: number, high: number) {
  const accepts = (value: unknown): boolean => Number.isSafeInteger(value) && isBetween(value, low, high);
  const json = { type: 'integer', minimum: low, maximum: high };
  return customSchema<number>(accepts, `a whole number from ${low} to ${high}`, json);
}

function isBetween(value: unknown, low: number, high: number): boolean {
  return typeof value === 'number' && value >= low && value <= high;
}

const MAX_MS = 1_000_000_000;

function isMs(value: unknown, low: number): value is number {
  return isBetween(value, low, MAX_MS) && msToUs(value as number) !== null;
}

export function millisecondsSchema(low = 0) {
  const expected = `milliseconds from ${low} to ${MAX_MS} with at most three decimals`;
  return customSchema<number>((value) => isMs(value, low), expected, msJsonSchema(low));
}

function msJsonSchema(low: number): JsonSchema {
  return { type: 'number', minimum: low, maximum: MAX_MS };
}

/**
 * Accepts milliseconds or an ordered [low, high] pair. In canonical form, a range with equal ends is a single number.
 */
export function msRangeSchema(low = 0) {
  const accepts = (value: unknown): boolean => {
    if (!Array.isArray(value)) return isMs(value, low);
    const [first, last] = value as unknown[];
    return value.length === 2 && isMs(first, low) && isMs(last, low) && first <= last;
  };
  const expected = `milliseconds, or a range [low, high] of them with low <= high, from ${low} to ${MAX_MS} with at most three decimals`;
  const pair = { type: 'array', items: msJsonSchema(low), minItems: 2, maxItems: 2 };
  return withCanonicalForm(customSchema<MsRange>(accepts, expected, { anyOf: [msJsonSchema(low), pair] }), (range) =>
    typeof range !== 'number' && range[0] === range[1] ? range[0] : range,
  );
}

/** A percentage with at most four decimals, so that it converts exactly to parts per million. */
export const percentSchema = customSchema<number>(
  (value) => {
    const parts = (value as number) * 10_000;
    return isBetween(value, 0, 100) && Math.abs(Math.round(parts) - parts) < 1e-6;
  },
  'a percentage from 0 to 100 with at most four decimals',
  { type: 'number', minimum: 0, maximum: 100 },
);

export const booleanSchema = customSchema<boolean>((value) => typeof value === 'boolean', 'true or false', {
  type: 'boolean',
});

export function textSchema(max: number) {
  const accepts = (value: unknown): boolean => typeof value === 'string' && value.length <= max && !hasControl(value);
  return customSchema<string>(accepts, `a string of at most ${max} characters, none of them invisible`, {
    type: 'string',
    maxLength: max,
  });
}

/** A program's text. Its compiler reports control characters, with their line and column. */
export function codeSchema(max: number) {
  const accepts = (value: unknown): boolean => typeof value === 'string' && value.length <= max;
  return customSchema<string>(accepts, `a string of at most ${max} characters`, { type: 'string', maxLength: max });
}

function hasControl(value: string): boolean {
  for (let index = 0; index < value.length; index++) {
    const code = value.charCodeAt(index);
    const isLineEnd = code === 10 || value.startsWith('\r\n', index);
    if (code < 32 && code !== 9 && !isLineEnd) return true;
  }
  return false;
}

/** Accepts a string that matches the pattern. */
export function patternSchema(form: RegExp, expected: string) {
  const json = { type: 'string', pattern: form.source };
  return customSchema<string>((value) => typeof value === 'string' && form.test(value), expected, json);
}

/**
 * Accepts a reference to servers or clients. Whether they exist is checked after the whole scenario has been parsed.
 */
function hostReferenceSchema(form: RegExp, expected: string) {
  return Object.assign(patternSchema(form, expected), { names: true as const });
}

/** The id in a server's own definition, as opposed to a reference to it. */
export const serverIdSchema = patternSchema(/^S[1-9]$/, 'a server such as "S1"');
export const serverRefSchema = hostReferenceSchema(/^S[1-9]$/, 'a server such as "S1"');
/** The target of an action: a server, or "leader" for whichever server leads when the action is taken. */
export const serverOrLeaderSchema = hostReferenceSchema(/^(S[1-9]|leader)$/, 'a server such as "S1", or "leader"');
export const hostOrLeaderSchema = hostReferenceSchema(
  /^([SC][1-9]|leader)$/,
  'a server such as "S1", a client such as "C1", or "leader"',
);
export const clientRefSchema = hostReferenceSchema(/^C[1-9]$/, 'a client such as "C1"');
export const hostRefSchema = hostReferenceSchema(/^[SC][1-9]$/, 'a server such as "S1" or a client such as "C1"');
export const messageNameSchema = hostReferenceSchema(
  MESSAGE_NAME_PATTERN,
  'a message such as "S1>S2#5" (the fifth from S1 to S2) or "S1>S2#5.1" (its first duplicate)',
);

export function enumSchema<T extends string | number>(...values: readonly T[]) {
  const expected = expectedOneOf(values.map((value) => JSON.stringify(value)));
  return customSchema<T>((value) => values.includes(value as T), expected, { enum: values });
}

function expectedOneOf(values: readonly string[]): string {
  return values.length < 4 ? values.join(' or ') : `one of ${values.join(', ')}`;
}

/** Makes a property optional. The canonical form omits it if its value equals `absent`, the default. */
export function optionalSchema<S extends v.GenericSchema>(schema: S, absent?: unknown) {
  return Object.assign(v.exactOptional(schema), { absent });
}

/** Attaches a function that converts a value with several equivalent spellings to its canonical one. */
export function withCanonicalForm<S extends v.GenericSchema>(schema: S, written: (value: v.InferOutput<S>) => unknown) {
  return Object.assign(schema, { written });
}

/** Accepts an object with exactly these properties. The error for an unknown property lists the known ones. */
export function objectSchema<E extends v.ObjectEntries>(entries: E) {
  const known = Object.keys(entries).join(', ');
  const schema = v.pipe(
    plainObjectSchema,
    v.strictObject(entries, (issue) => {
      if (issue.expected === 'never') {
        return `unknown field; valid fields are ${known}${formatDidYouMean(issue.input, Object.keys(entries))}`;
      }
      return 'this field is missing';
    }),
  );
  return Object.assign(schema, { members: entries });
}

/** Accepts a list of bounded length. The items of a list that is too long are not validated. */
export function listSchema<S extends v.GenericSchema>(max: number, item: S, min = 0) {
  const accepts = (value: unknown): boolean => Array.isArray(value) && value.length >= min && value.length <= max;
  const expected = min === 0 ? `a list of at most ${max}` : `a list of ${min} to ${max}`;
  const json = { type: 'array', minItems: min, maxItems: max };
  return Object.assign(v.pipe(customSchema<unknown[]>(accepts, expected, json), v.array(item)), { each: item });
}

/** Accepts an object that maps keys to values. */
export function recordSchema<K extends string, S extends v.GenericSchema>(key: v.GenericSchema<K, K>, value: S) {
  return Object.assign(v.pipe(plainObjectSchema, v.record(key, value)), { key, each: value });
}

/**
 * Like `recordSchema`, for records whose key order is irrelevant. The canonical form sorts the keys and omits values
 * equal to `absent`.
 */
export function sortedRecordSchema<K extends string, S extends v.GenericSchema>(
  key: v.GenericSchema<K, K>,
  value: S,
  absent?: unknown,
) {
  return withCanonicalForm(recordSchema(key, value), (record) => {
    const pairs = Object.entries(record).filter(([, entry]) => JSON.stringify(entry) !== JSON.stringify(absent));
    return Object.fromEntries(pairs.sort(([a], [b]) => (a < b ? -1 : 1)));
  });
}

/** Accepts a union of object shapes, discriminated by the property `key`. The `common` properties come before it. */
export function taggedUnionSchema<
  K extends string,
  C extends v.ObjectEntries,
  F extends { readonly [name: string]: v.ObjectEntries },
>(key: K, common: C, shapes: F) {
  type Shapes = {
    [N in keyof F & string]: v.GenericSchema<unknown, ObjectMembers<C> & { [P in K]: N } & ObjectMembers<F[N]>>;
  };
  const objects = Object.fromEntries(
    Object.entries(shapes).map(([name, members]) => [
      name,
      objectSchema({ ...common, [key]: enumSchema(name), ...members }),
    ]),
  ) as unknown as Shapes;

  const names = Object.keys(objects);
  const unnamed = v.looseObject({ [key]: enumSchema(...names) }, `the field "${key}" is missing: ${names.join(', ')}`);
  const schema = v.lazy((input): Shapes[keyof Shapes] => {
    if (!isRecord(input)) return plainObjectSchema as never;
    const name = (input as { readonly [member: string]: unknown })[key];
    if (typeof name === 'string' && Object.hasOwn(objects, name)) return objects[name] as Shapes[keyof Shapes];
    return unnamed as never;
  });

  return Object.assign(schema, { shapes: objects, named: key });
}
type ObjectMembers<E extends v.ObjectEntries> = v.InferOutput<v.StrictObjectSchema<E, undefined>>;

export const plainObjectSchema = customSchema<{ readonly [key: string]: unknown }>(isRecord, 'an object', {
  type: 'object',
});
export const scalarSchema = customSchema<string | number | boolean | null>(
  (value) => value === null || ['string', 'number', 'boolean'].includes(typeof value),
  'a plain value',
  { type: ['string', 'number', 'boolean', 'null'] },
);

/** Formats any value briefly for an error message. */
export function formatValueForError(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (Array.isArray(value)) return `a list of ${value.length}`;
  if (value !== null && typeof value === 'object') return 'an object';
  const text = JSON.stringify(value);
  return text.length <= 42 ? text : `${text.slice(0, 40)}...`;
}

/** The schemas below describe the state machine's commands, keys and values. */

const MAX_COMMAND_LENGTH = 120;

function commandTextSchema(parse: (text: string) => { readonly ok: boolean }) {
  const accepts = (value: unknown): boolean =>
    typeof value === 'string' && value.length <= MAX_COMMAND_LENGTH && parse(value).ok;
  const schema = v.custom<string>(accepts, ({ input }) => describeInvalidCommand(input));
  return Object.assign(schema, {
    json: { type: 'string', maxLength: MAX_COMMAND_LENGTH, examples: ['set x 3', 'get x'] },
  });
}

export const operationSchema = commandTextSchema(parseOperation);
export const logCommandSchema = commandTextSchema(parseCommand);

function describeInvalidCommand(input: unknown): string {
  if (typeof input === 'string' && input.length > MAX_COMMAND_LENGTH) {
    return `a command can have at most ${MAX_COMMAND_LENGTH} characters, found ${input.length}`;
  }
  const usage = parseOperation(typeof input === 'string' ? input : '');
  return usage.ok ? `expected a command, found ${formatValueForError(input)}` : usage.error;
}

export const storeKeySchema = customSchema<string>(
  (input) => typeof input === 'string' && isValidKey(input),
  'a key such as "x"',
  {
    type: 'string',
  },
);
export const storeValueSchema = customSchema<number | string>(isValidValue, 'a whole number or a word', {
  type: ['integer', 'string'],
});
