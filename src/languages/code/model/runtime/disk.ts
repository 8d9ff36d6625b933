import type { ProgramState, ServerDisk, ServerTask } from '#engine/cluster/types.ts';
import { extractDurableState } from '#raft/server.ts';
import { asOptionalServer } from '../language/conversions.ts';
import { LIMITS } from '../language/limits.ts';
import { CodeError } from '../language/problems.ts';
import type { Value, Variables } from '../language/values.ts';
import { asTerm } from './messages.ts';
import type { ServerTurn } from './server-turn.ts';
import { asOptionalSnapshot } from './snapshots.ts';
import { encodeVariables, toDurableVariables } from './variables.ts';

/** What a program has written besides the term, the vote, the log and the snapshot. */
interface StoredExtras extends ProgramState {
  readonly values: Variables;
}

const DURABLE_NAMES = ['currentTerm', 'votedFor', 'log'];
const NO_VALUES: Variables = new Map();

function isDurable(name: string, { listing }: ServerTurn): boolean {
  return DURABLE_NAMES.includes(name) || (name === 'snapshot' && listing.hasSnapshots);
}

function getExtras({ program }: ServerDisk): Variables {
  return (program as StoredExtras | undefined)?.values ?? NO_VALUES;
}

/** Returns what will be on the disk once its pending writes have completed. */
export function getLatestDisk({ host, before }: ServerTask): ServerDisk {
  return host.writes.at(-1)?.disk ?? host.disk ?? before.raft;
}

/** Reads `disk.<name>`. What was never written has its declared value. */
export function readFromDisk(turn: ServerTurn, name: string): Value | undefined {
  const { task, raft, firstValues, listing } = turn;
  const disk = task.host.disk ?? raft;
  const isBlank = disk.currentTerm === 0 && disk.votedFor === null && disk.log.lastIndex === 0;
  const isWritten = name === 'snapshot' ? disk.snapshot !== null : !isBlank;
  const stored = isDurable(name, turn) && isWritten ? toDurableVariables(disk, listing) : getExtras(disk);
  return stored.has(name) ? stored.get(name) : firstValues.get(name);
}

/** Returns the contents that the turn's last `disk.write` gives the disk, or null if it would still hold `latest`. */
export function findDiskChange(turn: ServerTurn, latest: ServerDisk): ServerDisk | null {
  if (turn.written === null) return null;
  const { values, line } = turn.written;
  turn.line = line;

  const read = (name: string): Value => (values.has(name) ? values : turn.firstValues).get(name) ?? null;
  const currentTerm = asTerm(read('currentTerm'), 'currentTerm');
  const votedFor = asOptionalServer(read('votedFor'), 'votedFor');
  const log = turn.toLog(read('log'));
  const snapshot = turn.listing.hasSnapshots ? asOptionalSnapshot(read('snapshot')) : latest.snapshot;

  const extras = [...values].filter(([name]) => !isDurable(name, turn));
  const latestExtras = getExtras(latest);
  const hasSameExtras =
    extras.length === latestExtras.size && extras.every(([name, value]) => latestExtras.get(name) === value);
  const hasSameLog = log === latest.log || log.lastIndex + latest.log.lastIndex === 0;
  const hasSameVote = currentTerm === latest.currentTerm && votedFor === latest.votedFor;
  if (hasSameExtras && hasSameLog && hasSameVote && snapshot === latest.snapshot) return null;
  if (turn.earlierUsage.writes === LIMITS.writes) throw new CodeError('tooManyWrites', { limit: LIMITS.writes });

  const disk = { ...extractDurableState(turn.raft), currentTerm, votedFor, log, snapshot };
  return extras.length === 0 ? disk : { ...disk, program: createExtras(new Map(extras)) };
}

function createExtras(values: Variables): StoredExtras {
  return { values, encode: () => encodeVariables(values) };
}
