import type { EntryName } from '#analysis/logs/entry-name.ts';
import { formatCommandLabel, formatOperation } from '#engine/cluster/command-text.ts';
import type { Command } from '#raft/command.ts';
import { fillTemplate } from '../template.ts';
import type { Texts } from '../texts.ts';
import { formatListWithAnd } from './events/event-context.ts';

/** Returns `x=1 and x=2`, `entries 3–7` or `entry 8 from term 3`. */
export function formatEntryName(name: EntryName, texts: Texts): string {
  if (name.commands === null) return formatEntryIndexes(name, texts);

  const labels = name.commands.map((command) => nameCommand(command, texts));
  return formatListWithAnd(labels, texts);
}

/** Names entries without their commands, for places that have no room for those. */
export function formatEntryIndexes({ first, last, terms, tieBreaker }: EntryName, texts: Texts): string {
  const { entry, pair, range, ofTerm, ofTerms, withCommand } = texts.entryNames;
  const several = last === first + 1 ? pair : range;
  const indexes = fillTemplate(first === last ? entry : several, { first, last });
  if (terms === null) return indexes;

  const [term, lastTerm] = terms;
  const entries =
    term === lastTerm ? fillTemplate(ofTerm, { indexes, term }) : fillTemplate(ofTerms, { indexes, term, lastTerm });
  if (tieBreaker === null) return entries;
  return fillTemplate(withCommand, { entries, command: formatCommandLabel(tieBreaker) });
}

/** Quotes what would not read as a command: a read, and the bare numbers that traces often use. */
export function nameCommand(command: Command, { entryNames }: Texts): string {
  if (command.kind === 'configuration')
    return command.configuration.old === null ? entryNames.newConfiguration : entryNames.jointConfiguration;

  const isRead = command.kind === 'client' && command.operation.kind === 'get';
  const label = isRead ? formatOperation(command.operation) : formatCommandLabel(command);
  return /^\p{L}\S*$/u.test(label) ? label : `“${label}”`;
}
