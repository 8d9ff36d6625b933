import { logIsUpToDate, requestIsOfCurrentTerm, type VoteValues, voteIsFree } from '#raft/rules/basic.ts';
import { type ComparisonName, explainComparisons } from '#raft/rules/explain.ts';
import { decide, rules } from '#raft/rules.ts';

/**
 * Two pseudocode versions of the RequestVote handler: the one on a well-known lecture slide, and the real Raft one. For
 * a request in a run, this module computes which lines of each execute. The slide's version compares only terms and
 * does not remember whether it has voted.
 */

export const SLIDE_VOTE_CODE_LINES = [
  'on',
  'newer',
  'term',
  'role',
  'vote',
  'grant',
  'timer',
  'else',
  'refuse',
] as const;
export type SlideVoteCodeLine = (typeof SLIDE_VOTE_CODE_LINES)[number];

export const RAFT_VOTE_CODE_LINES = [
  'on',
  'newer',
  'term',
  'role',
  'free',
  'same',
  'unspent',
  'upToDate',
  'if',
  'vote',
  'timer',
  'save',
  'answer',
] as const;
export type RaftVoteCodeLine = (typeof RAFT_VOTE_CODE_LINES)[number];

/** The path that a vote request takes through one of the pseudocode versions. */
export interface VoteCodeTrace<L extends string> {
  /** The executed lines, in order. */
  readonly lines: readonly L[];
  /** The value of each executed condition. */
  readonly holds: Partial<Record<L, boolean>>;
  readonly granted: boolean;
}

export function traceSlideVoteCode({ requestTerm, currentTerm }: VoteValues): VoteCodeTrace<SlideVoteCodeLine> {
  const granted = rules.newerTermRule({ messageTerm: requestTerm, currentTerm });
  return {
    lines: granted ? ['on', 'newer', 'term', 'role', 'vote', 'grant', 'timer'] : ['on', 'newer', 'else', 'refuse'],
    holds: { newer: granted },
    granted,
  };
}

/** The pseudocode line that contains each comparison of the vote rule. */
const LINE_BY_COMPARISON: Partial<Record<ComparisonName, RaftVoteCodeLine>> = {
  requestIsOfCurrentTerm: 'same',
  voteIsFree: 'unspent',
  lastEntryIsOfNewerTerm: 'upToDate',
};

export function traceRaftVoteCode(asked: VoteValues): VoteCodeTrace<RaftVoteCodeLine> {
  const newer = rules.newerTermRule({ messageTerm: asked.requestTerm, currentTerm: asked.currentTerm });
  const values = newer ? { ...asked, currentTerm: asked.requestTerm, votedFor: null } : asked;
  const decision = decide('voteRule', values);
  const granted = decision.outcome;

  const lines: RaftVoteCodeLine[] = ['on', 'newer'];
  if (newer) lines.push('term', 'role', 'free');
  for (const { comparison, weight } of explainComparisons(decision)) {
    const line = LINE_BY_COMPARISON[comparison];
    if (weight !== 'notCompared' && line !== undefined) lines.push(line);
  }
  lines.push('if');
  if (granted) lines.push('vote', 'timer');
  lines.push('save', 'answer');

  return {
    lines,
    holds: {
      newer,
      same: requestIsOfCurrentTerm(values),
      unspent: voteIsFree(values),
      upToDate: logIsUpToDate(values),
      if: granted,
    },
    granted,
  };
}
