import type { ServerValueTable } from '#page/controls/inspector/inspector-components.tsx';
import type { Server } from '#raft/server.ts';
import type { Messages } from '#texts/index.ts';
import type { HostNamer } from '#texts/types.ts';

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
