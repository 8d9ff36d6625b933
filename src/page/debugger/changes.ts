import { US_PER_MS } from '../../base/time.ts';
import { ELECTION_TIMER, type ServerMember, TIMER_NAMES, type World } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { followersOf, type Server } from '../../raft/server.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';

/** A value of a server that an event changed. */
export interface ChangedValue {
  readonly name: string;
  readonly was: string;
  readonly now: string;
}

/** Formatted state variables of a server, keyed by their names in the Raft paper. */
export type ServerValueTable = ReadonlyMap<string, string>;

/** Formats the state that survives a restart: currentTerm, votedFor and the log. */
export function formatPersistentState(
  server: Pick<Server, 'currentTerm' | 'votedFor' | 'log'>,
  text: Messages,
  name: HostNamer,
): ServerValueTable {
  const { log, votedFor, currentTerm } = server;
  return new Map([
    ['currentTerm', String(currentTerm)],
    ['votedFor', votedFor === null ? text.common.none : name(votedFor)],
    ['log', text.inspector.entries(log.baseIndex + 1, log.lastIndex)],
  ]);
}

/** Formats the last index and term of the server's snapshot. */
export function formatSnapshotState({ snapshot }: Pick<Server, 'snapshot'>, text: Messages): ServerValueTable {
  const { snapshotEnd } = text.inspector;
  return new Map([
    ['snapshot', snapshot === null ? text.common.none : snapshotEnd(snapshot.lastIndex, snapshot.lastTerm)],
  ]);
}

/** Formats the in-memory state that is lost in a crash. */
export function formatVolatileState(server: Server, text: Messages, name: HostNamer): ServerValueTable {
  return new Map([
    ['role', text.common.roles[server.role]],
    ['leaderId', server.leaderId === null ? text.common.none : name(server.leaderId)],
    ['commitIndex', String(server.commitIndex)],
    ['lastApplied', String(server.lastApplied)],
  ]);
}

function formatLeaderState(server: Server, text: Messages, name: HostNamer): ServerValueTable {
  const values = new Map<string, string>();
  if (server.role !== 'leader') return values;
  values.set('transfer', server.transfer === null ? text.common.none : name(server.transfer.to));
  for (const id of followersOf(server)) {
    values.set(`nextIndex[${name(id)}]`, String(server.nextIndex[id] ?? 0));
    values.set(`matchIndex[${name(id)}]`, String(server.matchIndex[id] ?? 0));
  }
  return values;
}

/** Returns the remaining time of a server's timer in microseconds, or null if the timer is not running. */
export function timerLeftUs(world: World, server: Address, timer: number): number | null {
  const hostIndex = world.hosts.findIndex((host) => host.address === server);
  const index = hostIndex * TIMER_NAMES.length + timer;
  const due = world.timerDueUs[index] ?? Infinity;
  return due === Infinity ? null : Math.max(0, due - world.nowUs);
}

function memberAt(world: World, server: Address): ServerMember | null {
  const state = world.hosts.find((host) => host.address === server)?.state;
  return state?.kind === 'server' ? state : null;
}

/** Lists the server's values that differ between the worlds before and after an event, in the Raft paper's order. */
export function listServerChanges(
  before: World,
  after: World,
  server: Address,
  text: Messages,
  name: HostNamer,
): ChangedValue[] {
  const oldState = memberAt(before, server)?.raft;
  const newState = memberAt(after, server)?.raft;
  if (oldState === undefined || newState === undefined) return [];
  const changes: ChangedValue[] = [];
  if (oldState !== newState) {
    const tables = [formatPersistentState, formatSnapshotState, formatVolatileState];
    for (const table of tables) changes.push(...diffTables(table(oldState, text, name), table(newState, text, name)));
    changes.push(...diffTables(formatLeaderState(oldState, text, name), formatLeaderState(newState, text, name)));
  }
  const leftBefore = timerLeftUs(before, server, ELECTION_TIMER);
  const leftAfter = timerLeftUs(after, server, ELECTION_TIMER);
  if (leftAfter !== null && (leftBefore === null || leftAfter > leftBefore)) {
    const passed = after.nowUs - before.nowUs;
    changes.push({
      name: text.inspector.electionTimer,
      was:
        leftBefore === null ? text.inspector.stopped : `${Math.round(Math.max(0, leftBefore - passed) / US_PER_MS)} ms`,
      now: `${Math.round(leftAfter / US_PER_MS)} ms`,
    });
  }
  return changes;
}

/**
 * Compares only the keys present in both tables, so a new leader's nextIndex and matchIndex do not count as changes.
 */
function diffTables(was: ServerValueTable, now: ServerValueTable): ChangedValue[] {
  const changes: ChangedValue[] = [];
  for (const [name, value] of now) {
    const old = was.get(name);
    if (old !== undefined && old !== value) changes.push({ name, was: old, now: value });
  }
  return changes;
}
