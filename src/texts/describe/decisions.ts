import type { BrokenRuleName } from '../../engine/broken-rules/broken-rules.ts';
import { BROKEN_BY_FORCED_ANSWER } from '../../engine/broken-rules/forced-answer.ts';
import type { Fact } from '../../engine/cluster/types.ts';
import { BROKEN_BY_CUSTOM_RULE } from '../../engine/custom-rules/definitions.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { type ComparisonName, type ExplainedComparison, explainComparisons } from '../../raft/rules/explain.ts';
import { type Decision, evaluate, type RuleId, type RuleValue, type rules } from '../../raft/rules.ts';
import type { RaftGuaranteeCaveats } from '../../run/why-not/deviations.ts';
import { fillTemplate, fillTemplateUnchecked, type PlaceholderNames } from '../text.ts';
import type { TextTemplates } from '../texts.ts';
import type { DecisionExplanation, RuleComparisonRow } from '../types.ts';
import {
  describeEndangeredInvariant,
  getCautiousExplanation,
  getDeviationTemplate,
  getOverruledValuesTemplate,
  isDecisionOverruled,
} from './deviations.ts';
import type { EventTextContext } from './event-context.ts';
import { formatDurationMs, toTemplateValues } from './template-values.ts';

type RuleInputs<R extends RuleId> = Parameters<(typeof rules)[R]>[0];
type Explanations = TextTemplates['decisions']['whys'];

/** The keys of the explanations whose placeholders are all among the values that the rule compared. */
type ExplanationKey<R extends RuleId> = {
  [W in keyof Explanations]: Exclude<PlaceholderNames<Explanations[W]>, 'who'> extends keyof RuleInputs<R> ? W : never;
}[keyof Explanations];

interface EvaluatedRule<R extends RuleId> {
  readonly outcome: boolean;
  /** The comparison that determined the outcome. */
  readonly decisive: ComparisonName | undefined;
  readonly values: RuleInputs<R>;
  readonly self: Address | null;
}

/** The explanation key for each rule, or a function that selects one from the decision. */
const EXPLANATION_BY_RULE: {
  readonly [R in RuleId]: ExplanationKey<R> | ((evaluated: EvaluatedRule<R>) => ExplanationKey<R>);
} = {
  newerTermRule: 'newerTerm',
  staleRequestRule: 'oldRequest',
  staleResponseRule: ({ decisive }) => (decisive === 'roleHasChanged' ? 'roleHasChanged' : 'oldResponse'),
  currentLeaderRule: 'termHasLeader',

  electionTimeoutRule: 'timerRanOut',
  voteRule: explainVote,
  electionRule: ({ outcome, values }) => {
    if (values.oldVoters !== undefined) return outcome ? 'bothHalvesAgree' : 'oneHalfIsMissing';
    return outcome ? 'electionWon' : 'electionOpen';
  },
  preVoteRule: (evaluated) => {
    if (evaluated.decisive === 'requestIsNotOlder') return 'preVoteOfOldTerm';
    if (evaluated.decisive === 'leaderIsSilent') return evaluated.outcome ? 'wouldVote' : 'leaderWorks';
    return explainVote(evaluated);
  },
  preVoteMajorityRule: ({ outcome, values }) => {
    if (values.oldVoters !== undefined) return outcome ? 'bothHalvesAgree' : 'oneHalfIsMissing';
    return outcome ? 'preVotesWon' : 'preVotesOpen';
  },
  stickinessRule: 'candidateDisturbs',
  emptiedServerRule: ({ decisive }) => (decisive === 'hasCaughtUp' ? 'votesAreForgotten' : 'voteMayBeForgotten'),
  checkQuorumRule: 'quorumLost',
  timeoutNowRule: ({ outcome, decisive }) => {
    if (outcome) return 'transferOrdered';
    return decisive === 'isVoter' ? 'hasNoVote' : 'leadsAlready';
  },

  logMatchingCheck: ({ decisive, values }) => {
    if (decisive === 'nothingComesBefore') return 'startOfLog';
    if (values.termAtPrevLogIndex === null) return 'logIsTooShort';
    return values.termAtPrevLogIndex === values.prevLogTerm ? 'previousEntryMatches' : 'previousEntryDiffers';
  },
  conflictRule: 'conflict',
  followerCommitRule: 'followerCommits',
  completedWriteRule: ({ outcome, decisive }) => {
    if (outcome) return 'writeCounts';
    return decisive === 'lastEntryIsStillThere' ? 'writeOfOldEntry' : 'writeOfEqualEntry';
  },

  leaderOnlyRule: 'notLeader',
  matchIndexRule: ({ outcome }) => (outcome ? 'matchGrows' : 'matchStays'),
  rejectionRule: ({ outcome, decisive }) => {
    if (outcome) return 'followerLacksEntry';
    return decisive === 'answersLatestRequest' ? 'olderRequestRejected' : 'matchIsKnown';
  },
  commitRule: ({ outcome, values }) => {
    if (values.entryTerm !== values.currentTerm) return 'entryOfOldTerm';
    if (values.oldVoters !== undefined) return outcome ? 'bothHalvesAgree' : 'oneHalfIsMissing';
    return outcome ? 'entryOfOwnTerm' : 'tooFewCopies';
  },
  pipelineRollbackRule: ({ outcome }) => (outcome ? 'pipelineGoesBack' : 'pipelineGoesOn'),
  pipelineWindowRule: 'windowIsFull',

  snapshotRule: ({ outcome, values }) => {
    if (outcome) return 'snapshotPossible';
    return values.lastApplied === 0 ? 'nothingApplied' : 'nothingNewApplied';
  },
  snapshotSizeRule: ({ values }) =>
    values.snapshotFactor * values.previousSize > values.snapshotEntries ? 'logOutgrewSnapshot' : 'logIsLong',
  snapshotNeededRule: 'entryWasDiscarded',
  snapshotChunkRule: ({ outcome, values }) => {
    if (outcome) return 'chunkFits';
    return values.offset < values.received ? 'chunkIsKnown' : 'chunkIsTooFar';
  },
  oldSnapshotRule: 'snapshotIsOld',
  retainedEntriesRule: ({ outcome, values }) => {
    if (outcome) return 'logFollowsSnapshot';
    return values.termAtLastIndex === null ? 'logEndsInSnapshot' : 'logDiffersFromSnapshot';
  },

  configurationChangeRule: ({ decisive }) => {
    if (decisive === 'changesConfiguration') return 'noChange';
    return decisive === 'singleServerChangesAreOn' ? 'changesAreOff' : 'tooManyChanges';
  },
  oneChangeAtATimeRule: ({ decisive }) =>
    decisive === 'lastChangeIsUncommitted' ? 'changeIsUncommitted' : 'changeIsUnderWay',
  commitBeforeChangeRule: 'nothingCommittedInTerm',
  catchUpRule: ({ outcome, decisive }) => {
    if (outcome) return decisive === 'makesNoProgress' ? 'newServerIsStuck' : 'newServerIsSlow';
    return decisive === 'isLastRound' ? 'nextRound' : 'newServerIsReady';
  },
  removedLeaderRule: 'leaderWasRemoved',
  removedServerElectionRule: 'removedServerMayWin',

  transferTargetRule: ({ outcome, decisive }) => {
    if (outcome) return 'targetCanLead';
    if (decisive === 'transfersAreOn') return 'transfersAreOff';
    if (decisive === 'isLeader') return 'nothingToHandOver';
    return decisive === 'targetIsVoter' ? 'targetHasNoVote' : 'targetLeads';
  },
  transferReadyRule: 'targetIsUpToDate',
  transferTimeoutRule: ({ outcome }) => (outcome ? 'transferTakesTooLong' : 'transferGoesOn'),
  transferPauseRule: 'transferIsUnderWay',
  staleTimeoutNowRule: ({ decisive }) =>
    decisive === 'requestIsOfOlderTerm' ? 'transferOfOldTerm' : 'transferOfOldLog',

  sessionRule: ({ decisive }) => (decisive === 'sessionIsOpen' ? 'sessionExpired' : 'responseForgotten'),
  duplicateCommandRule: 'commandIsKnown',
  sessionExpiryRule: ({ decisive }) => (decisive === 'tooManySessions' ? 'tooManySessions' : 'sessionIsIdle'),

  readIndexRule: ({ decisive }) => {
    if (decisive === 'hasCommittedInTerm') return 'nothingCommittedByReader';
    return decisive === 'majorityAnsweredRound' ? 'leadershipIsUnconfirmed' : 'leadershipIsConfirmed';
  },
  followerReadRule: ({ outcome, decisive }) => {
    if (outcome) return 'readIsFresh';
    return decisive === 'readIndexIsApplied' ? 'readIndexIsMissing' : 'clientSawMore';
  },
  leaseRule: ({ outcome, decisive, values }) => {
    if (outcome) return 'leaseRuns';
    if (decisive === 'hasCommittedInTerm') return 'nothingCommittedByReader';
    if (decisive === 'keepsLeadership') return 'leaseIsVoid';
    return values.leaseUntilUs === 0 ? 'neverHadLease' : 'leaseRanOut';
  },
  monotonicReadRule: ({ outcome }) => (outcome ? 'clientGoesForward' : 'clientSawMore'),
};

/** A vote is decided by the terms, by an earlier vote in the term, or by the logs. */
function explainVote({ outcome, decisive, values, self }: EvaluatedRule<'voteRule'>): ExplanationKey<'voteRule'> {
  if (decisive === 'requestIsOfCurrentTerm') return 'otherTerm';
  if (decisive === 'voteIsFree' || decisive === 'voteWouldBeFree') {
    return values.votedFor === self ? 'votedForItself' : 'votedForOther';
  }
  // Explain a repeated request by the earlier vote only if it is granted again. A voter whose log has grown since that
  // vote can refuse the same candidate.
  const isRepeated = values.votedFor === values.candidateId && values.requestTerm === values.currentTerm;
  if (isRepeated && outcome) return 'votedBefore';
  if (values.lastLogIndex === 0) return 'voterLogIsEmpty';
  if (values.candidateLastLogIndex === 0) return 'candidateLogIsEmpty';
  if (decisive === 'lastEntryIsOfNewerTerm') return 'lastTermDecides';
  return values.candidateLastLogIndex === values.lastLogIndex ? 'logsEndAlike' : 'lengthDecides';
}

/** Explains what a decision compared and why that led to its outcome. Null for an event that no rule decided. */
export function explainDecision(
  fact: Fact,
  context: EventTextContext,
  doubts: RaftGuaranteeCaveats | null,
): DecisionExplanation | null {
  const decision = 'decision' in fact ? fact.decision : undefined;
  if (decision === undefined) return null;
  const { decisions } = context.texts;
  const compared = explainComparisons(decision);
  const { rule, brokenBy } = decision;
  return {
    rule,
    why: formatExplanation(fact, decision, compared, context, doubts),
    theirs: decisions.needed,
    own: fillTemplate(decisions.own, { who: context.who }),
    rows: compared.map((line) => toComparedRow(line, context)),
    broken:
      brokenBy === undefined
        ? null
        : fillTemplate(decisions.broken, { label: getBrokenRuleLabel(brokenBy, context.texts) }),
  };
}

function getBrokenRuleLabel(broken: string, { brokenRules, decisions }: TextTemplates): string {
  if (broken === BROKEN_BY_FORCED_ANSWER) return decisions.forcedLabel;
  if (broken === BROKEN_BY_CUSTOM_RULE) return decisions.customLabel;
  return Object.hasOwn(brokenRules, broken) ? brokenRules[broken as BrokenRuleName] : broken;
}

function formatExplanation(
  fact: Fact,
  decision: Decision,
  compared: readonly ExplainedComparison[],
  context: EventTextContext,
  doubts: RaftGuaranteeCaveats | null,
): string {
  const { rule, values } = decision;
  const { texts, name, who, self } = context;
  const choice = EXPLANATION_BY_RULE[rule] as
    | keyof Explanations
    | ((evaluated: EvaluatedRule<RuleId>) => keyof Explanations);
  const decisive = compared.find(({ weight }) => weight === 'decides')?.comparison;
  // Evaluate the rule as correct Raft would, regardless of what the server actually decided.
  const evaluated = { outcome: evaluate(rule, values), decisive, values, self } as unknown as EvaluatedRule<RuleId>;
  const why = typeof choice === 'string' ? choice : choice(evaluated);
  const compose = (...sentences: readonly string[]): string =>
    fillTemplateUnchecked(sentences.filter((sentence) => sentence !== '').join(texts.betweenSentences), {
      ...toTemplateValues(values, name),
      who,
    });
  if (isDecisionOverruled(decision))
    return compose(getOverruledValuesTemplate(why, decision, texts), getDeviationTemplate(fact, decision, texts));
  return doubts === null
    ? compose(texts.decisions.whys[why])
    : compose(getCautiousExplanation(why, texts), describeEndangeredInvariant(why, doubts, texts));
}

const COMPARES_SERVERS: ReadonlySet<ComparisonName> = new Set(['voteIsFree', 'voteWouldBeFree', 'transferPauseRule']);
const COMPARES_TIMES: ReadonlySet<ComparisonName> = new Set([
  'leaderIsSilent',
  'leaderWasHeard',
  'checkQuorumRule',
  'makesNoProgress',
  'roundWasTooLong',
  'transferTimeoutRule',
  'sessionIsIdle',
  'leaseIsRunning',
]);

function toComparedRow(
  { comparison, theirs, own, holds, weight }: ExplainedComparison,
  context: EventTextContext,
): RuleComparisonRow {
  const { comparisons, yes, no, notCompared } = context.texts.decisions;
  const kind = COMPARES_SERVERS.has(comparison) ? 'server' : COMPARES_TIMES.has(comparison) ? 'time' : 'plain';
  return {
    name: comparisons[comparison],
    theirs: valueText(theirs, kind, context),
    own: valueText(own, kind, context),
    verdict: holds === null ? notCompared : holds ? yes : no,
    weight,
  };
}

/** Formats a compared value. Booleans are left blank, because the verdict column already shows them. */
function valueText(
  value: RuleValue,
  kind: 'server' | 'time' | 'plain',
  { name, texts }: EventTextContext,
): string | number {
  if (value === null) return texts.decisions.none;
  if (typeof value !== 'number') return typeof value === 'boolean' ? '' : value;
  if (kind === 'plain') return value;
  return kind === 'server' ? name(value) : formatDurationMs(value);
}
