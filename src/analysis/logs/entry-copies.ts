import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { ClusterSpec, World } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import { type Entry, Log } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import type { CommitPoint } from '#timeline/commitments.ts';
import { chooseSingleEntryName, listLogs } from './entry-name.ts';

/** Who has an entry. A snapshot holds the entries that it covers. */

export interface EntryId {
  readonly index: number;
  readonly term: number;
}

/** A moment of a run, with what the run knows of its past. */
export interface LogMoment {
  readonly spec: ClusterSpec;
  readonly world: World;
  readonly committed: CommitPoint | null;
}

/** What it takes to look up an entry that a log has compacted. */
interface KnownLogs {
  readonly world: Pick<World, 'hosts'>;
  readonly committed: CommitPoint | null;
}

export interface EntryCopies extends EntryId {
  /** A client's command, as its cell shows it. Null for any other entry, and for one that is not known any more. */
  readonly label: string | null;
  /** Whether the label fits another entry too, and so is no name for this one. */
  readonly isLabelShared: boolean;
  /** The servers that have it in their log or their snapshot, running or not. */
  readonly holders: readonly ServerId[];
  readonly serverCount: number;
}

/**
 * `coveredTerm` is the term of the entry that a snapshot covers at that index. Without it, the snapshot is taken to
 * cover any entry that is not newer than its last.
 */
export function hasEntry(log: Log, { index, term }: EntryId, coveredTerm?: number): boolean {
  if (index >= log.baseIndex) return log.termAt(index) === term;
  return coveredTerm === undefined ? term <= log.baseTerm : term === coveredTerm;
}

/**
 * Returns the log that says what a server has at an index. That is its own, unless a broken rule has kept a log that
 * conflicts with its snapshot. The snapshot then decides about the indexes that it covers.
 */
export function getLogCovering({ log, snapshot }: Server, index: number): Log {
  if (snapshot === null || index > snapshot.lastIndex) return log;
  const term = log.termAt(snapshot.lastIndex) ?? snapshot.lastTerm;
  return term === snapshot.lastTerm ? log : Log.after(snapshot.lastIndex, snapshot.lastTerm, []);
}

/** Lists logs that agree with `log` and may still have what it has compacted, the log itself first. */
function* listWitnesses({ world, committed }: KnownLogs, log: Log): Generator<Log> {
  const others = listRaftStates(world).map((server) => server.log);
  for (let point = committed; point !== null; point = point.before) others.push(point.log);

  let witness: Log | undefined = log;
  while (witness !== undefined) {
    yield witness;
    const { baseIndex, baseTerm }: Log = witness;
    witness = others.find((other) => other.baseIndex < baseIndex && other.termAt(baseIndex) === baseTerm);
  }
}

/** Returns the term of a log's entry, also if it has been compacted. Undefined if there is none, or nobody knows it. */
export function findTermAt(moment: KnownLogs, log: Log, index: number): number | undefined {
  if (index >= log.baseIndex) return log.termAt(index);
  for (const witness of listWitnesses(moment, log)) if (index >= witness.baseIndex) return witness.termAt(index);
  return undefined;
}

function findEntryAt(moment: LogMoment, log: Log, index: number): Entry | undefined {
  for (const witness of listWitnesses(moment, log)) if (index > witness.baseIndex) return witness.entryAt(index);
  return undefined;
}

export function isStoredIn(moment: LogMoment, log: Log, entry: EntryId): boolean {
  return hasEntry(log, entry, findTermAt(moment, log, entry.index));
}

export function isCommitted(moment: LogMoment, entry: EntryId): boolean {
  const { committed } = moment;
  return committed !== null && entry.index <= committed.index && isStoredIn(moment, committed.log, entry);
}

export function findEntryCopies(moment: LogMoment, { index, term }: EntryId): EntryCopies {
  const servers = listRaftStates(moment.world);
  const holders = servers.filter((server) => isStoredIn(moment, getLogCovering(server, index), { index, term }));
  const [first] = holders;
  const command = first === undefined ? undefined : findEntryAt(moment, getLogCovering(first, index), index)?.command;
  const label = command?.kind === 'client' ? formatCommandLabel(command) : null;
  const name = chooseSingleEntryName({ index, term }, command, listLogs(moment.world));
  const isLabelShared = label !== null && name.commands === null;
  return { index, term, label, isLabelShared, holders: holders.map(({ id }) => id), serverCount: servers.length };
}

/**
 * Returns a committed entry that rules out `entry`, if there is one. Terms never fall along a log, so a committed entry
 * of a newer term also rules out every later index.
 */
export function findConflictingCommittedEntry(moment: LogMoment, entry: EntryId): EntryCopies | null {
  const { committed } = moment;
  if (committed === null) return null;

  const index = Math.min(entry.index, committed.index);
  const term = findTermAt(moment, committed.log, index);
  const isRival = term !== undefined && (index === entry.index ? term !== entry.term : term > entry.term);
  return isRival ? findEntryCopies(moment, { index, term }) : null;
}
