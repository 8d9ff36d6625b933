import { lectureNameSchema, playlistItemSchema } from '../library/playlist-schema.ts';
import { scenarioSchema } from './schema.ts';
import type { JsonSchema } from './schema-builders.ts';
import type { SchemaNode } from './schema-walk.ts';

/**
 * Returns the scenario format as JSON Schema, for completion and validation in editors. It covers the shape of each
 * property; cross-references are checked only when the file is opened.
 */
export function scenarioJsonSchema(): JsonSchema {
  const shared = new JsonSchemaBuilder();
  const { properties, ...schema } = shared.convert(scenarioSchema) as { readonly properties: object };
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A Raftlight scenario',
    ...schema,
    properties: { $schema: { type: 'string' }, ...properties },
    definitions: shared.definitions(),
  };
}

/** Returns the playlist format as JSON Schema. Names of scenes and embedded scenarios are checked when the file is opened. */
export function playlistJsonSchema(): JsonSchema {
  const shared = new JsonSchemaBuilder();
  const { id, title, address } = lectureNameSchema.members;
  const scenes = { type: 'array', minItems: 1, items: shared.convert(playlistItemSchema) };
  const strings = { type: 'object', additionalProperties: { type: 'string' } };
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A Raftlight lecture',
    type: 'object',
    properties: {
      raftlightPlaylist: { enum: [1, 2] },
      id: shared.convert(id),
      title: shared.convert(title),
      address: shared.convert(address),
      scenes,
      itemIds: strings,
      pictures: strings,
    },
    required: ['raftlightPlaylist', 'scenes'],
    definitions: shared.definitions(),
  };
}

/** Converts schema nodes to JSON Schema. Objects that are used in several places become shared definitions. */
class JsonSchemaBuilder {
  private readonly names = new Map<SchemaNode, string>();
  private readonly written = new Map<string, JsonSchema>();

  definitions(): JsonSchema {
    return Object.fromEntries(this.written);
  }

  convert(node: SchemaNode): JsonSchema {
    const { shapes, either, wrapped, members, each, key, json, pipe: [first] = [] } = node;
    if (shapes !== undefined) return { anyOf: Object.values(shapes).map((shape) => this.convertOrRef(shape)) };
    if (either !== undefined) return { anyOf: either.map((option) => this.convertOrRef(option)) };
    if (wrapped !== undefined) return this.convertWrapped(node, wrapped);
    if (members !== undefined) return this.convertObject(members);
    if (each === undefined) return json ?? (first === undefined ? { const: node.literal } : this.convert(first));
    if (key === undefined) return { ...first?.json, items: this.convertOrRef(each) };
    return { type: 'object', propertyNames: this.convert(key), additionalProperties: this.convertOrRef(each) };
  }

  private convertWrapped(node: SchemaNode, wrapped: SchemaNode): JsonSchema {
    const inner = this.convertOrRef(wrapped);
    return node.type === 'nullable' ? { anyOf: [inner, { type: 'null' }] } : inner;
  }

  private convertObject(members: { readonly [name: string]: SchemaNode }): JsonSchema {
    const all = Object.entries(members);
    return {
      type: 'object',
      properties: Object.fromEntries(all.map(([name, member]) => [name, this.convert(member)])),
      required: all.filter(([, { type }]) => type !== 'exact_optional').map(([name]) => name),
      additionalProperties: false,
    };
  }

  /** Returns a `$ref` to a shared definition for an object, and the inline schema for anything else. */
  private convertOrRef(node: SchemaNode): JsonSchema {
    if (node.members === undefined) return this.convert(node);
    const known = this.names.get(node);
    if (known !== undefined) return { $ref: `#/definitions/${known}` };
    const name = `object${this.names.size + 1}`;
    this.names.set(node, name);
    this.written.set(name, this.convert(node));
    return { $ref: `#/definitions/${name}` };
  }
}
