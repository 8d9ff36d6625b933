import type { ServerId } from '#raft/configuration.ts';
import { flowOf } from '#raft/extensions/state.ts';
import { followersOf, type Leader } from '#raft/server.ts';
import type { Check } from '../check.ts';
import { observeLeaders } from './leader-observer.ts';

/**
 * What a leader records about each follower fits its own log. That depends on no other server's disk, so unlike the
 * monitor's invariants it is also checked after a wipe. A wiped server that wins the same term again is not judged,
 * because it cannot tell the responses to its two leaderships apart.
 */
export const followerProgress: Check = {
  name: 'followerProgress',
  assumes: ['serversFollowRaft'],
  start({ report }) {
    const leaderships = new Set<string>();

    return observeLeaders((election) => {
      const leadership = `S${election.id} in term ${election.is.currentTerm}`;
      if (leaderships.has(leadership)) return () => undefined;
      leaderships.add(leadership);

      return ({ id, config }, leader) => {
        for (const follower of followersOf(leader)) {
          const clause = findBrokenClause(leader, follower, config.maxInFlight);
          if (clause !== null) report(`S${id} about S${follower}: ${describeProgress(leader, follower)}`, clause);
        }
      };
    });
  },
};

function readProgress({ matchIndex, nextIndex, awaiting, inFlight, log }: Leader, follower: ServerId) {
  return {
    matchIndex: matchIndex[follower] ?? 0,
    nextIndex: nextIndex[follower] ?? 1,
    awaiting: awaiting[follower] ?? 0,
    inFlight: inFlight[follower] ?? [],
    lastIndex: log.lastIndex,
  };
}

function describeProgress(leader: Leader, follower: ServerId): string {
  return JSON.stringify(readProgress(leader, follower));
}

function findBrokenClause(leader: Leader, follower: ServerId, maxInFlight: number): string | null {
  const { matchIndex, nextIndex, awaiting, inFlight, lastIndex } = readProgress(leader, follower);

  if (nextIndex <= matchIndex || nextIndex > lastIndex + 1) return 'nextIndex';
  if (awaiting > lastIndex) return 'awaiting';
  if (inFlight.length > maxInFlight) return 'window';

  // A pipeline that is switched off during a snapshot keeps its answered requests until the snapshots have ended.
  const answeredIndex = flowOf(leader, follower) === 'snapshot' ? 0 : matchIndex;
  return inFlight.every((last) => last > answeredIndex && last <= lastIndex) ? null : 'inFlight';
}
