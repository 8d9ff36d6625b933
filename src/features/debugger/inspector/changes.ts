import type { ServerValueTable } from '#page/controls/inspector/inspector-components.tsx';
import type { Server } from '#raft/server.ts';
import type { HostNamer } from '#texts/types.ts';
import type { DebuggerTexts } from '../texts/index.ts';

/** Formats the state that survives a restart: currentTerm, votedFor and the log. */
export function formatPersistentState(
  server: Pick<Server, 'currentTerm' | 'votedFor' | 'log'>,
  texts: DebuggerTexts,
  name: HostNamer,
): ServerValueTable {
  const { log, votedFor, currentTerm } = server;
  return new Map([
    ['currentTerm', String(currentTerm)],
    ['votedFor', votedFor === null ? texts.common.none : name(votedFor)],
    ['log', texts.inspector.entries(log.baseIndex + 1, log.lastIndex)],
  ]);
}

/** Formats the last index and term of the server's snapshot. */
export function formatSnapshotState({ snapshot }: Pick<Server, 'snapshot'>, texts: DebuggerTexts): ServerValueTable {
  const { snapshotEnd } = texts.inspector;
  return new Map([
    ['snapshot', snapshot === null ? texts.common.none : snapshotEnd(snapshot.lastIndex, snapshot.lastTerm)],
  ]);
}

/** Formats the in-memory state that is lost in a crash. */
export function formatVolatileState(server: Server, texts: DebuggerTexts, name: HostNamer): ServerValueTable {
  return new Map([
    ['role', texts.common.roles[server.role]],
    ['leaderId', server.leaderId === null ? texts.common.none : name(server.leaderId)],
    ['commitIndex', String(server.commitIndex)],
    ['lastApplied', String(server.lastApplied)],
  ]);
}
