import { listServerHosts } from '#engine/cluster/hosts.ts';
import { isLinkCut } from '#engine/simulation/links.ts';
import { findPartition } from '#story/network.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { TextContext } from '../types.ts';
import { formatHostList, formatPartitionGroups } from './events/event-context.ts';

/**
 * Names the cuts that a what-if has taken over from its original and that are still in place. Nobody has just seen them
 * being made, and yet they shape the outcome. Null if there are none.
 */
export function describeInheritedCuts(
  timeline: Timeline,
  forkStep: number,
  step: number,
  context: TextContext,
): string | null {
  const { texts, name } = context;
  // A new partition replaces all earlier cuts.
  const isReplaced = timeline.appliedActions.some(
    (applied) => applied.action.do === 'partition' && forkStep < applied.step && applied.step <= step,
  );
  if (isReplaced || step < forkStep) return null;

  const atFork = timeline.worldAt(forkStep);
  const now = timeline.worldAt(step);
  const servers = listServerHosts(atFork).map(({ address }) => address);
  const cuts = servers
    .map((from) => ({ from, to: servers.filter((to) => isLinkCut(atFork, from, to) && isLinkCut(now, from, to)) }))
    .filter(({ to }) => to.length > 0);
  if (cuts.length === 0) return null;

  const groups = findPartition(now);
  if (groups !== null && groups.join('|') === findPartition(atFork)?.join('|'))
    return texts.branches.stillPartitioned(formatPartitionGroups(groups, context));
  return texts.branches.stillCut(cuts.map(({ from, to }) => `${name(from)} → ${formatHostList(to, context)}`));
}
