import { getFactFields } from '#engine/cluster/fact-fields.ts';
import { formatAddress, parseAddress, parseAddressOrThrow } from '#engine/cluster/names.ts';
import { TIMER_NAMES } from '#engine/cluster/types.ts';
import type { EventPredicate } from '#engine/simulation/types.ts';
import type { PredicateJson } from '../types.ts';

export type ComparedValue = EventPredicate['fields'][string];

/** The inverse of `predicateFromJson`. Omits default values. */
export function predicateToJson(predicate: EventPredicate): PredicateJson {
  const kinds = getFactFields(predicate.type) ?? {};
  const fields: { [name: string]: ComparedValue } = {};
  for (const field of Object.keys(predicate.fields).sort()) {
    const value = predicate.fields[field] ?? null;
    if (kinds[field] === 'address' && typeof value === 'number') fields[field] = formatAddress(value);
    else if (kinds[field] === 'timer' && typeof value === 'number') fields[field] = TIMER_NAMES[value] ?? value;
    else fields[field] = value;
  }

  const selector: { type: string; server?: string; nth?: number } = { type: predicate.type };
  if (predicate.server !== null) selector.server = formatAddress(predicate.server);
  if (predicate.nth !== 1) selector.nth = predicate.nth;
  return { ...selector, ...fields };
}

/**
 * Converts a validated predicate to the engine's form. A string that looks like a host name is converted to an address;
 * the only other trace values that can look like one are the event names of a small protocol.
 */
export function predicateFromJson({ type, server, nth = 1, ...when }: PredicateJson): EventPredicate {
  const fields: { [name: string]: ComparedValue } = {};
  for (const field of Object.keys(when).sort()) {
    const value = when[field];
    if (value === undefined) continue;
    if (field === 'timer') fields[field] = (TIMER_NAMES as readonly string[]).indexOf(String(value));
    else fields[field] = typeof value === 'string' && type !== 'Did' ? (parseAddress(value) ?? value) : value;
  }
  return { type, server: server === undefined ? null : parseAddressOrThrow(server), fields, nth };
}
