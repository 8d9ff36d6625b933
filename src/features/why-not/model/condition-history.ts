import { hasEntry } from '#analysis/logs/entry-copies.ts';
import type { Job } from '#base/job.ts';
import type { World } from '#engine/cluster/types.ts';
import { isLinkCut, isLinkOpen } from '#engine/simulation/links.ts';
import type { WhyNotCondition } from '#languages/driver/model/preconditions/condition.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { type Timeline, WAYPOINT_INTERVAL_STEPS } from '#timeline/timeline.ts';

/**
 * Finds the step that last changed each condition, going back from `step`. The result lacks a condition that has not
 * changed since the start of the run, and one that is not a fact of the state.
 */
export function* findLastChanges(
  timeline: Timeline,
  step: number,
  conditions: readonly WhyNotCondition[],
): Job<ReadonlyMap<WhyNotCondition, number>> {
  const now = new ClusterView(timeline.spec, timeline.worldAt(step));
  const unresolved = new Set(conditions.filter((condition) => readFact(now, condition) !== undefined));
  const lastChanges = new Map<WhyNotCondition, number>();

  for (const world of listWorldsBefore(timeline, step)) {
    if (unresolved.size === 0) break;

    const before = new ClusterView(timeline.spec, world);
    for (const condition of unresolved) {
      if (readFact(before, condition) === readFact(now, condition)) continue;
      lastChanges.set(condition, world.step + 1);
      unresolved.delete(condition);
    }
    yield;
  }
  return lastChanges;
}

/** Yields the newest world first. A timeline replays only forwards, so this takes one checkpoint's steps at a time. */
function* listWorldsBefore(timeline: Timeline, step: number): Generator<World, void> {
  for (let last = step - 1; last > 0;) {
    const first = last - ((last - 1) % WAYPOINT_INTERVAL_STEPS);
    const worlds: World[] = [];
    timeline.visitRuns(first, last, (run): undefined => void worlds.push(run.world()));
    yield* worlds.reverse();
    last = first - 1;
  }
  if (step > 0) yield timeline.worldAt(0);
}

/**
 * Returns a value that changes exactly when the condition's sentence does. Undefined for a claim that only makes sense
 * within an answer, such as that a majority would vote for a server.
 */
function readFact(view: ClusterView, { claim, holds, onceLeader }: WhyNotCondition): unknown {
  if (onceLeader !== undefined) return undefined;

  const server = 'server' in claim && claim.server !== null ? view.server(claim.server) : null;
  const hasClaimedEntry = 'index' in claim && 'term' in claim && server !== null && hasEntry(server.log, claim);
  switch (claim.key) {
    case 'running': {
      const host = view.host(claim.server);
      return host?.up === true ? host.paused : 'crashed';
    }
    case 'linked':
      return isLinkCut(view.world, claim.from, claim.to) ? 'cut' : isLinkOpen(view.world, claim.from, claim.to);
    case 'leads':
      // An unmet claim is about the next leader, whom the answer chooses.
      return holds ? server?.role === 'leader' : undefined;
    case 'stores':
      return hasClaimedEntry;
    case 'holdsEntry':
      return hasClaimedEntry || (server?.log.termAt(claim.index) ?? null);
    default:
      return undefined;
  }
}
