export type Json = null | boolean | number | string | readonly Json[] | JsonRecord;
export type JsonRecord = { readonly [key: string]: Json | undefined };

/** JSON whose long lists make their items only when these are asked for. */
export type LazyJson = Json | LazyList | readonly LazyJson[] | LazyRecord;
export type LazyRecord = { readonly [key: string]: LazyJson | undefined };

export class LazyList {
  readonly length: number;
  readonly at: (index: number) => LazyJson;

  constructor(length: number, at: LazyList['at']) {
    this.length = length;
    this.at = at;
  }

  toJSON(): LazyJson[] {
    return Array.from({ length: this.length }, (_, index) => this.at(index));
  }
}

/**
 * JSON without white space, with sorted keys and without `undefined` members. Equal values always give the same text, in
 * whatever order their members were written.
 */
export function canonical(value: LazyJson): string {
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (value instanceof LazyList) return canonical(value.toJSON());
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  return `{${membersOf(value as LazyRecord)
    .map(([key, member]) => `${JSON.stringify(key)}:${canonical(member)}`)
    .join(',')}}`;
}

function membersOf(record: LazyRecord): [string, LazyJson][] {
  const keys = Object.keys(record).filter((key) => record[key] !== undefined);
  return keys.sort().map((key) => [key, record[key] ?? null]);
}

/** So many items of a list are one part. */
const ITEMS = 200;

/** The same text part by part, none of which takes long. */
export function* canonicalParts(value: LazyJson): Generator<string> {
  if (value instanceof LazyList) {
    for (let first = 0; first < value.length; first += ITEMS) {
      const items = new LazyList(Math.min(ITEMS, value.length - first), (index) => value.at(first + index));
      yield (first === 0 ? '[' : ',') + canonical(items).slice(1, -1);
    }
    yield value.length === 0 ? '[]' : ']';
  } else if (value === null || typeof value !== 'object') yield canonical(value);
  else if (Array.isArray(value) && value.length > ITEMS)
    yield* canonicalParts(new LazyList(value.length, (index) => value[index] as LazyJson));
  else {
    const isList = Array.isArray(value);
    const members = isList ? [...(value as LazyJson[]).entries()] : membersOf(value as LazyRecord);
    yield isList ? '[' : '{';
    for (const [nth, [key, member]] of members.entries()) {
      yield (nth === 0 ? '' : ',') + (isList ? '' : `${JSON.stringify(key)}:`);
      yield* canonicalParts(member);
    }
    yield isList ? ']' : '}';
  }
}
