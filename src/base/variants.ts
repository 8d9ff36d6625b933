/**
 * One type for each member of a table: its name as `Key`, beside the members that the table gives it. One that has only its
 * name is an `object` there.
 */
export type TaggedUnion<Key extends string, Table> = {
  [Name in keyof Table]: { readonly [K in Key]: Name } & Readonly<Table[Name]>;
}[keyof Table];

/** How a plain value of an event is written in files: a condition can compare it, and a trace shows it. */
export type FieldKind = 'address' | 'timer' | 'number' | 'text' | 'flag';

/** A member of an event: its type and, if it is a plain value, how files write it. */
interface FieldSchema<T> {
  readonly kind: FieldKind | null;
  /** Of a text that is one of a few. */
  readonly options?: readonly string[];
  /** Only for the compiler. */
  readonly type?: T;
}

export const addressField: FieldSchema<number> = { kind: 'address' };
export const timerField: FieldSchema<number> = { kind: 'timer' };
export const numberField: FieldSchema<number> = { kind: 'number' };
export const booleanField: FieldSchema<boolean> = { kind: 'flag' };

/** A text, and what it can say if that is one of a few. */
export function textField<const T extends string>(...options: readonly T[]): FieldSchema<T> {
  return { kind: 'text', options };
}

/** A member that is more than one plain value. */
export function dataField<T>(): FieldSchema<T> {
  return { kind: null };
}

/** A member that is null or absent in some events. */
export function nullableField<T>({ kind, options = [] }: FieldSchema<T>): FieldSchema<T | null> {
  return { kind, options };
}
export function optionalField<T>({ kind, options = [] }: FieldSchema<T>): FieldSchema<T> & { readonly isMaybe: true } {
  return { kind, options, isMaybe: true };
}

/** The type of a member. */
export type FieldValue<M> = M extends FieldSchema<infer T> ? T : never;
type OptionalKeys<M> = { [K in keyof M]: M[K] extends { readonly isMaybe: true } ? K : never }[keyof M];
type FieldValues<M> = { [K in Exclude<keyof M, OptionalKeys<M>>]: FieldValue<M[K]> } & {
  [K in OptionalKeys<M>]?: FieldValue<M[K]>;
};

/** The events that a table describes: one type for each, with its members. */
export type FactsFromSchema<Table> = TaggedUnion<'type', { [Type in keyof Table]: FieldValues<Table[Type]> }>;
