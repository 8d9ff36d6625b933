import { formatAddress } from '#engine/cluster/names.ts';
import type { QueryServers } from '#scenario/conditions/server-names.ts';
import type { HostNamer } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';

/**
 * Returns how queries refer to the servers of a run. A script's servers go by its names, and those of a recorded run by
 * their author's numbers. Other labels are not used, because they could hide a name of the query language.
 */
export function getQueryServers({ spec }: Timeline, name: HostNamer): QueryServers {
  const labels = Array.from({ length: spec.servers }, (_, index) => name(index + 1));
  if (spec.script !== undefined)
    return labels.map((label, index) => (/^[A-Za-z_]\w*$/.test(label) ? label : formatAddress(index + 1)));
  return spec.recorded !== undefined && labels.every((label) => /^S\d+$/.test(label)) ? labels : spec.servers;
}
