import type { LaneChange } from '#timeline/changes.ts';
import type { Meaning } from '../marks/meaning.ts';

/** Returns the meaning of a stretch of a lane, in the story or in a space-time diagram. */
export function getLaneMeaning({ address: server, state, role, term }: LaneChange): Meaning {
  if (state === 'down') return { kind: 'crashedLane', server };
  if (state === 'paused') return { kind: 'frozenLane', server };
  if (role === 'candidate' || role === 'pre-candidate') return { kind: 'candidateLane', server, term };

  // The processes of other protocols are always in term 0, and have none of Raft's roles.
  if (term === 0) return { kind: 'lane', server };
  return { kind: `${role}Lane`, server, term };
}
