import { logIsUpToDate, requestIsOfCurrentTerm, type VoteValues, voteIsFree } from '../../raft/rules/basic.ts';
import { type ComparisonName, explainComparisons } from '../../raft/rules/explain.ts';
import { decide, rules } from '../../raft/rules.ts';

/**
 * RequestVote as code, twice: as a well-known slide shows it, and as Raft has it. For a request that arrived in a run,
 * both say which lines run. The server on the slide compares only the terms, and forgets whether it has voted.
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

/** How a request goes through one of the two. */
export interface VoteCodeTrace<L extends string> {
  /** The lines that run, in their order. */
  readonly lines: readonly L[];
  /** The outcome of the conditions among them. */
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

/** The line in which each comparison of the vote rule stands. */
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
  const compared = explainComparisons(decision).flatMap(({ comparison, weight }) =>
    weight === 'notCompared' ? [] : (LINE_BY_COMPARISON[comparison] ?? []),
  );
  return {
    lines: [
      'on',
      'newer',
      ...(newer ? (['term', 'role', 'free'] as const) : []),
      ...compared,
      'if',
      ...(granted ? (['vote', 'timer'] as const) : []),
      'save',
      'answer',
    ],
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
