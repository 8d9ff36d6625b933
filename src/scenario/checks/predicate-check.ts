import { FACT_FIELDS, type FieldKind, getFactFields } from '#engine/cluster/fact-fields.ts';
import { parseAddress } from '#engine/cluster/names.ts';
import { TIMER_NAMES } from '#engine/cluster/types.ts';
import type { ComparedValue } from '../json/predicate-json.ts';
import type { JsonPath, ProblemCollector } from '../problem.ts';
import { formatDidYouMean, formatValueForError } from '../schema/schema-builders.ts';
import type { PredicateJson } from '../types.ts';

/** Reports references to hosts that do not exist. */
interface NameCheck {
  check(name: string | undefined, path: JsonPath): void;
}

/** Checks that a predicate names an existing event type and valid values for its fields. */
export function checkPredicate(
  when: PredicateJson,
  path: JsonPath,
  known: NameCheck,
  problems: ProblemCollector,
): void {
  known.check(when.server, [...path, 'server']);

  const kinds = getFactFields(when.type);
  if (kinds === null) {
    const all = Object.keys(FACT_FIELDS).join(', ');
    problems.add(
      [...path, 'type'],
      `there is no event "${when.type}"; there are ${all}${formatDidYouMean(when.type, Object.keys(FACT_FIELDS))}`,
    );
    return;
  }

  for (const [field, value] of comparedFields(when)) {
    const kind = Object.hasOwn(kinds, field) ? kinds[field] : undefined;
    if (kind === undefined) {
      const names = ['server', 'nth', ...Object.keys(kinds)].join(', ');
      problems.add([...path, field], `${when.type} cannot be matched on this field; use ${names}`);
    } else if (!matchesKind(kind, value))
      problems.add([...path, field], `expected ${EXPECTED[kind]}, found ${formatValueForError(value)}`);
    else if (kind === 'address' && typeof value === 'string') known.check(value, [...path, field]);
  }
}

const EXPECTED: { readonly [K in FieldKind]: string } = {
  address: 'a server or client such as "S1"',
  timer: '"election" or "heartbeat"',
  number: 'a number',
  text: 'a text',
  flag: 'true or false',
};

function matchesKind(kind: FieldKind, value: ComparedValue): boolean {
  switch (kind) {
    case 'address':
      return value === null || (typeof value === 'string' && parseAddress(value) !== null);
    case 'timer':
      return typeof value === 'string' && (TIMER_NAMES as readonly string[]).includes(value);
    case 'number':
      return typeof value === 'number';
    case 'text':
      return typeof value === 'string';
    case 'flag':
      return typeof value === 'boolean';
  }
}

function comparedFields(when: PredicateJson): [string, ComparedValue][] {
  const fields: [string, ComparedValue][] = [];
  for (const field of Object.keys(when).sort()) {
    const value = when[field];
    if (field !== 'type' && field !== 'server' && field !== 'nth' && value !== undefined) fields.push([field, value]);
  }
  return fields;
}
