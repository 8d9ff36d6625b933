import { createWeakCache } from '#base/memoize.ts';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import { latestConfiguration } from '#raft/log.ts';
import { cloneServer, type Server } from '#raft/server.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import type { CommitPoint } from '#timeline/commitments.ts';
import { listDecisionsAt } from '#timeline/decisions.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { listKnownHolders, type Tally, tallyCopies } from './tally.ts';

/** The count by which the entry at a commit point was committed, and all before it. */
export interface CommitTally {
  readonly point: CommitPoint;
  /** The server whose configuration decided, as it was then. */
  readonly counter: Server;
  /** The term in which it was committed. Only under a wrong rule is that not the entry's term. */
  readonly inTerm: number;
  readonly tally: Tally;
  /** The servers whose disks had the entry then. */
  readonly holders: readonly ServerId[];
}

/** Lists the servers whose disks have an entry. A snapshot holds only committed entries. */
export function listDiskHolders({ hosts }: World, index: number, term: number, isCommitted: boolean): ServerId[] {
  return hosts.flatMap((host) => {
    // A recorded run has no disks.
    const log = (host.disk ?? getRaftState(host))?.log;
    const hasEntry = log !== undefined && (index < log.baseIndex ? isCommitted : log.termAt(index) === term);
    return hasEntry ? host.address : [];
  });
}

const cache = createWeakCache<CommitPoint, CommitTally | null>();

/** Returns null if no count is behind the commit, as when a follower commits too far under a broken rule. */
export function tallyCommit(timeline: Timeline, point: CommitPoint): CommitTally | null {
  return cache(point, [], () => {
    const view = new ClusterView(timeline.spec, timeline.worldAt(point.step));
    const { step, index, log } = point;
    const term = log.termAt(index) ?? 0;
    const holders = listDiskHolders(view.world, index, term, true);

    // No leader has decided these in the run, so the disks are counted.
    if (step === 0 || point.isUnknown === true) {
      const holder = listRaftStates(view.world).find((server) => server.log.termAt(index) === term);
      if (holder === undefined) return null;

      const counter = cloneServer(holder);
      counter.configuration = latestConfiguration(holder.log, index, holder.baseConfiguration).configuration;
      return { point, counter, inTerm: term, holders, tally: tallyCopies(view, counter, index, holders) };
    }

    const decisions = listDecisionsAt(timeline, step);
    const counter = decisions.findLast(({ decision }) => decision.rule === 'commitRule' && decision.outcome)?.state;
    if (counter?.role !== 'leader') return null;

    const tally = tallyCopies(view, counter, index, listKnownHolders(view, counter, index));
    return { point, counter, inTerm: counter.currentTerm, holders, tally };
  });
}

/** Returns the commit that has covered an index by this moment, known to the servers or not. */
export function findCommitTally(timeline: Timeline, world: World, index: number): CommitTally | null {
  const { commitments, spec } = timeline;
  const known = commitments.findFirst(world.step, (point) => point.index >= index);
  const point = known ?? commitments.getActualCommitPoint(spec, world);
  return point === null || point.index < index ? null : tallyCommit(timeline, point);
}
