import type { Fact } from '#engine/cluster/types.ts';
import { type Decision, evaluate, type RuleId } from '#raft/rules.ts';
import type { Texts } from '../../texts.ts';

/**
 * Explains decisions in runs that are not correct Raft. The returned templates still need their placeholders filled.
 */

type DeviationTexts = Texts['departures'];
type DeviationKey = keyof DeviationTexts['behaviours'];

/**
 * Returns whether a decision deviates from its rule: the trace says so, or evaluating the rule gives another outcome.
 */
export function isDecisionOverruled({ rule, values, outcome, brokenBy }: Decision): boolean {
  return brokenBy !== undefined || outcome !== evaluate(rule, values);
}

/** The text key for a server that decides "yes" against each rule, and for one that decides "no". */
const DEVIATION_BY_RULE: { readonly [R in RuleId]?: readonly [yes: DeviationKey, no?: DeviationKey] } = {
  voteRule: ['voteGiven', 'voteRefused'],
  preVoteRule: ['preVoteGiven', 'preVoteRefused'],
  electionRule: ['majorityAssumed', 'majorityMissed'],
  preVoteMajorityRule: ['majorityAssumed', 'majorityMissed'],
  logMatchingCheck: ['accepted', 'rejected'],
  conflictRule: ['removed'],
  followerCommitRule: ['commitsMore'],
  commitRule: ['committed'],
  completedWriteRule: ['writeCounted'],
  pipelineRollbackRule: ['other', 'rejectionIgnored'],
  retainedEntriesRule: ['logKept'],
  removedLeaderRule: ['stepsDown'],
  timeoutNowRule: ['startsElection'],
  readIndexRule: ['answers'],
  followerReadRule: ['answers'],
  leaseRule: ['usesLease'],
};

/** Returns the template that says what Raft would do and what the server does instead. */
export function getDeviationTemplate(fact: Fact, { rule, outcome, brokenBy }: Decision, { departures }: Texts): string {
  const { behaviours } = departures;
  if (brokenBy === 'refuseOutsiders') return behaviours.outsiderRefused;
  if (fact.type === 'CommitDecided' && fact.to < fact.from) return behaviours.commitsLess;
  return behaviours[DEVIATION_BY_RULE[rule]?.[outcome ? 0 : 1] ?? 'other'];
}
