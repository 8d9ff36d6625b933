import type { ClusterSpec } from '#engine/cluster/types.ts';
import { type Configuration, NO_CONFIGURATION } from '#raft/configuration.ts';
import { type Log, latestConfiguration } from '#raft/log.ts';
import type { Texts } from '#texts/texts.ts';

/** Names the two configurations of a joint change as their cells do: `old+new` and `new`. Null for any other. */
export function nameJointPhase(
  configuration: Configuration,
  log: Log,
  index: number,
  { spec, texts }: { readonly spec: ClusterSpec; readonly texts: Texts },
): string | null {
  // The cells of a recorded run list the members.
  if (spec.recorded !== undefined) return null;
  if (configuration.old !== null) return texts.table.changes.joint;

  const previous = latestConfiguration(log, index - 1, NO_CONFIGURATION).configuration;
  return previous.old === null ? null : texts.table.changes.final;
}
