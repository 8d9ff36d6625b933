import type { FieldKind } from '#base/variants.ts';
import { RAFT_NOTES } from '#raft/notes.ts';
import { SIM_FACTS } from '../simulation/events.ts';
import { SESSION_NOTES } from './sessions.ts';
import { CLUSTER_NOTES } from './types.ts';

export type { FieldKind };

interface FactFields {
  readonly [field: string]: FieldKind;
}

interface FactMembers {
  readonly [name: string]: { readonly kind: FieldKind | null; readonly options?: readonly string[] };
}

const FACTS: { readonly [type: string]: FactMembers } = {
  ...SIM_FACTS,
  ...RAFT_NOTES,
  ...CLUSTER_NOTES,
  ...SESSION_NOTES,
};

/** Every type of trace event, with the scalar fields that a condition can compare. */
export const FACT_FIELDS: { readonly [type: string]: FactFields } = Object.fromEntries(
  Object.entries(FACTS).map(([type, members]) => [type, scalarFields(members)]),
);

/** Returns the allowed values of an event's enum field, or an empty list for any other field. */
export function getFactFieldOptions(type: string, field: string): readonly string[] {
  return FACTS[type]?.[field]?.options ?? [];
}

function scalarFields(members: FactMembers): FactFields {
  const fields: { [field: string]: FieldKind } = {};
  for (const [name, { kind }] of Object.entries(members)) {
    if (kind !== null) fields[name] = kind;
  }
  return fields;
}

/** Returns the scalar fields of an event type, or null if there is no such type. */
export function getFactFields(type: string): FactFields | null {
  return Object.hasOwn(FACT_FIELDS, type) ? (FACT_FIELDS[type] ?? null) : null;
}
