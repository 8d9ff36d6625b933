import { formatCommandLabel, formatOperation } from '#engine/cluster/command-text.ts';
import type { Server } from '#raft/server.ts';
import { type IndexedEntry, listEntries } from '../history.ts';

export function hasName({ command }: IndexedEntry, name: string): boolean {
  if (command.kind === 'configuration') {
    const { old, voters } = command.configuration;
    const sets = [...name.matchAll(/\{(.*?)\}/g)].map(([, set = '']) => set.replace(/[S ]/g, ''));
    if (sets.length > 0) return sets.join('|') === (old === null ? [voters] : [old, voters]).join('|');
    return name.toLowerCase() === (old === null ? 'the new configuration' : 'the joint configuration');
  }
  const isRead = command.kind === 'client' && command.operation.kind === 'get';
  return name.replace(/[“”]/g, '') === (isRead ? formatOperation(command.operation) : formatCommandLabel(command));
}

/** Returns the indexes of the entries that a phrase names in a log. Empty unless the log or its snapshot has them all. */
export function findNamedIndexes(phrase: string | undefined, server: Pick<Server, 'log'> | null | undefined): number[] {
  if (phrase === undefined || server === null || server === undefined) return [];
  const { log } = server;

  const range = /[Ee]ntr(?:y|ies) (\d+)(?:(?:–| and )(\d+))?(?: from terms? (\d+)(?:–(\d+))?)?/.exec(phrase);
  if (range === null) {
    const names = phrase.includes('{') ? [phrase] : phrase.split(' and ');
    const found = names.map((name) => listEntries(server).findLast((entry) => hasName(entry, name))?.index);
    return found.every((index) => index !== undefined) ? found : [];
  }

  const [, first = 0, last = first, , lastTerm = range[3]] = range;
  const term = log.termAt(Number(last));
  if (Number(last) > log.lastIndex || (lastTerm !== undefined && (term ?? Number(lastTerm)) !== Number(lastTerm)))
    return [];
  return Array.from({ length: Number(last) - Number(first) + 1 }, (_, offset) => Number(first) + offset);
}
