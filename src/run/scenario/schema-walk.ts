import { formatJsonPath, type JsonPath, type ScenarioProblem } from './problem.ts';
import type { JsonSchema } from './schema-builders.ts';

/** What the pieces of the schema (src/run/scenario/schema-builders.ts) say of themselves, besides what is valid. */
export interface SchemaNode {
  /** Of an object. */
  readonly members?: { readonly [name: string]: SchemaNode };
  /** Of a list, or of an object from names to values. */
  readonly each?: SchemaNode;
  readonly key?: SchemaNode;
  /** Which piece it is depends on the value. */
  readonly getter?: (value: unknown) => SchemaNode;
  /** Of a member that may be absent, or null. */
  readonly wrapped?: SchemaNode;
  /** What an absent member means. */
  readonly absent?: unknown;
  /** The one way in which the canonical text says it. */
  readonly written?: (value: never) => unknown;
  readonly names?: true;
  /** What JSON Schema says of a plain value or a list. */
  readonly json?: JsonSchema;
  /** The pieces that it can be. */
  readonly either?: readonly SchemaNode[];
  /** The objects that it can be, by what their member `named` says. */
  readonly shapes?: { readonly [name: string]: SchemaNode };
  readonly named?: string;
  /** What the library for schemas says of it. */
  readonly type?: string;
  readonly literal?: unknown;
  readonly pipe?: readonly SchemaNode[];
}

/** The canonical way to say a value: members in their order, without those that say what an absent one means. */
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
    // A run can have thousands of actions.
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

/** Calls `see` with every name of a server, client or message in a value, and its place. */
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
  /** What was read as another word. */
  readonly notes: readonly ScenarioProblem[];
}

type JsonMembers = { readonly [name: string]: unknown };

/** The value with all names as the schema spells them, where only capital and small letters are different. */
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
    if (Array.isArray(own)) return own.map((item, index) => this.respell(node.each, item, [...path, index]));
    return this.members(node, own as JsonMembers, path);
  }

  private word(found: string, meant: string | null, path: JsonPath): string {
    if (meant === null) return found;
    this.notes.push({ path: formatJsonPath(path), message: `"${found}" was read as "${meant}"` });
    return meant;
  }

  /** Which members an object has depends on the one that names its shape, so that comes first. */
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

/** Of an object that can have any members, such as a `when`: the words that this one can be. */
function propertySchema({ json }: SchemaNode, name: string): SchemaNode | undefined {
  const described = json?.['properties'] as { readonly [name: string]: JsonSchema } | undefined;
  return described?.[name] === undefined ? undefined : { json: described[name] };
}

/** The word of a piece that differs from this one in capital and small letters only; null if it is right, or too far off. */
function findCorrectSpelling(node: SchemaNode, found: string): string | null {
  const inner = node.getter?.(found) ?? node.wrapped;
  if (inner !== undefined) return findCorrectSpelling(inner, found);
  const words = node.json?.['enum'];
  if (Array.isArray(words)) return findCaseInsensitiveMatch(found, words.map(String));
  const pattern = node.json?.['pattern'];
  if (typeof pattern !== 'string') return null;
  const form = new RegExp(pattern);
  // Servers, clients and messages are named in capitals.
  const capitals = found.normalize('NFKC').trim().toUpperCase();
  return !form.test(found) && form.test(capitals) ? capitals : null;
}

function findCaseInsensitiveMatch(found: string, words: readonly string[]): string | null {
  if (words.includes(found)) return null;
  // Wide letters and spaces around a word come from other keyboards and from copying.
  const plain = found.normalize('NFKC').trim().toLowerCase();
  return words.find((word) => word.toLowerCase() === plain) ?? null;
}
