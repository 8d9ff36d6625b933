import type { RaftGuaranteeCaveats } from '#analysis/broken-rules/deviations.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import type { Decision } from '#raft/rules.ts';
import { fillTemplate } from '../../template.ts';
import type { Texts } from '../../texts.ts';
import { formatListWithAnd } from './event-context.ts';

/** Replaces the usual explanations of a decision where a broken rule could make them false. The results are templates. */

type ExplanationKey = keyof Texts['decisions']['whys'];

/** The explanations that only describe the compared values, and not how the server acts on them. */
const VALUE_ONLY_EXPLANATIONS: ReadonlySet<ExplanationKey> = new Set<ExplanationKey>([
  ...(['votedForItself', 'votedForOther', 'lastTermDecides', 'lengthDecides', 'logsEndAlike'] as const),
  ...(['candidateLogIsEmpty', 'voterLogIsEmpty', 'preVoteOfOldTerm', 'leaderWorks', 'wouldVote'] as const),
  ...(['electionWon', 'electionOpen', 'bothHalvesAgree', 'oneHalfIsMissing', 'preVotesOpen', 'startOfLog'] as const),
  ...(['entryOfOldTerm', 'jointEntryOfOldTerm', 'nothingCommittedByReader', 'clientSawMore'] as const),
]);

/**
 * Returns the template that describes an overruled decision's values, given Raft's explanation `why`. Empty if only the
 * table shows them.
 */
export function getOverruledValuesTemplate(
  why: ExplanationKey,
  { rule, values, brokenBy }: Decision,
  texts: Texts,
): string {
  const templates = texts.departures.values;
  if (brokenBy === 'refuseOutsiders') return templates.outsider;
  if (rule === 'conflictRule') return values.newTerm === null ? templates.nothingSent : templates.noConflict;
  const overrides: { readonly [W in ExplanationKey]?: string } = templates;
  return overrides[why] ?? (VALUE_ONLY_EXPLANATIONS.has(why) ? getCautiousExplanation(why, texts) : '');
}

export function getCautiousExplanation(why: ExplanationKey, { decisions, departures }: Texts): string {
  const overrides: { readonly [W in ExplanationKey]?: string } = departures.uncertain;
  return overrides[why] ?? decisions.whys[why];
}

/** The invariant that each usual explanation concludes with. */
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

/** Replaces that conclusion with the broken rules that put the invariant at risk. Empty if none is known to. */
export function describeEndangeredInvariant(
  why: ExplanationKey,
  { fallen, broken }: RaftGuaranteeCaveats,
  texts: Texts,
): string {
  const invariant = CONCLUDING_INVARIANT[why];
  if (invariant === undefined) return '';
  const { endangered, endangeredSomehow } = texts.departures;
  const { title } = texts.invariants[invariant];
  const isViolated = fallen.includes(invariant);
  const direct = broken.filter(({ falls }) => falls.includes(invariant));
  // If no broken rule threatens this invariant directly, blame those that threaten any, because one violation can cause
  // others.
  const blamed = direct.length === 0 && isViolated ? broken.filter(({ falls }) => falls.length > 0) : direct;
  if (blamed.length === 0) return isViolated ? fillTemplate(endangeredSomehow, { title }) : '';
  const labels = blamed.map(({ name }) => `“${texts.brokenRules[name]}”`);
  return fillTemplate(endangered, { title, labels: formatListWithAnd(labels, texts) });
}
