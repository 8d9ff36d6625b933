import type { ProgramState, ServerDisk, ServerTask } from '#engine/cluster/types.ts';
import { extractDurableState } from '#raft/server.ts';
import { asOptionalServer } from '../language/conversions.ts';
import { LIMITS } from '../language/limits.ts';
import { CodeError } from '../language/problems.ts';
import type { Value, Variables } from '../language/values.ts';
import { asTerm } from './messages.ts';
import type { ServerTurn } from './server-turn.ts';
import { encodeVariables, toDurableVariables } from './variables.ts';

/** What a program has written besides the term, the vote and the log. */
interface StoredExtras extends ProgramState {
  readonly values: Variables;
}

const DURABLE_NAMES = ['currentTerm', 'votedFor', 'log'];
const NO_VALUES: Variables = new Map();

function getExtras({ program }: ServerDisk): Variables {
  return (program as StoredExtras | undefined)?.values ?? NO_VALUES;
}

/** Returns what will be on the disk once its pending writes have completed. */
export function getLatestDisk({ host, before }: ServerTask): ServerDisk {
  return host.writes.at(-1)?.disk ?? host.disk ?? before.raft;
}

/** Reads `disk.<name>`. What was never written has its declared value. */
export function readFromDisk({ task, raft, firstValues }: ServerTurn, name: string): Value | undefined {
  const disk = task.host.disk ?? raft;
  const isBlank = disk.currentTerm === 0 && disk.votedFor === null && disk.log.lastIndex === 0;
  const stored = DURABLE_NAMES.includes(name) && !isBlank ? toDurableVariables(disk) : getExtras(disk);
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

  const extras = [...values].filter(([name]) => !DURABLE_NAMES.includes(name));
  const latestExtras = getExtras(latest);
  const hasSameExtras =
    extras.length === latestExtras.size && extras.every(([name, value]) => latestExtras.get(name) === value);
  const hasSameLog = log === latest.log || log.lastIndex + latest.log.lastIndex === 0;
  if (hasSameExtras && hasSameLog && currentTerm === latest.currentTerm && votedFor === latest.votedFor) return null;
  if (turn.earlierUsage.writes === LIMITS.writes) throw new CodeError('tooManyWrites', { limit: LIMITS.writes });

  const disk = { ...extractDurableState(turn.raft), currentTerm, votedFor, log };
  return extras.length === 0 ? disk : { ...disk, program: createExtras(new Map(extras)) };
}

function createExtras(values: Variables): StoredExtras {
  return { values, encode: () => encodeVariables(values) };
}
