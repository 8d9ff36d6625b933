import type { Check } from '../check.ts';
import { catchUp } from './catch-up.ts';
import { checkQuorum } from './check-quorum.ts';
import { diskWrites } from './disk-writes.ts';
import { followerProgress } from './follower-progress.ts';
import { heartbeats } from './heartbeats.ts';
import { invariants } from './invariants.ts';
import { leaseIsExclusive, leasePromise, leaseYieldsToTransfer } from './leases.ts';
import { readIsConfirmed, roundEcho } from './read-rounds.ts';
import { retransmission } from './retransmission.ts';
import { noFalseFailure, sessions } from './sessions.ts';
import { timeoutNow, transferTimeout, transferVoteIsDurable } from './transfers.ts';
import { preVotesAreCounted, votesAreCounted } from './vote-counts.ts';
import { voteRequests } from './vote-requests.ts';
import { wipedServerAbstains } from './wiped-server.ts';

/** The checks that follow every step of a Raft cluster. */
export const RAFT_CHECKS: readonly Check[] = [
  invariants,
  roundEcho,
  readIsConfirmed,
  leasePromise,
  leaseIsExclusive,
  leaseYieldsToTransfer,
  timeoutNow,
  transferVoteIsDurable,
  transferTimeout,
  diskWrites,
  wipedServerAbstains,
  voteRequests,
  votesAreCounted,
  preVotesAreCounted,
  sessions,
  noFalseFailure,
  checkQuorum,
  heartbeats,
  followerProgress,
  retransmission,
  catchUp,
];
