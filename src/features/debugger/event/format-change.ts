import type { ServerId } from '#raft/configuration.ts';
import type { FieldChange, FieldValue } from '../model/server-changes.ts';
import type { DebuggerTextContext } from '../texts/index.ts';

export function formatFieldValue(value: FieldValue | undefined, { texts, name }: DebuggerTextContext): string {
  const { common, inspector, workbench } = texts;
  if (value === undefined) return common.none;
  if (typeof value === 'boolean') return value ? common.yes : common.no;
  if (typeof value !== 'object') return String(value);
  if ('role' in value) return common.roles[value.role];

  if ('snapshot' in value) {
    const { snapshot } = value;
    return snapshot === null ? common.none : inspector.snapshotEnd(snapshot.lastIndex, snapshot.lastTerm);
  }

  const formatServers = (servers: readonly ServerId[]): string => servers.map(name).join(' ') || common.none;
  const { servers, old = null } = value;
  return old === null ? formatServers(servers) : workbench.joint(formatServers(old), formatServers(servers));
}

/** Returns a name such as `commitIndex`, `nextIndex[S2]` or, for all of several followers, `nextIndex[all]`. */
export function formatFieldName(
  change: FieldChange,
  followers: readonly ServerId[],
  { texts, name }: DebuggerTextContext,
): string {
  const { peers } = change;
  if (peers.length === 0) return change.name;

  const isEveryFollower =
    peers.length > 1 && peers.length === followers.length && followers.every((id) => peers.includes(id));
  return `${change.name}[${isEveryFollower ? texts.card.allFollowers : peers.map(name).join(' ')}]`;
}
