/**
 * Builds a discriminated union from a table: one variant per entry, with the entry's name in the property `Key` plus
 * the entry's own properties. An entry without properties is declared as `object`.
 */
export type TaggedUnion<Key extends string, Table> = {
  [Name in keyof Table]: { readonly [K in Key]: Name } & Readonly<Table[Name]>;
}[keyof Table];

/** How a scalar field of an event is written in files. Conditions can compare such fields, and traces show them. */
export type FieldKind = 'address' | 'timer' | 'number' | 'text' | 'flag';

/** Describes a field of an event: its TypeScript type and, for a scalar, how it is written in files. */
export interface FieldSchema<T> {
  readonly kind: FieldKind | null;
  /** The allowed values, if the field is a string enum. */
  readonly options?: readonly string[];
  /** Phantom property that carries the type. Never set at run time. */
  readonly type?: T;
}

export const addressField: FieldSchema<number> = { kind: 'address' };
export const timerField: FieldSchema<number> = { kind: 'timer' };
export const numberField: FieldSchema<number> = { kind: 'number' };
export const booleanField: FieldSchema<boolean> = { kind: 'flag' };

/** Declares a string field, optionally restricted to the given values. */
export function textField<const T extends string>(...options: readonly T[]): FieldSchema<T> {
  return { kind: 'text', options };
}

/** Declares a structured (non-scalar) field. */
export function dataField<T>(): FieldSchema<T> {
  return { kind: null };
}

/** Declares a field that can be null. */
export function nullableField<T>({ kind, options = [] }: FieldSchema<T>): FieldSchema<T | null> {
  return { kind, options };
}
export function optionalField<T>({ kind, options = [] }: FieldSchema<T>): FieldSchema<T> & { readonly isMaybe: true } {
  return { kind, options, isMaybe: true };
}

/** Extracts the value type from a field schema. */
export type FieldValue<M> = M extends FieldSchema<infer T> ? T : never;
type OptionalKeys<M> = { [K in keyof M]: M[K] extends { readonly isMaybe: true } ? K : never }[keyof M];
type FieldValues<M> = { [K in Exclude<keyof M, OptionalKeys<M>>]: FieldValue<M[K]> } & {
  [K in OptionalKeys<M>]?: FieldValue<M[K]>;
};

/** The union of the event types that a schema table describes, each with its fields. */
export type FactsFromSchema<Table> = TaggedUnion<'type', { [Type in keyof Table]: FieldValues<Table[Type]> }>;
