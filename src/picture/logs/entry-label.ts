import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { configurationOfVoters, membersOf, type ServerId } from '#raft/configuration.ts';
import { type Entry, latestConfiguration } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import type { Texts } from '#texts/texts.ts';
import type { HostNamer } from '#texts/types.ts';

/** Whether a script's log gave this entry as a bare term. The engine stores it as a no-op, but its command is unknown. */
export function isTermOnlyEntry({ script, initial }: ClusterSpec, index: number, { term, command }: Entry): boolean {
  if (script === undefined || command.kind !== 'noop') return false;
  return initial.some((server) => server?.log[index - 1 - (server.snapshot?.lastIndex ?? 0)]?.term === term);
}

/** Returns the command that an entry's cell shows beside its term. Empty if it has none. */
export function formatEntryLabel(spec: ClusterSpec, index: number, entry: Entry, name: HostNamer): string {
  return isTermOnlyEntry(spec, index, entry) ? '' : formatCommandLabel(entry.command, name);
}

/** Returns what a configuration in a server's log changes, such as `+S4`, `−S1` or `old+new`. Null for other entries. */
export function formatConfigurationChange(
  { log, baseConfiguration }: Server,
  initialVoters: readonly ServerId[],
  index: number,
  { command }: Entry,
  name: HostNamer,
  { table: { changes } }: Texts,
): string | null {
  if (command.kind !== 'configuration') return null;
  const next = command.configuration;
  if (next.old !== null) return changes.joint;

  // A server that was added has never had the cluster's initial configuration.
  const base = baseConfiguration.voters.length > 0 ? baseConfiguration : configurationOfVoters(initialVoters);
  const previous = latestConfiguration(log, Math.min(index - 1, log.lastIndex), base).configuration;
  if (previous.old !== null) return changes.final;

  const listNew = (servers: readonly ServerId[], known: readonly ServerId[]): string[] =>
    servers.filter((id) => !known.includes(id)).map((id) => name(id));
  const learners = listNew(next.learners, previous.learners);
  if (learners.length > 0) return changes.learner(learners.join(','));

  const added = listNew(next.voters, previous.voters).map((server) => `+${server}`);
  const removed = listNew(membersOf(previous), membersOf(next)).map((server) => `−${server}`);
  return [...added, ...removed].join('') || null;
}
