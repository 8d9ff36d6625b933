import type { QueryServers } from '../../run/query/server-names.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { HostNamer } from '../../texts/types.ts';

/**
 * Returns how queries refer to the servers of a run. Those of a recorded run keep their author's numbers. Other labels
 * are not used, because they need not be identifiers and could hide a name of the query language.
 */
export function getQueryServers({ spec }: Timeline, name: HostNamer): QueryServers {
  const labels = Array.from({ length: spec.servers }, (_, index) => name(index + 1));
  return spec.recorded !== undefined && labels.every((label) => /^S\d+$/.test(label)) ? labels : spec.servers;
}
