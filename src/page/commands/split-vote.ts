import type { Job } from '#base/job.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { type ClusterAction, ELECTION_TIMER } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { applyActionsAtCursor } from '../store/branches/branching.ts';
import { getCurrentBranch } from '../store/current-run.ts';
import type { RunDocument } from '../store/types.ts';

/** Bounds a trial in a run with very many events. */
const MAX_TRIAL_STEPS = 500;

/** Returns the sets of at least two servers, the smallest first. */
function listRivalSets(servers: readonly Address[]): Address[][] {
  const subsets: Address[][] = [[]];
  for (const id of servers) subsets.push(...subsets.map((set) => [...set, id]));
  return subsets.filter(({ length }) => length > 1).sort((a, b) => a.length - b.length);
}

function splitsVote(snapshot: RunDocument, actions: readonly ClusterAction[]): boolean {
  const { timeline } = getCurrentBranch(applyActionsAtCursor(snapshot, actions));
  // No other timer can expire and interfere before the shortest timeout, once the vote requests have reset it.
  timeline.extendTo({ atUs: snapshot.cursor.atUs + timeline.spec.electionTimeout.lowUs, maxSteps: MAX_TRIAL_STEPS });
  const changes = timeline.laneChanges.filter(({ step }) => step > snapshot.cursor.step);
  const terms = changes.filter(({ role }) => role === 'candidate').map(({ term }) => term);
  return (
    terms[0] !== undefined &&
    terms[0] === terms[1] &&
    !changes.some(({ role, state }) => role === 'leader' && state !== 'down')
  );
}

/**
 * Finds, by trial, the fewest servers whose timeouts at the cursor end in an election without a winner. The leader
 * crashes first if its vote would decide every such election. Null if nothing works, as with pre-votes.
 */
export function* findSplitVoteActions(snapshot: RunDocument): Job<readonly ClusterAction[] | null, number> {
  const world = getCurrentBranch(snapshot).timeline.worldAt(snapshot.cursor.step);
  const followers = world.hosts
    .filter(({ up, paused, state }) => up && !paused && state.kind === 'server' && state.raft.role !== 'leader')
    .map(({ address }) => address);
  const timeouts = listRivalSets(followers).map((set) =>
    set.map((server): ClusterAction => ({ do: 'fireTimer', server, timer: ELECTION_TIMER })),
  );
  const server = findCurrentLeader(world)?.host.address;
  const withCrash =
    server === undefined ? [] : timeouts.map((actions): ClusterAction[] => [{ do: 'crash', server }, ...actions]);
  const trials = [...timeouts, ...withCrash];
  for (const [index, actions] of trials.entries()) {
    if (splitsVote(snapshot, actions)) return actions;
    yield index / trials.length;
  }
  return null;
}
