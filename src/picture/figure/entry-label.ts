import { formatCommandLabel } from '../../engine/cluster/command-text.ts';
import type { ClusterSpec } from '../../engine/cluster/types.ts';
import type { Entry } from '../../raft/log.ts';
import type { HostNamer } from '../../texts/types.ts';

/** Whether a script's log gave this entry as a bare term. The engine stores it as a no-op, but its command is unknown. */
export function isTermOnlyEntry({ script, initial }: ClusterSpec, index: number, { term, command }: Entry): boolean {
  if (script === undefined || command.kind !== 'noop') return false;
  return initial.some((server) => server?.log[index - 1 - (server.snapshot?.lastIndex ?? 0)]?.term === term);
}

/** Returns the command that an entry's cell shows beside its term. Empty if it has none. */
export function formatEntryLabel(spec: ClusterSpec, index: number, entry: Entry, name: HostNamer): string {
  return isTermOnlyEntry(spec, index, entry) ? '' : formatCommandLabel(entry.command, name);
}
