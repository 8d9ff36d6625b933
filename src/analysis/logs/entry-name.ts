import { createWeakCache, weakMemoize } from '#base/memoize.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import type { Command } from '#raft/command.ts';
import { entriesOf, Log } from '#raft/log.ts';

/** Consecutive entries of a log, from index `first` to `last` inclusive. */
export interface EntrySpan {
  readonly log: Log;
  readonly first: number;
  readonly last: number;
}

/** What tells some entries from all others in sight. `formatEntryName` puts it into words. */
export interface EntryName {
  readonly first: number;
  readonly last: number;
  /** The command of each entry. Null unless every one of them identifies its entry. */
  readonly commands: readonly Command[] | null;
  /** The terms of the first and the last entry. Null if the indexes suffice, because no log has another entry there. */
  readonly terms: readonly [first: number, last: number] | null;
  /** The last entry's command if even its index and term fit another entry, which takes a violation of Log Matching. */
  readonly tieBreaker: Command | null;
}

/** More entries than this are named by their indexes. */
const MAX_NAMED_COMMANDS = 2;
/** Only this many entries of a log or a span are compared, which is more than a picture shows at once. */
const MAX_COMPARED_ENTRIES = 64;

export function listLogs(world: Pick<World, 'hosts'>): Log[] {
  return listRaftStates(world).map(({ log }) => log);
}

/**
 * Chooses the shortest name that fits no other entry in the logs in sight: the commands, or else the indexes, with the
 * terms if another log has a different entry at one of those indexes.
 */
export function chooseEntryName(span: EntrySpan, logsInSight: readonly Log[]): EntryName {
  const { log, first, last } = span;
  const logs = [...new Set([log, ...logsInSight])];

  const firstTerm = log.termAt(first) ?? log.baseTerm;
  const lastTerm = log.termAt(last) ?? log.lastTerm;
  const rivalries = logs.flatMap((other) => listRivalries(span, other));

  return {
    first,
    last,
    commands: findIdentifyingCommands(span, logs),
    terms: rivalries.length > 0 ? [firstTerm, lastTerm] : null,
    tieBreaker: rivalries.includes('sameTerm') ? (log.entryAt(last)?.command ?? null) : null,
  };
}

/** Names one entry that need not be in any log. `command` is undefined if only snapshots have it. */
export function chooseSingleEntryName(
  { index, term }: { readonly index: number; readonly term: number },
  command: Command | undefined,
  logsInSight: readonly Log[],
): EntryName {
  const log = command === undefined ? Log.after(index, term, []) : Log.after(index - 1, 0, [{ term, command }]);
  return chooseEntryName({ log, first: index, last: index }, logsInSight);
}

/** Lists how another log's entries differ from those of the span, index by index. */
function listRivalries({ log, first, last }: EntrySpan, other: Log): ('otherTerm' | 'sameTerm')[] {
  const end = Math.min(last, other.lastIndex);
  const start = Math.max(first, other.baseIndex, log.baseIndex, end - MAX_COMPARED_ENTRIES + 1);

  const rivalries: ('otherTerm' | 'sameTerm')[] = [];
  for (let index = start; index <= Math.min(end, log.lastIndex); index++) {
    if (log.termAt(index) !== other.termAt(index)) {
      rivalries.push('otherTerm');
      continue;
    }

    const own = log.entryAt(index)?.command;
    const theirs = other.entryAt(index)?.command;
    if (own !== undefined && theirs !== undefined && getLabel(own) !== getLabel(theirs)) rivalries.push('sameTerm');
  }
  return rivalries;
}

function findIdentifyingCommands({ log, first, last }: EntrySpan, logs: readonly Log[]): Command[] | null {
  if (last - first + 1 > MAX_NAMED_COMMANDS) return null;

  const commands: Command[] = [];
  for (let index = first; index <= last; index++) {
    const entry = log.entryAt(index);
    if (entry?.command.kind !== 'client' && entry?.command.kind !== 'configuration') return null;

    const { term, command } = entry;
    const isOther = (other: RecentEntry): boolean =>
      (other.index !== index || other.term !== term) && sharesName(command, index, other);
    if (logs.some((other) => listRecentEntries(other).some(isOther))) return null;
    commands.push(command);
  }

  // A pair from the middle of a long log is not among the recent entries.
  return new Set(commands.map(getLabel)).size === commands.length ? commands : null;
}

/** A configuration is called "the joint configuration" or "the new configuration". An earlier one is not new. */
function sharesName(command: Command, index: number, other: RecentEntry): boolean {
  if (command.kind !== 'configuration') return getLabel(command) === getLabel(other.command);
  if (other.command.kind !== 'configuration') return false;

  const isJoint = command.configuration.old !== null;
  return isJoint ? other.command.configuration.old !== null : other.index >= index;
}

interface RecentEntry {
  readonly index: number;
  readonly term: number;
  readonly command: Command;
}

const cacheLabel = createWeakCache<Command, string>();

function getLabel(command: Command): string {
  return cacheLabel(command, [], () => formatCommandLabel(command));
}

const listRecentEntries = weakMemoize((log: Log): readonly RecentEntry[] => {
  const first = Math.max(log.baseIndex, log.lastIndex - MAX_COMPARED_ENTRIES) + 1;
  const entries = entriesOf(log.range(first, MAX_COMPARED_ENTRIES));
  return entries.map(({ term, command }, offset) => ({ index: first + offset, term, command }));
});
