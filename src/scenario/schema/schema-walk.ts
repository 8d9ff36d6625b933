import { formatJsonPath, type JsonPath, type ScenarioProblem } from '../problem.ts';
import type { JsonSchema } from './schema-builders.ts';

/**
 * The metadata that the schema builders (src/scenario/schema/schema-builders.ts) attach to a schema, in addition to its
 * validation.
 */
export interface SchemaNode {
  /** The properties of an object schema. */
  readonly members?: { readonly [name: string]: SchemaNode };
  /** The schema of a list's items or a record's values. */
  readonly each?: SchemaNode;
  readonly key?: SchemaNode;
  /** For a lazy schema: selects the actual schema by the value. */
  readonly getter?: (value: unknown) => SchemaNode;
  /** The inner schema of an optional or nullable one. */
  readonly wrapped?: SchemaNode;
  /** The default value of an absent property. */
  readonly absent?: unknown;
  /** Converts a value to its canonical spelling. */
  readonly written?: (value: never) => unknown;
  readonly names?: true;
  /** The JSON Schema of a scalar or a list. */
  readonly json?: JsonSchema;
  /** The alternatives of a two-way union. */
  readonly either?: readonly SchemaNode[];
  /** The variants of a tagged union, keyed by the value of the property `named`. */
  readonly shapes?: { readonly [name: string]: SchemaNode };
  readonly named?: string;
  /** This and the following properties come from Valibot. */
  readonly type?: string;
  readonly literal?: unknown;
  readonly pipe?: readonly SchemaNode[];
}

/** Returns the canonical form of a value: properties in schema order, without those that equal their default. */
export function canonicalValue(schema: unknown, value: unknown): unknown {
  const node = schema as SchemaNode;
  const written = node.written === undefined ? value : node.written(value as never);
  if (written === null) return null;

  const inner = node.getter?.(written) ?? node.wrapped;
  if (inner !== undefined) return canonicalValue(inner, written);

  const { members, each } = node;
  if (members !== undefined) {
    const own = written as { readonly [name: string]: unknown };
    const result: { [name: string]: unknown } = {};
    // A plain loop for speed, since a run can have thousands of actions.
    for (const name in members) {
      if (own[name] === undefined) continue;
      const value = canonicalValue(members[name], own[name]);
      if (!equalsDefault(value, members[name]?.absent)) result[name] = value;
    }
    return result;
  }

  if (each === undefined) return written;
  if (Array.isArray(written)) return written.map((item) => canonicalValue(each, item));
  return Object.fromEntries(
    Object.entries(written as object).map(([name, value]) => [name, canonicalValue(each, value)]),
  );
}

function equalsDefault(value: unknown, absent: unknown): boolean {
  return value === absent || (typeof value === 'object' && JSON.stringify(value) === JSON.stringify(absent));
}

/** Calls `callback` with every server, client or message name in a value, and its path. */
export function visitHostReferences(
  schema: unknown,
  value: unknown,
  path: JsonPath,
  callback: (name: string, path: JsonPath) => void,
): void {
  const node = schema as SchemaNode | undefined;
  if (node === undefined || value === undefined || value === null) return;
  if (node.names === true) return callback(value as string, path);

  const inner = node.getter?.(value) ?? node.wrapped;
  if (inner !== undefined) return visitHostReferences(inner, value, path, callback);

  const { members, each, key } = node;
  if (Array.isArray(value)) {
    if (each !== undefined)
      for (const [index, item] of value.entries()) visitHostReferences(each, item, [...path, index], callback);
  } else if (members !== undefined || each !== undefined) {
    for (const [name, member] of Object.entries(value)) {
      visitHostReferences(key, name, [...path, name], callback);
      visitHostReferences(members?.[name] ?? each, member, [...path, name], callback);
    }
  }
}

interface Respelled {
  readonly value: unknown;
  /** One warning for each corrected word. */
  readonly notes: readonly ScenarioProblem[];
}

type JsonMembers = { readonly [name: string]: unknown };

/** Corrects keys and enum values that differ from the schema's spelling only in letter case. */
export function normalizeSpelling(schema: SchemaNode, value: unknown): Respelled {
  const speller = new Speller();
  return { value: speller.respell(schema, value, []), notes: speller.notes };
}

class Speller {
  readonly notes: ScenarioProblem[] = [];

  respell(node: SchemaNode | undefined, value: unknown, path: JsonPath): unknown {
    if (node === undefined || value === undefined || value === null) return value;
    if (typeof value === 'string') return this.word(value, findCorrectSpelling(node, value), path);
    if (typeof value !== 'object') return value;
    const own = node.shapes === undefined ? value : this.named(node, value as JsonMembers, path);
    const inner = node.getter?.(own) ?? node.wrapped;
    if (inner !== undefined) return this.respell(inner, own, path);
    if (!Array.isArray(own)) return this.members(node, own as JsonMembers, path);

    // A list that is too long is rejected whatever its items are.
    const isTooLong = own.length > Number(node.json?.['maxItems'] ?? Infinity);
    return isTooLong ? own : own.map((item, index) => this.respell(node.each, item, [...path, index]));
  }

  private word(found: string, meant: string | null, path: JsonPath): string {
    if (meant === null) return found;
    this.notes.push({ path: formatJsonPath(path), message: `"${found}" was read as "${meant}"` });
    return meant;
  }

  /** Corrects the discriminator of a tagged union first, because it determines the other properties. */
  private named({ shapes = {}, named = '' }: SchemaNode, value: JsonMembers, path: JsonPath): JsonMembers {
    const written = Object.keys(value).find((name) => name.toLowerCase() === named) ?? named;
    const { [written]: name, ...others } = value;
    if (typeof name !== 'string') return value;
    const at = [...path, written];
    if (written !== named) this.word(written, named, at);
    return { ...others, [named]: this.word(name, findCaseInsensitiveMatch(name, Object.keys(shapes)), at) };
  }

  private members(node: SchemaNode, value: JsonMembers, path: JsonPath): JsonMembers {
    const { members, each, key = {} } = node;
    const known = members === undefined ? null : Object.keys(members);
    const result: { [name: string]: unknown } = {};
    for (const [name, member] of Object.entries(value)) {
      const meant = known === null ? findCorrectSpelling(key, name) : findCaseInsensitiveMatch(name, known);
      const spelled = this.word(name, meant !== null && meant in value ? null : meant, [...path, name]);
      result[spelled] = this.respell(members?.[spelled] ?? each ?? propertySchema(node, name), member, [...path, name]);
    }
    return result;
  }
}

/** Returns the schema of one property of an open object such as `when`, if its JSON Schema describes it. */
function propertySchema({ json }: SchemaNode, name: string): SchemaNode | undefined {
  const described = json?.['properties'] as { readonly [name: string]: JsonSchema } | undefined;
  return described?.[name] === undefined ? undefined : { json: described[name] };
}

/**
 * Returns the schema's spelling of a word that differs only in letter case. Null if it is already correct or matches
 * nothing.
 */
function findCorrectSpelling(node: SchemaNode, found: string): string | null {
  const inner = node.getter?.(found) ?? node.wrapped;
  if (inner !== undefined) return findCorrectSpelling(inner, found);
  const words = node.json?.['enum'];
  if (Array.isArray(words)) return findCaseInsensitiveMatch(found, words.map(String));
  const pattern = node.json?.['pattern'];
  if (typeof pattern !== 'string') return null;
  const form = new RegExp(pattern);
  // Server, client and message names are upper case.
  const capitals = found.normalize('NFKC').trim().toUpperCase();
  return !form.test(found) && form.test(capitals) ? capitals : null;
}

function findCaseInsensitiveMatch(found: string, words: readonly string[]): string | null {
  if (words.includes(found)) return null;
  // Full-width letters and surrounding spaces come from other keyboard layouts and from copying.
  const plain = found.normalize('NFKC').trim().toLowerCase();
  return words.find((word) => word.toLowerCase() === plain) ?? null;
}
