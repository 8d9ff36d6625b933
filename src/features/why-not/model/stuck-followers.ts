import type { LeadershipStatus } from '#analysis/preconditions/stall.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { INITIAL_PLAN_PROGRESS } from '#engine/simulation/world.ts';
import type { ServerId } from '#raft/configuration.ts';
import { ClusterView } from '#timeline/cluster-view.ts';

/** A follower that exchanges messages with its leader, and lacks entries that the leader believes it to have. */
export interface StuckFollower {
  readonly server: ServerId;
  readonly leader: ServerId;
  readonly matchIndex: number;
}

/** Long enough for many heartbeats and their replies. */
const TRIAL_TIMEOUTS = 2;

/** A leader with the right switch notices the gap, so a copy of the run has to show that it stays. */
export function listStuckFollowers(view: ClusterView, [leader]: LeadershipStatus['leaders']): StuckFollower[] {
  const { spec, world } = view;
  if (leader?.state !== 'followed' || spec.recorded !== undefined) return [];

  const listGaps = (moment: ClusterView): StuckFollower[] => {
    const state = moment.server(leader.server);
    if (state?.role !== 'leader' || state.currentTerm !== leader.term) return [];
    return leader.answers
      .map((server) => ({ server, leader: state.id, matchIndex: state.matchIndex[server] ?? 0 }))
      .filter(({ server, matchIndex }) => (moment.server(server)?.log.lastIndex ?? 0) < matchIndex);
  };
  const gaps = listGaps(view);
  if (gaps.length === 0) return [];

  const run = openClusterRun({ ...spec, actions: [] }, { ...world, actionsDone: INITIAL_PLAN_PROGRESS });
  const endUs = world.nowUs + TRIAL_TIMEOUTS * spec.electionTimeout.highUs;
  while (run.advance(endUs));

  const remaining = listGaps(new ClusterView(spec, run.world()));
  return gaps.filter(({ server }) => remaining.some((gap) => gap.server === server));
}
