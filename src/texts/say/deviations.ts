import type { Fact } from '../../engine/cluster/types.ts';
import type { InvariantName } from '../../engine/safety/invariants.ts';
import { type Decision, evaluate, type RuleId } from '../../raft/rules.ts';
import type { RaftGuaranteeCaveats } from '../../run/why-not/deviations.ts';
import { fillTemplate } from '../text.ts';
import type { TextTemplates } from '../texts.ts';
import { formatListWithAnd } from './event-context.ts';

/** What is said of a decision in a run that is not Raft. The texts that come back still need their values. */

type ExplanationKey = keyof TextTemplates['decisions']['whys'];
type DeviationTexts = TextTemplates['decisions']['departures'];
type DeviationKey = keyof DeviationTexts['deeds'];

/** Whether something else than its rule has made this decision: the trace says so, or the values give another outcome. */
export function isDecisionOverruled({ rule, values, outcome, brokenBy }: Decision): boolean {
  return brokenBy !== undefined || outcome !== evaluate(rule, values);
}

/** What a server does that says yes against a rule, and one that says no. */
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

/** What Raft would do, and what the server does instead. */
export function getDeviationTemplate(
  fact: Fact,
  { rule, outcome, brokenBy }: Decision,
  { decisions }: TextTemplates,
): string {
  const { deeds } = decisions.departures;
  if (brokenBy === 'refuseOutsiders') return deeds.outsiderRefused;
  if (fact.type === 'CommitDecided' && fact.to < fact.from) return deeds.commitsLess;
  return deeds[DEVIATION_BY_RULE[rule]?.[outcome ? 0 : 1] ?? 'other'];
}

/** The explanations that say what the values are, and not what the server does about them. */
const VALUE_ONLY_EXPLANATIONS: ReadonlySet<ExplanationKey> = new Set<ExplanationKey>([
  ...(['otherTerm', 'votedForItself', 'votedForOther', 'lastTermDecides', 'lengthDecides', 'logsEndAlike'] as const),
  ...(['candidateLogIsEmpty', 'voterLogIsEmpty', 'preVoteOfOldTerm', 'leaderWorks', 'wouldVote'] as const),
  ...(['electionWon', 'electionOpen', 'bothHalvesAgree', 'oneHalfIsMissing', 'preVotesOpen', 'startOfLog'] as const),
  ...(['entryOfOldTerm', 'tooFewCopies', 'nothingCommittedByReader', 'leadershipIsUnconfirmed'] as const),
  ...(['readIndexIsMissing', 'clientSawMore'] as const),
]);

/** The values of an overruled decision. `why` is what Raft would say of them. Empty where only the table tells them. */
export function getOverruledValuesTemplate(
  why: ExplanationKey,
  { rule, values, brokenBy }: Decision,
  texts: TextTemplates,
): string {
  const templates = texts.decisions.departures.values;
  if (brokenBy === 'refuseOutsiders') return templates.outsider;
  if (rule === 'conflictRule') return values['newTerm'] === null ? templates.nothingSent : templates.noConflict;
  const overrides: { readonly [W in ExplanationKey]?: string } = templates;
  return overrides[why] ?? (VALUE_ONLY_EXPLANATIONS.has(why) ? getCautiousExplanation(why, texts) : '');
}

export function getCautiousExplanation(why: ExplanationKey, { decisions }: TextTemplates): string {
  const overrides: { readonly [W in ExplanationKey]?: string } = decisions.departures.uncertain;
  return overrides[why] ?? decisions.whys[why];
}

/** The safety rule that the usual explanation concludes with. */
const CONCLUDING_INVARIANT: { readonly [W in ExplanationKey]?: InvariantName } = {
  termHasLeader: 'electionSafety',
  electionWon: 'electionSafety',
  previousEntryMatches: 'logMatching',
  logFollowsSnapshot: 'logMatching',
  entryOfOwnTerm: 'leaderCompleteness',
  leadershipIsConfirmed: 'linearizability',
  readIsFresh: 'linearizability',
  leaseRuns: 'linearizability',
};

/** In place of that conclusion: which broken rule takes it away. Empty if none is known to. */
export function describeEndangeredInvariant(
  why: ExplanationKey,
  { fallen, broken }: RaftGuaranteeCaveats,
  texts: TextTemplates,
): string {
  const invariant = CONCLUDING_INVARIANT[why];
  if (invariant === undefined) return '';
  const { endangered, endangeredSomehow } = texts.decisions.departures;
  const { title } = texts.invariants[invariant];
  const isViolated = fallen.includes(invariant);
  const direct = broken.filter(({ falls }) => falls.includes(invariant));
  // One safety rule that falls can take others with it.
  const blamed = direct.length === 0 && isViolated ? broken.filter(({ falls }) => falls.length > 0) : direct;
  if (blamed.length === 0) return isViolated ? fillTemplate(endangeredSomehow, { title }) : '';
  const labels = blamed.map(({ name }) => `“${texts.brokenRules[name]}”`);
  return fillTemplate(endangered, { title, labels: formatListWithAnd(labels, texts) });
}
