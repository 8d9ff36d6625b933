import { logIsUpToDate, type VoteValues } from './basic.ts';
import { requestIsNotOlder, voteWouldBeFree } from './extensions.ts';

/** The vote rule for code outside the protocol, which compares logs or explains a vote. */

/** The index and the term of a log's last entry. Both are 0 for an empty log. */
export interface LogEnd {
  readonly lastIndex: number;
  readonly lastTerm: number;
}

/** Returns whether a server with the log `voter` may vote for one with the log `candidate`. */
export function isAtLeastAsUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
  return logIsUpToDate({
    candidateLastLogTerm: candidate.lastTerm,
    candidateLastLogIndex: candidate.lastIndex,
    lastLogTerm: voter.lastTerm,
    lastLogIndex: voter.lastIndex,
  });
}

/** Each is about the candidate: its term is older, the voter has chosen another, or its log is behind. */
export type VoteObjection = 'olderTerm' | 'voted' | 'olderLog' | 'shorterLog';

/** Returns Raft's first reason to refuse a vote or a pre-vote, or null. A broken rule may decide otherwise. */
export function findVoteObjection(values: VoteValues): VoteObjection | null {
  if (!requestIsNotOlder(values)) return 'olderTerm';
  if (!voteWouldBeFree(values)) return 'voted';
  if (logIsUpToDate(values)) return null;
  return values.candidateLastLogTerm === values.lastLogTerm ? 'shorterLog' : 'olderLog';
}
