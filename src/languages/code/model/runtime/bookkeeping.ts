import type { ServerId } from '#raft/configuration.ts';
import { createSet, createTable, getItems, hasType, isList, type Value } from '../language/values.ts';
import { MAX_INDEX } from './messages.ts';

/** A program may use names such as `votes` and `clients` in its own way. They are read only if they hold what Raft's do. */

/** Returns null unless the value is a collection of servers. */
export function readServers(value: Value): ServerId[] | null {
  const items = getItems(value);
  if (items === null || !items.every((item) => hasType(item, 'host'))) return null;
  return items.map(({ address }) => address);
}

export function isIndex(value: Value): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= MAX_INDEX;
}

/** Returns what a variable holds once the engine's value is given to it. One that is used in another way stays as it is. */
export function adoptValue(name: string, own: Value, given: Value): Value {
  if (own === null) return given;

  switch (name) {
    case 'currentLeader':
      return hasType(own, 'host') ? given : own;
    case 'votes':
    case 'answered':
      if (readServers(own) === null || hasType(own, 'table')) return own;
      return hasType(own, 'set') ? createSet(getItems(given) ?? []) : given;
    case 'clients':
      return holdsWaitingClients(own) ? given : own;
    case 'installing':
      return holdsIndexes(own) ? given : own;
    case 'nextIndex':
    case 'matchIndex':
    case 'awaited':
      if (!holdsIndexes(own)) return own;
      if (!hasType(own, 'table') || !hasType(given, 'table')) return given;
      // A program may keep elements that the engine lacks, such as `matchIndex[me]`.
      return createTable(own.fallback, [...own.items.entries(), ...given.items.entries()]);
    default:
      return given;
  }
}

function holdsWaitingClients(own: Value): boolean {
  if (!hasType(own, 'table') || own.fallback !== null) return false;
  return own.items.elements().every(({ key, value }) => isIndex(key) && hasType(value, 'client'));
}

/** An empty list counts too, as the first value of what becomes a table. */
function holdsIndexes(own: Value): boolean {
  if (isList(own)) return own.length === 0;
  return hasType(own, 'table') && own.items.values().every((value) => value === null || typeof value === 'number');
}
