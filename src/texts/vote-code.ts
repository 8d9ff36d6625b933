import type { RaftVoteCodeLine, SlideVoteCodeLine } from '#engine/cluster/vote-code.ts';

/**
 * The pseudocode is not translated, since it consists of field names and keywords. It is indented by two spaces per
 * level.
 */
export const slideVoteCode: { readonly [L in SlideVoteCodeLine]: string } = {
  on: 'on RequestVote(candidate, term)',
  newer: '  if currentTerm < term',
  term: '    currentTerm = term',
  role: '    role = follower',
  vote: '    votedFor = candidate',
  grant: '    answer(currentTerm, true)',
  timer: '    restart the timer',
  else: '  else',
  refuse: '    answer(currentTerm, false)',
};

export const raftVoteCode: { readonly [L in RaftVoteCodeLine]: string } = {
  on: 'on RequestVote(candidate, term, last)',
  newer: '  if currentTerm < term',
  term: '    currentTerm = term',
  role: '    role = follower',
  free: '    votedFor = none',
  same: '  grant = currentTerm == term',
  unspent: '    and votedFor is none or it',
  upToDate: '    and upToDate(last)',
  if: '  if grant',
  vote: '    votedFor = candidate',
  timer: '    restart the timer',
  save: '  save(currentTerm, votedFor)',
  answer: '  answer(currentTerm, grant)',
};
